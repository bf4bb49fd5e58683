openapi: 3.1.0
info:
  title: Kvorum admin API
  version: v1
  description: >-
    Port 9600; never expose it. `x-role` is the admin role that a user needs, and the admin token counts as Full.
    HEAD works wherever GET does. No request takes a query. docs/reference/admin-api.md explains the fields.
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
      summary: Whether the node serves requests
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
      summary: Change settings until the process ends; null is the default
      x-role: Full
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/Settings'}}}}
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/Settings'}}}}
        default: {$ref: '#/components/responses/Error'}
  /admin/v1/cluster:
    post:
      operationId: found
      summary: Hand an empty node the bootstrap document
      x-role: Full
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/Bootstrap'}}}}
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/Founded'}}}}
        default: {$ref: '#/components/responses/Error'}
  /admin/v1/cluster/search:
    post:
      operationId: searchBackup
      summary: Find the backup from which to found a cluster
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
      summary: Make other nodes the homes of this node's shards, until it restarts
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
      summary: Begin a new generation after most voters are gone; later decisions are lost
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
      summary: Begin a full check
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
      summary: Tell what a target would move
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
      summary: Go back to the former nodes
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
      summary: Give up a volume for good
      x-role: Full
      parameters: [{$ref: '#/components/parameters/Id'}, {$ref: '#/components/parameters/Session'}]
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/Loss'}}}}
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/Decided'}}}}
        default: {$ref: '#/components/responses/Error'}
  /admin/v1/shards/{number}/home:
    post:
      operationId: moveHome
      summary: Make a complete replica the shard's home
      x-role: Full
      parameters: [{$ref: '#/components/parameters/Number'}, {$ref: '#/components/parameters/Session'}]
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/Home'}}}}
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/Decided'}}}}
        default: {$ref: '#/components/responses/Error'}
  /admin/v1/shards/{number}/accept-loss:
    post:
      operationId: acceptLoss
      summary: Let a shard serve that may have lost writes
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
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/Bucket'}}}}
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/Decided'}}}}
        default: {$ref: '#/components/responses/Error'}
  /admin/v1/buckets/{name}:
    put:
      operationId: alterBucket
      summary: Change a bucket
      x-role: Full
      parameters: [{$ref: '#/components/parameters/Name'}, {$ref: '#/components/parameters/Session'}]
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/Bucket'}}}}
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
      description: An operator's session. A person sends none.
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
        splitTransactions: {type: boolean}
        scripts: {type: boolean}
        maxPairBytes: {type: integer, format: int64, minimum: 10240, maximum: 131072}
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
        index: {type: integer, format: int64}
    Node:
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
        state: {type: string, enum: [starting, empty, recovering, ready, fenced, draining, retired]}
        steady: {type: boolean}
        full: {type: boolean}
        epoch: {type: integer, format: int64}
        featureLevel: {type: integer, format: int64}
        shards: {type: integer, format: int64}
        factor: {type: integer, format: int64}
        addresses: {type: object}
        keys: {type: object}
        clients: {type: object}
        buckets: {type: array, items: {$ref: '#/components/schemas/Bucket'}}
        bucketIds: {type: array, items: {type: string}}
        nodes: {type: array, items: {type: string}}
        settings: {$ref: '#/components/schemas/Settings'}
        restore: {$ref: '#/components/schemas/Loading'}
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
        state: {type: string}
        authority: {type: [string, 'null']}
        volumeId: {type: [string, 'null']}
        incarnation: {type: integer, format: int64}
        heartbeat: {type: integer, format: int64}
        sinceMs: {type: integer, format: int64}
        score: {type: integer, format: int64}
        boot: {type: [integer, 'null'], format: int64}
        votes: {type: boolean}
        leads: {type: boolean}
        unlinked: {type: boolean}
    Stats:
      type: object
      properties:
        uptimeMs: {type: integer, format: int64}
        cpuSeconds: {type: number}
        operations: {type: object}
        readings: {type: object}
        unservedPerSecond10s: {type: number}
        bytesPerSecond: {type: object, additionalProperties: {type: number}}
        queueBytes: {type: object, additionalProperties: {type: number}}
        disk: {type: object, additionalProperties: {type: number}}
        homeRequests: {type: object, additionalProperties: {type: number}}
        topShards: {type: array, items: {$ref: '#/components/schemas/Busy'}}
        topKeys: {type: array, items: {$ref: '#/components/schemas/Busy'}}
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
        backup: {type: string}
        restoredAtMs: {type: integer, format: int64}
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
        name: {type: string}
        backup: {type: string}
        before: {type: string, format: date-time}
        ifNone: {type: string, enum: [fail, empty]}
    Load:
      type: object
      required: [founding]
      properties:
        name: {type: string}
        founding: {$ref: '#/components/schemas/Bootstrap'}
    Loading:
      type: object
      properties:
        name: {type: string}
        phase: {type: string, enum: [idle, searching, found, none, loading, loaded]}
        percent: {type: integer, format: int64}
        loadedAtMs: {type: integer, format: int64}
        origin: {$ref: '#/components/schemas/Origin'}
        cause: {$ref: '#/components/schemas/Cause'}
    Cause: {type: [object, 'null'], properties: {code: {type: string}, message: {type: string}}}
    CloseOrder:
      type: object
      required: [percent]
      properties:
        percent: {type: integer, minimum: 1, maximum: 100}
        withinMs: {type: integer, minimum: 1, maximum: 600000, default: 10000}
        idleMs: {type: integer, minimum: 0, maximum: 600000, default: 100}
    CloseReport:
      type: object
      properties:
        connections: {type: integer}
        clusterClients: {type: integer}
        closed: {type: integer}
        busy: {type: integer}
    Recovery:
      type: object
      required: [clusterId, generation]
      properties:
        clusterId: {type: string}
        generation: {type: integer, format: int64, description: One above the present one.}
    Recovered:
      type: object
      properties:
        generation: {type: integer, format: int64}
        applied: {type: integer, format: int64}
    Repair:
      type: object
      properties:
        antiEntropy: {type: string, enum: ['on', awaits_feature_level]}
        comparisons: {type: integer, format: int64}
        differingSlots: {type: integer, format: int64}
        oldestDifferenceMs: {type: integer, format: int64}
        repairedKeys: {type: integer, format: int64}
        uncheckedSlots: {type: integer, format: int64}
    Invitation:
      type: object
      required: [founding, generation, nodes]
      properties:
        founding: {$ref: '#/components/schemas/Bootstrap'}
        generation: {type: integer, format: int64}
        nodes: {type: array, items: {$ref: '#/components/schemas/RingNode'}}
    Ring:
      type: object
      properties:
        clusterId: {type: string}
        hash: {type: string}
        generation: {type: integer, format: int64}
        epoch: {type: integer, format: int64}
        shards: {type: integer, format: int64}
        factor: {type: integer, format: int64}
        featureLevel: {type: integer, format: int64}
        applied: {type: integer, format: int64}
        nodes: {type: array, items: {$ref: '#/components/schemas/RingNode'}}
        voters: {type: array, items: {type: string}}
        leader: {type: [string, 'null']}
        table: {type: array, items: {$ref: '#/components/schemas/Shard'}}
    Shard:
      type: object
      properties:
        shard: {type: integer, format: int64}
        firstSlot: {type: integer, format: int64}
        epoch: {type: integer, format: int64}
        replicas: {type: array, items: {type: string}}
        incomplete: {type: array, items: {type: string}}
        awaited: {type: array, items: {type: string}}
        loss: {type: string, enum: [none, possible, accepted]}
        move: {$ref: '#/components/schemas/Move'}
    Move:
      type: object
      properties:
        shard: {type: integer, format: int64}
        from: {type: string}
        to: {type: string}
        stage: {type: string, enum: [copying, switching, cleaning, cancelling]}
        awaited: {type: array, items: {type: string}}
    Transitions:
      type: object
      properties:
        copying: {type: object, additionalProperties: {type: number}}
        epoch: {type: integer, format: int64}
        owners: {type: array, items: {$ref: '#/components/schemas/Owner'}}
        settings: {$ref: '#/components/schemas/RingSettings'}
        change: {oneOf: [{$ref: '#/components/schemas/Change'}, {type: 'null'}]}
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
        id: {type: string}
        moves: {type: integer, format: int64}
        lowerBound: {type: integer, format: int64}
        homeMoves: {type: integer, format: int64}
        bytes: {type: integer, format: int64}
        seconds: {type: integer, format: int64}
        shardsAtRisk: {type: integer, format: int64}
        warnings: {type: array, items: {type: string}}
        nodes: {type: array, items: {type: object}}
        steps: {type: array, items: {type: object}}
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
        movesLeft: {type: integer, format: int64}
        bytesLeft: {type: integer, format: int64}
        secondsLeft: {type: integer, format: int64}
    RingSettings:
      type: object
      properties:
        maxConcurrentMovesPerNode: {type: integer, format: int64}
        bytesPerSecondPerNode: {type: integer, format: int64}
    Split:
      type: object
      required: [shards]
      properties:
        shards: {type: integer, format: int64, description: Twice the present number.}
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
        owner: {type: string}
        revision: {type: integer, format: int64, readOnly: true}
        hasPassword: {type: boolean, readOnly: true}
        formerPasswordsEndMs: {type: array, items: {type: integer, format: int64}, readOnly: true}
    Right:
      type: object
      required: [bucket, allow]
      properties:
        bucket: {type: string}
        prefix: {type: string}
        allow: {type: array, items: {type: string, enum: [read, write]}}
    JobName: {type: string, maxLength: 320, description: The same kind and name again give the same job.}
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
        bucket: {type: string}
        prefix: {type: string}
        into: {type: string}
        existing: {type: string, enum: [keep, overwrite]}
    Jobs:
      type: object
      properties:
        jobs: {type: array, items: {$ref: '#/components/schemas/Job'}}
        lastCompleted: {oneOf: [{$ref: '#/components/schemas/Job'}, {type: 'null'}]}
        lastRehearsal: {oneOf: [{$ref: '#/components/schemas/Job'}, {type: 'null'}]}
        lastRehearsed: {oneOf: [{$ref: '#/components/schemas/Job'}, {type: 'null'}]}
    Job:
      type: object
      required: [id, kind, phase]
      properties:
        id: {type: string}
        name: {type: string}
        kind: {type: string, enum: [backup, rehearsal, restore, deletion]}
        phase: {type: string, enum: [waiting, running, completed, partial, failed]}
        backup: {type: [string, 'null']}
        parent: {type: [string, 'null']}
        askedAtMs: {type: integer, format: int64}
        ranges: {type: integer, format: int64}
        rangesDone: {type: integer, format: int64}
        keys: {type: integer, format: int64}
        bytes: {type: integer, format: int64}
        beganAtMs: {type: [integer, 'null'], format: int64}
        endedAtMs: {type: [integer, 'null'], format: int64}
        secondsLeft: {type: [integer, 'null'], format: int64}
        cause: {$ref: '#/components/schemas/Cause'}
    Backups:
      type: object
      properties:
        backups: {type: array, items: {$ref: '#/components/schemas/Backup'}}
        unreadable: {type: array, items: {$ref: '#/components/schemas/Backup'}}
    Backup:
      type: object
      required: [id, clusterId]
      properties:
        id: {type: string}
        clusterId: {type: string}
        name: {type: string}
        phase: {type: string, enum: [completed, partial]}
        parent: {type: [string, 'null']}
        beganAtMs: {type: integer, format: int64}
        keys: {type: integer, format: int64, description: 'All stored objects, also receipts and pages of collections.'}
        bytes: {type: integer, format: int64}
        cause: {$ref: '#/components/schemas/Cause'}
    BackupOrJob: {anyOf: [{$ref: '#/components/schemas/Backup'}, {$ref: '#/components/schemas/Job'}]}
