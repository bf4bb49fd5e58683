openapi: 3.1.0
info:
  title: Kvorum
  version: v1
  description: >-
    Any node answers for any key. HEAD works wherever GET does. Unknown parameters and unknown Kvorum-* headers are
    refused. docs/reference/http.md has the rules and examples. JSON bodies may be nested 64 deep. A request is refused
    before its body is read, unless it is a batch or /api/v1/put whose keys must be checked against a prefix. While a
    node is short of memory, bodies get 503, and clients that read no responses are disconnected. A client that shuts
    down its sending side still gets its responses.
servers: [{url: /}]
security: [{}, {basic: []}, {bearer: []}, {certificate: []}]
paths:
  /v1/buckets/{bucket}/keys/{key}:
    parameters:
      - {$ref: '#/components/parameters/Bucket'}
      - {name: key, in: path, required: true, description: 1 to 8192 bytes. A slash is %2F., schema: {type: string}}
      - name: Kvorum-Context
        in: header
        description: What a write has seen and replaces, or what a read must cover.
        schema: {type: string, maxLength: 4096}
      - {$ref: '#/components/parameters/Read'}
      - {$ref: '#/components/parameters/Write'}
      - {$ref: '#/components/parameters/Durability'}
      - {$ref: '#/components/parameters/Zones'}
      - {$ref: '#/components/parameters/Timeout'}
      - {$ref: '#/components/parameters/Explain'}
    get:
      operationId: getKey
      summary: Read a key
      parameters: [{$ref: '#/components/parameters/IfNoneMatch'}]
      responses:
        '200':
          description: The value, with the Content-Type of its write. A collection is JSON.
          headers:
            Kvorum-Context: {$ref: '#/components/headers/Context'}
            ETag: {$ref: '#/components/headers/ETag'}
            Kvorum-Kind: {$ref: '#/components/headers/Kind'}
            Kvorum-Revision: {$ref: '#/components/headers/Revision'}
            Kvorum-Replicas: {$ref: '#/components/headers/Replicas'}
            Kvorum-Repair: {$ref: '#/components/headers/Repair'}
            Kvorum-Epoch: {$ref: '#/components/headers/Epoch'}
            Kvorum-Explain: {$ref: '#/components/headers/Explain'}
          content: {'*/*': {schema: {type: string, format: binary}}}
        '300':
          description: Siblings, newest first. A write with this context resolves them.
          headers:
            Kvorum-Context: {$ref: '#/components/headers/Context'}
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            multipart/mixed: {}
            application/json: {schema: {type: array, items: {$ref: '#/components/schemas/Value'}}}
        '304': {description: The version is that of If-None-Match.}
        '404':
          description: '`not_found`, with a context, or `bucket_unknown`.'
          headers: {Kvorum-Context: {$ref: '#/components/headers/Context'}}
          content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
        default: {$ref: '#/components/responses/Error'}
    put:
      operationId: putKey
      summary: Write a key
      parameters:
        - {$ref: '#/components/parameters/IfMatch'}
        - {$ref: '#/components/parameters/IfNoneMatch'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
        - {name: Kvorum-TTL, in: header, schema: {$ref: '#/components/schemas/Duration'}}
        - name: Kvorum-Kind
          in: header
          description: The body is a collection of this kind, as JSON. 409 while a node's release has no collections.
          schema: {type: string, enum: [list, set, hash, zset]}
      requestBody:
        description: >-
          With the key at most the bucket's maxPairBytes. Its Content-Type is stored, and must have no control
          characters. JSON must be valid, in UTF-8, UTF-16 or UTF-32. Content-Range and Content-Encoding are refused,
          unless the body is the whole value as it is to be stored.
        content: {'*/*': {schema: {type: string, format: binary}}}
      responses:
        '201': {$ref: '#/components/responses/Written'}
        '204': {$ref: '#/components/responses/Written'}
        '412': {$ref: '#/components/responses/Unmet'}
        default: {$ref: '#/components/responses/Error'}
    delete:
      operationId: deleteKey
      summary: Delete a key, whether or not it has a value
      parameters:
        - {$ref: '#/components/parameters/IfMatch'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
      responses:
        '204': {$ref: '#/components/responses/Written'}
        '412': {$ref: '#/components/responses/Unmet'}
        default: {$ref: '#/components/responses/Error'}
  /v1/buckets/{bucket}/keys:
    get:
      operationId: listKeys
      summary: List keys, page by page
      parameters:
        - {$ref: '#/components/parameters/Bucket'}
        - {$ref: '#/components/parameters/Prefix'}
        - {$ref: '#/components/parameters/Cursor'}
        - {name: limit, in: query, schema: {type: integer, minimum: 1, maximum: 1000, default: 100}}
      responses:
        '200': {description: A page., content: {application/json: {schema: {$ref: '#/components/schemas/Page'}}}}
        default: {$ref: '#/components/responses/Error'}
  /v1/buckets/{bucket}/batch:
    post:
      operationId: batch
      summary: Run up to 1,000 operations in 2 MiB, each by itself or as one transaction
      parameters:
        - {$ref: '#/components/parameters/Bucket'}
        - {$ref: '#/components/parameters/Read'}
        - {$ref: '#/components/parameters/Write'}
        - {$ref: '#/components/parameters/Durability'}
        - {$ref: '#/components/parameters/Zones'}
        - {$ref: '#/components/parameters/Timeout'}
        - {$ref: '#/components/parameters/Explain'}
        - {$ref: '#/components/parameters/Values'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/Batch'}}}}
      responses:
        '200': {description: In order., content: {application/json: {schema: {$ref: '#/components/schemas/Results'}}}}
        '412': {$ref: '#/components/responses/Unmet'}
        default: {$ref: '#/components/responses/Error'}
  /v1/buckets/{bucket}/watch:
    get:
      operationId: watch
      summary: Follow a key or a prefix of a leader bucket
      parameters:
        - {$ref: '#/components/parameters/Bucket'}
        - {$ref: '#/components/parameters/Prefix'}
        - {$ref: '#/components/parameters/Cursor'}
        - {$ref: '#/components/parameters/Values'}
        - {name: key, in: query, description: In place of a prefix., schema: {type: string}}
        - {name: Last-Event-ID, in: header, description: Takes precedence over the cursor., schema: {type: string}}
      responses:
        '200':
          description: The events `reset`, `put`, `delete`, `progress` and `error` of docs/reference/watch.md.
          content: {text/event-stream: {schema: {type: string}}}
        default: {$ref: '#/components/responses/Error'}
  /api/v1/getValue:
    get:
      operationId: getValue
      summary: Read the newest value in the default bucket
      description: In the query, a plus sign stands for a space.
      parameters:
        - {name: key, in: query, required: true, schema: {type: string}}
        - {$ref: '#/components/parameters/Explain'}
      responses:
        '200': {description: The value., content: {application/json: {schema: {$ref: '#/components/schemas/Pair'}}}}
        default: {$ref: '#/components/responses/Error'}
  /api/v1/getValye:
    get:
      operationId: getValye
      summary: Another spelling of getValue
      parameters:
        - {name: key, in: query, required: true, schema: {type: string}}
        - {$ref: '#/components/parameters/Explain'}
      responses:
        '200': {description: The value., content: {application/json: {schema: {$ref: '#/components/schemas/Pair'}}}}
        default: {$ref: '#/components/responses/Error'}
  /api/v1/put:
    post:
      operationId: putValue
      summary: Replace a value in the default bucket
      description: >-
        Numbers of any length are returned as they were sent. An unpaired surrogate is refused in the key, and kept in
        the value.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}, {$ref: '#/components/parameters/Explain'}]
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/NewPair'}}}}
      responses:
        '200': {description: Written., content: {application/json: {schema: {$ref: '#/components/schemas/Stored'}}}}
        default: {$ref: '#/components/responses/Error'}
  /v1/buckets:
    get:
      operationId: listBuckets
      summary: List the buckets on which the caller has a permission
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/Buckets'}}}}
        default: {$ref: '#/components/responses/Error'}
  /v1/ring:
    get:
      operationId: getRing
      summary: Show the nodes, and each shard's replicas
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/Ring'}}}}
        default: {$ref: '#/components/responses/Error'}
  /v1/capacity:
    get:
      operationId: estimateCapacity
      summary: Estimate how many nodes some data and load need
      description: Write figures as 2500, 1e9, 1.5M or 200Gi. The node measures those left out, for the role View.
      parameters:
        - {name: keys, in: query, schema: {type: string}}
        - {name: key_bytes, in: query, schema: {type: string}}
        - {name: value_bytes, in: query, schema: {type: string}}
        - {name: ops, in: query, schema: {type: string}}
        - {name: write_percent, in: query, schema: {type: string}}
        - {name: volume, in: query, schema: {type: string}}
        - {name: cores, in: query, schema: {type: string}}
        - {name: zones, in: query, schema: {type: string}}
        - {name: factor, in: query, schema: {type: string}}
        - {name: nodes, in: query, description: For `traffic`; by default the estimate., schema: {type: string}}
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/Capacity'}}}}
        default: {$ref: '#/components/responses/Error'}
  /v1/openapi.yaml:
    get:
      operationId: getOpenApi
      summary: Show this file
      responses:
        '200': {description: OK, content: {application/yaml: {}}}
        default: {$ref: '#/components/responses/Error'}
components:
  securitySchemes:
    basic: {type: http, scheme: basic}
    bearer:
      type: http
      scheme: bearer
      description: >-
        A user's password. An Authorization header cannot be a user's if it has another scheme than Basic or Bearer, a
        name that no user can have, or a password of under 20 or over 1,024 bytes.
    certificate: {type: mutualTLS}
  parameters:
    Bucket:
      name: bucket
      in: path
      required: true
      description: A bucket's name, or `name:n` for database n of a Redis bucket.
      schema: {type: string}
      example: default
    Read: {name: r, in: query, description: Replicas to read., schema: {$ref: '#/components/schemas/Level'}}
    Write: {name: w, in: query, description: Not in leader buckets., schema: {$ref: '#/components/schemas/Level'}}
    Durability: {name: durability, in: query, schema: {type: string, enum: [fsync, os]}}
    Zones: {name: zones, in: query, description: Zones that must hold a write., schema: {type: integer, minimum: 1}}
    Timeout: {name: timeout, in: query, description: At most 10m., schema: {$ref: '#/components/schemas/Duration'}}
    Explain: {name: explain, in: query, description: Shows the path of the request., schema: {type: boolean}}
    Prefix: {name: prefix, in: query, schema: {type: string}}
    Cursor: {name: cursor, in: query, description: From the last page or event., schema: {type: string}}
    Values: {name: values, in: query, description: Always `valueBase64`., schema: {type: string, enum: [base64]}}
    IfMatch: {name: If-Match, in: header, description: ETags or `*` for any value., schema: {type: string}}
    IfNoneMatch: {name: If-None-Match, in: header, description: An ETag for GET; `*` for PUT., schema: {type: string}}
    IdempotencyKey:
      name: Idempotency-Key
      in: header
      description: A repeated write counts once. A batch takes it only if it is atomic.
      schema: {type: string, minLength: 1, maxLength: 128}
  headers:
    Context: {description: Send it back with the next write of this key., schema: {type: string}}
    ETag:
      description: The version, equal on all replicas. The weak form that a compressing proxy makes of it works too.
      schema: {type: string}
    Kind: {description: The kind of a collection., schema: {type: string}}
    Revision: {description: The key's last change in a leader bucket. An absent key may have none., schema: {type: string}}
    Replicas: {description: How many replicas answered., schema: {type: integer, format: int64}}
    Zones: {description: In how many zones the write is., schema: {type: integer, format: int64}}
    Durability: {description: How safely it is stored., schema: {type: string, enum: [fsync, os]}}
    Sloppy: {description: Whether fallbacks counted., schema: {type: boolean}}
    Repair: {description: The read could not repair a lagging replica., schema: {type: string, enum: [pending]}}
    Epoch: {description: The epoch of the shard's entry., schema: {type: integer, format: int64}}
    Explain: {description: A JSON object if `explain` is true. It shows no values., schema: {type: string}}
  responses:
    Written:
      description: Done. PUT answers 201 if the key had no value.
      headers:
        Kvorum-Context: {$ref: '#/components/headers/Context'}
        ETag: {$ref: '#/components/headers/ETag'}
        Kvorum-Revision: {$ref: '#/components/headers/Revision'}
        Kvorum-Replicas: {$ref: '#/components/headers/Replicas'}
        Kvorum-Zones: {$ref: '#/components/headers/Zones'}
        Kvorum-Durability: {$ref: '#/components/headers/Durability'}
        Kvorum-Sloppy: {$ref: '#/components/headers/Sloppy'}
        Kvorum-Epoch: {$ref: '#/components/headers/Epoch'}
        Kvorum-Explain: {$ref: '#/components/headers/Explain'}
    Unmet:
      description: '`precondition_failed`: nothing is applied.'
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
    Error:
      description: |
        If the outcome is `unknown`, a write may have taken effect.
        - 400: bad_request, cross_slot
        - 401: unauthenticated
        - 403: forbidden, tls_required
        - 404: not_found, bucket_unknown
        - 409: sibling_limit, wrong_kind, nodes_too_old
        - 413: key_too_large, value_too_large
        - 422: idempotency_mismatch
        - 429: rate_limited
        - 503: quorum_unavailable, session_behind, possible_loss, overloaded, starting, fenced, storage_full, bucket_full
        - 504: timeout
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
        private: {type: boolean}
        maxPairBytes: {type: integer, format: int64, minimum: 10240, maximum: 67117056}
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
    Duration: {type: string, pattern: '^[0-9]+(ms|s|m|h|d)$', examples: [60s]}
    Content: {description: Any JSON value if the content type is JSON. Otherwise a string.}
    Value:
      type: object
      properties:
        contentType: {type: string}
        kind: {type: string}
        value: {$ref: '#/components/schemas/Content'}
        valueBase64: {type: string, contentEncoding: base64}
        expiresAtMs: {type: integer, format: int64}
    Page:
      type: object
      required: [keys, cursor]
      properties:
        keys: {type: array, items: {type: string}}
        keysBase64:
          type: array
          items: {type: string, contentEncoding: base64}
          description: The keys that are not UTF-8.
        cursor: {type: [string, 'null'], description: Null at the end. A page before it may be empty.}
    Batch:
      type: object
      required: [operations]
      properties:
        operations: {type: array, maxItems: 1000, items: {$ref: '#/components/schemas/Operation'}}
        atomic: {type: boolean}
    Operation:
      type: object
      required: [op]
      properties:
        op: {type: string, enum: [get, put, delete]}
        key: {type: string, description: Give this or keyBase64.}
        keyBase64: {type: string, contentEncoding: base64}
        value: {$ref: '#/components/schemas/Content'}
        valueBase64: {type: string, contentEncoding: base64}
        contentType: {type: string}
        context: {type: string}
        ttl: {$ref: '#/components/schemas/Duration'}
        ifMatch: {type: string, description: One ETag with its quotes or `*`.}
        ifAbsent: {type: boolean}
        idempotencyKey: {type: string}
    Results:
      type: object
      required: [results]
      properties:
        results: {type: array, items: {$ref: '#/components/schemas/Result'}}
    Result:
      type: object
      required: [status]
      properties:
        status: {type: integer, format: int64, description: That of a single request.}
        key: {type: string}
        keyBase64: {type: string, contentEncoding: base64}
        value: {$ref: '#/components/schemas/Content'}
        valueBase64: {type: string, contentEncoding: base64}
        contentType: {type: string}
        kind: {type: string}
        expiresAtMs: {type: integer, format: int64, description: Only if the value expires.}
        context: {type: string}
        etag: {type: string}
        revision: {type: string}
        siblings: {type: array, items: {$ref: '#/components/schemas/Value'}, description: With status 300.}
        code: {type: string, description: 'With an error, like `outcome` and `detail`.'}
        outcome: {type: string}
        detail: {type: string}
        explain: {type: object}
    Pair:
      type: object
      properties:
        key: {type: string}
        kind: {type: string}
        value: {$ref: '#/components/schemas/Content'}
        valueBase64: {type: string, contentEncoding: base64}
    NewPair:
      type: object
      required: [key, value]
      properties:
        key: {type: string}
        value: {type: [string, number, array, object]}
    Stored:
      type: object
      required: [key, status]
      properties:
        key: {type: string}
        status: {type: string, enum: [ok]}
    Buckets:
      type: object
      required: [buckets]
      properties:
        buckets: {type: array, items: {$ref: '#/components/schemas/Bucket'}}
        defaultBucket: {type: string, description: The bucket in which a Redis client with these credentials begins.}
    Ring:
      type: object
      properties:
        clusterId: {type: string}
        hash: {type: string}
        generation: {type: integer, format: int64}
        epoch: {type: integer, format: int64}
        shards: {type: integer, format: int64}
        factor: {type: integer, format: int64}
        nodes: {type: array, items: {$ref: '#/components/schemas/RingNode'}}
        table: {type: array, items: {$ref: '#/components/schemas/Shard'}}
    Shard:
      type: object
      properties:
        shard: {type: integer, format: int64}
        firstSlot: {type: integer, format: int64}
        epoch: {type: integer, format: int64}
        replicas: {type: array, items: {type: string}}
    Capacity:
      type: object
      properties:
        nodes: {type: integer, format: int64}
        limitedBy: {type: string, enum: [disk, cpu, minimum]}
        bytesPerKey: {type: integer, format: int64}
        dataBytes: {type: integer, format: int64}
        shards: {type: integer, format: int64}
        cores: {type: number}
        basis: {type: string, enum: [defaults, measured]}
        figures: {type: object, additionalProperties: {type: number}}
        traffic:
          type: array
          description: IOPS of each volume and traffic of the cluster, if one kind of bucket gets the whole load.
          items:
            type: object
            properties:
              bucket: {type: string, enum: [quorum, leader, oneSlot, crossSlot, crossSlotTransactions]}
              writeIops: {type: integer, format: int64}
              uncachedReadIops: {type: integer, format: int64}
              zoneBytesPerSecond: {type: integer, format: int64}
              zoneGbPerMonth: {type: integer, format: int64}
