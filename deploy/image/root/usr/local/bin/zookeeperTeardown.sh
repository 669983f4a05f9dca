#!/usr/bin/env bash
# Runs before a pod of Pravega's operator stops. It removes the server only if the ensemble shrinks.
# shellcheck source=deploy/image/root/app/image/pravega.sh
. /app/image/pravega.sh

touch $STOPPING
# The operator writes the size here before it removes pods. The mounted env.sh may still have the old size.
size=$(client localhost get "/zookeeper-operator/$CLUSTER_NAME") || size=
if [[ ! $size =~ ^CLUSTER_SIZE=([1-9][0-9]*)$ ]]; then
    say "The size of the ensemble is unknown or 0, so server $myid stays a member."
elif [ "$myid" -gt "${BASH_REMATCH[1]}" ]; then
    client localhost ensemble remove "$myid"
fi
