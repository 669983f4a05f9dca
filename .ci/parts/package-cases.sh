# The cases of .ci/package-scripts. Each runs in its own view, for the kinds of package behind its name. Usage: CASE deb|rpm
# shellcheck shell=bash
set -Eeuo pipefail
trap 'echo "failed in line $LINENO: $BASH_COMMAND" >&2' ERR
export ZABRA_NO_AOT=1
kind=$2
readonly CONF=/etc/zookeeper/conf UNIT=/usr/lib/systemd/system/zookeeper.service SCRIPTS=/usr/share/zookeeper/bin

installation=(dpkg --install /packages/zabra.deb)
[[ $kind == deb ]] || installation=(rpm --upgrade --replacepkgs --nodeps /packages/noarch/*.rpm)

install_zabra() { "${installation[@]}"; }
remove_zabra() { if [[ $kind == deb ]]; then dpkg --purge zabra; else rpm --erase zabra; fi; }

write() { for file; do echo mine | install -D -m 0644 /dev/stdin "$file"; done; }
kept() { for file; do grep -x mine "$file"; done; }

# interrupt_before PROGRAM PATTERN: begins the installation, and kills it when a script calls the program with arguments that match.
interrupt_before() {
    local program
    program=$(command -v "$1")
    cp "$program" "/tmp/$1"
    install /dev/stdin "$program" <<SCRIPT
#!/bin/sh
case "\$*" in $2) if mkdir /tmp/called 2>/dev/null; then kill -KILL "\$(cat /tmp/pid)" "\$PPID"; exit 1; fi ;; esac
exec /tmp/$1 "\$@"
SCRIPT
    (echo "$BASHPID" >/tmp/pid && exec "${installation[@]}") || true
    [[ -d /tmp/called ]]
}

# install_zookeeper: a package with the configuration, alternatives and purge script of Debian's.
install_zookeeper() {
    write /tmp/zookeeper/etc/{zookeeper/conf_example/zoo.cfg,default/zookeeper}
    install -D /dev/null /tmp/zookeeper/DEBIAN/conffiles
    cd /tmp/zookeeper/DEBIAN
    find .. -path '../etc/*' -type f -printf '/%P\n' >conffiles
    printf '%s\n' 'Package: zookeeper' 'Version: 1' 'Architecture: all' 'Maintainer: none' 'Description: stand-in' >control
    printf '#!/bin/sh\n%s\n' "update-alternatives --install $CONF zookeeper-conf ${CONF}_example 30" | install /dev/stdin postinst
    printf '#!/bin/sh\n%s\n' 'update-alternatives --remove-all zookeeper-conf' | install /dev/stdin prerm
    echo '#!/bin/sh' | install /dev/stdin postrm
    dpkg-deb -Znone --build .. /tmp/zookeeper.deb
    dpkg --install /tmp/zookeeper.deb
}

own_unit_returns_after_a_kill_before_it_was_saved() { # deb rpm
    write "$UNIT"
    interrupt_before cp '*.before-zabra'
    install_zabra
    remove_zabra
    kept "$UNIT"
}

own_files_return_after_a_kill_while_unpacking() { # deb rpm
    write "$UNIT" "$SCRIPTS/zkTxnLogToolkit.sh"
    # No script runs at that moment. So the package manager forgets a whole installation instead.
    install_zabra
    if [[ $kind == deb ]]; then : >/var/lib/dpkg/info/zabra.list; else rpm --erase --justdb --noscripts zabra; fi
    install_zabra
    remove_zabra
    kept "$UNIT" "$SCRIPTS/zkTxnLogToolkit.sh"
}

all_scripts_return_and_leave_no_copy() { # deb rpm
    local scripts
    mapfile -t scripts < <(dpkg-deb --fsys-tarfile /packages/zabra.deb | tar -t | grep -o "$SCRIPTS/zk.*")
    write "${scripts[@]}" "$SCRIPTS/zkMine.sh"
    install_zabra
    install_zabra
    remove_zabra
    kept "${scripts[@]}" "$SCRIPTS/zkMine.sh"
    [[ $(find "$SCRIPTS" ! -type d | wc -l) == $((${#scripts[@]} + 1)) ]]
}

# link_returns LINK TARGET
link_returns() {
    write /opt/zookeeper/bin/zk{Server,TxnLogToolkit}.sh
    mkdir -p "${1%/*}"
    ln -s "$2" "$1"
    install_zabra
    remove_zabra
    kept "$SCRIPTS"/zk{Server,TxnLogToolkit}.sh
    [[ $(readlink "$1") == "$2" && ! -L $1.before-zabra ]]
}

link_to_an_archive_returns() { # deb rpm
    link_returns "${SCRIPTS%/*}" /opt/zookeeper
}

link_to_the_scripts_of_an_archive_returns() { # deb rpm
    link_returns "$SCRIPTS" /opt/zookeeper/bin
}

configuration_outlives_a_kill_while_its_link_becomes_a_copy() { # deb rpm
    write "$CONF.dist/zoo.cfg"
    ln -s "$CONF.dist" "$CONF"
    interrupt_before mv "*.zabra-new*"
    install_zabra
    kept "$CONF/zoo.cfg"
    [[ ! -e $CONF.zabra-new ]]
}

configuration_outlives_a_kill_while_it_is_put_back() { # rpm
    write /etc/zookeeper/.zabra-installation/{zoo.cfg,zookeeper-env.sh}
    interrupt_before mv '*zookeeper-env.sh*'
    install_zabra
    kept "$CONF"/{zoo.cfg,zookeeper-env.sh}
}

sample_is_whole_after_a_kill() { # deb rpm
    interrupt_before sed '*zoo_sample.cfg'
    install_zabra
    grep '^dataDir=' "$CONF/zoo.cfg"
}

settings_of_the_backup_are_private_and_stay() { # deb rpm
    install_zabra
    [[ $(stat -c '%a %U %G' /etc/zookeeper/backup.env) == '640 root zookeeper' ]]
    write /etc/zookeeper/backup.env
    install_zabra
    remove_zabra
    kept /etc/zookeeper/backup.env
}

flags_are_taken_over_after_a_reboot_before_the_configuration() { # deb
    install_zookeeper
    dpkg --unpack /packages/zabra.deb
    rm /run/zabra.*
    dpkg --configure zabra
    kept "$CONF/environment"
}

own_configuration_returns_after_both_packages_were_purged() { # deb
    install_zookeeper
    write "${CONF}_own/zoo.cfg"
    update-alternatives --install "$CONF" zookeeper-conf "${CONF}_own" 50
    install_zabra
    dpkg --purge zabra zookeeper
    install_zabra
    kept "$CONF/zoo.cfg"
}

# serve_until_the_restart NEXT-ANSWER: stands in for systemd and a server. The restart changes the server's answer to srvr.
serve_until_the_restart() {
    local program
    install_zabra
    # With TLS, zkServer.sh asks through the command zabra.
    echo secureClientPort=2281 >"$CONF/zoo.cfg"
    echo 'Mode: follower' >/tmp/srvr
    mkdir -p /run/systemd/system
    for program in systemctl deb-systemd-invoke; do
        install /dev/stdin "/usr/bin/$program" <<SCRIPT
#!/bin/sh
case "\$*" in *try-restart*) echo '$1' >/tmp/srvr ;; *is-failed*) ! grep -q Mode /tmp/srvr ;; esac
SCRIPT
    done
}

upgrade_zabra() { if [[ $kind == deb ]]; then install_zabra; else rpm --upgrade --nodeps /packages/next/noarch/*.rpm; fi; }

upgrade_passes_when_its_server_is_back() { # deb rpm
    serve_until_the_restart 'Mode: leader'
    [[ $(upgrade_zabra 2>&1 || echo "does not serve") != *"does not serve"* ]]
    grep -x 'Mode: leader' /tmp/srvr
}

upgrade_fails_if_its_server_stays_away() { # deb rpm
    local said
    serve_until_the_restart ''
    said=$(upgrade_zabra 2>&1 || echo "code $?")
    [[ $said == *"Upgrade no other server"* ]]
    # rpm only warns of a failed script.
    [[ $kind == deb ]] || return 0
    [[ $said == *"code 1" ]]
    dpkg --configure -a
    # The upgrade of a server that did not serve before may be the cure, so it passes.
    upgrade_zabra
}

# dpkg would read the list of all files of this machine in each call.
: >/var/lib/dpkg/status
"$1"
