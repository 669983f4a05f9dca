# What the scripts of the package for Debian share. bin/package puts it into each of them.
# shellcheck shell=sh

zookeeper_status() { dpkg-query -W -f '${db:Status-Status}' zookeeper 2>/dev/null || true; }

# divert --add|--remove --rename|--no-rename: Debian's package zookeeper has four scripts at the same paths as this one.
# It also owns myid, which must stay in place when that package is upgraded or removed.
divert() {
    for name in zkCleanup.sh zkCli.sh zkEnv.sh zkServer.sh; do
        dpkg-divert --quiet --package zabra "$2" "$1" "/usr/share/zookeeper/bin/$name"
    done
    dpkg-divert --quiet --package zabra --no-rename "$1" /var/lib/zookeeper/myid
}

# chmod_init_scripts MODE: the removed server packages of Debian and Bigtop leave these behind.
chmod_init_scripts() {
    for script in /etc/init.d/zookeeper /etc/init.d/zookeeper-server; do
        [ ! -f "$script" ] || chmod "$1" "$script"
    done
}

# register_link: installing the package zookeeper would point a plain link to that package's own configuration.
# It respects a chosen alternative.
register_link() {
    link=/etc/zookeeper/conf
    if [ -L $link ] && [ "$(zookeeper_status)" != installed ] && target=$(readlink -e $link); then
        # A link to another link must keep following that one.
        case $(readlink $link) in
            /etc/alternatives/*) return 0 ;;
            /*) target=$(readlink $link) ;;
        esac
        update-alternatives --quiet --install $link zookeeper-conf "$target" 50
        update-alternatives --quiet --set zookeeper-conf "$target"
    fi
}
