# shellcheck shell=sh disable=SC1091,SC2086,SC2154 # The caller sets $sshd, a command. systemd splits the options too.
# Tests sshd's configuration in both ways in which ssh.service reads it.
[ ! -r /etc/default/ssh ] || . /etc/default/ssh
$sshd -t && $sshd -t ${SSHD_OPTS-} && echo ok
