#!/usr/bin/env bash
# Starts and stops a server as ZooKeeper's script of this name does, for scripts and people that are used to it.
#
#   zkServer.sh [--config DIRECTORY] {start|start-foreground|stop|restart|status|version|print-cmd} [FILE]
#
# FILE is a zoo.cfg, by its path or in the directory of the configuration. zkEnv.sh has the variables.
set -uo pipefail
# See launcher/shell.sh.
[[ $- == *p* ]] || { export -n SHELLOPTS && exec "$BASH" "-p${-//[!x]/}" -- "${BASH_SOURCE[0]}" "$@"; }

ZOOBINDIR=$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")
. "$ZOOBINDIR/launcher/shell.sh"

if [ "${1:-}" = --config ]; then
    [ -d "${2:-}" ] || {
        echo "--config ${2:-}: there is no such directory" >&2
        exit 1
    }
    ZOOCFGDIR=$2
    shift 2
fi
# print-cmd must find out which variables the environment files change.
zabra_inherited=$'\n'
if [ "${1:-}" = print-cmd ]; then
    zabra_names=$(zabra_exported_names) || exit
    for zabra_name in $zabra_names; do zabra_inherited+=$zabra_name=${!zabra_name:-}$'\n'; done
fi
zabra_caller_home=${HOME:-} zabra_caller_cache=${XDG_CACHE_HOME:-}
. "$ZOOBINDIR/zkEnv.sh"
. "$ZOOBINDIR/launcher/shell.sh"

verb=${1:-}
config=${2:-$ZOOCFG}
case $config in
    */*) ;;
    *) config=$ZOOCFGDIR/$config ;;
esac
. "$ZOOBINDIR/launcher/start.sh"
. "$ZOOBINDIR/launcher/marks.sh"

has_config() {
    [ ! -f "$config" ] || [ ! -r "$config" ] || return 0
    if [ -e "$config" ]; then
        echo "User $(id -un) cannot read $config." >&2
    else
        echo "There is no $config. Name its directory with --config, or make the file from zoo_sample.cfg." >&2
    fi
    return 1
}

# ZooKeeper starts in these cases, so they are only warnings.
warn_of_lost_flags() {
    local name mark beside=${config%/*}
    for name in environment zookeeper-env.sh java.env; do
        if [[ -r $ZOOCFGDIR/$name ]] && ! "$BASH" -p -O extglob -n "$ZOOCFGDIR/$name" 2>/dev/null; then
            echo "Warning: $ZOOCFGDIR/$name has a syntax error, so the server may lack flags, also a required login." >&2
        fi
        if [[ -f $ZOOCFGDIR/$name && -r $ZOOCFGDIR/$name ]] && mark=$(mark_problem "$ZOOCFGDIR/$name"); then
            echo "Warning: $mark" >&2
        fi
        if [[ -f $beside/$name && ! $beside/$name -ef $ZOOCFGDIR/$name && $beside/$name != /etc/environment ]]; then
            echo "Warning: the server lacks the flags in $beside/$name. To apply them, put --config $beside before $verb." >&2
        fi
    done
}

# Every verb that starts a server, or prints its command, calls this.
prepare() {
    if [ -n "$zabra_unreadable" ]; then
        echo "User $(id -un) cannot read $zabra_unreadable, which may require logins. Make the file readable, or remove it." >&2
        return 1
    fi
    warn_of_lost_flags
    complete_flags
}

# The server's own line: server.1=HOST:2888:3888;HOST:2181;HOST:2281
own_line() {
    local key
    key=server\\.$(cat "$(setting dataDir)/myid" 2>/dev/null)
    setting "$key" | grep . || config=$(setting dynamicConfigFile) setting "$key"
}

# address: where clients find the server, into host and port; port is empty where the configuration does not tell. ssl is
# true where they need TLS.
address() {
    local line plain secure=""
    port=${ZABRA_SET_CLIENTPORT:-$(setting clientPort)}
    host=${ZABRA_SET_CLIENTPORTADDRESS:-$(setting clientPortAddress)}
    ssl=false
    if [ -z "$port" ]; then
        [[ "$(own_line);;" =~ ^[^\;]*\;([^\;]*)\;([^\;]*) ]]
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

# is_open: whether something listens at this address. Bash takes an IPv6 address only without its brackets.
# shellcheck disable=SC2016
is_open() { within 1 "$BASH" -p -c ': <"/dev/tcp/$0/$1"' "${host//[][]/}" "$port" 2>/dev/null; }

# has_ended PID: an ended process keeps its number until its parent collects it. In a container that may never happen.
has_ended() {
    kill -0 "$1" 2>/dev/null || return 0
    if [ -r "/proc/$1/status" ]; then
        # The process keeps its ports and locks until its last thread has ended.
        [ "$(grep -csE '^(State:.Z|Threads:.[01]$)' "/proc/$1/status")" = 2 ]
    else
        [[ $(ps -o stat= -p "$1" 2>/dev/null) == Z* ]]
    fi
}

# --- Verbs -------------------------------------------------------------------------------------------

start_foreground() {
    local directory
    # A flag such as -Xloggc may name a file there, because ZooKeeper's script makes this directory for every verb.
    directory=$(dirname "$(pid_file)")
    [[ "${JVMFLAGS:-} $SERVER_JVMFLAGS" != *"$directory/"* ]] || lacks_data_directory || mkdir -p "$directory"
    exec "$ZOOBINDIR/zabra" server "$config"
}

# await SECONDS COMMAND...: repeats the command until it succeeds. Fails when the time is over, or the process `pid` has ended.
await() {
    local end=$((SECONDS + $1))
    until "${@:2}"; do
        [ $SECONDS -le $end ] && ! has_ended "$pid" || return 1
        sleep 0.2
    done
}

# Whether the process `pid` has opened its client port. If the script cannot tell the port, the lock of the data counts.
has_started() {
    local holder
    if [ -n "$port" ]; then
        [ -n "$free" ] && is_open
    else
        read -r holder 2>/dev/null <"$(setting dataDir)/version-2/zabra.lock" && [ "$holder" = "$pid" ]
    fi
}

# Uses the server's own certificate at once, because a refused attempt would put a warning into the server's log.
serves() { [ -n "$port" ] && mode own >/dev/null 2>&1; }

start() {
    local pid problem log old_bytes port host ssl free= started=
    printf 'Starting zookeeper ... '
    if pid=$(running); then
        echo "already running as process $pid."
        return 1
    fi
    problem=$(start_problem)
    if [ -n "$problem" ]; then
        echo "FAILED TO START: $problem"
        return 1
    fi
    log=$(output_file)
    [[ ${log%/*} == "$ZOO_LOG_DIR" ]] || echo "Logging to ${log%/*}" >&2
    ZOO_LOG_DIR=${log%/*}
    [ -w "$(pid_file)" ] || rm -f "$(pid_file)"
    if ! { mkdir -p "$ZOO_LOG_DIR" "$(dirname "$(pid_file)")" && : >>"$log" && : >>"$(pid_file)"; }; then
        echo "FAILED TO START"
        return 1
    fi
    address
    [ -z "$port" ] || is_open || free=yes
    old_bytes=$(wc -c <"$log")
    # Without this variable, the server is no part of a command under `zabra lock`.
    unset ZABRA_LOCK_MARKS
    # All of the log is in files that take turns; this one would grow for ever.
    ZOO_LOG_DIR=$ZOO_LOG_DIR ZABRA_CONSOLE_LEVEL=${ZABRA_CONSOLE_LEVEL:-WARN} \
        nohup "$ZOOBINDIR/zabra" server "$config" >>"$log" 2>&1 </dev/null &
    pid=$!
    echo "$pid" 2>/dev/null >"$(pid_file)"
    # Whoever types the next command finds a server, unless that has much data to read first.
    ! await 30 has_started || started=yes
    [[ -z $started ]] || ! await 2 serves || started=serving
    if has_ended "$pid"; then
        echo "FAILED TO START"
        echo "This start has written into $log:" >&2
        tail -c "+$((old_bytes + 1))" "$log" >&2
        rm -f "$(pid_file)"
        return 1
    fi
    # If the disk was full, the server may have purged old files since.
    if [ ! -s "$(pid_file)" ] && ! echo "$pid" >"$(pid_file)"; then
        echo "FAILED TO WRITE PID"
        echo "The server runs as process $pid. Make room, and write that number into $(pid_file)." >&2
        return 1
    fi
    if [ -n "$started" ]; then echo STARTED; else echo "STILL STARTING"; fi
    [ "$started" = serving ] ||
        echo "Process $pid does not say yet that it serves clients. To wait for that, run: zabra check --wait=60 $config" >&2
}

stop() {
    local pid file seconds turns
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
        # The server may wait for other voters, hand over its role, and finish a snapshot. `zabra stop` has the same limit.
        seconds=${ZABRA_SET_MEMBER_STOPWAITSECONDS:-$(setting 'member\.stopWaitSeconds')}
        [[ $seconds =~ ^[0-9]+$ ]] || seconds=0
        seconds=$((10#$seconds + 120))
        for ((turns = seconds * 5; turns > 0; turns--)); do
            ! has_ended "$pid" || break
            sleep 0.2
        done
        if ! has_ended "$pid"; then
            echo "FAILED TO STOP: process $pid still runs after $seconds seconds. Run this command again, or: kill -9 $pid"
            return 1
        fi
    fi
    rm -f "$file"
    echo STOPPED
}

# Stops the server for a restart, unless the next start would fail.
stop_for_restart() {
    local problem
    if running >/dev/null; then
        problem=$(start_problem)
        [ -n "$problem" ] || problem=$(jvm_problem)
    fi
    if [ -n "${problem:-}" ]; then
        echo "FAILED TO RESTART: the server keeps running, because it could not start again."
        echo "$problem" >&2
        return 1
    fi
    stop
}

# Lets a JVM with the server's flags read the jars and the configuration. Prints its words if that JVM fails.
jvm_problem() {
    local said log
    log=$(output_file)
    said=$(ZOO_LOG_DIR=${log%/*} ZABRA_CHECK_START=yes within 30 ${as_owner[@]+"${as_owner[@]}"} "$ZOOBINDIR/zabra" server "$config" 2>&1 </dev/null)
    case $? in
        0) ;;
        # A restart may be the cure for a machine that lacks the time or the memory for a second JVM.
        137) echo "Warning: the test of the next start was killed, or took more than 30 seconds." >&2 ;;
        *) echo "${said:-Java has ended without a message.}" ;;
    esac
}

# What a server answers to srvr at HOST PORT, or Bash's error.
srvr() {
    # shellcheck disable=SC2016
    LC_ALL=C within 10 "$BASH" -p -c 'exec 3<>"/dev/tcp/$0/$1" && printf srvr >&3 && exec cat <&3' "${1//[][]/}" "$2" 2>&1
}

# secure_srvr FLAGS: the same with TLS, whatever the user's flags say.
secure_srvr() {
    CLIENT_JVMFLAGS="$1 ${CLIENT_JVMFLAGS:-} -Dzookeeper.client.secure=true" "$ZOOBINDIR/zabra" ask srvr --server "$host:$port"
}

# mode [own]: prints the line with the mode of the server at the `address`. Fails unless that server serves.
mode() {
    local answer stores certificate
    if [ $ssl = true ]; then
        # If the settings for clients are not enough, the server's stores may be, as with ZooKeeper.
        stores=$(echo "${SERVER_JVMFLAGS:-}" | grep -oE -- '-Dzookeeper\.ssl\.(keyStore|trustStore|hostnameVerification)[^[:space:]]*')
        certificate=$(setting 'tls\.certificate')
        if [ -n "$stores" ]; then
            answer=$([ $# = 0 ] && secure_srvr "" 2>/dev/null) || answer=$(secure_srvr "$stores")
        elif [[ $certificate == */tls.crt ]]; then
            answer=$([ $# = 0 ] && secure_srvr "" 2>/dev/null) || answer=$(ZABRA_TLS=${certificate%/*} secure_srvr "")
        else
            answer=$(secure_srvr "")
        fi
    else
        answer=$(srvr "$host" "$port")
        # A Bash that was built without network redirections takes /dev/tcp for a file.
        [[ $answer != *"/dev/tcp/"*"No such file"* ]] ||
            answer=$(unset ZABRA_TLS && CLIENT_JVMFLAGS=-Dzookeeper.client.secure=false "$ZOOBINDIR/zabra" ask srvr --server "$host:$port")
    fi
    printf '%s\n' "$answer" | grep '^Mode: '
}

status() {
    local port host ssl
    has_config || return
    address
    if [ -z "$port" ]; then
        echo "Client port not found in $config." >&2
        return 1
    fi
    echo "Client port found: $port. Client address: $host. Client SSL: $ssl."
    if ! mode; then
        echo "Error contacting service. It is probably not running."
        return 1
    fi
}

# quoted TEXT: prints the text as one word for a shell.
quoted() { printf '"%s"' "$(printf '%s\n' "$1" | LC_ALL=C sed 's/["$`\\]/\\&/g')"; }

# Prints a command for the same server: with the JVM's settings, and with every variable that the environment files export.
print_command() {
    local zabra_name zabra_value
    zabra_names=$(zabra_exported_names) || return
    printf env
    for zabra_name in $zabra_names; do
        zabra_value=${!zabra_name:-}
        case $zabra_name in
            _ | PWD | OLDPWD | SHELLOPTS | ZOOBINDIR | ZOOCFG | CLIENT_JVMFLAGS) continue ;;
            JVMFLAGS | SERVER_JVMFLAGS | ZK_SERVER_HEAP | *JAVA_HOME | ZOO_LOG_*) zabra_value=${zabra_value//$'\n'/ } ;;
            ZABRA_ENV_READ) ;;
            *) [[ $zabra_inherited != *$'\n'"$zabra_name=$zabra_value"$'\n'* ]] || continue ;;
        esac
        printf ' %s=%s' "$zabra_name" "$(quoted "$zabra_value")"
    done
    printf ' %s server %s\n' "$(quoted "$ZOOBINDIR/zabra")" "$(quoted "$config")"
}

case $verb in
    start | start-foreground | stop | restart | status | version | print-cmd)
        if zabra_jmx_enabled; then echo "ZooKeeper JMX enabled by default"; else echo "JMX disabled by user request"; fi >&2
        echo "Using config: $config" >&2
        ;;
esac
case $verb in
    start | start-foreground | restart) [ "$(id -u)" != 0 ] || { . "$ZOOBINDIR/launcher/user.sh" && change_user; } || exit ;;
esac
case $verb in
    start) has_config && prepare && start ;;
    start-foreground)
        has_config && prepare || exit 2
        start_foreground
        ;;
    stop) stop ;;
    restart) has_config && prepare && stop_for_restart && start ;;
    reload) has_config && exec "$ZOOBINDIR/zabra" reload "$config" "${@:3}" ;;
    status) status ;;
    version)
        said=$("$ZOOBINDIR/zabra" version) || exit
        after() { printf '%s\n' "$said" | sed -n "s/^$1//p"; }
        # In the words that scripts look for.
        echo "Apache ZooKeeper, version $(after 'compatible with Apache ZooKeeper ')-zabra-$(after 'zabra ')" \
            "$(after 'revision .* of ')"
        ;;
    print-cmd) prepare && print_command ;;
    *)
        echo "Usage: $0 [--config <conf-dir>] {start|start-foreground|stop|version|restart|reload|status|print-cmd}" >&2
        exit 1
        ;;
esac
