# shellcheck shell=sh disable=SC2016,SC2154 # awk programs are in single quotes; the including script sets the rest
# ---------------------------------------------------------------- the disks of guests
# Prints each hard disk of a definition that another one takes the place of, and that other one.
replaced_disks() { # the node's definition, the bundle's
	uncopied=$uncopied, awk -v quotes="[\"']" 'BEGIN { RS = "<" }
		FNR == 1 { file++ }
		/^disk[ \t\n]/ { isHard = $0 !~ "device=" quotes "(cdrom|floppy)" }
		/^\/disk/ { isHard = 0 }
		isHard && /^source[ \t\n]/ && match($0, "(dev|file)=" quotes "/") {
			split(substr($0, RSTART + RLENGTH - 1), part, quotes)
			disk[file, ++count[file]] = part[1]
			has[file, part[1]] = 1
			isHard = 0
		}
		END {
			for (i = 1; i <= count[1]; i++) {
				isNew = !((1, disk[2, i]) in has)
				isGone = !((2, disk[1, i]) in has)
				isNamed = index(ENVIRON["uncopied"], "," disk[1, i] ",")
				if (i <= count[2] && disk[1, i] != disk[2, i] && (i == 1 || isNamed || isNew && isGone))
					print disk[1, i] "\t" disk[2, i]
				else if (isNamed && isGone)
					print disk[1, i] "\tits other disks"
			}
		}' "$1" "$2"
}

loses_its_data() { # old disk, new disk
	case ,$left_disks, in *",$1,"*) return 1 ;; esac
	case ,$uncopied, in *",$1,"*) return 0 ;; esac
	# A change's procedure names the files that it installs, and has copied all other disks by then.
	[ -z "$only" ] || return 1
	# A guest whose image file is missing does not start, and a resource that gets another minor keeps its data.
	case $2 in /dev/*) ;; *) [ -e ".$2" ] || return 1 ;; esac
	case $reassigned$newline in *": minor ${1#/dev/drbd} -> ${2#/dev/drbd}$newline"*) return 1 ;; esac
	[ "$(readlink -f "$1" || say old)" != "$(readlink -f "$2" || say new)" ]
}

check_disks() {
	[ -z "$only" ] || [ -n "$uncopied" ] || return 0
	while IFS=$tab read -r number origin _ _ path _ <&3; do
		case $path in *.xml) ;; *) continue ;; esac
		[ -f ".$path" ] || continue
		content "$origin" "$path" "$number"
		replaced_disks ".$path" "$new" > "$work/disks" || die "$path cannot be read. Nothing was changed"
		while IFS=$tab read -r from to; do
			loses_its_data "$from" "$to" || continue
			refuse "with this $path, the guest would start on $to instead of $from, which has its data.
  Follow \"runbook --since\". If you have copied that disk, or do not need its data, use --leave-files $from"
		done < "$work/disks"
	done 3< "$work/changes"
}
