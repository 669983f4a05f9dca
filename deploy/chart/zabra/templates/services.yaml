# Names for each pod, ready or not: servers must find each other before any of them is ready.
apiVersion: v1
kind: Service
metadata:
  name: {{ include "zabra.fullname" . }}-headless
  {{- include "zabra.namespaceField" . }}
  labels:
    {{- include "zabra.labels" . | nindent 4 }}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    {{- include "zabra.selector" . | nindent 4 }}
  ports:
    - name: client
      port: 2181
      targetPort: client
      protocol: TCP
    - name: quorum
      port: 2888
      targetPort: quorum
      protocol: TCP
    - name: election
      port: 3888
      targetPort: election
      protocol: TCP
---
# For clients: servers that serve.
apiVersion: v1
kind: Service
metadata:
  name: {{ include "zabra.fullname" . }}
  {{- include "zabra.namespaceField" . }}
  labels:
    {{- include "zabra.labels" . | nindent 4 }}
  {{- with .Values.service.annotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  type: {{ .Values.service.type }}
  selector:
    {{- include "zabra.selector" . | nindent 4 }}
  ports:
    - name: client
      port: 2181
      targetPort: client
      protocol: TCP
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
