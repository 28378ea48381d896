# shellcheck shell=sh
# Succeeds if no other account than root and ours can change the file, a directory above it or a link on the way.
# shellcheck disable=SC2030 # its PATH is its own
root_only() ( # absolute path
  PATH=/usr/bin:/bin
  case $1 in /*) ;; *) exit 1 ;; esac
  rest=$1/ at='' links=0 kinds=''
  set --
  while [ -n "$rest" ]; do
    name=${rest%%/*} rest=${rest#*/}
    case $name in '' | .) continue ;; ..) at=${at%/*}; continue ;; esac
    set -- "$@" "$at/"
    if [ -L "$at/$name" ]; then
      set -- "$@" "$at/$name"
      kinds="$kinds strict link" links=$((links + 1))
      target=$(readlink "$at/$name") && [ $links -le 40 ] || exit
      case $target in /*) at='' ;; esac
      rest=$target/$rest
    else
      # In a directory such as /tmp, others cannot replace a directory of root's.
      if [ -k "$at/" ] && [ -d "$at/$name" ]; then kinds="$kinds sticky"; else kinds="$kinds strict"; fi
      at=$at/$name
    fi
  done
  found=$(stat -c '%u:%A' -- "$@" "${at:-/}" 2> /dev/null) || exit
  unset IFS
  # shellcheck disable=SC2086 # one word for each
  set -- $kinds strict
  for entry in $found; do
    [ "${entry%:*}" = 0 ] || [ "${entry%:*}" = "$(id -u)" ] || exit
    # If an ACL lets anybody else write, the group's bits show that.
    case $1:${entry#*:} in strict:?????w* | strict:????????w*) exit 1 ;; esac
    shift
  done
)
# Prints the path of a program, unless another account can change it or the interpreter of its first line.
root_program() ( # name or path
  path=$(command -v "$1") && [ -f "$path" ] && root_only "$path" || exit
  if [ "$(PATH=/usr/bin:/bin head -c 2 "$path")" = '#!' ]; then
    unset IFS
    set -f
    # shellcheck disable=SC2046 # its words
    set -- $(PATH=/usr/bin:/bin sed -n '1s/^#!//p' "$path")
    root_only "${1-}" || exit
    case $1 in */env) root_only "$(command -v "${2-}")" || exit ;; esac
  fi
  printf '%s\n' "$path"
)
# Prints PATH without the directories in which another account could put a program for root.
# shellcheck disable=SC2031 # the caller's PATH is meant
root_path() (
  given=$PATH PATH=/usr/bin:/bin
  [ "$(id -u)" = 0 ] || { printf '%s\n' "$given"; exit; }
  IFS=: kept=''
  set -f
  for folder in $given; do
    case $folder in
      /usr/bin | /usr/sbin | /bin | /sbin) ;;
      *) { [ -d "$folder" ] && root_only "$folder"; } || continue ;;
    esac
    kept=$kept${kept:+:}$folder
  done
  printf '%s\n' "${kept:-$PATH}"
)
