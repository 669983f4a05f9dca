# The settings that the scripts in this directory share. NAME_FILE names a file that has the value of NAME. Sourced.
# shellcheck shell=bash disable=SC2034
root=${BASH_SOURCE[0]%/opt/bitnami/scripts/*}
. "$root/app/image/common.sh"
. "$root/opt/bitnami/scripts/zookeeper-env.sh"

conf=$ZOO_CONF_DIR
data=$ZOO_DATA_DIR
names=("${zoo_settings[@]%%=*}")

for name in "${names[@]}"; do
    file=${name}_FILE
    [ -n "${!file:-}" ] || continue
    value=$(cat "${!file}" 2>/dev/null) || die "$file is ${!file}, which cannot be read."
    # A password from a file stays out of the server's environment.
    export -n "${name?}"
    printf -v "$name" %s "$value"
done
unset name file value
