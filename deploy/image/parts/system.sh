# What is under Java: of the lean image the C library alone, of the other one a small Debian. Sourced by
# deploy/image/build.
# shellcheck shell=bash

# linked_libraries RUNTIME OTHERS: the libraries of this machine that Java and the native parts are linked to.
linked_libraries() {
    find "$@" -type f \( -name '*.so' -o -path '*/bin/java' \) -print0 |
        LD_LIBRARY_PATH=$1/lib:$1/lib/server xargs -0 ldd 2>/dev/null |
        sed -nE 's#.*(=> |^\s+)(/[^ ]+) \(0x.*#\2#p' | grep -v "^$work" | sort -u
}

# lean_system ROOT RUNTIME OTHERS: the C library where the loader looks for it, and what it needs to look up names.
lean_system() {
    local library loader='' glibc libc
    while read -r library; do
        case $library in */ld-linux*) loader=$library ;; esac
        install -D -m 0755 "$(readlink -f "$library")" "$1$library"
    done < <(linked_libraries "$2" "$3")
    [ -n "$loader" ] || die "ldd named no loader: is this system's C library glibc?"
    # Before 2.34 glibc looked names up by libraries that it loads when it is asked: ldd does not see them.
    glibc=$(getconf GNU_LIBC_VERSION)
    glibc=${glibc##*.}
    if [ "$glibc" -lt 34 ]; then
        libc=$(find "$1" -name 'libc.so.6' -printf '%P\n' -quit)
        for library in libnss_files.so.2 libnss_dns.so.2 libresolv.so.2; do
            install -D -m 0755 "$(readlink -f "/${libc%/*}/$library")" "$1/${libc%/*}/$library"
        done
    fi
    mkdir "$1/etc"
    printf 'zabra:x:10001:10001:Zabra:/data:/nonexistent\n' >"$1/etc/passwd"
    printf 'zabra:x:10001:\n' >"$1/etc/group"
    printf 'hosts: files dns\n' >"$1/etc/nsswitch.conf"
}

# note_packages ROOT: tells scanners which packages of this machine the libraries in ROOT come from, if it has Debian's tools.
note_packages() {
    local library package
    if ! command -v dpkg-query >/dev/null; then
        echo "image: this machine has no dpkg, so the image and its SBOM do not name the C libraries" >&2
        return
    fi
    mkdir -p "$1/var/lib/dpkg/status.d"
    while read -r library; do
        library=$(readlink -f "/$library")
        package=$(dpkg-query --search "*${library#/usr}") || die "no package of this machine has $library"
        package=${package%%: *}
        dpkg-query --status "$package" >"$1/var/lib/dpkg/status.d/${package%:*}"
    done < <(find "$1" -type f -name '*.so*' -printf '%P\n')
    cp -L /etc/os-release "$1/etc/"
}

# complete_sbom FILE ROOT RUNTIME: prints the SBOM of the jars, with the Java runtime and the packages in ROOT added.
complete_sbom() {
    local status name version system
    system=$(sed -n 's/^ID=//p' /etc/os-release | tr -d '"')
    {
        sed -n 's/^JAVA_VERSION=\(.*\)/    { "type" : "platform", "name" : "openjdk", "version" : \1 },/p' "$3/release"
        for status in "$2"/var/lib/dpkg/status.d/*; do
            [ -f "$status" ] || continue
            name=${status##*/}
            version=$(sed -n 's/^Version: //p' "$status")
            printf '    { "type" : "library", "name" : "%s", "version" : "%s", "purl" : "pkg:deb/%s/%s@%s?arch=%s" },\n' \
                "$name" "$version" "$system" "${name//+/%2B}" "${version//+/%2B}" "$(sed -n 's/^Architecture: //p' "$status")"
        done
    } >"$work/components"
    grep -qx '  "components" : \[' "$1" || die "$1 is not the SBOM that Maven writes"
    sed "/^  \"components\" : \[\$/r $work/components" "$1"
}

# utf8_locale ROOT: the JVM takes the encoding of its arguments and output from the locale.
utf8_locale() {
    [ -d /usr/lib/locale/C.utf8 ] || die "this machine has no /usr/lib/locale/C.utf8, which the image needs"
    install -d -m 0755 "$1"/usr/{,lib,lib/locale}
    cp -rL /usr/lib/locale/C.utf8 "$1/usr/lib/locale/"
    readable "$1/usr/lib/locale"
    # Manifests that were written for other images name this one.
    ln -s C.utf8 "$1/usr/lib/locale/en_US.utf8"
}

# system_licenses ROOT: the licences of the libraries that lean_system took, from the places of Debian or Red Hat.
system_licenses() {
    local text texts=(doc/libc6/copyright common-licenses/LGPL-2.1 licenses/glibc) target=$1/app/licenses/system
    [ -z "$(find "$1" -name 'libgcc_s.*' -o -name 'libstdc++.*')" ] ||
        texts+=(doc/libgcc-s1/copyright common-licenses/GPL-3 licenses/libgcc)
    [ -z "$(find "$1" -name 'libz.*')" ] || texts+=(doc/zlib1g/copyright licenses/zlib licenses/zlib-ng)
    for text in "${texts[@]}"; do
        [ -e "/usr/share/$text" ] || continue
        mkdir -p "$target/${text%/*}"
        cp -rL "/usr/share/$text" "$target/$text"
    done
    [ -d "$target" ] || echo "image: this machine has no licence text of its C library, so the image lacks it" >&2
}

# What people, their scripts and their probes call.
readonly PACKAGES=(base-files bash busybox ca-certificates coreutils curl diffutils findutils grep hostname libc-bin
    netcat-openbsd openssl procps sed util-linux)
# Of these packages the image has only some programs.
declare -rA PROGRAMS_OF=([util-linux]='flock getopt rev setpriv setsid' [libc-bin]='getconf getent')
# Busybox has much else.
readonly APPLETS=(awk gunzip gzip ip less more netstat nslookup ping tar telnet traceroute unzip vi wget which xxd zcat)
# Others depend on these for their installation, which does not happen here, or for what is left out.
readonly NOT_NEEDED=(debconf debianutils dpkg init-system-helpers install-info libaudit1 libblkid1 libmount1 libpam0g
    libsmartcols1 libudev1 libuuid1 mawk perl-base tar usrmerge util-linux-extra)

# get_packages DIRECTORY: the newest of this machine's release, and what they depend on. Needs no root, and leaves the
# packages of this machine alone.
get_packages() {
    local own=$work/apt apt
    command -v apt-get >/dev/null ||
        die "no apt-get here, and this image is made of Debian's packages" "--packages names a directory that has them."
    mkdir -p "$own/lists/partial" "$1/partial"
    # apt takes them for installed.
    printf 'Package: %s\nStatus: install ok installed\nVersion: 99:1\nArchitecture: '"$arch"'\nProvides: awk\n\n' \
        "${NOT_NEEDED[@]}" >"$own/status"
    apt=(apt-get -qq -o APT::Sandbox::User= -o Debug::NoLocking=true -o "Dir::State::Lists=$own/lists"
        -o "Dir::State::status=$own/status" -o "Dir::Cache=$own" -o "Dir::Cache::archives=$1"
        -o APT::Install-Recommends=false -o Acquire::Languages=none)
    { "${apt[@]}" update && "${apt[@]}" install --download-only --yes "${PACKAGES[@]}"; } >"$work/apt.log" 2>&1 ||
        die "apt-get cannot get the packages:" "$(tail -3 "$work/apt.log")"
    rm -rf "$1/partial" "$1/lock"
}

# has_package DIRECTORY NAME
has_package() {
    local files=("$1/$2"_*.deb)
    [ -e "${files[0]:-}" ]
}

# complete_packages DIRECTORY: adds the packages that it lacks. An earlier version of this script may have filled it.
complete_packages() {
    local name package missing=
    for name in "${PACKAGES[@]}"; do has_package "$1" "$name" || missing=yes; done
    [ -n "$missing" ] || return 0
    get_packages "$work/packages"
    mkdir -p "$1"
    for package in "$work"/packages/*.deb; do
        name=${package##*/}
        has_package "$1" "${name%%_*}" || cp "$package" "$1/"
    done
}

# small_debian ROOT RUNTIME OTHERS PACKAGES: without manuals and translations, but with what scanners for known holes
# look for.
small_debian() {
    local package name only program library root=$1
    for name in bin sbin lib lib64; do
        mkdir -p "$root/usr/$name"
        ln -s "usr/$name" "$root/$name"
    done
    mkdir -p "$root/var/lib/dpkg/status.d"
    for package in "$4"/*.deb; do
        name=$(dpkg-deb --field "$package" Package)
        only=()
        for program in ${PROGRAMS_OF[$name]:-}; do only+=("./usr/bin/$program"); done
        [ ${#only[@]} = 0 ] || only+=("./usr/share/doc/$name/copyright")
        dpkg-deb --fsys-tarfile "$package" |
            tar --keep-directory-symlink --no-same-owner -pxf - -C "$root" ${only[@]+"${only[@]}"}
        dpkg-deb --field "$package" >"$root/var/lib/dpkg/status.d/$name"
    done
    mkdir -p "$root/etc/ssl/certs"
    cat "$root"/usr/share/ca-certificates/mozilla/*.crt >"$root/etc/ssl/certs/ca-certificates.crt"
    find "$root/usr/share" -mindepth 1 -maxdepth 1 ! -name doc ! -name common-licenses -exec rm -rf {} +
    find "$root/usr/share/doc" ! -type d ! -name copyright -delete
    find "$root" -name gconv -prune -exec rm -rf {} +
    # What the packages would link when they are installed.
    ln -sf bash "$root/usr/bin/sh"
    ln -s nc.openbsd "$root/usr/bin/nc"
    for name in "${APPLETS[@]}"; do ln -s busybox "$root/usr/bin/$name"; done
    while read -r library; do
        [ -n "$(find "$root/usr/lib" "$root/usr/lib64" -name "${library##*/}" -print -quit)" ] ||
            die "the packages lack $library, which Java needs"
    done < <(linked_libraries "$2" "$3")
    {
        echo root:x:0:0:root:/root:/bin/bash
        echo zookeeper:x:1000:1000:ZooKeeper:/:/bin/bash
        echo appuser:x:1000:1000:Confluent:/home/appuser:/bin/bash
        echo bitnami:x:1001:0:Bitnami:/:/bin/bash
        echo zabra:x:10001:10001:Zabra:/data:/bin/bash
        echo nobody:x:65534:65534:nobody:/nonexistent:/bin/false
    } >"$root/etc/passwd"
    printf '%s\n' root:x:0: {zookeeper,appuser}:x:1000: zabra:x:10001: nogroup:x:65534: >"$root/etc/group"
    echo 'hosts: files dns' >"$root/etc/nsswitch.conf"
}
