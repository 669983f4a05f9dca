# Three servers, each on a node and a volume of its own: kubectl apply -f zabra.yaml
# Made by ../generate from the chart; docs/kubernetes.md tells what is in it and why.
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: zabra
  labels:
    app.kubernetes.io/name: zabra
    app.kubernetes.io/instance: zabra
    app.kubernetes.io/version: "0.10.0"
spec:
  maxUnavailable: 1
  # One that does not serve anyway must not hold up a drain.
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      app.kubernetes.io/name: zabra
      app.kubernetes.io/instance: zabra
      app.kubernetes.io/component: server
---
# Lets the servers read how many replicas their StatefulSet is to have, and nothing else.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: zabra
  labels:
    app.kubernetes.io/name: zabra
    app.kubernetes.io/instance: zabra
    app.kubernetes.io/version: "0.10.0"
automountServiceAccountToken: false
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
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: zabra
  labels:
    app.kubernetes.io/name: zabra
    app.kubernetes.io/instance: zabra
    app.kubernetes.io/version: "0.10.0"
rules:
  - apiGroups:
      - apps
    resources:
      - statefulsets/scale
    resourceNames:
      - zabra
    verbs:
      - get
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: zabra
  labels:
    app.kubernetes.io/name: zabra
    app.kubernetes.io/instance: zabra
    app.kubernetes.io/version: "0.10.0"
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: zabra
subjects:
  - kind: ServiceAccount
    name: zabra
    namespace: default
---
# Names for each pod, ready or not: servers must find each other before any of them is ready.
apiVersion: v1
kind: Service
metadata:
  name: zabra-headless
  labels:
    app.kubernetes.io/name: zabra
    app.kubernetes.io/instance: zabra
    app.kubernetes.io/version: "0.10.0"
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: zabra
    app.kubernetes.io/instance: zabra
  ports:
    - name: client
      port: 2181
      targetPort: client
      protocol: TCP
    - name: quorum
      port: 2888
      targetPort: quorum
      protocol: TCP
    - name: election
      port: 3888
      targetPort: election
      protocol: TCP
---
# For clients: servers that serve.
apiVersion: v1
kind: Service
metadata:
  name: zabra
  labels:
    app.kubernetes.io/name: zabra
    app.kubernetes.io/instance: zabra
    app.kubernetes.io/version: "0.10.0"
spec:
  type: ClusterIP
  selector:
    app.kubernetes.io/name: zabra
    app.kubernetes.io/instance: zabra
  ports:
    - name: client
      port: 2181
      targetPort: client
      protocol: TCP
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: zabra
  labels:
    app.kubernetes.io/name: zabra
    app.kubernetes.io/instance: zabra
    app.kubernetes.io/version: "0.10.0"
    app.kubernetes.io/component: server
spec:
  serviceName: zabra-headless
  replicas: 3
  # Pods start at once, because none is ready before most of them run. An update replaces them one by one, but does not wait
  # for a pod that it has not replaced yet: the voter that is told to stop does (member.stopWaitSeconds in zoo.cfg).
  podManagementPolicy: Parallel
  updateStrategy:
    type: RollingUpdate
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: Retain
    whenScaled: Retain
  selector:
    matchLabels:
      app.kubernetes.io/name: zabra
      app.kubernetes.io/instance: zabra
      app.kubernetes.io/component: server
  template:
    metadata:
      labels:
        app.kubernetes.io/name: zabra
        app.kubernetes.io/instance: zabra
        app.kubernetes.io/component: server
    spec:
      serviceAccountName: zabra
      automountServiceAccountToken: true
      enableServiceLinks: false
      terminationGracePeriodSeconds: 660
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  app.kubernetes.io/name: zabra
                  app.kubernetes.io/instance: zabra
                  app.kubernetes.io/component: server
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: zabra
              app.kubernetes.io/instance: zabra
              app.kubernetes.io/component: server
      containers:
        - name: zabra
          image: zabra:0.10.0
          imagePullPolicy: IfNotPresent
          # The image's own, with flags between: in the environment they would be those of every command run beside it, too.
          command:
            - /jre/bin/java
            - "@/app/java.args"
            - -XX:MaxRAMPercentage=60
            - zabra.cli.Main
          args:
            - server
            - /conf/zoo.cfg
          env:
            # The ordinal makes it a member: the first is 1, the first observer 101.
            - name: ZABRA_SET_MEMBER_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            # Kubernetes 1.35 copies this label from the node. Without it, the zone is empty.
            - name: ZABRA_SET_MEMBER_ZONE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.labels['topology.kubernetes.io/zone']
            # The server applies changed live keys and users by itself.
            - name: ZABRA_SET_CONFIG_WATCH
              value: "true"
          ports:
            - name: client
              containerPort: 2181
              protocol: TCP
            - name: quorum
              containerPort: 2888
              protocol: TCP
            - name: election
              containerPort: 3888
              protocol: TCP
            - name: health
              containerPort: 8081
              protocol: TCP
            - name: metrics
              containerPort: 7000
              protocol: TCP
          startupProbe:
            httpGet:
              path: /startupz
              port: health
            periodSeconds: 1
            timeoutSeconds: 3
            failureThreshold: 1800
          livenessProbe:
            httpGet:
              path: /livez
              port: health
            periodSeconds: 10
            timeoutSeconds: 6
            failureThreshold: 6
            # One that hangs waits for nobody.
            terminationGracePeriodSeconds: 60
          readinessProbe:
            httpGet:
              path: /readyz
              port: health
            periodSeconds: 2
            timeoutSeconds: 3
            failureThreshold: 2
          resources:
            limits:
              memory: 1Gi
            requests:
              cpu: 250m
              memory: 1Gi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop:
                - ALL
          volumeMounts:
            - name: data
              mountPath: /data
            - name: config
              mountPath: /conf
              readOnly: true
      volumes:
        - name: config
          configMap:
            name: zabra
  volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: data
      spec:
        accessModes:
          - ReadWriteOnce
        resources:
          requests:
            storage: 20Gi
