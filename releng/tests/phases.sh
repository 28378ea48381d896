# shellcheck shell=sh
# Sourced by ./test: runs its phases, one after the other or side by side, and reports on them.
begin=$(date +%s)
phases=$PWD/.build/phases
mkdir -p .build; : > "$phases"
rm -rf .build/tests tests/*/target/surefire-reports
started=; background=

# end_tree PID   ends a process and all that it has started.
end_tree() {
  set -- "$1" "$(pgrep -P "$1" || :)"
  kill "$1" 2> /dev/null || :
  for child in $2; do end_tree "$child"; done
}
finish() { for process in $background $started; do end_tree "$process"; done; }
trap finish EXIT
trap 'exit 130' INT
trap 'exit 143' TERM

# note_phase NAME START
note_phase() { printf '%6d s %6d s  %s\n' $(($2 - begin)) $(($(date +%s) - $2)) "$1" >> "$phases"; }

# phase NAME COMMAND...   A failure is noted, and the other phases still run.
phase() {
  phase_name=$1; phase_start=$(date +%s); shift
  "$@" || phase_name="$phase_name: FAILED"
  note_phase "$phase_name" "$phase_start"
}

beside() { "$@" & background="$background $!"; }

# join   waits for what runs beside.
join() {
  for process in $background; do wait "$process" || note_phase "a phase was killed: FAILED" "$begin"; done
  background=
}

# report   ends the script with the verdict.
report() {
  join
  echo "   start     took  phase"
  sort -n "$phases"
  verdict=passed
  releng/tests/report > .build/report && ! grep FAILED "$phases" > /dev/null || verdict=FAILED
  cat .build/report
  echo "$verdict: $(tail -n 1 .build/report), $(($(date +%s) - begin)) s"
  [ $verdict = passed ] || exit 1
  exit 0
}
