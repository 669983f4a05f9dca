# Every value, with what it is by default. values.schema.json refuses what is not here.

# -- How many servers vote: 1 (no fail-over), 3 (one may fail), 5 (two).
replicas: 3

# -- true: when you change the number of replicas, the leader adds or removes voters. Change it with the tool that installed
# the chart. The servers get a ServiceAccount that may read this number. false: the number of voters stays, and an upgrade cannot change it.
scaling: true

# -- Servers that only observe: more of them answer more reads, and none slows down writes.
observers:
  replicas: 0
  # -- Empty: as those of the voters.
  resources: {}
  nodeSelector: {}
  tolerations: []

image:
  repository: zabra
  # -- Empty: the chart's appVersion.
  tag: ""
  # -- Wins over the tag, as sha256:...
  digest: ""
  pullPolicy: IfNotPresent
  pullSecrets: []

# A parent chart may also set "enabled" and "global": docs/chart.md, "As a subchart".

# -- Replaces "zabra" in RELEASE-zabra, and in the label app.kubernetes.io/name.
nameOverride: ""

# -- Name of everything; empty: from the release's.
fullnameOverride: ""

# -- Empty: the release's namespace.
namespaceOverride: ""

# -- Who made the volumes: "zabra", "bitnami" or "pravega" (docs/adoption.md). Keep it as long as you keep them.
layout: zabra

# -- The ensemble's name, written into each volume: one of another ensemble is refused. Empty: the name of everything.
clusterName: ""

# -- Further keys of zoo.cfg, over those that the chart sets (templates/_config.tpl).
config: {}

# -- At least 512Mi. Without a limit of memory the heap would be sized by the node.
resources:
  requests:
    cpu: 250m
    memory: 1Gi
  limits:
    memory: 1Gi

heap:
  # -- Part of the memory limit, in percent. Compiled code, buffers and threads need some 150 MiB beside it.
  percent: 60

# -- More flags for the JVM, at your own risk. One that names a garbage collector takes the place of the image's.
jvmFlags: []

# An upgrade cannot change what follows: docs/kubernetes.md, "Volumes", says how to do it.
storage:
  # -- false: the data goes with the pod. For trying out, nothing else.
  persistent: true
  size: 20Gi
  # -- Empty: the cluster's default.
  className: ""
  annotations: {}

service:
  type: ClusterIP
  annotations: {}

tls:
  # -- Name of a Secret with tls.crt, tls.key and ca.crt: clients, servers and pages then speak TLS. docs/kubernetes.md, "TLS", has the
  # names that the certificate needs.
  secret: ""
  certManager:
    # -- Name of cert-manager's issuer, which then makes the certificate. It must be one that fills in ca.crt, as an authority of your own does.
    issuer: ""
    kind: Issuer
    # -- The API group of an external issuer, such as awspca.cert-manager.io.
    group: ""
  # -- "require", or a step on the way there from plain text, or back: "allow" takes both and speaks plain text, "prefer" takes both and
  # speaks TLS.
  mode: require

auth:
  # -- A Secret with an entry for each user: the key is the name, and the value is the password.
  usersSecret: ""
  # -- A Secret with your own jaas.conf, and for Kerberos with krb5.conf and keytabs. It is mounted at /jaas.
  jaasSecret: ""
  # -- true: the servers refuse clients that do not log in.
  required: false
  # -- The user who passes all checks.
  superUser: ""
  # -- A Secret whose entry "digest" is super:HASH, for a super user of the scheme digest.
  superDigestSecret: ""

console:
  # -- The console on port 8181, for "kubectl port-forward".
  enabled: false
  # -- true: its users may make the changes that their permissions allow.
  write: false
  # -- The host names of your ingress. With any, the Service NAME-console opens the console to the cluster.
  hosts: []

# -- More variables and mounts for the server's container, and more volumes for its pod, as Kubernetes writes them.
extraEnv: []
extraEnvFrom: []
extraVolumeMounts: []
extraVolumes: []

# -- Containers that run before each server.
initContainers: []

# -- Containers that run beside each server. From Kubernetes 1.29 on, they start before it and stop after it.
sidecars: []

# -- The number of the user and group that run the server. "auto" lets the cluster choose, as OpenShift requires.
user: 10001

disruptionBudget:
  enabled: true

# -- Two servers never share a host. "soft": they may where there are too few hosts, and one host is then a quorum.
antiAffinity: hard

# -- Zones are filled evenly where nodes say in which they are.
spreadByZone: true

nodeSelector: {}
tolerations: []
priorityClassName: ""
podAnnotations: {}
podLabels: {}

# -- How long a server may take to hand over and stop, in seconds.
terminationGracePeriodSeconds: 60

# -- How long a voter that is told to stop goes on serving before that, while the other voters are no quorum without it: an update
# then waits for a server that is down. 0: it stops at once.
stopWaitSeconds: 600

# -- How long reading the data may take at a start, in minutes.
startupMinutes: 30

# -- true: no servers; instead, a pod for each voter that holds its volume, for backup and restore.
maintenance: false

backup:
  # -- s3://BUCKET/PREFIX: each voter copies its snapshots and committed log there (docs/backup.md).
  to: ""
  # -- A secret with the variables for S3 (docs/s3.md); empty: NAME-backup. A new access key in it needs no restart.
  secret: ""
  # -- More variables for the backup containers and the maintenance pods, such as AWS_REGION: eu-west-1.
  env: {}
  # -- More flags for their JVMs. Do not set the heap here: a restore needs more than a backup.
  jvmFlags: []
  # -- A role that they take with a token of the ServiceAccount, in place of a key.
  roleArn: ""
  # -- The audience of that token.
  tokenAudience: sts.amazonaws.com
  # -- A secret whose entry "key" is a file from "zabra backup-key". It encrypts the backups.
  encryptionSecret: ""
  # -- How far back a restore must be possible.
  keep: 7d
  # -- The memory of each backup container. It does not depend on "keep". Less than 320Mi is raised to that.
  memory: 384Mi

serviceAccount:
  # -- true: voters and maintenance pods always use the chart's ServiceAccount, as EKS Pod Identity needs it.
  # An annotation or backup.roleArn has the same effect.
  always: false
  # -- Such as eks.amazonaws.com/role-arn.
  annotations: {}

networkPolicy:
  # -- Only servers talk to servers; clients come from where clientsFrom says.
  enabled: false
  # -- Peers as in a NetworkPolicy's "from"; empty: every pod of every namespace.
  clientsFrom: []
  metricsFrom: []

metrics:
  # -- /metrics for Prometheus on port 7000.
  enabled: true
  podMonitor:
    enabled: false
    interval: 30s
    # -- Those that your Prometheus selects; kube-prometheus-stack wants release: NAME-OF-ITS-RELEASE.
    labels: {}
  rules:
    enabled: false
    # -- As those of the podMonitor.
    labels: {}
  dashboard:
    # -- A ConfigMap that Grafana's sidecar finds by its label.
    enabled: false
    labels:
      grafana_dashboard: "1"
