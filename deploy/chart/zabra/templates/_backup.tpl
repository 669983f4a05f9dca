{{/* The store of the continuous backup; empty if there is none. Released charts have no value "backup". */}}
{{- define "zabra.backupTo" -}}
{{- (.Values.backup | default dict).to | default "" -}}
{{- end -}}

{{- define "zabra.backupSecret" -}}
{{- .Values.backup.secret | default (printf "%s-backup" (include "zabra.fullname" .)) -}}
{{- end -}}

{{/* The store's authority, if the secret has one. */}}
{{- define "zabra.backupVolume" -}}
- name: backup
  secret:
    secretName: {{ include "zabra.backupSecret" . }}
    optional: true
    items:
      - key: ca.crt
        path: ca.crt
{{- end -}}

{{- define "zabra.backupEnv" -}}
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
  {{- include "zabra.backupEnv" . | nindent 2 }}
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
    - name: backup
      mountPath: /backup
      readOnly: true
    - name: data
      mountPath: /data
      readOnly: true
    {{- if $tls }}
    - name: tls
      mountPath: /tls
      readOnly: true
    {{- end }}
{{- end -}}
