# What the stages that test images and packages share.
# shellcheck shell=bash

# The jars to pack. .ci/run names a copy, because the smoke test builds them again at the same time.
# shellcheck disable=SC2034
lib=${ZABRA_CI_LIB:-zabra-cli/target/dist/lib}

say() { printf '   %s\n' "$*"; }

# leave_out REASON: ends a stage whose rest cannot run on this machine. In CI that is a failure.
leave_out() {
    if [[ -n ${CI:-} ]]; then
        echo "$0: $1. CI may leave nothing out." >&2
        exit 1
    fi
    say "left out: $1"
    exit 0
}
