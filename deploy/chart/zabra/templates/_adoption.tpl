{{/*
Compares an ensemble that the chart adopts with what the chart would make of it. Both become dictionaries of paths and JSON values.
A running value that the chart lacks or changes is refused, unless files/harmless-differences.txt or adoption.accept has it.
*/}}

{{/* List of the dictionary to fill, a path and a value. The items of a list get their own paths if they have names. */}}
{{- define "zabra.flatten" -}}
{{- $out := index . 0 -}}
{{- $path := index . 1 -}}
{{- $value := index . 2 -}}
{{- if and (kindIs "map" $value) (or $value (not (hasSuffix ".emptyDir" $path))) -}}
{{- range $key, $item := $value -}}
{{- include "zabra.flatten" (list $out (printf "%s.%s" $path $key) $item) -}}
{{- end -}}
{{- else if and (kindIs "slice" $value) $value (regexMatch "\\.(containers|initContainers|env|ports|volumes|volumeMounts)$" $path) -}}
{{- range $value -}}
{{- $name := .mountPath | default .name | default .containerPort | default .port -}}
{{- include "zabra.flatten" (list $out (printf "%s.%v" $path $name) (ternary . (omit . "name") (hasKey . "mountPath"))) -}}
{{- end -}}
{{- else if not (has (toJson $value) (list "null" "\"\"" "[]")) -}}
{{- $_ := set $out $path (toJson $value) -}}
{{- end -}}
{{- end -}}

{{/* List of the dictionary, the path, an object, and the fields of its spec to leave out. */}}
{{- define "zabra.flattenObject" -}}
{{- $object := index . 2 | default dict -}}
{{- $spec := $object.spec | default (omit $object "apiVersion" "kind" "metadata" "secrets") -}}
{{- range index . 3 -}}
{{- $spec = omit $spec . -}}
{{- end -}}
{{- include "zabra.flatten" (list (index . 0) (index . 1) $spec) -}}
{{- include "zabra.flatten" (list (index . 0) (index . 1) (pick ($object.metadata | default dict) "labels" "annotations")) -}}
{{- end -}}

{{/* List of the dictionary and the text of a zoo.cfg. */}}
{{- define "zabra.flattenConfig" -}}
{{- $out := index . 0 -}}
{{- range regexFindAll "(?m)^[^#=\\s]+\\s*=.*$" (index . 1) -1 -}}
{{- $parts := splitn "=" 2 . -}}
{{- $_ := set $out (printf "config.%s" (trim $parts._0)) (regexReplaceAll ", +" (trim $parts._1) "," | toJson) -}}
{{- end -}}
{{- end -}}

{{/* List of the dictionary and JVM flags. A property of ZooKeeper means the same as its key in zoo.cfg. */}}
{{- define "zabra.flattenFlags" -}}
{{- $out := index . 0 -}}
{{- range compact (index . 1) -}}
{{- $parts := splitn "=" 2 . -}}
{{- $path := ternary (printf "config.%s" (trimPrefix "-Dzookeeper." $parts._0)) (printf "jvmFlags.%s" $parts._0) (hasPrefix "-Dzookeeper." .) -}}
{{- $_ := set $out $path (index $parts "_1" | toJson) -}}
{{- end -}}
{{- end -}}

{{/* List of the dictionary and a pod, or the template of one. The server's variables, flags and user get paths of their own. */}}
{{- define "zabra.flattenPod" -}}
{{- $out := index . 0 -}}
{{- $pod := deepCopy (index . 1) -}}
{{- $keys := dict "ZOO_TICK_TIME" "tickTime" "ZOO_INIT_LIMIT" "initLimit" "ZOO_SYNC_LIMIT" "syncLimit"
    "ZOO_PRE_ALLOC_SIZE" "preAllocSize" "ZOO_SNAPCOUNT" "snapCount" "ZOO_MAX_CLIENT_CNXNS" "maxClientCnxns" "ZOO_MAX_CNXNS" "maxCnxns"
    "ZOO_4LW_COMMANDS_WHITELIST" "4lw.commands.whitelist" "ZOO_MAX_SESSION_TIMEOUT" "maxSessionTimeout"
    "ZOO_AUTOPURGE_INTERVAL" "autopurge.purgeInterval" "ZOO_AUTOPURGE_RETAIN_COUNT" "autopurge.snapRetainCount" -}}
{{- range $server := $pod.spec.containers -}}
{{- if has $server.name (list "zookeeper" "zabra") -}}
{{- range $server.env -}}
{{- if and (hasKey $keys .name) .value -}}
{{- include "zabra.flattenConfig" (list $out (printf "%s=%s" (get $keys .name) .value)) -}}
{{- else if and (has .name (list "JVMFLAGS" "SERVER_JVMFLAGS")) .value -}}
{{- include "zabra.flattenFlags" (list $out (regexSplit "\\s+" .value -1)) -}}
{{- else if not (and (eq $server.name "zabra") (regexMatch "^(ZOO_|ZK_)|JVMFLAGS$" .name)) -}}
{{- include "zabra.flatten" (list $out (printf "env.%s" .name) (omit . "name")) -}}
{{- end -}}
{{- end -}}
{{- $user := pick ($server.securityContext | default dict) "runAsUser" "runAsGroup" -}}
{{- $_ := set $pod.spec "securityContext" (merge $user ($pod.spec.securityContext | default dict)) -}}
{{- $_ := set $server "securityContext" (omit ($server.securityContext | default dict) "runAsUser" "runAsGroup") -}}
{{- $_ := set (unset $server "env") "name" "zabra" -}}
{{- end -}}
{{- end -}}
{{- /* A sidecar is the same whether it is native or not. */ -}}
{{- $init := list -}}
{{- range $pod.spec.initContainers -}}
{{- if eq (toString .restartPolicy) "Always" -}}
{{- $_ := set $pod.spec "containers" (append $pod.spec.containers (omit . "restartPolicy")) -}}
{{- else -}}
{{- $init = append $init . -}}
{{- end -}}
{{- end -}}
{{- $_ := set $pod.spec "initContainers" $init -}}
{{- $tolerations := list -}}
{{- range $pod.spec.tolerations -}}
{{- if not (and (hasPrefix "node.kubernetes.io/" (.key | default "")) (eq (toString .tolerationSeconds) "300")) -}}
{{- $tolerations = append $tolerations . -}}
{{- end -}}
{{- end -}}
{{- $_ := set $pod.spec "tolerations" $tolerations -}}
{{- include "zabra.flattenObject" (list $out "pod" $pod list) -}}
{{- end -}}

{{/* List of the dictionary, the path and a Service. The old charts have another name for the clients' port. */}}
{{- define "zabra.flattenService" -}}
{{- $service := deepCopy (index . 2 | default dict) -}}
{{- range dig "spec" "ports" list $service -}}
{{- $_ := set . "name" (ternary "client" .name (eq (toString .name) "tcp-client")) -}}
{{- end -}}
{{- include "zabra.flattenObject" (list (index . 0) (index . 1) $service list) -}}
{{- end -}}

{{/* List of the root and Bitnami's StatefulSet. */}}
{{- define "zabra.compareBitnami" -}}
{{- $top := index . 0 -}}
{{- $set := index . 1 -}}
{{- $full := include "zabra.fullname" $top -}}
{{- $namespace := include "zabra.namespace" $top -}}
{{- $headless := printf "%s-headless" $full -}}
{{- $ours := dict -}}
{{- $running := dict -}}
{{- $own := include "zabra.voters" $top | fromYaml -}}
{{- $checked := list "template" "volumeClaimTemplates" "selector" -}}
{{- include "zabra.flattenObject" (list $ours "StatefulSet" $own $checked) -}}
{{- include "zabra.flattenObject" (list $running "StatefulSet" $set $checked) -}}
{{- include "zabra.flattenPod" (list $running $set.spec.template) -}}
{{- include "zabra.flattenService" (list $ours "Service" (include "zabra.clientService" $top | fromYaml)) -}}
{{- include "zabra.flattenService" (list $running "Service" (lookup "v1" "Service" $namespace $full)) -}}
{{- include "zabra.flattenService" (list $ours "headless" (include "zabra.headlessService" $top | fromYaml)) -}}
{{- include "zabra.flattenService" (list $running "headless" (lookup "v1" "Service" $namespace $headless)) -}}
{{- include "zabra.flattenObject" (list $ours "PodDisruptionBudget" (include "zabra.disruptionBudget" $top | fromYaml) list) -}}
{{- include "zabra.flattenObject" (list $running "PodDisruptionBudget" (lookup "policy/v1" "PodDisruptionBudget" $namespace $full) (list "selector")) -}}
{{- include "zabra.flatten" (list $ours "ServiceAccount.annotations" ($top.Values.serviceAccount | default dict).annotations) -}}
{{- include "zabra.flatten" (list $ours "ServiceAccount.labels" (include "zabra.labels" $top | fromYaml)) -}}
{{- include "zabra.flattenObject" (list $running "ServiceAccount" (lookup "v1" "ServiceAccount" $namespace $full) list) -}}
{{- include "zabra.comparePolicy" (list $top $running $ours) -}}
{{- include "zabra.compareMonitoring" (list $top $running $ours) -}}
{{- include "zabra.refuseDifferences" (list $top $running $ours) -}}
{{- end -}}

{{/* List of the root and both dictionaries. The rules of the two policies have other forms, so their meanings are compared. */}}
{{- define "zabra.comparePolicy" -}}
{{- $top := index . 0 -}}
{{- $running := index . 1 -}}
{{- $ours := index . 2 -}}
{{- $own := $top.Values.networkPolicy -}}
{{- with lookup "networking.k8s.io/v1" "NetworkPolicy" (include "zabra.namespace" $top) (include "zabra.fullname" $top) -}}
{{- $policy := dict "enabled" true "clientsFrom" "nobody" "egress" .spec.egress "extraIngress" list -}}
{{- if and (has "Egress" (.spec.policyTypes | default list)) (not .spec.egress) -}}
{{- $_ := set $policy "egress" "nothing" -}}
{{- end -}}
{{- range .spec.ingress -}}
{{- $ports := list -}}
{{- range .ports -}}
{{- $ports = append $ports (toString .port) -}}
{{- end -}}
{{- if and (eq (toString $policy.clientsFrom) "nobody") (or (not $ports) (has "2181" $ports)) -}}
{{- $_ := set $policy "clientsFrom" (.from | default "everybody") -}}
{{- /* Without metricsFrom, the chart would open a port of these pods to all pods. */ -}}
{{- if or (gt (len $ports) 1) (and $top.Values.metrics.enabled (not $own.metricsFrom)) -}}
{{- $_ := set $policy "metricsFrom" .from -}}
{{- end -}}
{{- else if not (and (eq (join "," $ports) "2888,3888") (eq (len (.from | default list)) 1)) -}}
{{- $_ := set $policy "extraIngress" (append $policy.extraIngress .) -}}
{{- end -}}
{{- end -}}
{{- include "zabra.flatten" (list $running "networkPolicy" $policy) -}}
{{- else -}}
{{- if $own.enabled -}}
{{- $_ := set $running "networkPolicy.clientsFrom" (toJson "everybody") -}}
{{- end -}}
{{- end -}}
{{- include "zabra.flatten" (list $ours "networkPolicy" $own) -}}
{{- /* Without clientsFrom, the chart's policy admits all pods, but no address outside the cluster. */ -}}
{{- if or (and (not $own.clientsFrom) (eq $top.Values.service.type "ClusterIP")) (contains "\"0.0.0.0/0\"" (toJson $own.clientsFrom)) -}}
{{- $_ := set $ours "networkPolicy.clientsFrom" (toJson "everybody") -}}
{{- end -}}
{{- end -}}

{{/* List of the root and both dictionaries. Helm deletes these objects of Bitnami's chart. */}}
{{- define "zabra.compareMonitoring" -}}
{{- $top := index . 0 -}}
{{- $running := index . 1 -}}
{{- $full := include "zabra.fullname" $top -}}
{{- $namespace := include "zabra.namespace" $top -}}
{{- $metrics := $top.Values.metrics -}}
{{- $scraped := and $metrics.enabled $metrics.podMonitor.enabled -}}
{{- $service := printf "%s-metrics" $full -}}
{{- if lookup "v1" "Service" $namespace $service -}}
{{- /* The chart serves metrics at another port, so the old port and its variables go with the Service. */ -}}
{{- range $path, $_ := $running -}}
{{- if regexMatch "^env\\.ZOO_(ENABLE_PROMETHEUS_METRICS|PROMETHEUS_METRICS_PORT_NUMBER)\\.|^pod\\.containers\\.zabra\\.ports\\.metrics\\." $path -}}
{{- $_ := unset $running $path -}}
{{- end -}}
{{- end -}}
{{- if not $scraped -}}
{{- $_ := set $running "metricsService" (toJson $service) -}}
{{- end -}}
{{- end -}}
{{- if $top.Capabilities.APIVersions.Has "monitoring.coreos.com/v1/PrometheusRule" -}}
{{- if lookup "monitoring.coreos.com/v1" "PrometheusRule" $namespace $full -}}
{{- $_ := set $running "PrometheusRule" (toJson $full) -}}
{{- end -}}
{{- end -}}
{{- end -}}

{{/* List of the root and a pod of the operator. Its client Service stays as it is. */}}
{{- define "zabra.comparePravega" -}}
{{- $top := index . 0 -}}
{{- $pod := index . 1 -}}
{{- $running := dict -}}
{{- $name := printf "%s-configmap" (include "zabra.fullname" $top) -}}
{{- $config := lookup "v1" "ConfigMap" (include "zabra.namespace" $top) $name -}}
{{- include "zabra.flattenConfig" (list $running (dig "data" "zoo.cfg" "" $config)) -}}
{{- include "zabra.flattenPod" (list $running $pod) -}}
{{- $full := include "zabra.fullname" $top -}}
{{- $namespace := include "zabra.namespace" $top -}}
{{- $headless := lookup "v1" "Service" $namespace (printf "%s-headless" $full) -}}
{{- include "zabra.flatten" (list $running "headless.annotations" (dig "metadata" "annotations" dict $headless)) -}}
{{- $ours := dict -}}
{{- include "zabra.flattenObject" (list $ours "PodDisruptionBudget" (include "zabra.disruptionBudget" $top | fromYaml) list) -}}
{{- $budget := lookup "policy/v1" "PodDisruptionBudget" $namespace $full -}}
{{- include "zabra.flatten" (list $running "PodDisruptionBudget" (omit ($budget.spec | default dict) "selector")) -}}
{{- range $label, $_ := include "zabra.selector" $top | fromYaml -}}
{{- $_ := unset $running (printf "pod.labels.%s" $label) -}}
{{- end -}}
{{- include "zabra.refuseDifferences" (list $top $running $ours) -}}
{{- end -}}

{{/* List of the root, the running ensemble's dictionary, and the chart's without its pod. */}}
{{- define "zabra.refuseDifferences" -}}
{{- $top := index . 0 -}}
{{- $running := index . 1 -}}
{{- $ours := index . 2 -}}
{{- include "zabra.flattenFlags" (list $ours ($top.Values.jvmFlags | default list)) -}}
{{- include "zabra.flattenConfig" (list $ours (include "zabra.config" $top)) -}}
{{- include "zabra.flattenPod" (list $ours (include "zabra.voters" $top | fromYaml).spec.template) -}}
{{- /* Kubernetes mounts the token by default, and a sidecar may need it. */ -}}
{{- if and (or $top.Values.sidecars $top.Values.initContainers) (not (hasKey $running "pod.automountServiceAccountToken")) -}}
{{- $_ := set $running "pod.automountServiceAccountToken" "true" -}}
{{- end -}}
{{- $harmless := printf "^(%s)" (regexFindAll "(?m)^[^#\\s].*$" ($top.Files.Get "files/harmless-differences.txt") -1 | join "|") -}}
{{- $found := dict -}}
{{- range $path, $value := $running -}}
{{- if and (ne $value (get $ours $path)) (not (regexMatch $harmless (printf "%s=%s" $path $value))) -}}
{{- $secret := or (hasPrefix "env." $path) (regexMatch "(?i)pass|secret|digest|token|\\.env\\." $path) -}}
{{- $_ := set $found $path (ternary "set" (abbrev 2000 $value) $secret) -}}
{{- end -}}
{{- end -}}
{{- include "zabra.compareAmounts" (list $top $running $found) -}}
{{- include "zabra.compareNodes" (list $top $found) -}}
{{- include "zabra.compareLogin" (list $running $ours $found) -}}
{{- $lines := list -}}
{{- range $path, $value := $found -}}
{{- $accepted := false -}}
{{- range ($top.Values.adoption | default dict).accept -}}
{{- $accepted = or $accepted (eq $path .) (hasPrefix (printf "%s." .) $path) -}}
{{- end -}}
{{- if not $accepted -}}
{{- $everybody := ternary " For everybody, write [{namespaceSelector: {}}, {ipBlock: {cidr: 0.0.0.0/0}}]." "" (eq (toString $value) "\"everybody\"") -}}
{{- $lines = append $lines (printf "  %s is %s. %s%s" $path $value (include "zabra.valueFor" $path) $everybody) -}}
{{- end -}}
{{- end -}}
{{- if $lines -}}
{{- fail (printf "adoption: these values would drop or change settings of the running ensemble. Nothing was changed.\n%s\nKeep each setting. To drop one, add its name to the list adoption.accept. Or keep the old chart, and change only its image: docs/adoption.md" (join "\n" $lines)) -}}
{{- end -}}
{{- end -}}

{{/* List of both dictionaries and the differences. With ZOO_ENABLE_AUTH, only Bitnami's later images require a login. */}}
{{- define "zabra.compareLogin" -}}
{{- $ours := index . 1 -}}
{{- $required := has (toJson "true") (list (get $ours "config.sessionRequireClientSASLAuth") (get $ours "config.enforce.auth.enabled")) -}}
{{- if and (regexMatch "(?i)^\"(yes|true|1)\"$" (get (index . 0) "env.ZOO_ENABLE_AUTH.value")) (not $required) -}}
{{- $_ := set (index . 2) "requiredLogin" "on in Bitnami's later images" -}}
{{- end -}}
{{- end -}}

{{/* List of the root and the differences. A server that shares its node could find no node of its own. */}}
{{- define "zabra.compareNodes" -}}
{{- $top := index . 0 -}}
{{- $found := index . 1 -}}
{{- if eq $top.Values.antiAffinity "hard" -}}
{{- $nodes := list -}}
{{- range $number := until (int $top.Values.replicas) -}}
{{- $name := printf "%s-%d" (include "zabra.fullname" $top) $number -}}
{{- $pod := lookup "v1" "Pod" (include "zabra.namespace" $top) $name -}}
{{- with dig "spec" "nodeName" "" $pod -}}
{{- if has . $nodes -}}
{{- $_ := set $found "sharedNode" (toJson .) -}}
{{- end -}}
{{- $nodes = append $nodes . -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- end -}}

{{/* List of the root, the running ensemble's dictionary, and the differences. More heap or CPU than before is no difference. */}}
{{- define "zabra.compareAmounts" -}}
{{- $values := (index . 0).Values -}}
{{- $running := index . 1 -}}
{{- $found := index . 2 -}}
{{- $heap := 0 -}}
{{- range $path, $value := $running -}}
{{- if regexMatch "^env\\.(ZOO_HEAP_SIZE|ZK_SERVER_HEAP)\\.value$" $path -}}
{{- $heap = max $heap (include "zabra.bytes" (printf "%sMi" (trimAll "\"" $value))) -}}
{{- else if regexMatch "^jvmFlags\\.-Xmx[0-9]+[kKmMgGtT]?$" $path -}}
{{- $heap = max $heap (include "zabra.bytes" (regexReplaceAll "([KMGT])" (trimPrefix "jvmFlags.-Xmx" $path | upper) "${1}i")) -}}
{{- end -}}
{{- end -}}
{{- with get $running "pod.containers.zabra.resources.limits.memory" -}}
{{- $heap = min $heap (include "zabra.bytes" (trimAll "\"" .)) -}}
{{- end -}}
{{- $own := div (mul (include "zabra.bytes" $values.resources.limits.memory) $values.heap.percent) 100 -}}
{{- if lt (int64 $own) (int64 $heap) -}}
{{- $_ := set $found "heap" (printf "%d MiB, and would be %d MiB" (div $heap 1048576) (div $own 1048576)) -}}
{{- end -}}
{{- $cpu := trimAll "\"" (get $running "pod.containers.zabra.resources.requests.cpu" | default "0") -}}
{{- if lt (include "zabra.amount" (dig "requests" "cpu" 0 $values.resources) | float64) (include "zabra.amount" $cpu | float64) -}}
{{- $_ := set $found "cpu" $cpu -}}
{{- end -}}
{{- end -}}

{{/* The advice for the path of a difference. */}}
{{- define "zabra.valueFor" -}}
{{- $path := . -}}
{{- $values := dict
    "^Service\\.(type|annotations|loadBalancerIP|loadBalancerSourceRanges|externalTrafficPolicy)\\b.*" "service.${1}"
    "^Service\\.ports\\.client\\.port$" "service.ports.client"
    "^Service\\.ports\\.client\\.nodePort$" "service.nodePorts.client"
    "^networkPolicy\\.(enabled|clientsFrom|metricsFrom|egress)$" "networkPolicy.${1}"
    "^PodDisruptionBudget\\.maxUnavailable$" "disruptionBudget.enabled, which allows 1"
    "^ServiceAccount\\.annotations\\..*" "serviceAccount.annotations"
    "^metricsService$" "metrics.podMonitor.enabled"
    "^config\\..*" "config"
    "^config\\..*(?i:password|superDigest)$" "this key from a Secret, as in docs/chart.md, \"Passwords\", and accept it"
    "^jvmFlags\\..*" "jvmFlags"
    "^env\\.(ZOO_|ZK_).*" "config, with the key that this variable stands for, and accept the variable"
    "^heap$" "resources.limits.memory"
    "^requiredLogin$" "auth.required, or accept it to admit clients without a login"
    "^sharedNode$" "antiAffinity to soft, or accept it if each server can get a node of its own"
    "^pod\\.automountServiceAccountToken$" "extraVolumes to a projected token for the containers that need one, and accept it"
    "^cpu$" "resources.requests.cpu"
    "^pod\\.labels\\..*" "podLabels"
    "^pod\\.annotations\\..*" "podAnnotations"
    "^pod\\.(nodeSelector|tolerations|priorityClassName|initContainers)\\b.*" "${1}"
    "^pod\\.imagePullSecrets$" "image.pullSecrets"
    "^pod\\.securityContext\\.(runAsUser|runAsGroup|fsGroup)$" "user"
    "^pod\\.affinity\\.podAntiAffinity\\..*" "antiAffinity"
    "^pod\\.volumes\\..*" "extraVolumes"
    "^pod\\.containers\\.zabra\\.volumeMounts\\..*" "extraVolumeMounts"
    "^pod\\.containers\\.zabra\\.envFrom$" "extraEnvFrom, but move its variables ZOO_... to config" -}}
{{- $advice := "The chart has no value for this." -}}
{{- if hasPrefix "env." $path -}}
{{- $advice = "Set extraEnv." -}}
{{- else if and (hasPrefix "pod.containers." $path) (not (hasPrefix "pod.containers.zabra." $path)) -}}
{{- $advice = "Set sidecars." -}}
{{- end -}}
{{- range $pattern, $value := $values -}}
{{- if regexMatch $pattern $path -}}
{{- $advice = printf "Set %s." (regexReplaceAll $pattern $path $value) -}}
{{- end -}}
{{- end -}}
{{- $advice -}}
{{- end -}}
