# What the scripts in this directory share. They run only inside .ci/machine.
# shellcheck shell=bash disable=SC2034
set -Eeuo pipefail
trap 'echo "failed in line $LINENO: $BASH_COMMAND" >&2; journalctl -n 20 -u zabra -u zookeeper-server >&2' ERR
export ZABRA_NO_AOT=1
readonly CONFIG=/etc/zookeeper/conf/zoo.cfg
readonly MAIN=org.apache.zookeeper.server.quorum.QuorumPeerMain

seen() { echo "seen: $*"; }

# serves zabra|zookeeper: waits until a server answers, and checks which one it is.
serves() {
    local answer kind=zookeeper end=$((SECONDS + 300))
    until answer=$(timeout 10 bash -c 'exec 3<>/dev/tcp/127.0.0.1/2181 && printf srvr >&3 && cat <&3' 2>&1) && [[ $answer == *Mode:* ]]; do
        ((SECONDS < end))
        sleep 0.5
    done
    [[ $answer != *zabra* ]] || kind=zabra
    [[ $kind == "$1" ]]
}

server_pid() { systemctl show --property MainPID --value zabra; }

# has_argument WORD: Ambari also compares whole arguments.
has_argument() { grep -qzxFe "$1" "/proc/$(server_pid)/cmdline"; }
