#!/usr/bin/env bash
# Makes the directories of a new server, as ZooKeeper's script of this name.
#
#   zkServer-initialize.sh [--configfile FILE] [--myid N] [--force]
#
#   --configfile   the zoo.cfg; without it the one that zkEnv.sh finds
#   --myid         which server of the ensemble it is
#   --force        delete what data there is
set -euo pipefail
# See launcher/shell.sh.
[[ $- == *p* ]] || { export -n SHELLOPTS && exec "$BASH" "-p${-//[!x]/}" -- "${BASH_SOURCE[0]}" "$@"; }
ZOOBINDIR=$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")
. "$ZOOBINDIR/launcher/shell.sh"
. "$ZOOBINDIR/zkEnv.sh"

usage() {
    sed -n '2,/^set /{/^set /d;s/^# \{0,1\}//p;}' "${BASH_SOURCE[0]}"
    exit "$1"
}

case $ZOOCFG in */*) config=$ZOOCFG ;; *) config=$ZOOCFGDIR/$ZOOCFG ;; esac
myid=
force=
while [ $# -gt 0 ]; do
    # Values come behind a blank or an equals sign.
    case $1 in --*=*) set -- "${1%%=*}" "${1#*=}" "${@:2}" ;; esac
    case $1 in
        --configfile | --myid)
            [ $# -gt 1 ] || usage 1 >&2
            [ "$1" = --myid ] && myid=$2 || config=$2
            shift
            ;;
        --force) force=yes ;;
        -h | --help) usage 0 ;;
        *) usage 1 >&2 ;;
    esac
    shift
done
case $myid in *[!0-9]*)
    echo "--myid $myid: it must be a number" >&2
    exit 1
    ;;
esac
[ -f "$config" ] || {
    echo "There is no configuration $config" >&2
    exit 1
}

setting() {
    sed -n "s/^[[:space:]]*$1[[:space:]]*[=:][[:space:]]*//p" "$config" | tail -n 1 | sed 's/[[:space:]]*$//'
}
data=$(setting dataDir)
log=$(setting dataLogDir)
[ -n "$data" ] || {
    echo "$config has no dataDir" >&2
    exit 1
}

for each in "$data" ${log:+"$log"}; do
    if [ -e "$each/version-2" ]; then
        if [ -z "$force" ]; then
            echo "Data already exists at $each/version-2 (or use --force to force re-initialization)" >&2
            exit 1
        fi
        rm -rf "$each/version-2"
    fi
    mkdir -p "$each"
    (umask o= && mkdir "$each/version-2")
done
if [ -n "$myid" ]; then
    echo "Using myid of $myid"
    echo "$myid" >"$data/myid"
elif [ ! -f "$data/myid" ]; then
    echo "No myid was given. In an ensemble, write the server's number into $data/myid."
fi
# With db.autocreate=false this allows the server to begin without data.
touch "${log:-$data}/initialize"
