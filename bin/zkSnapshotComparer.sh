#!/usr/bin/env bash
# Prints where two snapshots differ in size, as ZooKeeper's script of this name: -l LEFT -r RIGHT -b BYTES -n NODES.
# See launcher/shell.sh.
[[ $- == *p* ]] || { export -n SHELLOPTS && exec "$BASH" "-p${-//[!x]/}" -- "${BASH_SOURCE[0]}" "$@"; }
ZOOBINDIR=$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")
. "$ZOOBINDIR/launcher/shell.sh"
. "$ZOOBINDIR/zkEnv.sh"
left='' right='' bytes='' nodes=''
while [ $# -gt 0 ]; do
    case $1 in
        -l | --left) left=${2:-} ;;
        -r | --right) right=${2:-} ;;
        -b | --bytes) bytes=${2:-} ;;
        -n | --nodes) nodes=${2:-} ;;
        *) break ;;
    esac
    shift
    [ $# = 0 ] || shift
done
if [ $# -gt 0 ] || [ -z "$left" ] || [ -z "$right" ] || [ -z "$bytes" ] || [ -z "$nodes" ]; then
    echo "Usage: $0 -l LEFT -r RIGHT -b BYTES -n NODES    (leaves out smaller differences)" >&2
    exit 2
fi
exec "$ZOOBINDIR/zabra" snapshot --compare "$right" --bytes "$bytes" --nodes "$nodes" "$left"
