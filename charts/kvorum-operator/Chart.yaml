apiVersion: v2
name: kvorum-operator
description: The Kubernetes operator for Kvorum, a sharded, replicated key-value store
type: application
version: 0.5.0
appVersion: 0.5.0
kubeVersion: ">=1.30.0-0"
keywords: [key-value, store, database, operator, redis]
annotations:
  # Where the images of this release are. `kvorum release --registry` writes its argument here.
  kvorum.dev/registry: kvorum
