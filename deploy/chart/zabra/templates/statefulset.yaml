{{- include "zabra.check" . -}}
{{- include "zabra.valuesForParents" . -}}
{{ include "zabra.voters" . }}
