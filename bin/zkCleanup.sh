#!/usr/bin/env bash
# Removes old snapshots and logs, as ZooKeeper's script of this name: [LOGDIR [SNAPDIR]] -n COUNT. Without directories it
# takes those of the configuration, see zkEnv.sh. `zabra purge --help` tells more.
# See launcher/shell.sh.
[[ $- == *p* ]] || { export -n SHELLOPTS && exec "$BASH" "-p${-//[!x]/}" -- "${BASH_SOURCE[0]}" "$@"; }
ZOOBINDIR=$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")
. "$ZOOBINDIR/launcher/shell.sh"
. "$ZOOBINDIR/zkEnv.sh"

usage() {
    [ $# = 0 ] || echo "$1" >&2
    printf 'Usage: %s [LOGDIR [SNAPDIR]] -n COUNT\n\tCOUNT: how many snapshots to keep, 3 or more\n' "$0"
    exit 1
}

directories=()
count=
while [ $# -gt 0 ]; do
    case $1 in
        -n)
            count=${2:-}
            [ $# = 1 ] || shift
            ;;
        -*) usage ;;
        *) directories+=("$1") ;;
    esac
    shift
done
[ -n "$count" ] || usage
case $count in *[!0-9]*) usage "'$count' can not be parsed to integer." ;; esac
[ "$count" -ge 3 ] || usage "count should be greater than or equal to 3"
for each in ${directories[@]+"${directories[@]}"}; do
    [ -d "$each" ] || usage "Path '$each' does not exist."
done

case ${#directories[@]} in
    0)
        case $ZOOCFG in */*) config=$ZOOCFG ;; *) config=$ZOOCFGDIR/$ZOOCFG ;; esac
        set -- "$config"
        ;;
    1) set -- "${directories[0]}" ;;
    2) set -- --log "${directories[0]}" "${directories[1]}" ;;
    *) usage ;;
esac
exec "$ZOOBINDIR/zabra" purge --keep "$count" "$@"
