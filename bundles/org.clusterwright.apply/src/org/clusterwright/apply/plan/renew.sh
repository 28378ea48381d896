# shellcheck shell=sh disable=SC2154,SC2086,SC2046 # The lines before this set $state, $carried, $paths and $options.
# Installs the user's own files from a bundle of its own, whose install.sh judges their age, pairs and rights.
for file in $carried; do
	mkdir -p "$state/renewal/${file%/*}"
	ln -f "$state/collected/$file" "$state/renewal/$file"
done
status=0
sh "$state/renewal/install.sh" $options --yes $(printf ' --only %s' $paths) > /dev/null || status=$?
rm -rf "$state/renewal" "$state/collected"
[ $status != 0 ] || exit 0
# A refusal has changed nothing, so nothing is pending.
for file in $paths; do ! cmp -s "$file" "$state/active$file" || rm "$state/active$file"; done
exit $status
