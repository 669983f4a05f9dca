#!/usr/bin/env bash
# Becomes the server, as Bitnami's image does, with what setup.sh has prepared.
set -euo pipefail
self=$(readlink -f "${BASH_SOURCE[0]}")
here=${self%/*}
. "$here/settings.sh"

if [ -e "$data/acl" ]; then "$here/protect.sh" & fi
export JVMFLAGS
[ -z "$ZOO_HEAP_SIZE" ] || export ZK_SERVER_HEAP=$ZOO_HEAP_SIZE
log_level "$ZOO_LOG_LEVEL"
unset ZOO_LOG_DIR
open_admin_port
as_before "$conf"
exec zkServer.sh start-foreground "$@"
