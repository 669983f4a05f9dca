{{- if .Values.networkPolicy.enabled -}}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "zabra.fullname" . }}
  {{- include "zabra.namespaceField" . }}
  labels:
    {{- include "zabra.labels" . | nindent 4 }}
spec:
  podSelector:
    matchLabels:
      {{- include "zabra.selector" . | nindent 6 }}
  policyTypes:
    - Ingress
  {{- with .Values.networkPolicy.egress }}
    - Egress
  egress:
    {{- toYaml . | nindent 4 }}
    # The servers need more ports of each other than ZooKeeper's rules allow.
    - to:
        - podSelector:
            matchLabels:
              {{- include "zabra.selector" $ | nindent 14 }}
  {{- end }}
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
        {{- $adopted := ne (include "zabra.layout" .) "zabra" }}
        {{- if $adopted }}
        # ZooKeeper's pods have other names for these ports.
        - port: 2888
          protocol: TCP
        - port: 3888
          protocol: TCP
        {{- end }}
        {{- if or $adopted (.Values.console | default dict).enabled }}
        # Servers ask each other "srvr".
        - port: client
          protocol: TCP
        {{- end }}
    - from:
        {{- toYaml (.Values.networkPolicy.clientsFrom | default (list (dict "namespaceSelector" dict))) | nindent 8 }}
      ports:
        - port: client
          protocol: TCP
        {{- if include "zabra.hasConsoleService" . }}
        - port: console
          protocol: TCP
        {{- end }}
    {{- if .Values.metrics.enabled }}
    - from:
        {{- toYaml (.Values.networkPolicy.metricsFrom | default (list (dict "namespaceSelector" dict))) | nindent 8 }}
      ports:
        - port: metrics
          protocol: TCP
        {{- if include "zabra.backupTo" . }}
        {{- /* A number, because a network plugin may not look for names in native sidecars. */}}
        - port: 7001
          protocol: TCP
        {{- end }}
    {{- end }}
{{- end }}
