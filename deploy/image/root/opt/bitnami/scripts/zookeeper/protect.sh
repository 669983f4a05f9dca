#!/usr/bin/env bash
# Gives a new database to the users of ZOO_SERVER_USERS, as Bitnami's image does: nobody else may read or change / itself,
# or make znodes in it. run.sh starts this beside the server while the file `acl` is in the data directory.
# Any arguments are a command that runs the client as the server's user.
set -euo pipefail
self=$(readlink -f "${BASH_SOURCE[0]}")
. "${self%/*}/settings.sh"

words "$ZOO_SERVER_USERS" ',;'
acl=$(printf ',sasl:%s:crdwa' "${words[@]}")
acl=${acl:1}
# They are the server's: a port for JMX can be had once.
unset JVMFLAGS

# The other servers may come much later, and / must be protected then. So this waits while the server runs.
until [[ $(ask "$ZOO_PORT_NUMBER" srvr 5) == *Mode:* ]]; do
    kill -0 $PPID 2>/dev/null || exit 1
    sleep 1
done
tries=80
for path in /zookeeper/quota /zookeeper /; do
    until said=$(timeout -k 10 60 "$@" zkCli.sh -server "localhost:$ZOO_PORT_NUMBER" setAcl "$path" "$acl" 2>&1); do
        # It has the ACL since an earlier start, and this client is not one of the users.
        [[ $said != *"Insufficient permission"* ]] || break
        say "The ACL $acl cannot be set on $path yet: ${said##*$'\n'}"
        ((--tries > 0)) || die "The znode / is NOT protected. Set its ACL yourself, or restart the container to try again."
        sleep 5
    done
done
rm "$data/acl"
say "Only the users of ZOO_SERVER_USERS may change / now."
