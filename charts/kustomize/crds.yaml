# Made from the chart; change that, then: mvn -pl charts test -Dtest=KustomizeTest -Dkvorum.write=true
---
# Made from the Java types of crds; change those, then run dev.kvorum.crds.CrdYaml.
apiVersion: "apiextensions.k8s.io/v1"
kind: "CustomResourceDefinition"
metadata:
  labels:
    app.kubernetes.io/name: kvorum-operator
    app.kubernetes.io/instance: kvorum-operator
    app.kubernetes.io/version: "0.5.0"
    app.kubernetes.io/component: operator
    app.kubernetes.io/part-of: kvorum
  name: "kvbackups.kvorum.dev"
spec:
  group: "kvorum.dev"
  names:
    kind: "KVBackup"
    plural: "kvbackups"
    shortNames:
    - "kvb"
    singular: "kvbackup"
  scope: "Namespaced"
  versions:
  - additionalPrinterColumns:
    - jsonPath: ".spec.cluster"
      name: "Cluster"
      priority: 0
      type: "string"
    - jsonPath: ".status.phase"
      name: "Phase"
      priority: 0
      type: "string"
    - jsonPath: ".status.conditions[?(@.type==\"Complete\")].reason"
      name: "Reason"
      priority: 0
      type: "string"
    - jsonPath: ".status.backup"
      name: "Backup"
      priority: 0
      type: "string"
    - jsonPath: ".status.keys"
      name: "Keys"
      priority: 0
      type: "integer"
    - jsonPath: ".status.bytes"
      name: "Bytes"
      priority: 0
      type: "integer"
    - jsonPath: ".metadata.creationTimestamp"
      name: "Age"
      priority: 0
      type: "date"
    name: "v1alpha1"
    schema:
      openAPIV3Schema:
        properties:
          spec:
            description: "The desired state. The operator never changes it."
            properties:
              cluster:
                description: "The KVCluster in the same namespace, as {name: demo}\
                  \ or just demo."
                maxLength: 63
                minLength: 1
                pattern: "^[a-z0-9-]+$"
                x-kubernetes-preserve-unknown-fields: true
                maxProperties: 1
                required:
                - "name"
              full:
                default: false
                description: "Takes a full backup even if an incremental one would\
                  \ do."
                type: "boolean"
            required:
            - "cluster"
            type: "object"
            x-kubernetes-validations:
            - message: "spec cannot change; create another KVBackup"
              rule: "self == oldSelf"
          status:
            description: "The observed state, written by the operator."
            properties:
              backup:
                description: "The ID of the backup that is written or read."
                maxLength: 64
                type: "string"
              bytes:
                description: "Bytes processed so far."
                type: "integer"
              conditions:
                description: "Complete; Reconciling until the job ends; then Finished,\
                  \ and Stalled unless it is Complete."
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
              database:
                description: "For a KVRestore with database, the one that its job\
                  \ restores."
                type: "integer"
              id:
                description: "The ID of the job in the cluster."
                maxLength: 64
                type: "string"
              keys:
                description: "Keys processed so far."
                type: "integer"
              observedGeneration:
                description: "The generation of the spec that this status describes."
                type: "integer"
              phase:
                description: "Waiting, Running, or one of the final Completed, Partial\
                  \ and Failed."
                enum:
                - "Completed"
                - "Failed"
                - "Partial"
                - "Running"
                - "Waiting"
                type: "string"
              point:
                description: "For a KVRestore with at, the time of the recovery point\
                  \ that was chosen."
                maxLength: 64
                type: "string"
              secondsLeft:
                description: "Estimated seconds remaining, while the job runs."
                type: "integer"
            required:
            - "phase"
            type: "object"
            default:
              observedGeneration: -1
              phase: "Waiting"
        required:
        - "spec"
        type: "object"
        description: "One backup of a KVCluster. Deleting this object deletes no file."
    served: true
    storage: true
    subresources:
      status: {}
---
# Made from the Java types of crds; change those, then run dev.kvorum.crds.CrdYaml.
apiVersion: "apiextensions.k8s.io/v1"
kind: "CustomResourceDefinition"
metadata:
  labels:
    app.kubernetes.io/name: kvorum-operator
    app.kubernetes.io/instance: kvorum-operator
    app.kubernetes.io/version: "0.5.0"
    app.kubernetes.io/component: operator
    app.kubernetes.io/part-of: kvorum
  name: "kvclusters.kvorum.dev"
spec:
  group: "kvorum.dev"
  names:
    kind: "KVCluster"
    plural: "kvclusters"
    shortNames:
    - "kvc"
    singular: "kvcluster"
  scope: "Namespaced"
  versions:
  - additionalPrinterColumns:
    - jsonPath: ".status.conditions[?(@.type==\"Ready\")].status"
      name: "Ready"
      priority: 0
      type: "string"
    - jsonPath: ".status.nodes"
      name: "Nodes"
      priority: 0
      type: "string"
    - jsonPath: ".status.zones"
      name: "Zones"
      priority: 0
      type: "integer"
    - jsonPath: ".status.ring.epoch"
      name: "Epoch"
      priority: 0
      type: "integer"
    - jsonPath: ".status.ring.movesRemaining"
      name: "Moving"
      priority: 0
      type: "integer"
    - jsonPath: ".status.version"
      name: "Version"
      priority: 0
      type: "string"
    - jsonPath: ".status.conditions[?(@.type==\"Secure\")].status"
      name: "Secure"
      priority: 1
      type: "string"
    - jsonPath: ".status.backup.continuous.newestPoint"
      name: "Recovery-Point"
      priority: 1
      type: "date"
    - jsonPath: ".metadata.creationTimestamp"
      name: "Age"
      priority: 0
      type: "date"
    name: "v1alpha1"
    schema:
      openAPIV3Schema:
        properties:
          spec:
            description: "The desired state. The operator never changes it."
            properties:
              asleep:
                description: "Stops all nodes, and keeps their volumes."
                type: "boolean"
              autoscaling:
                default:
                  mode: "Off"
                  targets: {}
                  scaleUp:
                    stabilizationSeconds: 60
                  scaleDown:
                    stabilizationSeconds: 3600
                    maxPercent: 34
                description: "Scales the number of nodes with the load."
                properties:
                  maxReplicas:
                    description: "Maximum number of nodes."
                    maximum: 512
                    minimum: 1
                    type: "integer"
                  minReplicas:
                    description: "Minimum number of nodes; at least replication.factor."
                    maximum: 512
                    minimum: 1
                    type: "integer"
                  mode:
                    default: "Off"
                    description: "Recommend only reports a size in the status. Auto\
                      \ applies it, and needs minReplicas, maxReplicas and a target.\
                      \ When you leave Auto, also set spec.replicas to the current\
                      \ size."
                    enum:
                    - "Auto"
                    - "Off"
                    - "Recommend"
                    type: "string"
                  scaleDown:
                    default:
                      stabilizationSeconds: 3600
                      maxPercent: 34
                    description: "How fast nodes are removed."
                    properties:
                      maxPercent:
                        default: 34
                        description: "The largest percentage of nodes removed per\
                          \ stabilization window."
                        maximum: 100
                        minimum: 1
                        type: "integer"
                      stabilizationSeconds:
                        default: 3600
                        description: "How long load must stay low before nodes are\
                          \ removed, in seconds."
                        maximum: 604800
                        minimum: 0
                        type: "integer"
                    type: "object"
                  scaleUp:
                    default:
                      stabilizationSeconds: 60
                    description: "How fast nodes are added."
                    properties:
                      stabilizationSeconds:
                        default: 60
                        description: "How long load must stay high before nodes are\
                          \ added, in seconds."
                        maximum: 86400
                        minimum: 0
                        type: "integer"
                    type: "object"
                  targets:
                    default: {}
                    description: "The load that one node should carry."
                    properties:
                      cpuUtilization:
                        description: "CPU usage, as a percentage of requests.cpu."
                        maximum: 100
                        minimum: 1
                        type: "integer"
                      opsPerNode:
                        description: "Client operations per second per node."
                        maximum: 10000000
                        minimum: 1
                        type: "integer"
                      p99Milliseconds:
                        description: "99th percentile of request latency, in milliseconds."
                        maximum: 60000
                        minimum: 1
                        type: "integer"
                      storageUtilization:
                        description: "Disk usage, as a percentage of the volume without\
                          \ its reserve and logs."
                        maximum: 90
                        minimum: 1
                        type: "integer"
                    type: "object"
                  wholeRounds:
                    description: "Rounds spec.replicas up so that all zones have the\
                      \ same number of nodes, for use with an HPA."
                    type: "boolean"
                type: "object"
                x-kubernetes-validations:
                - message: "spec.autoscaling.mode is Auto without minReplicas and\
                    \ maxReplicas; set both"
                  rule: "self.mode != 'Auto' || (has(self.minReplicas) && has(self.maxReplicas))"
                - fieldPath: ".targets"
                  message: "spec.autoscaling.mode is Auto without a target; set one\
                    \ of spec.autoscaling.targets, such as cpuUtilization: 65"
                  rule: "self.mode != 'Auto' || has(self.targets.opsPerNode) || has(self.targets.cpuUtilization)\
                    \ || has(self.targets.storageUtilization) || has(self.targets.p99Milliseconds)"
              backup:
                description: "Where and when the cluster is backed up."
                properties:
                  bytesPerSecondPerNode:
                    anyOf:
                    - type: "integer"
                    - type: "string"
                    default: "50Mi"
                    description: "Throughput limit of each node, in bytes per second."
                    x-kubernetes-int-or-string: true
                    x-kubernetes-validations:
                    - message: "spec.backup.bytesPerSecondPerNode is not valid; use\
                        \ bytes with Ki, Mi or Gi, such as 50Mi"
                      rule: "type(self) == int ? self >= 1 && self <= 2147483647 :\
                        \ self.matches('^[1-9][0-9]{0,8}(Ki|Mi|Gi)?$')"
                  continuous:
                    description: "Also writes a change log to the store, for point-in-time\
                      \ recovery. {} switches it on with the defaults. No node restarts."
                    properties:
                      interval:
                        default: "5s"
                        description: "Time between two recovery points, from 1s to\
                          \ 10m."
                        maxLength: 8
                        type: "string"
                        x-kubernetes-validations:
                        - message: "spec.backup.continuous.interval is not valid;\
                            \ use 1s to 600s, or 1m to 10m"
                          rule: "self.matches('^(([1-9][0-9]?|[1-5][0-9][0-9]|600)s|([1-9]|10)m)$')"
                      keep:
                        description: "How long the change log is kept. By default\
                          \ and at most, as long as its backups."
                        maxLength: 8
                        type: "string"
                        x-kubernetes-validations:
                        - message: "spec.backup.continuous.keep is not a duration;\
                            \ use a number with s, m, h or d, such as 14d"
                          rule: "self.matches('^[1-9][0-9]{0,4}[smhd]$')"
                    type: "object"
                  fullEvery:
                    default: "24h"
                    description: "A backup is full if the last full one is older than\
                      \ this, and otherwise incremental."
                    maxLength: 8
                    type: "string"
                    x-kubernetes-validations:
                    - message: "spec.backup.fullEvery is not a duration; use a number\
                        \ with s, m, h or d, such as 14d"
                      rule: "self.matches('^[1-9][0-9]{0,4}[smhd]$')"
                  keep:
                    default: "14d"
                    description: "How long backups are kept. The newest completed\
                      \ one is never deleted."
                    maxLength: 8
                    type: "string"
                    x-kubernetes-validations:
                    - message: "spec.backup.keep is not a duration; use a number with\
                        \ s, m, h or d, such as 14d"
                      rule: "self.matches('^[1-9][0-9]{0,4}[smhd]$')"
                  rehearse:
                    description: "When to test that the latest backup can be restored,\
                      \ as a cron expression. If unset, never."
                    maxLength: 128
                    type: "string"
                    x-kubernetes-validations:
                    - message: "spec.backup.rehearse is not a cron schedule; use minute,\
                        \ hour, day, month and weekday, such as \"0 4 * * 0\""
                      rule: "self.matches('^[-0-9*/,]+( +[-0-9*/,]+){2}( +[-0-9A-Za-z*/,]+){2}$')"
                  schedule:
                    description: "When to back up, as a five-field cron expression\
                      \ in UTC. If unset, backups run only on request."
                    maxLength: 128
                    type: "string"
                    x-kubernetes-validations:
                    - message: "spec.backup.schedule is not a cron schedule; use minute,\
                        \ hour, day, month and weekday, such as \"0 4 * * 0\""
                      rule: "self.matches('^[-0-9*/,]+( +[-0-9*/,]+){2}( +[-0-9A-Za-z*/,]+){2}$')"
                  store:
                    description: "Where backups are stored. Set either s3 or claimName."
                    properties:
                      claimName:
                        description: "A ReadWriteMany PVC that all nodes mount. Changing\
                          \ it restarts them."
                        maxLength: 253
                        minLength: 1
                        pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                        type: "string"
                      encryptionSecret:
                        description: "Secret that encrypts backups: 32 random bytes\
                          \ under the name current, and older keys under other names."
                        maxLength: 253
                        minLength: 1
                        pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                        type: "string"
                      prefix:
                        description: "The directory in the bucket or volume. Defaults\
                          \ to NAMESPACE/NAME."
                        maxLength: 256
                        minLength: 1
                        pattern: "^[A-Za-z0-9][-A-Za-z0-9_.]*(/[A-Za-z0-9][-A-Za-z0-9_.]*)*$"
                        type: "string"
                      s3:
                        description: "An Amazon S3 or S3-compatible bucket. Set either\
                          \ credentialsSecret or workloadIdentity."
                        properties:
                          bucket:
                            description: "Name of the bucket, which must exist."
                            maxLength: 63
                            minLength: 3
                            pattern: "^[A-Za-z0-9][-A-Za-z0-9_.]*$"
                            type: "string"
                          caSecret:
                            description: "Secret whose ca.crt verifies the server.\
                              \ Defaults to the public CAs."
                            maxLength: 253
                            minLength: 1
                            pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                            type: "string"
                          credentialsSecret:
                            description: "Secret with AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY."
                            maxLength: 253
                            minLength: 1
                            pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                            type: "string"
                          endpoint:
                            description: "URL of the server, without a path. Defaults\
                              \ to Amazon S3 in the region."
                            maxLength: 256
                            pattern: "^https?://([-A-Za-z0-9.]+|\\[[0-9a-fA-F:]+\\\
                              ])(:[0-9]{1,5})?/?$"
                            type: "string"
                          pathStyle:
                            default: false
                            description: "Puts the bucket name in the URL path instead\
                              \ of the host name."
                            type: "boolean"
                          region:
                            default: "us-east-1"
                            description: "Region of the bucket."
                            maxLength: 63
                            minLength: 1
                            pattern: "^[A-Za-z0-9][-A-Za-z0-9_.]*$"
                            type: "string"
                          workloadIdentity:
                            default: false
                            description: "Authenticates with the pod's workload identity,\
                              \ that of the ServiceAccount `CLUSTER-nodes`. Switching\
                              \ it on or off restarts the nodes."
                            type: "boolean"
                        required:
                        - "bucket"
                        type: "object"
                        x-kubernetes-validations:
                        - message: "s3 has both credentialsSecret and workloadIdentity:\
                            \ true, or neither; set one"
                          rule: "has(self.credentialsSecret) != self.workloadIdentity"
                    type: "object"
                    x-kubernetes-validations:
                    - message: "a store has both s3 and claimName, or neither; set\
                        \ one"
                      rule: "has(self.s3) != has(self.claimName)"
                required:
                - "store"
                type: "object"
              buckets:
                default: []
                description: "Named key spaces, each with its own consistency settings.\
                  \ The bucket default always exists. Unless it is listed, a new cluster\
                  \ makes it a sharded Redis, or a quorum bucket if the spec has redis,\
                  \ shardedRedis or database numbers."
                items:
                  properties:
                    config:
                      description: "Settings of Redis, as in a redis.conf. A client's\
                        \ CONFIG SET overrides one until it is changed here."
                      properties:
                        hll-sparse-max-bytes:
                          description: "Above this size, a HyperLogLog becomes dense.\
                            \ Defaults to 3000."
                          maximum: 999999999
                          minimum: 0
                          type: "integer"
                        notify-keyspace-events:
                          description: "Which keyspace notifications are published,\
                            \ such as Ex. Defaults to none."
                          maxLength: 32
                          pattern: "^[Ag$lshzxeKEtdn]*$"
                          type: "string"
                        slowlog-log-slower-than:
                          description: "From how many microseconds on a command is\
                            \ slow; -1 for never. Defaults to 10000."
                          minimum: -1
                          type: "integer"
                        slowlog-max-len:
                          description: "How many entries SLOWLOG shows. Defaults to\
                            \ 1024."
                          maximum: 1024
                          minimum: 0
                          type: "integer"
                        tracking-table-max-keys:
                          description: "How many keys each event loop tracks for client-side\
                            \ caches; 0 for no limit. Defaults to 1000000."
                          minimum: 0
                          type: "integer"
                      type: "object"
                    conflict:
                      description: "How concurrent writes are resolved. siblings (the\
                        \ default) keeps all values. lww keeps the last one, and needs\
                        \ W above half the factor. Immutable."
                      enum:
                      - "lww"
                      - "siblings"
                      type: "string"
                    crossSlot:
                      description: "Keeps transactions and scripts atomic on any keys,\
                        \ while the keys spread over all nodes. Requires mode: leader\
                        \ or redis, and excludes oneSlot and splitTransactions. Immutable."
                      type: "boolean"
                    database:
                      description: "The Redis database number for SELECT. 0 is the\
                        \ bucket named default, unless another bucket has it."
                      maximum: 15
                      minimum: 0
                      type: "integer"
                    evictionPolicy:
                      description: "Which keys maxBytes evicts, the least recently\
                        \ used first: allkeys-lru (the default) takes any, volatile-lru\
                        \ only those with an expiry."
                      enum:
                      - "allkeys-lru"
                      - "volatile-lru"
                      type: "string"
                    maxBytes:
                      description: "Makes the bucket a cache: above this size of all\
                        \ keys and values, such as 200Mi, keys are evicted. Evicting\
                        \ them cannot be undone."
                      maxLength: 16
                      type: "string"
                      x-kubernetes-validations:
                      - message: "spec.buckets[].maxBytes must be bytes with a unit,\
                          \ from 1Mi to 256Ti"
                        rule: "self.matches('^([0-9]{1,7}([.][0-9]{1,6})?([KMGT]i|[kMGT])|[0-9]{1,15})$')\
                          \ && !quantity(self).isLessThan(quantity('1Mi')) && !quantity('256Ti').isLessThan(quantity(self))"
                    maxPairBytes:
                      description: "Maximum size of a key plus its value, in bytes.\
                        \ Defaults to 10240. More than 131072 requires mode: leader.\
                        \ Raising it cannot be undone."
                      maximum: 67117056
                      minimum: 10240
                      type: "integer"
                    mode:
                      description: "quorum (the default) is leaderless. leader is\
                        \ linearizable, always uses quorums, and excludes lww and\
                        \ sloppy. Immutable."
                      enum:
                      - "leader"
                      - "quorum"
                      type: "string"
                    name:
                      description: "The name used in requests: lower-case letters,\
                        \ digits and hyphens."
                      maxLength: 63
                      minLength: 1
                      type: "string"
                      x-kubernetes-validations:
                      - messageExpression: "'spec.buckets has a bucket named \"' +\
                          \ self + '\"; use only lower-case letters, digits and \"\
                          -\"'"
                        rule: "self.matches('^[a-z0-9-]+$')"
                    oneSlot:
                      description: "Keeps all keys in one slot, as in a single Redis,\
                        \ so a transaction or script may use any of them. Suits about\
                        \ 1 GB. Requires mode: leader. Immutable."
                      type: "boolean"
                    pipelineOrder:
                      description: "Which pipelined commands keep their order with\
                        \ crossSlot: all of a connection (connection, the default,\
                        \ as in Redis), or only those on the same key (key), which\
                        \ is faster."
                      enum:
                      - "connection"
                      - "key"
                      type: "string"
                    read:
                      anyOf:
                      - type: "integer"
                      - type: "string"
                      description: "Overrides replication.read for this bucket."
                      x-kubernetes-int-or-string: true
                      x-kubernetes-validations:
                      - messageExpression: "'spec.buckets[].read is ' + (type(self)\
                          \ == int ? (int(self) < 0 ? 'less than 0' : int(self) >\
                          \ 9 ? 'more than 9' : '0123456789'.substring(int(self) %\
                          \ 10, int(self) % 10 + 1)) : '\"' + self + '\"') + '; use\
                          \ one, quorum, all or, without quotes, a number from 1 to\
                          \ the factor'"
                        rule: "type(self) == int ? int(self) >= 1 && int(self) <=\
                          \ 7 : self in {'one': 0, 'quorum': 0, 'all': 0}"
                    redis:
                      description: "Makes the bucket a Redis: 16 databases with scripts\
                        \ and values of 64 MiB. With crossSlot it spreads over all\
                        \ nodes, and otherwise it has oneSlot. It implies mode: leader.\
                        \ Immutable."
                      type: "boolean"
                    scripts:
                      description: "Allows Lua scripts, which run in native code inside\
                        \ the nodes."
                      type: "boolean"
                    sloppy:
                      description: "While a replica is down, lets a hint on another\
                        \ node count towards W. Reads may miss such a write until\
                        \ it is handed off. Not allowed with conflict: lww."
                      type: "boolean"
                    splitTransactions:
                      description: "Runs a MULTI without WATCH in parts if it cannot\
                        \ be atomic, instead of rejecting it. A failure can leave\
                        \ it partly applied."
                      type: "boolean"
                    write:
                      anyOf:
                      - type: "integer"
                      - type: "string"
                      description: "Overrides replication.write for this bucket. Lowering\
                        \ it cannot be undone."
                      x-kubernetes-int-or-string: true
                      x-kubernetes-validations:
                      - messageExpression: "'spec.buckets[].write is ' + (type(self)\
                          \ == int ? (int(self) < 0 ? 'less than 0' : int(self) >\
                          \ 9 ? 'more than 9' : '0123456789'.substring(int(self) %\
                          \ 10, int(self) % 10 + 1)) : '\"' + self + '\"') + '; use\
                          \ one, quorum, all or, without quotes, a number from 1 to\
                          \ the factor'"
                        rule: "type(self) == int ? int(self) >= 1 && int(self) <=\
                          \ 7 : self in {'one': 0, 'quorum': 0, 'all': 0}"
                  required:
                  - "name"
                  type: "object"
                  x-kubernetes-validations:
                  - fieldPath: ".sloppy"
                    messageExpression: "'spec.buckets has sloppy: true for bucket\
                      \ ' + self.name + ', which has conflict: lww; set sloppy to\
                      \ false, or use a bucket with conflict: siblings'"
                    rule: "!has(self.sloppy) || !self.sloppy || !has(self.conflict)\
                      \ || self.conflict != 'lww'"
                  - fieldPath: ".mode"
                    messageExpression: "'spec.buckets has mode: leader for bucket\
                      \ ' + self.name + ', which excludes conflict: lww, sloppy: true\
                      \ and levels other than quorum; remove them'"
                    rule: "!has(self.mode) || self.mode != 'leader' || ((!has(self.sloppy)\
                      \ || !self.sloppy) && (!has(self.conflict) || self.conflict\
                      \ != 'lww') && (!has(self.read) || self.read == 'quorum') &&\
                      \ (!has(self.write) || self.write == 'quorum'))"
                  - fieldPath: ".redis"
                    messageExpression: "'spec.buckets has redis: true for bucket '\
                      \ + self.name + ', which needs a leader and so excludes conflict:\
                      \ lww, sloppy: true and levels other than quorum; remove them'"
                    rule: "!has(self.redis) || !self.redis || ((!has(self.sloppy)\
                      \ || !self.sloppy) && (!has(self.conflict) || self.conflict\
                      \ != 'lww') && (!has(self.read) || self.read == 'quorum') &&\
                      \ (!has(self.write) || self.write == 'quorum'))"
                  - fieldPath: ".redis"
                    messageExpression: "'spec.buckets has redis: true for bucket '\
                      \ + self.name + ', which implies mode: leader, scripts: true,\
                      \ maxPairBytes: 67117056 and, without crossSlot, oneSlot: true;\
                      \ remove these fields'"
                    rule: "!has(self.redis) || !self.redis || ((!has(self.mode) ||\
                      \ self.mode == 'leader') && (!has(self.oneSlot) || self.oneSlot\
                      \ || (has(self.crossSlot) && self.crossSlot)) && (!has(self.scripts)\
                      \ || self.scripts) && (!has(self.maxPairBytes) || self.maxPairBytes\
                      \ == 67117056))"
                  - fieldPath: ".database"
                    messageExpression: "'spec.buckets has redis: true for bucket '\
                      \ + self.name + ', which has 16 databases of its own; set database\
                      \ to 0, or remove it'"
                    rule: "!has(self.redis) || !self.redis || !has(self.database)\
                      \ || self.database == 0"
                  - fieldPath: ".oneSlot"
                    messageExpression: "'spec.buckets has oneSlot: true for bucket\
                      \ ' + self.name + '; add mode: leader'"
                    rule: "!has(self.oneSlot) || !self.oneSlot || (has(self.mode)\
                      \ && self.mode == 'leader') || (has(self.redis) && self.redis)"
                  - fieldPath: ".crossSlot"
                    messageExpression: "'spec.buckets has crossSlot: true for bucket\
                      \ ' + self.name + '; use it with mode: leader or redis: true,\
                      \ and without oneSlot and splitTransactions'"
                    rule: "!has(self.crossSlot) || !self.crossSlot || (((has(self.mode)\
                      \ && self.mode == 'leader') || (has(self.redis) && self.redis))\
                      \ && !(has(self.oneSlot) && self.oneSlot) && !(has(self.splitTransactions)\
                      \ && self.splitTransactions))"
                  - fieldPath: ".pipelineOrder"
                    messageExpression: "'spec.buckets has a pipelineOrder for bucket\
                      \ ' + self.name + ', which needs crossSlot: true; remove it'"
                    rule: "!has(self.pipelineOrder) || (has(self.crossSlot) && self.crossSlot)"
                  - fieldPath: ".maxPairBytes"
                    messageExpression: "'spec.buckets has maxPairBytes above 131072\
                      \ for bucket ' + self.name + '; lower it, or use a bucket with\
                      \ mode: leader'"
                    rule: "!has(self.maxPairBytes) || self.maxPairBytes <= 131072\
                      \ || (has(self.mode) && self.mode == 'leader') || (has(self.redis)\
                      \ && self.redis)"
                  - fieldPath: ".evictionPolicy"
                    messageExpression: "'spec.buckets has an evictionPolicy for bucket\
                      \ ' + self.name + '; add maxBytes'"
                    rule: "!has(self.evictionPolicy) || has(self.maxBytes)"
                maxItems: 30
                type: "array"
                x-kubernetes-list-type: "map"
                x-kubernetes-list-map-keys:
                - "name"
              clients:
                default:
                  from: []
                description: "Who may connect to the client ports."
                properties:
                  from:
                    default: []
                    description: "NetworkPolicy peers, each with either ipBlock or\
                      \ selectors. If empty, everyone may connect."
                    items:
                      properties:
                        ipBlock:
                          description: "Selects IP addresses."
                          properties:
                            cidr:
                              description: "A CIDR block, such as 10.0.0.0/8."
                              maxLength: 49
                              type: "string"
                              x-kubernetes-validations:
                              - messageExpression: "'cidr is \"' + self + '\"; use\
                                  \ an address and the length of its prefix, such\
                                  \ as 10.0.0.0/8'"
                                rule: "self.matches('^(((25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])[.]){3}(25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])/(3[0-2]|[12]?[0-9])|[0-9a-fA-F]{0,4}(:[0-9a-fA-F]{0,4}){2,7}/(12[0-8]|1[01][0-9]|[1-9]?[0-9]))$')"
                            except:
                              description: "CIDR blocks to exclude."
                              items:
                                maxLength: 49
                                type: "string"
                              maxItems: 32
                              type: "array"
                              x-kubernetes-validations:
                              - message: "except has an invalid CIDR block; use addresses\
                                  \ and the lengths of their prefixes, such as 10.1.0.0/16"
                                rule: "self.all(block, block.matches('^(((25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])[.]){3}(25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])/(3[0-2]|[12]?[0-9])|[0-9a-fA-F]{0,4}(:[0-9a-fA-F]{0,4}){2,7}/(12[0-8]|1[01][0-9]|[1-9]?[0-9]))$'))"
                          required:
                          - "cidr"
                          type: "object"
                        namespaceSelector:
                          description: "Selects namespaces by label. Defaults to the\
                            \ cluster's own namespace."
                          properties:
                            matchLabels:
                              additionalProperties:
                                maxLength: 63
                                type: "string"
                              description: "Labels that must all match."
                              maxProperties: 16
                              type: "object"
                              x-kubernetes-validations:
                              - messageExpression: "'matchLabels has \"' + self.filter(key,\
                                  \ !key.matches('^([a-z0-9]([-a-z0-9.]*[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$')\
                                  \ || !self[key].matches('^([A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?)?$'))[0]\
                                  \ + '\", but a label has letters, digits, \"-\"\
                                  , \"_\" and \".\", and letters or digits at both\
                                  \ ends; change its key or its value'"
                                rule: "self.all(key, key.matches('^([a-z0-9]([-a-z0-9.]*[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$')\
                                  \ && self[key].matches('^([A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?)?$'))"
                          type: "object"
                        podSelector:
                          description: "Selects pods by label. Defaults to all pods."
                          properties:
                            matchLabels:
                              additionalProperties:
                                maxLength: 63
                                type: "string"
                              description: "Labels that must all match."
                              maxProperties: 16
                              type: "object"
                              x-kubernetes-validations:
                              - messageExpression: "'matchLabels has \"' + self.filter(key,\
                                  \ !key.matches('^([a-z0-9]([-a-z0-9.]*[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$')\
                                  \ || !self[key].matches('^([A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?)?$'))[0]\
                                  \ + '\", but a label has letters, digits, \"-\"\
                                  , \"_\" and \".\", and letters or digits at both\
                                  \ ends; change its key or its value'"
                                rule: "self.all(key, key.matches('^([a-z0-9]([-a-z0-9.]*[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$')\
                                  \ && self[key].matches('^([A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?)?$'))"
                          type: "object"
                      type: "object"
                      x-kubernetes-validations:
                      - message: "a peer in a from list needs either ipBlock, or podSelector\
                          \ and namespaceSelector (one or both)"
                        rule: "has(self.ipBlock) != (has(self.podSelector) || has(self.namespaceSelector))"
                    maxItems: 32
                    type: "array"
                type: "object"
              config:
                additionalProperties:
                  anyOf:
                  - type: "integer"
                  - type: "string"
                  x-kubernetes-int-or-string: true
                default: {}
                description: "Node settings by their name in kv-node.yaml, such as\
                  \ requestTimeoutMs."
                maxProperties: 64
                type: "object"
                x-kubernetes-validations:
                - messageExpression: "'spec.config has the key \"' + self.filter(k,\
                    \ !k.matches('^[a-z][A-Za-z0-9]{0,62}$'))[0] + '\", which is not\
                    \ a setting name; names are camelCase, such as requestTimeoutMs'"
                  rule: "self.all(k, k.matches('^[a-z][A-Za-z0-9]{0,62}$'))"
                - messageExpression: "'spec.config sets ' + ['name', 'zone', 'dataDir',\
                    \ 'bindHost', 'advertiseHost', 'httpPort', 'respPort', 'peerPort',\
                    \ 'membershipPort', 'adminPort', 'endpointPort', 'adminTokenFile'].filter(k,\
                    \ k in self)[0] + ', which the operator sets itself; remove it'"
                  rule: "!['name', 'zone', 'dataDir', 'bindHost', 'advertiseHost',\
                    \ 'httpPort', 'respPort', 'peerPort', 'membershipPort', 'adminPort',\
                    \ 'endpointPort', 'adminTokenFile'].exists(k, k in self)"
              external:
                description: "A Service for clients outside Kubernetes. The cluster\
                  \ must require TLS and authentication."
                properties:
                  annotations:
                    additionalProperties:
                      maxLength: 1024
                      type: "string"
                    default: {}
                    description: "Annotations of the Service, for example for a load\
                      \ balancer."
                    maxProperties: 32
                    type: "object"
                  externalTrafficPolicy:
                    description: "As in a Service. Local preserves client addresses.\
                      \ Defaults to Cluster."
                    enum:
                    - "Cluster"
                    - "Local"
                    type: "string"
                  from:
                    description: "CIDR blocks that may connect, for type LoadBalancer\
                      \ only. If empty, all may."
                    items:
                      maxLength: 49
                      type: "string"
                    maxItems: 32
                    type: "array"
                    x-kubernetes-validations:
                    - message: "spec.external.from has an invalid CIDR block; use\
                        \ addresses and the lengths of their prefixes, such as 10.1.0.0/16"
                      rule: "self.all(block, block.matches('^(((25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])[.]){3}(25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])/(3[0-2]|[12]?[0-9])|[0-9a-fA-F]{0,4}(:[0-9a-fA-F]{0,4}){2,7}/(12[0-8]|1[01][0-9]|[1-9]?[0-9]))$'))"
                  host:
                    description: "The name or address that clients connect to. It\
                      \ is announced to them and added to the certificate. Defaults\
                      \ to the load balancer's address."
                    maxLength: 253
                    minLength: 1
                    pattern: "^(([a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?[.])*[a-z]([-a-z0-9]{0,61}[a-z0-9])?|((25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])[.]){3}(25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])|[0-9a-f]{0,4}(:[0-9a-f]{0,4}){2,7})$"
                    type: "string"
                  type:
                    default: "LoadBalancer"
                    description: "The Service type. Use ClusterIP behind your own\
                      \ TCP proxy."
                    enum:
                    - "ClusterIP"
                    - "LoadBalancer"
                    - "NodePort"
                    type: "string"
                type: "object"
                x-kubernetes-validations:
                - fieldPath: ".host"
                  message: "spec.external needs a host unless its type is LoadBalancer;\
                    \ set the name that clients connect to"
                  rule: "has(self.host) || self.type == 'LoadBalancer'"
                - fieldPath: ".from"
                  message: "spec.external.from is set, but only a load balancer checks\
                    \ sources; change spec.external.type"
                  rule: "!has(self.from) || size(self.from) == 0 || self.type == 'LoadBalancer'"
                - fieldPath: ".externalTrafficPolicy"
                  message: "spec.external.externalTrafficPolicy is set, but a Service\
                    \ of type ClusterIP has none; remove it, or change the type"
                  rule: "!has(self.externalTrafficPolicy) || self.type != 'ClusterIP'"
              hostsOnDemand:
                description: "Set this if a provisioner such as Karpenter starts hosts\
                  \ for pending pods. A lost local volume is then replaced without\
                  \ waiting for a spare host."
                type: "boolean"
              image:
                description: "The node image. Defaults to the operator's node image."
                maxLength: 512
                minLength: 1
                type: "string"
              monitoring:
                default:
                  from: []
                  serviceMonitor: false
                description: "Who may read metrics."
                properties:
                  from:
                    default: []
                    description: "NetworkPolicy peers that may connect to the admin\
                      \ port, besides the operator."
                    items:
                      properties:
                        ipBlock:
                          description: "Selects IP addresses."
                          properties:
                            cidr:
                              description: "A CIDR block, such as 10.0.0.0/8."
                              maxLength: 49
                              type: "string"
                              x-kubernetes-validations:
                              - messageExpression: "'cidr is \"' + self + '\"; use\
                                  \ an address and the length of its prefix, such\
                                  \ as 10.0.0.0/8'"
                                rule: "self.matches('^(((25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])[.]){3}(25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])/(3[0-2]|[12]?[0-9])|[0-9a-fA-F]{0,4}(:[0-9a-fA-F]{0,4}){2,7}/(12[0-8]|1[01][0-9]|[1-9]?[0-9]))$')"
                            except:
                              description: "CIDR blocks to exclude."
                              items:
                                maxLength: 49
                                type: "string"
                              maxItems: 32
                              type: "array"
                              x-kubernetes-validations:
                              - message: "except has an invalid CIDR block; use addresses\
                                  \ and the lengths of their prefixes, such as 10.1.0.0/16"
                                rule: "self.all(block, block.matches('^(((25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])[.]){3}(25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])/(3[0-2]|[12]?[0-9])|[0-9a-fA-F]{0,4}(:[0-9a-fA-F]{0,4}){2,7}/(12[0-8]|1[01][0-9]|[1-9]?[0-9]))$'))"
                          required:
                          - "cidr"
                          type: "object"
                        namespaceSelector:
                          description: "Selects namespaces by label. Defaults to the\
                            \ cluster's own namespace."
                          properties:
                            matchLabels:
                              additionalProperties:
                                maxLength: 63
                                type: "string"
                              description: "Labels that must all match."
                              maxProperties: 16
                              type: "object"
                              x-kubernetes-validations:
                              - messageExpression: "'matchLabels has \"' + self.filter(key,\
                                  \ !key.matches('^([a-z0-9]([-a-z0-9.]*[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$')\
                                  \ || !self[key].matches('^([A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?)?$'))[0]\
                                  \ + '\", but a label has letters, digits, \"-\"\
                                  , \"_\" and \".\", and letters or digits at both\
                                  \ ends; change its key or its value'"
                                rule: "self.all(key, key.matches('^([a-z0-9]([-a-z0-9.]*[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$')\
                                  \ && self[key].matches('^([A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?)?$'))"
                          type: "object"
                        podSelector:
                          description: "Selects pods by label. Defaults to all pods."
                          properties:
                            matchLabels:
                              additionalProperties:
                                maxLength: 63
                                type: "string"
                              description: "Labels that must all match."
                              maxProperties: 16
                              type: "object"
                              x-kubernetes-validations:
                              - messageExpression: "'matchLabels has \"' + self.filter(key,\
                                  \ !key.matches('^([a-z0-9]([-a-z0-9.]*[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$')\
                                  \ || !self[key].matches('^([A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?)?$'))[0]\
                                  \ + '\", but a label has letters, digits, \"-\"\
                                  , \"_\" and \".\", and letters or digits at both\
                                  \ ends; change its key or its value'"
                                rule: "self.all(key, key.matches('^([a-z0-9]([-a-z0-9.]*[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$')\
                                  \ && self[key].matches('^([A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?)?$'))"
                          type: "object"
                      type: "object"
                      x-kubernetes-validations:
                      - message: "a peer in a from list needs either ipBlock, or podSelector\
                          \ and namespaceSelector (one or both)"
                        rule: "has(self.ipBlock) != (has(self.podSelector) || has(self.namespaceSelector))"
                    maxItems: 32
                    type: "array"
                  serviceMonitor:
                    default: false
                    description: "Creates a ServiceMonitor for the Prometheus Operator."
                    type: "boolean"
                type: "object"
              paused:
                default: false
                description: "Stops the operator from changing anything. The status\
                  \ is still updated."
                type: "boolean"
              pod:
                default:
                  tolerations: []
                  imagePullSecrets: []
                  labels: {}
                  annotations: {}
                description: "Additional settings for the nodes' pods."
                properties:
                  affinity:
                    description: "Affinity as in a pod, in addition to the operator's\
                      \ own spreading over hosts."
                    properties:
                      nodeAffinity:
                        properties:
                          preferredDuringSchedulingIgnoredDuringExecution:
                            items:
                              properties:
                                preference:
                                  properties:
                                    matchExpressions:
                                      items:
                                        properties:
                                          key:
                                            type: "string"
                                          operator:
                                            type: "string"
                                          values:
                                            items:
                                              type: "string"
                                            type: "array"
                                        type: "object"
                                      type: "array"
                                    matchFields:
                                      items:
                                        properties:
                                          key:
                                            type: "string"
                                          operator:
                                            type: "string"
                                          values:
                                            items:
                                              type: "string"
                                            type: "array"
                                        type: "object"
                                      type: "array"
                                  type: "object"
                                weight:
                                  type: "integer"
                              type: "object"
                            type: "array"
                          requiredDuringSchedulingIgnoredDuringExecution:
                            properties:
                              nodeSelectorTerms:
                                items:
                                  properties:
                                    matchExpressions:
                                      items:
                                        properties:
                                          key:
                                            type: "string"
                                          operator:
                                            type: "string"
                                          values:
                                            items:
                                              type: "string"
                                            type: "array"
                                        type: "object"
                                      type: "array"
                                    matchFields:
                                      items:
                                        properties:
                                          key:
                                            type: "string"
                                          operator:
                                            type: "string"
                                          values:
                                            items:
                                              type: "string"
                                            type: "array"
                                        type: "object"
                                      type: "array"
                                  type: "object"
                                type: "array"
                            type: "object"
                        type: "object"
                      podAffinity:
                        properties:
                          preferredDuringSchedulingIgnoredDuringExecution:
                            items:
                              properties:
                                podAffinityTerm:
                                  properties:
                                    labelSelector:
                                      properties:
                                        matchExpressions:
                                          items:
                                            properties:
                                              key:
                                                type: "string"
                                              operator:
                                                type: "string"
                                              values:
                                                items:
                                                  type: "string"
                                                type: "array"
                                            type: "object"
                                          type: "array"
                                        matchLabels:
                                          additionalProperties:
                                            type: "string"
                                          type: "object"
                                      type: "object"
                                    matchLabelKeys:
                                      items:
                                        type: "string"
                                      type: "array"
                                    mismatchLabelKeys:
                                      items:
                                        type: "string"
                                      type: "array"
                                    namespaceSelector:
                                      properties:
                                        matchExpressions:
                                          items:
                                            properties:
                                              key:
                                                type: "string"
                                              operator:
                                                type: "string"
                                              values:
                                                items:
                                                  type: "string"
                                                type: "array"
                                            type: "object"
                                          type: "array"
                                        matchLabels:
                                          additionalProperties:
                                            type: "string"
                                          type: "object"
                                      type: "object"
                                    namespaces:
                                      items:
                                        type: "string"
                                      type: "array"
                                    topologyKey:
                                      type: "string"
                                  type: "object"
                                weight:
                                  type: "integer"
                              type: "object"
                            type: "array"
                          requiredDuringSchedulingIgnoredDuringExecution:
                            items:
                              properties:
                                labelSelector:
                                  properties:
                                    matchExpressions:
                                      items:
                                        properties:
                                          key:
                                            type: "string"
                                          operator:
                                            type: "string"
                                          values:
                                            items:
                                              type: "string"
                                            type: "array"
                                        type: "object"
                                      type: "array"
                                    matchLabels:
                                      additionalProperties:
                                        type: "string"
                                      type: "object"
                                  type: "object"
                                matchLabelKeys:
                                  items:
                                    type: "string"
                                  type: "array"
                                mismatchLabelKeys:
                                  items:
                                    type: "string"
                                  type: "array"
                                namespaceSelector:
                                  properties:
                                    matchExpressions:
                                      items:
                                        properties:
                                          key:
                                            type: "string"
                                          operator:
                                            type: "string"
                                          values:
                                            items:
                                              type: "string"
                                            type: "array"
                                        type: "object"
                                      type: "array"
                                    matchLabels:
                                      additionalProperties:
                                        type: "string"
                                      type: "object"
                                  type: "object"
                                namespaces:
                                  items:
                                    type: "string"
                                  type: "array"
                                topologyKey:
                                  type: "string"
                              type: "object"
                            type: "array"
                        type: "object"
                      podAntiAffinity:
                        properties:
                          preferredDuringSchedulingIgnoredDuringExecution:
                            items:
                              properties:
                                podAffinityTerm:
                                  properties:
                                    labelSelector:
                                      properties:
                                        matchExpressions:
                                          items:
                                            properties:
                                              key:
                                                type: "string"
                                              operator:
                                                type: "string"
                                              values:
                                                items:
                                                  type: "string"
                                                type: "array"
                                            type: "object"
                                          type: "array"
                                        matchLabels:
                                          additionalProperties:
                                            type: "string"
                                          type: "object"
                                      type: "object"
                                    matchLabelKeys:
                                      items:
                                        type: "string"
                                      type: "array"
                                    mismatchLabelKeys:
                                      items:
                                        type: "string"
                                      type: "array"
                                    namespaceSelector:
                                      properties:
                                        matchExpressions:
                                          items:
                                            properties:
                                              key:
                                                type: "string"
                                              operator:
                                                type: "string"
                                              values:
                                                items:
                                                  type: "string"
                                                type: "array"
                                            type: "object"
                                          type: "array"
                                        matchLabels:
                                          additionalProperties:
                                            type: "string"
                                          type: "object"
                                      type: "object"
                                    namespaces:
                                      items:
                                        type: "string"
                                      type: "array"
                                    topologyKey:
                                      type: "string"
                                  type: "object"
                                weight:
                                  type: "integer"
                              type: "object"
                            type: "array"
                          requiredDuringSchedulingIgnoredDuringExecution:
                            items:
                              properties:
                                labelSelector:
                                  properties:
                                    matchExpressions:
                                      items:
                                        properties:
                                          key:
                                            type: "string"
                                          operator:
                                            type: "string"
                                          values:
                                            items:
                                              type: "string"
                                            type: "array"
                                        type: "object"
                                      type: "array"
                                    matchLabels:
                                      additionalProperties:
                                        type: "string"
                                      type: "object"
                                  type: "object"
                                matchLabelKeys:
                                  items:
                                    type: "string"
                                  type: "array"
                                mismatchLabelKeys:
                                  items:
                                    type: "string"
                                  type: "array"
                                namespaceSelector:
                                  properties:
                                    matchExpressions:
                                      items:
                                        properties:
                                          key:
                                            type: "string"
                                          operator:
                                            type: "string"
                                          values:
                                            items:
                                              type: "string"
                                            type: "array"
                                        type: "object"
                                      type: "array"
                                    matchLabels:
                                      additionalProperties:
                                        type: "string"
                                      type: "object"
                                  type: "object"
                                namespaces:
                                  items:
                                    type: "string"
                                  type: "array"
                                topologyKey:
                                  type: "string"
                              type: "object"
                            type: "array"
                        type: "object"
                    type: "object"
                  annotations:
                    additionalProperties:
                      maxLength: 1024
                      type: "string"
                    default: {}
                    description: "Annotations added to the pods."
                    maxProperties: 32
                    type: "object"
                  env:
                    description: "Environment variables of the nodes, such as JAVA_TOOL_OPTIONS\
                      \ or KV_NODE_TLS."
                    items:
                      properties:
                        name:
                          description: "The variable's name. `KVORUM_*`, `KV_NODE_KEYS`\
                            \ and `KV_NODE_STORE_*` are reserved; put node settings\
                            \ in spec.config."
                          maxLength: 253
                          minLength: 1
                          pattern: "^[-._a-zA-Z][-._a-zA-Z0-9]*$"
                          type: "string"
                        value:
                          description: "The variable's value."
                          maxLength: 1024
                          type: "string"
                      required:
                      - "name"
                      type: "object"
                    maxItems: 32
                    type: "array"
                  imagePullSecrets:
                    default: []
                    description: "Secrets with registry credentials, each as a name\
                      \ or as {name: …}."
                    items:
                      x-kubernetes-preserve-unknown-fields: true
                    maxItems: 16
                    type: "array"
                  labels:
                    additionalProperties:
                      maxLength: 63
                      type: "string"
                    default: {}
                    description: "Labels added to the pods. The prefixes kvorum.dev/\
                      \ and app.kubernetes.io/ are reserved."
                    maxProperties: 32
                    type: "object"
                    x-kubernetes-validations:
                    - messageExpression: "'spec.pod.labels has \"' + self.filter(key,\
                        \ !key.matches('^([a-z0-9]([-a-z0-9.]*[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$')\
                        \ || !self[key].matches('^([A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?)?$'))[0]\
                        \ + '\", but a label has letters, digits, \"-\", \"_\" and\
                        \ \".\", and letters or digits at both ends; change its key\
                        \ or its value'"
                      rule: "self.all(key, key.matches('^([a-z0-9]([-a-z0-9.]*[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$')\
                        \ && self[key].matches('^([A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?)?$'))"
                    - messageExpression: "'spec.pod.labels has \"' + self.filter(key,\
                        \ key.startsWith('kvorum.dev/') || key.startsWith('app.kubernetes.io/'))[0]\
                        \ + '\", but these labels are the operator\\'s; use another\
                        \ prefix'"
                      rule: "!self.exists(key, key.startsWith('kvorum.dev/') || key.startsWith('app.kubernetes.io/'))"
                  priorityClassName:
                    description: "Priority class of the pods."
                    maxLength: 253
                    minLength: 1
                    type: "string"
                    x-kubernetes-validations:
                    - messageExpression: "'spec.pod.priorityClassName is \"' + self\
                        \ + '\"; use lower-case letters, digits, \"-\" and \".\"'"
                      rule: "self.matches('^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$')"
                  serviceAccountAnnotations:
                    additionalProperties:
                      maxLength: 1024
                      type: "string"
                    description: "Annotations of the pods' ServiceAccount, such as\
                      \ a role for workload identity."
                    maxProperties: 32
                    type: "object"
                  tolerations:
                    default: []
                    description: "Tolerations of the pods."
                    items:
                      properties:
                        effect:
                          description: "Taint effect. If unset, matches every effect."
                          maxLength: 32
                          type: "string"
                        key:
                          description: "Taint key. If unset, matches every taint."
                          maxLength: 316
                          type: "string"
                        operator:
                          description: "Equal or Exists."
                          maxLength: 16
                          type: "string"
                        tolerationSeconds:
                          description: "How long a NoExecute taint is tolerated. If\
                            \ unset, forever."
                          maximum: 31536000
                          minimum: 0
                          type: "integer"
                        value:
                          description: "Taint value for Equal."
                          maxLength: 63
                          type: "string"
                      type: "object"
                      x-kubernetes-validations:
                      - fieldPath: ".operator"
                        messageExpression: "'operator is \"' + self.operator + '\"\
                          ; use Equal or Exists'"
                        rule: "!has(self.operator) || self.operator in ['Equal', 'Exists']"
                      - fieldPath: ".effect"
                        messageExpression: "'effect is \"' + self.effect + '\"; use\
                          \ NoSchedule, PreferNoSchedule or NoExecute, or leave it\
                          \ out'"
                        rule: "!has(self.effect) || self.effect in ['NoSchedule',\
                          \ 'PreferNoSchedule', 'NoExecute']"
                      - fieldPath: ".value"
                        messageExpression: "'value is \"' + self.value + '\", but\
                          \ operator Exists takes no value; remove one of them'"
                        rule: "!has(self.operator) || self.operator != 'Exists' ||\
                          \ !has(self.value) || self.value == ''"
                      - fieldPath: ".key"
                        message: "a toleration without a key is for every taint; name\
                          \ a key, or set operator to Exists"
                        rule: "(has(self.key) && self.key != '') || (has(self.operator)\
                          \ && self.operator == 'Exists')"
                      - fieldPath: ".tolerationSeconds"
                        message: "tolerationSeconds requires effect NoExecute; set\
                          \ that effect, or remove tolerationSeconds"
                        rule: "!has(self.tolerationSeconds) || (has(self.effect) &&\
                          \ self.effect == 'NoExecute')"
                    maxItems: 32
                    type: "array"
                type: "object"
              rebalance:
                default:
                  approval: "Auto"
                  maxConcurrentMovesPerNode: 2
                  bytesPerSecondPerNode: "128Mi"
                description: "How data is rebalanced when nodes are added or removed."
                properties:
                  approval:
                    default: "Auto"
                    description: "With Manual, each plan waits for your approval,\
                      \ and the operator does not move a shard's coordinating replica\
                      \ (home) to balance load."
                    enum:
                    - "Auto"
                    - "Manual"
                    type: "string"
                  bytesPerSecondPerNode:
                    anyOf:
                    - type: "integer"
                    - type: "string"
                    default: "128Mi"
                    description: "Throughput limit of each node, in bytes per second,\
                      \ such as 50Mi."
                    x-kubernetes-int-or-string: true
                    x-kubernetes-validations:
                    - messageExpression: "'spec.rebalance.bytesPerSecondPerNode is\
                        \ ' + (type(self) == int ? (int(self) < 0 ? 'less than 0'\
                        \ : int(self) > 99999 ? 'more than 99999' : (int(self) < 10000\
                        \ ? '' : '0123456789'.substring(int(self) / 10000 % 10, int(self)\
                        \ / 10000 % 10 + 1)) + (int(self) < 1000 ? '' : '0123456789'.substring(int(self)\
                        \ / 1000 % 10, int(self) / 1000 % 10 + 1)) + (int(self) <\
                        \ 100 ? '' : '0123456789'.substring(int(self) / 100 % 10,\
                        \ int(self) / 100 % 10 + 1)) + (int(self) < 10 ? '' : '0123456789'.substring(int(self)\
                        \ / 10 % 10, int(self) / 10 % 10 + 1)) + '0123456789'.substring(int(self)\
                        \ % 10, int(self) % 10 + 1)) : self) + '; use bytes with Ki,\
                        \ Mi or Gi, such as 50Mi'"
                      rule: "type(self) == int ? self >= 1 : self.matches('^[1-9][0-9]{0,9}(Ki|Mi|Gi)?$')"
                  maxConcurrentMovesPerNode:
                    default: 2
                    description: "Shards that one node sends or receives at a time."
                    maximum: 64
                    minimum: 1
                    type: "integer"
                type: "object"
              redis:
                description: "Like shardedRedis, but the Redis lies in one shard,\
                  \ and suits about 1 GB. An entry {name: redis, redis: true} in buckets\
                  \ can add maxBytes. Excludes shardedRedis."
                type: "boolean"
              replaceAfter:
                anyOf:
                - type: "integer"
                - type: "string"
                default: "30m"
                description: "How long a node may be down before it is replaced; 0\
                  \ means never."
                x-kubernetes-int-or-string: true
                x-kubernetes-validations:
                - messageExpression: "'spec.replaceAfter is ' + (type(self) == int\
                    \ ? (int(self) < 0 ? 'less than 0' : int(self) > 99999 ? 'more\
                    \ than 99999' : (int(self) < 10000 ? '' : '0123456789'.substring(int(self)\
                    \ / 10000 % 10, int(self) / 10000 % 10 + 1)) + (int(self) < 1000\
                    \ ? '' : '0123456789'.substring(int(self) / 1000 % 10, int(self)\
                    \ / 1000 % 10 + 1)) + (int(self) < 100 ? '' : '0123456789'.substring(int(self)\
                    \ / 100 % 10, int(self) / 100 % 10 + 1)) + (int(self) < 10 ? ''\
                    \ : '0123456789'.substring(int(self) / 10 % 10, int(self) / 10\
                    \ % 10 + 1)) + '0123456789'.substring(int(self) % 10, int(self)\
                    \ % 10 + 1)) : self) + '; use a number with s, m, h or d, such\
                    \ as 30m, or 0 for never'"
                  rule: "type(self) == int ? self == 0 : self.matches('^(0|[1-9][0-9]{0,4}[smhd])$')"
              replaceWhen:
                description: "MachineGone (the default) replaces a dead node only\
                  \ if no host can reach its volume. Unreachable skips that check."
                enum:
                - "MachineGone"
                - "Unreachable"
                type: "string"
              replicas:
                description: "Total number of nodes; at least replication.factor and\
                  \ the number of zones. In autoscaling mode Auto, only the initial\
                  \ size."
                maximum: 512
                minimum: 1
                type: "integer"
              replication:
                default:
                  factor: 3
                  read: "quorum"
                  write: "quorum"
                  durability: "fsync"
                description: "How many replicas each key has, and how many must respond."
                properties:
                  durability:
                    default: "fsync"
                    description: "Whether W replicas have synced a write to disk,\
                      \ or only passed it to the OS, when it is acknowledged."
                    enum:
                    - "fsync"
                    - "os"
                    type: "string"
                  factor:
                    default: 3
                    description: "N, the number of replicas of each shard. Immutable\
                      \ once the cluster holds data."
                    maximum: 7
                    minimum: 1
                    type: "integer"
                  read:
                    anyOf:
                    - type: "integer"
                    - type: "string"
                    default: "quorum"
                    description: "R, the replicas that a read waits for: one, quorum,\
                      \ all, or an unquoted number up to factor."
                    x-kubernetes-int-or-string: true
                    x-kubernetes-validations:
                    - messageExpression: "'spec.replication.read is ' + (type(self)\
                        \ == int ? (int(self) < 0 ? 'less than 0' : int(self) > 9\
                        \ ? 'more than 9' : '0123456789'.substring(int(self) % 10,\
                        \ int(self) % 10 + 1)) : '\"' + self + '\"') + '; use one,\
                        \ quorum, all or, without quotes, a number from 1 to the factor'"
                      rule: "type(self) == int ? int(self) >= 1 && int(self) <= 7\
                        \ : self in {'one': 0, 'quorum': 0, 'all': 0}"
                  write:
                    anyOf:
                    - type: "integer"
                    - type: "string"
                    default: "quorum"
                    description: "W, the replicas that a write waits for, written\
                      \ like read. Lowering it cannot be undone for existing buckets\
                      \ that use it."
                    x-kubernetes-int-or-string: true
                    x-kubernetes-validations:
                    - messageExpression: "'spec.replication.write is ' + (type(self)\
                        \ == int ? (int(self) < 0 ? 'less than 0' : int(self) > 9\
                        \ ? 'more than 9' : '0123456789'.substring(int(self) % 10,\
                        \ int(self) % 10 + 1)) : '\"' + self + '\"') + '; use one,\
                        \ quorum, all or, without quotes, a number from 1 to the factor'"
                      rule: "type(self) == int ? int(self) >= 1 && int(self) <= 7\
                        \ : self in {'one': 0, 'quorum': 0, 'all': 0}"
                type: "object"
                x-kubernetes-validations:
                - fieldPath: ".read"
                  messageExpression: "'spec.replication.read is ' + (int(self.read)\
                    \ < 0 ? 'less than 0' : int(self.read) > 9 ? 'more than 9' : '0123456789'.substring(int(self.read)\
                    \ % 10, int(self.read) % 10 + 1)) + ', more than spec.replication.factor\
                    \ ' + (self.factor < 0 ? 'less than 0' : self.factor > 9 ? 'more\
                    \ than 9' : '0123456789'.substring(self.factor % 10, self.factor\
                    \ % 10 + 1)) + '; use one, quorum, all or a number up to the factor'"
                  rule: "type(self.read) != int || int(self.read) <= self.factor ||\
                    \ int(self.read) > 7"
                - fieldPath: ".write"
                  messageExpression: "'spec.replication.write is ' + (int(self.write)\
                    \ < 0 ? 'less than 0' : int(self.write) > 9 ? 'more than 9' :\
                    \ '0123456789'.substring(int(self.write) % 10, int(self.write)\
                    \ % 10 + 1)) + ', more than spec.replication.factor ' + (self.factor\
                    \ < 0 ? 'less than 0' : self.factor > 9 ? 'more than 9' : '0123456789'.substring(self.factor\
                    \ % 10, self.factor % 10 + 1)) + '; use one, quorum, all or a\
                    \ number up to the factor'"
                  rule: "type(self.write) != int || int(self.write) <= self.factor\
                    \ || int(self.write) > 7"
              resources:
                default:
                  requests: {}
                  limits: {}
                description: "CPU and memory of each node."
                properties:
                  limits:
                    default: {}
                    description: "Resource limits, as in a pod."
                    properties:
                      cpu:
                        description: "CPU cores, such as 2, 0.5 or 500m."
                        x-kubernetes-preserve-unknown-fields: true
                        pattern: "^([1-9][0-9]{0,5}m?|[0-9]{1,4}[.][0-9]{1,3})$"
                        minimum: 0
                        exclusiveMinimum: true
                      memory:
                        anyOf:
                        - type: "integer"
                        - type: "string"
                        description: "Memory, such as 1Gi, 1.5Gi or 1500M."
                        x-kubernetes-int-or-string: true
                        x-kubernetes-validations:
                        - messageExpression: "(type(self) == int ? (int(self) < 0\
                            \ ? 'less than 0' : int(self) > 99999 ? 'more than 99999'\
                            \ : (int(self) < 10000 ? '' : '0123456789'.substring(int(self)\
                            \ / 10000 % 10, int(self) / 10000 % 10 + 1)) + (int(self)\
                            \ < 1000 ? '' : '0123456789'.substring(int(self) / 1000\
                            \ % 10, int(self) / 1000 % 10 + 1)) + (int(self) < 100\
                            \ ? '' : '0123456789'.substring(int(self) / 100 % 10,\
                            \ int(self) / 100 % 10 + 1)) + (int(self) < 10 ? '' :\
                            \ '0123456789'.substring(int(self) / 10 % 10, int(self)\
                            \ / 10 % 10 + 1)) + '0123456789'.substring(int(self) %\
                            \ 10, int(self) % 10 + 1)) : '\"' + self + '\"') + ' is\
                            \ not an amount of memory; use bytes with a unit, such\
                            \ as 1Gi'"
                          rule: "type(self) == int ? self >= 1 : isQuantity(self)\
                            \ && !quantity(self).isLessThan(quantity('1'))"
                    type: "object"
                  requests:
                    default: {}
                    description: "Resource requests, as in a pod."
                    properties:
                      cpu:
                        description: "CPU cores, such as 2, 0.5 or 500m."
                        x-kubernetes-preserve-unknown-fields: true
                        pattern: "^([1-9][0-9]{0,5}m?|[0-9]{1,4}[.][0-9]{1,3})$"
                        minimum: 0
                        exclusiveMinimum: true
                      memory:
                        anyOf:
                        - type: "integer"
                        - type: "string"
                        description: "Memory, such as 1Gi, 1.5Gi or 1500M."
                        x-kubernetes-int-or-string: true
                        x-kubernetes-validations:
                        - messageExpression: "(type(self) == int ? (int(self) < 0\
                            \ ? 'less than 0' : int(self) > 99999 ? 'more than 99999'\
                            \ : (int(self) < 10000 ? '' : '0123456789'.substring(int(self)\
                            \ / 10000 % 10, int(self) / 10000 % 10 + 1)) + (int(self)\
                            \ < 1000 ? '' : '0123456789'.substring(int(self) / 1000\
                            \ % 10, int(self) / 1000 % 10 + 1)) + (int(self) < 100\
                            \ ? '' : '0123456789'.substring(int(self) / 100 % 10,\
                            \ int(self) / 100 % 10 + 1)) + (int(self) < 10 ? '' :\
                            \ '0123456789'.substring(int(self) / 10 % 10, int(self)\
                            \ / 10 % 10 + 1)) + '0123456789'.substring(int(self) %\
                            \ 10, int(self) % 10 + 1)) : '\"' + self + '\"') + ' is\
                            \ not an amount of memory; use bytes with a unit, such\
                            \ as 1Gi'"
                          rule: "type(self) == int ? self >= 1 : isQuantity(self)\
                            \ && !quantity(self).isLessThan(quantity('1'))"
                    type: "object"
                type: "object"
                x-kubernetes-validations:
                - fieldPath: ".requests"
                  message: "spec.resources.requests.memory is above limits.memory;\
                    \ raise the limit or lower the request"
                  rule: "!has(self.requests.memory) || !has(self.limits.memory) ||\
                    \ !isQuantity(string(self.requests.memory)) || !isQuantity(string(self.limits.memory))\
                    \ || !quantity(string(self.requests.memory)).isGreaterThan(quantity(string(self.limits.memory)))"
              restore:
                description: "The backup to bootstrap a new cluster from, for disaster\
                  \ recovery. Ignored afterwards."
                properties:
                  acceptLoss:
                    description: "Allows a backup ID that is partial or has later\
                      \ recovery points, and any choice from a cluster that a restored\
                      \ one has continued. Remove it after the bootstrap."
                    type: "boolean"
                  at:
                    description: "Restores the last recovery point up to this time,\
                      \ such as 2027-01-05T09:00:00Z or 2027-01-05 10:00 Europe/Berlin.\
                      \ Needs the change log of backup.continuous."
                    maxLength: 128
                    x-kubernetes-validations:
                    - message: "spec.restore.at needs a time of day and a time zone,\
                        \ such as 2027-01-05T09:00:00Z for UTC, 2027-01-05 10:00 +01:00\
                        \ or 2027-01-05 10:00 Europe/Berlin"
                      rule: "type(self) == int || !self.matches('^[0-9]+-[-0-9]+([T\
                        \ ][0-9:.]+)?$')"
                    x-kubernetes-int-or-string: true
                    anyOf:
                    - type: "integer"
                    - type: "string"
                  backup:
                    default: "latest"
                    description: "latest for the newest completed backup with the\
                      \ change log that follows it, or the ID of a backup, which is\
                      \ restored without the log."
                    maxLength: 64
                    pattern: "^(latest|[0-9]{8}T[0-9]{6}Z-[0-9a-f]+)$"
                    type: "string"
                  before:
                    description: "With latest, restores the newest backup that started\
                      \ before this time, without the change log. Written like at."
                    maxLength: 128
                    x-kubernetes-validations:
                    - message: "spec.restore.before needs a time of day and a time\
                        \ zone, such as 2027-01-05T09:00:00Z for UTC, 2027-01-05 10:00\
                        \ +01:00 or 2027-01-05 10:00 Europe/Berlin"
                      rule: "type(self) == int || !self.matches('^[0-9]+-[-0-9]+([T\
                        \ ][0-9:.]+)?$')"
                    x-kubernetes-int-or-string: true
                    anyOf:
                    - type: "integer"
                    - type: "string"
                  clusterId:
                    description: "If several clusters have written to the prefix,\
                      \ the one to restore: its former status.clusterId, as RestoreRefused\
                      \ and BackupPrefixShared show it."
                    maxLength: 253
                    minLength: 1
                    type: "string"
                  ifNone:
                    default: "Fail"
                    description: "What to do if the store has no backup. Fail does\
                      \ not bootstrap the cluster; Empty bootstraps an empty one."
                    enum:
                    - "Empty"
                    - "Fail"
                    type: "string"
                  store:
                    description: "Where the backup is stored, with the fields of backup.store.\
                      \ Defaults to backup.store."
                    properties:
                      claimName:
                        description: "A ReadWriteMany PVC that all nodes mount. Changing\
                          \ it restarts them."
                        maxLength: 253
                        minLength: 1
                        pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                        type: "string"
                      encryptionSecret:
                        description: "Secret that encrypts backups: 32 random bytes\
                          \ under the name current, and older keys under other names."
                        maxLength: 253
                        minLength: 1
                        pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                        type: "string"
                      prefix:
                        description: "The directory in the bucket or volume. Defaults\
                          \ to NAMESPACE/NAME."
                        maxLength: 256
                        minLength: 1
                        pattern: "^[A-Za-z0-9][-A-Za-z0-9_.]*(/[A-Za-z0-9][-A-Za-z0-9_.]*)*$"
                        type: "string"
                      s3:
                        description: "An Amazon S3 or S3-compatible bucket. Set either\
                          \ credentialsSecret or workloadIdentity."
                        properties:
                          bucket:
                            description: "Name of the bucket, which must exist."
                            maxLength: 63
                            minLength: 3
                            pattern: "^[A-Za-z0-9][-A-Za-z0-9_.]*$"
                            type: "string"
                          caSecret:
                            description: "Secret whose ca.crt verifies the server.\
                              \ Defaults to the public CAs."
                            maxLength: 253
                            minLength: 1
                            pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                            type: "string"
                          credentialsSecret:
                            description: "Secret with AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY."
                            maxLength: 253
                            minLength: 1
                            pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                            type: "string"
                          endpoint:
                            description: "URL of the server, without a path. Defaults\
                              \ to Amazon S3 in the region."
                            maxLength: 256
                            pattern: "^https?://([-A-Za-z0-9.]+|\\[[0-9a-fA-F:]+\\\
                              ])(:[0-9]{1,5})?/?$"
                            type: "string"
                          pathStyle:
                            default: false
                            description: "Puts the bucket name in the URL path instead\
                              \ of the host name."
                            type: "boolean"
                          region:
                            default: "us-east-1"
                            description: "Region of the bucket."
                            maxLength: 63
                            minLength: 1
                            pattern: "^[A-Za-z0-9][-A-Za-z0-9_.]*$"
                            type: "string"
                          workloadIdentity:
                            default: false
                            description: "Authenticates with the pod's workload identity,\
                              \ that of the ServiceAccount `CLUSTER-nodes`. Switching\
                              \ it on or off restarts the nodes."
                            type: "boolean"
                        required:
                        - "bucket"
                        type: "object"
                        x-kubernetes-validations:
                        - message: "s3 has both credentialsSecret and workloadIdentity:\
                            \ true, or neither; set one"
                          rule: "has(self.credentialsSecret) != self.workloadIdentity"
                    type: "object"
                    x-kubernetes-validations:
                    - message: "a store has both s3 and claimName, or neither; set\
                        \ one"
                      rule: "has(self.s3) != has(self.claimName)"
                type: "object"
                x-kubernetes-validations:
                - message: "before cannot be combined with a backup ID; remove one\
                    \ of them"
                  rule: "!has(self.before) || self.backup == 'latest'"
                - message: "at cannot be combined with a backup ID or before; keep\
                    \ only one of them"
                  rule: "!has(self.at) || (self.backup == 'latest' && !has(self.before))"
              rolling:
                default:
                  maxUnavailable: 1
                description: "How rolling restarts proceed."
                properties:
                  maxUnavailable:
                    default: 1
                    description: "How many nodes of one zone may restart together,\
                      \ if every shard keeps its quorum."
                    maximum: 64
                    minimum: 1
                    type: "integer"
                type: "object"
              security:
                description: "TLS and authentication for clients. A new cluster requires\
                  \ both by default."
                properties:
                  anonymous:
                    description: "Whether clients without credentials may use all\
                      \ buckets but those of KVUsers. If unset, an existing cluster\
                      \ stays as it is, and a new one refuses them and gets the KVUser\
                      \ `CLUSTER-app`."
                    type: "boolean"
                  certificateSecret:
                    description: "Secret with the server's tls.crt, tls.key and optional\
                      \ ca.crt. The certificate must name `CLUSTER-kv.NAMESPACE.svc`\
                      \ and `*.CLUSTER-nodes.NAMESPACE.svc`. If unset, the operator\
                      \ issues one."
                    maxLength: 253
                    minLength: 1
                    pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                    type: "string"
                  clientCaSecret:
                    description: "Secret whose ca.crt verifies client certificates.\
                      \ If unset, none are accepted."
                    maxLength: 253
                    minLength: 1
                    pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                    type: "string"
                  tls:
                    description: "Required rejects plaintext clients. Optional accepts\
                      \ both TLS and plaintext on the same port. If unset, a new cluster\
                      \ requires TLS, and an existing one stays as it is."
                    enum:
                    - "Optional"
                    - "Required"
                    type: "string"
                  userNamespaces:
                    description: "Other namespaces whose KVUsers may use this cluster."
                    items:
                      properties:
                        buckets:
                          description: "The buckets on which its users may have permissions."
                          items:
                            maxLength: 64
                            minLength: 1
                            type: "string"
                          maxItems: 30
                          minItems: 1
                          type: "array"
                        name:
                          description: "Name of the namespace."
                          maxLength: 63
                          minLength: 1
                          pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?$"
                          type: "string"
                        redis:
                          description: "Whether each of its KVUsers may have its own\
                            \ Redis, sharded or not."
                          type: "boolean"
                      required:
                      - "name"
                      type: "object"
                      x-kubernetes-validations:
                      - message: "spec.security.userNamespaces has an entry that grants\
                          \ nothing; list its buckets, or add redis: true"
                        rule: "has(self.buckets) || (has(self.redis) && self.redis)"
                    maxItems: 256
                    type: "array"
                type: "object"
              service:
                default:
                  type: "ClusterIP"
                  annotations: {}
                description: "The Service that clients use."
                properties:
                  annotations:
                    additionalProperties:
                      maxLength: 1024
                      type: "string"
                    default: {}
                    description: "Annotations of the Service, for example for a load\
                      \ balancer."
                    maxProperties: 32
                    type: "object"
                  externalTrafficPolicy:
                    description: "As in a Service. Local preserves client addresses.\
                      \ Defaults to Cluster."
                    enum:
                    - "Cluster"
                    - "Local"
                    type: "string"
                  from:
                    description: "CIDR blocks that may connect, for type LoadBalancer\
                      \ only. If empty, all may."
                    items:
                      maxLength: 49
                      type: "string"
                    maxItems: 32
                    type: "array"
                    x-kubernetes-validations:
                    - message: "spec.service.from has an invalid CIDR block; use addresses\
                        \ and the lengths of their prefixes, such as 10.1.0.0/16"
                      rule: "self.all(block, block.matches('^(((25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])[.]){3}(25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])/(3[0-2]|[12]?[0-9])|[0-9a-fA-F]{0,4}(:[0-9a-fA-F]{0,4}){2,7}/(12[0-8]|1[01][0-9]|[1-9]?[0-9]))$'))"
                  httpAppProtocol:
                    description: "The appProtocol of port 8080: tcp, http, https,\
                      \ or empty for none. The default is tcp, so that a service mesh\
                      \ lets TLS pass. An existing Service gets it once TLS is required."
                    maxLength: 5
                    pattern: "^(tcp|http|https)?$"
                    type: "string"
                  ipFamilyPolicy:
                    description: "As in a Service, for all Services of the cluster.\
                      \ Defaults to SingleStack."
                    enum:
                    - "PreferDualStack"
                    - "RequireDualStack"
                    - "SingleStack"
                    type: "string"
                  nodePorts:
                    description: "Fixed node ports. Kubernetes chooses those that\
                      \ are unset."
                    properties:
                      http:
                        description: "For HTTP, port 8080."
                        maximum: 65535
                        minimum: 1
                        type: "integer"
                      resp:
                        description: "For RESP, port 6379."
                        maximum: 65535
                        minimum: 1
                        type: "integer"
                      single:
                        description: "For the single endpoint, port 6380."
                        maximum: 65535
                        minimum: 1
                        type: "integer"
                    type: "object"
                    x-kubernetes-validations:
                    - message: "spec.service.nodePorts has a number twice; give every\
                        \ port a number of its own"
                      rule: "!(has(self.http) && has(self.resp) && self.http == self.resp)\
                        \ && !(has(self.http) && has(self.single) && self.http ==\
                        \ self.single) && !(has(self.resp) && has(self.single) &&\
                        \ self.resp == self.single)"
                  trafficDistribution:
                    description: "Both values send clients to nodes in their own zone,\
                      \ if one is ready. This also applies to spec.external, and needs\
                      \ Kubernetes 1.31."
                    enum:
                    - "PreferClose"
                    - "PreferSameZone"
                    type: "string"
                  type:
                    default: "ClusterIP"
                    description: "The Service type."
                    enum:
                    - "ClusterIP"
                    - "LoadBalancer"
                    - "NodePort"
                    type: "string"
                type: "object"
                x-kubernetes-validations:
                - fieldPath: ".nodePorts"
                  message: "spec.service.nodePorts is set, but a Service of type ClusterIP\
                    \ has none; change spec.service.type"
                  rule: "!has(self.nodePorts) || self.type != 'ClusterIP'"
                - fieldPath: ".from"
                  message: "spec.service.from is set, but only a load balancer checks\
                    \ sources; change spec.service.type"
                  rule: "!has(self.from) || size(self.from) == 0 || self.type == 'LoadBalancer'"
                - fieldPath: ".externalTrafficPolicy"
                  message: "spec.service.externalTrafficPolicy is set, but a Service\
                    \ of type ClusterIP has none; remove it, or change the type"
                  rule: "!has(self.externalTrafficPolicy) || self.type != 'ClusterIP'"
              shardedRedis:
                description: "Declares a sharded Redis beside the bucket default:\
                  \ the bucket redis, with 16 databases, which anonymous Redis clients\
                  \ use. An entry {name: redis, redis: true, crossSlot: true} in buckets\
                  \ can add maxBytes or pipelineOrder. It cannot replace an existing\
                  \ spec.redis."
                type: "boolean"
              shards:
                default: 256
                description: "Number of shards, the units in which data moves between\
                  \ nodes. A power of two. From 8 up it can be doubled, which cannot\
                  \ be undone."
                maximum: 16384
                minimum: 1
                type: "integer"
                x-kubernetes-validations:
                - messageExpression: "'spec.shards is ' + (self < 0 ? 'less than 0'\
                    \ : self > 99999 ? 'more than 99999' : (self < 10000 ? '' : '0123456789'.substring(self\
                    \ / 10000 % 10, self / 10000 % 10 + 1)) + (self < 1000 ? '' :\
                    \ '0123456789'.substring(self / 1000 % 10, self / 1000 % 10 +\
                    \ 1)) + (self < 100 ? '' : '0123456789'.substring(self / 100 %\
                    \ 10, self / 100 % 10 + 1)) + (self < 10 ? '' : '0123456789'.substring(self\
                    \ / 10 % 10, self / 10 % 10 + 1)) + '0123456789'.substring(self\
                    \ % 10, self % 10 + 1)) + ', not a power of two; use 256, or 1024\
                    \ for more than 60 nodes'"
                  rule: "self in [1, 2, 4, 8, 16, 32, 64, 128, 256, 512, 1024, 2048,\
                    \ 4096, 8192, 16384]"
                - messageExpression: "'spec.shards goes from ' + (oldSelf < 0 ? 'less\
                    \ than 0' : oldSelf > 99999 ? 'more than 99999' : (oldSelf < 10000\
                    \ ? '' : '0123456789'.substring(oldSelf / 10000 % 10, oldSelf\
                    \ / 10000 % 10 + 1)) + (oldSelf < 1000 ? '' : '0123456789'.substring(oldSelf\
                    \ / 1000 % 10, oldSelf / 1000 % 10 + 1)) + (oldSelf < 100 ? ''\
                    \ : '0123456789'.substring(oldSelf / 100 % 10, oldSelf / 100 %\
                    \ 10 + 1)) + (oldSelf < 10 ? '' : '0123456789'.substring(oldSelf\
                    \ / 10 % 10, oldSelf / 10 % 10 + 1)) + '0123456789'.substring(oldSelf\
                    \ % 10, oldSelf % 10 + 1)) + ' to ' + (self < 0 ? 'less than 0'\
                    \ : self > 99999 ? 'more than 99999' : (self < 10000 ? '' : '0123456789'.substring(self\
                    \ / 10000 % 10, self / 10000 % 10 + 1)) + (self < 1000 ? '' :\
                    \ '0123456789'.substring(self / 1000 % 10, self / 1000 % 10 +\
                    \ 1)) + (self < 100 ? '' : '0123456789'.substring(self / 100 %\
                    \ 10, self / 100 % 10 + 1)) + (self < 10 ? '' : '0123456789'.substring(self\
                    \ / 10 % 10, self / 10 % 10 + 1)) + '0123456789'.substring(self\
                    \ % 10, self % 10 + 1)) + ', but shards stay, or double; keep\
                    \ ' + (oldSelf < 0 ? 'less than 0' : oldSelf > 99999 ? 'more than\
                    \ 99999' : (oldSelf < 10000 ? '' : '0123456789'.substring(oldSelf\
                    \ / 10000 % 10, oldSelf / 10000 % 10 + 1)) + (oldSelf < 1000 ?\
                    \ '' : '0123456789'.substring(oldSelf / 1000 % 10, oldSelf / 1000\
                    \ % 10 + 1)) + (oldSelf < 100 ? '' : '0123456789'.substring(oldSelf\
                    \ / 100 % 10, oldSelf / 100 % 10 + 1)) + (oldSelf < 10 ? '' :\
                    \ '0123456789'.substring(oldSelf / 10 % 10, oldSelf / 10 % 10\
                    \ + 1)) + '0123456789'.substring(oldSelf % 10, oldSelf % 10 +\
                    \ 1)) + ' or set ' + (oldSelf * 2 < 0 ? 'less than 0' : oldSelf\
                    \ * 2 > 99999 ? 'more than 99999' : (oldSelf * 2 < 10000 ? ''\
                    \ : '0123456789'.substring(oldSelf * 2 / 10000 % 10, oldSelf *\
                    \ 2 / 10000 % 10 + 1)) + (oldSelf * 2 < 1000 ? '' : '0123456789'.substring(oldSelf\
                    \ * 2 / 1000 % 10, oldSelf * 2 / 1000 % 10 + 1)) + (oldSelf *\
                    \ 2 < 100 ? '' : '0123456789'.substring(oldSelf * 2 / 100 % 10,\
                    \ oldSelf * 2 / 100 % 10 + 1)) + (oldSelf * 2 < 10 ? '' : '0123456789'.substring(oldSelf\
                    \ * 2 / 10 % 10, oldSelf * 2 / 10 % 10 + 1)) + '0123456789'.substring(oldSelf\
                    \ * 2 % 10, oldSelf * 2 % 10 + 1))"
                  rule: "self == oldSelf || self == oldSelf * 2"
              storage:
                default:
                  size: "10Gi"
                  whenDeleted: "Retain"
                  whenScaled: "Retain"
                description: "The volume of each node."
                properties:
                  autoGrow:
                    description: "Expands volumes automatically as they fill up."
                    properties:
                      atPercent:
                        default: 70
                        description: "When one volume is fuller than this percentage,\
                          \ all volumes of its pool are expanded, which cannot be\
                          \ undone."
                        maximum: 95
                        minimum: 1
                        type: "integer"
                      byPercent:
                        default: 50
                        description: "The percentage by which they are expanded."
                        maximum: 400
                        minimum: 1
                        type: "integer"
                      maxSize:
                        description: "The limit of automatic expansion; at least storage.size."
                        maxLength: 16
                        type: "string"
                    required:
                    - "maxSize"
                    type: "object"
                  size:
                    default: "10Gi"
                    description: "Size of each volume; at least 512Mi. Raising it\
                      \ expands the volumes, which cannot be undone."
                    maxLength: 16
                    type: "string"
                    x-kubernetes-validations:
                    - messageExpression: "'spec.storage.size is \"' + self + '\";\
                        \ use bytes with a unit, such as 10Gi'"
                      rule: "self.matches('^([0-9]{1,7}([.][0-9]{1,6})?([KMGT]i|[kMGT])|[0-9]{1,15})$')"
                    - messageExpression: "'spec.storage.size is ' + self + ', but\
                        \ a node keeps 256Mi free; use at least 512Mi'"
                      rule: "!self.matches('^([0-9]{1,7}([.][0-9]{1,6})?([KMGT]i|[kMGT])|[0-9]{1,15})$')\
                        \ || !quantity(self).isLessThan(quantity('512Mi'))"
                  storageClassName:
                    description: "Storage class of the volumes. Immutable. If unset,\
                      \ the default class."
                    maxLength: 253
                    minLength: 1
                    type: "string"
                    x-kubernetes-validations:
                    - messageExpression: "'spec.storage.storageClassName is \"' +\
                        \ self + '\"; use lower-case letters, digits, \"-\" and \"\
                        .\"'"
                      rule: "self.matches('^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$')"
                  whenDeleted:
                    default: "Retain"
                    description: "What happens to the PVCs when the KVCluster is deleted."
                    enum:
                    - "Delete"
                    - "Retain"
                    type: "string"
                  whenScaled:
                    default: "Retain"
                    description: "What happens to the PVC of a node that is removed\
                      \ by scaling down."
                    enum:
                    - "Delete"
                    - "Retain"
                    type: "string"
                type: "object"
                x-kubernetes-validations:
                - messageExpression: "'spec.storage.storageClassName goes from ' +\
                    \ (has(oldSelf.storageClassName) ? oldSelf.storageClassName :\
                    \ 'the default class') + ' to ' + (has(self.storageClassName)\
                    \ ? self.storageClassName : 'the default class') + ', but a volume\
                    \ keeps its class; restore the old value, and add pools of the\
                    \ new class'"
                  rule: "has(self.storageClassName) == has(oldSelf.storageClassName)\
                    \ && (!has(self.storageClassName) || self.storageClassName ==\
                    \ oldSelf.storageClassName)"
                - fieldPath: ".autoGrow.maxSize"
                  messageExpression: "'spec.storage.autoGrow.maxSize is ' + self.autoGrow.maxSize\
                    \ + '; use bytes with a unit, at least spec.storage.size ' + self.size"
                  rule: "!has(self.autoGrow) || !isQuantity(self.size) || (self.autoGrow.maxSize.matches('^([0-9]{1,7}([.][0-9]{1,6})?([KMGT]i|[kMGT])|[0-9]{1,15})$')\
                    \ && !quantity(self.autoGrow.maxSize).isLessThan(quantity(self.size)))"
              zones:
                description: "The zones, or node pools within zones, over which nodes\
                  \ are spread by weight."
                items:
                  properties:
                    inZone:
                      description: "The pool's zone, by default also matched against\
                        \ topology.kubernetes.io/zone. Immutable. Defaults to the\
                        \ pool's name."
                      maxLength: 40
                      minLength: 1
                      pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?$"
                      type: "string"
                    name:
                      description: "The pool's name and, without inZone, its zone.\
                        \ Together with the cluster's name, at most 51 characters."
                      maxLength: 40
                      minLength: 1
                      type: "string"
                      x-kubernetes-validations:
                      - messageExpression: "'spec.zones has a zone named \"' + self\
                          \ + '\"; use lower-case letters, digits and \"-\"'"
                        rule: "self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')"
                    nodeSelector:
                      additionalProperties:
                        maxLength: 63
                        type: "string"
                      description: "Selects Kubernetes nodes instead of the zone label.\
                        \ {} makes a logical zone that may use any of them."
                      maxProperties: 16
                      type: "object"
                      x-kubernetes-validations:
                      - messageExpression: "'spec.zones[].nodeSelector has \"' + self.filter(key,\
                          \ !key.matches('^([a-z0-9]([-a-z0-9.]*[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$')\
                          \ || !self[key].matches('^([A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?)?$'))[0]\
                          \ + '\", but a label has letters, digits, \"-\", \"_\" and\
                          \ \".\", and letters or digits at both ends; change its\
                          \ key or its value'"
                        rule: "self.all(key, key.matches('^([a-z0-9]([-a-z0-9.]*[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$')\
                          \ && self[key].matches('^([A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?)?$'))"
                    nodeWeight:
                      description: "How many shards each node holds, relative to other\
                        \ nodes. Defaults to 1. Must be equal in all pools in autoscaling\
                        \ mode Auto."
                      maximum: 100
                      minimum: 1
                      type: "integer"
                    resources:
                      description: "Replaces the whole of spec.resources for this\
                        \ pool, with the same fields."
                      properties:
                        limits:
                          description: "Resource limits, as in a pod."
                          properties:
                            cpu:
                              description: "CPU cores, such as 2, 0.5 or 500m."
                              x-kubernetes-preserve-unknown-fields: true
                              pattern: "^([1-9][0-9]{0,5}m?|[0-9]{1,4}[.][0-9]{1,3})$"
                              minimum: 0
                              exclusiveMinimum: true
                            memory:
                              anyOf:
                              - type: "integer"
                              - type: "string"
                              description: "Memory, such as 1Gi, 1.5Gi or 1500M."
                              x-kubernetes-int-or-string: true
                              pattern: "^[0-9]{1,15}([.][0-9]{1,6})?([KMGT]i|[kMGT])?$"
                              minimum: 1
                          type: "object"
                        requests:
                          description: "Resource requests, as in a pod."
                          properties:
                            cpu:
                              description: "CPU cores, such as 2, 0.5 or 500m."
                              x-kubernetes-preserve-unknown-fields: true
                              pattern: "^([1-9][0-9]{0,5}m?|[0-9]{1,4}[.][0-9]{1,3})$"
                              minimum: 0
                              exclusiveMinimum: true
                            memory:
                              anyOf:
                              - type: "integer"
                              - type: "string"
                              description: "Memory, such as 1Gi, 1.5Gi or 1500M."
                              x-kubernetes-int-or-string: true
                              pattern: "^[0-9]{1,15}([.][0-9]{1,6})?([KMGT]i|[kMGT])?$"
                              minimum: 1
                          type: "object"
                      type: "object"
                    storage:
                      description: "Overrides spec.storage for this pool."
                      properties:
                        size:
                          description: "Size of each volume. Raising it cannot be\
                            \ undone."
                          maxLength: 16
                          type: "string"
                          x-kubernetes-validations:
                          - messageExpression: "'spec.zones[].storage.size is ' +\
                              \ self + '; use a size with a unit, at least 512Mi'"
                            rule: "self.matches('^([0-9]{1,7}([.][0-9]{1,6})?([KMGT]i|[kMGT])|[0-9]{1,15})$')\
                              \ && !quantity(self).isLessThan(quantity('512Mi'))"
                        storageClassName:
                          description: "Storage class of the volumes. Immutable."
                          maxLength: 253
                          minLength: 1
                          pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                          type: "string"
                      type: "object"
                    weight:
                      description: "The pool's share of its zone's nodes. The largest\
                        \ weight in a zone is that zone's share of all nodes. Defaults\
                        \ to 1."
                      maximum: 100
                      minimum: 1
                      type: "integer"
                  required:
                  - "name"
                  type: "object"
                  x-kubernetes-validations:
                  - message: "spec.zones[].inZone changes, but nodes keep their zone;\
                      \ restore it, or add a pool with another name"
                    rule: "(has(self.inZone) ? self.inZone : self.name) == (has(oldSelf.inZone)\
                      \ ? oldSelf.inZone : oldSelf.name)"
                  - message: "spec.zones[].storage.storageClassName changes, but a\
                      \ volume keeps its class; restore it, or add a pool with another\
                      \ name"
                    rule: "(has(self.storage) && has(self.storage.storageClassName)\
                      \ ? self.storage.storageClassName : '') == (has(oldSelf.storage)\
                      \ && has(oldSelf.storage.storageClassName) ? oldSelf.storage.storageClassName\
                      \ : '')"
                maxItems: 18
                minItems: 1
                type: "array"
                x-kubernetes-list-type: "map"
                x-kubernetes-list-map-keys:
                - "name"
            required:
            - "replicas"
            - "zones"
            type: "object"
            x-kubernetes-validations:
            - fieldPath: ".replicas"
              messageExpression: "'spec.replicas is ' + (self.replicas < 0 ? 'less\
                \ than 0' : self.replicas > 9 ? 'more than 9' : '0123456789'.substring(self.replicas\
                \ % 10, self.replicas % 10 + 1)) + ', fewer than spec.replication.factor\
                \ ' + (self.replication.factor < 0 ? 'less than 0' : self.replication.factor\
                \ > 9 ? 'more than 9' : '0123456789'.substring(self.replication.factor\
                \ % 10, self.replication.factor % 10 + 1)) + '; set replicas to at\
                \ least ' + (self.replication.factor < 0 ? 'less than 0' : self.replication.factor\
                \ > 9 ? 'more than 9' : '0123456789'.substring(self.replication.factor\
                \ % 10, self.replication.factor % 10 + 1)) + ' or lower the factor'"
              rule: "self.replicas >= self.replication.factor || self.replicas < 1"
            - fieldPath: ".replicas"
              messageExpression: "'spec.replicas is ' + (self.replicas < 0 ? 'less\
                \ than 0' : self.replicas > 999 ? 'more than 999' : (self.replicas\
                \ < 100 ? '' : '0123456789'.substring(self.replicas / 100 % 10, self.replicas\
                \ / 100 % 10 + 1)) + (self.replicas < 10 ? '' : '0123456789'.substring(self.replicas\
                \ / 10 % 10, self.replicas / 10 % 10 + 1)) + '0123456789'.substring(self.replicas\
                \ % 10, self.replicas % 10 + 1)) + ', but spec.zones has ' + (size(self.zones)\
                \ < 0 ? 'less than 0' : size(self.zones) > 999 ? 'more than 999' :\
                \ (size(self.zones) < 100 ? '' : '0123456789'.substring(size(self.zones)\
                \ / 100 % 10, size(self.zones) / 100 % 10 + 1)) + (size(self.zones)\
                \ < 10 ? '' : '0123456789'.substring(size(self.zones) / 10 % 10, size(self.zones)\
                \ / 10 % 10 + 1)) + '0123456789'.substring(size(self.zones) % 10,\
                \ size(self.zones) % 10 + 1)) + ' zones and none may stay empty; set\
                \ replicas to at least ' + (size(self.zones) < 0 ? 'less than 0' :\
                \ size(self.zones) > 999 ? 'more than 999' : (size(self.zones) < 100\
                \ ? '' : '0123456789'.substring(size(self.zones) / 100 % 10, size(self.zones)\
                \ / 100 % 10 + 1)) + (size(self.zones) < 10 ? '' : '0123456789'.substring(size(self.zones)\
                \ / 10 % 10, size(self.zones) / 10 % 10 + 1)) + '0123456789'.substring(size(self.zones)\
                \ % 10, size(self.zones) % 10 + 1)) + ' or remove a zone'"
              rule: "self.replicas >= size(self.zones) || self.replicas < 1"
            - fieldPath: ".zones"
              message: "spec.zones names a zone twice; give every zone a name of its\
                \ own"
              rule: "self.zones.all(z, self.zones.exists_one(o, o.name == z.name))"
            - fieldPath: ".buckets"
              message: "spec.buckets names a bucket twice; give every bucket a name\
                \ of its own"
              rule: "self.buckets.all(b, self.buckets.exists_one(o, o.name == b.name))"
            - fieldPath: ".buckets"
              message: "spec.buckets has a database number twice; give every bucket\
                \ a number of its own, or none"
              rule: "self.buckets.all(b, !has(b.database) || self.buckets.exists_one(o,\
                \ has(o.database) && o.database == b.database))"
            - fieldPath: ".redis"
              message: "spec.redis declares the bucket redis, but spec.buckets has\
                \ one of that name without redis: true; add that to the entry, or\
                \ remove spec.redis"
              rule: "!has(self.redis) || !self.redis || self.buckets.all(b, b.name\
                \ != 'redis' || (has(b.redis) && b.redis))"
            - fieldPath: ".redis"
              message: "spec.redis gives anonymous clients the databases 0 to 15,\
                \ but another bucket in spec.buckets has a database number; remove\
                \ the number, or replace spec.redis with an entry {name: redis, redis:\
                \ true}"
              rule: "!has(self.redis) || !self.redis || self.buckets.all(b, b.name\
                \ == 'redis' || !has(b.database))"
            - fieldPath: ".redis"
              message: "spec.redis declares a single-shard Redis, but the entry redis\
                \ in spec.buckets has crossSlot: true; remove that, or use spec.shardedRedis"
              rule: "!has(self.redis) || !self.redis || self.buckets.all(o, o.name\
                \ != 'redis' || !(has(o.redis) && o.redis && has(o.crossSlot) && o.crossSlot))"
            - fieldPath: ".shardedRedis"
              message: "spec.redis and spec.shardedRedis both declare the bucket redis;\
                \ keep one, and for a second Redis add {name: NEW, redis: true, crossSlot:\
                \ true} to spec.buckets"
              rule: "!has(self.shardedRedis) || !self.shardedRedis || !has(self.redis)\
                \ || !self.redis"
            - fieldPath: ".shardedRedis"
              message: "spec.shardedRedis declares the bucket redis, but spec.buckets\
                \ has one of that name without redis: true and crossSlot: true; add\
                \ them to the entry, or remove spec.shardedRedis"
              rule: "!has(self.shardedRedis) || !self.shardedRedis || self.buckets.all(o,\
                \ o.name != 'redis' || (has(o.redis) && o.redis && has(o.crossSlot)\
                \ && o.crossSlot))"
            - fieldPath: ".shardedRedis"
              message: "spec.shardedRedis gives anonymous clients the databases 0\
                \ to 15, but another bucket in spec.buckets has a database number;\
                \ remove the number, or replace spec.shardedRedis with an entry {name:\
                \ redis, redis: true, crossSlot: true}"
              rule: "!has(self.shardedRedis) || !self.shardedRedis || self.buckets.all(b,\
                \ b.name == 'redis' || !has(b.database))"
            - fieldPath: ".buckets"
              messageExpression: "'spec.buckets asks one bucket to read more replicas\
                \ than spec.replication.factor ' + (self.replication.factor < 0 ?\
                \ 'less than 0' : self.replication.factor > 9 ? 'more than 9' : '0123456789'.substring(self.replication.factor\
                \ % 10, self.replication.factor % 10 + 1)) + '; use one, quorum, all\
                \ or a number up to the factor'"
              rule: "self.buckets.all(b, !has(b.read) || type(b.read) != int || int(b.read)\
                \ <= self.replication.factor || int(b.read) > 7)"
            - fieldPath: ".buckets"
              messageExpression: "'spec.buckets asks one bucket to write more replicas\
                \ than spec.replication.factor ' + (self.replication.factor < 0 ?\
                \ 'less than 0' : self.replication.factor > 9 ? 'more than 9' : '0123456789'.substring(self.replication.factor\
                \ % 10, self.replication.factor % 10 + 1)) + '; use one, quorum, all\
                \ or a number up to the factor'"
              rule: "self.buckets.all(b, !has(b.write) || type(b.write) != int ||\
                \ int(b.write) <= self.replication.factor || int(b.write) > 7)"
            - fieldPath: ".buckets"
              message: "spec.buckets has a bucket with conflict: lww whose write level\
                \ is not above half of spec.replication.factor; set its write to quorum,\
                \ or use conflict: siblings"
              rule: "self.buckets.all(b, !has(b.conflict) || b.conflict != 'lww' ||\
                \ (has(b.write) ? b.write == 'quorum' || b.write == 'all' || (b.write\
                \ == 'one' && self.replication.factor == 1) || (type(b.write) == int\
                \ && int(b.write) * 2 > self.replication.factor) : self.replication.write\
                \ == 'quorum' || self.replication.write == 'all' || (self.replication.write\
                \ == 'one' && self.replication.factor == 1) || (type(self.replication.write)\
                \ == int && int(self.replication.write) * 2 > self.replication.factor)))"
            - fieldPath: ".autoscaling.minReplicas"
              messageExpression: "'spec.autoscaling.minReplicas is ' + (self.autoscaling.minReplicas\
                \ < 0 ? 'less than 0' : self.autoscaling.minReplicas > 9 ? 'more than\
                \ 9' : '0123456789'.substring(self.autoscaling.minReplicas % 10, self.autoscaling.minReplicas\
                \ % 10 + 1)) + ', fewer than spec.replication.factor ' + (self.replication.factor\
                \ < 0 ? 'less than 0' : self.replication.factor > 9 ? 'more than 9'\
                \ : '0123456789'.substring(self.replication.factor % 10, self.replication.factor\
                \ % 10 + 1)) + '; raise it to the factor'"
              rule: "!has(self.autoscaling.minReplicas) || self.autoscaling.minReplicas\
                \ >= self.replication.factor || self.autoscaling.minReplicas < 1"
            - fieldPath: ".autoscaling.maxReplicas"
              messageExpression: "'spec.autoscaling allows no size between minReplicas\
                \ ' + (self.autoscaling.minReplicas < 0 ? 'less than 0' : self.autoscaling.minReplicas\
                \ > 999 ? 'more than 999' : (self.autoscaling.minReplicas < 100 ?\
                \ '' : '0123456789'.substring(self.autoscaling.minReplicas / 100 %\
                \ 10, self.autoscaling.minReplicas / 100 % 10 + 1)) + (self.autoscaling.minReplicas\
                \ < 10 ? '' : '0123456789'.substring(self.autoscaling.minReplicas\
                \ / 10 % 10, self.autoscaling.minReplicas / 10 % 10 + 1)) + '0123456789'.substring(self.autoscaling.minReplicas\
                \ % 10, self.autoscaling.minReplicas % 10 + 1)) + ' and maxReplicas\
                \ ' + (self.autoscaling.maxReplicas < 0 ? 'less than 0' : self.autoscaling.maxReplicas\
                \ > 999 ? 'more than 999' : (self.autoscaling.maxReplicas < 100 ?\
                \ '' : '0123456789'.substring(self.autoscaling.maxReplicas / 100 %\
                \ 10, self.autoscaling.maxReplicas / 100 % 10 + 1)) + (self.autoscaling.maxReplicas\
                \ < 10 ? '' : '0123456789'.substring(self.autoscaling.maxReplicas\
                \ / 10 % 10, self.autoscaling.maxReplicas / 10 % 10 + 1)) + '0123456789'.substring(self.autoscaling.maxReplicas\
                \ % 10, self.autoscaling.maxReplicas % 10 + 1)) + (size(self.zones.filter(z,\
                \ self.zones.all(o, o.name >= z.name || (has(o.inZone) ? o.inZone\
                \ : o.name) != (has(z.inZone) ? z.inZone : z.name)))) == self.replication.factor\
                \ ? ' in whole rounds of ' + (self.replication.factor < 0 ? 'less\
                \ than 0' : self.replication.factor > 9 ? 'more than 9' : '0123456789'.substring(self.replication.factor\
                \ % 10, self.replication.factor % 10 + 1)) + ' nodes, one per zone'\
                \ : '') + '; raise maxReplicas or lower minReplicas'"
              rule: "!has(self.autoscaling.minReplicas) || !has(self.autoscaling.maxReplicas)\
                \ || (size(self.zones.filter(z, self.zones.all(o, o.name >= z.name\
                \ || (has(o.inZone) ? o.inZone : o.name) != (has(z.inZone) ? z.inZone\
                \ : z.name)))) == self.replication.factor ? (self.autoscaling.minReplicas\
                \ + self.replication.factor - 1) / self.replication.factor <= self.autoscaling.maxReplicas\
                \ / self.replication.factor : self.autoscaling.minReplicas <= self.autoscaling.maxReplicas)"
            - fieldPath: ".autoscaling.mode"
              message: "spec.autoscaling.mode is Auto, but the pools differ in nodeWeight;\
                \ give all the same nodeWeight, or set the mode to Recommend"
              rule: "self.autoscaling.mode != 'Auto' || self.zones.all(z, (has(z.nodeWeight)\
                \ ? z.nodeWeight : 1) == (has(self.zones[0].nodeWeight) ? self.zones[0].nodeWeight\
                \ : 1))"
            - fieldPath: ".external"
              message: "spec.external requires TLS and authentication; set spec.security.tls\
                \ to Required and spec.security.anonymous to false, or remove spec.external"
              rule: "!has(self.external) || !has(self.security) || ((!has(self.security.tls)\
                \ || self.security.tls != 'Optional') && (!has(self.security.anonymous)\
                \ || !self.security.anonymous))"
            - fieldPath: ".restore"
              message: "spec.restore has no store; set spec.restore.store or spec.backup.store"
              rule: "!has(self.restore) || has(self.restore.store) || has(self.backup)"
          status:
            description: "The observed state, written by the operator."
            properties:
              autoscaler:
                description: "The autoscaler's last decision."
                properties:
                  reason:
                    description: "The reason, with the load at the time of the decision."
                    maxLength: 256
                    type: "string"
                  since:
                    description: "When it was decided."
                    maxLength: 40
                    type: "string"
                  targetReplicas:
                    description: "The desired number of nodes."
                    type: "integer"
                type: "object"
              backup:
                description: "Backups and rehearsals, if spec.backup is set."
                properties:
                  continuous:
                    description: "The recovery points of backup.continuous."
                    properties:
                      gaps:
                        description: "How many gaps the change log has had."
                        type: "integer"
                      newestPoint:
                        description: "The newest recovery point. While Archiving is\
                          \ True, it is refreshed once a minute."
                        maxLength: 40
                        type: "string"
                      unbrokenSince:
                        description: "The start of the unbroken range of recovery\
                          \ points, even if it has expired."
                        maxLength: 40
                        type: "string"
                    type: "object"
                  delayedStop:
                    description: "The last restart, removal or sleep that waited for\
                      \ a recovery point."
                    properties:
                      since:
                        description: "When the wait began. It ends after 30 s at the\
                          \ latest."
                        maxLength: 40
                        type: "string"
                      target:
                        description: "The UID of the pod that is to stop, or sleep\
                          \ for all pods."
                        maxLength: 128
                        type: "string"
                    type: "object"
                  lastCompleted:
                    description: "When the newest completed backup started."
                    maxLength: 40
                    type: "string"
                  lastCompletedId:
                    description: "The ID of that backup."
                    maxLength: 64
                    type: "string"
                  lastRehearsed:
                    description: "When the last successful restore test (rehearsal)\
                      \ started."
                    maxLength: 40
                    type: "string"
                  overdueAt:
                    description: "When the next backup becomes overdue: the second\
                      \ scheduled time after that backup."
                    maxLength: 40
                    type: "string"
                  rehearsalFailure:
                    description: "Why the last rehearsal failed; cleared when one\
                      \ succeeds."
                    maxLength: 1024
                    type: "string"
                  rehearsalsUntil:
                    description: "The time up to which backup.rehearse has been processed."
                    maxLength: 40
                    type: "string"
                  scheduledUntil:
                    description: "The time up to which backup.schedule has been processed."
                    maxLength: 40
                    type: "string"
                type: "object"
              buckets:
                description: "The existing buckets, including those removed from the\
                  \ spec. Those of KVUsers come last, and are left out beyond 128."
                items:
                  properties:
                    conflict:
                      description: "The bucket's conflict rule."
                      maxLength: 16
                      type: "string"
                    crossSlot:
                      description: "True if its transactions may span slots."
                      type: "boolean"
                    id:
                      description: "The ID for the annotation kvorum.dev/delete-buckets.\
                        \ Unset while the nodes are too old."
                      maxLength: 72
                      type: "string"
                    listed:
                      description: "False if neither the spec nor a KVUser asks for\
                        \ it. It keeps its data until it is deleted."
                      type: "boolean"
                    maxPairBytes:
                      description: "The current limit, which the spec cannot lower."
                      type: "integer"
                    mode:
                      description: "The bucket's mode."
                      maxLength: 16
                      type: "string"
                    name:
                      description: "The bucket's name."
                      maxLength: 63
                      type: "string"
                    oneSlot:
                      description: "Whether its keys share one slot."
                      type: "boolean"
                    redis:
                      description: "True for a Redis bucket."
                      type: "boolean"
                  required:
                  - "conflict"
                  - "maxPairBytes"
                  - "mode"
                  - "name"
                  - "oneSlot"
                  type: "object"
                maxItems: 128
                type: "array"
              clusterId:
                description: "The permanent ID of the cluster's data."
                maxLength: 64
                type: "string"
              conditions:
                description: "The state of the cluster, as standard Kubernetes conditions."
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
                maxItems: 16
                type: "array"
                x-kubernetes-list-type: "map"
                x-kubernetes-list-map-keys:
                - "type"
              endpoints:
                description: "Where clients connect inside the Kubernetes cluster."
                properties:
                  externalHttp:
                    description: "HTTP address for clients outside Kubernetes, once\
                      \ it is usable."
                    maxLength: 300
                    type: "string"
                  externalResp:
                    description: "RESP address for clients outside Kubernetes, once\
                      \ it is usable."
                    maxLength: 300
                    type: "string"
                  http:
                    description: "HTTP address of the client Service."
                    maxLength: 256
                    type: "string"
                  resp:
                    description: "RESP address of the client Service."
                    maxLength: 256
                    type: "string"
                  single:
                    description: "RESP address at which the cluster looks like a single\
                      \ Redis. Unset while no pod offers it."
                    maxLength: 256
                    type: "string"
                type: "object"
              journal:
                description: "The last 20 actions and condition changes, oldest first."
                items:
                  maxLength: 256
                  type: "string"
                maxItems: 20
                type: "array"
              nodes:
                description: "Ready nodes out of all nodes."
                maxLength: 16
                type: "string"
              observedGeneration:
                description: "The generation of the spec that this status describes."
                type: "integer"
              phase:
                description: "A one-word summary. Programs should read conditions\
                  \ instead."
                maxLength: 32
                type: "string"
              readyReplicas:
                description: "Number of ready nodes."
                type: "integer"
              rebuilds:
                description: "Nodes that are copying their shards from other replicas."
                items:
                  properties:
                    bytes:
                      description: "Bytes of the keys and values received."
                      type: "integer"
                    bytesPerSecond:
                      description: "Average throughput so far."
                      type: "integer"
                    keys:
                      description: "Keys received; one that comes from two replicas\
                        \ counts twice."
                      type: "integer"
                    node:
                      description: "The node being rebuilt."
                      maxLength: 63
                      type: "string"
                    secondsLeft:
                      description: "Estimated seconds remaining, once the first shard\
                        \ is done."
                      type: "integer"
                    shardsDone:
                      description: "Shards copied so far."
                      type: "integer"
                    shardsLeft:
                      description: "Shards still to copy."
                      type: "integer"
                  required:
                  - "node"
                  type: "object"
                maxItems: 32
                type: "array"
              replicas:
                description: "Desired number of nodes in all StatefulSets."
                type: "integer"
              ring:
                description: "The ring, which assigns shards to nodes."
                properties:
                  bytesRemaining:
                    description: "Bytes still to copy."
                    type: "integer"
                  epoch:
                    description: "Version of the ring."
                    type: "integer"
                  etaSeconds:
                    description: "Estimated seconds until rebalancing ends."
                    type: "integer"
                  hash:
                    description: "Hash of the ring's table."
                    maxLength: 64
                    type: "string"
                  leader:
                    description: "The current or last known metadata leader."
                    maxLength: 63
                    type: "string"
                  movesRemaining:
                    description: "Shard moves remaining."
                    type: "integer"
                  shards:
                    description: "Number of shards."
                    type: "integer"
                  voters:
                    description: "The voting nodes of the metadata Raft group (authority)."
                    items:
                      maxLength: 63
                      type: "string"
                    maxItems: 9
                    type: "array"
                  zones:
                    description: "Nodes of the ring in each zone."
                    items:
                      properties:
                        name:
                          description: "The zone."
                          maxLength: 40
                          type: "string"
                        nodes:
                          description: "Its nodes in the ring."
                          type: "integer"
                      required:
                      - "name"
                      - "nodes"
                      type: "object"
                    maxItems: 64
                    type: "array"
                type: "object"
              selector:
                description: "Labels of the pods, for the scale subresource."
                maxLength: 512
                type: "string"
              version:
                description: "Version that the nodes report; a range while they differ."
                maxLength: 64
                type: "string"
              zones:
                description: "Number of zones that have nodes."
                type: "integer"
            type: "object"
            default:
              observedGeneration: -1
        required:
        - "spec"
        type: "object"
        x-kubernetes-validations:
        - messageExpression: "'metadata.name is \"' + self.metadata.name + '\", and\
            \ Services are named after it; use lower-case letters, digits and \"-\"\
            , starting with a letter'"
          rule: "self.metadata.name.matches('^[a-z]([-a-z0-9]*[a-z0-9])?$')"
        - messageExpression: "'metadata.name \"' + self.metadata.name + '\" and the\
            \ longest of spec.zones make a StatefulSet name longer than 52 characters;\
            \ shorten the name or the zone'"
          rule: "self.spec.zones.all(z, size(self.metadata.name) + 1 + size(z.name)\
            \ <= 52)"
        - messageExpression: "'spec.autoscaling.mode leaves Auto while spec.replicas\
            \ is ' + (self.spec.replicas < 0 ? 'less than 0' : self.spec.replicas\
            \ > 999 ? 'more than 999' : (self.spec.replicas < 100 ? '' : '0123456789'.substring(self.spec.replicas\
            \ / 100 % 10, self.spec.replicas / 100 % 10 + 1)) + (self.spec.replicas\
            \ < 10 ? '' : '0123456789'.substring(self.spec.replicas / 10 % 10, self.spec.replicas\
            \ / 10 % 10 + 1)) + '0123456789'.substring(self.spec.replicas % 10, self.spec.replicas\
            \ % 10 + 1)) + ' and ' + (oldSelf.status.replicas < 0 ? 'less than 0'\
            \ : oldSelf.status.replicas > 999 ? 'more than 999' : (oldSelf.status.replicas\
            \ < 100 ? '' : '0123456789'.substring(oldSelf.status.replicas / 100 %\
            \ 10, oldSelf.status.replicas / 100 % 10 + 1)) + (oldSelf.status.replicas\
            \ < 10 ? '' : '0123456789'.substring(oldSelf.status.replicas / 10 % 10,\
            \ oldSelf.status.replicas / 10 % 10 + 1)) + '0123456789'.substring(oldSelf.status.replicas\
            \ % 10, oldSelf.status.replicas % 10 + 1)) + ' nodes run; change both\
            \ at once: {\"spec\":{\"replicas\":' + (oldSelf.status.replicas < 0 ?\
            \ 'less than 0' : oldSelf.status.replicas > 999 ? 'more than 999' : (oldSelf.status.replicas\
            \ < 100 ? '' : '0123456789'.substring(oldSelf.status.replicas / 100 %\
            \ 10, oldSelf.status.replicas / 100 % 10 + 1)) + (oldSelf.status.replicas\
            \ < 10 ? '' : '0123456789'.substring(oldSelf.status.replicas / 10 % 10,\
            \ oldSelf.status.replicas / 10 % 10 + 1)) + '0123456789'.substring(oldSelf.status.replicas\
            \ % 10, oldSelf.status.replicas % 10 + 1)) + ',\"autoscaling\":{\"mode\"\
            :\"' + self.spec.autoscaling.mode + '\"}}}'"
          rule: "oldSelf.spec.autoscaling.mode != 'Auto' || self.spec.autoscaling.mode\
            \ == 'Auto' || !has(oldSelf.status) || !has(oldSelf.status.replicas) ||\
            \ self.spec.replicas == oldSelf.status.replicas"
        - message: "spec.buckets changes the mode, conflict, oneSlot, crossSlot or\
            \ redis of a bucket, or lowers its maxPairBytes; keep the values in status.buckets,\
            \ or add another bucket and copy the keys"
          rule: "!has(oldSelf.status) || !has(oldSelf.status.buckets) || self.spec.buckets.all(b,\
            \ oldSelf.status.buckets.all(o, o.name != b.name || ((has(b.crossSlot)\
            \ && b.crossSlot) == (has(o.crossSlot) && o.crossSlot) && (has(b.redis)\
            \ && b.redis ? has(o.redis) && o.redis : !(has(o.redis) && o.redis) &&\
            \ (has(b.mode) && b.mode == 'leader') == (has(o.mode) && o.mode == 'leader')\
            \ && (has(b.conflict) && b.conflict == 'lww') == (has(o.conflict) && o.conflict\
            \ == 'lww') && (has(b.oneSlot) && b.oneSlot) == (has(o.oneSlot) && o.oneSlot)\
            \ && (has(b.maxPairBytes) ? b.maxPairBytes : 10240) >= (has(o.maxPairBytes)\
            \ ? o.maxPairBytes : 10240)))) || oldSelf.spec.buckets.exists(o, o.name\
            \ == b.name && (has(b.crossSlot) && b.crossSlot) == (has(o.crossSlot)\
            \ && o.crossSlot) && (has(b.redis) && b.redis ? has(o.redis) && o.redis\
            \ : !(has(o.redis) && o.redis) && (has(b.mode) && b.mode == 'leader')\
            \ == (has(o.mode) && o.mode == 'leader') && (has(b.conflict) && b.conflict\
            \ == 'lww') == (has(o.conflict) && o.conflict == 'lww') && (has(b.oneSlot)\
            \ && b.oneSlot) == (has(o.oneSlot) && o.oneSlot) && (has(b.maxPairBytes)\
            \ ? b.maxPairBytes : 10240) >= (has(o.maxPairBytes) ? o.maxPairBytes :\
            \ 10240))))"
        - message: "spec.redis declares the bucket redis, but the cluster has another\
            \ kind of bucket with that name; keep your former manifest, which still\
            \ works, or add {name: NEW, redis: true} to its spec.buckets and copy\
            \ the keys"
          rule: "!has(self.spec.redis) || !self.spec.redis || (has(oldSelf.spec.redis)\
            \ && oldSelf.spec.redis) || (has(oldSelf.status) && has(oldSelf.status.buckets)\
            \ ? oldSelf.status.buckets.all(o, o.name != 'redis' || (has(o.redis) &&\
            \ o.redis && !(has(o.crossSlot) && o.crossSlot))) : oldSelf.spec.buckets.all(o,\
            \ o.name != 'redis' || (has(o.redis) && o.redis)))"
        - message: "spec.shardedRedis declares the bucket redis, but the cluster has\
            \ another kind of bucket with that name; keep your former manifest, add\
            \ {name: NEW, redis: true, crossSlot: true} to its spec.buckets, and copy\
            \ the keys"
          rule: "!(has(self.spec.shardedRedis) && self.spec.shardedRedis && !(has(oldSelf.spec.shardedRedis)\
            \ && oldSelf.spec.shardedRedis)) || !has(oldSelf.status) || !has(oldSelf.status.buckets)\
            \ || oldSelf.status.buckets.all(o, o.name != 'redis' || (has(o.redis)\
            \ && o.redis && has(o.crossSlot) && o.crossSlot))"
        - message: "spec.shardedRedis would hide the keys of the buckets that have\
            \ a database number; first add {name: redis, redis: true, crossSlot: true}\
            \ to your former spec.buckets, and copy the keys"
          rule: "!(has(self.spec.shardedRedis) && self.spec.shardedRedis && !(has(oldSelf.spec.shardedRedis)\
            \ && oldSelf.spec.shardedRedis)) || oldSelf.spec.buckets.all(o, !has(o.database))\
            \ || oldSelf.spec.buckets.exists(o, o.name == 'redis' && has(o.redis)\
            \ && o.redis && has(o.crossSlot) && o.crossSlot)"
        description: "A sharded, replicated key-value store managed by the Kvorum\
          \ operator."
    served: true
    storage: true
    subresources:
      scale:
        labelSelectorPath: ".status.selector"
        specReplicasPath: ".spec.replicas"
        statusReplicasPath: ".status.replicas"
      status: {}
---
# Made from the Java types of crds; change those, then run dev.kvorum.crds.CrdYaml.
apiVersion: "apiextensions.k8s.io/v1"
kind: "CustomResourceDefinition"
metadata:
  labels:
    app.kubernetes.io/name: kvorum-operator
    app.kubernetes.io/instance: kvorum-operator
    app.kubernetes.io/version: "0.5.0"
    app.kubernetes.io/component: operator
    app.kubernetes.io/part-of: kvorum
  name: "kvrestores.kvorum.dev"
spec:
  group: "kvorum.dev"
  names:
    kind: "KVRestore"
    plural: "kvrestores"
    shortNames:
    - "kvr"
    singular: "kvrestore"
  scope: "Namespaced"
  versions:
  - additionalPrinterColumns:
    - jsonPath: ".spec.cluster"
      name: "Cluster"
      priority: 0
      type: "string"
    - jsonPath: ".status.phase"
      name: "Phase"
      priority: 0
      type: "string"
    - jsonPath: ".status.conditions[?(@.type==\"Complete\")].reason"
      name: "Reason"
      priority: 0
      type: "string"
    - jsonPath: ".status.backup"
      name: "Backup"
      priority: 0
      type: "string"
    - jsonPath: ".status.keys"
      name: "Keys"
      priority: 0
      type: "integer"
    - jsonPath: ".status.bytes"
      name: "Bytes"
      priority: 0
      type: "integer"
    - jsonPath: ".metadata.creationTimestamp"
      name: "Age"
      priority: 0
      type: "date"
    name: "v1alpha1"
    schema:
      openAPIV3Schema:
        properties:
          spec:
            description: "The desired state. The operator never changes it."
            properties:
              at:
                description: "Restores the last recovery point up to this time, such\
                  \ as 2027-01-05T09:00:00Z or 2027-01-05 10:00 Europe/Berlin, or\
                  \ with latest the newest. Needs the KVCluster's backup.continuous."
                maxLength: 128
                x-kubernetes-validations:
                - message: "spec.at needs a time of day and a time zone, such as 2027-01-05T09:00:00Z\
                    \ for UTC, 2027-01-05 10:00 +01:00 or 2027-01-05 10:00 Europe/Berlin"
                  rule: "type(self) == int || !self.matches('^[0-9]+-[-0-9]+([T ][0-9:.]+)?$')"
                x-kubernetes-int-or-string: true
                anyOf:
                - type: "integer"
                - type: "string"
              backup:
                default: "latest"
                description: "A backup ID, or latest for the newest completed backup."
                maxLength: 64
                pattern: "^(latest|[0-9]{8}T[0-9]{6}Z-[0-9a-f]+)$"
                type: "string"
              before:
                description: "With latest, considers only backups that started before\
                  \ this time, such as 2027-01-05T09:00:00Z."
                maxLength: 128
                x-kubernetes-validations:
                - message: "spec.before needs a time of day and a time zone, such\
                    \ as 2027-01-05T09:00:00Z for UTC, 2027-01-05 10:00 +01:00 or\
                    \ 2027-01-05 10:00 Europe/Berlin"
                  rule: "type(self) == int || !self.matches('^[0-9]+-[-0-9]+([T ][0-9:.]+)?$')"
                x-kubernetes-int-or-string: true
                anyOf:
                - type: "integer"
                - type: "string"
              bucket:
                description: "The bucket to read from the backup."
                maxLength: 63
                minLength: 1
                pattern: "^[a-z0-9-]+$"
                type: "string"
              cluster:
                description: "The KVCluster in the same namespace, as {name: demo}\
                  \ or just demo."
                maxLength: 63
                minLength: 1
                pattern: "^[a-z0-9-]+$"
                x-kubernetes-preserve-unknown-fields: true
                maxProperties: 1
                required:
                - "name"
              database:
                description: "Restores only this database of a Redis bucket, under\
                  \ the same number."
                maximum: 15
                minimum: 0
                type: "integer"
              existing:
                default: "Keep"
                description: "What happens to keys that already exist."
                enum:
                - "Keep"
                - "Overwrite"
                type: "string"
              into:
                description: "The bucket to restore into. Defaults to bucket. Another\
                  \ bucket is created if it does not exist, with the settings that\
                  \ bucket has in the backup, except for its database number."
                maxLength: 63
                minLength: 1
                pattern: "^[a-z0-9-]+$"
                type: "string"
              merge:
                description: "Completes even if keys are kept whose values differ\
                  \ from the backup's. Otherwise such a restore is Partial."
                type: "boolean"
              prefix:
                description: "Restores only keys with this prefix."
                maxLength: 256
                type: "string"
            required:
            - "bucket"
            - "cluster"
            type: "object"
            x-kubernetes-validations:
            - message: "spec cannot change; create another KVRestore"
              rule: "self == oldSelf"
            - message: "before cannot be combined with a backup ID; remove one of\
                \ them"
              rule: "!has(self.before) || self.backup == 'latest'"
            - message: "at cannot be combined with a backup ID or before; keep only\
                \ one of them"
              rule: "!has(self.at) || (self.backup == 'latest' && !has(self.before))"
          status:
            description: "The observed state, written by the operator."
            properties:
              backup:
                description: "The ID of the backup that is written or read."
                maxLength: 64
                type: "string"
              bytes:
                description: "Bytes processed so far."
                type: "integer"
              conditions:
                description: "Complete; Reconciling until the job ends; then Finished,\
                  \ and Stalled unless it is Complete."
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
              database:
                description: "For a KVRestore with database, the one that its job\
                  \ restores."
                type: "integer"
              id:
                description: "The ID of the job in the cluster."
                maxLength: 64
                type: "string"
              keys:
                description: "Keys processed so far."
                type: "integer"
              observedGeneration:
                description: "The generation of the spec that this status describes."
                type: "integer"
              phase:
                description: "Waiting, Running, or one of the final Completed, Partial\
                  \ and Failed."
                enum:
                - "Completed"
                - "Failed"
                - "Partial"
                - "Running"
                - "Waiting"
                type: "string"
              point:
                description: "For a KVRestore with at, the time of the recovery point\
                  \ that was chosen."
                maxLength: 64
                type: "string"
              secondsLeft:
                description: "Estimated seconds remaining, while the job runs."
                type: "integer"
            required:
            - "phase"
            type: "object"
            default:
              observedGeneration: -1
              phase: "Waiting"
        required:
        - "spec"
        type: "object"
        description: "Restores keys from a backup into a running KVCluster, once."
    served: true
    storage: true
    subresources:
      status: {}
---
# Made from the Java types of crds; change those, then run dev.kvorum.crds.CrdYaml.
apiVersion: "apiextensions.k8s.io/v1"
kind: "CustomResourceDefinition"
metadata:
  labels:
    app.kubernetes.io/name: kvorum-operator
    app.kubernetes.io/instance: kvorum-operator
    app.kubernetes.io/version: "0.5.0"
    app.kubernetes.io/component: operator
    app.kubernetes.io/part-of: kvorum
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
