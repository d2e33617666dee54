# shellcheck shell=bash
# Functions that read a folder with the reports of Surefire and Failsafe. A test class has CLASS.txt with its result and
# its failures, and CLASS-output.txt with what it and its brokers have printed.

# classes FOLDER: the classes that have run to their end.
classes() {
  find "$1" -maxdepth 1 -name 'barnabas.*.txt' ! -name '*-output.txt' -size +0 -printf '%f\n' 2>/dev/null |
    sed 's/\.txt$//' | sort
}

# has_passed FOLDER CLASS
has_passed() {
  ! was_left_out "$1" "$2" && grep -q '^Tests run: ' "$1/$2.txt" && ! grep -q '<<< \(FAILURE\|ERROR\)!' "$1/$2.txt"
}

# has_only_started_slowly FOLDER CLASS: the cause of each failure of the class is a broker that did not start in time, and
# no checker has printed an anomaly. Other timeouts do not count, because Awaitility reports a wrong result as one.
has_only_started_slowly() {
  ! grep -qs '^ANOMALY ' "$1/$2-output.txt" && awk '
    /<<< (FAILURE|ERROR)!/ && !/^Tests run: / { failures++; first = 1; counted = 0; next }
    first && /^[A-Za-z.]+: *$/ { type = $0; next } # the message has several lines, and begins on the next
    (first || /^Caused by: /) && !counted &&
      (type $0) ~ /^(Caused by: )?java\.lang\.IllegalStateException: *A broker did not start within/ { slow++; counted = 1 }
    { first = 0; type = "" }
    END { exit !(failures > 0 && slow == failures) }' "$1/$2.txt"
}

# was_left_out FOLDER CLASS: the time was over before its turn. See ClassDeadline.java.
was_left_out() {
  grep -qsxF "$2" "$1/left-out"
}

# print_failures FOLDER: the end of what the failed classes have printed. CI keeps only the console.
print_failures() {
  local class
  for class in $(classes "$1"); do
    if ! has_passed "$1" "$class" && [ -f "$1/$class-output.txt" ]; then tail -v -n 300 "$1/$class-output.txt"; fi
  done
}

# print_results STAGE FOLDER: a line for each class. Fails if a class has failed, or if there is none.
print_results() {
  local class result tests skipped seconds processor note passed=0 failed=0
  for class in $(classes "$2"); do
    if was_left_out "$2" "$class"; then
      continue
    elif has_passed "$2" "$class"; then
      result=passed passed=$((passed + 1))
    else
      result=FAILED failed=$((failed + 1))
    fi
    read -r tests skipped seconds < <(sed -n \
      's/^Tests run: \([0-9]*\),.* Skipped: \([0-9]*\), Time elapsed: \([0-9,]*\).*/\1 \2 \3/p' "$2/$class.txt") || true
    note=
    if [ "${skipped:-0}" -gt 0 ]; then note=", $skipped skipped"; fi
    processor=$(grep -ash '^Processor time: ' "$2/$class-output.txt" | tail -n 1 | tr -dc 0-9) || true
    if [ -n "$processor" ]; then note="$note, $processor s of processor time"; fi
    if [ -f "$2/repeated/$class.txt" ]; then note="$note, repeated after a slow start"; fi
    printf '%-9s %s %5s s  %s (%s tests%s)\n' "$1" "$result" "$seconds" "${class#barnabas.}" "$tests" "$note"
    # Prints the failure of the first attempt, because CI keeps only the console.
    grep -hs -A 1 '<<< \(FAILURE\|ERROR\)!' "$2/repeated/$class.txt" | grep -v '^Tests run: \|^--' | cut -c 1-2000 || true
  done
  echo "Stage $1: $passed classes passed, $failed failed."
  if [ -s "$2/left-out" ]; then
    echo "Stage $1: these classes were LEFT OUT, because the time was over:"
    sort -u "$2/left-out" | sed 's/^barnabas\./  /'
  fi
  [ "$failed" -eq 0 ] && [ "$passed" -gt 0 ]
}
