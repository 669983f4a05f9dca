# Runs the stages of .ci/run, and records them in $results/stages.tsv for .ci/summary.
# shellcheck shell=bash

readonly results=$PWD/target/ci
declare -A jobs_by_name=()

heading() { printf '\n== %s\n' "$*"; }

record() { (IFS=$'\t' && printf '%s\n' "$*") >>"$results/stages.tsv"; }

# stage PART NAME COMMAND...: runs the command, and records its result. A failure does not end the run.
# The command must work when a person types it. It may write better commands for that into the file $ZABRA_CI_REPEAT.
stage() {
    local part=$1 name=$2 begun=$SECONDS repeat line
    shift 2
    heading "$part: $name"
    repeat=$(mktemp)
    stage_code=0
    ZABRA_CI_REPEAT=$repeat "$@" || stage_code=$?
    record stage "$part" "$name" "$begun" "$SECONDS" "$stage_code"
    if [[ $stage_code != 0 ]]; then
        printf -v line '%q ' "$@"
        [[ -s $repeat ]] || echo "${line% }" >"$repeat"
        while IFS= read -r line; do record repeat "$part" "$line"; done <"$repeat"
    fi
    rm -f "$repeat"
}

# finish PART: all stages of the part have run. A part without this record has not passed.
finish() { record finished "$1"; }

# begin_job FUNCTION: runs the function in the background. Its output goes to $results/FUNCTION.log.
begin_job() {
    # With its own process group, the job and its children can be ended together.
    set -m
    "$1" </dev/null >"$results/$1.log" 2>&1 &
    set +m
    jobs_by_name[$1]=$!
}

# await_job FUNCTION: if that job was begun, waits for its end, and prints its output.
await_job() {
    [[ -n ${jobs_by_name[$1]:-} ]] || return 0
    printf '\nWaiting for the job %s. Its output goes to target/ci/%s.log.\n' "$1" "$1"
    wait "${jobs_by_name[$1]}"
    unset "jobs_by_name[$1]"
    cat "$results/$1.log"
}

# The calling job now gets a core only while all others leave it idle. So it delays no server, and may stand still for minutes.
use_idle_time() { chrt --idle --pid 0 "$BASHPID" || echo "This job runs with the usual priority."; }

# Ends the jobs that still run, and prints the table. It is the trap for EXIT, and decides the exit code.
summarize() {
    local code=$? job verdict=0
    for job in "${jobs_by_name[@]}"; do kill -TERM -- "-$job" 2>/dev/null || true; done
    "$summary" "$results/stages.tsv" "$SECONDS" "${stage_parts[@]}" | tee "$results/summary.txt" || verdict=$?
    exit $((code == 0 ? verdict : code))
}

# begin_stages PART...
begin_stages() {
    stage_parts=("$@")
    summary=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)/summary
    rm -rf "$results"
    mkdir -p "$results"
    : >"$results/stages.tsv"
    trap summarize EXIT
    trap 'exit 130' INT
    trap 'exit 143' TERM
}
