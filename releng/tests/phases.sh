# shellcheck shell=sh
# Sourced by ./test: runs its phases, one after the other or side by side, and reports on them.
# releng/beds/supervise ends what they leave running, and releng/tests/progress reads .build/running.
begin=$(date +%s)
phases=$PWD/.build/phases
mkdir -p .build; : > "$phases"
rm -rf .build/tests tests/*/target/surefire-reports
rm -rf .build/running; mkdir .build/running
background=

# note_phase NAME START
note_phase() { printf '%6d s %6d s  %s\n' $(($2 - begin)) $(($(date +%s) - $2)) "$1" >> "$phases"; }

# phase NAME COMMAND...   A failure is noted, and the other phases still run.
phase() {
  phase_name=$1; phase_start=$(date +%s); shift
  phase_mark=$PWD/.build/running/$(echo "$phase_name" | tr / '|')
  : > "$phase_mark"
  "$@" || phase_name="$phase_name: FAILED"
  rm -f "$phase_mark"
  note_phase "$phase_name" "$phase_start"
}

# logged FILE PATTERN COMMAND...   keeps the output in the file. A terminal shows only the lines that match.
logged() {
  logged_file=$1; logged_pattern=$2; shift 2
  [ "$TEST_OUTPUT" = terminal ] || logged_pattern=.
  : > "$logged_file"
  # A pipe would not end while a daemon of the command holds it open.
  "$@" >> "$logged_file" 2>&1 < /dev/null &
  logged_process=$!
  tail -n +1 -f --pid=$logged_process "$logged_file" | grep --text --line-buffered -E "$logged_pattern" || :
  wait $logged_process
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
  times > .build/times
  awk -F '[ms ]+' '{ sum += 60 * ($1 + $3) + $2 + $4 } END { printf "Processor time: %d s\n", sum }' .build/times
  verdict=passed
  releng/tests/report > .build/report && ! grep FAILED "$phases" > /dev/null || verdict=FAILED
  cat .build/report
  echo "$verdict: $(tail -n 1 .build/report), $(($(date +%s) - begin)) s"
  [ $verdict = passed ] || exit 1
  exit 0
}
