# Builds packages with the names, dependencies and paths of Bigtop's zookeeper, zookeeper-server and hbase.
# The jars are Debian's ZooKeeper. The HBase has only its links and a client that uses them.
# shellcheck shell=bash

program() { { echo '#!/bin/bash' && cat; } | install -D /dev/stdin "$1"; }

write_files() {
    local home=/usr/lib/zookeeper
    mkdir -p zookeeper/{"$home",etc/zookeeper/conf.dist,etc/default} hbase/usr/lib/hbase/lib zookeeper-server/usr/lib/systemd/system
    cp -L /usr/share/java/zookeeper{,-jute}.jar "zookeeper/$home"
    printf '%s\n' dataDir=/var/lib/zookeeper clientPort=2181 admin.enableServer=false >zookeeper/etc/zookeeper/conf.dist/zoo.cfg
    echo 'export SERVER_JVMFLAGS=-Dfrom.defaults=yes' >zookeeper/etc/default/zookeeper
    local others
    others=$(printf ':/usr/share/java/%s.jar' commons-cli metrics-core snappy-java slf4j-{api,nop} netty-{buffer,codec,common,handler,transport})
    program "zookeeper/$home/bin/zkServer.sh" <<SCRIPT
[ ! -f /etc/zookeeper/conf/zookeeper-env.sh ] || . /etc/zookeeper/conf/zookeeper-env.sh
java -XX:TieredStopAtLevel=1 -cp '$home/*$others' $MAIN $CONFIG &
echo \$! >/run/zookeeper/zookeeper_server.pid
SCRIPT
    printf '%s\n' '[Service]' Type=forking User=zookeeper RuntimeDirectory=zookeeper PIDFile=/run/zookeeper/zookeeper_server.pid \
        "ExecStart=$home/bin/zkServer.sh start" '[Install]' WantedBy=multi-user.target \
        >zookeeper-server/usr/lib/systemd/system/zookeeper-server.service
    ln -s "$home"/zookeeper{,-jute}.jar hbase/usr/lib/hbase/lib/
    program hbase/usr/bin/hbase-zkcli <<SCRIPT
exec java -XX:TieredStopAtLevel=1 -cp '/usr/lib/hbase/lib/*$others' org.apache.zookeeper.ZooKeeperMain -server 127.0.0.1 "\$@"
SCRIPT
}

# build_deb NAME DEPENDENCY AFTER-INSTALLATION BEFORE-REMOVAL
build_deb() {
    program "$1/DEBIAN/postinst" <<<"$3"
    program "$1/DEBIAN/prerm" <<<"$4"
    find "$1" -path '*/etc/*' -type f -printf '/%P\n' >"$1/DEBIAN/conffiles"
    printf '%s\n' "Package: $1" 'Version: 3.8.4-1' 'Architecture: all' 'Maintainer: none' "Depends: $2" 'Description: stand-in' >"$1/DEBIAN/control"
    dpkg-deb -Znone --build "$1" repository
}

# build_rpm: the same, and then further lines for the header.
build_rpm() {
    cat >"$1.spec" <<SPEC
Name: $1
Version: 3.8.4
Release: 1
Summary: stand-in
License: none
BuildArch: noarch
AutoReqProv: no
Requires: ${2//[()]/}
${5:-}
%description
%post
$3
%preun
$4
%files
$(find "$1" -path '*/etc/*' -type f -printf '%%config(noreplace) /%P\n' -o ! -type d -printf '/%P\n')
SPEC
    rpmbuild --quiet -bb --buildroot "$PWD/$1" --define "_rpmdir $PWD/repository" "$1.spec"
}

# offer_stand_ins deb|rpm: puts them into a repository that apt or dnf knows.
offer_stand_ins() {
    cd /tmp || return
    mkdir repository
    write_files
    "build_$1" zookeeper bash 'id zookeeper || useradd --system zookeeper
install -d -o zookeeper -g zookeeper /var/lib/zookeeper /var/log/zookeeper
update-alternatives --install /etc/zookeeper/conf zookeeper-conf /etc/zookeeper/conf.dist 30' \
        'update-alternatives --remove zookeeper-conf /etc/zookeeper/conf.dist'
    "build_$1" zookeeper-server 'zookeeper (= 3.8.4-1)' 'systemctl daemon-reload' 'systemctl disable --now zookeeper-server || :'
    "build_$1" hbase 'zookeeper (>= 3.3.1)' : :
    if [[ $1 == deb ]]; then
        env -C repository apt-ftparchive packages . >repository/Packages
        echo 'deb [trusted=yes] file:/tmp/repository ./' >/etc/apt/sources.list
        apt-get -qq update
    else
        # rpm does not know what Debian has installed.
        mkdir -p bash /etc/yum.repos.d
        build_rpm bash bash : : "$(rpm -qp --requires /mnt/*/*.rpm | sed -n 's,^\(/\|lib\),Provides: &,p')"$'\nProvides: /bin/sh'
        createrepo_c --quiet repository
        printf '%s\n' '[stand-ins]' name=stand-ins baseurl=file:///tmp/repository gpgcheck=0 >/etc/yum.repos.d/stand-ins.repo
    fi
}
