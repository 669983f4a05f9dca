# What turns a small Debian with Zabra into a drop-in for images of ZooKeeper: their paths, users and entry points.
# Sourced by deploy/image/build.
# shellcheck shell=bash

# entry_points TREE: one more layer.
entry_points() {
    local tree=$1 program home
    mkdir -p "$tree"/{data,datalog,logs,conf,tmp,bitnami/zookeeper/data,usr/bin,usr/etc,var/lib/zookeeper/{data,log},var/log/zookeeper}
    cp -r deploy/image/root/. "$tree"

    mkdir -p "$tree/app/bin"
    cp -R bin/zabra bin/launcher bin/zk*.sh "$tree/app/bin/"
    ln -s ../jre "$tree/app/jre"
    ln -s /jre/bin/{java,keytool} "$tree/usr/bin/"

    # The official image. Commands and probes call its scripts by paths that contain the version.
    for home in zookeeper-3.4.{9..14} apache-zookeeper-3.{5.{5..10},6.{0..4},7.{0..2},8.{0..9},9.{0..9},10.0}-bin; do
        mkdir "$tree/$home"
        ln -s /app/bin "$tree/$home/"
    done
    mkdir "$tree/opt/java"
    ln -s /jre "$tree/opt/java/openjdk"

    # Bitnami's image
    ln -s opt/bitnami/scripts/zookeeper/{entrypoint,run}.sh "$tree"
    mkdir -p "$tree"/opt/bitnami/zookeeper/{conf,logs}
    ln -s /app/bin "$tree/opt/bitnami/zookeeper/bin"
    ln -s /jre "$tree/opt/bitnami/java"

    # that of Kubernetes' tutorial
    mkdir "$tree/opt/zookeeper/conf"
    for program in "$tree"/app/bin/zk*; do ln -s "/app/bin/${program##*/}" "$tree/opt/zookeeper/bin/"; done
    for program in "$tree"/opt/zookeeper/bin/*; do ln -s "/opt/zookeeper/bin/${program##*/}" "$tree/usr/bin/"; done
    ln -s /opt/zookeeper/conf "$tree/usr/etc/zookeeper"

    # and Confluent's
    mkdir -p "$tree"/{etc/zookeeper/secrets,home/appuser,usr/logs,var/lib/kafka,var/log/{kafka,confluent}}
    ln -s /usr/local/bin/zookeeper-{shell,server-start,server-stop} "$tree/usr/bin/"

    readable "$tree"
    chmod 1777 "$tree/tmp"
    # Clusters that choose a user for each container leave it in root's group.
    local of_zookeeper=(data datalog logs conf etc/kafka opt/zookeeper/conf var/lib/zookeeper var/log/zookeeper
        etc/confluent etc/zookeeper/secrets home/appuser usr/logs var/lib/kafka var/log/{kafka,confluent})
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
    # For commands that call zkServer.sh without an entry point.
    local admin='"ZABRA_DEFAULT_ADMIN_ADDRESS=0.0.0.0"'
    add_image "$1-zookeeper" <<CONFIG
"WorkingDir":"/app","Env":[$paths,$admin,"ZOOCFGDIR=/conf",
"ZOO_CONF_DIR=/conf","ZOO_DATA_DIR=/data","ZOO_DATA_LOG_DIR=/datalog","ZOO_LOG_DIR=/logs",
"ZOO_TICK_TIME=2000","ZOO_INIT_LIMIT=5","ZOO_SYNC_LIMIT=2","ZOO_MAX_CLIENT_CNXNS=60",
"ZOO_AUTOPURGE_SNAPRETAINCOUNT=3","ZOO_STANDALONE_ENABLED=true","ZOO_ADMINSERVER_ENABLED=true"],
$ports,"Volumes":{"/data":{},"/datalog":{},"/logs":{}},
"Entrypoint":["/docker-entrypoint.sh"],"Cmd":["zkServer.sh","start-foreground"]
CONFIG
    # It declares no volume: one at /bitnami/zookeeper would hide the data of a user who mounts /bitnami.
    add_image "$1-bitnami" <<CONFIG
"User":"1001","Env":[$paths,"ZOOCFGDIR=/opt/bitnami/zookeeper/conf","HOME=/","BITNAMI_APP_NAME=zookeeper"],$ports,
"Entrypoint":["/opt/bitnami/scripts/zookeeper/entrypoint.sh"],"Cmd":["/opt/bitnami/scripts/zookeeper/run.sh"]
CONFIG
    add_image "$1-kubernetes" <<CONFIG
"User":"1000:1000","Env":[$paths,"ZOOCFGDIR=/opt/zookeeper/conf","ZK_USER=zookeeper",
"ZK_DATA_DIR=/var/lib/zookeeper/data","ZK_DATA_LOG_DIR=/var/lib/zookeeper/log","ZK_LOG_DIR=/var/log/zookeeper"],
$ports,"Cmd":["start-zookeeper"]
CONFIG
    add_image "$1-confluent" <<CONFIG
"User":"1000:1000","WorkingDir":"/home/appuser",
"Env":[$paths,"ZOOCFGDIR=/etc/kafka","ZOOCFG=zookeeper.properties","HOME=/home/appuser","COMPONENT=zookeeper"],$ports,
"Volumes":{"/var/lib/zookeeper/data":{},"/var/lib/zookeeper/log":{}},"Cmd":["/etc/confluent/docker/run"]
CONFIG
}
