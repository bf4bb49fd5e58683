# Made from the Java types of crds; change those, then run dev.kvorum.crds.CrdYaml.
apiVersion: "apiextensions.k8s.io/v1"
kind: "CustomResourceDefinition"
metadata:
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
    - jsonPath: ".metadata.creationTimestamp"
      name: "Age"
      priority: 0
      type: "date"
    name: "v1alpha1"
    schema:
      openAPIV3Schema:
        properties:
          spec:
            description: "What is asked for. Only people and their tools write it."
            properties:
              asleep:
                description: "No node runs while this is true; the volumes are kept.\
                  \ Absent: false."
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
                description: "Whether and how the number of nodes follows the load."
                properties:
                  maxReplicas:
                    description: "Never more nodes."
                    maximum: 512
                    minimum: 1
                    type: "integer"
                  minReplicas:
                    description: "Never fewer nodes."
                    maximum: 512
                    minimum: 1
                    type: "integer"
                  mode:
                    default: "Off"
                    description: "Off, Recommend (status only) or Auto."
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
                        description: "At most this percentage of the nodes leaves\
                          \ per window."
                        maximum: 100
                        minimum: 1
                        type: "integer"
                      stabilizationSeconds:
                        default: 3600
                        description: "How long demand must stay low before nodes are\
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
                        description: "How long demand must hold before nodes are added,\
                          \ in seconds."
                        maximum: 86400
                        minimum: 0
                        type: "integer"
                    type: "object"
                  targets:
                    default: {}
                    description: "What one node should carry; any subset, at least\
                      \ one in Auto."
                    properties:
                      cpuUtilization:
                        description: "Percentage of requests.cpu."
                        maximum: 100
                        minimum: 1
                        type: "integer"
                      opsPerNode:
                        description: "Client operations per second and node."
                        maximum: 10000000
                        minimum: 1
                        type: "integer"
                      p99Milliseconds:
                        description: "99th percentile of request times in milliseconds."
                        maximum: 60000
                        minimum: 1
                        type: "integer"
                      storageUtilization:
                        description: "Percentage of the volume, less its reserve and\
                          \ logs."
                        maximum: 90
                        minimum: 1
                        type: "integer"
                    type: "object"
                  wholeRounds:
                    description: "Rounds spec.replicas up to equally many nodes in\
                      \ each zone, as for an HPA."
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
                    description: "Throttle of each node in bytes per second."
                    x-kubernetes-int-or-string: true
                    x-kubernetes-validations:
                    - message: "spec.backup.bytesPerSecondPerNode is no rate; use\
                        \ bytes with Ki, Mi or Gi, such as 50Mi"
                      rule: "type(self) == int ? self >= 1 && self <= 2147483647 :\
                        \ self.matches('^[1-9][0-9]{0,8}(Ki|Mi|Gi)?$')"
                  fullEvery:
                    default: "24h"
                    description: "A backup is full if the last full one is older than\
                      \ this; otherwise incremental."
                    maxLength: 8
                    type: "string"
                    x-kubernetes-validations:
                    - message: "spec.backup.fullEvery is no duration; use a number\
                        \ with s, m, h or d, such as 14d"
                      rule: "self.matches('^[1-9][0-9]{0,4}[smhd]$')"
                  keep:
                    default: "14d"
                    description: "How long backups are kept. The newest completed\
                      \ one always stays."
                    maxLength: 8
                    type: "string"
                    x-kubernetes-validations:
                    - message: "spec.backup.keep is no duration; use a number with\
                        \ s, m, h or d, such as 14d"
                      rule: "self.matches('^[1-9][0-9]{0,4}[smhd]$')"
                  rehearse:
                    description: "When to check that the latest backup restores, written\
                      \ like schedule. Absent: never."
                    maxLength: 128
                    type: "string"
                    x-kubernetes-validations:
                    - message: "spec.backup.rehearse is no schedule; use minute, hour,\
                        \ day, month and weekday, such as \"0 4 * * 0\""
                      rule: "self.matches('^[-0-9*/,]+( +[-0-9*/,]+){2}( +[-0-9A-Za-z*/,]+){2}$')"
                  schedule:
                    description: "When to back up: five fields of cron, in UTC. Absent:\
                      \ only for a KVBackup."
                    maxLength: 128
                    type: "string"
                    x-kubernetes-validations:
                    - message: "spec.backup.schedule is no schedule; use minute, hour,\
                        \ day, month and weekday, such as \"0 4 * * 0\""
                      rule: "self.matches('^[-0-9*/,]+( +[-0-9*/,]+){2}( +[-0-9A-Za-z*/,]+){2}$')"
                  store:
                    description: "Where backups go."
                    properties:
                      claimName:
                        description: "A PersistentVolumeClaim that all nodes mount\
                          \ (ReadWriteMany). A change restarts them."
                        maxLength: 253
                        minLength: 1
                        pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                        type: "string"
                      encryptionSecret:
                        description: "Secret with 32 random bytes under current, and\
                          \ former keys under other names. Absent: no encryption."
                        maxLength: 253
                        minLength: 1
                        pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                        type: "string"
                      prefix:
                        description: "The directory in the bucket or volume, such\
                          \ as prod/demo. Absent: NAMESPACE/NAME."
                        maxLength: 256
                        minLength: 1
                        pattern: "^[A-Za-z0-9][-A-Za-z0-9_.]*(/[A-Za-z0-9][-A-Za-z0-9_.]*)*$"
                        type: "string"
                      s3:
                        description: "A bucket of Amazon S3, or of a server that speaks\
                          \ its protocol."
                        properties:
                          bucket:
                            description: "Name of the bucket, which must exist."
                            maxLength: 63
                            minLength: 3
                            pattern: "^[A-Za-z0-9][-A-Za-z0-9_.]*$"
                            type: "string"
                          caSecret:
                            description: "Secret whose ca.crt verifies the server.\
                              \ Absent: the public CAs."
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
                            description: "URL of the server, without a path. Absent:\
                              \ Amazon's for the region."
                            maxLength: 256
                            pattern: "^https?://([-A-Za-z0-9.]+|\\[[0-9a-fA-F:]+\\\
                              ])(:[0-9]{1,5})?/?$"
                            type: "string"
                          pathStyle:
                            default: false
                            description: "Whether the bucket is named in the path,\
                              \ not in the host name."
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
                            description: "Whether nodes log in with their pod's identity;\
                              \ see pod.serviceAccountAnnotations."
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
                default:
                - name: "default"
                  mode: "quorum"
                  conflict: "siblings"
                  sloppy: false
                description: "Named key spaces, each with its contract."
                items:
                  properties:
                    conflict:
                      description: "What concurrent writes leave: siblings, or lww,\
                        \ the last writer's value. Absent: siblings."
                      enum:
                      - "lww"
                      - "siblings"
                      type: "string"
                    database:
                      description: "The number for SELECT. Number 0 is the bucket\
                        \ default, unless another has it."
                      maximum: 15
                      minimum: 0
                      type: "integer"
                    maxPairBytes:
                      description: "The most bytes of a key and its value together.\
                        \ Raising it is final. Absent: 10240."
                      maximum: 131072
                      minimum: 10240
                      type: "integer"
                    mode:
                      description: "quorum, also if absent: leaderless replication.\
                        \ leader: linearizable, with levels of quorum whatever the\
                        \ cluster's are. A bucket keeps its mode."
                      enum:
                      - "leader"
                      - "quorum"
                      type: "string"
                    name:
                      description: "The bucket's name in requests."
                      maxLength: 63
                      minLength: 1
                      type: "string"
                      x-kubernetes-validations:
                      - messageExpression: "'spec.buckets has a bucket named \"' +\
                          \ self + '\"; use only lower-case letters, digits and \"\
                          -\"'"
                        rule: "self.matches('^[a-z0-9-]+$')"
                    oneSlot:
                      description: "All keys share one slot, as in a single Redis,\
                        \ so a transaction or script may use any of them. For about\
                        \ 1 GB. Needs mode: leader. A bucket keeps it. Absent: false."
                      type: "boolean"
                    read:
                      anyOf:
                      - type: "integer"
                      - type: "string"
                      description: "R of this bucket: one, quorum, all or an unquoted\
                        \ number. Absent: the cluster's."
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
                    scripts:
                      description: "Allows Lua scripts, which run in native code inside\
                        \ the nodes. Absent: false."
                      type: "boolean"
                    sloppy:
                      description: "While a replica is away, a hint on a node outside\
                        \ the replica set counts towards W. Reads may miss such a\
                        \ write until it is handed over. Not with conflict: lww. Absent:\
                        \ false."
                      type: "boolean"
                    splitTransactions:
                      description: "A MULTI without WATCH that cannot be atomic runs\
                        \ in parts, instead of being refused. A failure can leave\
                        \ some of them. Absent: false."
                      type: "boolean"
                    write:
                      anyOf:
                      - type: "integer"
                      - type: "string"
                      description: "W of this bucket: one, quorum, all or an unquoted\
                        \ number. Lowering it is final. Absent: the cluster's."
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
                  - fieldPath: ".oneSlot"
                    messageExpression: "'spec.buckets has oneSlot: true for bucket\
                      \ ' + self.name + '; add mode: leader'"
                    rule: "!has(self.oneSlot) || !self.oneSlot || (has(self.mode)\
                      \ && self.mode == 'leader')"
                maxItems: 30
                minItems: 1
                type: "array"
                x-kubernetes-list-type: "map"
                x-kubernetes-list-map-keys:
                - "name"
              clients:
                default:
                  from: []
                description: "Who may reach the client doors."
                properties:
                  from:
                    default: []
                    description: "Peers as in a NetworkPolicy. Empty: everyone."
                    items:
                      properties:
                        ipBlock:
                          description: "A block of addresses."
                          properties:
                            cidr:
                              description: "Addresses, such as 10.0.0.0/8."
                              maxLength: 49
                              type: "string"
                              x-kubernetes-validations:
                              - messageExpression: "'cidr is \"' + self + '\"; use\
                                  \ an address and the length of its prefix, such\
                                  \ as 10.0.0.0/8'"
                                rule: "self.matches('^(((25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])[.]){3}(25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])/(3[0-2]|[12]?[0-9])|[0-9a-fA-F]{0,4}(:[0-9a-fA-F]{0,4}){2,7}/(12[0-8]|1[01][0-9]|[1-9]?[0-9]))$')"
                            except:
                              description: "Blocks within cidr that are left out."
                              items:
                                maxLength: 49
                                type: "string"
                              maxItems: 32
                              type: "array"
                              x-kubernetes-validations:
                              - message: "except has what is no block of addresses;\
                                  \ use addresses and the lengths of their prefixes,\
                                  \ such as 10.1.0.0/16"
                                rule: "self.all(block, block.matches('^(((25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])[.]){3}(25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])/(3[0-2]|[12]?[0-9])|[0-9a-fA-F]{0,4}(:[0-9a-fA-F]{0,4}){2,7}/(12[0-8]|1[01][0-9]|[1-9]?[0-9]))$'))"
                          required:
                          - "cidr"
                          type: "object"
                        namespaceSelector:
                          description: "Namespaces by label. Absent: the cluster's\
                            \ own namespace."
                          properties:
                            matchLabels:
                              additionalProperties:
                                maxLength: 63
                                type: "string"
                              description: "Labels that must all be there."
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
                          description: "Pods by label. Absent: all pods of the namespaces."
                          properties:
                            matchLabels:
                              additionalProperties:
                                maxLength: 63
                                type: "string"
                              description: "Labels that must all be there."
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
                    \ !k.matches('^[a-z][A-Za-z0-9]{0,62}$'))[0] + '\", which is no\
                    \ setting name; names are camelCase, such as requestTimeoutMs'"
                  rule: "self.all(k, k.matches('^[a-z][A-Za-z0-9]{0,62}$'))"
                - messageExpression: "'spec.config sets ' + ['name', 'zone', 'dataDir',\
                    \ 'bindHost', 'advertiseHost', 'httpPort', 'respPort', 'peerPort',\
                    \ 'membershipPort', 'adminPort', 'endpointPort', 'adminTokenFile'].filter(k,\
                    \ k in self)[0] + ', which the operator sets itself; remove it'"
                  rule: "!['name', 'zone', 'dataDir', 'bindHost', 'advertiseHost',\
                    \ 'httpPort', 'respPort', 'peerPort', 'membershipPort', 'adminPort',\
                    \ 'endpointPort', 'adminTokenFile'].exists(k, k in self)"
              external:
                description: "A Service for clients outside Kubernetes. Only for a\
                  \ closed cluster."
                properties:
                  annotations:
                    additionalProperties:
                      maxLength: 1024
                      type: "string"
                    default: {}
                    description: "Annotations of the Service, such as those a load\
                      \ balancer reads."
                    maxProperties: 32
                    type: "object"
                  externalTrafficPolicy:
                    description: "As in a Service: Local keeps the clients' addresses.\
                      \ Absent: Cluster."
                    enum:
                    - "Cluster"
                    - "Local"
                    type: "string"
                  from:
                    description: "Blocks of addresses that the load balancer admits.\
                      \ Empty: all."
                    items:
                      maxLength: 49
                      type: "string"
                    maxItems: 32
                    type: "array"
                    x-kubernetes-validations:
                    - message: "spec.external.from has what is no block of addresses;\
                        \ use addresses and the lengths of their prefixes, such as\
                        \ 10.1.0.0/16"
                      rule: "self.all(block, block.matches('^(((25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])[.]){3}(25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])/(3[0-2]|[12]?[0-9])|[0-9a-fA-F]{0,4}(:[0-9a-fA-F]{0,4}){2,7}/(12[0-8]|1[01][0-9]|[1-9]?[0-9]))$'))"
                  host:
                    description: "The name or address that clients dial. It is announced\
                      \ to them, and added to the certificate. Absent: the address\
                      \ of the load balancer."
                    maxLength: 253
                    minLength: 1
                    pattern: "^(([a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?[.])*[a-z]([-a-z0-9]{0,61}[a-z0-9])?|((25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])[.]){3}(25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])|[0-9a-f]{0,4}(:[0-9a-f]{0,4}){2,7})$"
                    type: "string"
                  type:
                    default: "LoadBalancer"
                    description: "How the Service is reached. ClusterIP is for a TCP\
                      \ proxy of your own."
                    enum:
                    - "ClusterIP"
                    - "LoadBalancer"
                    - "NodePort"
                    type: "string"
                type: "object"
                x-kubernetes-validations:
                - fieldPath: ".host"
                  message: "spec.external has no host, and no load balancer that would\
                    \ give one; set the name that clients dial"
                  rule: "has(self.host) || self.type == 'LoadBalancer'"
                - fieldPath: ".from"
                  message: "spec.external.from is set, but only a load balancer checks\
                    \ sources; change spec.external.type"
                  rule: "!has(self.from) || size(self.from) == 0 || self.type == 'LoadBalancer'"
                - fieldPath: ".externalTrafficPolicy"
                  message: "spec.external.externalTrafficPolicy is set, but a Service\
                    \ of type ClusterIP has none; remove it, or change the type"
                  rule: "!has(self.externalTrafficPolicy) || self.type != 'ClusterIP'"
              image:
                description: "The node image. Absent: the operator's default."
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
                    description: "Peers, as in a NetworkPolicy, that may reach the\
                      \ admin door besides the operator."
                    items:
                      properties:
                        ipBlock:
                          description: "A block of addresses."
                          properties:
                            cidr:
                              description: "Addresses, such as 10.0.0.0/8."
                              maxLength: 49
                              type: "string"
                              x-kubernetes-validations:
                              - messageExpression: "'cidr is \"' + self + '\"; use\
                                  \ an address and the length of its prefix, such\
                                  \ as 10.0.0.0/8'"
                                rule: "self.matches('^(((25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])[.]){3}(25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])/(3[0-2]|[12]?[0-9])|[0-9a-fA-F]{0,4}(:[0-9a-fA-F]{0,4}){2,7}/(12[0-8]|1[01][0-9]|[1-9]?[0-9]))$')"
                            except:
                              description: "Blocks within cidr that are left out."
                              items:
                                maxLength: 49
                                type: "string"
                              maxItems: 32
                              type: "array"
                              x-kubernetes-validations:
                              - message: "except has what is no block of addresses;\
                                  \ use addresses and the lengths of their prefixes,\
                                  \ such as 10.1.0.0/16"
                                rule: "self.all(block, block.matches('^(((25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])[.]){3}(25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])/(3[0-2]|[12]?[0-9])|[0-9a-fA-F]{0,4}(:[0-9a-fA-F]{0,4}){2,7}/(12[0-8]|1[01][0-9]|[1-9]?[0-9]))$'))"
                          required:
                          - "cidr"
                          type: "object"
                        namespaceSelector:
                          description: "Namespaces by label. Absent: the cluster's\
                            \ own namespace."
                          properties:
                            matchLabels:
                              additionalProperties:
                                maxLength: 63
                                type: "string"
                              description: "Labels that must all be there."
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
                          description: "Pods by label. Absent: all pods of the namespaces."
                          properties:
                            matchLabels:
                              additionalProperties:
                                maxLength: 63
                                type: "string"
                              description: "Labels that must all be there."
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
                    description: "Whether to make a ServiceMonitor for the Prometheus\
                      \ Operator."
                    type: "boolean"
                type: "object"
              paused:
                default: false
                description: "The operator changes nothing while this is true; status\
                  \ goes on."
                type: "boolean"
              pod:
                default:
                  tolerations: []
                  imagePullSecrets: []
                  labels: {}
                  annotations: {}
                description: "What else the pods of the nodes carry."
                properties:
                  affinity:
                    description: "Affinity as in a pod, beside the operator's own\
                      \ spreading over hosts."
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
                          description: "Its name. `KVORUM_*`, `KV_NODE_KEYS` and `KV_NODE_STORE_*`\
                            \ are the operator's; node settings go into config."
                          maxLength: 253
                          minLength: 1
                          pattern: "^[-._a-zA-Z][-._a-zA-Z0-9]*$"
                          type: "string"
                        value:
                          description: "Its value. Absent: empty."
                          maxLength: 1024
                          type: "string"
                      required:
                      - "name"
                      type: "object"
                    maxItems: 32
                    type: "array"
                  imagePullSecrets:
                    default: []
                    description: "Secrets with registry credentials, each by its name\
                      \ or, as in a pod, as {name: …}."
                    items:
                      x-kubernetes-preserve-unknown-fields: true
                    maxItems: 16
                    type: "array"
                  labels:
                    additionalProperties:
                      maxLength: 63
                      type: "string"
                    default: {}
                    description: "Labels added to the pods."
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
                          description: "Taint effect. Absent: every effect."
                          maxLength: 32
                          type: "string"
                        key:
                          description: "Taint key. Absent: every taint."
                          maxLength: 316
                          type: "string"
                        operator:
                          description: "Equal or Exists."
                          maxLength: 16
                          type: "string"
                        tolerationSeconds:
                          description: "How long a NoExecute taint is tolerated. Absent:\
                            \ for ever."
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
                        messageExpression: "'value is \"' + self.value + '\" with\
                          \ operator Exists, which looks at no value; remove one of\
                          \ them'"
                        rule: "!has(self.operator) || self.operator != 'Exists' ||\
                          \ !has(self.value) || self.value == ''"
                      - fieldPath: ".key"
                        message: "a toleration without a key is for every taint; name\
                          \ a key, or set operator to Exists"
                        rule: "(has(self.key) && self.key != '') || (has(self.operator)\
                          \ && self.operator == 'Exists')"
                      - fieldPath: ".tolerationSeconds"
                        message: "tolerationSeconds is for effect NoExecute alone;\
                          \ set that effect, or remove tolerationSeconds"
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
                description: "How data moves when the ring changes."
                properties:
                  approval:
                    default: "Auto"
                    description: "Manual: a plan waits until a person approves it,\
                      \ and homes do not move by load."
                    enum:
                    - "Auto"
                    - "Manual"
                    type: "string"
                  bytesPerSecondPerNode:
                    anyOf:
                    - type: "integer"
                    - type: "string"
                    default: "128Mi"
                    description: "Throttle of each node in bytes per second, such\
                      \ as 50Mi."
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
              replaceAfter:
                anyOf:
                - type: "integer"
                - type: "string"
                default: "30m"
                description: "How long a node may be gone before it is replaced; 0\
                  \ is never."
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
                description: "MachineGone replaces a dead node only if no machine\
                  \ is left for its volume. Unreachable needs no such proof. Absent:\
                  \ MachineGone."
                enum:
                - "MachineGone"
                - "Unreachable"
                type: "string"
              replicas:
                description: "Nodes in all zones together. In mode Auto only the size\
                  \ at creation."
                maximum: 512
                minimum: 1
                type: "integer"
              replication:
                default:
                  factor: 3
                  read: "quorum"
                  write: "quorum"
                  durability: "fsync"
                description: "How many copies, and how many must answer."
                properties:
                  durability:
                    default: "fsync"
                    description: "What an acknowledged write has reached on W replicas:\
                      \ the disk or the OS."
                    enum:
                    - "fsync"
                    - "os"
                    type: "string"
                  factor:
                    default: 3
                    description: "N: copies of each shard. It is final once the cluster\
                      \ holds data."
                    maximum: 7
                    minimum: 1
                    type: "integer"
                  read:
                    anyOf:
                    - type: "integer"
                    - type: "string"
                    default: "quorum"
                    description: "R: replicas a read waits for: one, quorum, all or\
                      \ an unquoted number."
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
                    description: "W: replicas a write waits for: one, quorum, all\
                      \ or an unquoted number. Lowering it is final for the existing\
                      \ buckets that use it."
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
                    description: "What the container may not exceed."
                    properties:
                      cpu:
                        description: "Cores as in a pod, such as 2, 0.5 or 500m."
                        x-kubernetes-preserve-unknown-fields: true
                        pattern: "^([1-9][0-9]{0,5}m?|[0-9]{1,4}[.][0-9]{1,3})$"
                        minimum: 0
                        exclusiveMinimum: true
                      memory:
                        anyOf:
                        - type: "integer"
                        - type: "string"
                        description: "Bytes as in a pod, such as 1Gi, 1.5Gi or 1500M."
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
                            \ no amount of memory; use bytes with a unit, such as\
                            \ 1Gi'"
                          rule: "type(self) == int ? self >= 1 : isQuantity(self)\
                            \ && !quantity(self).isLessThan(quantity('1'))"
                    type: "object"
                  requests:
                    default: {}
                    description: "What the scheduler sets aside."
                    properties:
                      cpu:
                        description: "Cores as in a pod, such as 2, 0.5 or 500m."
                        x-kubernetes-preserve-unknown-fields: true
                        pattern: "^([1-9][0-9]{0,5}m?|[0-9]{1,4}[.][0-9]{1,3})$"
                        minimum: 0
                        exclusiveMinimum: true
                      memory:
                        anyOf:
                        - type: "integer"
                        - type: "string"
                        description: "Bytes as in a pod, such as 1Gi, 1.5Gi or 1500M."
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
                            \ no amount of memory; use bytes with a unit, such as\
                            \ 1Gi'"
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
                description: "The backup to begin with. Read only when the cluster\
                  \ is founded."
                properties:
                  backup:
                    default: "latest"
                    description: "The id of a backup, or latest: the newest completed\
                      \ one."
                    maxLength: 64
                    pattern: "^(latest|[0-9]{8}T[0-9]{6}Z-[0-9a-f]+)$"
                    type: "string"
                  before:
                    description: "With latest: only a backup that began before this\
                      \ time, such as 2027-01-05T09:00:00Z."
                    maxLength: 20
                    pattern: "^[0-9]{4}-(0[1-9]|1[0-2])-(0[1-9]|[12][0-9]|3[01])T([01][0-9]|2[0-3])(:[0-5][0-9]){2}Z$"
                    type: "string"
                  ifNone:
                    default: "Fail"
                    description: "If the store has no backup: Fail founds no cluster,\
                      \ Empty an empty one."
                    enum:
                    - "Empty"
                    - "Fail"
                    type: "string"
                  store:
                    description: "Where the backup is, with the fields of backup.store.\
                      \ Absent: that store."
                    properties:
                      claimName:
                        description: "A PersistentVolumeClaim that all nodes mount\
                          \ (ReadWriteMany). A change restarts them."
                        maxLength: 253
                        minLength: 1
                        pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                        type: "string"
                      encryptionSecret:
                        description: "Secret with 32 random bytes under current, and\
                          \ former keys under other names. Absent: no encryption."
                        maxLength: 253
                        minLength: 1
                        pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                        type: "string"
                      prefix:
                        description: "The directory in the bucket or volume, such\
                          \ as prod/demo. Absent: NAMESPACE/NAME."
                        maxLength: 256
                        minLength: 1
                        pattern: "^[A-Za-z0-9][-A-Za-z0-9_.]*(/[A-Za-z0-9][-A-Za-z0-9_.]*)*$"
                        type: "string"
                      s3:
                        description: "A bucket of Amazon S3, or of a server that speaks\
                          \ its protocol."
                        properties:
                          bucket:
                            description: "Name of the bucket, which must exist."
                            maxLength: 63
                            minLength: 3
                            pattern: "^[A-Za-z0-9][-A-Za-z0-9_.]*$"
                            type: "string"
                          caSecret:
                            description: "Secret whose ca.crt verifies the server.\
                              \ Absent: the public CAs."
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
                            description: "URL of the server, without a path. Absent:\
                              \ Amazon's for the region."
                            maxLength: 256
                            pattern: "^https?://([-A-Za-z0-9.]+|\\[[0-9a-fA-F:]+\\\
                              ])(:[0-9]{1,5})?/?$"
                            type: "string"
                          pathStyle:
                            default: false
                            description: "Whether the bucket is named in the path,\
                              \ not in the host name."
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
                            description: "Whether nodes log in with their pod's identity;\
                              \ see pod.serviceAccountAnnotations."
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
                - message: "before is set beside the id of a backup; remove one of\
                    \ them"
                  rule: "!has(self.before) || self.backup == 'latest'"
              rolling:
                default:
                  maxUnavailable: 1
                description: "How nodes are restarted for a change."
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
                description: "TLS and logins at the doors. Absent: tls is Optional\
                  \ and anonymous is true."
                properties:
                  anonymous:
                    description: "Whether clients without credentials may read and\
                      \ write everything."
                    type: "boolean"
                  certificateSecret:
                    description: "Secret with the doors' tls.crt, tls.key and, if\
                      \ any, ca.crt. The certificate must name `CLUSTER-kv.NAMESPACE.svc`\
                      \ and `*.CLUSTER-nodes.NAMESPACE.svc`. Absent: the operator\
                      \ signs one."
                    maxLength: 253
                    minLength: 1
                    pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                    type: "string"
                  clientCaSecret:
                    description: "Secret whose ca.crt verifies client certificates.\
                      \ Absent: none are accepted."
                    maxLength: 253
                    minLength: 1
                    pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                    type: "string"
                  tls:
                    description: "Required refuses plain clients. Optional serves\
                      \ TLS and plain on one port."
                    enum:
                    - "Optional"
                    - "Required"
                    type: "string"
                  userNamespaces:
                    description: "Other namespaces whose KVUsers may name this cluster."
                    items:
                      properties:
                        buckets:
                          description: "The buckets on which its users may have rights."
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
                      required:
                      - "buckets"
                      - "name"
                      type: "object"
                    maxItems: 256
                    type: "array"
                required:
                - "anonymous"
                - "tls"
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
                    description: "Annotations of the Service, such as those a load\
                      \ balancer reads."
                    maxProperties: 32
                    type: "object"
                  externalTrafficPolicy:
                    description: "As in a Service: Local keeps the clients' addresses.\
                      \ Absent: Cluster."
                    enum:
                    - "Cluster"
                    - "Local"
                    type: "string"
                  from:
                    description: "Blocks of addresses that the load balancer admits.\
                      \ Empty: all."
                    items:
                      maxLength: 49
                      type: "string"
                    maxItems: 32
                    type: "array"
                    x-kubernetes-validations:
                    - message: "spec.service.from has what is no block of addresses;\
                        \ use addresses and the lengths of their prefixes, such as\
                        \ 10.1.0.0/16"
                      rule: "self.all(block, block.matches('^(((25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])[.]){3}(25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])/(3[0-2]|[12]?[0-9])|[0-9a-fA-F]{0,4}(:[0-9a-fA-F]{0,4}){2,7}/(12[0-8]|1[01][0-9]|[1-9]?[0-9]))$'))"
                  ipFamilyPolicy:
                    description: "As in a Service, for all Services of the cluster.\
                      \ Absent: SingleStack."
                    enum:
                    - "PreferDualStack"
                    - "RequireDualStack"
                    - "SingleStack"
                    type: "string"
                  nodePorts:
                    description: "Fixed node ports. Kubernetes chooses those that\
                      \ are absent."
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
                  type:
                    default: "ClusterIP"
                    description: "How the Service is reached."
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
              shards:
                default: 256
                description: "Slices of the key space, the unit of movement. A power\
                  \ of two. From 8 on it can double, which is final."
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
                    description: "Lets volumes grow as they fill. Absent: they grow\
                      \ only when size is raised."
                    properties:
                      atPercent:
                        default: 70
                        description: "When one volume is fuller than this, all of\
                          \ its pool grow. Growth is final."
                        maximum: 95
                        minimum: 1
                        type: "integer"
                      byPercent:
                        default: 50
                        description: "By how much of their size they grow."
                        maximum: 400
                        minimum: 1
                        type: "integer"
                      maxSize:
                        description: "No volume grows beyond this size by itself."
                        maxLength: 16
                        type: "string"
                    required:
                    - "maxSize"
                    type: "object"
                  size:
                    default: "10Gi"
                    description: "Size of each volume, such as 10Gi, 1.5Ti or 2G.\
                      \ Volumes grow to it, and growth is final."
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
                    description: "Storage class of the volumes. Absent: the default\
                      \ class."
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
                    description: "What becomes of the volumes when the KVCluster is\
                      \ deleted."
                    enum:
                    - "Delete"
                    - "Retain"
                    type: "string"
                  whenScaled:
                    default: "Retain"
                    description: "What becomes of the volume of a node that left for\
                      \ good."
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
                description: "Where nodes run: zones, or pools within zones. Nodes\
                  \ are spread by weight."
                items:
                  properties:
                    inZone:
                      description: "The pool's zone, by default also the value of\
                        \ topology.kubernetes.io/zone. It cannot change. Absent: the\
                        \ pool's name."
                      maxLength: 40
                      minLength: 1
                      pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?$"
                      type: "string"
                    name:
                      description: "The pool's name. Without inZone, also the name\
                        \ of its zone."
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
                      description: "Labels of the Kubernetes nodes to use instead\
                        \ of the zone label. {} is a logical zone: any node."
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
                      description: "Shards of each node, relative to the other nodes.\
                        \ Absent: 1."
                      maximum: 100
                      minimum: 1
                      type: "integer"
                    resources:
                      description: "CPU and memory of each node, instead of the whole\
                        \ of spec.resources."
                      properties:
                        limits:
                          description: "What the container may not exceed."
                          properties:
                            cpu:
                              description: "Cores as in a pod, such as 2, 0.5 or 500m."
                              x-kubernetes-preserve-unknown-fields: true
                              pattern: "^([1-9][0-9]{0,5}m?|[0-9]{1,4}[.][0-9]{1,3})$"
                              minimum: 0
                              exclusiveMinimum: true
                            memory:
                              anyOf:
                              - type: "integer"
                              - type: "string"
                              description: "Bytes as in a pod, such as 1Gi, 1.5Gi\
                                \ or 1500M."
                              x-kubernetes-int-or-string: true
                              pattern: "^[0-9]{1,15}([.][0-9]{1,6})?([KMGT]i|[kMGT])?$"
                              minimum: 1
                          type: "object"
                        requests:
                          description: "What the scheduler sets aside."
                          properties:
                            cpu:
                              description: "Cores as in a pod, such as 2, 0.5 or 500m."
                              x-kubernetes-preserve-unknown-fields: true
                              pattern: "^([1-9][0-9]{0,5}m?|[0-9]{1,4}[.][0-9]{1,3})$"
                              minimum: 0
                              exclusiveMinimum: true
                            memory:
                              anyOf:
                              - type: "integer"
                              - type: "string"
                              description: "Bytes as in a pod, such as 1Gi, 1.5Gi\
                                \ or 1500M."
                              x-kubernetes-int-or-string: true
                              pattern: "^[0-9]{1,15}([.][0-9]{1,6})?([KMGT]i|[kMGT])?$"
                              minimum: 1
                          type: "object"
                      type: "object"
                    storage:
                      description: "The volume of each node, where it differs from\
                        \ spec.storage."
                      properties:
                        size:
                          description: "Size of each volume. Growth is final. Absent:\
                            \ spec.storage.size."
                          maxLength: 16
                          type: "string"
                          x-kubernetes-validations:
                          - messageExpression: "'spec.zones[].storage.size is ' +\
                              \ self + '; use a size with a unit, at least 512Mi'"
                            rule: "self.matches('^([0-9]{1,7}([.][0-9]{1,6})?([KMGT]i|[kMGT])|[0-9]{1,15})$')\
                              \ && !quantity(self).isLessThan(quantity('512Mi'))"
                        storageClassName:
                          description: "Storage class. It cannot change. Absent: spec.storage.storageClassName."
                          maxLength: 253
                          minLength: 1
                          pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                          type: "string"
                      type: "object"
                    weight:
                      description: "Share of its zone's nodes. The largest weight\
                        \ in a zone is the zone's share of all nodes. Absent: 1."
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
            - fieldPath: ".buckets"
              message: "spec.buckets has no bucket named default, which RESP and the\
                \ plain API use; add {name: default}"
              rule: "self.buckets.exists(b, b.name == 'default')"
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
              message: "spec.external is set, but the cluster is not closed; set spec.security.tls\
                \ to Required and spec.security.anonymous to false, or remove spec.external"
              rule: "!has(self.external) || (has(self.security) && self.security.tls\
                \ == 'Required' && !self.security.anonymous)"
            - fieldPath: ".restore"
              message: "spec.restore has no store; set spec.restore.store or spec.backup.store"
              rule: "!has(self.restore) || has(self.restore.store) || has(self.backup)"
          status:
            description: "What is there. Only the operator writes it."
            properties:
              autoscaler:
                description: "What the autoscaler last decided."
                properties:
                  reason:
                    description: "Why, with the load at the time of the decision."
                    maxLength: 256
                    type: "string"
                  since:
                    description: "Since when."
                    maxLength: 40
                    type: "string"
                  targetReplicas:
                    description: "The size it wants."
                    type: "integer"
                type: "object"
              backup:
                description: "Backups and rehearsals; absent without spec.backup."
                properties:
                  lastCompleted:
                    description: "When the newest completed backup began."
                    maxLength: 40
                    type: "string"
                  lastCompletedId:
                    description: "The id of that backup."
                    maxLength: 64
                    type: "string"
                  lastRehearsed:
                    description: "When the last rehearsal that passed began."
                    maxLength: 40
                    type: "string"
                  overdueAt:
                    description: "From when a newer backup is overdue: the second\
                      \ time of the schedule after it."
                    maxLength: 40
                    type: "string"
                  rehearsalFailure:
                    description: "Why the last rehearsal failed; absent once one passes."
                    maxLength: 1024
                    type: "string"
                  rehearsalsUntil:
                    description: "The same for the times of rehearse."
                    maxLength: 40
                    type: "string"
                  scheduledUntil:
                    description: "Times of the schedule up to this one are dealt with."
                    maxLength: 40
                    type: "string"
                type: "object"
              buckets:
                description: "The buckets that the nodes hold, including those that\
                  \ have left the spec."
                items:
                  properties:
                    conflict:
                      description: "Its conflict rule, which is final."
                      maxLength: 16
                      type: "string"
                    id:
                      description: "Names it in kvorum.dev/delete-buckets. Absent\
                        \ while the nodes are too old."
                      maxLength: 72
                      type: "string"
                    listed:
                      description: "False if it has left the spec. It then keeps its\
                        \ data until it is deleted."
                      type: "boolean"
                    maxPairBytes:
                      description: "The spec cannot go below this."
                      type: "integer"
                    mode:
                      description: "Its mode, which is final."
                      maxLength: 16
                      type: "string"
                    name:
                      description: "The bucket's name."
                      maxLength: 63
                      type: "string"
                    oneSlot:
                      description: "Whether its keys share one slot, which is final."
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
                description: "Identity of the data, kept for good."
                maxLength: 64
                type: "string"
              conditions:
                description: "The contract of this status."
                items:
                  properties:
                    lastTransitionTime:
                      description: "When the status last changed."
                      maxLength: 40
                      type: "string"
                    message:
                      description: "Why, for people, with what to do next."
                      maxLength: 1024
                      type: "string"
                    observedGeneration:
                      description: "Generation of the spec that was judged."
                      type: "integer"
                    reason:
                      description: "Why, as one word from a closed list."
                      maxLength: 64
                      minLength: 1
                      type: "string"
                    status:
                      description: "True, False or Unknown."
                      maxLength: 8
                      type: "string"
                    type:
                      description: "What the statement is about."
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
                    description: "HTTP address for clients outside Kubernetes. Absent\
                      \ until it can be used."
                    maxLength: 300
                    type: "string"
                  externalResp:
                    description: "RESP address for clients outside Kubernetes. Absent\
                      \ until it can be used."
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
                    description: "RESP address at which the cluster looks like one\
                      \ node. Absent while no pod offers it."
                    maxLength: 256
                    type: "string"
                type: "object"
              journal:
                description: "The last 20 decisions, oldest first."
                items:
                  maxLength: 256
                  type: "string"
                maxItems: 20
                type: "array"
              nodes:
                description: "Nodes that serve, of all."
                maxLength: 16
                type: "string"
              observedGeneration:
                description: "Generation of the spec that this status answers."
                type: "integer"
              phase:
                description: "One word for people; conditions are the contract."
                maxLength: 32
                type: "string"
              readyReplicas:
                description: "Nodes that serve."
                type: "integer"
              rebuilds:
                description: "Nodes that copy their shards from other replicas; absent\
                  \ while none does."
                items:
                  properties:
                    bytes:
                      description: "Bytes of the keys and values received."
                      type: "integer"
                    bytesPerSecond:
                      description: "Average rate so far."
                      type: "integer"
                    keys:
                      description: "Keys received; one that comes from two replicas\
                        \ counts twice."
                      type: "integer"
                    node:
                      description: "The node that copies."
                      maxLength: 63
                      type: "string"
                    secondsLeft:
                      description: "Estimated time left; absent until the first shard\
                        \ is done."
                      type: "integer"
                    shardsDone:
                      description: "Shards that the node has copied."
                      type: "integer"
                    shardsLeft:
                      description: "Shards that the node has yet to copy."
                      type: "integer"
                  required:
                  - "node"
                  type: "object"
                maxItems: 32
                type: "array"
              replicas:
                description: "Nodes asked for in all StatefulSets."
                type: "integer"
              ring:
                description: "The ring as its nodes hold it."
                properties:
                  bytesRemaining:
                    description: "Bytes still to copy."
                    type: "integer"
                  epoch:
                    description: "Version of the ring."
                    type: "integer"
                  etaSeconds:
                    description: "Estimated seconds to the end of the change."
                    type: "integer"
                  hash:
                    description: "Hash of the ring's table."
                    maxLength: 64
                    type: "string"
                  leader:
                    description: "The node that leads the authority, or led it last."
                    maxLength: 63
                    type: "string"
                  movesRemaining:
                    description: "Shards that still change nodes."
                    type: "integer"
                  shards:
                    description: "Shards of the ring."
                    type: "integer"
                  voters:
                    description: "Nodes that vote in the authority."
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
                description: "Zones that hold nodes."
                type: "integer"
            type: "object"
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
        - message: "spec.buckets changes the mode, conflict or oneSlot of a bucket,\
            \ or lowers its maxPairBytes; keep the values in status.buckets, or add\
            \ another bucket and copy the keys"
          rule: "!has(oldSelf.status) || !has(oldSelf.status.buckets) || self.spec.buckets.all(b,\
            \ oldSelf.status.buckets.all(o, o.name != b.name || ((has(b.mode) && b.mode\
            \ == 'leader') == (has(o.mode) && o.mode == 'leader') && (has(b.conflict)\
            \ && b.conflict == 'lww') == (has(o.conflict) && o.conflict == 'lww')\
            \ && (has(b.oneSlot) && b.oneSlot) == (has(o.oneSlot) && o.oneSlot) &&\
            \ (has(b.maxPairBytes) ? b.maxPairBytes : 10240) >= (has(o.maxPairBytes)\
            \ ? o.maxPairBytes : 10240))) || oldSelf.spec.buckets.exists(o, o.name\
            \ == b.name && (has(b.mode) && b.mode == 'leader') == (has(o.mode) &&\
            \ o.mode == 'leader') && (has(b.conflict) && b.conflict == 'lww') == (has(o.conflict)\
            \ && o.conflict == 'lww') && (has(b.oneSlot) && b.oneSlot) == (has(o.oneSlot)\
            \ && o.oneSlot) && (has(b.maxPairBytes) ? b.maxPairBytes : 10240) >= (has(o.maxPairBytes)\
            \ ? o.maxPairBytes : 10240)))"
        description: "A sharded, replicated key-value store that the operator of Kvorum\
          \ runs."
    served: true
    storage: true
    subresources:
      scale:
        labelSelectorPath: ".status.selector"
        specReplicasPath: ".spec.replicas"
        statusReplicasPath: ".status.replicas"
      status: {}
