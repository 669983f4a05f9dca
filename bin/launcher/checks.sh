# shellcheck shell=bash
# What `check`, `server --check` and a restart test before Java starts: the environment files, and the flags that their JVM
# does not get.
: "${home:?}" "${checking:?}" "${text:?}"
# bin/zabra sets these before it calls the functions that read them.
: "${files:-}" "${flags:-}" "${java_home:-}" "${theirs:-}"
. "$home/bin/launcher/marks.sh"

# refuse TEXT: `server --check` ends with its code for a bad configuration. `check` puts the text into its report.
refuse() {
    [ "$checking" = installation ] || (die "$1") || exit 2
    export ZABRA_CHECK_PROBLEMS+=$1$'\n'
}

# denied TEXT: the same for a missing permission. Any user may run `server --check`, so it only warns, unless a script
# runs it as the server's user.
denied() {
    if [[ $checking == installation || -n ${ZABRA_CHECK_AS_SERVER:-} ]]; then refuse "$1"; else echo "warning: this user could not start the server here: $1" >&"$text"; fi
}

# warn TEXT: for what the check cannot vouch. It changes no exit code.
warn() {
    export ZABRA_CHECK_WARNINGS+=$1$'\n'
    [ "$checking" != configuration ] || echo "warning: $1" >&"$text"
}

# untried FLAG TEST: the check's JVM runs without this flag.
untried() { warn "the check has not tried $1. Start a test server with that flag on this Java, and see $2."; }

# try_option FLAG [HARMLESS-FORM]: lets a JVM read the flag. That JVM stops at the last flag, so it never starts.
try_option() {
    local flag said unlock=()
    [[ $1 != -XX:* ]] || ! chosen -XX:+IgnoreUnrecognizedVMOptions || return 0
    for flag in "${theirs[@]}"; do
        [[ $flag != -XX:+Unlock* ]] || unlock+=("$flag")
    done
    said=$(unset "${JVM_VARIABLES[@]}" && "$java_home/bin/java" ${unlock[@]+"${unlock[@]}"} "${2:-$1}" -Xlast-flag -version 2>&1) || true
    [[ $said != *"Could not create"* || $said == *-Xlast-flag* ]] || refuse "$1: this Java refuses the flag: ${said%%$'\n'*}"
}

# try_log FLAG: the same for -Xlog:SELECTION:FILE:DECORATORS:OPTIONS. The JVM would open the file at once, so the trial has none.
try_log() {
    local parts='^(-Xlog:[^:]*):((file=)?"[^"]*"|[^:]*):?([^:]*):?(.*)$' option='(filecount=[0-9]{1,3}|filesize=[0-9]+[kKmMgG]?)'
    local options="^($option(,$option)?)?\$"
    if [[ $1 =~ $parts ]]; then
        set -- "$1" "${BASH_REMATCH[1]}:stdout:${BASH_REMATCH[4]}" "${BASH_REMATCH[5]}"
        [[ $3 =~ $options ]] || untried "$1" "that it starts"
    fi
    try_option "$@"
}

# Tests the sizes of the heap, if the trial of a restart cannot get -Xms. The JVM compares the sizes, and then stops at the
# impossible file, before it takes any memory.
try_initial_heap() {
    local flag said heap=()
    chosen '-Xms*' && reserves_memory || return 0
    for flag in "${flags[@]}" "${theirs[@]}"; do
        case $flag in -Xm[sx]* | -XX:*HeapSize=* | -XX:+Use*GC) heap+=("$flag") ;; esac
    done
    said=$(unset "${JVM_VARIABLES[@]}" && "$java_home/bin/java" "${heap[@]}" -XX:AllocateHeapAt=/dev/null/none -version 2>&1) || true
    [[ $said == */dev/null/none* ]] || refuse "this Java refuses ${heap[*]}: ${said//$'\n'/ }"
}

# is_protected DIRECTORY: whether it is certain that not everybody can write to it.
is_protected() { [[ $(ls -ld "$1/.") == d???????-* ]]; }

# warn_of_character FILE NAME PATTERN ADVICE: Bash takes such a character as a part of a word, and does not complain.
warn_of_character() {
    local number warning
    number=$(LC_ALL=C grep -anE -- "$3" "$1" | LC_ALL=C sed -n '1s/:.*//p') || return 0
    warning="$1 has $2 in line $number, so the server may lack flags, also a required login. $4"
    warn "$warning"
    # The character may keep Java from starting, and then there is no report.
    [ "$checking" != installation ] || echo "zabra: $warning" >&2
}

# read_environment DIRECTORY CONFIG: prints the output of exports.sh. It stops at the line `end`, because a program that the
# environment files have started may keep the pipe open.
read_environment() {
    {
        ZOOCFGDIR=$1 ZOOBINDIR=$home/bin "$BASH" -p "$home/bin/launcher/exports.sh" "$begin" "$2" "$checking" 3>&2 || true
        printf '\n%s\n' "$end"
    } | LC_ALL=C sed "/^$end\$/q"
}

# warn_of_complaints ERRORS: shows the errors, and warns of Bash's own. Those name a file and a line in every language.
warn_of_complaints() {
    local errors=${1%$'\n'"$end"} line
    [[ $errors == *[!$'\n']* ]] || return 0
    printf '%s\n' "${errors%$'\n'}" >&2
    # A value may be a password.
    errors=$(printf '%s\n' "$errors" | LC_ALL=C sed -nE '/^[^+].*: [^:]*[0-9][^:]*: /{s/=[^ :]+/=.../g;s/[[:cntrl:]]/?/g;p;}')
    while [ -n "$errors" ]; do
        line=${errors%%$'\n'*}
        warn "Bash complains, so the server may lack flags, also a required login: $line"
        errors=${errors:${#line}+1}
    done
}

# server_environment CONFIG: puts the variables that zkServer.sh would give a server into `exports`, as commands. In a
# function they would stay local.
server_environment() {
    local file said begin='# zabra: exports' end='# zabra: end' directory=${ZOOCFGDIR:-}
    exports=
    for file in ${files[@]+"${files[@]}"}; do
        if [ ! -r "$file" ]; then
            denied "user $(id -un) cannot read $file, so the server's flags are unknown."
            return
        fi
        # The file is a script. In a directory such as /tmp anybody may have put it there.
        if [[ -z ${ZOOCFGDIR:-} && ! -O $file ]] && ! is_protected "${file%/*}"; then
            refuse "$file belongs to another user, and everybody can write to its directory. Set ZOOCFGDIR to the directory of the server's environment files."
            return
        fi
        echo "zabra: reading $file" >&2
        [ "$checking" != installation ] || "$BASH" -p -O extglob -n "$file" 2>/dev/null ||
            refuse "$file has a syntax error, so the server may lack flags, also a required login. bash -n names the line."
        ! said=$(mark_problem "$file") || warn "$said"
        warn_of_character "$file" "a carriage return" $'\r' "Save the file with the line ends of Unix."
        # The pattern matches the three no-break spaces of UTF-8, and the one of ISO 8859-1.
        warn_of_character "$file" "a no-break space" $'\xc2\xa0|\xe2\x80(\xaf|\x87)|(^|[ -~])\xa0' "Type a plain space there."
        directory=${file%/*}
    done
    said=$(read_environment "$directory" "$1")
    [[ $said == *$'\n'$begin$'\n'* ]] ||
        refuse "an environment file${directory:+ in $directory} ends the script, so zkServer.sh would start no server."
    warn_of_complaints "${said%%$'\n'"$begin"$'\n'*}"
    # shellcheck disable=SC2034
    [[ $said != *$'\n'$begin$'\n'* ]] || exports=${said#*$'\n'"$begin"$'\n'}
}

# Warns of each agent, wherever its flag stands. This includes an agent in quotes or in a file of flags, which the check's
# own JVM loads: an agent can fail there without ending that JVM.
warn_of_agents() {
    local flag
    for flag in "${theirs[@]}"; do
        # An agent's options may contain a password.
        case $flag in
            -agentlib:jdwp* | -Xrunjdwp*) untried "$flag" "that it starts" ;;
            -javaagent:* | -agentpath:* | -agentlib:* | -Xrun*)
                export ZABRA_CHECK_AGENTS+=${flag%%=*}$'\n'
                untried "${flag%%=*}" "that it starts, and that the agent works. An agent for an older Java can end the JVM"
                ;;
        esac
    done
}

# verify_flags FLAG...: tests the flags that a check leaves out. The class JvmFiles tests the files that they name.
verify_flags() {
    local flag jmx=-Dcom.sun.management.jmxremote
    for flag; do
        case $flag in
            -javaagent:* | -agentpath:*) export ZABRA_CHECK_FLAGS+=$flag$'\n' ;;
            -XX:StartFlightRecording*) untried "$flag" "that it starts, and that it writes the recording" ;;
            -XX:+AlwaysPreTouch) untried "$flag" "that the machine has the memory for its whole heap" ;;
            -verbose* | -XX:+Print*) try_option "$flag" ;;
            -Xlog*)
                [[ $flag == -Xloggc:* ]] || try_log "$flag"
                export ZABRA_CHECK_FLAGS+=$flag$'\n'
                ;;
            "$jmx".port=* | "$jmx".rmi.port=* | "$jmx".local.port=*)
                [[ ${flag#*=} =~ ^[0-9]{1,5}$ && $((10#${flag#*=})) -le 65535 ]] || refuse "$flag: this is no port."
                export ZABRA_CHECK_FLAGS+=$flag$'\n'
                untried "$flag" "that it can open the port, and that your monitor can connect"
                ;;
        esac
    done
}
