#!/usr/bin/env bash
# Looks at znodes and changes them as ZooKeeper's script of this name does: `zabra shell`, with the settings that
# zkEnv.sh reads.
#
#   zkCli.sh [-server HOST:PORT,HOST:PORT/CHROOT] [-timeout MILLIS] [-r] [-waitforconnection]
#            [-client-configuration FILE] [COMMAND WORD...]
#
#   ZK_CLIENT_HEAP    heap in MB
#   CLIENT_JVMFLAGS   flags for the JVM
set -euo pipefail
# See launcher/shell.sh.
[[ $- == *p* ]] || { export -n SHELLOPTS && exec "$BASH" "-p${-//[!x]/}" -- "${BASH_SOURCE[0]}" "$@"; }

self=${BASH_SOURCE[0]}
while [ -L "$self" ]; do
    target=$(readlink "$self")
    case $target in
        /*) self=$target ;;
        *) self=$(dirname "$self")/$target ;;
    esac
done
ZOOBINDIR=$(CDPATH='' cd -P "$(dirname "$self")" && pwd -P)
. "$ZOOBINDIR/launcher/shell.sh"
. "$ZOOBINDIR/zkEnv.sh"

exec "$ZOOBINDIR/zabra" shell "$@"
