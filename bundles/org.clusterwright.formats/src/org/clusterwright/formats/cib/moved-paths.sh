# shellcheck shell=sh disable=SC2016,SC2154 # awk programs are in single quotes; load-cib.sh sets the variables
# Prints POINT|NEW DEVICE|OUTER POINT for each path of a staying service that another device is to hold.
moved_paths() {
	printf '%s\n' "$before" "$after" | awk '
		function get(name) {
			return match($0, " " name "=\"[^\"]*") ? substr($0, RSTART + length(name) + 3, RLENGTH - length(name) - 3) : ""
		}
		function outer(point) {
			while (sub(/\/[^\/]*$/, "", point)) if ((1, point) in device && (2, point) in device) return point
			return ""
		}
		function isNamed(cib, point) { return index(named[cib], " " point "/") }
		$1 == "<cib" { cib++ }
		$1 == "<group" { group = get("id"); groups[cib, group] = 1 }
		$1 == "</group>" { group = "" }
		$1 == "<primitive" { isMount = get("type") == "Filesystem" }
		$1 == "<nvpair" { if (isMount) pair[get("name")] = get("value"); else named[cib] = named[cib] " " get("value") "/" }
		$1 == "</primitive>" && isMount {
			point = pair["directory"]
			sub(/\/+$/, "", point)
			device[cib, point] = pair["device"]
			service[point] = group
			isMount = 0
		}
		END {
			for (point in service) {
				was = (1, point) in device
				stays = (1, service[point]) in groups && (2, service[point]) in groups
				if (!((2, point) in device)) {
					if (isNamed(2, point) || stays && !isNamed(1, point)) print point "|below|"
				} else if (was && device[1, point] != device[2, point]) {
					print point "|" device[2, point] "|"
				} else if (!was && (stays || outer(point) != "")) {
					print point "|" device[2, point] "|" outer(point) "/"
				}
			}
		}'
}

# Prints OLD|NEW for each LUN that gets another device. One whose file is missing does not start.
moved_disks() {
	printf '%s\n' "$before" "$after" | awk '
		function get(name) {
			return match($0, " " name "=\"[^\"]*") ? substr($0, RSTART + length(name) + 3, RLENGTH - length(name) - 3) : ""
		}
		$1 == "<cib" { cib++ }
		$1 == "<primitive" { id = get("id"); type = get("type") }
		$1 == "<nvpair" && index(" " luns " ", " " type ":" get("name") " ") {
			if (cib == 1) old[id] = get("value")
			else if (id in old && old[id] != get("value") && index(get("value"), "/dev/") == 1)
				print old[id] "|" get("value")
		}' luns="$luns" -
}
unfollowed_disks() {
	moved_disks | while IFS='|' read -r old new; do
		case ,$leave, in *",$old,"*) continue ;; esac
		[ "$(readlink -m "$old")" != "$(readlink -m "$new")" ] || continue
		# DRBD has its devices on all nodes, so this resource has got another minor.
		case $old$new in /dev/drbd*/dev/drbd*) [ -e "$old" ] || continue ;; esac
		if [ -n "$dry" ]; then
			sh "$(dirname "$0")/44-copy-disk.sh" look "$new" "$old" 2> /dev/null < /dev/null |
				grep -Fqx -e "record verified $old" -e "record in-use $old" || say "$old"
		else
			sh "$(dirname "$0")/44-copy-disk.sh" use "$new" "$old" >&2 < /dev/null || say "$old"
		fi
	done
}

# Prints those whose files are neither copied, nor seen to be absent, nor left on purpose.
unfollowed_paths() { { unfollowed_mounts; unfollowed_disks; } | sort | paste -sd ,; }
unfollowed_mounts() {
	moved_paths | while IFS='|' read -r point device outer; do
		case ,$leave, in *",$point,"* | *",$point/,"*) continue ;; esac
		seen=$(sh "$(dirname "$0")/44-copy-files.sh" look "$point" "$device" 2> /dev/null < /dev/null) || seen=
		! say "$seen" | grep -qx same-device || continue
		if say "$seen" | grep -Fqx "record in-use $device"; then
			sh "$(dirname "$0")/44-copy-files.sh" use "$point" "$device" >&2 < /dev/null && continue
		fi
		if [ -n "$outer" ]; then
			mountpoint -q "$outer" && say "$seen" | grep -q '^below . 0 ' && continue
		elif say "$seen" | grep -qx volume-is-empty; then
			say "$seen" | grep -q '^below . 0 ' && continue
		fi
		say "$point"
	done
}

