# Users, sessions and API keys; docs/operate/auth.md is the user guide. A test compares this file with the running service.
openapi: 3.1.0
info:
  title: Lockstep Auth API
  version: 0.5.0
  description: >-
    Each body is one JSON object. After logging in, send the access token as `Authorization: Bearer`. Times are in ms since 1970,
    and 0 means never.
servers:
  - url: http://127.0.0.1:8070
security:
  - token: []
paths:
  /auth/v1/user:
    post:
      operationId: register
      summary: Register
      security: []
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [name, password]
              properties:
                name: {$ref: '#/components/schemas/Name'}
                password: {$ref: '#/components/schemas/Password'}
      responses:
        '200': {$ref: '#/components/responses/User'}
        '400': {$ref: '#/components/responses/Refused'}
        '403': {$ref: '#/components/responses/Refused'}
        '409': {$ref: '#/components/responses/Refused'}
        '429': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
    get:
      operationId: showUser
      summary: The logged-in user and their accounts
      responses:
        '200': {$ref: '#/components/responses/User'}
        '401': {$ref: '#/components/responses/Refused'}
  /auth/v1/login:
    post:
      operationId: logIn
      summary: Log in
      security: []
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [name, password]
              properties:
                name: {type: string}
                password: {type: string}
                code: {$ref: '#/components/schemas/Code'}
                accountId: {type: integer, minimum: 1, description: 'The account for which the access token is valid. Default: the first account'}
                permissions: {$ref: '#/components/schemas/Permissions'}
      responses:
        '200': {$ref: '#/components/responses/Tokens'}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '403': {$ref: '#/components/responses/Refused'}
        '429': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
  /auth/v1/refresh:
    post:
      operationId: refresh
      summary: Get new tokens for a session. A refresh token can be used only once
      security: []
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [refreshToken]
              properties:
                refreshToken: {type: string}
      responses:
        '200': {$ref: '#/components/responses/Tokens'}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
  /auth/v1/sessions:
    get:
      operationId: showSessions
      summary: The user's sessions
      responses:
        '200':
          description: The list, oldest first
          content:
            application/json:
              schema:
                type: object
                additionalProperties: false
                required: [sessions]
                properties:
                  sessions:
                    type: array
                    items:
                      type: object
                      additionalProperties: false
                      required: [id, isThisOne, createdAt, usedAt, expiresAt, address, client]
                      properties:
                        id: {type: string, pattern: '^[0-9a-f]{16}$'}
                        isThisOne: {type: boolean}
                        createdAt: {$ref: '#/components/schemas/Time'}
                        usedAt: {$ref: '#/components/schemas/Time'}
                        expiresAt: {$ref: '#/components/schemas/Time'}
                        address: {type: string}
                        client: {type: string, description: 'The name supplied by the client'}
        '401': {$ref: '#/components/responses/Refused'}
  /auth/v1/session:
    delete:
      operationId: endSession
      summary: 'End a session. Default: the current session'
      parameters:
        - name: id
          in: query
          schema: {type: string}
      responses:
        '200': {$ref: '#/components/responses/Done'}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '403': {$ref: '#/components/responses/Refused'}
        '404': {$ref: '#/components/responses/Refused'}
  /auth/v1/password:
    post:
      operationId: redeemCode
      summary: Set the password with a one-time code from an import or from support
      security: []
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [name, oneTimeCode, newPassword]
              properties:
                name: {$ref: '#/components/schemas/Name'}
                oneTimeCode: {type: string, description: 'Letter case, spaces and dashes do not matter'}
                newPassword: {$ref: '#/components/schemas/Password'}
      responses:
        '200': {$ref: '#/components/responses/Done'}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '403': {$ref: '#/components/responses/Refused'}
        '429': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
    put:
      operationId: changePassword
      summary: Change the password and end all other sessions
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [password, newPassword]
              properties:
                password: {type: string}
                newPassword: {$ref: '#/components/schemas/Password'}
                code: {$ref: '#/components/schemas/Code'}
      responses:
        '200': {$ref: '#/components/responses/Done'}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '429': {$ref: '#/components/responses/Refused'}
  /auth/v1/authenticator:
    post:
      operationId: offerAuthenticator
      summary: Get a secret for an authenticator app. It takes effect once the first code is confirmed
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [password]
              properties:
                password: {type: string}
      responses:
        '200':
          description: The secret
          content:
            application/json:
              schema:
                type: object
                additionalProperties: false
                required: [secret, uri]
                properties:
                  secret: {type: string, pattern: '^[A-Z2-7]{32}$'}
                  uri: {type: string, pattern: '^otpauth://totp/', description: 'The contents of the QR code for the app'}
        '401': {$ref: '#/components/responses/Refused'}
        '409': {$ref: '#/components/responses/Refused'}
    put:
      operationId: confirmAuthenticator
      summary: Confirm the first code. Every later login requires a code
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [code]
              properties:
                code: {$ref: '#/components/schemas/Code'}
      responses:
        '200':
          description: Recovery codes. Each can be used once instead of an authenticator code
          content:
            application/json:
              schema:
                type: object
                additionalProperties: false
                required: [recoveryCodes]
                properties:
                  recoveryCodes:
                    type: array
                    minItems: 10
                    maxItems: 10
                    items: {type: string, pattern: '^[A-Z2-7]{16}$'}
        '401': {$ref: '#/components/responses/Refused'}
        '409': {$ref: '#/components/responses/Refused'}
  /auth/v1/authenticator/removal:
    post:
      operationId: removeAuthenticator
      summary: Remove the authenticator
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [password, code]
              properties:
                password: {type: string}
                code: {$ref: '#/components/schemas/Code'}
      responses:
        '200': {$ref: '#/components/responses/Done'}
        '401': {$ref: '#/components/responses/Refused'}
        '409': {$ref: '#/components/responses/Refused'}
  /auth/v1/account:
    post:
      operationId: addAccount
      summary: Create a sub-account
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [label]
              properties:
                label: {$ref: '#/components/schemas/Label'}
      responses:
        '200':
          description: The account. The exchange creates it when it gets its first key
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Account'}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '409': {$ref: '#/components/responses/Refused'}
  /auth/v1/customer:
    get:
      operationId: showCustomer
      summary: Any user, with accounts and API keys but no secrets. Needs SUPPORT, RISK, FINANCE or ADMIN
      security:
        - token: []
        - signedRequest: []
      parameters:
        - name: name
          in: query
          description: Send either this or accountId
          schema: {$ref: '#/components/schemas/Name'}
        - name: accountId
          in: query
          description: The user's main account, or a sub-account
          schema: {type: integer}
      responses:
        '200':
          description: The user
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Customer'}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '403': {$ref: '#/components/responses/Refused'}
        '404': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
  /auth/v1/customer/reset:
    post:
      operationId: resetCustomer
      summary: Reset the password or the authenticator of a user without a role. Needs SUPPORT or ADMIN
      security:
        - token: []
        - signedRequest: []
      parameters:
        - {name: name, in: query, description: Send either this or accountId, schema: {$ref: '#/components/schemas/Name'}}
        - {name: accountId, in: query, schema: {type: integer}}
        - {name: what, in: query, required: true, schema: {type: string, enum: [PASSWORD, AUTHENTICATOR]}}
      responses:
        '200':
          description: The user's sessions have ended, and withdrawals are suspended
          content:
            application/json:
              schema:
                type: object
                additionalProperties: false
                required: [act, name, withdrawalsHeldUntil]
                properties:
                  act: {type: string, enum: [RESET_PASSWORD, RESET_AUTHENTICATOR]}
                  name: {$ref: '#/components/schemas/Name'}
                  oneTimeCode: {type: string, description: For a password. It is shown only once}
                  codeExpiresAt: {$ref: '#/components/schemas/Time'}
                  withdrawalsHeldUntil: {$ref: '#/components/schemas/Time'}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '403': {$ref: '#/components/responses/Refused'}
        '404': {$ref: '#/components/responses/Refused'}
        '409': {$ref: '#/components/responses/Refused'}
        '429': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
  /auth/v1/customer/lift-hold:
    post:
      operationId: liftHold
      summary: End the hold after another operator's reset. Needs SUPPORT or ADMIN, without RELAY, CUSTODY and FEED
      security:
        - token: []
        - signedRequest: []
      parameters:
        - {name: name, in: query, description: Send either this or accountId, schema: {$ref: '#/components/schemas/Name'}}
        - {name: accountId, in: query, schema: {type: integer}}
      responses:
        '200':
          description: The user has no hold. The next login or refresh has all its permissions
          content:
            application/json:
              schema:
                type: object
                additionalProperties: false
                required: [act, name, withdrawalsHeldUntil]
                properties:
                  act: {type: string, enum: [LIFT_HOLD]}
                  name: {$ref: '#/components/schemas/Name'}
                  withdrawalsHeldUntil: {type: integer, description: '0, unless withdrawals were also suspended for another reason'}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '403': {$ref: '#/components/responses/Refused'}
        '404': {$ref: '#/components/responses/Refused'}
        '409': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
  /auth/v1/customer/grant:
    post:
      operationId: grantToKey
      summary: Give a user's key the permissions of a program. Needs ADMIN, without RELAY, CUSTODY and FEED
      description: The first operator gets 409 with -9119. The key changes when another operator sends the same parameters within 24 hours
      security:
        - token: []
        - signedRequest: []
      parameters:
        - {name: name, in: query, description: The key's owner. Send either this or accountId, schema: {$ref: '#/components/schemas/Name'}}
        - {name: accountId, in: query, schema: {type: integer}}
        - {name: key, in: query, required: true, description: The apiKey, schema: {type: string}}
        - {name: permissions, in: query, required: true, description: 'RELAY, CUSTODY or FEED, separated by commas', schema: {type: string}}
      responses:
        '200':
          description: The key has the permissions
          content:
            application/json:
              schema:
                type: object
                additionalProperties: false
                required: [act, name, apiKey, permissions]
                properties:
                  act: {type: string, enum: [GRANT]}
                  name: {$ref: '#/components/schemas/Name'}
                  apiKey: {type: string}
                  permissions: {type: string, description: 'All permissions of the key, separated by commas'}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '403': {$ref: '#/components/responses/Refused'}
        '404': {$ref: '#/components/responses/Refused'}
        '409': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
  /auth/v1/import:
    get:
      operationId: showUsersForImport
      summary: Up to 1,000 users, sorted by name. An empty page is the last. Needs ADMIN
      security:
        - token: []
        - signedRequest: []
      parameters:
        - {name: after, in: query, description: The last name of the previous page, schema: {$ref: '#/components/schemas/Name'}}
      responses:
        '200': {$ref: '#/components/responses/ImportUsers'}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '403': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
    post:
      operationId: importUsers
      summary: Create the users that do not exist. It is safe to repeat. Needs ADMIN
      description: The parameters may also be a form-encoded body. After an error, some of the users may exist
      security:
        - token: []
        - signedRequest: []
      parameters:
        - {name: name, in: query, required: true, description: The import's name, schema: {type: string, maxLength: 16}}
        - name: users
          in: query
          required: true
          description: >-
            Up to 1,000 entries `name:hash`, separated by commas. The hash is the first 32 hexadecimal digits of BLAKE2b-256 over `name:code`,
            in lower case and without the code's dashes. A code has 16 random characters of base32.
            An entry may go on with `:passwordHash:secret` (import.md), and has no code's hash if it has a password's.
            The secret is an authenticator's in hexadecimal, or `lost`. Names and password hashes are percent-encoded once more
          schema: {type: string}
        - {name: codeDays, in: query, required: true, schema: {type: integer, minimum: 1, maximum: 365}}
        - {name: newCodes, in: query, description: Also replace the codes of this import's users that await one; or give them a login, schema: {type: boolean}}
      responses:
        '200': {$ref: '#/components/responses/ImportUsers'}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '403': {$ref: '#/components/responses/Refused'}
        '409': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
  /auth/v1/import/lift-holds:
    post:
      operationId: liftImportHolds
      summary: Among up to 250 users, end the holds of those who have used an import's code. Needs ADMIN, without RELAY, CUSTODY and FEED
      security:
        - token: []
        - signedRequest: []
      parameters:
        - {name: name, in: query, required: true, description: The import's name, schema: {type: string}}
        - {name: after, in: query, description: The previous response's last name, schema: {$ref: '#/components/schemas/Name'}}
      responses:
        '200':
          description: The holds of this page that have ended, and those that stay
          content:
            application/json:
              schema:
                type: object
                additionalProperties: false
                required: [lifted, refused, last]
                properties:
                  lifted: {type: integer}
                  refused: {type: integer, description: The sender has issued the codes of these users}
                  last: {type: string, description: Empty after the last page}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '403': {$ref: '#/components/responses/Refused'}
        '409': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
  /auth/v1/keys:
    get:
      operationId: showKeys
      summary: The user's API keys, excluding revoked keys
      responses:
        '200':
          description: The list, oldest first
          content:
            application/json:
              schema:
                type: object
                additionalProperties: false
                required: [keys]
                properties:
                  keys:
                    type: array
                    items: {$ref: '#/components/schemas/Key'}
        '401': {$ref: '#/components/responses/Refused'}
  /auth/v1/key:
    post:
      operationId: createKey
      summary: Create an API key
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              properties:
                label: {$ref: '#/components/schemas/Label'}
                accountId: {type: integer, description: 'One of the user''s accounts. Default: the first'}
                permissions: {$ref: '#/components/schemas/Permissions'}
                addresses: {$ref: '#/components/schemas/Addresses'}
                expiresAt: {$ref: '#/components/schemas/Time'}
                publicKey: {type: string, description: 'An Ed25519 public key in PEM format. If it is omitted, the service generates a secret'}
                password: {$ref: '#/components/schemas/KeyPassword'}
                code: {$ref: '#/components/schemas/Code'}
      responses:
        '200': {$ref: '#/components/responses/NewKey'}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '403': {$ref: '#/components/responses/Refused'}
        '404': {$ref: '#/components/responses/Refused'}
        '409': {$ref: '#/components/responses/Refused'}
    put:
      operationId: changeKey
      summary: Update an API key. Omitted fields are unchanged
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [apiKey]
              properties:
                apiKey: {$ref: '#/components/schemas/ApiKey'}
                label: {$ref: '#/components/schemas/Label'}
                accountId: {type: integer}
                permissions: {$ref: '#/components/schemas/Permissions'}
                addresses: {$ref: '#/components/schemas/Addresses'}
                expiresAt: {$ref: '#/components/schemas/Time'}
                password: {$ref: '#/components/schemas/KeyPassword'}
                code: {$ref: '#/components/schemas/Code'}
      responses:
        '200':
          description: The updated key
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Key'}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '403': {$ref: '#/components/responses/Refused'}
        '404': {$ref: '#/components/responses/Refused'}
    delete:
      operationId: revokeKey
      summary: Revoke an API key. This cannot be undone
      parameters:
        - name: apiKey
          in: query
          required: true
          schema: {$ref: '#/components/schemas/ApiKey'}
      responses:
        '200': {$ref: '#/components/responses/Done'}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '403': {$ref: '#/components/responses/Refused'}
        '404': {$ref: '#/components/responses/Refused'}
  /auth/v1/key/rotation:
    post:
      operationId: rotateKey
      summary: Rotate an API key. The new key has the same settings and lifetime, and the old key expires
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [apiKey]
              properties:
                apiKey: {$ref: '#/components/schemas/ApiKey'}
                overlapSeconds: {type: integer, minimum: 0, maximum: 604800, description: 'How long the old key remains valid'}
                publicKey: {type: string, description: 'The new public key, if the old key had one'}
                password: {$ref: '#/components/schemas/KeyPassword'}
                code: {$ref: '#/components/schemas/Code'}
      responses:
        '200': {$ref: '#/components/responses/NewKey'}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '403': {$ref: '#/components/responses/Refused'}
        '404': {$ref: '#/components/responses/Refused'}
        '409': {$ref: '#/components/responses/Refused'}
  /.well-known/jwks.json:
    get:
      operationId: showTokenKeys
      summary: The public keys that verify access tokens (RFC 7517)
      security: []
      responses:
        '200':
          description: The keys. A new key is published 10 minutes before it is used for signing
          content:
            application/json:
              schema:
                type: object
                additionalProperties: false
                required: [keys]
                properties:
                  keys:
                    type: array
                    minItems: 1
                    items:
                      type: object
                      additionalProperties: false
                      required: [kty, crv, use, alg, kid, x]
                      properties:
                        kty: {const: OKP}
                        crv: {const: Ed25519}
                        use: {const: sig}
                        alg: {const: EdDSA}
                        kid: {type: string}
                        x: {type: string, pattern: '^[A-Za-z0-9_-]{43}$'}
components:
  securitySchemes:
    token: {type: http, scheme: bearer, bearerFormat: JWT}
    signedRequest: {type: apiKey, in: header, name: X-MBX-APIKEY, description: 'With timestamp and signature, as in the admin API'}
  schemas:
    Name: {type: string, minLength: 3, maxLength: 254, description: 'An e-mail address, or up to 64 letters, digits and ._+@-'}
    Password: {type: string, minLength: 12, maxLength: 1024}
    KeyPassword:
      type: string
      description: The user's password. It is required if the key has WITHDRAW, FEED or a role, or is for another account than a sub-account's session
    Code: {type: string, description: 'A 6-digit authenticator code, or a recovery code. Required if the user has an authenticator'}
    Label: {type: string, minLength: 1, maxLength: 64}
    Time: {type: integer, minimum: 0}
    ApiKey: {type: string, pattern: '^[A-Za-z0-9]{64}$'}
    Permissions:
      type: array
      minItems: 1
      items: {type: string, enum: [READ, TRADE, TRANSFER, ADMIN, FEED, WITHDRAW, SUPPORT, RISK, FINANCE, CUSTODY, EVENTS, RELAY]}
    Addresses:
      type: array
      maxItems: 50
      description: The IP addresses from which the key may be used. An empty list allows all addresses
      items: {type: string, description: 'IPv4 or IPv6, with or without a prefix'}
    Account:
      type: object
      additionalProperties: false
      required: [accountId, label]
      properties:
        accountId: {type: integer}
        label: {$ref: '#/components/schemas/Label'}
    Key:
      type: object
      additionalProperties: false
      required: [apiKey, label, accountId, algorithm, permissions, addresses, createdAt, expiresAt]
      properties: &keyProperties
        apiKey: {$ref: '#/components/schemas/ApiKey'}
        label: {$ref: '#/components/schemas/Label'}
        accountId: {type: integer}
        algorithm: {type: string, enum: [HMAC, ED25519]}
        permissions: {$ref: '#/components/schemas/Permissions'}
        addresses: {$ref: '#/components/schemas/Addresses'}
        createdAt: {$ref: '#/components/schemas/Time'}
        expiresAt: {$ref: '#/components/schemas/Time'}
    NewKey:
      type: object
      additionalProperties: false
      required: [apiKey, label, accountId, algorithm, permissions, addresses, createdAt, expiresAt]
      properties:
        <<: *keyProperties
        secretKey: {type: string, pattern: '^[A-Za-z0-9]{64}$', description: 'Shown only once'}
    User:
      type: object
      additionalProperties: false
      required: [name, createdAt, isOperator, roles, hasAuthenticator, recoveryCodesLeft, accounts]
      properties: &userProperties
        name: {$ref: '#/components/schemas/Name'}
        createdAt: {$ref: '#/components/schemas/Time'}
        isOperator: {type: boolean}
        roles: {type: array, items: {type: string, enum: [ADMIN, SUPPORT, RISK, FINANCE, CUSTODY, EVENTS, RELAY]}}
        hasAuthenticator: {type: boolean}
        recoveryCodesLeft: {type: integer}
        heldUntil: {type: integer, description: 'The end of the hold, in milliseconds; in the year 9999 after an import. Absent if there was none, or it was lifted'}
        accounts:
          type: array
          minItems: 1
          items: {$ref: '#/components/schemas/Account'}
    Customer:
      type: object
      additionalProperties: false
      required: [name, createdAt, isOperator, roles, hasAuthenticator, recoveryCodesLeft, accounts, isDisabled, hasPassword, keys]
      properties:
        <<: *userProperties
        isDisabled: {type: boolean, description: 'The user cannot log in, and all keys are suspended'}
        hasPassword: {type: boolean, description: 'False after an import or a reset, until the user sets one'}
        keys: {type: array, items: {$ref: '#/components/schemas/Key'}}
    Error:
      type: object
      additionalProperties: false
      required: [code, msg]
      properties:
        code: {type: integer, minimum: -9199, maximum: -9101}
        msg: {type: string}
  responses:
    ImportUsers:
      description: The users as the store has them
      content:
        application/json:
          schema:
            type: object
            additionalProperties: false
            required: [users]
            properties:
              room: {type: integer, description: 'For a store in the log: about how many more users fit'}
              users:
                type: array
                items:
                  type: object
                  additionalProperties: false
                  required: [name, accountId, import, awaitsCode, codeId, codeExpiresAt]
                  properties:
                    name: {$ref: '#/components/schemas/Name'}
                    accountId: {type: integer}
                    import: {type: string, description: The import that created the user; empty for any other user}
                    awaitsCode: {type: boolean, description: 'Imported, and has neither a password nor a code from support'}
                    codeId: {type: string, description: The first 8 digits of the valid code's hash; empty if there is none}
                    codeExpiresAt: {$ref: '#/components/schemas/Time'}
                    loginId: {type: string, description: A fingerprint of the imported password and authenticator; empty if neither was}
    Done:
      description: Success
      content:
        application/json:
          schema: {type: object, additionalProperties: false}
    User:
      description: The user
      content:
        application/json:
          schema: {$ref: '#/components/schemas/User'}
    Tokens:
      description: The session's tokens
      content:
        application/json:
          schema:
            type: object
            additionalProperties: false
            required: [name, tokenType, accessToken, expiresIn, refreshToken]
            properties:
              name: {$ref: '#/components/schemas/Name'}
              tokenType: {const: Bearer}
              accessToken: {type: string, description: 'A JWT, valid for 15 minutes'}
              expiresIn: {type: integer, description: Seconds}
              refreshToken: {type: string}
    NewKey:
      description: The key
      content:
        application/json:
          schema: {$ref: '#/components/schemas/NewKey'}
    Refused:
      description: Nothing was changed
      content:
        application/json:
          schema: {$ref: '#/components/schemas/Error'}
