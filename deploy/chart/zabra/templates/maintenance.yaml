{{- if .Values.maintenance -}}
{{- $full := include "zabra.fullname" . -}}
{{- range $i := until (int .Values.replicas) }}
---
# Holds the volume of {{ $full }}-{{ $i }} while no server runs.
apiVersion: v1
kind: Pod
metadata:
  name: {{ $full }}-maintenance-{{ $i }}
  {{- include "zabra.namespaceField" $ }}
  # Not the labels of servers: no service is to find it.
  labels:
    app.kubernetes.io/name: zabra-maintenance
    app.kubernetes.io/instance: {{ $.Release.Name | toYaml }}
    app.kubernetes.io/managed-by: {{ $.Release.Service }}
spec:
  {{- if include "zabra.keepsAccount" $ }}
  serviceAccountName: {{ $full }}
  {{- end }}
  automountServiceAccountToken: false
  enableServiceLinks: false
  terminationGracePeriodSeconds: 5
  {{- with $.Values.priorityClassName }}
  priorityClassName: {{ . }}
  {{- end }}
  {{- with $.Values.image.pullSecrets }}
  imagePullSecrets:
    {{- toYaml . | nindent 4 }}
  {{- end }}
  {{- with $.Values.nodeSelector }}
  nodeSelector:
    {{- toYaml . | nindent 4 }}
  {{- end }}
  {{- with $.Values.tolerations }}
  tolerations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
  securityContext:
    {{- include "zabra.podSecurity" $ | nindent 4 }}
  containers:
    - name: maintenance
      image: {{ include "zabra.image" $ }}
      imagePullPolicy: {{ $.Values.image.pullPolicy }}
      command:
        - /jre/bin/java
        - "@/zabra"
        - idle
      {{- if include "zabra.backupTo" $ }}
      env:
        {{- with $.Values.backup.jvmFlags }}
        # For the commands of "kubectl exec".
        - name: JDK_JAVA_OPTIONS
          value: {{ printf "'%s'" (join "' '" .) | quote }}
        {{- end }}
      {{- include "zabra.backupEnv" $ | indent 6 }}
      {{- end }}
      resources:
        requests:
          cpu: 100m
          memory: {{ $.Values.resources.limits.memory }}
        limits:
          memory: {{ $.Values.resources.limits.memory }}
      securityContext:
        {{- include "zabra.containerSecurity" $ | nindent 8 }}
      volumeMounts:
        {{- include "zabra.dataMount" $ | nindent 8 }}
        {{- if include "zabra.backupTo" $ }}
        {{- include "zabra.backupMounts" $ | nindent 8 }}
        {{- end }}
  volumes:
    {{- if include "zabra.backupTo" $ }}
    {{- include "zabra.backupVolumes" $ | nindent 4 }}
    {{- end }}
    - name: data
      persistentVolumeClaim:
        claimName: data-{{ $full }}-{{ $i }}
{{- end }}
{{- end }}
