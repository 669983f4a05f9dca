#!/usr/bin/env bash
# Becomes the server, as Bitnami's image does, with what setup.sh has prepared.
set -euo pipefail
self=$(readlink -f "${BASH_SOURCE[0]}")
here=${self%/*}
. "$here/settings.sh"

as_user=()
if [ "$(id -u)" = 0 ]; then
    # A database keeps its owner, so that the original image can use it again.
    user=$(stat -L -c %u "$data/version-2" 2>/dev/null) && [ "$user" != 0 ] || user=$ZOO_DAEMON_USER
    give "$user" "$data" "$ZOO_LOG_DIR" ${ZOO_DATA_LOG_DIR:+"$ZOO_DATA_LOG_DIR"}
    gosu "$user" test -x "$ZOO_VOLUME_DIR" || chown "$user" "$ZOO_VOLUME_DIR" || true
    # Only root can read what setup.sh has written. A mounted file keeps its owner if the server can read it.
    for file in "$conf"/*; do
        [ ! -f "$file" ] || gosu "$user" test -r "$file" || chown -h "$user" "$file" || true
    done
    chown "$user" "$conf" || true
    as_user=(gosu "$user")
fi

if [ -e "$data/acl" ]; then "$here/protect.sh" ${as_user[@]+"${as_user[@]}"} & fi
export JVMFLAGS
[ -z "$ZOO_HEAP_SIZE" ] || export ZK_SERVER_HEAP=$ZOO_HEAP_SIZE
log_level "$ZOO_LOG_LEVEL"
log_to_console "$conf"
open_admin_port
as_before "$conf"
exec ${as_user[@]+"${as_user[@]}"} zkServer.sh start-foreground "$@"
