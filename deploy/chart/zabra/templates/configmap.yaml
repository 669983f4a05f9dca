apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "zabra.fullname" . }}
  {{- include "zabra.namespaceField" . }}
  labels:
    {{- include "zabra.labels" . | nindent 4 }}
data:
  zoo.cfg: |
    {{- include "zabra.config" . | nindent 4 }}
  {{- if (.Values.auth | default dict).usersSecret }}
  jaas.conf: |
    Server {
        org.apache.zookeeper.server.auth.DigestLoginModule required usersDirectory="/users";
    };
  {{- end }}
