id: b2cc0e25-1334-3b9d-86ac-ef64ab43ce4e
name: "Zabra: an ensemble of three"
schemaVersion: designs.meshery.io/v1beta3
version: 0.10.0
components:
- id: e5a005af-bc16-344b-a971-84915c1f555f
  schemaVersion: components.meshery.io/v1beta2
  version: v1.0.0
  displayName: zabra
  description: PodDisruptionBudget zabra of an ensemble of three
  format: JSON
  model:
    id: b5e608bd-1696-3216-990a-07d508f2c965
    version: v1.0.0
    name: kubernetes
    displayName: Kubernetes
    model:
      version: v1.30.0
    schemaVersion: models.meshery.io/v1beta2
  modelReference:
    id: b5e608bd-1696-3216-990a-07d508f2c965
    version: v1.0.0
    name: kubernetes
    displayName: Kubernetes
    model:
      version: v1.30.0
    registrant:
      kind: kubernetes
  metadata:
    genealogy: ""
    isAnnotation: false
    isNamespaced: true
    published: true
    instanceDetails: {}
    configurationUISchema: ""
  component:
    kind: PodDisruptionBudget
    version: policy/v1
  configuration:
    metadata:
      name: zabra
      labels:
        app.kubernetes.io/name: zabra
        app.kubernetes.io/instance: zabra
        app.kubernetes.io/version: 0.10.0
    spec:
      maxUnavailable: 1
      unhealthyPodEvictionPolicy: AlwaysAllow
      selector:
        matchLabels:
          app.kubernetes.io/name: zabra
          app.kubernetes.io/instance: zabra
          app.kubernetes.io/component: server
- id: 145d3e59-97d7-37ef-83df-36b5b0548ebc
  schemaVersion: components.meshery.io/v1beta2
  version: v1.0.0
  displayName: zabra
  description: ServiceAccount zabra of an ensemble of three
  format: JSON
  model:
    id: b5e608bd-1696-3216-990a-07d508f2c965
    version: v1.0.0
    name: kubernetes
    displayName: Kubernetes
    model:
      version: v1.30.0
    schemaVersion: models.meshery.io/v1beta2
  modelReference:
    id: b5e608bd-1696-3216-990a-07d508f2c965
    version: v1.0.0
    name: kubernetes
    displayName: Kubernetes
    model:
      version: v1.30.0
    registrant:
      kind: kubernetes
  metadata:
    genealogy: ""
    isAnnotation: false
    isNamespaced: true
    published: true
    instanceDetails: {}
    configurationUISchema: ""
  component:
    kind: ServiceAccount
    version: v1
  configuration:
    metadata:
      name: zabra
      labels:
        app.kubernetes.io/name: zabra
        app.kubernetes.io/instance: zabra
        app.kubernetes.io/version: 0.10.0
    automountServiceAccountToken: false
- id: fe8939b6-22b8-3589-8441-302c242149db
  schemaVersion: components.meshery.io/v1beta2
  version: v1.0.0
  displayName: zabra
  description: ConfigMap zabra of an ensemble of three
  format: JSON
  model:
    id: b5e608bd-1696-3216-990a-07d508f2c965
    version: v1.0.0
    name: kubernetes
    displayName: Kubernetes
    model:
      version: v1.30.0
    schemaVersion: models.meshery.io/v1beta2
  modelReference:
    id: b5e608bd-1696-3216-990a-07d508f2c965
    version: v1.0.0
    name: kubernetes
    displayName: Kubernetes
    model:
      version: v1.30.0
    registrant:
      kind: kubernetes
  metadata:
    genealogy: ""
    isAnnotation: false
    isNamespaced: true
    published: true
    instanceDetails: {}
    configurationUISchema: ""
  component:
    kind: ConfigMap
    version: v1
  configuration:
    metadata:
      name: zabra
      labels:
        app.kubernetes.io/name: zabra
        app.kubernetes.io/instance: zabra
        app.kubernetes.io/version: 0.10.0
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
- id: ace2be0b-9c0f-3daf-a5ca-a27ecb10ef60
  schemaVersion: components.meshery.io/v1beta2
  version: v1.0.0
  displayName: zabra
  description: Role zabra of an ensemble of three
  format: JSON
  model:
    id: b5e608bd-1696-3216-990a-07d508f2c965
    version: v1.0.0
    name: kubernetes
    displayName: Kubernetes
    model:
      version: v1.30.0
    schemaVersion: models.meshery.io/v1beta2
  modelReference:
    id: b5e608bd-1696-3216-990a-07d508f2c965
    version: v1.0.0
    name: kubernetes
    displayName: Kubernetes
    model:
      version: v1.30.0
    registrant:
      kind: kubernetes
  metadata:
    genealogy: ""
    isAnnotation: false
    isNamespaced: true
    published: true
    instanceDetails: {}
    configurationUISchema: ""
  component:
    kind: Role
    version: rbac.authorization.k8s.io/v1
  configuration:
    metadata:
      name: zabra
      labels:
        app.kubernetes.io/name: zabra
        app.kubernetes.io/instance: zabra
        app.kubernetes.io/version: 0.10.0
    rules:
    - apiGroups:
      - apps
      resources:
      - statefulsets/scale
      resourceNames:
      - zabra
      verbs:
      - get
- id: 726a0df0-167d-39d5-8a69-024a3b3a129d
  schemaVersion: components.meshery.io/v1beta2
  version: v1.0.0
  displayName: zabra
  description: RoleBinding zabra of an ensemble of three
  format: JSON
  model:
    id: b5e608bd-1696-3216-990a-07d508f2c965
    version: v1.0.0
    name: kubernetes
    displayName: Kubernetes
    model:
      version: v1.30.0
    schemaVersion: models.meshery.io/v1beta2
  modelReference:
    id: b5e608bd-1696-3216-990a-07d508f2c965
    version: v1.0.0
    name: kubernetes
    displayName: Kubernetes
    model:
      version: v1.30.0
    registrant:
      kind: kubernetes
  metadata:
    genealogy: ""
    isAnnotation: false
    isNamespaced: true
    published: true
    instanceDetails: {}
    configurationUISchema: ""
  component:
    kind: RoleBinding
    version: rbac.authorization.k8s.io/v1
  configuration:
    metadata:
      name: zabra
      labels:
        app.kubernetes.io/name: zabra
        app.kubernetes.io/instance: zabra
        app.kubernetes.io/version: 0.10.0
    roleRef:
      apiGroup: rbac.authorization.k8s.io
      kind: Role
      name: zabra
    subjects:
    - kind: ServiceAccount
      name: zabra
      namespace: default
- id: b9754855-6f9b-3cd7-a03f-d2693c215fe0
  schemaVersion: components.meshery.io/v1beta2
  version: v1.0.0
  displayName: zabra-headless
  description: Service zabra-headless of an ensemble of three
  format: JSON
  model:
    id: b5e608bd-1696-3216-990a-07d508f2c965
    version: v1.0.0
    name: kubernetes
    displayName: Kubernetes
    model:
      version: v1.30.0
    schemaVersion: models.meshery.io/v1beta2
  modelReference:
    id: b5e608bd-1696-3216-990a-07d508f2c965
    version: v1.0.0
    name: kubernetes
    displayName: Kubernetes
    model:
      version: v1.30.0
    registrant:
      kind: kubernetes
  metadata:
    genealogy: ""
    isAnnotation: false
    isNamespaced: true
    published: true
    instanceDetails: {}
    configurationUISchema: ""
  component:
    kind: Service
    version: v1
  configuration:
    metadata:
      name: zabra-headless
      labels:
        app.kubernetes.io/name: zabra
        app.kubernetes.io/instance: zabra
        app.kubernetes.io/version: 0.10.0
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
- id: 8bf21c86-614a-3f5f-97e3-54d0955c20a1
  schemaVersion: components.meshery.io/v1beta2
  version: v1.0.0
  displayName: zabra
  description: Service zabra of an ensemble of three
  format: JSON
  model:
    id: b5e608bd-1696-3216-990a-07d508f2c965
    version: v1.0.0
    name: kubernetes
    displayName: Kubernetes
    model:
      version: v1.30.0
    schemaVersion: models.meshery.io/v1beta2
  modelReference:
    id: b5e608bd-1696-3216-990a-07d508f2c965
    version: v1.0.0
    name: kubernetes
    displayName: Kubernetes
    model:
      version: v1.30.0
    registrant:
      kind: kubernetes
  metadata:
    genealogy: ""
    isAnnotation: false
    isNamespaced: true
    published: true
    instanceDetails: {}
    configurationUISchema: ""
  component:
    kind: Service
    version: v1
  configuration:
    metadata:
      name: zabra
      labels:
        app.kubernetes.io/name: zabra
        app.kubernetes.io/instance: zabra
        app.kubernetes.io/version: 0.10.0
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
- id: 1ea7dee9-41dc-3e2f-802a-cd431db22c71
  schemaVersion: components.meshery.io/v1beta2
  version: v1.0.0
  displayName: zabra
  description: StatefulSet zabra of an ensemble of three
  format: JSON
  model:
    id: b5e608bd-1696-3216-990a-07d508f2c965
    version: v1.0.0
    name: kubernetes
    displayName: Kubernetes
    model:
      version: v1.30.0
    schemaVersion: models.meshery.io/v1beta2
  modelReference:
    id: b5e608bd-1696-3216-990a-07d508f2c965
    version: v1.0.0
    name: kubernetes
    displayName: Kubernetes
    model:
      version: v1.30.0
    registrant:
      kind: kubernetes
  metadata:
    genealogy: ""
    isAnnotation: false
    isNamespaced: true
    published: true
    instanceDetails: {}
    configurationUISchema: ""
  component:
    kind: StatefulSet
    version: apps/v1
  configuration:
    metadata:
      name: zabra
      labels:
        app.kubernetes.io/name: zabra
        app.kubernetes.io/instance: zabra
        app.kubernetes.io/version: 0.10.0
        app.kubernetes.io/component: server
    spec:
      serviceName: zabra-headless
      replicas: 3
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
            command:
            - /jre/bin/java
            - '@/app/java.args'
            - -XX:MaxRAMPercentage=60
            - zabra.cli.Main
            args:
            - server
            - /conf/zoo.cfg
            env:
            - name: ZABRA_SET_MEMBER_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: ZABRA_SET_MEMBER_ZONE
              valueFrom:
                fieldRef:
                  fieldPath: "metadata.labels['topology.kubernetes.io/zone']"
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
relationships: []
