openapi: 3.1.0
info:
  title: Kvorum admin API
  version: v1
  description: >-
    Port 9600; never expose it. `x-role` is the admin role that a user needs, and the admin token counts as Full.
    HEAD works wherever GET does. No request takes a query. docs/reference/admin-api.md has the rules and examples.
servers: [{url: /}]
security: [{bearer: []}, {basic: []}, {certificate: []}]
paths:
  /health/started:
    get:
      operationId: isStarted
      summary: Whether the store is open, or the node can say what it waits for
      security: []
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/Status'}}}}
        '503': {description: Unready., content: {application/json: {schema: {$ref: '#/components/schemas/Status'}}}}
  /health/live:
    get:
      operationId: isLive
      summary: Whether all event loops run
      security: []
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/Status'}}}}
        '503': {description: Unready., content: {application/json: {schema: {$ref: '#/components/schemas/Status'}}}}
  /health/ready:
    get:
      operationId: isReady
      summary: Whether clients should be sent to the node
      security: []
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/Status'}}}}
        '503': {description: Unready., content: {application/json: {schema: {$ref: '#/components/schemas/Status'}}}}
  /metrics:
    get:
      operationId: getMetrics
      summary: Show the metrics for Prometheus
      security: []
      responses:
        '200': {description: OK, content: {text/plain: {}}}
        default: {$ref: '#/components/responses/Error'}
  /admin/v1/openapi.yaml:
    get:
      operationId: getOpenApi
      summary: Show this file
      x-role: View
      responses:
        '200': {description: OK, content: {application/yaml: {}}}
        default: {$ref: '#/components/responses/Error'}
  /admin/v1/node:
    get:
      operationId: getNode
      summary: Show this node
      x-role: View
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/Node'}}}}
        default: {$ref: '#/components/responses/Error'}
  /admin/v1/members:
    get:
      operationId: listMembers
      summary: List the members as this node sees them
      x-role: View
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/Members'}}}}
        default: {$ref: '#/components/responses/Error'}
  /admin/v1/stats:
    get:
      operationId: getStats
      summary: Show this node's load, disk and hot keys
      x-role: View
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/Stats'}}}}
        default: {$ref: '#/components/responses/Error'}
  /admin/v1/sizes:
    get:
      operationId: getSizes
      summary: Estimate the keys and bytes of each bucket
      x-role: View
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/Sizes'}}}}
        default: {$ref: '#/components/responses/Error'}
  /admin/v1/settings:
    get:
      operationId: getSettings
      summary: Show the settings that change without a restart
      x-role: View
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/Settings'}}}}
        default: {$ref: '#/components/responses/Error'}
    patch:
      operationId: changeSettings
      summary: Change settings until the node restarts; null is the default
      x-role: Full
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/Settings'}}}}
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/Settings'}}}}
        default: {$ref: '#/components/responses/Error'}
  /admin/v1/cluster:
    post:
      operationId: found
      summary: Bootstrap an empty node
      x-role: Full
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/Bootstrap'}}}}
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/Founded'}}}}
        default: {$ref: '#/components/responses/Error'}
  /admin/v1/cluster/search:
    post:
      operationId: searchBackup
      summary: Find the backup from which to bootstrap a cluster
      x-role: Full
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/Search'}}}}
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/Loading'}}}}
        default: {$ref: '#/components/responses/Error'}
  /admin/v1/cluster/load:
    post:
      operationId: loadBackup
      summary: Load an empty node's shards from a backup
      x-role: Full
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/Load'}}}}
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/Loading'}}}}
        default: {$ref: '#/components/responses/Error'}
  /admin/v1/drain:
    post:
      operationId: drain
      summary: Let other nodes coordinate this node's shards, until it restarts
      x-role: Full
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/Status'}}}}
        default: {$ref: '#/components/responses/Error'}
  /admin/v1/connections/close:
    post:
      operationId: closeConnections
      summary: Close idle RESP connections gradually, so that their clients reach other nodes
      x-role: Full
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/CloseOrder'}}}}
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/CloseReport'}}}}
        default: {$ref: '#/components/responses/Error'}
  /admin/v1/recover:
    post:
      operationId: recover
      summary: Force recovery after the metadata quorum is permanently lost; may lose data
      x-role: Full
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/Recovery'}}}}
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/Recovered'}}}}
        default: {$ref: '#/components/responses/Error'}
  /admin/v1/repair:
    get:
      operationId: getRepair
      summary: Show this node's anti-entropy
      x-role: View
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/Repair'}}}}
        default: {$ref: '#/components/responses/Error'}
  /admin/v1/repair/check:
    post:
      operationId: beginCheck
      summary: Start a full repair check
      x-role: Full
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/Repair'}}}}
        default: {$ref: '#/components/responses/Error'}
  /admin/v1/invitation:
    get:
      operationId: getInvitation
      summary: Get the document with which an empty node joins
      x-role: Full
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/Invitation'}}}}
        default: {$ref: '#/components/responses/Error'}
  /admin/v1/join:
    post:
      operationId: join
      summary: Make this empty node a member without shards
      x-role: Full
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/Invitation'}}}}
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/Founded'}}}}
        default: {$ref: '#/components/responses/Error'}
  /admin/v1/ring:
    get:
      operationId: getRing
      summary: Show the nodes, voters and shards
      x-role: View
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/Ring'}}}}
        default: {$ref: '#/components/responses/Error'}
  /admin/v1/transitions:
    get:
      operationId: getTransitions
      summary: Show the progress of a ring change or a rebuild
      x-role: View
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/Transitions'}}}}
        default: {$ref: '#/components/responses/Error'}
  /admin/v1/ring/plans:
    post:
      operationId: planChange
      summary: Preview a ring change
      x-role: View
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/Target'}}}}
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/Plan'}}}}
        default: {$ref: '#/components/responses/Error'}
  /admin/v1/ring/changes:
    get:
      operationId: listChanges
      summary: List the last 20 ring changes
      x-role: View
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/Changes'}}}}
        default: {$ref: '#/components/responses/Error'}
    post:
      operationId: changeRing
      summary: Divide the shards among these nodes
      x-role: Full
      parameters: [{$ref: '#/components/parameters/Session'}]
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/Target'}}}}
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/Decided'}}}}
        default: {$ref: '#/components/responses/Error'}
  /admin/v1/ring/changes/{id}:
    delete:
      operationId: cancelChange
      summary: Cancel a ring change, and move the shards back
      x-role: Full
      parameters: [{$ref: '#/components/parameters/Id'}, {$ref: '#/components/parameters/Session'}]
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/Decided'}}}}
        default: {$ref: '#/components/responses/Error'}
  /admin/v1/ring/settings:
    patch:
      operationId: changeRingSettings
      summary: Set the speed of moves
      x-role: Full
      parameters: [{$ref: '#/components/parameters/Session'}]
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/RingSettings'}}}}
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/Decided'}}}}
        default: {$ref: '#/components/responses/Error'}
  /admin/v1/ring/split:
    post:
      operationId: split
      summary: Double the number of shards
      x-role: Full
      parameters: [{$ref: '#/components/parameters/Session'}]
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/Split'}}}}
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/Decided'}}}}
        default: {$ref: '#/components/responses/Error'}
  /admin/v1/nodes/{id}/retire:
    post:
      operationId: retire
      summary: Remove a node that holds no shard and no vote
      x-role: Full
      parameters: [{$ref: '#/components/parameters/Id'}, {$ref: '#/components/parameters/Session'}]
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/Retirement'}}}}
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/Decided'}}}}
        default: {$ref: '#/components/responses/Error'}
  /admin/v1/members/{id}/lost:
    post:
      operationId: declareLost
      summary: Declare a volume permanently lost
      x-role: Full
      parameters: [{$ref: '#/components/parameters/Id'}, {$ref: '#/components/parameters/Session'}]
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/Loss'}}}}
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/Decided'}}}}
        default: {$ref: '#/components/responses/Error'}
  /admin/v1/shards/{number}/home:
    post:
      operationId: moveHome
      summary: Make a complete replica the shard's coordinator (home)
      x-role: Full
      parameters: [{$ref: '#/components/parameters/Number'}, {$ref: '#/components/parameters/Session'}]
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/Home'}}}}
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/Decided'}}}}
        default: {$ref: '#/components/responses/Error'}
  /admin/v1/shards/{number}/accept-loss:
    post:
      operationId: acceptLoss
      summary: Accept that a shard may have lost writes, so that it serves again
      x-role: Full
      parameters: [{$ref: '#/components/parameters/Number'}, {$ref: '#/components/parameters/Session'}]
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/ShardEpoch'}}}}
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/LossAccepted'}}}}
        default: {$ref: '#/components/responses/Error'}
  /admin/v1/operator/sessions:
    post:
      operationId: openSession
      summary: Open an operator's session, which ends all earlier ones
      x-role: Full
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/Operator'}}}}
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/Session'}}}}
        default: {$ref: '#/components/responses/Error'}
  /admin/v1/buckets:
    post:
      operationId: declareBucket
      summary: Add a bucket
      x-role: Full
      parameters: [{$ref: '#/components/parameters/Session'}]
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/BucketRequest'}}}}
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/Decided'}}}}
        default: {$ref: '#/components/responses/Error'}
  /admin/v1/buckets/{name}:
    put:
      operationId: alterBucket
      summary: Change a bucket
      x-role: Full
      parameters: [{$ref: '#/components/parameters/Name'}, {$ref: '#/components/parameters/Session'}]
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/BucketRequest'}}}}
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/Decided'}}}}
        default: {$ref: '#/components/responses/Error'}
    delete:
      operationId: deleteBucket
      summary: Delete a bucket with all its keys
      x-role: Full
      parameters:
        - {name: name, in: path, required: true, description: "The bucket's id, from bucketIds of the node.", schema: {type: string}}
        - {$ref: '#/components/parameters/Session'}
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/Decided'}}}}
        default: {$ref: '#/components/responses/Error'}
  /admin/v1/buckets/{name}/empty:
    get:
      operationId: isBucketEmpty
      summary: Tell whether the whole cluster has no key in a bucket
      x-role: View
      parameters: [{$ref: '#/components/parameters/Name'}]
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/Emptiness'}}}}
        default: {$ref: '#/components/responses/Error'}
  /admin/v1/users:
    get:
      operationId: listUsers
      summary: List the users as this node knows them
      x-role: View
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/Users'}}}}
        default: {$ref: '#/components/responses/Error'}
  /admin/v1/users/{name}:
    put:
      operationId: putUser
      summary: Add a user, or replace all its fields
      x-role: Full
      parameters: [{$ref: '#/components/parameters/Name'}, {$ref: '#/components/parameters/Session'}]
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/User'}}}}
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/User'}}}}
        default: {$ref: '#/components/responses/Error'}
    delete:
      operationId: deleteUser
      summary: Delete a user, if it exists
      x-role: Full
      parameters: [{$ref: '#/components/parameters/Name'}, {$ref: '#/components/parameters/Session'}]
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/Decided'}}}}
        default: {$ref: '#/components/responses/Error'}
  /admin/v1/backups:
    get:
      operationId: listBackups
      summary: List the backups in the store
      x-role: View
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/Backups'}}}}
        default: {$ref: '#/components/responses/Error'}
    post:
      operationId: takeBackup
      summary: Take a backup
      x-role: Full
      parameters: [{$ref: '#/components/parameters/Session'}]
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/BackupOrder'}}}}
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/Job'}}}}
        default: {$ref: '#/components/responses/Error'}
  /admin/v1/backups/{id}:
    get:
      operationId: getBackup
      summary: Show a backup or `latest`; its job if that is unfinished or failed
      x-role: View
      parameters: [{$ref: '#/components/parameters/Id'}]
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/BackupOrJob'}}}}
        default: {$ref: '#/components/responses/Error'}
    delete:
      operationId: deleteBackup
      summary: Delete a backup that no other needs
      x-role: Full
      parameters: [{$ref: '#/components/parameters/Id'}, {$ref: '#/components/parameters/Session'}]
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/Job'}}}}
        default: {$ref: '#/components/responses/Error'}
  /admin/v1/backups/{id}/rehearsals:
    post:
      operationId: rehearse
      summary: Check that a backup or `latest` can be restored
      x-role: Full
      parameters: [{$ref: '#/components/parameters/Id'}, {$ref: '#/components/parameters/Session'}]
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/Rehearsal'}}}}
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/Job'}}}}
        default: {$ref: '#/components/responses/Error'}
  /admin/v1/points:
    get:
      operationId: listPoints
      summary: Show the times that can be restored, with flushes and bursts of deletions
      x-role: View
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/Points'}}}}
        default: {$ref: '#/components/responses/Error'}
  /admin/v1/restores:
    post:
      operationId: restore
      summary: Write keys of a backup into this cluster
      x-role: Full
      parameters: [{$ref: '#/components/parameters/Session'}]
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/RestoreOrder'}}}}
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/Job'}}}}
        default: {$ref: '#/components/responses/Error'}
  /admin/v1/restores/{id}:
    get:
      operationId: getRestore
      summary: Show a restore
      x-role: View
      parameters: [{$ref: '#/components/parameters/Id'}]
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/Job'}}}}
        default: {$ref: '#/components/responses/Error'}
  /admin/v1/jobs:
    get:
      operationId: listJobs
      summary: List recent backups, rehearsals, restores and deletions
      x-role: View
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/Jobs'}}}}
        default: {$ref: '#/components/responses/Error'}
  /admin/v1/jobs/{id}:
    get:
      operationId: getJob
      summary: Show a job
      x-role: View
      parameters: [{$ref: '#/components/parameters/Id'}]
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/Job'}}}}
        default: {$ref: '#/components/responses/Error'}
    delete:
      operationId: cancelJob
      summary: Cancel a job
      x-role: Full
      parameters: [{$ref: '#/components/parameters/Id'}, {$ref: '#/components/parameters/Session'}]
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/Job'}}}}
        default: {$ref: '#/components/responses/Error'}
components:
  securitySchemes:
    basic: {type: http, scheme: basic}
    bearer: {type: http, scheme: bearer, description: The admin token or a user's password.}
    certificate: {type: mutualTLS}
  parameters:
    Id: {name: id, in: path, required: true, schema: {type: string}}
    Name: {name: name, in: path, required: true, schema: {type: string}}
    Number: {name: number, in: path, required: true, schema: {type: integer, minimum: 0}}
    Session:
      name: Kvorum-Operator-Session
      in: header
      description: The operator's session. Omit it in manual requests.
      schema: {type: integer, format: int64}
  responses:
    Error:
      description: |
        - 400: bad_request
        - 401: unauthenticated
        - 403: forbidden, tls_required
        - 404: node_unknown, change_unknown, bucket_unknown, backup_unknown, job_unknown
        - 409: the state does not allow it, as with cluster_conflict, change_running, stale or nodes_too_old
        - 500: storage_failed, drain_failed
        - 503: starting, not_founded, timeout, backup_store_failed; repeat the request
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
  schemas:
    Problem:
      type: object
      required: [status, code, detail]
      properties:
        type: {type: string}
        title: {type: string}
        status: {type: integer, format: int64}
        code: {type: string, description: Stable. docs/reference/errors.md lists all codes.}
        detail: {type: string}
        outcome: {type: string, enum: [not_applied, unknown]}
        retryAfterMs: {type: integer, format: int64}
    Level: {type: string, pattern: '^(one|quorum|all|[1-9])$'}
    Bucket:
      type: object
      required: [name, mode, conflict, read, write, sloppy]
      properties:
        name: {type: string, pattern: '^[a-z0-9-]{1,63}$'}
        mode: {type: string, enum: [quorum, leader]}
        conflict: {type: string, enum: [siblings, lww]}
        read: {$ref: '#/components/schemas/Level'}
        write: {$ref: '#/components/schemas/Level'}
        sloppy: {type: boolean}
        database: {type: integer, format: int64, minimum: 0, maximum: 15}
        oneSlot: {type: boolean}
        crossSlot: {type: boolean}
        pipelineOrder: {type: string, enum: [connection, key]}
        splitTransactions: {type: boolean}
        scripts: {type: boolean}
        redis: {type: boolean}
        private: {type: boolean, description: Keeps anonymous clients out. It cannot be removed.}
        maxPairBytes: {type: integer, format: int64, minimum: 10240, maximum: 67117056}
        maxBytes: {type: integer, format: int64, minimum: 1048576, maximum: 281474976710656}
        evictionPolicy: {type: string, enum: [allkeys-lru, volatile-lru]}
    BucketRequest:
      anyOf:
        - {$ref: '#/components/schemas/Bucket'}
        - type: object
          required: [name, redis]
          properties:
            name: {type: string, pattern: '^[a-z0-9-]{1,63}$'}
            redis: {type: boolean, enum: [true]}
            private: {type: boolean}
            crossSlot: {type: boolean}
            pipelineOrder: {type: string, enum: [connection, key]}
            database: {type: integer, format: int64, minimum: 0, maximum: 0}
            maxBytes: {type: integer, format: int64, minimum: 1048576, maximum: 281474976710656}
            evictionPolicy: {type: string, enum: [allkeys-lru, volatile-lru]}
    RingNode:
      type: object
      required: [id, name, zone, weight, host, ports]
      properties:
        id: {type: string}
        name: {type: string}
        zone: {type: string}
        weight: {type: integer, format: int64}
        host: {type: string}
        ports: {$ref: '#/components/schemas/Ports'}
    Ports:
      type: object
      required: [http, resp, peer, membership, admin]
      properties:
        http: {type: integer, format: int64}
        resp: {type: integer, format: int64}
        peer: {type: integer, format: int64}
        membership: {type: integer, format: int64}
        admin: {type: integer, format: int64}
    Status:
      type: object
      required: [status]
      properties:
        status: {type: string, enum: [ok, unready, drained]}
        reason: {type: string}
    Decided:
      type: object
      properties:
        id: {type: string, description: Of a ring change.}
        epoch: {type: integer, format: int64}
        index: {type: integer, format: int64, description: The position of the decision in the authority's log.}
    Node:
      description: What the node does not know yet is null or 0.
      type: object
      properties:
        id: {type: [string, 'null']}
        volumeId: {type: [string, 'null']}
        clusterId: {type: [string, 'null']}
        ringHash: {type: [string, 'null']}
        reason: {type: [string, 'null']}
        name: {type: string}
        zone: {type: string}
        version: {type: string}
        state:
          type: string
          enum: [starting, empty, recovering, ready, fenced, draining, retired]
          description: A node is `empty` while it belongs to no cluster.
        steady:
          type: boolean
          description: >-
            False until the node has taken back its homes after a start or stall, and while it is unready because it
            cannot connect to live members, which `reason` then names.
        full: {type: boolean, description: Present and true while the disk is full.}
        slow:
          type: string
          description: Present while the node is much slower than its peers and has stepped back. It names the cause.
        epoch: {type: integer, format: int64}
        featureLevel: {type: integer, format: int64}
        shards: {type: integer, format: int64}
        factor: {type: integer, format: int64}
        addresses: {type: object}
        keys:
          type: object
          description: >-
            What the node has loaded from its keys directory: `hash`, the policy's `accept`, `use`, `tls` and
            `anonymous`, and `certificateEndsMs`. `linksBehind` counts its connections with other nodes, including
            streams, that are not on the key in `use`. `problem` says why newer files are refused. With backup files
            there is also `backupHash`, and `backupProblem` while they are invalid.
        clients: {type: object}
        buckets: {type: array, items: {$ref: '#/components/schemas/Bucket'}}
        bucketIds: {type: array, items: {type: string}}
        largeShards:
          type: object
          description: >-
            The estimated bytes of each bucket with `oneSlot` that this node holds, by name, from 500 MB on. Absent
            until the node has sampled all such buckets.
        nodes: {type: array, items: {type: string}}
        settings: {$ref: '#/components/schemas/Settings'}
        restore: {$ref: '#/components/schemas/Loading', description: The progress of a search or load on an empty node.}
        changeLog: {$ref: '#/components/schemas/ChangeLog', description: Absent until continuous backup is configured.}
    ChangeLog:
      type: object
      required: [state, intervalMs, gaps, settled, backlogBytes, backlogLimitBytes]
      properties:
        state: {type: string, enum: [starting, archiving, blocked, gap, 'off']}
        intervalMs: {type: integer, format: int64}
        newestPoint: {type: string, description: The time of the newest recovery point; absent without one.}
        newestPointAgeMs: {type: integer, format: int64}
        unbrokenSince: {type: string, description: The first point since the last gap or pause. Retention may have deleted it.}
        gaps: {type: integer, format: int64}
        problem: {type: object, description: The `code` and `message` of what keeps the log from making points.}
        settled: {type: boolean, description: Whether one node can stop without the risk of a gap.}
        backlogBytes: {type: integer, format: int64}
        backlogLimitBytes: {type: integer, format: int64}
    Sizes:
      type: object
      properties:
        buckets:
          type: array
          items: {type: object}
          description: >-
            Each bucket's `name`, with `keys` and `bytes` if this node holds some of it and has sampled it. A bucket
            with `oneSlot` also has the id of its `leader`.
    Emptiness: {type: object, properties: {empty: {type: boolean}}}
    Members:
      type: object
      properties:
        members: {type: array, items: {$ref: '#/components/schemas/Member'}}
    Member:
      type: object
      properties:
        id: {type: string}
        name: {type: string}
        zone: {type: string}
        host: {type: string}
        state: {type: string, description: The member's state according to gossip.}
        authority:
          type: [string, 'null']
          description: >-
            Its state in the authority: `expected`, `active`, `pending` or `lost`; null if unknown.
        volumeId: {type: [string, 'null'], description: The registered volume.}
        incarnation: {type: integer, format: int64}
        heartbeat: {type: integer, format: int64}
        sinceMs: {type: integer, format: int64}
        score:
          type: integer
          format: int64
          description: >-
            The member's own health score in per cent. It loses 20 when event loops or syncs take over 250 ms, and 20
            more for each doubling.
        boot: {type: [integer, 'null'], format: int64, description: The number of starts on that volume.}
        votes: {type: boolean}
        leads: {type: boolean}
        unlinked:
          type: boolean
          description: Present and true if the member is alive, but has had no connection to this node for 5 s.
        steppedBack:
          enum: [cpu, disk, packet_loss, latency]
          description: Present while the member leaves its homes to others, because it is or was slow for this cause.
    Stats:
      description: Requests count on the node that received them, whatever their outcome.
      type: object
      properties:
        uptimeMs: {type: integer, format: int64}
        cpuSeconds: {type: number}
        operations:
          type: object
          description: >-
            For `get`, `put`, `delete` and `expire`: `perSecond1s`, `perSecond10s`, `perSecond60s`, `p50Us` and `p99Us`.
            Latencies cover the last minute, rounded up to a bound of the histogram.
        readings: {type: object, description: 'The node''s metrics, without the prefix `kvorum_`.'}
        unservedPerSecond10s: {type: number, description: Requests that got `overloaded` or `timeout`.}
        bytesPerSecond:
          type: object
          additionalProperties: {type: number}
          description: Bytes of values `read` and `written`, over the last ten seconds.
        queueBytes:
          type: object
          additionalProperties: {type: number}
          description: Bytes queued for `peers`, and for the disk (`committer`).
        disk:
          type: object
          additionalProperties: {type: number}
          description: Has `volumeBytes`, `usedBytes`, `freeBytes`, `liveDataBytes`, `tableBytes` and `reserveBytes`.
        homeRequests:
          type: object
          additionalProperties: {type: number}
          description: By shard, the requests that this process has coordinated as a home. Absent below feature level 9.
        topShards:
          type: array
          items: {$ref: '#/components/schemas/Busy'}
          description: The ten busiest shards of about the last minute.
        topKeys:
          type: array
          items: {$ref: '#/components/schemas/Busy'}
          description: >-
            Up to 32 hot keys of the last ten seconds, estimated from one request in 64. A key below about 25 requests
            per second does not show. A key that is not UTF-8 comes as `keyBase64`. For a user with the role View,
            entries lack the keys that the user may not read.
    Busy:
      type: object
      properties:
        shard: {type: integer, format: int64}
        perSecond: {type: number}
        bucket: {type: string}
        key: {type: string}
        keyBase64: {type: string, contentEncoding: base64}
    Settings:
      type: object
      properties:
        requestTimeoutMs: {type: [string, integer, 'null']}
        idleTimeoutMs: {type: [string, integer, 'null']}
        halfRequestTimeoutMs: {type: [string, integer, 'null']}
        durability: {enum: [fsync, os, null]}
        stepBack: {enum: ['true', 'false', null]}
    Bootstrap:
      type: object
      required: [clusterId, generation, shards, factor, read, write, durability, nodes, voters, buckets]
      properties:
        clusterId: {type: string}
        generation: {type: integer, format: int64}
        shards: {type: integer, format: int64}
        factor: {type: integer, format: int64}
        read: {$ref: '#/components/schemas/Level'}
        write: {$ref: '#/components/schemas/Level'}
        durability: {type: string, enum: [fsync, os]}
        nodes: {type: array, items: {$ref: '#/components/schemas/RingNode'}}
        voters: {type: array, items: {type: string}}
        buckets: {type: array, items: {$ref: '#/components/schemas/Bucket'}}
        origin: {$ref: '#/components/schemas/Origin'}
    Origin:
      type: object
      required: [lineage, buckets, backup, restoredAtMs]
      properties:
        lineage: {type: array, items: {type: string}}
        buckets: {type: array, items: {type: string}}
        privateBuckets: {type: array, items: {type: string}, description: The buckets that stay private.}
        backup: {type: string, description: 'The id of the backup, followed by the numbers of the point if there is one.'}
        restoredAtMs: {type: integer, format: int64}
        point: {type: string, format: date-time, description: The recovery point up to which the log is replayed.}
    Founded:
      type: object
      required: [clusterId]
      properties:
        clusterId: {type: string}
        ringHash: {type: string}
        epoch: {type: integer, format: int64}
    Search:
      type: object
      properties:
        name: {type: string, description: Returned unchanged with the progress.}
        backup: {type: string}
        before: {type: string, format: date-time}
        at: {type: string, description: 'A time with a zone, or `latest`. In place of `backup` and `before`.'}
        ifNone: {type: string, enum: [fail, empty]}
        clusterId: {type: string, description: Only the backups and the change log of this cluster count.}
        acceptLoss: {type: boolean, description: 'Allows a partial backup, an id with later points, or a cluster that has a successor.'}
    Load:
      type: object
      required: [founding]
      properties:
        name: {type: string, description: Returned unchanged with the progress.}
        founding: {$ref: '#/components/schemas/Bootstrap'}
    Loading:
      type: object
      properties:
        name: {type: string}
        phase: {type: string, enum: [idle, searching, found, none, loading, loaded]}
        percent: {type: integer, format: int64}
        loadedAtMs: {type: integer, format: int64}
        origin: {$ref: '#/components/schemas/Origin'}
        buckets: {type: array, items: {$ref: '#/components/schemas/Bucket'}}
        cause: {$ref: '#/components/schemas/Cause'}
    Cause: {type: [object, 'null'], properties: {code: {type: string}, message: {type: string}}}
    CloseOrder:
      type: object
      required: [percent]
      properties:
        percent: {type: integer, minimum: 1, maximum: 100}
        withinMs:
          type: integer
          minimum: 1
          maximum: 600000
          default: 10000
          description: The time over which the connections are closed.
        idleMs: {type: integer, minimum: 0, maximum: 600000, default: 100}
    CloseReport:
      type: object
      properties:
        connections: {type: integer}
        clusterClients: {type: integer, description: 'Connections of cluster clients, which stay open.'}
        closed: {type: integer}
        busy: {type: integer, description: 'Connections that would have been closed, but were never idle for `idleMs`.'}
    Recovery:
      type: object
      required: [clusterId, generation]
      properties:
        clusterId: {type: string}
        generation: {type: integer, format: int64, description: The current generation plus one.}
    Recovered:
      type: object
      properties:
        generation: {type: integer, format: int64}
        applied: {type: integer, format: int64}
    Repair:
      description: Counters start at 0 when the node starts.
      type: object
      properties:
        antiEntropy:
          type: string
          enum: ['on', awaits_feature_level]
          description: After an upgrade, it waits until the feature level has risen.
        comparisons: {type: integer, format: int64, description: Comparisons of hashes with other nodes.}
        differingSlots:
          type: integer
          format: int64
          description: >-
            Slots that differed from a reachable replica in the same way twice in a row. Either side may be behind.
        oldestDifferenceMs: {type: integer, format: int64, description: The age of the oldest such difference.}
        repairedKeys: {type: integer, format: int64, description: Keys for which this node fetched a missing write.}
        uncheckedSlots: {type: integer, format: int64, description: Slots that a full check has yet to read.}
    Invitation:
      type: object
      required: [founding, generation, nodes]
      properties:
        founding: {$ref: '#/components/schemas/Bootstrap'}
        generation: {type: integer, format: int64}
        nodes: {type: array, items: {$ref: '#/components/schemas/RingNode'}}
    Ring:
      description: On a retired node, this and the list of members go out of date.
      type: object
      properties:
        clusterId: {type: string}
        hash: {type: string}
        generation: {type: integer, format: int64}
        epoch: {type: integer, format: int64}
        shards: {type: integer, format: int64}
        factor: {type: integer, format: int64}
        featureLevel: {type: integer, format: int64}
        applied:
          type: integer
          format: int64
          description: The last entry of the authority's log that this node has applied.
        nodes:
          type: array
          items: {$ref: '#/components/schemas/RingNode'}
          description: Includes members without shards.
        voters: {type: array, items: {type: string}}
        leader: {type: [string, 'null'], description: The authority's leader; null while this node knows none.}
        oneSlotBuckets:
          type: array
          items: {type: object}
          description: >-
            The `name` and `shard` of each bucket with `oneSlot`, and the id of the node that this node takes for
            its `leader`.
        table: {type: array, items: {$ref: '#/components/schemas/Shard'}}
    Shard:
      type: object
      properties:
        shard: {type: integer, format: int64}
        firstSlot:
          type: integer
          format: int64
          description: After a split, shard numbers do not follow the order of the slots.
        epoch: {type: integer, format: int64}
        replicas:
          type: array
          items: {type: string}
          description: A moving shard has one more until the move's last stage, which is not listed as `incomplete`.
        incomplete: {type: array, items: {type: string}}
        awaited:
          type: array
          items: {type: string}
          description: The nodes that have yet to confirm the last change of this row.
        loss: {type: string, enum: [none, possible, accepted]}
        move: {$ref: '#/components/schemas/Move'}
    Move:
      type: object
      properties:
        shard: {type: integer, format: int64}
        from: {type: string}
        to: {type: string}
        stage:
          type: string
          enum: [copying, switching, cleaning, cancelling]
          description: A move is `copying`, `switching`, then `cleaning`; or `cancelling`.
        awaited: {type: array, items: {type: string}}
    Transitions:
      type: object
      properties:
        copying:
          type: object
          additionalProperties: {type: number}
          description: >-
            What this node has fetched of whole shards, for moves, a rebuild or while it catches up: `shardsDone`,
            `shardsLeft`, `keys`, `bytes`, `bytesPerSecond`, and after the first shard `secondsLeft`.
        epoch: {type: integer, format: int64}
        owners:
          type: array
          items: {$ref: '#/components/schemas/Owner'}
          description: The nodes among which the shards are, or are being, divided.
        settings: {$ref: '#/components/schemas/RingSettings'}
        silent:
          type: array
          items: {type: string}
          description: >-
            Unresponsive nodes. Moves from and to them start when they are back, and `secondsLeft` does not include that
            wait.
        change:
          oneOf: [{$ref: '#/components/schemas/Change'}, {type: 'null'}]
          description: Null when no ring change runs.
        moves: {type: array, items: {$ref: '#/components/schemas/Move'}}
    Target:
      type: object
      required: [nodes]
      properties:
        nodes: {type: array, items: {$ref: '#/components/schemas/Owner'}}
        supersedes: {type: string, description: The id of the running change.}
    Owner:
      type: object
      properties:
        id: {type: string, description: A target gives this or the name.}
        name: {type: string}
        zone: {type: string}
        weight: {type: integer, format: int64, minimum: 1, maximum: 1000}
    Plan:
      type: object
      properties:
        id: {type: string, description: The id that the change gets if it starts at this epoch.}
        moves: {type: integer, format: int64, description: The number of replicas that move.}
        lowerBound: {type: integer, format: int64, description: The fewest moves that any fair placement needs.}
        homeMoves: {type: integer, format: int64, description: Shards that get another home.}
        bytes: {type: integer, format: int64, description: 'Uncompressed, estimated from this node''s shards.'}
        seconds: {type: integer, format: int64, description: Estimated from the last ring change that this node saw.}
        shardsAtRisk: {type: integer, format: int64, description: Shards that move while they lack a complete replica.}
        warnings: {type: array, items: {type: string}, description: Zones and weights that do not fit.}
        nodes:
          type: array
          items: {type: object}
          description: >-
            For each node: `id`, `name`, `zone`, `shardsBefore`, `shardsAfter`, `bytesIn`, `bytesOut`, and `peakBytes`,
            which assumes that all data arrives before any leaves.
        steps:
          type: array
          items: {type: object}
          description: >-
            For each move: `shard`, `from`, `to` and `completeReplicas`.
    Changes:
      type: object
      properties:
        changes: {type: array, items: {$ref: '#/components/schemas/Change'}}
    Change:
      type: object
      properties:
        id: {type: string}
        state: {type: string, enum: [running, done, superseded, cancelled]}
        nodes: {type: array, items: {$ref: '#/components/schemas/Owner'}}
        askedAtMs: {type: integer, format: int64}
        moves: {type: integer, format: int64}
        movesLeft: {type: integer, format: int64, description: A move counts as done once it is switching.}
        bytesLeft: {type: integer, format: int64}
        yielding: {type: array, items: {type: string}, description: The nodes whose clients slow the change down.}
        secondsLeft: {type: integer, format: int64, description: Estimated from the recent moves.}
    RingSettings:
      type: object
      properties:
        maxConcurrentMovesPerNode: {type: integer, format: int64}
        bytesPerSecondPerNode: {type: integer, format: int64}
    Split:
      type: object
      required: [shards]
      properties:
        shards: {type: integer, format: int64, description: Twice the current number.}
    Retirement:
      type: object
      properties:
        volumeId: {type: string}
    Loss:
      type: object
      required: [volumeId]
      properties:
        volumeId: {type: string}
        onlyIfSafe: {type: boolean}
    Home:
      type: object
      required: [node, epoch]
      properties:
        node: {type: string}
        epoch: {type: integer, format: int64}
    ShardEpoch:
      type: object
      required: [epoch]
      properties:
        epoch: {type: integer, format: int64}
    LossAccepted:
      type: object
      properties:
        shard: {type: integer, format: int64}
        index: {type: integer, format: int64}
        without: {type: array, items: {type: string}}
    Operator:
      type: object
      required: [operator]
      properties:
        operator: {type: string}
    Session:
      type: object
      properties:
        session: {type: integer, format: int64}
        index: {type: integer, format: int64}
    Users:
      type: object
      properties:
        users: {type: array, items: {$ref: '#/components/schemas/User'}}
    User:
      type: object
      required: [defaultBucket]
      properties:
        name: {type: string, readOnly: true}
        defaultBucket: {type: string}
        rights: {type: array, items: {$ref: '#/components/schemas/Right'}}
        admin: {type: string, enum: [None, View, Full]}
        requestsPerSecondPerNode: {type: integer, format: int64}
        password: {type: string, minLength: 20, writeOnly: true}
        overlapMs: {type: integer, format: int64, writeOnly: true}
        certificateName: {type: [string, 'null']}
        owner:
          type: string
          description: Up to 128 characters, by which a program such as the operator recognises its users.
        revision:
          type: integer
          format: int64
          readOnly: true
          description: Rises with each change. Sending the same body again changes nothing.
        hasPassword: {type: boolean, readOnly: true}
        formerPasswordsEndMs:
          type: array
          items: {type: integer, format: int64}
          readOnly: true
          description: When each previous password expires.
    Right:
      type: object
      required: [bucket, allow]
      properties:
        bucket: {type: string}
        prefix: {type: string}
        allow: {type: array, items: {type: string, enum: [read, write]}}
    JobName:
      type: string
      maxLength: 320
      description: Letters, digits and `._:/-`. A request with the same kind and name returns the same job.
    BackupOrder:
      type: object
      properties:
        name: {$ref: '#/components/schemas/JobName'}
        full: {type: boolean}
    Rehearsal:
      type: object
      properties:
        name: {$ref: '#/components/schemas/JobName'}
    RestoreOrder:
      type: object
      required: [bucket]
      properties:
        name: {$ref: '#/components/schemas/JobName'}
        backup: {type: string}
        before: {type: string, format: date-time}
        at: {type: string, description: 'A time with a zone, or `latest`. In place of `backup` and `before`.'}
        bucket: {type: string}
        prefix: {type: string}
        into: {type: string, description: 'From feature level 22, a bucket of another name is created if needed.'}
        existing: {type: string, enum: [keep, overwrite]}
    Points:
      type: object
      required: [ranges, gaps, events]
      properties:
        ranges:
          type: array
          items:
            type: object
            properties:
              from: {type: string, format: date-time}
              to: {type: string, format: date-time}
              cluster: {type: string, description: The id of this cluster or of an ancestor.}
        gaps:
          type: array
          items:
            type: object
            properties:
              from: {type: string, format: date-time}
              to: {type: string, format: date-time}
              reason: {type: string, enum: [gap, no_points, file_missing, no_backup]}
        events:
          type: array
          items:
            type: object
            properties:
              time: {type: string, format: date-time}
              before: {type: string, format: date-time, description: The last point without it.}
              kind: {type: string, enum: [flush, deletions]}
              bucket: {type: string}
              database: {type: integer, format: int64}
              deletions: {type: integer, format: int64}
    Jobs:
      type: object
      properties:
        jobs: {type: array, items: {$ref: '#/components/schemas/Job'}, description: Oldest first.}
        otherClusters:
          type: array
          items: {$ref: '#/components/schemas/Backup'}
          description: >-
            The newest backup of each other cluster under the store's prefix. This request makes the node look for them,
            once a minute and after each job. Absent while the store cannot be read, and during the first look.
        surveying: {type: boolean, description: True during the first look for other clusters.}
        lastCompleted:
          oneOf: [{$ref: '#/components/schemas/Job'}, {type: 'null'}]
          description: The last completed backup.
        lastRehearsal:
          oneOf: [{$ref: '#/components/schemas/Job'}, {type: 'null'}]
          description: The last rehearsal that ended.
        lastRehearsed:
          oneOf: [{$ref: '#/components/schemas/Job'}, {type: 'null'}]
          description: The last rehearsal that succeeded.
    Job:
      type: object
      required: [id, kind, phase]
      properties:
        id: {type: string}
        name: {type: string}
        kind: {type: string, enum: [backup, rehearsal, restore, deletion]}
        phase: {type: string, enum: [waiting, running, completed, partial, failed]}
        backup:
          type: [string, 'null']
          description: The backup that it writes or reads; null until `latest` is resolved.
        point: {type: string, format: date-time, description: The recovery point that it restores or rehearses.}
        parent: {type: [string, 'null'], description: The parent of an incremental backup.}
        askedAtMs: {type: integer, format: int64}
        ranges: {type: integer, format: int64}
        note:
          type: string
          description: >-
            On a completed restore, from feature level 12: that no key matched, or how many existed and were kept.
            From level 22 it names all that was not restored, with some keys.
        rangesDone: {type: integer, format: int64}
        keys:
          type: integer
          format: int64
          description: So far, the clients' keys that the backup holds or the restore has written.
        bytes:
          type: integer
          format: int64
          description: So far, the bytes that a backup has uploaded or another job has unpacked.
        beganAtMs: {type: [integer, 'null'], format: int64}
        endedAtMs: {type: [integer, 'null'], format: int64}
        secondsLeft:
          type: [integer, 'null']
          format: int64
          description: Null unless the job runs and a range is done.
        cause: {$ref: '#/components/schemas/Cause'}
    Backups:
      type: object
      properties:
        backups: {type: array, items: {$ref: '#/components/schemas/Backup'}}
        unreadable:
          type: array
          items: {$ref: '#/components/schemas/Backup'}
          description: Backups whose manifest cannot be read. They have only `id`, `clusterId` and `cause`.
    Backup:
      type: object
      required: [id, clusterId]
      properties:
        id: {type: string}
        clusterId: {type: string}
        clusterName: {type: [string, 'null']}
        name: {type: string}
        phase: {type: string, enum: [completed, partial]}
        parent: {type: [string, 'null']}
        beganAtMs: {type: integer, format: int64}
        keys:
          type: integer
          format: int64
          description: >-
            All stored objects, including receipts of idempotency keys, pages of large collections and function
            libraries.
        bytes: {type: integer, format: int64}
        cause: {$ref: '#/components/schemas/Cause'}
    BackupOrJob: {anyOf: [{$ref: '#/components/schemas/Backup'}, {$ref: '#/components/schemas/Job'}]}
