# What all steps of a release do first: they check their argument, the owner's settings and the tag.
# shellcheck shell=bash

die() {
    echo "release: $*" >&2
    exit 1
}

if [[ $# != 1 || $1 == -* ]]; then
    echo "Usage: $0 DIRECTORY    (see docs/internals/releasing.md)" >&2
    exit 2
fi
mkdir -p "$1"
# shellcheck disable=SC2034
release=$(realpath "$1")
cd "$(dirname "${BASH_SOURCE[0]}")/../.." || exit
. deploy/parts.sh

for setting in ZABRA_RELEASE_{URL,OWNER,EMAIL,REGISTRY,KEY}; do
    [[ -n ${!setting:-} ]] || die "set $setting. docs/internals/releasing.md lists the settings."
done
[[ $ZABRA_RELEASE_REGISTRY =~ ^[a-z0-9.-]+(:[0-9]+)?(/[a-z0-9._-]+)*$ ]] ||
    die "write ZABRA_RELEASE_REGISTRY as HOST/PATH, in small letters and without a scheme."
version=$(zabra_version)
[[ $version != *-SNAPSHOT ]] || die "commit all changes, and give the commit the tag v${version%-SNAPSHOT}."
for field in version appVersion; do
    grep -qxF "$field: $version" deploy/chart/zabra/Chart.yaml || die "set $field in Chart.yaml to $version."
done
