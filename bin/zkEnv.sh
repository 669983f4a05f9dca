#!/usr/bin/env bash
# The settings of the scripts that are named as ZooKeeper's, for scripts that read them, too: `. zkEnv.sh`.
#
#   ZOOCFGDIR         the directory of the configuration: the first of ../conf, ../etc/zookeeper, /etc/zookeeper/conf and /etc/zookeeper
#   ZOOCFG            the file in it (zoo.cfg)
#   ZOO_LOG_DIR       where `zkServer.sh start` has a server log: ../logs; /var/log/zookeeper where it came as a package.
#                     One in the foreground logs there only where this is set
#   ZOO_LOG_FILE      the log's name in it (zabra.log)
#   ZABRA_CONSOLE_LEVEL   INFO sends the whole log to standard output, too: to the .out file, or to the journal
#   ZOOPIDFILE        where `zkServer.sh start` notes its process (zookeeper_server.pid in dataDir)
#   JMXPORT           lets JMX in from other machines, by this port; see JMXAUTH, JMXSSL (false) and JMXHOSTNAME
#   JMXDISABLE        any value but false switches JMXPORT off
#   ZOO_DATADIR_AUTOCREATE_DISABLE   set, a server makes no directory for its data
#
# Files in that directory may set these, each ZABRA_ variable, JVMFLAGS, SERVER_JVMFLAGS, CLIENT_JVMFLAGS, CLASSPATH, JAVA_HOME,
# ZK_SERVER_HEAP and ZK_CLIENT_HEAP: zookeeper-env.sh, java.env, and environment, where Debian's package has JAVA_OPTS for the server.

ZOOBINDIR=${ZOOBINDIR:-$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")}
ZOOKEEPER_PREFIX=$ZOOBINDIR/..
# Environment files that were written for ZooKeeper may use this name.
ZOOBIN=${ZOOBIN:-$ZOOBINDIR}

if [ -z "${ZOOCFGDIR:-}" ]; then
    for ZOOCFGDIR in "$ZOOKEEPER_PREFIX"/{conf,etc/zookeeper} /etc/zookeeper/conf /etc/zookeeper; do
        [ ! -d "$ZOOCFGDIR" ] || break
    done
fi
# These files were written for a shell without -e, -u and pipefail. Options that they set end with them.
zabra_options=$SHELLOPTS
zabra_unreadable=
zabra_functions=()
for zabra_file in environment zookeeper-env.sh java.env; do
    # zkServer.sh runs itself again as another user. A second reading would append each flag twice.
    [[ (-f $ZOOCFGDIR/$zabra_file || -L $ZOOCFGDIR/$zabra_file) && -z ${ZABRA_ENV_READ:-} ]] || continue
    # zkServer.sh starts no server then.
    # shellcheck disable=SC2034
    [ -r "$ZOOCFGDIR/$zabra_file" ] || zabra_unreadable=$ZOOCFGDIR/$zabra_file
    set +eu +o pipefail
    # Defines the functions that the caller has exported, such as `module`. Zabra's scripts start without them.
    if [ ${#zabra_functions[@]} = 0 ] && declare -F zabra_caller_functions >/dev/null; then
        eval "$(zabra_caller_functions)"
    fi
    [ $zabra_file != environment ] || JAVA_OPTS=
    # shellcheck disable=SC1090
    . "$ZOOCFGDIR/$zabra_file"
    if [[ $zabra_file == environment && -n ${JAVA_OPTS:-} ]]; then
        SERVER_JVMFLAGS="-XX:+IgnoreUnrecognizedVMOptions $JAVA_OPTS ${SERVER_JVMFLAGS:-}"
    fi
done
# Removes the caller's functions again, because one of them may have the name of a program that the scripts run.
[ ${#zabra_functions[@]} = 0 ] || unset -f -- "${zabra_functions[@]}"
for zabra_option in allexport errexit nounset pipefail; do
    case :$zabra_options: in *:$zabra_option:*) set -o $zabra_option ;; *) set +o $zabra_option ;; esac
done
unset zabra_file zabra_functions zabra_option zabra_options ZABRA_ENV_READ

ZOOCFG=${ZOOCFG:-zoo.cfg}
export ZOOBINDIR ZOOCFGDIR ZOOCFG
if [ -n "${ZOO_LOG_DIR:-}" ]; then
    export ZOO_LOG_DIR
elif [ ! -d "$ZOOKEEPER_PREFIX/conf" ] && [ -d /var/log/zookeeper ]; then
    ZOO_LOG_DIR=/var/log/zookeeper
else
    ZOO_LOG_DIR=$ZOOKEEPER_PREFIX/logs
fi
# The directory for a user's logback.xml, if ZOO_LOG_DIR was not set.
export ZABRA_DEFAULT_LOG_DIR=${ZABRA_DEFAULT_LOG_DIR:-$ZOO_LOG_DIR}
# The files need not export what they set. The rule covers all of Zabra's own names, and the list has ZooKeeper's.
export "${!ZABRA_@}"
export ZOO_LOG_FILE ZOOPIDFILE ZOO_DATADIR_AUTOCREATE_DISABLE JAVA_HOME CLASSPATH ZK_SERVER_HEAP ZK_CLIENT_HEAP
export JVMFLAGS SERVER_JVMFLAGS CLIENT_JVMFLAGS JMXDISABLE JMXPORT JMXAUTH JMXSSL JMXHOSTNAME

zabra_jmx_enabled() { [ "${JMXDISABLE:-false}" = false ]; }

# Adds the flags that the variables above ask for. The user's own SERVER_JVMFLAGS override them.
zabra_merge_flags() {
    local jmx=-Dcom.sun.management.jmxremote flags=${ZOO_DATADIR_AUTOCREATE_DISABLE:+-Dzookeeper.datadir.autocreate=false }
    if zabra_jmx_enabled && [ -n "${JMXPORT:-}" ]; then
        flags+="$jmx.port=$JMXPORT $jmx.authenticate=${JMXAUTH:-false} $jmx.ssl=${JMXSSL:-false} "
        flags+=${JMXHOSTNAME:+-Djava.rmi.server.hostname=$JMXHOSTNAME }
    fi
    SERVER_JVMFLAGS=$flags${SERVER_JVMFLAGS:-}
    # This tells bin/zabra that the flags are complete.
    export ZABRA_ENV_READ=yes
}
