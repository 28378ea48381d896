# shellcheck shell=sh disable=SC2154 # The script that includes this sets $section_mark.
# Functions for a script that answers several questions. Sections reads what they print.
asked=

section() { printf '\n%s %s\n' "$section_mark" "$*"; }

# ask HEADING COMMAND...   prints the command's output, then its exit status and errors, and sets $ask_status.
# The command runs in a subshell. Ask in the main shell, or $asked will not list the question.
ask() {
	section "$1"
	asked="$asked$1
"
	ask_heading=$1
	shift
	ask_status=0
	{ ask_errors=$("$@" 2>&1 >&5 5>&-) || ask_status=$?; } 5>&1
	section status of "$ask_heading"
	if [ $ask_status = 0 ]; then echo 0; else printf '%s\n%s\n' $ask_status "$ask_errors"; fi
}

# Ends the command of "ask" with the answer that there is no such thing.
absent() { exit 222; }
