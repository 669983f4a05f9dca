#!/usr/bin/env bash
# Prints how many znodes and bytes are below a znode of a snapshot, as ZooKeeper's script of this name.
# See launcher/shell.sh.
[[ $- == *p* ]] || { export -n SHELLOPTS && exec "$BASH" "-p${-//[!x]/}" -- "${BASH_SOURCE[0]}" "$@"; }
ZOOBINDIR=$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")
. "$ZOOBINDIR/launcher/shell.sh"
. "$ZOOBINDIR/zkEnv.sh"
if [ $# != 3 ]; then
    echo "Usage: $0 SNAPSHOT ZNODE LEVELS    (0 levels: all)" >&2
    exit 2
fi
exec "$ZOOBINDIR/zabra" snapshot --summary "$2" --depth "$3" "$1"
