# Runs scripts as root in a view of this machine's files. The view keeps what is written in memory, so nothing is installed here.
# shellcheck shell=bash

need_view() {
    if [[ $(id -u) != 0 ]] || ! command -v dpkg setpriv >/dev/null || ! unshare --mount true 2>/dev/null; then
        leave_out "installing the packages needs root, namespaces, dpkg and setpriv"
    fi
}

# in_view DIRECTORY [ARGUMENT...]: runs DIRECTORY/packages/use, which sees its directory as /packages. Prints its output if it fails.
in_view() {
    mkdir -p "$1/view"
    unshare --mount --propagation private --pid --fork --kill-child bash -ec "$(declare -f enter_view); enter_view \"\$@\"" view "$@" \
        >"$1/log" 2>&1 || {
        cat "$1/log" >&2
        return 1
    }
}

enter_view() {
    mount -t tmpfs tmpfs "$1/view"
    cd "$1/view" || exit
    mkdir written scratch root
    mount -t overlay overlay -o lowerdir=/,upperdir=written,workdir=scratch root
    mkdir root/packages
    mount --bind "$1/packages" root/packages
    mount --rbind /dev root/dev
    mount -t proc proc root/proc
    mount -t tmpfs tmpfs root/tmp
    chmod 1777 root/tmp
    exec chroot root bash /packages/use "${@:2}"
}
