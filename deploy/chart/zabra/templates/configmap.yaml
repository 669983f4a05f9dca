apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "zabra.fullname" . }}
  {{- include "zabra.namespaceField" . }}
  labels:
    {{- include "zabra.labels" . | nindent 4 }}
  {{- if and (eq (include "zabra.layout" .) "bitnami") .Values.scaling }}
  {{- if not (lookup "apps/v1" "StatefulSet" (include "zabra.namespace" .) (include "zabra.fullname" .)) }}
  {{- /* These values are right after an adoption, so the chart cannot refuse them. Argo CD shows no notes, but it shows this. */}}
  annotations:
    zabra.io/warning: >-
      The chart cannot see the running servers. If they are still ZooKeeper without reconfigEnabled, set scaling to false,
      or they can lose their quorum. See docs/adoption.md.
  {{- end }}
  {{- end }}
data:
  zoo.cfg: |
    {{- include "zabra.config" . | nindent 4 }}
  {{- if (.Values.auth | default dict).usersSecret }}
  jaas.conf: |
    Server {
        org.apache.zookeeper.server.auth.DigestLoginModule required usersDirectory="/users";
    };
  {{- end }}
