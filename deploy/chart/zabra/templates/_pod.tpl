{{- define "zabra.podSecurity" -}}
runAsNonRoot: true
{{- if ne (toString .Values.user) "auto" }}
{{- $user := .Values.user | default 10001 | int64 }}
runAsUser: {{ $user }}
runAsGroup: {{ $user }}
fsGroup: {{ $user }}
{{- end }}
{{- /* Pravega's servers run as root, and leave such files below a directory that already has our group. */}}
fsGroupChangePolicy: {{ ternary "Always" "OnRootMismatch" (eq (include "zabra.layout" .) "pravega") }}
seccompProfile:
  type: RuntimeDefault
{{- end -}}

{{- define "zabra.containerSecurity" -}}
allowPrivilegeEscalation: false
readOnlyRootFilesystem: true
capabilities:
  drop:
    - ALL
{{- end -}}

{{- define "zabra.voters" -}}
{{- $voters := dict "replicas" .Values.replicas "resources" .Values.resources "nodeSelector" .Values.nodeSelector "tolerations" .Values.tolerations -}}
{{- include "zabra.statefulset" (list . "server" $voters) -}}
{{- end -}}

{{/* Kubernetes refuses a request above the limit, and a user may have lowered only the limit. */}}
{{- define "zabra.resources" -}}
{{- $resources := deepCopy . -}}
{{- $limit := dig "limits" "memory" "" $resources -}}
{{- if and $limit (gt (include "zabra.bytes" (dig "requests" "memory" 0 $resources) | int64) (include "zabra.bytes" $limit | int64)) -}}
{{- $_ := set $resources.requests "memory" $limit -}}
{{- end -}}
{{- toYaml $resources -}}
{{- end -}}

{{/* What pods of voters and observers have in common: list of the root, the component, its values. */}}
{{- define "zabra.statefulset" -}}
{{- $top := index . 0 -}}
{{- $votes := eq (index . 1) "server" -}}
{{- $component := ternary (include "zabra.voterComponent" $top) "observer" $votes -}}
{{- $own := index . 2 -}}
{{- $values := $top.Values -}}
{{- $full := include "zabra.fullname" $top -}}
{{- $name := ternary $full (printf "%s-observer" $full) $votes -}}
{{- $tls := include "zabra.tlsSecret" $top -}}
{{- $scheme := include "zabra.scheme" $top -}}
{{- $auth := $values.auth | default dict -}}
{{- $secrets := dict "tls" $tls "users" $auth.usersSecret "jaas" $auth.jaasSecret -}}
{{- $backup := and $votes (include "zabra.backupTo" $top) -}}
{{- $sidecars := $values.sidecars | default list -}}
{{- if $backup -}}
{{- $sidecars = append $sidecars (include "zabra.backupContainer" $top | fromYamlArray | first) -}}
{{- end -}}
{{- /* A native sidecar stops after the server, which may serve for minutes after it is asked to stop. */ -}}
{{- $native := and (include "zabra.since" (list $top "1.29")) (ne (toString $values.nativeSidecars) "false") -}}
{{- $init := $values.initContainers | default list -}}
{{- if $native -}}
{{- range $sidecars -}}
{{- $init = append $init (set (deepCopy .) "restartPolicy" "Always") -}}
{{- end -}}
{{- end -}}
{{- $podLabels := $values.podLabels | default dict -}}
{{- if and $votes (eq (include "zabra.layout" $top) "pravega") -}}
{{- /* The operator's client Service selects this label, and so does its StatefulSet on the way back. */ -}}
{{- $podLabels = set (deepCopy $podLabels) "app" $full -}}
{{- end -}}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $name }}
  {{- include "zabra.namespaceField" $top }}
  labels:
    {{- include "zabra.labels" $top | nindent 4 }}
    app.kubernetes.io/component: {{ $component }}
spec:
  serviceName: {{ $full }}-headless
  replicas: {{ ternary 0 $own.replicas $values.maintenance }}
  # Pods start at once, because none is ready before most of them run. An update replaces them one by one, but does not wait
  # for a pod that it has not replaced yet: the voter that is told to stop does (member.stopWaitSeconds in zoo.cfg).
  podManagementPolicy: Parallel
  updateStrategy:
    type: RollingUpdate
  {{- if and $values.storage.persistent (include "zabra.since" (list $top "1.27")) }}
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: Retain
    whenScaled: Retain
  {{- end }}
  selector:
    matchLabels:
      {{- include "zabra.selector" $top | nindent 6 }}
      app.kubernetes.io/component: {{ $component }}
  template:
    metadata:
      labels:
        {{- with $podLabels }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
        {{- include "zabra.selector" $top | nindent 8 }}
        app.kubernetes.io/component: {{ $component }}
      annotations:
        zabra.io/config-checksum: {{ include "zabra.configOfPods" $top | sha256sum | trunc 16 }}
        {{- $default := "kubectl.kubernetes.io/default-container" }}
        {{- if and $sidecars (not (hasKey ($values.podAnnotations | default dict) $default)) }}
        {{ $default }}: zabra
        {{- end }}
        {{- with $values.podAnnotations }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
    spec:
      {{- if and $values.scaling $votes }}
      serviceAccountName: {{ $full }}
      automountServiceAccountToken: true
      {{- else }}
      {{- if and (include "zabra.keepsAccount" $top) $votes }}
      serviceAccountName: {{ $full }}
      {{- end }}
      automountServiceAccountToken: false
      {{- end }}
      enableServiceLinks: false
      terminationGracePeriodSeconds: {{ add $values.terminationGracePeriodSeconds $values.stopWaitSeconds }}
      {{- with $values.priorityClassName }}
      priorityClassName: {{ . }}
      {{- end }}
      {{- with $values.image.pullSecrets }}
      imagePullSecrets:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with $own.nodeSelector }}
      nodeSelector:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with $own.tolerations }}
      tolerations:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      securityContext:
        {{- include "zabra.podSecurity" $top | nindent 8 }}
      affinity:
        podAntiAffinity:
          {{- if eq $values.antiAffinity "hard" }}
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  {{- include "zabra.selector" $top | nindent 18 }}
                  app.kubernetes.io/component: {{ $component }}
          {{- else }}
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels:
                    {{- include "zabra.selector" $top | nindent 20 }}
                    app.kubernetes.io/component: {{ $component }}
          {{- end }}
      {{- if $values.spreadByZone }}
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              {{- include "zabra.selector" $top | nindent 14 }}
              app.kubernetes.io/component: {{ $component }}
      {{- end }}
      {{- with $init }}
      initContainers:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      containers:
        - name: zabra
          image: {{ include "zabra.image" $top }}
          imagePullPolicy: {{ $values.image.pullPolicy }}
          # The image's own, with flags between: in the environment they would be those of every command run beside it, too.
          command:
            - /jre/bin/java
            - "@/app/java.args"
            - -XX:MaxRAMPercentage={{ $values.heap.percent }}
            {{- /* Not in zoo.cfg: an old pod may restart with the new zoo.cfg, and lacks these volumes. */}}
            {{- if $auth.jaasSecret }}
            - -Djava.security.auth.login.config=/jaas/jaas.conf
            - -Djava.security.krb5.conf=/jaas/krb5.conf
            - -Dpod=$(ZABRA_SET_MEMBER_NAME)
            {{- else if $auth.usersSecret }}
            - -Djava.security.auth.login.config=/conf/jaas.conf
            {{- end }}
            {{- range $values.jvmFlags }}
            - {{ . | quote }}
            {{- end }}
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
            {{- if include "zabra.reloads" $top }}
            # The server applies changed live keys and users by itself.
            - name: ZABRA_SET_CONFIG_WATCH
              value: "true"
            {{- end }}
            {{- if not $votes }}
            - name: ZABRA_SET_MEMBER_FIRST
              value: "101"
            {{- end }}
            {{- if $tls }}
            # For Zabra's commands that are run beside the server.
            - name: ZABRA_TLS
              value: /tls
            {{- end }}
            {{- with $auth.superDigestSecret }}
            - name: ZABRA_SET_DIGESTAUTHENTICATIONPROVIDER_SUPERDIGEST
              valueFrom:
                secretKeyRef:
                  name: {{ . | quote }}
                  key: digest
            {{- end }}
            {{- with $values.extraEnv }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
          {{- with $values.extraEnvFrom }}
          envFrom:
            {{- toYaml . | nindent 12 }}
          {{- end }}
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
            {{- if $values.metrics.enabled }}
            - name: metrics
              containerPort: 7000
              protocol: TCP
            {{- end }}
            {{- if include "zabra.hasConsoleService" $top }}
            - name: console
              containerPort: 8181
              protocol: TCP
            {{- end }}
          startupProbe:
            httpGet:
              path: /startupz
              port: health
              {{- with $scheme }}
              scheme: {{ . }}
              {{- end }}
            periodSeconds: 1
            timeoutSeconds: 3
            failureThreshold: {{ mul $values.startupMinutes 60 }}
          livenessProbe:
            httpGet:
              path: /livez
              port: health
              {{- with $scheme }}
              scheme: {{ . }}
              {{- end }}
            periodSeconds: 10
            timeoutSeconds: 6
            failureThreshold: 6
            {{- if include "zabra.since" (list $top "1.25") }}
            # One that hangs waits for nobody.
            terminationGracePeriodSeconds: {{ $values.terminationGracePeriodSeconds }}
            {{- end }}
          readinessProbe:
            httpGet:
              path: /readyz
              port: health
              {{- with $scheme }}
              scheme: {{ . }}
              {{- end }}
            periodSeconds: 2
            timeoutSeconds: 3
            failureThreshold: 2
          resources:
            {{- include "zabra.resources" $own.resources | nindent 12 }}
          securityContext:
            {{- include "zabra.containerSecurity" . | nindent 12 }}
          volumeMounts:
            {{- include "zabra.dataMount" $top | nindent 12 }}
            - name: config
              mountPath: /conf
              readOnly: true
            {{- range $volume, $secret := $secrets }}
            {{- if $secret }}
            - name: {{ $volume }}
              mountPath: /{{ $volume }}
              readOnly: true
            {{- end }}
            {{- end }}
            {{- with $values.extraVolumeMounts }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
        {{- if and $sidecars (not $native) }}
        {{- toYaml $sidecars | nindent 8 }}
        {{- end }}
      volumes:
        {{- if $backup }}
        {{- include "zabra.backupVolumes" $top | nindent 8 }}
        {{- end }}
        - name: config
          configMap:
            name: {{ $full }}
        {{- range $volume, $secret := $secrets }}
        {{- if $secret }}
        - name: {{ $volume }}
          secret:
            secretName: {{ $secret | quote }}
            defaultMode: 0440
        {{- end }}
        {{- end }}
        {{- with $values.extraVolumes }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
        {{- if not $values.storage.persistent }}
        - name: data
          emptyDir: {}
        {{- end }}
  {{- if $values.storage.persistent }}
  volumeClaimTemplates:
    {{- /* The API server adds apiVersion and kind. Without them here, Argo CD can see a difference for ever. */}}
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: data
        {{- with $values.storage.annotations }}
        annotations:
          {{- toYaml . | nindent 10 }}
        {{- end }}
      spec:
        accessModes:
          - ReadWriteOnce
        {{- with $values.storage.className }}
        storageClassName: {{ . }}
        {{- end }}
        resources:
          requests:
            storage: {{ $values.storage.size }}
  {{- end }}
{{- end -}}
