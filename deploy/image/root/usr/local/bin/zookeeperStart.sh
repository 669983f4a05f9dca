#!/usr/bin/env bash
# Starts a server in a pod of Pravega's operator. A new server joins as an observer.
# shellcheck source=deploy/image/root/app/image/pravega.sh
. /app/image/pravega.sh

# Whether DNS says for certain that no other pod is ready.
is_only_pod() {
    local i said
    for ((i = 1; i < CLUSTER_SIZE; i++)); do
        # shellcheck disable=SC2016
        said=$(LC_ALL=C timeout 10 bash -c ': <"/dev/tcp/$0/$1"' "${pod%-*}-$i.$DOMAIN" "$CLIENT_PORT" 2>&1) || true
        [[ $said == *"Name or service not known"* || $said == *"No address associated"* ]] || return 1
    done
}

# Makes this server a member, unless it has only lost its disk. Sets `members` to a file with all members.
join_ensemble() {
    local list
    list=$(client "$CLIENT_HOST" get /zookeeper/config)
    if ! is_listed "$list"; then
        list=$(client "$CLIENT_HOST" shell reconfig -add "$(server_line observer)")
    fi
    # The version in the name lets these members replace older ones on a volume that was kept.
    members=$CONFIG.dynamic.$(printf '%s\n' "$list" | sed -n 's/^version=//p')
    printf '%s\n' "$list" | grep '^server\.' | tee /data/zoo.cfg.dynamic >"$members"
}

[[ ! -s /data/myid || $(</data/myid) == "$myid" ]] ||
    die "The volume belongs to server $(</data/myid), but pod $pod is server $myid."
mkdir -p /data/conf
rm -f $STOPPING
members=$(members_file)
[ -f "$members" ] || members=/data/zoo.cfg.dynamic
if grep -qs "^server\.$myid=" "$members"; then
    say "Server $myid starts with the members in $members."
elif [ "$(ask "$CLIENT_PORT" ruok 5 "$CLIENT_HOST")" = imok ]; then
    join_ensemble
elif [ "$myid" = 1 ] && [ ! -s "$members" ] && is_only_pod; then
    say "Server 1 begins a new ensemble."
    server_line participant >"$members"
else
    die "Server $myid cannot join: no server answers at $CLIENT_HOST:$CLIENT_PORT."
fi
write_myid /data "$myid"

# The server rewrites its zoo.cfg when the members change, and the ConfigMap is read-only.
find -L /conf -maxdepth 1 -type f ! -name zoo.cfg -exec cp -f -t /data/conf {} +
lines=$(grep -v '^dynamicConfigFile=' /conf/zoo.cfg)
keys=("$lines")
key dynamicConfigFile "$members"
write_config $CONFIG

open_admin_port
as_before /data/conf
# With the image's default the server would also log into files.
[ "${ZOO_LOG_DIR:-}" != /logs ] || unset ZOO_LOG_DIR
# Not zkServer.sh: it would change to the owner of /data, who could not write new members into /data/conf.
# shellcheck source=bin/zkEnv.sh
. /app/bin/zkEnv.sh
zabra_merge_flags
exec zabra server $CONFIG
