apiVersion: v2
name: zabra
description: A coordination server that replaces Apache ZooKeeper
type: application
version: 0.10.0
appVersion: 0.10.0
kubeVersion: ">=1.20.0-0"
keywords: [zookeeper, coordination, consensus]
annotations:
  artifacthub.io/license: Apache-2.0
