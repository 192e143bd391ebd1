# The Coordinator's API; docs/operate/clusters.md is the user guide. A test compares this file with the running Coordinator.
openapi: 3.1.0
info:
  title: Lockstep Coordinator API
  version: 0.5.0
  description: >-
    Reads need no key. Changes are signed as in Binance's spot API, require a key with the ADMIN permission, and are written to
    the audit log before they take effect. Trading does not depend on the Coordinator, because nodes and clients keep the last
    map.

    The Coordinator also forwards the endpoints of openapi-admin.yaml, under /coordinator/v1, as their `x-scope` says.
    They, and the actions for all clusters, accept the same roles as on a node.
servers:
  - url: http://127.0.0.1:8060
paths:
  /coordinator/v1/map:
    get:
      operationId: readMap
      summary: Which cluster owns which symbol, and where its nodes are
      description: The map with the higher epoch wins. A map holds only placements and addresses, so it rarely changes.
      parameters:
        - name: epoch
          in: query
          description: The client's current epoch. The response arrives when the map changes, or with 304 after waitMs
          schema: {type: integer, minimum: 0}
        - $ref: '#/components/parameters/waitMs'
        - name: If-None-Match
          in: header
          description: An ETag from an earlier response
          schema: {type: string}
      responses:
        '200':
          description: The latest map. Its ETag is its epoch in quotes
          headers:
            ETag: {schema: {type: string}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Map'}
        '304': {description: 'The map has not changed'}
  /coordinator/v1/map/stream:
    get:
      operationId: watchMap
      summary: A WebSocket that sends the current map and then each new map, in the same format as readMap
      responses:
        '101': {description: The WebSocket}
        '426': {description: 'The request was not a WebSocket handshake'}
  /coordinator/v1/nodes:
    get:
      operationId: readNodes
      summary: The known leaders
      description: The response is only a hint. The Coordinator polls each node in the map several times per second.
      parameters:
        - name: version
          in: query
          description: The client's current version. The response arrives when a role, a term, the map or a symbol changes, or after waitMs
          schema: {type: integer, minimum: 0}
        - $ref: '#/components/parameters/waitMs'
      responses:
        '200':
          description: One entry for each node in the map that has been polled
          content:
            application/json:
              schema:
                type: object
                additionalProperties: false
                required: [version, epoch, mapMayBeOld, exchangeInfoVersion, nodes]
                properties:
                  version: {type: integer}
                  epoch: {type: integer, description: 'The epoch of the latest map'}
                  mapMayBeOld: {type: boolean, description: 'This Coordinator cannot reach its store, so another Coordinator may have a newer map'}
                  exchangeInfoVersion: {type: integer, description: 'Changes whenever the response of readExchangeInfo changes'}
                  nodes:
                    type: array
                    items: {$ref: '#/components/schemas/Report'}
  /coordinator/v1/exchangeInfo:
    get:
      operationId: readExchangeInfo
      summary: The symbols of all clusters, as their owners describe them, in the format of GET /api/v3/exchangeInfo
      responses:
        '200':
          description: The same response as in openapi.yaml
          content:
            application/json:
              schema: {$ref: './openapi.yaml#/components/schemas/ExchangeInfo'}
  /coordinator/v1/moves:
    get:
      operationId: readMoves
      summary: Each symbol's last migration, and what is blocking it
      responses:
        '200':
          description: The migrations as in the map, with one extra field
          content:
            application/json:
              schema:
                type: object
                additionalProperties: false
                required: [moves]
                properties:
                  moves:
                    type: array
                    items:
                      type: object
                      required: [symbol, number, from, to, phase, calledOff, reason, waitsFor]
                      properties:
                        symbol: {$ref: '#/components/schemas/Name'}
                        number: {type: integer, minimum: 1}
                        from: {$ref: '#/components/schemas/Name'}
                        to: {$ref: '#/components/schemas/Name'}
                        phase: {enum: [MOVING, NAMED, SETTLED]}
                        calledOff: {type: boolean}
                        reason: {type: string}
                        waitsFor: {type: string, description: 'What this Coordinator is waiting for, such as an unresponsive cluster. Empty if the migration is progressing'}
  /coordinator/v1/audit:
    get:
      operationId: readAudit
      summary: Lines of this Coordinator's audit log, like a node's GET /admin/v1/audit (openapi-admin.yaml)
      parameters:
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signedRoute'
        - $ref: '#/components/parameters/signature'
      responses:
        '200': {description: 'The same response as in openapi-admin.yaml'}
        '401': {$ref: '#/components/responses/Refused'}
  /coordinator/v1/operator:
    get:
      operationId: readOperator
      summary: The sender's own account and permissions. Needs SUPPORT, RISK, FINANCE or ADMIN, and works while all clusters are down
      parameters:
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signedRoute'
        - $ref: '#/components/parameters/signature'
      responses:
        '200':
          description: The sender
          content:
            application/json:
              schema:
                type: object
                required: [accountId, permissions, hasAuthService]
                properties:
                  accountId: {type: integer, format: int64}
                  permissions: {type: array, items: {type: string}}
                  hasAuthService: {type: boolean, description: Whether this Coordinator serves /coordinator/v1/customer}
        '401': {$ref: '#/components/responses/Refused'}
  /coordinator/v1/customer:
    get:
      operationId: findCustomer
      summary: Forwards GET /auth/v1/customer (openapi-auth.yaml) to the Auth service in --auth, which accepts only its own keys
      parameters:
        - {name: name, in: query, schema: {type: string}}
        - {name: accountId, in: query, schema: {type: integer, format: int64}}
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signedRoute'
        - $ref: '#/components/parameters/signature'
      responses:
        '200': {description: 'The same response as in openapi-auth.yaml'}
        '401': {$ref: '#/components/responses/Refused'}
        '403': {$ref: '#/components/responses/Refused'}
        '404': {description: 'No such user (-9109), or the Coordinator runs without --auth'}
        '503': {$ref: '#/components/responses/Refused'}
  /coordinator/v1/customer/reset:
    post:
      operationId: resetCustomer
      summary: Forwards POST /auth/v1/customer/reset (openapi-auth.yaml) in the same way
      parameters:
        - {name: name, in: query, schema: {type: string}}
        - {name: accountId, in: query, schema: {type: integer, format: int64}}
        - {name: what, in: query, required: true, schema: {type: string, enum: [PASSWORD, AUTHENTICATOR]}}
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signedRoute'
        - $ref: '#/components/parameters/signature'
      responses:
        '200': {description: 'The same response as in openapi-auth.yaml'}
        '401': {$ref: '#/components/responses/Refused'}
        '403': {$ref: '#/components/responses/Refused'}
        '404': {description: 'No such user (-9109), or the Coordinator runs without --auth'}
        '409': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
  /coordinator/v1/customer/lift-hold:
    post:
      operationId: liftHold
      summary: Forwards POST /auth/v1/customer/lift-hold in the same way
      parameters:
        - {name: name, in: query, schema: {type: string}}
        - {name: accountId, in: query, schema: {type: integer, format: int64}}
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signedRoute'
        - $ref: '#/components/parameters/signature'
      responses:
        '200': {description: 'The same response as in openapi-auth.yaml'}
        default: {$ref: '#/components/responses/Refused'}
  /coordinator/v1/customer/grant:
    post:
      operationId: grantToKey
      summary: Forwards POST /auth/v1/customer/grant in the same way
      parameters:
        - {name: name, in: query, schema: {type: string}}
        - {name: accountId, in: query, schema: {type: integer, format: int64}}
        - {name: key, in: query, required: true, schema: {type: string}}
        - {name: permissions, in: query, required: true, schema: {type: string}}
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signedRoute'
        - $ref: '#/components/parameters/signature'
      responses:
        '200': {description: 'The same response as in openapi-auth.yaml'}
        default: {$ref: '#/components/responses/Refused'}
  /coordinator/v1/cluster:
    put:
      operationId: setCluster
      summary: Add a cluster, or change its addresses
      parameters:
        - $ref: '#/components/parameters/cluster'
        - name: nodes
          in: query
          required: true
          description: The nodes as JSON, in the same format as in the map
          schema: {type: string}
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signedRoute'
        - $ref: '#/components/parameters/signature'
      responses:
        '200': {$ref: '#/components/responses/Done'}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
    delete:
      operationId: removeCluster
      summary: Remove a cluster that has no symbols, no customers' funds and no open transfers, and is not the custody cluster
      parameters:
        - {name: abandon, in: query, required: false, description: Give up the cluster's funds and open transfers, schema: {type: boolean}}
        - $ref: '#/components/parameters/cluster'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signedRoute'
        - $ref: '#/components/parameters/signature'
      responses:
        '200': {$ref: '#/components/responses/Done'}
        '400': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
  /coordinator/v1/cluster/custody:
    put:
      operationId: setCustodyCluster
      summary: Name the cluster for deposits and withdrawals. It cannot be changed later
      parameters:
        - $ref: '#/components/parameters/cluster'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signedRoute'
        - $ref: '#/components/parameters/signature'
      responses:
        '200': {$ref: '#/components/responses/Done'}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
  /coordinator/v1/asset:
    post:
      operationId: createAssetEverywhere
      summary: Define an asset on all clusters, including those added later
      parameters:
        - {name: asset, in: query, required: true, schema: {type: string}}
        - {name: scale, in: query, description: 'As in openapi-admin.yaml, like the next three', schema: {type: integer, minimum: 0, maximum: 8}}
        - {name: supply, in: query, schema: {type: string}}
        - {name: usdPrice, in: query, schema: {type: string}}
        - {name: stepSize, in: query, schema: {type: string}}
        - {name: assetId, in: query, required: true, schema: {type: integer, minimum: 1}}
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signedRoute'
        - $ref: '#/components/parameters/signature'
      responses:
        '200': {$ref: '#/components/responses/Queued'}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
  /coordinator/v1/asset/name:
    put:
      operationId: renameAssetEverywhere
      summary: Rename an asset on all clusters, including those added later
      parameters:
        - {name: asset, in: query, required: true, schema: {type: string}}
        - {name: newName, in: query, required: true, schema: {type: string}}
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signedRoute'
        - $ref: '#/components/parameters/signature'
      responses:
        '200': {$ref: '#/components/responses/Queued'}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
  /coordinator/v1/account/status:
    put:
      operationId: setAccountStatusEverywhere
      summary: Freeze or unfreeze an account on all clusters, including those added later (RISK)
      parameters:
        - $ref: '#/components/parameters/accountId'
        - {name: status, in: query, required: true, schema: {enum: [ACTIVE, DISABLED]}}
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signedRoute'
        - $ref: '#/components/parameters/signature'
      responses:
        '200': {$ref: '#/components/responses/Queued'}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
  /coordinator/v1/account/orders:
    delete:
      operationId: cancelOrdersEverywhere
      summary: Cancel an account's open orders on all clusters (RISK)
      parameters:
        - $ref: '#/components/parameters/accountId'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signedRoute'
        - $ref: '#/components/parameters/signature'
      responses:
        '200': {$ref: '#/components/responses/Queued'}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
  /coordinator/v1/account/positions:
    delete:
      operationId: closePositionsEverywhere
      summary: Close an account's positions on all clusters (RISK)
      parameters:
        - $ref: '#/components/parameters/accountId'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signedRoute'
        - $ref: '#/components/parameters/signature'
      responses:
        '200': {$ref: '#/components/responses/Queued'}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
  /coordinator/v1/actions:
    get:
      operationId: readActions
      summary: The first 100 pending actions; with all=true, the last 100 in any state (SUPPORT, RISK, FINANCE)
      parameters:
        - {name: all, in: query, required: false, schema: {type: boolean}}
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signedRoute'
        - $ref: '#/components/parameters/signature'
      responses:
        '200':
          description: The actions, oldest first
          content:
            application/json:
              schema:
                type: object
                additionalProperties: false
                required: [actions]
                properties:
                  actions: {type: array, items: {$ref: '#/components/schemas/Action'}}
                  timelines:
                    description: For each cluster, the timeline whose lost actions have been queued again
                    type: array
                    items: {type: object, required: [cluster, timeline], properties: {cluster: {type: string}, timeline: {type: integer}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
  /coordinator/v1/owner:
    put:
      operationId: setOwner
      summary: Record the owner that `lockstep admin reconcile` has found in the logs, and settle the symbol's migration. Moves no orders
      parameters:
        - $ref: '#/components/parameters/symbol'
        - $ref: '#/components/parameters/cluster'
        - {name: migration, in: query, required: true, description: The highest migration number in any log, schema: {type: integer, minimum: 0}}
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signedRoute'
        - $ref: '#/components/parameters/signature'
      responses:
        '200': {$ref: '#/components/responses/Done'}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
  /coordinator/v1/placement:
    put:
      operationId: placeSymbol
      summary: Assign an unowned symbol to the cluster that has its market
      parameters:
        - $ref: '#/components/parameters/symbol'
        - $ref: '#/components/parameters/symbolId'
        - $ref: '#/components/parameters/cluster'
        - name: market
          in: query
          schema: {enum: [SPOT], default: SPOT}
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signedRoute'
        - $ref: '#/components/parameters/signature'
      responses:
        '200': {$ref: '#/components/responses/Done'}
        '400': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
    delete:
      operationId: removePlacement
      summary: Remove a symbol from the map. No node serves it afterwards, but its cluster keeps the orders and balances
      parameters:
        - $ref: '#/components/parameters/symbol'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signedRoute'
        - $ref: '#/components/parameters/signature'
      responses:
        '200': {$ref: '#/components/responses/Done'}
        '400': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
  /coordinator/v1/move:
    post:
      operationId: moveSymbol
      summary: Migrate a symbol and its open orders to another cluster
      description: The request returns immediately. The map lists the migration and shows its progress.
      parameters:
        - $ref: '#/components/parameters/symbol'
        - name: to
          in: query
          required: true
          description: Name of a cluster
          schema: {$ref: '#/components/schemas/Name'}
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signedRoute'
        - $ref: '#/components/parameters/signature'
      responses:
        '200': {$ref: '#/components/responses/Done'}
        '400': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
    delete:
      operationId: callOffMove
      summary: Abort a migration. Rejected once the target cluster trades the symbol
      parameters:
        - $ref: '#/components/parameters/symbol'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signedRoute'
        - $ref: '#/components/parameters/signature'
      responses:
        '200': {$ref: '#/components/responses/Done'}
        '400': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
  /coordinator/v1/symbol:
    post:
      operationId: listSymbol
      summary: Create a market on a cluster, then add it to the map
      description: >-
        Takes the parameters of POST /admin/v1/symbol (openapi-admin.yaml), and also requires `cluster` and `symbolId`. The signed
        request is forwarded unchanged to that cluster. The symbol cannot be traded until it is in the map.
      parameters:
        - $ref: '#/components/parameters/symbol'
        - $ref: '#/components/parameters/symbolId'
        - $ref: '#/components/parameters/cluster'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signedRoute'
        - $ref: '#/components/parameters/signature'
      responses:
        '200': {$ref: '#/components/responses/Done'}
        '400': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
  /coordinator/v1/symbol/{act}:
    put:
      operationId: changeSymbol
      summary: Forward PUT /admin/v1/symbol/status, …/filters or …/fees to the cluster that owns the symbol. That cluster responds and writes the audit log
      description: With all=true instead of a symbol, …/status is queued for all clusters, and the response is an Action.
      parameters:
        - name: act
          in: path
          required: true
          schema: {enum: [status, filters, fees]}
        - $ref: '#/components/parameters/symbol'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signedRoute'
        - $ref: '#/components/parameters/signature'
      responses:
        '200': {description: 'The same response as in openapi-admin.yaml'}
        '400': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
components:
  parameters:
    accountId: {name: accountId, in: query, required: true, schema: {type: integer, minimum: 1}}
    waitMs:
      name: waitMs
      in: query
      schema: {type: integer, minimum: 0, maximum: 60000, default: 0}
    cluster:
      name: cluster
      in: query
      required: true
      schema: {$ref: '#/components/schemas/Name'}
    symbol:
      name: symbol
      in: query
      required: true
      schema: {$ref: '#/components/schemas/Name'}
    symbolId:
      name: symbolId
      in: query
      required: true
      description: Unique among the symbols of all clusters
      schema: {type: integer, minimum: 1, maximum: 4294967295}
    timestamp:
      name: timestamp
      in: query
      required: true
      description: The current time, in ms since 1970
      schema: {type: integer}
    signedRoute:
      name: signedRoute
      in: query
      description: The request's method and path, such as `POST /admin/v1/deposit`. It binds the signature to this action. New installations require it
      schema: {type: string}
    signature:
      name: signature
      in: query
      required: true
      schema: {type: string}
  schemas:
    Name: {type: string, pattern: '^[A-Za-z0-9_.-]{1,32}$'}
    Map:
      type: object
      additionalProperties: false
      required: [epoch, clusters, symbols]
      properties:
        epoch: {type: integer, minimum: 0, description: '0: no symbol has been placed yet'}
        custodyCluster: {$ref: '#/components/schemas/Name', description: 'Absent until an operator names it'}
        clusters:
          type: array
          items:
            type: object
            additionalProperties: false
            required: [cluster, nodes]
            properties:
              cluster: {$ref: '#/components/schemas/Name'}
              nodes: {$ref: '#/components/schemas/Nodes'}
        symbols:
          type: array
          items:
            type: object
            additionalProperties: false
            required: [symbol, market, symbolId, cluster]
            properties:
              symbol: {$ref: '#/components/schemas/Name'}
              market: {enum: [SPOT]}
              symbolId: {type: integer, minimum: 1}
              cluster: {$ref: '#/components/schemas/Name'}
        moves:
          type: array
          description: The last migration of each symbol that has ever migrated
          items:
            type: object
            additionalProperties: false
            required: [symbol, number, from, to, phase, calledOff, reason]
            properties:
              symbol: {$ref: '#/components/schemas/Name'}
              number: {type: integer, minimum: 1}
              from: {$ref: '#/components/schemas/Name'}
              to: {$ref: '#/components/schemas/Name'}
              phase: {enum: [MOVING, NAMED, SETTLED], description: 'NAMED: the target trades the symbol'}
              calledOff: {type: boolean}
              reason: {type: string, description: Why the migration was aborted}
    Action:
      type: object
      additionalProperties: false
      required: [act, number, time, parameters, complete, clusters]
      properties:
        act: {type: string}
        audit: {type: integer, description: 'The line number in the audit log; absent in a list'}
        number: {type: integer, minimum: 1, description: 'The place in the queue'}
        time: {type: integer, description: 'When it was queued, in ms since 1970'}
        parameters: {type: object, additionalProperties: {type: string}}
        complete: {type: boolean, description: 'Every cluster is DONE'}
        clusters:
          type: array
          items:
            type: object
            additionalProperties: false
            required: [cluster, state]
            properties:
              cluster: {$ref: '#/components/schemas/Name'}
              state: {enum: [DONE, REFUSED, PENDING]}
              response: {type: object, description: 'The cluster''s response as in openapi-admin.yaml; for PENDING, the last error'}
    Nodes:
      type: array
      minItems: 1
      maxItems: 9
      items:
        type: object
        additionalProperties: false
        required: [node, rest, webSocket, sbe]
        properties:
          node: {type: integer, minimum: 0, description: The node's member id within the cluster}
          rest: {type: string, pattern: '^https?://[^/]+:[0-9]+$'}
          webSocket: {type: string, pattern: '^wss?://[^/]+:[0-9]+$'}
          sbe: {type: string, pattern: '^(tls://)?[^/]+:[0-9]+$'}
    Report:
      type: object
      additionalProperties: false
      required: [cluster, node, role, term, appliedPosition, ageMs]
      properties:
        cluster: {$ref: '#/components/schemas/Name'}
        node: {type: integer, minimum: 0}
        role: {enum: [LEADER, FOLLOWER, CANDIDATE, UNREACHABLE]}
        term: {type: integer, description: 'The term of the node''s log, or 0 for a standalone exchange'}
        appliedPosition: {type: integer}
        ageMs: {type: integer, description: 'Milliseconds since the node''s last response, or -1 if it has never responded'}
        rules: {type: integer, description: 'The rules in force, or 0 if they are unknown'}
    Redirect:
      type: object
      description: A node's 307 response to a request for another cluster's symbol
      additionalProperties: false
      required: [code, msg, cluster, epoch, nodes]
      properties:
        code: {const: -1008}
        msg: {type: string}
        cluster: {$ref: '#/components/schemas/Name'}
        epoch: {type: integer, description: 'The epoch of the map that assigns the symbol. A client with an older map should fetch the latest'}
        nodes: {$ref: '#/components/schemas/Nodes'}
  responses:
    Done:
      description: Success. The map with this epoch includes the change
      content:
        application/json:
          schema:
            type: object
            additionalProperties: false
            required: [act, audit, epoch]
            properties:
              act: {type: string}
              audit: {type: integer, description: 'The line number in the audit log'}
              epoch: {type: integer}
    Queued:
      description: The action is queued. Check `complete`, because a cluster may have refused it or may not have received it yet
      content:
        application/json:
          schema: {$ref: '#/components/schemas/Action'}
    Refused:
      description: The request had no effect
      content:
        application/json:
          schema:
            type: object
            additionalProperties: false
            required: [code, msg]
            properties:
              code: {type: integer}
              msg: {type: string}
