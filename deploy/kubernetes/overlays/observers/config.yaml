# Made by ../../generate from the chart: the same config, and two lines more.
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: zabra
  labels:
    app.kubernetes.io/name: zabra
    app.kubernetes.io/instance: zabra
    app.kubernetes.io/version: "0.10.0"
data:
  zoo.cfg: |
    dataDir=/data
    clientPort=2181
    health.port=8081
    cluster.name=zabra
    db.autocreate=agreed
    metricsProvider.className=org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider
    metricsProvider.httpPort=7000
    4lw.commands.whitelist=srvr,mntr,ruok
    autopurge.purgeInterval=1
    autopurge.snapRetainCount=3
    initLimit=120
    maxSessionTimeout=60000
    member.scaling=kubernetes
    minSessionTimeout=4000
    reconfigEnabled=true
    standaloneEnabled=false
    syncLimit=5
    tickTime=500
    quorumListenOnAllIPs=true
    member.stopWaitSeconds=600
    server.1=zabra-0.zabra-headless:2888:3888;2181
    server.2=zabra-1.zabra-headless:2888:3888;2181
    server.3=zabra-2.zabra-headless:2888:3888;2181
    server.101=zabra-observer-0.zabra-headless:2888:3888:observer;2181
    server.102=zabra-observer-1.zabra-headless:2888:3888:observer;2181
