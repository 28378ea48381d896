# include pacemaker

# ---------------------------------------------------------------- any other system
# shellcheck disable=SC2034 # no script needs all of these
system='a machine that has Pacemaker and corosync already' packager=true

right_system() { command -v cibadmin > /dev/null && command -v corosync > /dev/null; }
# The bundle has no packages, and no files of the network or the firewall.
has_package() { :; }
check_system_files() { :; }
check_firewall() { :; }
competitors() { :; }
