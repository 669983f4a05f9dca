# Made by ../../generate from the chart.
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: zabra
  labels:
    app.kubernetes.io/name: zabra
    app.kubernetes.io/instance: zabra
    app.kubernetes.io/version: "0.10.0"
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: zabra
      app.kubernetes.io/instance: zabra
  policyTypes:
    - Ingress
  ingress:
    - from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: zabra
              app.kubernetes.io/instance: zabra
      ports:
        - port: quorum
          protocol: TCP
        - port: election
          protocol: TCP
        - port: health
          protocol: TCP
    - from:
        - namespaceSelector: {}
      ports:
        - port: client
          protocol: TCP
    - from:
        - namespaceSelector: {}
      ports:
        - port: metrics
          protocol: TCP
