# shellcheck shell=bash
# Puts Zabra's own JVM flags into the array `flags`: own_flags. Each flag that is not the JVM's default says why it is here.
: "${home:?}" "${checking?}" "${log_directory?}" "${theirs?}"

# name_chosen TEXT: whether the name of one of the users' -XX flags contains the text. A value may be any path.
name_chosen() {
    local flag
    for flag in "${theirs[@]}"; do
        [[ ${flag%%=*} != -XX:*$1* ]] || return 0
    done
    return 1
}

collector_chosen() {
    local name
    for name in Serial Parallel G1 Z Shenandoah Epsilon; do
        ! chosen "-XX:+Use${name}GC" || return 0
    done
    return 1
}

# The memory limit in MB that a container or a service sets; nothing where there is none. The cgroups around
# this process's own may set it, too.
limit_mb() {
    local path=/ controllers name file limit least=
    [ -r /proc/self/cgroup ] || return 0
    while IFS=: read -r _ controllers name; do
        case ",$controllers," in
            ,,) [ "$path" != / ] || path=$name ;;
            *,memory,*) path=$name ;;
        esac
    done </proc/self/cgroup
    while :; do
        for file in "/sys/fs/cgroup${path%/}/memory.max" "/sys/fs/cgroup/memory${path%/}/memory.limit_in_bytes"; do
            { [ -r "$file" ] && read -r limit <"$file"; } || continue
            case $limit in '' | *[!0-9]*) continue ;; esac
            # Longer numbers mean no limit.
            [ "${#limit}" -le 15 ] || continue
            limit=$((limit / 1048576))
            [ -n "$least" ] && [ "$least" -le "$limit" ] || least=$limit
        done
        case $path in */*[!/]*) path=${path%/*} ;; *) break ;; esac
    done
    echo "$least"
}

# The JVM would take a quarter of the memory. Half leaves room for the page cache, which log and snapshots
# go through, and for others on the machine. A container is the server's own, and beside the heap it needs
# some 200 MB. The JVM finds out how much memory there is, also in a container.
heap_flags() {
    local limit heap=${ZK_SERVER_HEAP:-}
    limit=$(limit_mb)
    if [[ -n $limit && $heap =~ ^[0-9]+$ && $heap -ge $limit ]]; then
        # The kernel would end the server before its heap was full.
        echo "zabra: ZK_SERVER_HEAP=$heap has no effect: the memory limit is $limit MB" >&2
        heap=
    fi
    if [ -n "$heap" ]; then
        flags+=("-Xmx${heap}m")
    elif ! chosen '-XX:MaxRAMPercentage=*'; then
        if [ "${limit:-0}" -ge 1024 ]; then
            flags+=(-XX:MaxRAMPercentage=70)
        else
            flags+=(-XX:MaxRAMPercentage=50)
        fi
    fi
}

# G1, because on a small machine the JVM would take the serial collector, whose pauses grow with the tree.
# deploy/image/build has the same sizes. What a request leaves behind dies at once and znodes stay: more
# room for the young makes a pause longer, since all znodes created in between are copied in one. Somebody
# else's sizes win: the JVM refuses to start with halves of theirs and of ours.
collector_flags() {
    flags+=(-XX:+UseG1GC)
    chosen '-Xmn*' || name_chosen NewSize || name_chosen NewRatio || name_chosen TenuringThreshold ||
        flags+=(-XX:MaxNewSize=128m -XX:MaxTenuringThreshold=1)
}

# By default the full compiler copies the code of a whole write into each of the methods that call each other for
# it. Smaller limits save a third of its time after a start, and the code is as fast: see decision 0036.
compiler_flags() {
    chosen '-XX:FreqInlineSize=*' || chosen '-XX:InlineSmallCode=*' ||
        flags+=(-XX:FreqInlineSize=150 -XX:InlineSmallCode=1000)
}

# The C library keeps freed memory, such as that of the compilers: about 10 MB after a start. Only Linux can return it.
trim_flags() {
    [[ $OSTYPE != linux-gnu* ]] || chosen '-XX:TrimNativeHeapInterval=*' || flags+=(-XX:TrimNativeHeapInterval=15000)
}

# command_flags COMMAND ARGUMENT...: the heap, the collector and the compilers.
command_flags() {
    case $1 in
        # A check gets the flags of the server, because it reads the whole state, and some flags fail only together.
        server | check)
            # The drop-in image sets it. A java.env could overwrite it in SERVER_JVMFLAGS.
            [ -z "${ZABRA_DEFAULT_ADMIN_ADDRESS:-}" ] || chosen '-Dzookeeper.admin.serverAddress=*' ||
                flags+=("-Dzookeeper.admin.serverAddress=$ZABRA_DEFAULT_ADMIN_ADDRESS")
            # A logback.xml that was written for ZooKeeper uses these two.
            [ -z "$log_directory" ] || flags+=("-Dzookeeper.log.dir=$log_directory"
                "-Dzookeeper.log.file=${ZOO_LOG_FILE:-zookeeper-${USER:-}-server-$HOSTNAME.log}")
            heap_flags
            collector_chosen || collector_flags
            compiler_flags
            trim_flags
            ;;
        # The heap decides which cache a server needs.
        aot)
            heap_flags
            collector_chosen || flags+=(-XX:+UseSerialGC)
            ;;
        # Its servers shall run as the real ones do.
        simulate)
            collector_chosen || flags+=(-XX:+UseSerialGC)
            compiler_flags
            ;;
        # The load generator is measured beside a server, and must not be what is slow.
        bench) collector_chosen || flags+=(-XX:+UseG1GC) ;;
        # The others need little memory: the serial collector starts soonest and takes least.
        *) collector_chosen || flags+=(-XX:+UseSerialGC) ;;
    esac
    case $1 in
        # These run long enough for the full compiler. A check has the compilers of a server, because the JVM judges its flags together.
        server | check | bench | simulate | backup | verify) ;;
        restore) [[ " $* " != *" --plan "* ]] || flags+=(-XX:TieredStopAtLevel=1) ;;
        # Somebody looks at large znodes, or does not.
        shell)
            flags+=(-XX:TieredStopAtLevel=1)
            [ -z "${ZK_CLIENT_HEAP:-}" ] || flags+=("-Xmx${ZK_CLIENT_HEAP}m")
            ;;
        # It only watches its servers.
        dev) flags+=(-Xmx64m -XX:TieredStopAtLevel=1) ;;
        # They are done before the full compiler would have been of use.
        *) flags+=(-XX:TieredStopAtLevel=1) ;;
    esac
    # A backup outlives updates of Java. These replace the file through which the JVM would start programs, and may move Java.
    [ "$1" != backup ] || flags+=(-Djdk.lang.Process.launchMechanism=FORK "-Dzabra.launcher=$home/bin/zabra")
    # A command runs most of its code only a few hundred times, and to compile that code costs more than it saves.
    [[ ${flags[*]} != *TieredStopAtLevel* ]] || flags+=(-XX:CompileThresholdScaling=10)
}

# full_heap_flags COMMAND ARGUMENT...: a command is killed when its heap is full, so the JVM must print the advice.
full_heap_flags() {
    local stream
    export FULL_HEAP="the heap is full. Raise it, for example with CLIENT_JVMFLAGS=-Xmx4g"
    flags+=('-XX:OnOutOfMemoryError=printenv FULL_HEAP >&2')
    if [[ " $* " == *" --json "* ]]; then
        export FULL_HEAP_JSON="{\"error\":\"FAILED\",\"message\":\"$FULL_HEAP\"}"
        stream=1
        [[ $1 != backup && $1 != export ]] || stream=2
        flags+=("-XX:OnOutOfMemoryError=printenv FULL_HEAP_JSON >&$stream")
    fi
    FULL_HEAP="zabra: $FULL_HEAP"
}

# The JVM prints its warnings on standard output, where a script expects only the result of a command.
output_flags() {
    local variable warnings=(-Xlog:all=off:stdout -Xlog:all=warning:stderr)
    flags+=(-XX:+DisplayVMOutputToStderr)
    ! chosen -Xlog:disable || return 0
    flags+=("${warnings[@]}")
    # The JVM reads these variables first, and warns of this flag at once.
    for variable in JDK_JAVA_OPTIONS JAVA_TOOL_OPTIONS; do
        [[ ${!variable:-} != *-Xloggc:* ]] || export "$variable=${warnings[*]} ${!variable}"
    done
}

# caller_flags COMMAND: lock and watch run the user's command, which must get what it would get from their caller.
caller_flags() {
    local file descriptors=
    # The JVM would raise the limit of open files, and would start programs through a file that an update of Java replaces.
    flags+=(-XX:-MaxFDLimit -Djdk.lang.Process.launchMechanism=FORK)
    [ "$1" = lock ] || return 0
    # Bash reads its script from 255. The descriptor of the listing itself no longer exists.
    for file in /dev/fd/*; do
        [[ $file == */255 || ! -e $file ]] || descriptors+=" ${file##*/}"
    done
    flags+=("-Dzabra.caller.descriptors=$descriptors" "-Dzabra.caller.traps=$(trap -p QUIT PIPE)")
}

# own_flags COMMAND ARGUMENT...
own_flags() {
    local flag natives
    flags=(
        # Netty and snappy have native parts, JCTools and Netty use Unsafe: the JVM would warn at each start.
        --enable-native-access=ALL-UNNAMED
        --sun-misc-unsafe-memory-access=allow
    )
    # After an OutOfMemoryError any thread may be gone; a supervisor starts the process again.
    [ "$1" = check ] || flags+=(-XX:+ExitOnOutOfMemoryError)
    # Else they are unpacked into the directory for temporary files, where a careful machine lets nothing run.
    if [ -d "$home/native" ]; then
        natives=$home/native
        for flag in "${theirs[@]}"; do
            [[ $flag != -Djava.library.path=* ]] || natives=$home/native:${flag#*=}
        done
        more+=("-Djava.library.path=$natives")
        flags+=("-Dorg.xerial.snappy.lib.path=$home/native")
    fi
    command_flags "$@"
    [[ $1 != lock && $1 != watch ]] || caller_flags "$1"
    # A server's standard output is its log.
    [[ $1 == server && -z $checking ]] || output_flags
    # Not for dev: its servers get its flags.
    [[ $1 == server || $1 == dev || $1 == check ]] || full_heap_flags "$@"
}
