# The default values of the chart in release 18408dc.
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
fullnameOverride: ""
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
tls:
  secret: ""
  certManager:
    issuer: ""
    kind: Issuer
    group: ""
  mode: require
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
  keep: 7d
  memory: 384Mi
networkPolicy:
  enabled: false
  clientsFrom: []
  metricsFrom: []
metrics:
  enabled: true
  podMonitor:
    enabled: false
    interval: 30s
    labels: {}
  rules:
    enabled: false
    labels: {}
  dashboard:
    enabled: false
    labels:
      grafana_dashboard: "1"
