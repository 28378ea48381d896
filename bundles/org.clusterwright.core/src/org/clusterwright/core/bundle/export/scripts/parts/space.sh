# shellcheck shell=sh
# Prints how many MiB a directory lacks to take a file, and fails if it lacks none. 256 MiB must stay free in /var,
# because Pacemaker cannot write its CIB without room.
lacks_room() ( # file, directory, KiB that other files will take there
	directory=${2:-/}
	while [ ! -d "$directory" ]; do directory=$(dirname "$directory"); done
	df -Pk "$directory" /var 2> /dev/null | awk -v size="$(($(kib_of "$1") + ${3:-0}))" '
		NR == 2 { lack = size - $4; mount = $6 }
		NR == 3 && $6 == mount { lack += 262144 }
		END { if (lack <= 0) exit 1; printf "%d MiB of room in %s\n", lack / 1024 + 1, mount }'
)
kib_of() { du -sk --apparent-size "$1" | cut -f 1; }

image_store() { if [ "$1" = docker ]; then echo /var/lib/docker; else echo /var/lib/containers; fi; } # engine
