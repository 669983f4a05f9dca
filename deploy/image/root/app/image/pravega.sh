# What the four scripts for Pravega's zookeeper-operator share: see docs/images.md. Sourced.
# shellcheck shell=bash disable=SC2034
set -euo pipefail
root=
# shellcheck source=deploy/image/root/app/image/common.sh
. /app/image/common.sh

[ -f /conf/env.sh ] || die "There is no /conf/env.sh. This script is for the pods of Pravega's zookeeper-operator."
# shellcheck source=/dev/null
. /conf/env.sh
: "${DOMAIN:?}" "${QUORUM_PORT:?}" "${LEADER_PORT:?}" "${CLIENT_HOST:?}" "${CLIENT_PORT:?}" "${CLUSTER_NAME:?}" "${CLUSTER_SIZE:?}"

pod=${HOSTNAME%%.*}
[[ $pod =~ -([0-9]+)$ ]] || die "The host name $pod does not end with the number of a pod."
myid=$((BASH_REMATCH[1] + 1))
readonly CONFIG=/data/conf/zoo.cfg
# While this file exists, the readiness probe does not add the server again.
readonly STOPPING=/data/conf/stopping

# server_line ROLE
server_line() { echo "server.$myid=$pod.$DOMAIN:$QUORUM_PORT:$LEADER_PORT:$1;$CLIENT_PORT"; }

# is_listed MEMBERS [ROLE]: whether these lines have one for this server, with that role.
is_listed() {
    local line=$'(^|\n)'"server\\.$myid="$'[^\n]*'${2:+:$2}
    [[ $1 =~ $line ]]
}

# The file of members that zoo.cfg names.
members_file() { [ ! -f $CONFIG ] || sed -n 's/^dynamicConfigFile=//p' $CONFIG | tail -n 1; }

# client HOST COMMAND [WORD...]: runs a command of zabra, without the server's heap and agents.
client() {
    env -u JAVA_TOOL_OPTIONS -u JDK_JAVA_OPTIONS JVMFLAGS=-Xmx64m timeout 25 zabra "$2" --server "$1:$CLIENT_PORT" "${@:3}"
}
