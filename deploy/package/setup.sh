# What the packages for Debian and Red Hat do on the machine, in the words of the POSIX shell. bin/package puts it at the
# begin of their scripts. User, directories and files are those of ZooKeeper's packages, so whatever knows them goes on.

conf=/etc/zookeeper/conf

# make_user: the one that the server runs as.
make_user() {
    getent group zookeeper >/dev/null || groupadd --system zookeeper
    getent passwd zookeeper >/dev/null ||
        useradd --system --gid zookeeper --home-dir /var/lib/zookeeper --no-create-home \
            --shell /usr/sbin/nologin --comment ZooKeeper zookeeper
}

# make_directories: those that are missing. What is there keeps its owner.
make_directories() {
    for directory in /var/lib/zookeeper /var/log/zookeeper /var/cache/zabra; do
        [ -d "$directory" ] || install -d -o zookeeper -g zookeeper -m 0750 "$directory"
    done
    [ ! -d /run/systemd/system ] || systemd-tmpfiles --create zabra.conf || true
}

# People who installed ZooKeeper from an archive may have files or links at these paths of the package. Directories come first.
shared_paths="/usr/share/zookeeper /usr/share/zookeeper/bin /usr/lib/systemd/system/zookeeper.service /usr/lib/systemd/system/zookeeper-server.service"
for name in Cleanup Cli Env Server Server-initialize SnapShotToolkit SnapshotComparer SnapshotRecursiveSummaryToolkit TxnLogToolkit; do
    shared_paths="$shared_paths /usr/share/zookeeper/bin/zk$name.sh"
done

is_file_or_link() { [ -f "$1" ] || [ -L "$1" ]; }

# save_own_files COMMAND...: copies those files before the installation. COMMAND succeeds for a file of a package.
save_own_files() {
    for file in $shared_paths; do
        # An interrupted installation leaves our links, but the package manager does not know them.
        case $(readlink "$file") in zabra.service | ../../../lib/zabra/bin/*) continue ;; esac
        if is_file_or_link "$file" && ! "$@" "$file" >/dev/null 2>&1 && ! "$@" "${file#/usr}" >/dev/null 2>&1; then
            cp -aT --backup=numbered "$file" "$file.before-zabra"
            echo "zabra: saved $file as $file.before-zabra"
        fi
    done
}

# restore_own_files: after the removal.
restore_own_files() {
    for file in $shared_paths; do
        is_file_or_link "$file.before-zabra" || continue
        if [ ! -e "$file" ]; then
            mv -T "$file.before-zabra" "$file"
        elif [ -L "$file" ] && [ "$(readlink "$file")" = "$(readlink "$file.before-zabra")" ]; then
            rm "$file.before-zabra"
        fi
    done
}

# make_configuration: none is ever replaced. It belongs to no package, because people and servers change it.
make_configuration() {
    mkdir -p "$conf"
    [ ! -e "$conf/zoo.cfg" ] || return 0
    sed 's|^dataDir=.*|dataDir=/var/lib/zookeeper|; s|^# Where snapshots.*|# Where snapshots and the transaction log are kept.|' \
        /usr/lib/zabra/zoo_sample.cfg >"$conf/zoo.cfg.zabra-new"
    mv "$conf/zoo.cfg.zabra-new" "$conf/zoo.cfg"
}

# make_backup_settings: the sample sets nothing. The file will have secrets, so only root and the server's user may read it.
make_backup_settings() {
    [ -e /etc/zookeeper/backup.env ] || [ -L /etc/zookeeper/backup.env ] ||
        install -g zookeeper -m 0640 /usr/lib/zabra/backup.env /etc/zookeeper/backup.env
}

# detach_configuration: replaces a link to the directory of ZooKeeper's package with a copy. Removing that package would
# delete the files.
detach_configuration() {
    case $(readlink -e "$conf") in
        /etc/zookeeper/conf_example | /etc/zookeeper/conf.dist)
            cp -aT "$conf/" "$conf.zabra-new"
            rm "$conf"
            finish_detaching
            ;;
    esac
}

# finish_detaching: the copy is complete if the link is gone. An interrupted script may have stopped there.
finish_detaching() { [ -e "$conf" ] || [ -L "$conf" ] || [ ! -d "$conf.zabra-new" ] || mv "$conf.zabra-new" "$conf"; }

# copy_defaults: ZooKeeper's init scripts read JVM settings from this file. The server reads only files in $conf.
copy_defaults() {
    heading="# Copied from /etc/default/zookeeper"
    if grep -qs '^[^#]' /etc/default/zookeeper && ! grep -qsx "$heading" "$conf/environment"; then
        { printf '\n%s\n' "$heading" && grep '^[^#]' /etc/default/zookeeper; } >>"$conf/environment"
    fi
}

setting() {
    sed -n "s/^[[:space:]]*$1[[:space:]]*=[[:space:]]*//p" "$conf/zoo.cfg" | tail -n 1 | sed 's/[[:space:]]*$//'
}

# as_service COMMAND...: runs it with the user and the directory of the service, because it may run the environment files.
as_service() {
    timeout -k 10 120 chroot --userspec=zookeeper / env -i PATH=/usr/sbin:/usr/bin:/sbin:/bin USER=zookeeper ZOOCFGDIR="$conf" "$@"
}

# tell_of_takeover: what people should know when a server has ZooKeeper's configuration now.
tell_of_takeover() {
    echo "zabra: took over $conf/zoo.cfg with the data in $(setting dataDir)"
    case $(setting dataDir) in
        /tmp/*) echo "zabra: that is a directory for temporary files. Move it, and set dataDir, before it is emptied" ;;
    esac
    if ! said=$(as_service ZOO_LOG_DIR=/var/log/zookeeper ZABRA_CHECK_AS_SERVER=yes \
        /usr/lib/zabra/bin/zabra server --check "$conf/zoo.cfg" 2>&1); then
        echo "zabra: the server may not start. The check of its configuration says:"
        echo "$said"
    fi
}

# pause_for_alias: when zookeeper-server.service becomes an alias, systemd mixes the states of both units, and can lose
# track of a running server. So that server stops first.
pause_for_alias() {
    [ -d /run/systemd/system ] && [ ! -L /usr/lib/systemd/system/zookeeper-server.service ] || return 0
    for unit in zabra.service zookeeper-server.service; do
        if systemctl --quiet is-active "$unit"; then
            : >/run/zabra.start
            systemctl stop "$unit"
        fi
    done
}

# resume start|enable: does it if an earlier script has asked for it.
resume() {
    [ ! -e "/run/zabra.$1" ] || systemctl "$1" zabra.service || true
    rm -f "/run/zabra.$1"
}

serves() { as_service /usr/lib/zabra/bin/zkServer.sh status >/dev/null 2>&1 </dev/null; }

# note_serving: before an upgrade, notes for await_serving whether the service serves clients.
note_serving() {
    rm -f /run/zabra.served
    if [ -d /run/systemd/system ] && systemctl --quiet is-active zabra.service && serves; then : >/run/zabra.served; fi
}

# await_serving: fails if the server has served before the upgrade, and does not serve again within five minutes. So a tool that
# upgrades one machine after the other stops no second server.
await_serving() {
    [ -e /run/zabra.served ] || return 0
    rm /run/zabra.served
    end=$(($(date +%s) + 300))
    until serves; do
        if [ "$(date +%s)" -gt "$end" ] || systemctl --quiet is-failed zabra.service; then
            echo "zabra: the server does not serve after its restart. Upgrade no other server, and read: journalctl -u zabra" >&2
            return 1
        fi
        sleep 1
    done
}

# stop_server: one that runs without systemd, however it was started.
stop_server() {
    timeout 60 /usr/lib/zabra/bin/zabra stop --wait "$(setting dataDir)" >/dev/null 2>&1 || [ $? != 124 ] ||
        echo "zabra: the server of $(setting dataDir) was asked to stop, but still runs after 60 seconds" >&2
}

# forget_training: what `zabra aot` made is of the jars that were there, and belongs to no package.
forget_training() { rm -f /usr/lib/zabra/lib/zabra-*.aot* /usr/lib/zabra/lib/zabra-*.jsa* /var/cache/zabra/zabra-*; }

# no_aot: prints ZABRA_NO_AOT as the service would get it. Root does not run the environment files.
no_aot() {
    # shellcheck disable=SC2016
    as_service bash -c '. /usr/lib/zabra/bin/zkEnv.sh >&2; printf %s "${ZABRA_NO_AOT:-}"' 2>/dev/null </dev/null || true
}

# train: makes the AOT cache for the installed jars, unless ZABRA_NO_AOT is set. A server also starts without one.
train() {
    forget_training
    [ -z "${ZABRA_NO_AOT:-$(no_aot)}" ] || return 0
    echo "zabra: making the AOT cache, which takes about 20 seconds. ZABRA_NO_AOT=1 skips this"
    # This is the cache for usual flags. A server with other flags makes its own in /var/cache/zabra.
    said=$(cd / && env -i PATH=/usr/sbin:/usr/bin:/sbin:/bin ZK_SERVER_HEAP=512 nice timeout -k 10 300 /usr/lib/zabra/bin/zabra aot 2>&1) || {
        echo "zabra: there is no AOT cache, so the server starts slower. Run \"zabra aot\" to try again:"
        echo "$said"
    }
}
