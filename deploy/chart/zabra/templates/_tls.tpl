{{/* The values of tls with their defaults. After an upgrade with --reuse-values from an older chart, they may be missing. */}}
{{- define "zabra.tls" -}}
{{- $defaults := dict "secret" "" "mode" "require" "certManager" (dict "issuer" "" "kind" "Issuer") -}}
{{- mergeOverwrite $defaults (.Values.tls | default dict) | toYaml -}}
{{- end -}}

{{/* Name of the Secret with tls.crt, tls.key and ca.crt; empty without TLS. */}}
{{- define "zabra.tlsSecret" -}}
{{- $tls := include "zabra.tls" . | fromYaml -}}
{{- if $tls.secret -}}
{{- $tls.secret -}}
{{- else if $tls.certManager.issuer -}}
{{- include "zabra.fullname" . }}-tls
{{- end -}}
{{- end -}}

{{/* How pages are asked for: HTTPS, or empty for plain text, which is the rule as long as some servers may have no certificate. */}}
{{- define "zabra.scheme" -}}
{{- $tls := include "zabra.tls" . | fromYaml -}}
{{- if and (include "zabra.tlsSecret" .) (ne $tls.mode "allow") -}}HTTPS{{- end -}}
{{- end -}}

{{/* Keys of zoo.cfg: what a server takes, and what it speaks when it connects to another. */}}
{{- define "zabra.tlsConfig" -}}
{{- $tls := include "zabra.tls" . | fromYaml -}}
{{- if include "zabra.tlsSecret" . }}
tls.certificate=/tls/tls.crt
tls.key=/tls/tls.key
tls.authority=/tls/ca.crt
{{- if ne $tls.mode "require" }}
client.portUnification=true
portUnification=true
{{- end }}
{{- if eq $tls.mode "allow" }}
sslQuorum=false
{{- end }}
{{- end }}
{{- end -}}

{{/* Which step of the way from plain text to TLS a zoo.cfg stands for: 0 to 3. */}}
{{- define "zabra.tlsStep" -}}
{{- if not (contains "\ntls.certificate=" .) -}}0
{{- else if contains "\nsslQuorum=false" . -}}1
{{- else if contains "\nportUnification=true" . -}}2
{{- else -}}3
{{- end -}}
{{- end -}}
