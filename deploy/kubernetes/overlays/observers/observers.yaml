# Made by ../../generate from the chart.
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: zabra-observer
  labels:
    app.kubernetes.io/name: zabra
    app.kubernetes.io/instance: zabra
    app.kubernetes.io/version: "0.10.0"
    app.kubernetes.io/component: observer
spec:
  serviceName: zabra-headless
  replicas: 2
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
      app.kubernetes.io/component: observer
  template:
    metadata:
      labels:
        app.kubernetes.io/name: zabra
        app.kubernetes.io/instance: zabra
        app.kubernetes.io/component: observer
    spec:
      automountServiceAccountToken: false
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
                  app.kubernetes.io/component: observer
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: zabra
              app.kubernetes.io/instance: zabra
              app.kubernetes.io/component: observer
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
            - name: ZABRA_SET_MEMBER_FIRST
              value: "101"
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
