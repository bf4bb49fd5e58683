# Made from the Java types of crds; change those, then run dev.kvorum.crds.CrdYaml.
apiVersion: "apiextensions.k8s.io/v1"
kind: "CustomResourceDefinition"
metadata:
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
