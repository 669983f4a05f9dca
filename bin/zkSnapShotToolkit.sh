#!/usr/bin/env bash
# Prints a snapshot, as ZooKeeper's script of this name: [-d|-json] FILE. See zabra snapshot --help.
# See launcher/shell.sh.
[[ $- == *p* ]] || { export -n SHELLOPTS && exec "$BASH" "-p${-//[!x]/}" -- "${BASH_SOURCE[0]}" "$@"; }
ZOOBINDIR=$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")
. "$ZOOBINDIR/launcher/shell.sh"
. "$ZOOBINDIR/zkEnv.sh"
if [ "${1:-}" = -json ]; then
    shift
    set -- --ncdu "$@"
fi
exec "$ZOOBINDIR/zabra" snapshot "$@"
