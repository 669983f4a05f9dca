#!/usr/bin/env bash
# The readiness probe of Pravega's operator. It also makes a new server a voter.
# shellcheck source=deploy/image/root/app/image/pravega.sh
. /app/image/pravega.sh

[ ! -e $STOPPING ] || die "Server $myid is stopping."
zookeeperLive.sh
# The file of a removed server still names it. So the file counts only while the server cannot tell.
members=$(ask "$CLIENT_PORT" conf 5 | grep '^server\.') || members=$(<"$(members_file)")
# A voter is ready without a quorum: after a full stop, Kubernetes starts the next pod only when this one is ready.
! is_listed "$members" participant || exit 0
[[ $(ask "$CLIENT_PORT" srvr 5) == *"Mode: "* ]] || die "Server $myid does not follow a leader yet."
! client localhost shell reconfig -add "$(server_line participant)" || exit 0
# The second voter is needed for the new quorum, and an observer does not count. A removed server follows, and counts.
if is_listed "$members" observer; then
    client localhost shell reconfig -remove "$myid"
fi
die "Server $myid is no voter yet. The next probe tries again."
