#!/usr/bin/env bash
# Starts and stops a server as ZooKeeper's script of this name does, for scripts and people that are used to it.
#
#   zkServer.sh [--config DIRECTORY] {start|start-foreground|stop|restart|status|version|print-cmd} [FILE]
#
# FILE is a zoo.cfg, by its path or in the directory of the configuration. zkEnv.sh has the variables.
set -uo pipefail

self=$(readlink -f "${BASH_SOURCE[0]}")
ZOOBINDIR=$(dirname "$self")
given=("$@")

if [ "${1:-}" = --config ]; then
    [ -d "${2:-}" ] || {
        echo "--config ${2:-}: there is no such directory" >&2
        exit 1
    }
    ZOOCFGDIR=$2
    shift 2
fi
. "$ZOOBINDIR/zkEnv.sh"

verb=${1:-}
config=${2:-$ZOOCFG}
case $config in
    */*) ;;
    *) config=$ZOOCFGDIR/$config ;;
esac

# The value that the file has for a key; the last line counts.
setting() {
    sed -n "s/^[[:space:]]*$1[[:space:]]*[=:][[:space:]]*//p" "$config" 2>/dev/null | tail -n 1 | sed 's/[[:space:]]*$//'
}

# What root starts would own files that the server's user cannot write later: it runs as the one who owns the data.
as_owner() {
    local owner data
    [[ $(id -u) = 0 && -z $zabra_unreadable ]] && command -v setpriv >/dev/null || return 0
    data=$(setting dataDir)
    owner=$(stat -L -c %U "$data" 2>/dev/null)
    case $owner in '' | root | UNKNOWN) return 0 ;; esac
    echo "Running as $owner, who owns $data" >&2
    ZABRA_ENV_READ=yes exec setpriv --reuid "$owner" --regid "$(id -g "$owner")" --init-groups "$self" "${given[@]}"
}

has_config() {
    [ ! -f "$config" ] || [ ! -r "$config" ] || return 0
    if [ -e "$config" ]; then
        echo "User $(id -un) cannot read $config." >&2
    else
        echo "There is no $config. Give the path of the file, or make it from zoo_sample.cfg." >&2
    fi
    return 1
}

# A server finds logback.xml, and the files that it includes, in the directory of the configuration.
prepare() {
    has_config || return
    if [ -n "$zabra_unreadable" ]; then
        echo "User $(id -un) cannot read $zabra_unreadable, which may require logins. Make the file readable, or remove it." >&2
        return 1
    fi
    CLASSPATH=$ZOOCFGDIR${CLASSPATH:+:$CLASSPATH}
}

pid_file() {
    echo "${ZOOPIDFILE:-$(setting dataDir)/zookeeper_server.pid}"
}

# address: where clients find the server, into host and port; port is empty where the configuration does not tell. ssl is
# true where they need TLS.
address() {
    local own line plain secure=""
    port=$(setting clientPort)
    host=$(setting clientPortAddress)
    ssl=false
    if [ -z "$port" ]; then
        # At the end of the server's own line: server.1=HOST:2888:3888;HOST:2181;HOST:2281
        own=server\\.$(cat "$(setting dataDir)/myid" 2>/dev/null)
        line=$(setting "$own")
        [ -n "$line" ] || line=$(config=$(setting dynamicConfigFile) && setting "$own")
        [[ "$line;;" =~ ^[^\;]*\;([^\;]*)\;([^\;]*) ]]
        plain=${BASH_REMATCH[1]} secure=${BASH_REMATCH[2]}
        if [ -z "$plain" ] && [ -n "$secure" ]; then
            host=$(setting secureClientPortAddress)
            ssl=true
        fi
        line=${plain:-$secure}
        port=${line##*:}
        case ${line%:*} in "$port" | 0.0.0.0) ;; *) host=${line%:*} ;; esac
    fi
    if [ -z "$port" ]; then
        port=$(setting secureClientPort)
        host=$(setting secureClientPortAddress)
        ssl=true
    elif [ -n "$(setting tls.certificate)" ] && [ -z "$secure$(setting secureClientPort)" ]; then
        ssl=true
    fi
    case $host in '' | 0.0.0.0) host=localhost ;; esac
}

# within SECONDS COMMAND...: runs the command, with that limit if the machine has the program timeout.
within() {
    if command -v timeout >/dev/null; then timeout "$@"; else "${@:2}"; fi
}

# is_open: whether something listens at this address.
# shellcheck disable=SC2016
is_open() { within 1 "$BASH" -c ': <"/dev/tcp/$0/$1"' "$host" "$port" 2>/dev/null; }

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

start() {
    local pid log port host ssl free= turns=10
    printf 'Starting zookeeper ... '
    if pid=$(running); then
        echo "already running as process $pid."
        return 1
    fi
    # A release may lie where this user cannot write.
    mkdir -p "$ZOO_LOG_DIR" 2>/dev/null
    if [ ! -w "$ZOO_LOG_DIR" ]; then
        case $ZOO_LOG_DIR in
            "$ZOOKEEPER_PREFIX/logs" | /var/log/zookeeper)
                ZOO_LOG_DIR=$(setting dataDir)/logs
                echo "Logging to $ZOO_LOG_DIR" >&2
                ;;
        esac
    fi
    log=$ZOO_LOG_DIR/zookeeper-${USER:-$(id -un)}-server-$(uname -n).out
    if ! { mkdir -p "$ZOO_LOG_DIR" "$(dirname "$(pid_file)")" && : >>"$log" && : >>"$(pid_file)"; }; then
        echo "FAILED TO START"
        return 1
    fi
    # Whoever types the next command finds a server, unless that has much data to read first.
    address
    if [ -n "$port" ]; then
        turns=50
        is_open || free=yes
    fi
    # All of the log is in files that take turns; this one would grow for ever.
    ZOO_LOG_DIR=$ZOO_LOG_DIR ZABRA_CONSOLE_LEVEL=${ZABRA_CONSOLE_LEVEL:-WARN} \
        nohup "$ZOOBINDIR/zabra" server "$config" >>"$log" 2>&1 </dev/null &
    pid=$!
    echo "$pid" 2>/dev/null >"$(pid_file)"
    # What is wrong with a configuration or a port shows at once.
    for ((; turns > 0; turns--)); do
        sleep 0.2
        kill -0 "$pid" 2>/dev/null || break
        [ -z "$free" ] || ! is_open || break
    done
    if ! kill -0 "$pid" 2>/dev/null; then
        echo "FAILED TO START"
        echo "The end of $log:" >&2
        tail -n 5 "$log" >&2
        rm -f "$(pid_file)"
        return 1
    fi
    # If the disk was full, the server may have purged old files since.
    if [ ! -s "$(pid_file)" ] && ! echo "$pid" >"$(pid_file)"; then
        echo "FAILED TO WRITE PID"
        echo "The server runs as process $pid. Make room, and write that number into $(pid_file)." >&2
        return 1
    fi
    echo STARTED
}

stop() {
    local pid file
    [ -n "${ZOOPIDFILE:-}" ] || has_config || return
    file=$(pid_file)
    printf 'Stopping zookeeper ... '
    if [[ $(LC_ALL=C cat "$file" 2>&1) == *"Permission denied" ]]; then
        echo "FAILED TO STOP: user $(id -un) cannot read $file"
        return 1
    fi
    if [ ! -f "$file" ]; then
        echo "no zookeeper to stop (could not find file $file)"
        return 0
    fi
    if pid=$(running); then
        if ! kill "$pid" 2>/dev/null; then
            echo "FAILED TO STOP: user $(id -un) may not stop process $pid"
            return 1
        fi
        # It hands over leadership and answers its clients first.
        while kill -0 "$pid" 2>/dev/null; do sleep 0.2; done
    fi
    rm -f "$file"
    echo STOPPED
}

# What a server answers to srvr at HOST PORT.
srvr() {
    # shellcheck disable=SC2016
    within 10 "$BASH" -c 'exec 3<>"/dev/tcp/$0/$1" && printf srvr >&3 && cat <&3' "$1" "$2" 2>/dev/null
}

status() {
    local port host ssl answer
    has_config || return
    address
    if [ -z "$port" ]; then
        echo "Client port not found in $config." >&2
        return 1
    fi
    echo "Client port found: $port. Client address: $host. Client SSL: $ssl."
    if [ $ssl = true ]; then
        # The client flags or ZABRA_TLS name the certificate. The port needs TLS, whatever the flags say.
        answer=$(CLIENT_JVMFLAGS="${CLIENT_JVMFLAGS:-} -Dzookeeper.client.secure=true" \
            "$ZOOBINDIR/zabra" ask srvr --server "$host:$port")
    else
        answer=$(srvr "$host" "$port")
    fi
    if ! printf '%s\n' "$answer" | grep '^Mode: '; then
        echo "Error contacting service. It is probably not running."
        return 1
    fi
}

case $verb in
    start | start-foreground | stop | restart | status | version | print-cmd)
        if zabra_jmx_enabled; then echo "ZooKeeper JMX enabled by default"; else echo "JMX disabled by user request"; fi >&2
        echo "Using config: $config" >&2
        ;;
esac
case $verb in start | start-foreground | restart) as_owner ;; esac
zabra_merge_flags
case $verb in
    start) prepare && start ;;
    start-foreground)
        prepare || exit 2
        exec "$ZOOBINDIR/zabra" server "$config"
        ;;
    stop) stop ;;
    restart) prepare && stop && start ;;
    status) status ;;
    version)
        said=$("$ZOOBINDIR/zabra" version) || exit
        after() { printf '%s\n' "$said" | sed -n "s/^$1//p"; }
        # In the words that scripts look for.
        echo "Apache ZooKeeper, version $(after 'compatible with Apache ZooKeeper ')-zabra-$(after 'zabra ')" \
            "$(after 'revision .* of ')"
        ;;
    print-cmd) printf '"%s" server "%s"\n' "$ZOOBINDIR/zabra" "$config" ;;
    *)
        echo "Usage: $0 [--config <conf-dir>] {start|start-foreground|stop|version|restart|status|print-cmd}" >&2
        exit 1
        ;;
esac
