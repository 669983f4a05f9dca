# shellcheck shell=bash
# The steps of `zkServer.sh start` before it launches the server. `zkServer.sh restart` runs these steps before it stops the
# server, and `zabra check` runs them, too. A step must change nothing. Put a new step in start_problem.
: "${config?}" "${ZOOCFGDIR?}" "${ZOOKEEPER_PREFIX?}" "${ZOO_LOG_DIR?}"

# The command that changes to the user of the server. It is empty if this user runs the server.
as_owner=()

# The value that the file has for a key; the last line counts.
setting() {
    sed -n "s/^[[:space:]]*$1[[:space:]]*[=:][[:space:]]*//p" "$config" 2>/dev/null | tail -n 1 | sed 's/[[:space:]]*$//'
}

# Completes a server's flags and class path.
complete_flags() {
    zabra_merge_flags
    # A server finds logback.xml, and the files that it includes, in the directory of the configuration.
    CLASSPATH=$ZOOCFGDIR${CLASSPATH:+:$CLASSPATH}
}

# can_write PATH: whether the server's user can write the path, or create it with its directories.
can_write() {
    local path=$1 inside=
    # Tests the target of a broken link. readlink fails if even the directory of that target is missing.
    [[ ! -L $path || -e $path ]] || path=$(readlink -f "$path") || return
    while [[ ! -e $path && ! -L $path ]]; do
        path=$(dirname "$path")
        inside=/.
    done
    ${as_owner[@]+"${as_owner[@]}"} test -w "$path$inside"
}

# The file for the server's standard output. If the user cannot write the default directory, the file lies in dataDir.
output_file() {
    local directory=$ZOO_LOG_DIR
    case $directory in
        "$ZOOKEEPER_PREFIX/logs" | /var/log/zookeeper) can_write "$directory" || directory=$(setting dataDir)/logs ;;
    esac
    echo "$directory/zookeeper-${USER:-$(${as_owner[@]+"${as_owner[@]}"} id -un)}-server-$(uname -n).out"
}

pid_file() {
    echo "${ZOOPIDFILE:-$(setting dataDir)/zookeeper_server.pid}"
}

# within SECONDS COMMAND...: runs the command, and ends it after that time.
within() {
    if command -v timeout >/dev/null; then
        timeout -s KILL "$@"
        return
    fi
    local turns pid
    "${@:2}" &
    pid=$!
    for ((turns = $1 * 10; turns > 0; turns--)); do
        kill -0 $pid 2>/dev/null || break
        sleep 0.1
    done
    [ $turns -gt 0 ] || kill -9 $pid
    wait $pid
}

# command_line PID: prints the arguments of the process, with a blank after each. Fails if they are hidden.
command_line() {
    local word
    if [ -r "/proc/$1/cmdline" ]; then
        while IFS= read -r -d '' word; do printf '%s ' "$word"; done <"/proc/$1/cmdline"
    else
        word=$(ps -ww -o args= -p "$1" 2>/dev/null) && printf '%s ' "$word"
    fi
}

# is_this_server COMMAND-LINE: whether that is a server, Zabra or ZooKeeper, and not known to have another dataDir.
is_this_server() {
    local file=${1% } theirs ours
    case $1 in *org.apache.zookeeper.server.* | *"zabra.cli.Main server "* | *"/zabra server "*) ;; *) return 1 ;; esac
    [ -z "${ZOOPIDFILE:-}" ] || return 0
    file=${file##* }
    [[ $file == /* && -f $file ]] || return 0
    theirs=$(config=$file setting dataDir)
    ours=$(setting dataDir)
    [[ $theirs != /* || ! -d $theirs || $theirs -ef $ours ]]
}

# The number of the process that the file names, if that is the server. After a reboot any process may have the number.
running() {
    local pid said line
    pid=$(cat "$(pid_file)" 2>/dev/null) && [[ $pid =~ ^[[:space:]]*([1-9][0-9]*)[[:space:]]*$ ]] || return
    pid=${BASH_REMATCH[1]}
    # Another user's process runs, too.
    said=$(LC_ALL=C && kill -0 "$pid" 2>&1) || [[ $said == *"not permitted"* ]] || return
    if line=$(command_line "$pid"); then
        is_this_server "$line" || return
    elif [[ -n $said && -O $(pid_file) ]]; then
        # This user wrote the file, and the process is another user's.
        return 1
    fi
    echo "$pid"
}

# Whether dataDir is missing, and the flags forbid to make it. Its volume may not be mounted.
lacks_data_directory() {
    local flags="${JVMFLAGS:-} $SERVER_JVMFLAGS" data
    data=$(setting dataDir)
    [[ ${flags##*-Dzookeeper.datadir.autocreate=} == false* && -n $data && ! -d $data ]]
}

# Prints by how many KiB a log file grows, if the limit for the size of a file is below that. The first write would fail.
forbidden_log_size() {
    local flags=" ${JVMFLAGS:-} $SERVER_JVMFLAGS" limit size
    limit=$(ulimit -f)
    [ "$limit" != unlimited ] || return
    size=${ZABRA_SET_PREALLOCSIZE:-$(setting preAllocSize)}
    [[ -n $size || ! $flags =~ .*[[:space:]]-Dzookeeper\.preAllocSize=([^[:space:]]*) ]] || size=${BASH_REMATCH[1]}
    size=${size:-65536}
    [[ $size =~ ^[0-9]+$ ]] && [ "$limit" -lt "$size" ] && echo "$size"
}

# Prints why the script could not launch the server. Prints nothing if it could.
start_problem() {
    local log pid directory size
    log=$(output_file) pid=$(pid_file)
    directory=$(dirname "$pid")
    if lacks_data_directory; then
        echo "$(setting dataDir) is missing. Mount it, or run zkServer-initialize.sh"
    elif size=$(forbidden_log_size); then
        echo "ulimit -f allows files of $(ulimit -f) KiB, but a transaction log needs $size KiB (preAllocSize). Remove the limit."
    elif [ -d "$log" ] || ! can_write "$log"; then
        echo "zkServer.sh cannot write $log. Give the file and its directory to the server's user, or set ZOO_LOG_DIR."
    # The script replaces another user's pid file, unless a directory such as /tmp forbids that.
    elif [ -d "$pid" ] || ! { can_write "$pid" || { [ ! -k "$directory" ] && can_write "$directory/."; }; }; then
        echo "zkServer.sh cannot write $pid. Give the file and its directory to the server's user, or set ZOOPIDFILE."
    fi
}
