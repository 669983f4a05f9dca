{{/* Who made the volumes: zabra, bitnami or pravega. Released charts have no such value. */}}
{{- define "zabra.layout" -}}
{{- .Values.layout | default "zabra" -}}
{{- end -}}

{{/* Kubernetes does not change the selector of a StatefulSet, so an adopted one keeps Bitnami's. */}}
{{- define "zabra.voterComponent" -}}
{{- ternary "zookeeper" "server" (eq (include "zabra.layout" .) "bitnami") -}}
{{- end -}}

{{/* The data is at /data in every layout, so that all commands stay the same. */}}
{{- define "zabra.dataMount" -}}
- name: data
  mountPath: /data
  {{- if eq (include "zabra.layout" .) "bitnami" }}
  subPath: data
  {{- end }}
{{- end -}}

{{/* Not empty if this pod, or template of pods, is from this chart. */}}
{{- define "zabra.runsZabra" -}}
{{- range .spec.containers -}}
{{- if eq .name "zabra" -}}true{{- end -}}
{{- end -}}
{{- end -}}

{{/* Refuses values with which the servers would miss their data. Without a cluster, lookup finds nothing. */}}
{{- define "zabra.checkLayout" -}}
{{- $full := include "zabra.fullname" . -}}
{{- $namespace := include "zabra.namespace" . -}}
{{- $layout := include "zabra.layout" . -}}
{{- $selector := set (include "zabra.selector" . | fromYaml) "app.kubernetes.io/component" (include "zabra.voterComponent" .) -}}
{{- $set := lookup "apps/v1" "StatefulSet" $namespace $full -}}
{{- if and (ne $layout "zabra") (not .Values.storage.persistent) -}}
{{- fail (printf "storage.persistent: must be true, because the layout %s adopts volumes" $layout) -}}
{{- end -}}
{{- if eq $layout "pravega" -}}
{{- /* First, so that a dry run shows the differences while the operator still has its pods. */ -}}
{{- range (lookup "v1" "Pod" $namespace "").items -}}
{{- if and (regexMatch (printf "^%s-[0-9]+$" $full) .metadata.name) (not (include "zabra.runsZabra" .)) (not (and $set (include "zabra.runsZabra" $set.spec.template))) -}}
{{- include "zabra.comparePravega" (list $ .) -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- if $set -}}
{{- if ne (toJson $set.spec.selector.matchLabels) (toJson $selector) -}}
{{- fail (printf "layout, nameOverride: the StatefulSet %s selects %s, but these values select %s. Set them so that both agree, or follow docs/adoption.md" $full (toJson $set.spec.selector.matchLabels) (toJson $selector)) -}}
{{- end -}}
{{- if not (include "zabra.runsZabra" $set.spec.template) -}}
{{- include "zabra.checkBitnami" (list . $set) -}}
{{- end -}}
{{- else -}}
{{- include "zabra.checkRename" . -}}
{{- include "zabra.checkDeletedSet" . -}}
{{- include "zabra.checkOtherNamespace" . -}}
{{- include "zabra.checkClaim" . -}}
{{- if eq $layout "pravega" -}}
{{- include "zabra.checkPravega" (list . $selector) -}}
{{- end -}}
{{- end -}}
{{- end -}}

{{/* Helm would delete the StatefulSet that this release has under another name, and start an empty ensemble. */}}
{{- define "zabra.checkRename" -}}
{{- if .Release.IsUpgrade -}}
{{- $sets := list -}}
{{- range $namespace := uniq (list .Release.Namespace (include "zabra.namespace" .)) -}}
{{- $sets = concat $sets ((lookup "apps/v1" "StatefulSet" $namespace "").items | default list) -}}
{{- end -}}
{{- $subchart := contains "/charts/" .Template.BasePath -}}
{{- range $sets -}}
{{- $namespace := .metadata.namespace | default $.Release.Namespace -}}
{{- $place := ternary "" (printf ",namespaceOverride=%s" $namespace) (eq $namespace (include "zabra.namespace" $)) -}}
{{- $labels := .metadata.labels | default dict -}}
{{- $chart := regexReplaceAll "-[0-9]+\\..*" (get $labels "helm.sh/chart") "" -}}
{{- $inRelease := eq (get $labels "app.kubernetes.io/instance") $.Release.Name -}}
{{- $component := get $labels "app.kubernetes.io/component" -}}
{{- if and $inRelease (or (eq $chart "zookeeper") (eq $component "zookeeper")) (not (include "zabra.runsZabra" .spec.template)) -}}
{{- if not (has .metadata.name (($.Values.adoption | default dict).accept | default list)) -}}
{{- $keep := ternary "Keep the old chart, and change only its image: docs/images.md" (printf "To adopt it, set fullnameOverride=%s%s and follow docs/adoption.md" .metadata.name $place) (gt (len .metadata.name) 45) -}}
{{- $other := ternary (printf ". Only if another subchart keeps %s, add that name to adoption.accept. Otherwise Helm would delete it" .metadata.name) "" $subchart -}}
{{- fail (printf "nameOverride: this release has the ensemble %s, but these values start an empty one, %s/%s. %s%s" .metadata.name (include "zabra.namespace" $) (include "zabra.fullname" $) $keep $other) -}}
{{- end -}}
{{- else if and $inRelease (has $chart (list "zabra" $.Chart.Name)) (ne $component "observer") (not (and $subchart $.Values.fullnameOverride)) -}}
{{- $other := ternary ". A second subchart in the same release needs its own fullnameOverride" "" $subchart -}}
{{- fail (printf "nameOverride: this release has the ensemble %s, but these values start an empty one, %s/%s. Keep all earlier values, also nameOverride=%s and fullnameOverride=%s%s, or follow docs/adoption.md%s" .metadata.name (include "zabra.namespace" $) (include "zabra.fullname" $) (get $labels "app.kubernetes.io/name") .metadata.name $place $other) -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- end -}}

{{/* All comparisons begin at Bitnami's StatefulSet. Without it, Helm would replace the Services and the policy unchecked. */}}
{{- define "zabra.checkDeletedSet" -}}
{{- if .Release.IsUpgrade -}}
{{- $namespace := include "zabra.namespace" . -}}
{{- range (lookup "v1" "Service" $namespace "").items -}}
{{- $inRelease := eq (dig "metadata" "annotations" "meta.helm.sh/release-name" "" .) $.Release.Name -}}
{{- $bitnami := eq (dig "metadata" "labels" "app.kubernetes.io/component" "" .) "zookeeper" -}}
{{- $name := .metadata.name -}}
{{- if and $inRelease $bitnami (hasSuffix "-headless" $name) (not (lookup "apps/v1" "StatefulSet" $namespace (trimSuffix "-headless" $name))) -}}
{{- fail (printf "adoption: this release has the Service %s of Bitnami's chart, but not its StatefulSet, so the chart cannot compare their settings. Create the StatefulSet again with \"helm rollback %s REVISION\", with the last revision of Bitnami's chart, and then repeat this upgrade" $name $.Release.Name) -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- end -}}

{{/* The chart may not list other namespaces. But a deployed release without a Service or a claim in this one has its ensemble elsewhere. */}}
{{- define "zabra.checkOtherNamespace" -}}
{{- if and .Release.IsUpgrade (or (not (contains "/charts/" .Template.BasePath)) (eq (include "zabra.layout" .) "bitnami")) -}}
{{- $namespace := include "zabra.namespace" . -}}
{{- $claim := printf "data-%s-0" (include "zabra.fullname" .) -}}
{{- $here := lookup "v1" "PersistentVolumeClaim" $namespace $claim -}}
{{- range (lookup "v1" "Service" $namespace "").items -}}
{{- $here = or $here (eq (dig "metadata" "annotations" "meta.helm.sh/release-name" "" .) $.Release.Name) -}}
{{- end -}}
{{- if not $here -}}
{{- $name := printf "sh.helm.release.v1.%s.v%d" .Release.Name (sub .Release.Revision 1) -}}
{{- $previous := lookup "v1" "Secret" .Release.Namespace $name -}}
{{- if eq (dig "metadata" "labels" "status" "" $previous) "deployed" -}}
{{- fail (printf "namespaceOverride: this release has no ensemble in the namespace %s, so these values would start an empty one, and delete the running one. Keep the namespaceOverride that \"helm get values %s\" shows. If you have deleted the ensemble on purpose, run \"helm rollback\" to its last revision first" $namespace .Release.Name) -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- end -}}

{{/* A claim keeps the selector of the StatefulSet that made it as its labels. */}}
{{- define "zabra.checkClaim" -}}
{{- $name := printf "data-%s-0" (include "zabra.fullname" .) -}}
{{- $claim := lookup "v1" "PersistentVolumeClaim" (include "zabra.namespace" .) $name -}}
{{- $component := dig "metadata" "labels" "app.kubernetes.io/component" "" $claim -}}
{{- $layout := get (dict "zookeeper" "bitnami" "server" "zabra") $component -}}
{{- if and $layout (ne $component (include "zabra.voterComponent" .)) -}}
{{- fail (printf "layout: the servers would not find the data of the claim %s. Set layout=%s" $name $layout) -}}
{{- end -}}
{{- end -}}

{{/* List of the root and Bitnami's StatefulSet. */}}
{{- define "zabra.checkBitnami" -}}
{{- $top := index . 0 -}}
{{- $spec := (index . 1).spec -}}
{{- $env := dict -}}
{{- range (first $spec.template.spec.containers).env -}}
{{- $_ := set $env .name (.value | default "") -}}
{{- end -}}
{{- $claims := list -}}
{{- range $spec.volumeClaimTemplates -}}
{{- $claims = append $claims .metadata.name -}}
{{- end -}}
{{- $claim := first ($spec.volumeClaimTemplates | default (list dict)) -}}
{{- $claimSpec := omit ($claim.spec | default dict) "resources" "storageClassName" -}}
{{- $usualClaim := dict "accessModes" (list "ReadWriteOnce") "volumeMode" "Filesystem" -}}
{{- $headless := printf "%s-headless" (include "zabra.fullname" $top) -}}
{{- $servers := compact (regexSplit "[ ,]+" (get $env "ZOO_SERVERS") -1) -}}
{{- $ownServers := regexFindAll (printf "%s-[0-9]+\\.%s\\.[^ ,:]*:2888:3888::" (include "zabra.fullname" $top) $headless) (get $env "ZOO_SERVERS") -1 -}}
{{- $on := list "yes" "true" -}}
{{- $unsupported := dict
    "its own zoo.cfg" (contains "/zoo.cfg" (toJson (first $spec.template.spec.containers).volumeMounts))
    "a dataLogDir" (get $env "ZOO_DATA_LOG_DIR")
    "another volume than the claim template \"data\"" (ne (join "," $claims) "data")
    "labels on its claims" (dig "metadata" "labels" dict $claim)
    "an empty storage class" (eq (dig "spec" "storageClassName" "none" $claim) "")
    "a selector, a data source or other access modes in its claims" (ne (toJson (merge $claimSpec $usualClaim)) (toJson $usualClaim))
    "another name for its headless Service" (ne $spec.serviceName $headless)
    "its own list of servers, or other ports between them" (or (ne (len $servers) (len $ownServers)) (gt (len $servers) (int $spec.replicas)))
    "another minServerId than 1" (not (has (regexFind "::[0-9]+" (get $env "ZOO_SERVERS")) (list "" "::1")))
    "another client port than 2181" (not (has (get $env "ZOO_PORT_NUMBER") (list "" "2181")))
    "another podManagementPolicy than Parallel" (ne $spec.podManagementPolicy "Parallel")
    "TLS" (or (has (get $env "ZOO_TLS_CLIENT_ENABLE") $on) (has (get $env "ZOO_TLS_QUORUM_ENABLE") $on)) -}}
{{- range $what, $found := $unsupported -}}
{{- if $found -}}
{{- fail (printf "layout: this chart cannot adopt a release with %s. Keep Bitnami's chart, and change only its image: docs/images.md" $what) -}}
{{- end -}}
{{- end -}}
{{- if and (has (get $env "ZOO_ENABLE_AUTH") $on) (not (include "zabra.hasLogins" $top)) -}}
{{- fail "auth.usersSecret: the release has users with passwords. Put them into a new Secret: docs/chart.md, \"Passwords\"" -}}
{{- end -}}
{{- $config := include "zabra.config" $top -}}
{{- $quorumLogin := and (contains "\nquorum.auth.learnerRequireSasl=true" $config) (contains "\nquorum.auth.serverRequireSasl=true" $config) -}}
{{- if and (has (get $env "ZOO_ENABLE_QUORUM_AUTH") $on) (not $quorumLogin) -}}
{{- fail "auth.jaasSecret: the servers of the release log in to each other. Give the new ones the same logins, and require them on both sides: docs/chart.md, \"Kerberos and your own JAAS file\"" -}}
{{- end -}}
{{- if ne (int $spec.replicas) (int $top.Values.replicas) -}}
{{- fail (printf "replicas: the ensemble that you adopt has %d servers. Set this number, and scale afterwards" (int $spec.replicas)) -}}
{{- end -}}
{{- include "zabra.checkJoin" (list $top (has (get $env "ZOO_RECONFIG_ENABLED") $on)) -}}
{{- include "zabra.checkStorage" (list $top (include "zabra.fullname" $top)) -}}
{{- include "zabra.compareBitnami" . -}}
{{- end -}}

{{/* The new StatefulSet takes the operator's pods only if they have its labels. List of the root and the selector. */}}
{{- define "zabra.checkPravega" -}}
{{- $top := index . 0 -}}
{{- $selector := index . 1 -}}
{{- $full := include "zabra.fullname" $top -}}
{{- $atLeast := 0 -}}
{{- range $pod := (lookup "v1" "Pod" (include "zabra.namespace" $top) "").items -}}
{{- if and (regexMatch (printf "^%s-[0-9]+$" $full) $pod.metadata.name) (not (include "zabra.runsZabra" $pod)) -}}
{{- $atLeast = max $atLeast (regexFind "[0-9]+$" $pod.metadata.name | atoi | add1) -}}
{{- range $label, $value := $selector -}}
{{- if ne (dig "metadata" "labels" $label "" $pod) $value -}}
{{- fail (printf "layout: give the pod %s the label %s=%s first: docs/adoption.md" $pod.metadata.name $label $value) -}}
{{- end -}}
{{- end -}}
{{- if not (contains (printf "\"claimName\":\"data-%s\"" $pod.metadata.name) (toJson $pod.spec.volumes)) -}}
{{- fail (printf "layout: the pod %s has no claim to adopt. Keep the operator, and change only its image: docs/images.md" $pod.metadata.name) -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- if $atLeast -}}
{{- /* Nothing replaces a lost pod at this step, so the pods do not tell the size of the ensemble. */ -}}
{{- $replicas := int $top.Values.replicas -}}
{{- $lastClaim := printf "data-%s-%d" $full (sub $replicas 1) -}}
{{- if or (lt $replicas (int $atLeast)) (not (lookup "v1" "PersistentVolumeClaim" (include "zabra.namespace" $top) $lastClaim)) -}}
{{- fail "replicas: does not fit the pods and claims. Take spec.replicas of the saved ZookeeperCluster, and scale afterwards" -}}
{{- end -}}
{{- include "zabra.checkJoin" (list $top true) -}}
{{- end -}}
{{- end -}}

{{/* The new servers must form one ensemble with ZooKeeper's. List of the root and their reconfigEnabled. */}}
{{- define "zabra.checkJoin" -}}
{{- $top := index . 0 -}}
{{- if ne (index . 1) (contains "\nreconfigEnabled=true" (include "zabra.config" $top)) -}}
{{- fail (printf "scaling: set it to %t, as reconfigEnabled of the ensemble that you adopt. Servers that differ in this can lose their quorum" (index . 1)) -}}
{{- end -}}
{{- if or (include "zabra.scheme" $top) (int $top.Values.observers.replicas) -}}
{{- fail "tls, observers: adopt the ensemble without them, and add them when all pods run Zabra" -}}
{{- end -}}
{{- end -}}
