# The default values of the chart in release 81032c2.
replicas: 3
scaling: true
observers:
  replicas: 0
  resources: {}
  nodeSelector: {}
  tolerations: []
image:
  repository: zabra
  tag: ""
  digest: ""
  pullPolicy: IfNotPresent
  pullSecrets: []
nameOverride: ""
fullnameOverride: ""
namespaceOverride: ""
layout: zabra
adoption:
  accept: []
clusterName: ""
config: {}
resources:
  requests:
    cpu: 250m
    memory: 1Gi
  limits:
    memory: 1Gi
heap:
  percent: 60
jvmFlags: []
storage:
  persistent: true
  size: 20Gi
  className: ""
  annotations: {}
service:
  type: ClusterIP
  annotations: {}
  ports:
    client: 2181
  nodePorts:
    client: 0
  externalTrafficPolicy: ""
  loadBalancerIP: ""
  loadBalancerSourceRanges: []
tls:
  secret: ""
  certManager:
    issuer: ""
    kind: Issuer
    group: ""
  mode: require
auth:
  usersSecret: ""
  jaasSecret: ""
  required: false
  superUser: ""
  superDigestSecret: ""
console:
  enabled: false
  write: false
  hosts: []
extraEnv: []
extraEnvFrom: []
extraVolumeMounts: []
extraVolumes: []
initContainers: []
sidecars: []
nativeSidecars: true
user: 10001
disruptionBudget:
  enabled: true
antiAffinity: hard
spreadByZone: true
nodeSelector: {}
tolerations: []
priorityClassName: ""
podAnnotations: {}
podLabels: {}
terminationGracePeriodSeconds: 60
stopWaitSeconds: 600
startupMinutes: 30
maintenance: false
backup:
  to: ""
  secret: ""
  env: {}
  jvmFlags: []
  roleArn: ""
  tokenAudience: sts.amazonaws.com
  encryptionSecret: ""
  keep: 7d
  memory: 384Mi
serviceAccount:
  always: false
  annotations: {}
networkPolicy:
  enabled: false
  clientsFrom: []
  metricsFrom: []
  egress: []
metrics:
  enabled: true
  podMonitor:
    enabled: false
    interval: 30s
    labels: {}
  rules:
    enabled: false
    labels: {}
    keepFiring: true
  dashboard:
    enabled: false
    labels:
      grafana_dashboard: "1"
