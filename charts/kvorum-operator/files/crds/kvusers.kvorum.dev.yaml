# Made from the Java types of crds; change those, then run dev.kvorum.crds.CrdYaml.
apiVersion: "apiextensions.k8s.io/v1"
kind: "CustomResourceDefinition"
metadata:
  name: "kvusers.kvorum.dev"
spec:
  group: "kvorum.dev"
  names:
    kind: "KVUser"
    plural: "kvusers"
    shortNames:
    - "kvu"
    singular: "kvuser"
  scope: "Namespaced"
  versions:
  - additionalPrinterColumns:
    - jsonPath: ".status.conditions[?(@.type==\"Ready\")].status"
      name: "Ready"
      priority: 0
      type: "string"
    - jsonPath: ".status.conditions[?(@.type==\"Ready\")].reason"
      name: "Reason"
      priority: 0
      type: "string"
    - jsonPath: ".spec.cluster.name"
      name: "Cluster"
      priority: 0
      type: "string"
    - jsonPath: ".spec.defaultBucket"
      name: "Bucket"
      priority: 0
      type: "string"
    - jsonPath: ".status.binding.name"
      name: "Secret"
      priority: 0
      type: "string"
    - jsonPath: ".metadata.creationTimestamp"
      name: "Age"
      priority: 0
      type: "date"
    - jsonPath: ".status.redisBucket"
      name: "Redis"
      priority: 1
      type: "string"
    name: "v1alpha1"
    schema:
      openAPIV3Schema:
        properties:
          spec:
            description: "The desired state. The operator never changes it."
            properties:
              admin:
                default: "None"
                description: "Role on the admin API. Always None for a user from another\
                  \ namespace."
                enum:
                - "Full"
                - "None"
                - "View"
                type: "string"
              certificateName:
                description: "A URI or DNS name. A client certificate with this name\
                  \ authenticates as the user, if the cluster's clientCaSecret verifies\
                  \ it."
                maxLength: 253
                minLength: 1
                pattern: "^[!-~]+$"
                type: "string"
              cluster:
                description: "The user's KVCluster."
                properties:
                  name:
                    description: "The KVCluster's name."
                    maxLength: 63
                    minLength: 1
                    pattern: "^[a-z0-9-]+$"
                    type: "string"
                  namespace:
                    description: "The KVCluster's namespace. Defaults to that of the\
                      \ KVUser."
                    maxLength: 63
                    minLength: 1
                    pattern: "^[a-z0-9-]+$"
                    type: "string"
                required:
                - "name"
                type: "object"
                x-kubernetes-validations:
                - message: "spec.cluster cannot change; create another KVUser"
                  rule: "self == oldSelf"
              defaultBucket:
                description: "The bucket for requests that name none, as in RESP and\
                  \ /api/v1. Required unless shardedRedis or redis is true, or rights\
                  \ names the bucket redis, which is then the default."
                maxLength: 63
                minLength: 1
                pattern: "^[a-z0-9-]+$"
                type: "string"
              password:
                default:
                  overlap: "24h"
                description: "Where the password comes from, and how it is rotated."
                properties:
                  overlap:
                    default: "24h"
                    description: "How long the old password stays valid after the\
                      \ user's Secret shows a new one."
                    maxLength: 16
                    minLength: 2
                    type: "string"
                    x-kubernetes-validations:
                    - message: "spec.password.overlap must be a duration such as 24h,\
                        \ 1h30m or 0s, with at most 999h"
                      rule: "self.matches('^([0-9]{1,3}h)?([0-9]{1,4}m)?([0-9]{1,5}s)?$')"
                  secretName:
                    description: "Secret in the KVUser's namespace with the key password.\
                      \ If unset, a password is generated."
                    maxLength: 253
                    minLength: 1
                    pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                    type: "string"
                type: "object"
              redis:
                description: "Gives the user its own single-shard Redis with 16 databases,\
                  \ as its default bucket. It may read and write there in addition\
                  \ to its rights. The bucket outlives the KVUser."
                type: "boolean"
              requestsPerSecondPerNode:
                description: "Rate limit for the user on each node. If unset, unlimited."
                maximum: 10000000
                minimum: 1
                type: "integer"
              rights:
                description: "The user's permissions on keys. Defaults to read and\
                  \ write on defaultBucket."
                items:
                  properties:
                    allow:
                      description: "read, write or both. A write that reveals a value,\
                        \ such as INCR, needs both."
                      items:
                        enum:
                        - "read"
                        - "write"
                        type: "string"
                      maxItems: 2
                      minItems: 1
                      type: "array"
                    bucket:
                      description: "A bucket of the cluster."
                      maxLength: 63
                      minLength: 1
                      pattern: "^[a-z0-9-]+$"
                      type: "string"
                    prefix:
                      description: "Limits the permission to keys with this prefix."
                      maxLength: 256
                      type: "string"
                  required:
                  - "allow"
                  - "bucket"
                  type: "object"
                maxItems: 32
                type: "array"
              shardedRedis:
                description: "Gives the user its own Redis that spreads over all nodes,\
                  \ with 16 databases. It may read and write there in addition to\
                  \ its rights. The bucket outlives the KVUser. It is the default\
                  \ bucket unless redis or defaultBucket is set too, which lets you\
                  \ copy the keys first."
                type: "boolean"
            required:
            - "cluster"
            type: "object"
            x-kubernetes-validations:
            - fieldPath: ".redis"
              message: "spec.redis gives the user a default bucket of its own; remove\
                \ it or spec.defaultBucket"
              rule: "!has(self.redis) || !self.redis || !has(self.defaultBucket)"
            - fieldPath: ".defaultBucket"
              message: "spec has no default bucket; set defaultBucket, such as default\
                \ for the cluster's Redis, or set shardedRedis: true for a Redis of\
                \ its own"
              rule: "has(self.defaultBucket) || (has(self.redis) && self.redis) ||\
                \ (has(self.shardedRedis) && self.shardedRedis) || (has(self.rights)\
                \ && self.rights.exists(r, r.bucket == 'redis'))"
          status:
            description: "The observed state, written by the operator."
            properties:
              binding:
                description: "The Secret with the address and credentials for clients,\
                  \ once it is written."
                properties:
                  name:
                    description: "The Secret's name."
                    maxLength: 253
                    type: "string"
                required:
                - "name"
                type: "object"
              conditions:
                description: "The condition Ready."
                items:
                  properties:
                    lastTransitionTime:
                      description: "When the status last changed."
                      maxLength: 40
                      type: "string"
                    message:
                      description: "The details, and what to do next."
                      maxLength: 1024
                      type: "string"
                    observedGeneration:
                      description: "The generation of the spec that was evaluated."
                      type: "integer"
                    reason:
                      description: "The cause, as one word for programs."
                      maxLength: 64
                      minLength: 1
                      type: "string"
                    status:
                      description: "True, False or Unknown."
                      maxLength: 8
                      type: "string"
                    type:
                      description: "The name of the condition."
                      maxLength: 64
                      minLength: 1
                      type: "string"
                  required:
                  - "lastTransitionTime"
                  - "message"
                  - "reason"
                  - "status"
                  - "type"
                  type: "object"
                maxItems: 4
                type: "array"
                x-kubernetes-list-type: "map"
                x-kubernetes-list-map-keys:
                - "type"
              observedGeneration:
                description: "The generation of the spec that this status describes."
                type: "integer"
              redisBucket:
                description: "The Redis bucket that is the user's default, if the\
                  \ spec has no defaultBucket."
                maxLength: 63
                type: "string"
              shardedRedisBucket:
                description: "The bucket that spec.shardedRedis declares."
                maxLength: 63
                type: "string"
            type: "object"
            default:
              observedGeneration: -1
        required:
        - "spec"
        type: "object"
        x-kubernetes-validations:
        - message: "metadata.name must have at most 63 characters and no dot"
          rule: "self.metadata.name.matches('^[a-z0-9-]{1,63}$')"
        - message: "metadata.name must not be default, which Redis clients send for\
            \ any user"
          rule: "self.metadata.name != 'default'"
        description: "A user of a KVCluster, for which the operator writes a Secret\
          \ with credentials."
    served: true
    storage: true
    subresources:
      status: {}
