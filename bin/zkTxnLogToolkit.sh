#!/usr/bin/env bash
# Prints a file of the transaction log, or writes a better copy, as ZooKeeper's script of this name: zabra log --help.
# See launcher/shell.sh.
[[ $- == *p* ]] || { export -n SHELLOPTS && exec "$BASH" "-p${-//[!x]/}" -- "${BASH_SOURCE[0]}" "$@"; }
ZOOBINDIR=$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")
. "$ZOOBINDIR/launcher/shell.sh"
. "$ZOOBINDIR/zkEnv.sh"
if [ $# = 0 ]; then
    "$ZOOBINDIR/zabra" log --help
    exit 1
fi
exec "$ZOOBINDIR/zabra" log "$@"
