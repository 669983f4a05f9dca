{{- define "zabra.disruptionBudget" -}}
{{- if and .Values.disruptionBudget.enabled (gt (int .Values.replicas) 1) -}}
apiVersion: {{ if include "zabra.since" (list . "1.21") }}policy/v1{{ else }}policy/v1beta1{{ end }}
kind: PodDisruptionBudget
metadata:
  name: {{ include "zabra.fullname" . }}
  {{- include "zabra.namespaceField" . }}
  labels:
    {{- include "zabra.labels" . | nindent 4 }}
spec:
  maxUnavailable: 1
  {{- if include "zabra.since" (list . "1.27") }}
  # One that does not serve anyway must not hold up a drain.
  unhealthyPodEvictionPolicy: AlwaysAllow
  {{- end }}
  selector:
    matchLabels:
      {{- include "zabra.selector" . | nindent 6 }}
      app.kubernetes.io/component: {{ include "zabra.voterComponent" . }}
{{- end }}
{{- end -}}
{{ include "zabra.disruptionBudget" . }}
