#!/usr/bin/env bash
# The liveness probe of Pravega's operator.
# shellcheck source=deploy/image/root/app/image/pravega.sh
. /app/image/pravega.sh

[ "$(ask "$CLIENT_PORT" ruok 5)" = imok ] || die "No imok from port $CLIENT_PORT."
