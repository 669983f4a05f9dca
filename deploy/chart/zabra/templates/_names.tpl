{{/*
Released charts ignored an alias, and refused the value "enabled". So an alias counts only together with that value:
a new name would give an existing ensemble new, empty volumes.
*/}}
{{- define "zabra.name" -}}
{{- if .Values.nameOverride -}}
{{- .Values.nameOverride -}}
{{- else if and (hasKey .Values "enabled") (ne .Chart.Name "zabra") -}}
{{- .Chart.Name | lower | replace "_" "-" -}}
{{- else -}}
{{- ternary "zookeeper" "zabra" (eq (include "zabra.layout" .) "bitnami") -}}
{{- end -}}
{{- end -}}

{{/* Another name than zabra is not shortened, because a parent chart computes it, too. */}}
{{- define "zabra.fullname" -}}
{{- $name := include "zabra.name" . -}}
{{- if .Values.fullnameOverride -}}
{{- .Values.fullnameOverride -}}
{{- else if eq $name "zabra" -}}
{{- include "zabra.defaultFullname" . -}}
{{- else -}}
{{- ternary .Release.Name (printf "%s-%s" .Release.Name $name) (contains $name .Release.Name) -}}
{{- end -}}
{{- end -}}

{{- define "zabra.defaultFullname" -}}
{{- if regexMatch "^[0-9]" .Release.Name -}}
{{- /* The name of a Service must begin with a letter. */ -}}
{{- printf "zabra-%s" (.Release.Name | trunc 39 | trimSuffix "-") -}}
{{- else if contains "zabra" .Release.Name -}}
{{- .Release.Name | trunc 45 | trimSuffix "-" -}}
{{- else -}}
{{- printf "%s-zabra" (.Release.Name | trunc 39 | trimSuffix "-") -}}
{{- end -}}
{{- end -}}

{{- define "zabra.namespace" -}}
{{- .Values.namespaceOverride | default .Release.Namespace -}}
{{- end -}}

{{/* Without an override the objects name no namespace, so that the plain manifests fit any. */}}
{{- define "zabra.namespaceField" -}}
{{- with .Values.namespaceOverride }}
  namespace: {{ . | quote }}
{{- end }}
{{- end -}}

{{- define "zabra.selector" -}}
app.kubernetes.io/name: {{ include "zabra.name" . | toYaml }}
app.kubernetes.io/instance: {{ .Release.Name | toYaml }}
{{- end -}}

{{- define "zabra.labels" -}}
{{ include "zabra.selector" . }}
app.kubernetes.io/version: {{ .Chart.AppVersion | quote }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
helm.sh/chart: {{ printf "%s-%s" .Chart.Name .Chart.Version | replace "+" "_" }}
{{- end -}}

{{- define "zabra.image" -}}
{{- if .Values.image.digest -}}
{{- printf "%s@%s" .Values.image.repository .Values.image.digest -}}
{{- else -}}
{{- printf "%s:%s" .Values.image.repository (.Values.image.tag | default .Chart.AppVersion) -}}
{{- end -}}
{{- end -}}

{{/* Whether the cluster is at least of this version: {{ if include "zabra.since" (list . "1.27") }} */}}
{{- define "zabra.since" -}}
{{- $top := index . 0 -}}
{{- if semverCompare (printf ">=%s.0-0" (index . 1)) $top.Capabilities.KubeVersion.Version -}}true{{- end -}}
{{- end -}}

{{/*
A parent that was written for Bitnami's chart builds its connect string from these values. Helm renders a subchart before its
parent, and both see the same values.
*/}}
{{- define "zabra.valuesForParents" -}}
{{- $replicas := int .Values.replicas -}}
{{- if and (not (kindIs "invalid" .Values.replicaCount)) (ne (int .Values.replicaCount) $replicas) -}}
{{- fail (printf "replicaCount: a parent chart reads this value, so it must equal replicas, which is %d. Set both" $replicas) -}}
{{- end -}}
{{- $_ := set .Values "replicaCount" $replicas -}}
{{- $_ := set .Values "containerPorts" (dict "client" 2181) -}}
{{- $_ := set .Values.service "ports" (dict "client" (include "zabra.servicePort" . | int)) -}}
{{- end -}}
