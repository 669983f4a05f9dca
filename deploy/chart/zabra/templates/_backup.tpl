{{/* The store of the continuous backup; empty if there is none. Released charts have no value "backup". */}}
{{- define "zabra.backupTo" -}}
{{- (.Values.backup | default dict).to | default "" -}}
{{- end -}}

{{- define "zabra.backupSecret" -}}
{{- .Values.backup.secret | default (printf "%s-backup" (include "zabra.fullname" .)) -}}
{{- end -}}

{{/*
Not empty if voters and maintenance pods need the ServiceAccount also without scaling: for a role, or because Bitnami's
StatefulSet has one. Kubernetes keeps its name there when an upgrade removes it. Released charts have no such values.
*/}}
{{- define "zabra.keepsAccount" -}}
{{- $account := .Values.serviceAccount | default dict -}}
{{- if or $account.always $account.annotations (.Values.backup | default dict).roleArn (eq (include "zabra.layout" .) "bitnami") -}}
true
{{- end -}}
{{- end -}}

{{/* Kubernetes updates these files while the pod runs. A missing secret must not keep the server from starting. */}}
{{- define "zabra.backupVolumes" -}}
- name: backup
  secret:
    secretName: {{ include "zabra.backupSecret" . }}
    optional: true
{{- with .Values.backup.encryptionSecret }}
- name: backup-key
  secret:
    secretName: {{ . }}
    optional: true
{{- end }}
{{- if .Values.backup.roleArn }}
- name: backup-token
  projected:
    sources:
      - serviceAccountToken:
          path: token
          audience: {{ .Values.backup.tokenAudience | default "sts.amazonaws.com" | quote }}
{{- end }}
{{- end -}}

{{- define "zabra.backupMounts" -}}
- name: backup
  mountPath: /backup
  readOnly: true
{{- if .Values.backup.encryptionSecret }}
- name: backup-key
  mountPath: /backup-key
  readOnly: true
{{- end }}
{{- if .Values.backup.roleArn }}
- name: backup-token
  mountPath: /backup-token
  readOnly: true
{{- end }}
{{- end -}}

{{/* The end of a container's list "env", and its "envFrom". */}}
{{- define "zabra.backupEnv" }}
  - name: ZABRA_S3_KEY_DIR
    value: /backup
  {{- if .Values.backup.encryptionSecret }}
  - name: ZABRA_BACKUP_KEY_FILE
    value: /backup-key/key
  {{- end }}
  {{- with .Values.backup.roleArn }}
  - name: AWS_ROLE_ARN
    value: {{ . | quote }}
  - name: AWS_WEB_IDENTITY_TOKEN_FILE
    value: /backup-token/token
  {{- end }}
  {{- range $name, $value := .Values.backup.env }}
  - name: {{ $name | quote }}
    value: {{ $value | toString | quote }}
  {{- end }}
envFrom:
  - secretRef:
      name: {{ include "zabra.backupSecret" . }}
      optional: true
{{- end -}}

{{/* With less than 320Mi the kernel could end the container, and the pod would be unready. */}}
{{- define "zabra.backupMemory" -}}
{{- $memory := .Values.backup.memory | default "384Mi" -}}
{{- if and (hasSuffix "Mi" $memory) (lt (trimSuffix "Mi" $memory | atoi) 320) -}}
320Mi
{{- else -}}
{{- $memory -}}
{{- end -}}
{{- end -}}

{{/*
A pod is ready only while all its containers run. So this one has no probes, starts without its secret,
and supervises a second JVM that does the work. Both get these flags.
The young generation of the image's flags is meant for G1: here it would take most of the heap.
*/}}
{{- define "zabra.backupContainer" -}}
{{- $tls := include "zabra.tlsSecret" . -}}
- name: backup
  image: {{ include "zabra.image" . }}
  imagePullPolicy: {{ .Values.image.pullPolicy }}
  command:
    - /jre/bin/java
    - "@/app/java.args"
    - -XX:+UseSerialGC
    - -XX:MaxRAMPercentage=35
    - -XX:MaxNewSize=16m
    - -XX:TieredStopAtLevel=1
    {{- range .Values.backup.jvmFlags }}
    - {{ . | quote }}
    {{- end }}
    - zabra.cli.Main
  args:
    - backup
    - /data
    - --log=/data
    - --server=localhost:2181
    - --name=$(POD_NAME)
    - --to={{ .Values.backup.to }}
    - --keep={{ .Values.backup.keep | default "7d" }}
    {{- if .Values.metrics.enabled }}
    - --metrics-port=7001
    {{- end }}
    {{- if $tls }}
    - --tls=/tls
    {{- end }}
  env:
    - name: ZABRA_BACKUP_SUPERVISE
      value: "true"
    - name: POD_NAME
      valueFrom:
        fieldRef:
          fieldPath: metadata.name
  {{- include "zabra.backupEnv" . | indent 2 }}
  {{- if .Values.metrics.enabled }}
  ports:
    - name: backup-metrics
      containerPort: 7001
      protocol: TCP
  {{- end }}
  resources:
    requests:
      cpu: 50m
      memory: {{ include "zabra.backupMemory" . }}
    limits:
      memory: {{ include "zabra.backupMemory" . }}
  securityContext:
    {{- include "zabra.containerSecurity" . | nindent 4 }}
  volumeMounts:
    {{- include "zabra.backupMounts" . | nindent 4 }}
    {{- include "zabra.dataMount" . | nindent 4 }}
      readOnly: true
    {{- if $tls }}
    - name: tls
      mountPath: /tls
      readOnly: true
    {{- end }}
{{- end -}}
