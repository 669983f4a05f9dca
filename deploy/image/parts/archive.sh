# Makes an archive of images from directories, without Docker: the same files give the same bytes. Sourced by
# deploy/image/build.
# shellcheck shell=bash

image=$work/image
mkdir "$image"
diffs=
files=
history=
manifest=
tags=()
# Zabra, its libraries, the Java runtime and the C library. Debian's packages have their texts in /usr/share/doc.
licenses='Apache-2.0 AND BSD-3-Clause AND MIT AND EPL-2.0 AND GPL-2.0-only WITH Classpath-exception-2.0 AND LGPL-2.1-or-later'
licenses+=${drop_in:+ AND GPL-2.0-only AND GPL-3.0-or-later}

hash() { sha256sum "$1" | cut -d' ' -f1; }

# pack TREE FILE USER:GROUP [PATH...]: appends what is at these paths, as the user's.
pack() {
    local tree=$1 file=$2 owner=$3
    shift 3
    [ $# -gt 0 ] || set -- .
    tar --sort=name --format=gnu --mtime='@0' --numeric-owner --owner="${owner%:*}" --group="${owner#*:}" -C "$tree" -rf "$file" "$@"
}

# repack TREE FILE USER:GROUP PATH...: what was packed already becomes this user's.
repack() {
    tar --format=gnu --delete -f "$2" "${@:4}"
    pack "$@"
}

# readable TREE: as the container needs it, whatever the umask here is.
readable() {
    find "$1" -type d -exec chmod 0755 {} +
    find "$1" -type f -perm -u+x -exec chmod 0755 {} +
    find "$1" -type f ! -perm -u+x -exec chmod 0644 {} +
}

# add_layer FILE WHAT: one more layer of all images that follow.
add_layer() {
    local sum
    sum=$(hash "$1")
    mv "$1" "$image/$sum.tar"
    diffs+="${diffs:+,}\"sha256:$sum\""
    files+="${files:+,}\"$sum.tar\""
    history+="${history:+,}{\"created\":\"1970-01-01T00:00:00Z\",\"created_by\":\"$2\"}"
}

# add_image TAG <CONFIG: an image of the layers so far. CONFIG is the inside of the JSON object that says how it starts.
add_image() {
    local config start
    start=$(cat)
    cat >"$image/config.json" <<CONFIG
{"architecture":"$arch","os":"linux","created":"1970-01-01T00:00:00Z","config":{$start,"StopSignal":"SIGTERM",\
"Labels":{"org.opencontainers.image.title":"zabra","org.opencontainers.image.version":"$version",\
"org.opencontainers.image.licenses":"$licenses",\
"org.opencontainers.image.description":"A coordination server that replaces Apache ZooKeeper"}},\
"rootfs":{"type":"layers","diff_ids":[$diffs]},"history":[$history]}
CONFIG
    config=$(hash "$image/config.json").json
    mv "$image/config.json" "$image/$config"
    tags+=("$1")
    manifest+="${manifest:+,}{\"Config\":\"$config\",\"RepoTags\":[\"$1\"],\"Layers\":[$files]}"
}

# write_archive FILE: with all images so far.
write_archive() {
    printf '[%s]\n' "$manifest" >"$image/manifest.json"
    # Some tools do not find ./manifest.json.
    (cd "$image" && pack . "$work/archive.tar" 0:0 *)
    mkdir -p "$(dirname "$1")"
    mv "$work/archive.tar" "$1"
    local compressed=
    # Compressing takes seconds, so only a person at a terminal gets that size.
    [ ! -t 1 ] || compressed=" $(gzip -nc "$1" | wc -c) compressed,"
    printf '%s: %s for %s, %d bytes,%s sha256 %s\n' "$1" "${tags[*]}" "$arch" "$(stat -c %s "$1")" "$compressed" "$(hash "$1")"
}
