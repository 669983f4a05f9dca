# Pods that hold the volumes while no server runs; docs/kubernetes.md tells what for.
# Made by generate from the chart.
---
# Holds the volume of zabra-0 while no server runs.
apiVersion: v1
kind: Pod
metadata:
  name: zabra-maintenance-0
  # Not the labels of servers: no service is to find it.
  labels:
    app.kubernetes.io/name: zabra-maintenance
    app.kubernetes.io/instance: zabra
spec:
  automountServiceAccountToken: false
  enableServiceLinks: false
  terminationGracePeriodSeconds: 5
  securityContext:
    runAsNonRoot: true
    runAsUser: 10001
    runAsGroup: 10001
    fsGroup: 10001
    fsGroupChangePolicy: OnRootMismatch
    seccompProfile:
      type: RuntimeDefault
  containers:
    - name: maintenance
      image: zabra:0.10.0
      imagePullPolicy: IfNotPresent
      command:
        - /jre/bin/java
        - "@/zabra"
        - idle
      resources:
        requests:
          cpu: 100m
          memory: 1Gi
        limits:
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
  volumes:
    - name: data
      persistentVolumeClaim:
        claimName: data-zabra-0
---
# Holds the volume of zabra-1 while no server runs.
apiVersion: v1
kind: Pod
metadata:
  name: zabra-maintenance-1
  # Not the labels of servers: no service is to find it.
  labels:
    app.kubernetes.io/name: zabra-maintenance
    app.kubernetes.io/instance: zabra
spec:
  automountServiceAccountToken: false
  enableServiceLinks: false
  terminationGracePeriodSeconds: 5
  securityContext:
    runAsNonRoot: true
    runAsUser: 10001
    runAsGroup: 10001
    fsGroup: 10001
    fsGroupChangePolicy: OnRootMismatch
    seccompProfile:
      type: RuntimeDefault
  containers:
    - name: maintenance
      image: zabra:0.10.0
      imagePullPolicy: IfNotPresent
      command:
        - /jre/bin/java
        - "@/zabra"
        - idle
      resources:
        requests:
          cpu: 100m
          memory: 1Gi
        limits:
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
  volumes:
    - name: data
      persistentVolumeClaim:
        claimName: data-zabra-1
---
# Holds the volume of zabra-2 while no server runs.
apiVersion: v1
kind: Pod
metadata:
  name: zabra-maintenance-2
  # Not the labels of servers: no service is to find it.
  labels:
    app.kubernetes.io/name: zabra-maintenance
    app.kubernetes.io/instance: zabra
spec:
  automountServiceAccountToken: false
  enableServiceLinks: false
  terminationGracePeriodSeconds: 5
  securityContext:
    runAsNonRoot: true
    runAsUser: 10001
    runAsGroup: 10001
    fsGroup: 10001
    fsGroupChangePolicy: OnRootMismatch
    seccompProfile:
      type: RuntimeDefault
  containers:
    - name: maintenance
      image: zabra:0.10.0
      imagePullPolicy: IfNotPresent
      command:
        - /jre/bin/java
        - "@/zabra"
        - idle
      resources:
        requests:
          cpu: 100m
          memory: 1Gi
        limits:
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
  volumes:
    - name: data
      persistentVolumeClaim:
        claimName: data-zabra-2
