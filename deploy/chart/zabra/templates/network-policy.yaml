{{- if .Values.networkPolicy.enabled -}}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "zabra.fullname" . }}
  labels:
    {{- include "zabra.labels" . | nindent 4 }}
spec:
  podSelector:
    matchLabels:
      {{- include "zabra.selector" . | nindent 6 }}
  policyTypes:
    - Ingress
  ingress:
    - from:
        - podSelector:
            matchLabels:
              {{- include "zabra.selector" . | nindent 14 }}
      ports:
        - port: quorum
          protocol: TCP
        - port: election
          protocol: TCP
        - port: health
          protocol: TCP
    - from:
        {{- toYaml (.Values.networkPolicy.clientsFrom | default (list (dict "namespaceSelector" dict))) | nindent 8 }}
      ports:
        - port: client
          protocol: TCP
    {{- if .Values.metrics.enabled }}
    - from:
        {{- toYaml (.Values.networkPolicy.metricsFrom | default (list (dict "namespaceSelector" dict))) | nindent 8 }}
      ports:
        - port: metrics
          protocol: TCP
        {{- if include "zabra.backupTo" . }}
        - port: backup-metrics
          protocol: TCP
        {{- end }}
    {{- end }}
{{- end }}
