#!/bin/bash
# Prepares the real applications on a node. A directory plays each of their disks; stand-in.sh mounts it.
#   fill DEVICE TYPE COMMAND...  creates an empty disk and runs the runbook's commands, which leave it mounted
#   volume DIRECTORY             mounts an empty disk there, now and at every boot
#   pgpass USER                  stores the password with which PostgreSQL's standbys log in
#   type COMMAND...              runs the runbook's commands, and answers their questions for a password
#   check PATH|UNIT...           prints the first thing that is missing, and then exits with 3
#   nginx FILE...                makes up the certificates that are missing, and checks the files likewise
#   galera FILE...               checks likewise that the files turn Galera on
#   finish [AGENT...]            unmounts the disks, and replaces these agents with stand-ins
set -eu
disks=/var/lib/practice/disks
mounted=/run/stand-in/filled

# The output goes to a file, because a server that a command starts would keep a pipe open.
type_in() {
  local line output=/run/stand-in/output
  cd /
  for line; do
    if ! (eval "$line") > $output 2>&1 < <(yes practice); then
      echo "$line: $(tail -n 3 $output | tr '\n' ' ')"
      exit 1
    fi
  done
}

fill() {
  local disk=$disks/${1//\//_} type=$2
  shift 2
  install -d -m 755 "$disk"
  [[ $type != ext* ]] || mkdir -m 700 "$disk/lost+found"
  # The runbook says "mount -t TYPE DEVICE DIRECTORY".
  # shellcheck disable=SC2317 # its commands call this
  mount() { command mount --bind "$disk" "$4" && echo "$4" >> $mounted; }
  type_in "$@"
}

volume() {
  local disk=$disks/boot${1//\//_}
  [ ! -d "$disk" ] || return 0
  install -d -m 755 "$disk"
  mkdir -p "$1"
  mount --bind "$disk" "$1"
  echo "${disk// /\\040} ${1// /\\040} none bind" >> /etc/fstab
}

missing() {
  echo "$1"
  exit 3
}

# What a unit of the design expects to find. Its administrator may install that by hand, which nobody does here.
check_unit() {
  local key value word words
  while IFS='=' read -r key value; do
    read -ra words <<< "${value//[\"\';]/ }"
    case $key in
      User) id -- "$value" > /dev/null 2>&1 || [ -z "$value" ] || missing "the user $value" ;;
      Group) getent group -- "$value" > /dev/null || [ -z "$value" ] || missing "the group $value" ;;
      Requires | BindsTo | Requisite)
        for word in "${words[@]}"; do
          [ "$(systemctl show --value -p LoadState -- "$word")" = loaded ] || missing "the unit $word"
        done
        ;;
      ExecStart* | ExecStop* | EnvironmentFiles | WorkingDirectory)
        [[ $value != *ignore_errors=yes* ]] || continue
        for word in "${words[@]}"; do
          case $word in
            path=[!/]*) type -P -- "${word#path=}" > /dev/null || missing "${word#path=}" ;;
            *) check_path "${word#*=}" ;;
          esac
        done
        ;;
    esac
  done < <(systemctl show -p User,Group,Requires,BindsTo,Requisite,EnvironmentFiles,WorkingDirectory \
    -p ExecStartPre,ExecStart,ExecStartPost,ExecStop -- "$1")
}

# A program creates its own sockets, logs and temporary files.
check_path() {
  case $1 in
    /run/* | /var/run/* | /var/log/* | /tmp/*) ;;
    /*) [ -e "$1" ] || missing "$1" ;;
  esac
}

# nginx names one missing file at a time. All get the same key, so that any certificate fits any key.
check_nginx() {
  local said file made=/etc/practice/self-signed.pem
  local absent='cannot load certificate (key )?"([^"]+)".*No such file'
  while said=$(nginx -t -c "$1" 2>&1) || :; [[ $said =~ $absent ]]; do
    file=${BASH_REMATCH[2]}
    [ ! -e "$file" ] || break
    [ -e $made ] || openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=practice -keyout $made -out $made 2> /dev/null
    install -D -m 600 $made "$file"
  done
  # After that, the test binds the addresses, and no node has a floating one yet.
  [[ $said = *'syntax is ok'* ]] || missing "all that nginx needs ($(grep -m 1 -o '\[emerg\].*' <<< "$said"))"
}

check_galera() {
  my_print_defaults --defaults-file="$1" mysqld server mariadb mariadbd galera | grep -q '^--wsrep.provider=' ||
    missing "a wsrep_provider in its settings"
}

action=$1
shift
case $action in
  fill) fill "$@" ;;
  volume) volume "$1" ;;
  pgpass)
    [ -e ~postgres/.pgpass ] || install -o postgres -g postgres -m 600 /dev/null ~postgres/.pgpass
    echo "*:*:replication:$1:practice" >> ~postgres/.pgpass
    ;;
  type) type_in "$@" ;;
  check)
    for each; do
      if [[ $each = /* ]]; then check_path "$each"; else check_unit "$each"; fi
    done
    ;;
  nginx) for each; do check_nginx "$each"; done ;;
  galera) for each; do check_galera "$each"; done ;;
  finish)
    [ ! -e $mounted ] || tac $mounted | while read -r directory; do umount "$directory"; done
    if [ $# -gt 0 ]; then
      printf '%s\n' "$@" | tee -a /etc/practice/stand-ins | bash /etc/practice/replace.sh
      systemctl daemon-reload
    fi
    ;;
  *) exit 2 ;;
esac
