# shellcheck shell=bash
# Collects the user's JVM flags: collect_flags. The array `more` gets those that Java must be given. The array `theirs` also
# has those that the JVM reads by itself, from variables and files.
: "${java_home:?}" "${checking?}"

readonly JVM_VARIABLES=(JDK_JAVA_OPTIONS JAVA_TOOL_OPTIONS _JAVA_OPTIONS)

# words TEXT: its words into the array `words`, also where they stand on several lines.
words() {
    set -f
    # shellcheck disable=SC2206
    words=($1)
    set +f
}

# flag_words TEXT: the same without quotes, and with the content of each file of flags in place of its name.
flag_words() {
    local flag all=
    words "$1"
    for flag in ${words[@]+"${words[@]}"}; do
        flag=${flag/#-XX:VMOptionsFile=/@}
        [[ $flag != @* ]] || flag=$(grep -sv '^ *#' -- "${flag#@}" || true)
        all+=" $flag"
    done
    words "${all//[\"\']/}"
}

# chosen PATTERN: whether one of the users' flags matches. The last of two equal flags wins, but what the
# JVM reads from variables of its own comes before ours; and two collectors at once end the JVM.
chosen() {
    local flag
    for flag in "${theirs[@]}"; do
        # shellcheck disable=SC2053
        [[ $flag != $1 ]] || return 0
    done
    return 1
}

# is_unknown FLAG: whether this Java refuses a flag that an older one may have had.
is_unknown() {
    local said
    case $1 in
        -d64 | -Xbootclasspath/p:* | -Djava.ext.dirs=* | -Djava.endorsed.dirs=* | -Djava.security.manager=allow) return 0 ;;
        -Xm[nsx]* | -Xlog* | -XX:+IgnoreUnrecognizedVMOptions | -XX:Flags=* | -XX:VMOptionsFile=*) return 1 ;;
        -X*) ;;
        *) return 1 ;;
    esac
    # The JVM stops at the first flag that it does not know, so it never starts here.
    said=$(unset JDK_JAVA_OPTIONS JAVA_TOOL_OPTIONS _JAVA_OPTIONS && "$java_home/bin/java" "$1" -Xlast-flag -version 2>&1) || true
    [[ $said == *Unrecognized* && $said != *-Xlast-flag* ]]
}

# known_flags VARIABLE: removes the unknown flags from it, names them, and puts the others into the array `words`.
known_flags() {
    local flag known=() unknown=
    words "${!1:-}"
    for flag in ${words[@]+"${words[@]}"}; do
        if is_unknown "$flag"; then unknown+=" $flag"; else known+=("$flag"); fi
    done
    [ -n "$unknown" ] || return 0
    echo "zabra: this Java does not know these flags, so they have no effect:$unknown" >&2
    words=(${known[@]+"${known[@]}"})
    export "$1=${words[*]:-}"
}

# A command runs beside a server. It must not take that server's ports or memory, or write its files. So this removes
# such flags from `more`, and from the variables that the JVM itself reads.
drop_server_flags() {
    local variable kept
    for variable in "${JVM_VARIABLES[@]}"; do
        # With quotes, a word may be only a part of a flag.
        [[ -n ${!variable:-} && ${!variable} != *[\"\']* ]] || continue
        words "${!variable}"
        harmless_flags ${words[@]+"${words[@]}"}
        export "$variable=${kept[*]:-}"
    done
    harmless_flags ${more[@]+"${more[@]}"}
    more=(${checking:+-Dzabra.log.consoleOnly=true} ${kept[@]+"${kept[@]}"})
}

# Whether it is certain that JMX asks for a password. The user's flags may override the default that JMXPORT adds.
jmx_needs_password() {
    local name=-Dcom.sun.management.jmxremote.authenticate given=" ${more[*]:-}"
    ! chosen "$name=false" || { [[ ${given##*" $name="} == true* && -z ${_JAVA_OPTIONS:-} ]] && ! has_hidden_flags; }
}

# harmless_flags FLAG...: puts the flags that take nothing from a server into the array `kept`. A check also keeps what the
# JVM can test without harm.
harmless_flags() {
    local flag jmx=-Dcom.sun.management.jmxremote
    [ -z "$checking" ] || verify_flags "$@"
    kept=()
    for flag; do
        case $flag in
            "$jmx".port=* | "$jmx".rmi.port=* | "$jmx".local.port=*)
                # The JVM tests the password file only if it opens a port.
                [ -z "$checking" ] || ! jmx_needs_password ||
                    kept+=("${flag%%=*}=0" "$jmx.host=127.0.0.1" "$jmx.password.toHashes=false")
                ;;
            -javaagent:* | -agentpath:* | -agentlib:jdwp* | -Xrunjdwp* | "$jmx".host=*) ;;
            # These write no file, and nothing into the output.
            -Xlog:disable | -Xlog:*:stderr | -Xlog:*:stderr:*) kept+=("$flag") ;;
            -Xlog* | -XX:LogFile=* | -XX:+LogVMOutput | -XX:+LogCompilation | -XX:StartFlightRecording* | -XX:+AlwaysPreTouch) ;;
            # They would print into the output.
            -verbose* | -XX:+Print*) ;;
            # The running server may hold the memory that a restart will set free. try_initial_heap tests the flag then.
            -Xms*) [ -z "$checking" ] || { [ "$checking" = start ] && reserves_memory; } || kept+=("$flag") ;;
            -XX:+UseLargePages | -Dlogback.configurationFile=*) [ -z "$checking" ] || kept+=("$flag") ;;
            *) kept+=("$flag") ;;
        esac
    done
}

# Whether a JVM takes its initial heap from the machine at once: with ZGC, or on a Linux that never overcommits.
reserves_memory() {
    chosen -XX:+UseZGC || [ "$(cat /proc/sys/vm/overcommit_memory 2>/dev/null)" = 2 ]
}

# Whether flags stand in a file or in quotes. drop_server_flags cannot remove those that take the server's ports or memory.
has_hidden_flags() {
    local own="${JDK_JAVA_OPTIONS:-} ${JAVA_TOOL_OPTIONS:-} ${_JAVA_OPTIONS:-}"
    [[ $own == *[\"\']* || " $own ${more[*]:-}" =~ [[:space:]](@|-XX:VMOptionsFile=|-XX:Flags=|-Dcom.sun.management.config.file=) ]]
}

# collect_flags COMMAND ARGUMENT...
collect_flags() {
    local variable kind=$1
    # Without --to, a backup writes to standard output, and a GC log would damage the archive.
    [[ $1 != backup || " $* " == *" --to"[\ =]* ]] || kind=archive
    known_flags JVMFLAGS
    more=(${words[@]+"${words[@]}"})
    case $kind in
        # These run for long, so their JVMFLAGS may be meant for them. A check drops its flags below.
        server | check | dev | aot | bench | simulate | backup) ;;
        *)
            unset ZOO_LOG_DIR
            drop_server_flags
            ;;
    esac
    case $1 in
        # It looks at what a server would be told.
        server | check) known_flags SERVER_JVMFLAGS ;;
        # It passes its flags on to its servers, and reads SERVER_JVMFLAGS for them itself.
        dev) words "" ;;
        *) known_flags CLIENT_JVMFLAGS ;;
    esac
    more+=(${words[@]+"${words[@]}"})
    theirs=("" ${more[@]+"${more[@]}"})
    for variable in "${JVM_VARIABLES[@]}"; do
        known_flags "$variable"
        theirs+=(${words[@]+"${words[@]}"})
    done
    [ -z "$checking" ] || drop_server_flags
    if [[ $1 == dev || $1 == aot ]]; then
        known_flags SERVER_JVMFLAGS
        theirs+=(${words[@]+"${words[@]}"})
    fi
    flag_words "${theirs[*]}"
    # An argument file may name a file of options, and quotes may have hidden the name of a file.
    flag_words "${words[*]:-}"
    theirs=("" ${words[@]+"${words[@]}"})
}
