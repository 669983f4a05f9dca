{{/* What a schema cannot say. */}}
{{- define "zabra.check" -}}
{{- if gt (len (include "zabra.fullname" .)) 45 -}}
{{- if lookup "apps/v1" "StatefulSet" (include "zabra.namespace" .) (include "zabra.fullname" .) -}}
{{- fail (printf "layout: this chart cannot adopt %s, because the name has more than 45 characters. Another name would start an empty ensemble. Keep the old chart, and change only its image: docs/images.md" (include "zabra.fullname" .)) -}}
{{- end -}}
{{- include "zabra.checkRename" . -}}
{{- fail (printf "fullnameOverride: the name %s is too long for the names of pods. Set one of at most 45 characters" (include "zabra.fullname" .)) -}}
{{- end -}}
{{- if and .Values.maintenance (not .Values.storage.persistent) -}}
{{- fail "maintenance: there are no volumes to be held, storage.persistent is false" -}}
{{- end -}}
{{- $auth := .Values.auth | default dict -}}
{{- if and (or $auth.required $auth.superUser) (not (include "zabra.hasLogins" .)) -}}
{{- fail "auth: required and superUser need users who can log in. Set auth.usersSecret or auth.jaasSecret" -}}
{{- end -}}
{{- include "zabra.checkLayout" . -}}
{{- if .Release.IsUpgrade -}}
{{- $config := lookup "v1" "ConfigMap" (include "zabra.namespace" .) (include "zabra.fullname" .) -}}
{{- if contains "\ncluster.name=" (dig "data" "zoo.cfg" "" $config) -}}
{{- $before := len (regexFindAll "(?m)^server\\.[0-9]+=.*:3888;" (dig "data" "zoo.cfg" "" $config) -1) -}}
{{- if eq $before 0 -}}{{- $before = 1 -}}{{- end -}}
{{- $steps := list "no TLS" "allow" "prefer" "require" -}}
{{- $step := include "zabra.tlsStep" (dig "data" "zoo.cfg" "" $config) | int -}}
{{- $next := include "zabra.tlsStep" (include "zabra.config" .) | int -}}
{{- if and (gt $before 1) (gt (max (sub $step $next) (sub $next $step)) 1) -}}
{{- $between := ternary (add1 $step) (sub $step 1) (gt $next $step) -}}
{{- fail (printf "tls.mode: servers with %s and servers with %s do not understand each other, and an upgrade replaces them one by one; upgrade to %s first: docs/kubernetes.md, \"TLS\"" (index $steps $step) (index $steps $next) (index $steps $between)) -}}
{{- end -}}
{{- $running := dig "spec" "replicas" 0 (lookup "apps/v1" "StatefulSet" (include "zabra.namespace" .) (include "zabra.fullname" .)) | int -}}
{{- if and (contains "member.scaling=kubernetes" (dig "data" "zoo.cfg" "" $config)) (not (has $running (list 0 $before (int .Values.replicas)))) -}}
{{- fail (printf "replicas: the StatefulSet was scaled to %d without Helm, and this upgrade would undo that. Add --set replicas=%d: docs/kubernetes.md, \"Scale\"" $running $running) -}}
{{- end -}}
{{- $scales := contains "member.scaling=kubernetes" (dig "data" "zoo.cfg" "" $config) -}}
{{- if and (ne $before (int .Values.replicas)) (not (and $scales .Values.scaling)) -}}
{{- $advice := ternary "Upgrade first with the old number: from then on it can be changed" "Set scaling to true" (.Values.scaling | default false) -}}
{{- fail (printf "replicas: the ensemble has %d voters, and its servers cannot change their number to %d yet: servers with different lists could elect two leaders. %s" $before (int .Values.replicas) $advice) -}}
{{- end -}}
{{- end -}}
{{- include "zabra.checkStorage" (list . (include "zabra.fullname" .)) -}}
{{- if gt (int .Values.observers.replicas) 0 -}}
{{- include "zabra.checkStorage" (list . (printf "%s-observer" (include "zabra.fullname" .))) -}}
{{- end -}}
{{- end -}}
{{- end -}}

{{/* Kubernetes refuses to change the claims of a StatefulSet, and does not say what to do. List of the root and its name. */}}
{{- define "zabra.checkStorage" -}}
{{- $top := index . 0 -}}
{{- $name := index . 1 -}}
{{- $there := lookup "apps/v1" "StatefulSet" (include "zabra.namespace" $top) $name -}}
{{- if $there -}}
{{- $storage := $top.Values.storage -}}
{{- $claims := dig "spec" "volumeClaimTemplates" list $there -}}
{{- $changed := list -}}
{{- if ne (empty $claims) (not $storage.persistent) -}}
{{- $changed = list "storage.persistent" -}}
{{- else if $claims -}}
{{- $claim := first $claims -}}
{{- if ne (include "zabra.bytes" (dig "spec" "resources" "requests" "storage" "" $claim)) (include "zabra.bytes" $storage.size) -}}
{{- $changed = append $changed "storage.size" -}}
{{- end -}}
{{- if ne (dig "spec" "storageClassName" "" $claim) $storage.className -}}
{{- $changed = append $changed "storage.className" -}}
{{- end -}}
{{- if ne (toJson (dig "metadata" "annotations" dict $claim)) (toJson $storage.annotations) -}}
{{- $changed = append $changed "storage.annotations" -}}
{{- end -}}
{{- end -}}
{{- if and $changed (not (include "zabra.runsZabra" $there.spec.template)) -}}
{{- fail (printf "%s: must be as in the claims of the StatefulSet %s that you adopt: %s" (join ", " $changed) $name (toJson $claims)) -}}
{{- else if $changed -}}
{{- fail (printf "%s: Kubernetes does not change the claims of a StatefulSet. Run \"kubectl -n %s delete statefulset %s --cascade=orphan\", which leaves its pods running, and then this upgrade again; it does not change volumes that are there: docs/kubernetes.md, \"Volumes\", says how" (join ", " $changed) (include "zabra.namespace" $top) $name) -}}
{{- end -}}
{{- end -}}
{{- end -}}

{{/* A quantity as a whole number: the API writes 1Gi for 1024Mi. */}}
{{- define "zabra.bytes" -}}
{{- include "zabra.amount" . | float64 | int64 -}}
{{- end -}}

{{- define "zabra.amount" -}}
{{- $text := toString . -}}
{{- $units := dict "m" 0.001 "" 1 "k" 1e3 "M" 1e6 "G" 1e9 "T" 1e12 "Ki" 1024 "Mi" 1048576 "Gi" 1073741824 "Ti" 1099511627776 -}}
{{- $unit := regexFind "[A-Za-z]*$" $text -}}
{{- mulf (trimSuffix $unit $text | float64) (get $units $unit) -}}
{{- end -}}
