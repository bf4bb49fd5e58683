# Made from the Java types of crds; change those, then run dev.kvorum.crds.CrdYaml.
apiVersion: "apiextensions.k8s.io/v1"
kind: "CustomResourceDefinition"
metadata:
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
            description: "What is asked for. Only people and their tools write it."
            properties:
              backup:
                default: "latest"
                description: "The id of a backup, or latest: the newest completed\
                  \ one."
                maxLength: 64
                pattern: "^(latest|[0-9]{8}T[0-9]{6}Z-[0-9a-f]+)$"
                type: "string"
              before:
                description: "With latest: only a backup that began before this time,\
                  \ such as 2027-01-05T09:00:00Z."
                maxLength: 20
                pattern: "^[0-9]{4}-(0[1-9]|1[0-2])-(0[1-9]|[12][0-9]|3[01])T([01][0-9]|2[0-3])(:[0-5][0-9]){2}Z$"
                type: "string"
              bucket:
                description: "The bucket in the backup."
                maxLength: 63
                minLength: 1
                pattern: "^[a-z0-9-]+$"
                type: "string"
              cluster:
                description: "The KVCluster, in the same namespace: {name: demo} as\
                  \ in a KVUser, or just demo."
                maxLength: 63
                minLength: 1
                pattern: "^[a-z0-9-]+$"
                x-kubernetes-preserve-unknown-fields: true
                maxProperties: 1
                required:
                - "name"
              existing:
                default: "Keep"
                description: "Keep writes only absent keys. Overwrite writes all."
                enum:
                - "Keep"
                - "Overwrite"
                type: "string"
              into:
                description: "The bucket that gets the keys, which must exist. Absent:\
                  \ the same as bucket."
                maxLength: 63
                minLength: 1
                pattern: "^[a-z0-9-]+$"
                type: "string"
              prefix:
                description: "Only keys that begin with this text. Absent: all keys."
                maxLength: 256
                type: "string"
            required:
            - "bucket"
            - "cluster"
            type: "object"
            x-kubernetes-validations:
            - message: "spec cannot change; make another KVRestore"
              rule: "self == oldSelf"
            - message: "before is set beside the id of a backup; remove one of them"
              rule: "!has(self.before) || self.backup == 'latest'"
          status:
            description: "What is there. Only the operator writes it."
            properties:
              backup:
                description: "The id of the backup that is written or read."
                maxLength: 64
                type: "string"
              bytes:
                description: "Bytes so far."
                type: "integer"
              conditions:
                description: "The condition Complete."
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
                maxItems: 4
                type: "array"
                x-kubernetes-list-type: "map"
                x-kubernetes-list-map-keys:
                - "type"
              id:
                description: "The id under which the cluster runs it."
                maxLength: 64
                type: "string"
              keys:
                description: "Keys so far."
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
              secondsLeft:
                description: "Estimated time to the end, while it runs."
                type: "integer"
            required:
            - "phase"
            type: "object"
        required:
        - "spec"
        type: "object"
        description: "Writes keys of a backup into a running KVCluster, once."
    served: true
    storage: true
    subresources:
      status: {}
