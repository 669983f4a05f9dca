# Runs the stages of .ci/run, and records their times in $results/stage-times.txt.
# shellcheck shell=bash

readonly results=$PWD/target/ci

heading() { printf '\n== %s\n' "$*"; }

# stage NAME COMMAND...: runs the command, and returns its exit code.
stage() {
    local name=$1 begun=$SECONDS outcome=passed code=0
    shift
    heading "$name"
    "$@" || code=$?
    [[ $code == 0 ]] || outcome=FAILED
    printf '%5d s  %-6s  %s\n' $((SECONDS - begun)) "$outcome" "$name" >>"$results/stage-times.txt"
    return "$code"
}

# together FIRST SECOND: runs two functions at the same time, each to its end, and fails if one of them fails.
# The output of the second goes to $results/SECOND.log, and is printed when both have ended.
together() {
    local log=$results/$2.log second code=0
    "$2" >"$log" 2>&1 &
    second=$!
    "$1" || code=$?
    wait "$second" || code=$?
    cat "$log"
    return "$code"
}

# Prints the times and the verdict. It is the trap for EXIT.
summarize() {
    local code=$?
    heading "times of the stages"
    cat "$results/stage-times.txt"
    printf '%5d s  in all\n' "$SECONDS"
    if [[ $code == 0 ]]; then heading PASSED; else heading FAILED; fi
}

begin_stages() {
    rm -rf "$results"
    mkdir -p "$results"
    : >"$results/stage-times.txt"
    trap summarize EXIT
}
