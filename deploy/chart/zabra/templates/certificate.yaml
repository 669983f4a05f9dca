{{- $tls := include "zabra.tls" . | fromYaml -}}
{{- if $tls.certManager.issuer -}}
{{- $full := include "zabra.fullname" . -}}
{{- $pods := list -}}
{{- range $i := until (int .Values.replicas) -}}
{{- $pods = append $pods (printf "%s-%d.%s-headless" $full $i $full) -}}
{{- end -}}
{{- range $i := until (int .Values.observers.replicas) -}}
{{- $pods = append $pods (printf "%s-observer-%d.%s-headless" $full $i $full) -}}
{{- end -}}
{{- $namespace := include "zabra.namespace" . -}}
# One certificate for all servers; each is a client of the others, too.
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: {{ $full }}
  {{- include "zabra.namespaceField" . }}
  labels:
    {{- include "zabra.labels" . | nindent 4 }}
spec:
  secretName: {{ include "zabra.tlsSecret" . }}
  issuerRef:
    name: {{ $tls.certManager.issuer }}
    kind: {{ $tls.certManager.kind }}
    {{- with $tls.certManager.group }}
    group: {{ . }}
    {{- end }}
  commonName: {{ $full }}
  privateKey:
    algorithm: ECDSA
    rotationPolicy: Always
  usages:
    - digital signature
    - server auth
    - client auth
  ipAddresses:
    - 127.0.0.1
  dnsNames:
    - localhost
    {{- range $pods }}
    - {{ . }}
    {{- end }}
    {{- range $service := list $full (printf "%s-headless" $full) (printf "*.%s-headless" $full) }}
    - {{ $service | quote }}
    {{- range list "" ".svc" ".svc.cluster.local" }}
    - {{ printf "%s.%s%s" $service $namespace . | quote }}
    {{- end }}
    {{- end }}
{{- end }}
