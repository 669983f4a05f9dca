# What turns a small Debian with Zabra into a drop-in for images of ZooKeeper: their paths, users and entry points.
# Sourced by deploy/image/build.
# shellcheck shell=bash

# entry_points TREE: one more layer.
entry_points() {
    local tree=$1 program
    mkdir -p "$tree"/{data,datalog,logs,conf,tmp,bitnami/zookeeper,usr/bin,usr/etc,var/lib/zookeeper/{data,log},var/log/zookeeper}
    cp -r deploy/image/root/. "$tree"

    mkdir -p "$tree/app/bin"
    cp bin/zabra bin/zk*.sh "$tree/app/bin/"
    ln -s ../jre "$tree/app/jre"

    # Bitnami's image
    ln -s opt/bitnami/scripts/zookeeper/{entrypoint,run}.sh "$tree"
    mkdir -p "$tree"/opt/bitnami/zookeeper/{conf,logs}
    ln -s /app/bin "$tree/opt/bitnami/zookeeper/bin"
    ln -s /jre "$tree/opt/bitnami/java"

    # that of Kubernetes' tutorial
    mkdir "$tree/opt/zookeeper/conf"
    for program in "$tree"/opt/zookeeper/bin/*; do ln -s "/opt/zookeeper/bin/${program##*/}" "$tree/usr/bin/"; done
    for program in "$tree"/app/bin/zk*; do ln -s "/app/bin/${program##*/}" "$tree/opt/zookeeper/bin/"; done
    ln -s /opt/zookeeper/conf "$tree/usr/etc/zookeeper"

    # and Confluent's
    mkdir "$tree/etc/kafka"

    readable "$tree"
    chmod 1777 "$tree/tmp"
    # Clusters that choose a user for each container leave it in root's group.
    local of_zookeeper=(data datalog logs conf etc/kafka opt/zookeeper/conf var/lib/zookeeper var/log/zookeeper)
    local of_bitnami=(bitnami/zookeeper opt/bitnami/zookeeper/conf opt/bitnami/zookeeper/logs)
    (cd "$tree" && chmod -R g+w "${of_zookeeper[@]}" "${of_bitnami[@]}")
    pack "$tree" "$work/entry.tar" 0:0
    repack "$tree" "$work/entry.tar" 1000:0 "${of_zookeeper[@]/#/./}"
    repack "$tree" "$work/entry.tar" 1001:0 "${of_bitnami[@]/#/./}"
    add_layer "$work/entry.tar" 'entry points'
}

# add_drop_ins TAG: one image for each that it takes the place of. They differ in what happens where nobody says more.
add_drop_ins() {
    local paths='"PATH=/app/bin:/jre/bin:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin","JAVA_HOME=/jre","LANG=C.UTF-8"'
    local ports='"ExposedPorts":{"2181/tcp":{},"2888/tcp":{},"3888/tcp":{},"8080/tcp":{}}'
    add_image "$1-zookeeper" <<CONFIG
"WorkingDir":"/app","Env":[$paths,"ZOOCFGDIR=/conf"],$ports,"Volumes":{"/data":{},"/datalog":{},"/logs":{}},
"Entrypoint":["/docker-entrypoint.sh"],"Cmd":["zkServer.sh","start-foreground"]
CONFIG
    add_image "$1-bitnami" <<CONFIG
"User":"1001","Env":[$paths,"ZOOCFGDIR=/opt/bitnami/zookeeper/conf"],$ports,"Volumes":{"/bitnami/zookeeper":{}},
"Entrypoint":["/opt/bitnami/scripts/zookeeper/entrypoint.sh"],"Cmd":["/opt/bitnami/scripts/zookeeper/run.sh"]
CONFIG
    add_image "$1-kubernetes" <<CONFIG
"User":"1000:1000","Env":[$paths,"ZOOCFGDIR=/opt/zookeeper/conf"],$ports,"Cmd":["start-zookeeper"]
CONFIG
    add_image "$1-confluent" <<CONFIG
"User":"1000:1000","Env":[$paths,"ZOOCFGDIR=/etc/kafka","ZOOCFG=zookeeper.properties"],$ports,
"Volumes":{"/var/lib/zookeeper/data":{},"/var/lib/zookeeper/log":{}},"Cmd":["/etc/confluent/docker/run"]
CONFIG
}
