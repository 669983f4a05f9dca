# "helm test" asks, through the service, for what only a server with a quorum tells.
apiVersion: v1
kind: Pod
metadata:
  name: {{ include "zabra.fullname" . }}-test
  {{- include "zabra.namespaceField" . }}
  labels:
    app.kubernetes.io/name: zabra-test
    app.kubernetes.io/instance: {{ .Release.Name | toYaml }}
    app.kubernetes.io/managed-by: {{ .Release.Service }}
  annotations:
    helm.sh/hook: test
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
spec:
  restartPolicy: Never
  automountServiceAccountToken: false
  {{- with .Values.image.pullSecrets }}
  imagePullSecrets:
    {{- toYaml . | nindent 4 }}
  {{- end }}
  securityContext:
    {{- include "zabra.podSecurity" . | nindent 4 }}
  containers:
    - name: test
      image: {{ include "zabra.image" . }}
      imagePullPolicy: {{ .Values.image.pullPolicy }}
      command:
        - /jre/bin/java
        - "@/zabra"
        {{- $settings := printf "%s\n%s" (include "zabra.config" .) (join "\n" .Values.jvmFlags) }}
        {{- if regexMatch "(sessionRequireClientSASLAuth|enforce\\.auth\\.enabled)=(?i:true)" $settings }}
        # This pod has no login, and srvr needs none. The service has only servers with a quorum.
        - ask
        - --server
        - {{ include "zabra.fullname" . }}:{{ include "zabra.servicePort" . }}
        - srvr
        {{- else }}
        - ls
        - --server
        - {{ include "zabra.fullname" . }}:{{ include "zabra.servicePort" . }}
        - /zookeeper
        {{- end }}
      {{- if include "zabra.tlsSecret" . }}
      env:
        - name: ZABRA_TLS
          value: /tls
      volumeMounts:
        - name: tls
          mountPath: /tls
          readOnly: true
      {{- end }}
      resources:
        limits:
          memory: 256Mi
      securityContext:
        {{- include "zabra.containerSecurity" . | nindent 8 }}
  {{- with include "zabra.tlsSecret" . }}
  volumes:
    - name: tls
      secret:
        secretName: {{ . }}
        defaultMode: 0440
  {{- end }}
