{{/*
zoo.cfg. A server that is cut off disconnects its clients after 2.5 s (syncLimit ticks).
The limits of session timeouts are set, because the short tick would lower them.
*/}}
{{- define "zabra.config" -}}
{{- $full := include "zabra.fullname" . -}}
{{- $keys := dict
    "tickTime" 500
    "initLimit" 120
    "syncLimit" 5
    "minSessionTimeout" 4000
    "maxSessionTimeout" 60000
    "autopurge.snapRetainCount" 3
    "autopurge.purgeInterval" 1
    "4lw.commands.whitelist" "srvr,mntr,ruok" -}}
{{- if .Values.scaling -}}
{{- $_ := set $keys "reconfigEnabled" true -}}
{{- $_ := set $keys "standaloneEnabled" false -}}
{{- $_ := set $keys "member.scaling" "kubernetes" -}}
{{- end -}}
{{- $auth := .Values.auth | default dict -}}
{{- if include "zabra.hasLogins" . -}}
{{- $_ := set $keys "authProvider.sasl" "org.apache.zookeeper.server.auth.SASLAuthenticationProvider" -}}
{{- end -}}
{{- if $auth.required -}}
{{- $_ := set $keys "sessionRequireClientSASLAuth" true -}}
{{- end -}}
{{- with $auth.superUser -}}
{{- $_ := set $keys "superUser" . -}}
{{- end -}}
{{- $console := .Values.console | default dict -}}
{{- if $console.enabled -}}
{{- $_ := set $keys "console.port" 8181 -}}
{{- $_ := set $keys "console.write" ($console.write | default false) -}}
{{- end -}}
{{- if include "zabra.hasConsoleService" . -}}
{{- $_ := set $keys "console.address" "0.0.0.0" -}}
{{- $_ := set $keys "console.hosts" (join "," $console.hosts) -}}
{{- end -}}
{{- $domain := printf "%s-headless" $full -}}
{{- if ne (include "zabra.layout" .) "zabra" -}}
{{- /* Clients in other namespaces may follow /zookeeper/config, and could resolve its old names. */ -}}
{{- $domain = printf "%s.%s.svc" $domain (include "zabra.namespace" .) -}}
{{- end -}}
{{- range $key, $value := .Values.config -}}
{{- $_ := set $keys $key $value -}}
{{- end -}}
dataDir=/data
clientPort=2181
health.port=8081
cluster.name={{ .Values.clusterName | default $full }}
db.autocreate=agreed
{{- include "zabra.tlsConfig" . }}
{{- if .Values.metrics.enabled }}
metricsProvider.className=org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider
metricsProvider.httpPort=7000
{{- end }}
{{- range $key, $value := $keys }}
{{ $key }}={{ if kindIs "float64" $value }}{{ int64 $value }}{{ else }}{{ $value }}{{ end }}
{{- end }}
{{- $replicas := int .Values.replicas }}
{{- $observers := int .Values.observers.replicas }}
{{- if or .Values.scaling (gt $replicas 1) (gt $observers 0) }}
quorumListenOnAllIPs=true
{{- if hasKey .Values "stopWaitSeconds" }}
member.stopWaitSeconds={{ int .Values.stopWaitSeconds }}
{{- end }}
{{- if and (eq $replicas 1) (not .Values.scaling) }}
standaloneEnabled=false
{{- end }}
{{- range $i := until $replicas }}
server.{{ add1 $i }}={{ $full }}-{{ $i }}.{{ $domain }}:2888:3888;2181
{{- end }}
{{- range $i := until $observers }}
server.{{ add 101 $i }}={{ $full }}-observer-{{ $i }}.{{ $domain }}:2888:3888:observer;2181
{{- end }}
{{- end }}
{{- end -}}

{{/* Not empty if the chart gives the servers a JAAS file. */}}
{{- define "zabra.hasLogins" -}}
{{- $auth := .Values.auth | default dict -}}
{{- if or $auth.usersSecret $auth.jaasSecret -}}true{{- end -}}
{{- end -}}

{{- define "zabra.hasConsoleService" -}}
{{- $console := .Values.console | default dict -}}
{{- if and $console.enabled $console.hosts -}}true{{- end -}}
{{- end -}}

{{/* Not empty unless the image is too old for config.watch. */}}
{{- define "zabra.reloads" -}}
{{- if not (regexMatch "^0\\.[1-4]\\." (toString .Values.image.tag)) -}}true{{- end -}}
{{- end -}}

{{/*
What a pod must be replaced for. The servers learn from each other who votes, so a pod stays when only the number of
replicas changes. The servers reload the live keys themselves, unless these keys may contradict each other.
*/}}
{{- define "zabra.configOfPods" -}}
{{- $config := include "zabra.config" . -}}
{{- /* A line with a space before its key matches no expression. */ -}}
{{- if or (not (include "zabra.hasLogins" .)) (contains "\nenforce.auth." $config) -}}
{{- $config = replace "\nsessionRequireClientSASLAuth=true" "\n sessionRequireClientSASLAuth=true" $config -}}
{{- end -}}
{{- if include "zabra.reloads" . -}}
{{- range regexFindAll "(?m)^[^#\r\n]+" (.Files.Get "files/live-keys.txt") -1 -}}
{{- $config = regexReplaceAll (printf "(?m)\n%s$" .) $config "" -}}
{{- end -}}
{{- end -}}
{{- if .Values.scaling -}}
{{- regexReplaceAll "(?m)^server\\.[0-9]+=.*:3888;.*\n?" $config "" -}}
{{- else -}}
{{- $config -}}
{{- end -}}
{{- end -}}
