# Names for each pod, ready or not: servers must find each other before any of them is ready.
{{ include "zabra.headlessService" . }}
---
# For clients: servers that serve.
{{ include "zabra.clientService" . }}
{{- if include "zabra.hasConsoleService" . }}
---
# For an ingress. It is separate, because the Service for clients may be a load balancer.
apiVersion: v1
kind: Service
metadata:
  name: {{ include "zabra.fullname" . }}-console
  {{- include "zabra.namespaceField" . }}
  labels:
    {{- include "zabra.labels" . | nindent 4 }}
spec:
  selector:
    {{- include "zabra.selector" . | nindent 4 }}
  ports:
    - name: console
      port: 8181
      targetPort: console
      protocol: TCP
{{- end }}
