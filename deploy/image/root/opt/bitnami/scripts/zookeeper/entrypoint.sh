#!/usr/bin/env bash
# What Bitnami's image starts with: prepares the configuration where a server is to run, and becomes the command.
set -euo pipefail
self=$(readlink -f "${BASH_SOURCE[0]}")
here=${self%/*}
. "${here%/*}/zookeeper-env.sh"
[[ $* != *run.sh* ]] || "$here/setup.sh"
exec "$@"
