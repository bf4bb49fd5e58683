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
