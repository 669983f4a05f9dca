# shellcheck shell=bash
# Builds a source checkout whose sources have changed: ensure_built.
: "${home:?}" "${java_home:?}"

readonly stamp=$home/zabra-cli/target/dist/built

is_stale() {
    [ -f "$stamp" ] || return 0
    local changed
    changed=$(find "$home/pom.xml" "$home"/zabra-*/pom.xml "$home"/zabra-*/src/main \
        -newer "$stamp" -type f -print -quit 2>/dev/null)
    [ -n "$changed" ]
}

build() {
    local log=$home/zabra-cli/target/build.log status=0
    mkdir -p "${log%/*}"
    # Jars of other versions would stay on the class path; whoever runs from here has them open.
    rm -rf "$home/zabra-cli/target/dist/lib"
    echo "zabra: building (only when sources changed; log: $log)" >&2
    touch "$stamp.begun.$$" 2>/dev/null || { mkdir -p "${stamp%/*}"; touch "$stamp.begun.$$"; }
    JAVA_HOME=$java_home "$home/bin/maven" -B -ntp -f "$home/pom.xml" -pl zabra-cli -am -DskipTests -Dmaven.test.skip=true \
        package 2>&1 | tee "$log" | sed -nE 's/^\[INFO\] Building (zabra-[a-z]+) .*(\[[0-9/]+\])$/  \2 \1/p' >&2 ||
        status=$?
    if [ "$status" -ne 0 ]; then
        rm -f "$stamp.begun.$$"
        # Maven catches Ctrl-C and exits with 130, so bash does not end by itself.
        [ "$status" -ne 130 ] || exit 130
        grep -E '^\[ERROR\]' "$log" | head -20 >&2 || true
        die "the build failed; all of it is in $log"
    fi
    # What changed while it was building is newer than this.
    mv "$stamp.begun.$$" "$stamp"
}

ensure_built() {
    [ -z "${ZABRA_NO_BUILD:-}" ] || return 0
    is_stale || return 0
    local target=$home/zabra-cli/target
    if ! { mkdir -p "$target" && : >>"$target/.build.lock"; } 2>/dev/null; then
        [ -f "$stamp" ] || die "this source checkout is not built yet, and $target cannot be written." \
            "Run bin/zabra version there as a user who may write it."
        die "sources changed since the last build, and $target cannot be written." \
            "Run it as a user who may write there, or set ZABRA_NO_BUILD=1 to run what was built last."
    fi
    if command -v flock >/dev/null; then
        exec 9>"$target/.build.lock"
        local deadline=$((SECONDS + 1800))
        until flock -n 9; do
            [ $SECONDS -lt $deadline ] || die "another build has held $target/.build.lock for 30 minutes."
            sleep 0.2
        done
        # Another zabra may have built it while this one waited.
        if is_stale; then build; fi
        exec 9>&-
    else
        build
    fi
}
