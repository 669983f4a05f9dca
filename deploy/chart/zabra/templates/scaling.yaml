{{- $scales := and .Values.scaling (not .Values.maintenance) -}}
{{- if or $scales (include "zabra.keepsAccount" .) -}}
# Lets the servers read how many replicas their StatefulSet is to have, and nothing else.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ include "zabra.fullname" . }}
  {{- include "zabra.namespaceField" . }}
  labels:
    {{- include "zabra.labels" . | nindent 4 }}
  {{- with (.Values.serviceAccount | default dict).annotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
automountServiceAccountToken: false
{{- end }}
{{- if $scales }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: {{ include "zabra.fullname" . }}
  {{- include "zabra.namespaceField" . }}
  labels:
    {{- include "zabra.labels" . | nindent 4 }}
rules:
  - apiGroups:
      - apps
    resources:
      - statefulsets/scale
    resourceNames:
      - {{ include "zabra.fullname" . }}
    verbs:
      - get
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{ include "zabra.fullname" . }}
  {{- include "zabra.namespaceField" . }}
  labels:
    {{- include "zabra.labels" . | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: {{ include "zabra.fullname" . }}
subjects:
  - kind: ServiceAccount
    name: {{ include "zabra.fullname" . }}
    namespace: {{ include "zabra.namespace" . }}
{{- end }}
