#!/usr/bin/env bash
# Starts a server as the official image of ZooKeeper does: variables become /conf/zoo.cfg, unless it is there.
set -euo pipefail
root=$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")
root=${root%/}
. "$root/app/image/common.sh"

# The image sets both variables to /conf, and a user may have changed either.
conf=${ZOO_CONF_DIR:-$root/conf}
[ "$conf" != "$root/conf" ] || conf=${ZOOCFGDIR:-$conf}
data=${ZOO_DATA_DIR:-$root/data}
log=${ZOO_DATA_LOG_DIR:-$root/datalog}
server_log=${ZOO_LOG_DIR:-$root/logs}

if [ "${1:-}" = zkServer.sh ] && [ "$(id -u)" = 0 ]; then
    give zookeeper "$data" "$log" "$server_log"
    [ -f "$conf/zoo.cfg" ] || give zookeeper "$conf"
    exec gosu zookeeper "$0" "$@"
fi

servers() {
    local server ports=
    words "${ZOO_SERVERS:-server.1=localhost:2888:3888;2181}"
    for server in "${words[@]}"; do
        case $server in
            *=*) keys+=("$server") ;;
            *)
                die "ZOO_SERVERS: $server is not of the form server.1=host:2888:3888;2181." \
                    "For the form of Bitnami's image take the tag that stands for that image."
                ;;
        esac
        case $server in *\;*) ports=yes ;; esac
    done
    # Up to 3.4 the port for clients was not in these lines.
    case "$ports ${ZOO_CFG_EXTRA:-}" in
        yes* | *lientPort*) ;;
        *) key clientPort "${ZOO_PORT:-2181}" ;;
    esac
}

if [ ! -f "$conf/zoo.cfg" ]; then
    key dataDir "$data"
    key dataLogDir "$log"
    key tickTime "${ZOO_TICK_TIME:-2000}"
    key initLimit "${ZOO_INIT_LIMIT:-5}"
    key syncLimit "${ZOO_SYNC_LIMIT:-2}"
    key maxClientCnxns "${ZOO_MAX_CLIENT_CNXNS:-60}"
    key autopurge.snapRetainCount "${ZOO_AUTOPURGE_SNAPRETAINCOUNT:-3}"
    purge_interval "${ZOO_AUTOPURGE_PURGEINTERVAL:-}"
    key standaloneEnabled "${ZOO_STANDALONE_ENABLED:-true}"
    key admin.enableServer "${ZOO_ADMINSERVER_ENABLED:-true}"
    servers
    [ -z "${ZOO_4LW_COMMANDS_WHITELIST:-}" ] || key 4lw.commands.whitelist "$ZOO_4LW_COMMANDS_WHITELIST"
    words "${ZOO_CFG_EXTRA:-}"
    keys+=(${words[@]+"${words[@]}"})
    write_config "$conf/zoo.cfg"
fi
write_myid "$data" "${ZOO_MY_ID:-1}"

name_unused ZOO_ {CONF,DATA,DATA_LOG,LOG}_DIR TICK_TIME {INIT,SYNC}_LIMIT MAX_CLIENT_CNXNS AUTOPURGE_{SNAPRETAINCOUNT,PURGEINTERVAL} \
    {STANDALONE,ADMINSERVER}_ENABLED SERVERS PORT MY_ID 4LW_COMMANDS_WHITELIST CFG_EXTRA LOG4J_PROP LOG_FILE DATADIR_AUTOCREATE_DISABLE

# Another command may be a script that reads ZOO_LOG_DIR.
[[ ${1:-} != *zkServer.sh ]] || log_to_console "$conf"
export ZABRA_DEFAULT_LOG_DIR=$server_log
if [ -n "${ZOO_LOG4J_PROP:-}" ]; then
    log_level "${ZOO_LOG4J_PROP%%,*}"
    case $ZOO_LOG4J_PROP in *ROLLINGFILE*) export ZOO_LOG_DIR=$server_log ;; esac
fi
open_admin_port
as_before "$conf"
exec "$@"
