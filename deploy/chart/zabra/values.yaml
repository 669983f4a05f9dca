# All values, with their defaults. dev/reference copies them, and the comments that begin with "--", into docs/chart-values.md.

# -- How many servers vote: 3 survive one failure, and 5 survive two.
replicas: 3

# -- The voters follow the number of replicas, which a ServiceAccount lets them read. false: it cannot change.
scaling: true

# -- Servers that answer reads, and do not vote.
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

# A parent chart may also set "enabled", "global", "replicaCount" and "containerPorts": docs/chart.md, "As a subchart".

# -- Replaces "zabra" in RELEASE-zabra, and in the label app.kubernetes.io/name.
nameOverride: ""

# -- The whole name of the objects, of at most 45 characters.
fullnameOverride: ""

# -- Empty: the release's namespace.
namespaceOverride: ""

# -- Who made the volumes: "zabra", "bitnami" or "pravega" (docs/adoption.md). Keep it as long as you keep them.
layout: zabra

adoption:
  # -- Settings of the adopted ensemble that may be dropped, by the names in the chart's refusal.
  accept: []

# -- A server refuses a volume with another name. Empty: the name of the objects.
clusterName: ""

# -- More keys of zoo.cfg (docs/configuration.md).
config: {}

# -- The memory limit is required, and should be at least 512Mi. A request above the limit is lowered to the limit.
resources:
  requests:
    cpu: 250m
    memory: 1Gi
  limits:
    memory: 1Gi

heap:
  # -- Part of the memory limit, in percent. Compiled code, buffers and threads need some 150 MiB beside it.
  percent: 60

# -- More flags for the JVM. A garbage collector here replaces G1.
jvmFlags: []

# -- To change these later, see docs/kubernetes.md, "Volumes".
storage:
  # -- false: the data is lost with the pod.
  persistent: true
  size: 20Gi
  # -- Empty: the cluster's default.
  className: ""
  annotations: {}

service:
  type: ClusterIP
  annotations: {}
  ports:
    # -- The port of the Service for clients. The pods always listen on 2181.
    client: 2181
  nodePorts:
    # -- For the types NodePort and LoadBalancer. 0: Kubernetes chooses one.
    client: 0
  # -- For these two types, too. "Local" keeps the addresses of clients. Empty: "Cluster".
  externalTrafficPolicy: ""
  loadBalancerIP: ""
  # -- The networks that a LoadBalancer admits. Empty: every address.
  loadBalancerSourceRanges: []

tls:
  # -- A Secret with tls.crt, tls.key and ca.crt, for all ports: docs/kubernetes.md, "TLS".
  secret: ""
  certManager:
    # -- The issuer that makes the certificate instead. It must fill in ca.crt.
    issuer: ""
    kind: Issuer
    # -- The API group of an external issuer, such as awspca.cert-manager.io.
    group: ""
  # -- "require" accepts only TLS. "allow" and "prefer" also accept plain text; with "prefer", servers use TLS between them.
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

# -- false: sidecars and the backup are ordinary containers, for admission webhooks that remove restartPolicy.
nativeSidecars: true

# -- The number of the user and group that run the server. "auto" lets the cluster choose, as OpenShift requires.
user: 10001

disruptionBudget:
  # -- A drain may evict only one server at a time.
  enabled: true

# -- Two servers never share a host. "soft": they may, so one lost host can stop the ensemble.
antiAffinity: hard

# -- Spread the servers evenly over the zones of the nodes.
spreadByZone: true

nodeSelector: {}
tolerations: []
priorityClassName: ""
podAnnotations: {}
podLabels: {}

# -- How long a server may take to hand over and stop, in seconds.
terminationGracePeriodSeconds: 60

# -- How long a stopping voter keeps serving while the quorum needs it.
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
  # -- Admit only servers to the ports between servers.
  enabled: false
  # -- Peers as in a NetworkPolicy's "from"; empty: every pod of every namespace.
  clientsFrom: []
  # -- The same for the metrics port.
  metricsFrom: []
  # -- Rules as in a NetworkPolicy's "egress". Allow DNS, the store of a backup, and with scaling the API server. Empty: no limit.
  egress: []

metrics:
  # -- /metrics for Prometheus on port 7000.
  enabled: true
  podMonitor:
    # -- A PodMonitor for the Prometheus operator.
    enabled: false
    interval: 30s
    # -- Those that your Prometheus selects; kube-prometheus-stack wants release: NAME-OF-ITS-RELEASE.
    labels: {}
  rules:
    # -- Alerts, as a PrometheusRule.
    enabled: false
    # -- As those of the podMonitor.
    labels: {}
    # -- false leaves the field keep_firing_for out of the alerts. A Prometheus operator before 0.66 and a Prometheus before 2.42 refuse that field.
    keepFiring: true
  dashboard:
    # -- A ConfigMap that Grafana's sidecar finds by its label.
    enabled: false
    labels:
      grafana_dashboard: "1"
