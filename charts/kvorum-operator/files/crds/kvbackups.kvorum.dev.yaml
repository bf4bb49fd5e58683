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
            description: "What is asked for. Only people and their tools write it."
            properties:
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
              full:
                default: false
                description: "Whether the backup is full even if an incremental one\
                  \ would do."
                type: "boolean"
            required:
            - "cluster"
            type: "object"
            x-kubernetes-validations:
            - message: "spec cannot change; make another KVBackup"
              rule: "self == oldSelf"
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
        description: "One backup of a KVCluster. Deleting this object deletes no file."
    served: true
    storage: true
    subresources:
      status: {}
