# The admin API; docs/operate/admin.md is the user guide. A test compares this file with a running exchange.
# The paths come from src/admin/api/admin_endpoint.cc: edit that table, and run `LOCKSTEP_WRITE_DOCS=1 ./dev test admin_doc`.
openapi: 3.1.0
info:
  title: Lockstep admin API
  version: 0.5.0
  description: |
    Requests are signed as in Binance's spot API, with an HMAC-SHA256 of the raw query string and body. Identical bytes are the same request,
    and execute only once. Each operation has these extensions:

    - `x-roles`: the key needs one of these [roles](../reference/permissions.md#operators-api). CUSTODY and RELAY are meant for programs.
    - `x-moves-value`: `never`; `counted`, if the amount counts toward the operator's threshold of the day; or `uncounted`, if separate duties
      require [two operators](../operate/admin.md#two-operators) or a program. Halts, freezes and cancels never wait.
    - `x-scope`: where a Coordinator sends the request. `cluster`: to the cluster in that parameter, by default the custody cluster.
      `custody`: to the custody cluster. `everywhere`: to all clusters. `local`: nowhere. A request about one market goes to that market's cluster instead.
    - `x-action`: the name in the audit log; null for a read.
servers:
  - url: http://127.0.0.1:8080
security:
  - apiKey: []
  - token: []
paths:
  # begin generated paths
  /admin/v1/asset:
    post:
      summary: 'Create an asset'
      description: 'Roles: ADMIN. Moves value: no.'
      x-roles: [ADMIN]
      x-scope: everywhere
      x-moves-value: never
      x-action: CREATE_ASSET
      parameters:
        - {name: asset, in: query, required: true, schema: {type: string, pattern: '^[A-Z0-9-_.]{1,16}$'}}
        - {name: scale, in: query, description: 'Decimals. Required without supply and usdPrice, from which it is [proposed](../operate/listings.md#scales-and-ceilings)', schema: {type: integer, minimum: 0, maximum: 8}}
        - {name: supply, in: query, description: 'The most that the exchange could ever hold, in whole units', schema: {$ref: '#/components/schemas/Estimate'}}
        - {name: usdPrice, in: query, schema: {$ref: '#/components/schemas/Estimate'}}
        - {name: stepSize, in: query, description: 'The finest step size of the asset''s markets', schema: {$ref: '#/components/schemas/Decimal'}}
        - {name: assetId, in: query, schema: {type: integer, format: int64, minimum: 1}}
        - $ref: '#/components/parameters/nonce'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signedRoute'
        - $ref: '#/components/parameters/signature'
      responses:
        '200': {description: Success, content: {application/json: {schema: {$ref: '#/components/schemas/AssetAct'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '409': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
  /admin/v1/asset/name:
    put:
      summary: 'Rename an asset. Its former names stay valid in requests, and no other asset can take them'
      description: 'Roles: ADMIN. Moves value: [two operators](../operate/admin.md#two-operators).'
      x-roles: [ADMIN]
      x-scope: everywhere
      x-moves-value: uncounted
      x-action: RENAME_ASSET
      parameters:
        - {name: asset, in: query, required: true, description: 'For example, USDT', schema: {type: string}}
        - {name: newName, in: query, required: true, schema: {type: string, pattern: '^[A-Z0-9-_.]{1,16}$'}}
        - $ref: '#/components/parameters/nonce'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signedRoute'
        - $ref: '#/components/parameters/signature'
      responses:
        '200': {description: Success, content: {application/json: {schema: {$ref: '#/components/schemas/AssetAct'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '404': {$ref: '#/components/responses/Refused'}
        '409': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
  /admin/v1/symbol:
    post:
      summary: 'Create a market'
      description: 'Roles: ADMIN. Moves value: no.'
      x-roles: [ADMIN]
      x-scope: local
      x-moves-value: never
      x-action: CREATE_SYMBOL
      parameters:
        - {name: symbol, in: query, required: true, schema: {type: string, pattern: '^[A-Z0-9-_.]{1,16}$'}}
        - {name: baseAsset, in: query, required: true, schema: {type: string}}
        - {name: quoteAsset, in: query, required: true, schema: {type: string}}
        - {name: price, in: query, description: 'A rough price in the quote asset, which the scales must suit', schema: {$ref: '#/components/schemas/Estimate'}}
        - {name: priceScale, in: query, description: 'Decimals, 0 to 10. Required without tickSize and price, from which it is [proposed](../operate/listings.md#scales-and-ceilings)', schema: {type: integer, format: int64, minimum: 0}}
        - {name: quantityScale, in: query, description: 'Required without stepSize and price, from which it is proposed', schema: {type: integer, format: int64, minimum: 0}}
        - {name: status, in: query, schema: {type: string, enum: [TRADING, POST_ONLY, CANCEL_ONLY, HALT, CLOSED, AUCTION]}}
        - {name: symbolId, in: query, schema: {type: integer, format: int64, minimum: 1}}
        - {name: market, in: query, description: 'The kind of market, for a Coordinator''s map', schema: {type: string, enum: [SPOT, PERPETUAL]}}
        - {name: tickSize, in: query, description: 'Prices must be multiples of this. 0 disables a filter', schema: {$ref: '#/components/schemas/Decimal'}}
        - {name: minPrice, in: query, schema: {$ref: '#/components/schemas/Decimal'}}
        - {name: maxPrice, in: query, schema: {$ref: '#/components/schemas/Decimal'}}
        - {name: stepSize, in: query, description: 'Quantities must be multiples of this', schema: {$ref: '#/components/schemas/Decimal'}}
        - {name: minQty, in: query, schema: {$ref: '#/components/schemas/Decimal'}}
        - {name: maxQty, in: query, schema: {$ref: '#/components/schemas/Decimal'}}
        - {name: minNotional, in: query, description: 'Price times quantity', schema: {$ref: '#/components/schemas/Decimal'}}
        - {name: maxNotional, in: query, schema: {$ref: '#/components/schemas/Decimal'}}
        - {name: bidMultiplierUp, in: query, description: 'A multiplier on the last price', schema: {$ref: '#/components/schemas/Decimal'}}
        - {name: bidMultiplierDown, in: query, schema: {$ref: '#/components/schemas/Decimal'}}
        - {name: askMultiplierUp, in: query, schema: {$ref: '#/components/schemas/Decimal'}}
        - {name: askMultiplierDown, in: query, schema: {$ref: '#/components/schemas/Decimal'}}
        - {name: maxNumOrders, in: query, description: 'Maximum open orders per account', schema: {type: integer, format: int64, minimum: 0}}
        - {name: maxNumAlgoOrders, in: query, description: 'Maximum open conditional orders per account', schema: {type: integer, format: int64, minimum: 0}}
        - {name: maxNumIcebergOrders, in: query, description: 'Maximum open icebergs per account', schema: {type: integer, format: int64, minimum: 0}}
        - {name: maxNumOrderLists, in: query, description: 'Maximum open order lists per account', schema: {type: integer, format: int64, minimum: 0}}
        - {name: maxPosition, in: query, description: 'Maximum base asset balance per account, including its open buy orders', schema: {$ref: '#/components/schemas/Decimal'}}
        - {name: priceRange, in: query, description: 'How far one order may move the price, as a fraction of the price. Exceeding this starts an auction', schema: {$ref: '#/components/schemas/Decimal'}}
        - {name: makerFee, in: query, description: 'A fraction of the traded amount, from -1 to 1. A negative fee is a rebate', schema: {$ref: '#/components/schemas/Decimal'}}
        - {name: takerFee, in: query, schema: {$ref: '#/components/schemas/Decimal'}}
        - {name: cluster, in: query, description: 'The cluster that receives the request. Required with a Coordinator, and rejected without one', schema: {type: string}}
        - $ref: '#/components/parameters/nonce'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signedRoute'
        - $ref: '#/components/parameters/signature'
      responses:
        '200': {description: Success, content: {application/json: {schema: {$ref: '#/components/schemas/SymbolAct'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '404': {$ref: '#/components/responses/Refused'}
        '409': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
  /admin/v1/symbol/status:
    put:
      summary: 'Set the status of one market, or of all markets'
      description: 'Roles: ADMIN, RISK. Moves value: no.'
      x-roles: [ADMIN, RISK]
      x-scope: everywhere
      x-moves-value: never
      x-action: SET_SYMBOL_STATUS
      parameters:
        - {name: symbol, in: query, schema: {type: string}}
        - {name: all, in: query, description: 'Instead of symbol, selects all markets that are not CLOSED', schema: {type: boolean}}
        - {name: from, in: query, description: 'With all, selects only the markets in this status', schema: {type: string, enum: [TRADING, POST_ONLY, CANCEL_ONLY, HALT, CLOSED, AUCTION]}}
        - {name: status, in: query, required: true, schema: {type: string, enum: [TRADING, POST_ONLY, CANCEL_ONLY, HALT, CLOSED, AUCTION]}}
        - $ref: '#/components/parameters/nonce'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signedRoute'
        - $ref: '#/components/parameters/signature'
      responses:
        '200': {description: Success, content: {application/json: {schema: {$ref: '#/components/schemas/StatusAct'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
  /admin/v1/symbol/filters:
    put:
      summary: 'Change filters. The other filters and the fees are unchanged'
      description: 'Roles: ADMIN. Moves value: [two operators](../operate/admin.md#two-operators).'
      x-roles: [ADMIN]
      x-scope: local
      x-moves-value: uncounted
      x-action: SET_SYMBOL_FILTERS
      parameters:
        - {name: symbol, in: query, required: true, schema: {type: string}}
        - {name: tickSize, in: query, description: 'Prices must be multiples of this. 0 disables a filter', schema: {$ref: '#/components/schemas/Decimal'}}
        - {name: minPrice, in: query, schema: {$ref: '#/components/schemas/Decimal'}}
        - {name: maxPrice, in: query, schema: {$ref: '#/components/schemas/Decimal'}}
        - {name: stepSize, in: query, description: 'Quantities must be multiples of this', schema: {$ref: '#/components/schemas/Decimal'}}
        - {name: minQty, in: query, schema: {$ref: '#/components/schemas/Decimal'}}
        - {name: maxQty, in: query, schema: {$ref: '#/components/schemas/Decimal'}}
        - {name: minNotional, in: query, description: 'Price times quantity', schema: {$ref: '#/components/schemas/Decimal'}}
        - {name: maxNotional, in: query, schema: {$ref: '#/components/schemas/Decimal'}}
        - {name: bidMultiplierUp, in: query, description: 'A multiplier on the last price', schema: {$ref: '#/components/schemas/Decimal'}}
        - {name: bidMultiplierDown, in: query, schema: {$ref: '#/components/schemas/Decimal'}}
        - {name: askMultiplierUp, in: query, schema: {$ref: '#/components/schemas/Decimal'}}
        - {name: askMultiplierDown, in: query, schema: {$ref: '#/components/schemas/Decimal'}}
        - {name: maxNumOrders, in: query, description: 'Maximum open orders per account', schema: {type: integer, format: int64, minimum: 0}}
        - {name: maxNumAlgoOrders, in: query, description: 'Maximum open conditional orders per account', schema: {type: integer, format: int64, minimum: 0}}
        - {name: maxNumIcebergOrders, in: query, description: 'Maximum open icebergs per account', schema: {type: integer, format: int64, minimum: 0}}
        - {name: maxNumOrderLists, in: query, description: 'Maximum open order lists per account', schema: {type: integer, format: int64, minimum: 0}}
        - {name: maxPosition, in: query, description: 'Maximum base asset balance per account, including its open buy orders', schema: {$ref: '#/components/schemas/Decimal'}}
        - {name: priceRange, in: query, description: 'How far one order may move the price, as a fraction of the price. Exceeding this starts an auction', schema: {$ref: '#/components/schemas/Decimal'}}
        - $ref: '#/components/parameters/nonce'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signedRoute'
        - $ref: '#/components/parameters/signature'
      responses:
        '200': {description: Success, content: {application/json: {schema: {$ref: '#/components/schemas/SymbolAct'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '409': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
  /admin/v1/symbol/fees:
    put:
      summary: 'Change fees. The filters are unchanged'
      description: 'Roles: ADMIN. Moves value: [two operators](../operate/admin.md#two-operators).'
      x-roles: [ADMIN]
      x-scope: local
      x-moves-value: uncounted
      x-action: SET_SYMBOL_FEES
      parameters:
        - {name: symbol, in: query, required: true, schema: {type: string}}
        - {name: makerFee, in: query, description: 'A fraction of the traded amount, from -1 to 1. A negative fee is a rebate', schema: {$ref: '#/components/schemas/Decimal'}}
        - {name: takerFee, in: query, schema: {$ref: '#/components/schemas/Decimal'}}
        - $ref: '#/components/parameters/nonce'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signedRoute'
        - $ref: '#/components/parameters/signature'
      responses:
        '200': {description: Success, content: {application/json: {schema: {$ref: '#/components/schemas/SymbolAct'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '409': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
  /admin/v1/symbol/delisting:
    put:
      summary: 'Delist a spot market and cancel all its orders, at once or at an announced time; or revoke that'
      description: 'Roles: ADMIN. Moves value: no.'
      x-roles: [ADMIN]
      x-scope: local
      x-moves-value: never
      x-action: SET_SYMBOL_DELISTING
      parameters:
        - {name: symbol, in: query, required: true, schema: {type: string}}
        - {name: delistTime, in: query, required: true, description: 'A future time in milliseconds, NOW, or NEVER to revoke a delisting', schema: {oneOf: [{type: integer, format: int64}, {type: string, enum: [NOW, NEVER]}]}}
        - $ref: '#/components/parameters/nonce'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signedRoute'
        - $ref: '#/components/parameters/signature'
      responses:
        '200': {description: Success, content: {application/json: {schema: {$ref: '#/components/schemas/SymbolDelistingAct'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '409': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
  /admin/v1/contract:
    put:
      summary: 'Turn a symbol that has no orders into a perpetual contract, or change a contract''s spec'
      description: 'Roles: ADMIN. Moves value: [two operators](../operate/admin.md#two-operators).'
      x-roles: [ADMIN]
      x-scope: local
      x-moves-value: uncounted
      x-action: SET_CONTRACT
      parameters:
        - {name: symbol, in: query, required: true, description: 'Including the suffix, such as BTCUSDT.P', schema: {type: string}}
        - {name: feeds, in: query, required: true, description: 'Accounts that post prices, with their weights; `own` marks this exchange''s spot market: 1001:1,1002:1,1003:1:own', schema: {type: string}}
        - {name: tiers, in: query, description: 'Each tier''s notional floor, maximum leverage and maintenance margin rate: 0:125:0.004,50000:100:0.005', schema: {type: string}}
        - {name: fundAccountId, in: query, description: 'The id of a new account. Required for a new contract, and rejected for an existing one', schema: {type: integer, format: int64, minimum: 1}}
        - {name: firstMark, in: query, description: 'Required for a new contract, and rejected for an existing one', schema: {$ref: '#/components/schemas/Decimal'}}
        - {name: fundingHours, in: query, schema: {type: integer, minimum: 1, maximum: 24, default: 8}}
        - {name: fundingInterest, in: query, schema: {$ref: '#/components/schemas/Decimal'}}
        - {name: fundingCap, in: query, schema: {$ref: '#/components/schemas/Decimal'}}
        - {name: liquidationFee, in: query, description: 'By default a quarter of the first tier''s maintenance rate, and at most 0.005', schema: {$ref: '#/components/schemas/Decimal'}}
        - $ref: '#/components/parameters/nonce'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signedRoute'
        - $ref: '#/components/parameters/signature'
      responses:
        '200': {description: Success, content: {application/json: {schema: {$ref: '#/components/schemas/ContractAct'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '404': {$ref: '#/components/responses/Refused'}
        '409': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
    delete:
      summary: 'Close a contract permanently, after a 30-minute reduce-only period'
      description: 'Roles: ADMIN. Moves value: [two operators](../operate/admin.md#two-operators).'
      x-roles: [ADMIN]
      x-scope: local
      x-moves-value: uncounted
      x-action: DELIST_CONTRACT
      parameters:
        - {name: symbol, in: query, required: true, schema: {type: string}}
        - $ref: '#/components/parameters/nonce'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signedRoute'
        - $ref: '#/components/parameters/signature'
      responses:
        '200': {description: Success, content: {application/json: {schema: {$ref: '#/components/schemas/DelistingAct'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '404': {$ref: '#/components/responses/Refused'}
        '409': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
  /admin/v1/account:
    post:
      summary: 'Create an account'
      description: 'Roles: ADMIN. Moves value: no.'
      x-roles: [ADMIN]
      x-scope: local
      x-moves-value: never
      x-action: CREATE_ACCOUNT
      parameters:
        - {name: accountId, in: query, required: true, schema: {type: integer, format: int64, minimum: 1}}
        - $ref: '#/components/parameters/nonce'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signedRoute'
        - $ref: '#/components/parameters/signature'
      responses:
        '200': {description: Success, content: {application/json: {schema: {$ref: '#/components/schemas/AccountAct'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '409': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
    get:
      summary: 'Any account''s status, open orders and balances'
      description: 'Roles: ADMIN, SUPPORT, RISK, FINANCE. Moves value: no.'
      x-roles: [ADMIN, SUPPORT, RISK, FINANCE]
      x-scope: cluster
      x-moves-value: never
      x-action: null
      parameters:
        - {name: accountId, in: query, required: true, schema: {type: integer, format: int64, minimum: 1}}
        - $ref: '#/components/parameters/cluster'
        - $ref: '#/components/parameters/nonce'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signedRoute'
        - $ref: '#/components/parameters/signature'
      responses:
        '200': {description: Success, content: {application/json: {schema: {$ref: '#/components/schemas/Account'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '404': {$ref: '#/components/responses/Refused'}
        '409': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
  /admin/v1/account/status:
    put:
      summary: 'Disable an account and cancel its orders, or enable it'
      description: 'Roles: ADMIN, RISK, RELAY. Moves value: [two operators](../operate/admin.md#two-operators).'
      x-roles: [ADMIN, RISK, RELAY]
      x-scope: everywhere
      x-moves-value: uncounted
      x-action: SET_ACCOUNT_STATUS
      parameters:
        - {name: accountId, in: query, required: true, schema: {type: integer, format: int64, minimum: 1}}
        - {name: status, in: query, required: true, description: 'The Coordinator sends [RESTRICTED and UNRESTRICTED](../reference/matching.md#restricted-accounts) for a customer with a shortfall', schema: {type: string, enum: [ACTIVE, DISABLED, RESTRICTED, UNRESTRICTED]}}
        - $ref: '#/components/parameters/nonce'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signedRoute'
        - $ref: '#/components/parameters/signature'
      responses:
        '200': {description: Success, content: {application/json: {schema: {$ref: '#/components/schemas/AccountAct'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '404': {$ref: '#/components/responses/Refused'}
        '409': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
  /admin/v1/account/fees:
    put:
      summary: 'Give an account custom fees, or return it to the standard fees. Without `standard`, both fees are required'
      description: 'Roles: ADMIN. Moves value: [two operators](../operate/admin.md#two-operators).'
      x-roles: [ADMIN]
      x-scope: local
      x-moves-value: uncounted
      x-action: SET_ACCOUNT_FEES
      parameters:
        - {name: accountId, in: query, required: true, schema: {type: integer, format: int64, minimum: 1}}
        - {name: makerFee, in: query, description: 'A fraction of the traded amount, from -1 to 1. A negative fee is a rebate', schema: {$ref: '#/components/schemas/Decimal'}}
        - {name: takerFee, in: query, schema: {$ref: '#/components/schemas/Decimal'}}
        - {name: futures, in: query, description: 'Set or remove the account''s futures fees instead. Needs rules 9', schema: {type: boolean, default: false}}
        - {name: standard, in: query, schema: {type: boolean, default: false}}
        - $ref: '#/components/parameters/nonce'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signedRoute'
        - $ref: '#/components/parameters/signature'
      responses:
        '200': {description: Success, content: {application/json: {schema: {$ref: '#/components/schemas/AccountTermsAct'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '404': {$ref: '#/components/responses/Refused'}
        '409': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
  /admin/v1/account/group:
    put:
      summary: 'Put an account in a trade group. Self-trade prevention treats a group as one account'
      description: 'Roles: ADMIN. Moves value: no.'
      x-roles: [ADMIN]
      x-scope: local
      x-moves-value: never
      x-action: SET_TRADE_GROUP
      parameters:
        - {name: accountId, in: query, required: true, schema: {type: integer, format: int64, minimum: 1}}
        - {name: tradeGroupId, in: query, required: true, description: '0: no group', schema: {type: integer, format: int64, minimum: 0, maximum: 4294967295}}
        - $ref: '#/components/parameters/nonce'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signedRoute'
        - $ref: '#/components/parameters/signature'
      responses:
        '200': {description: Success, content: {application/json: {schema: {$ref: '#/components/schemas/AccountTermsAct'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '404': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
  /admin/v1/fees/tier:
    put:
      summary: 'Set the fees for accounts that reach a 30-day volume. Both fees are required, unless the volume is 0'
      description: 'Roles: ADMIN. Moves value: [two operators](../operate/admin.md#two-operators).'
      x-roles: [ADMIN]
      x-scope: local
      x-moves-value: uncounted
      x-action: SET_FEE_TIER
      parameters:
        - {name: tier, in: query, required: true, schema: {type: integer, minimum: 1, maximum: 9}}
        - {name: asset, in: query, required: true, description: 'The asset in which volume is measured. Changing it removes all other tiers', schema: {type: string}}
        - {name: volume, in: query, required: true, description: 'In whole units of the asset. 0 removes the tier', schema: {type: integer, format: int64, minimum: 0}}
        - {name: makerFee, in: query, description: 'A fraction of the traded amount, from -1 to 1. A negative fee is a rebate', schema: {$ref: '#/components/schemas/Decimal'}}
        - {name: takerFee, in: query, schema: {$ref: '#/components/schemas/Decimal'}}
        - $ref: '#/components/parameters/nonce'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signedRoute'
        - $ref: '#/components/parameters/signature'
      responses:
        '200': {description: Success, content: {application/json: {schema: {$ref: '#/components/schemas/FeeTierAct'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '404': {$ref: '#/components/responses/Refused'}
        '409': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
  /admin/v1/fees:
    get:
      summary: 'All fee tiers'
      description: 'Roles: ADMIN, SUPPORT, RISK, FINANCE. Moves value: no.'
      x-roles: [ADMIN, SUPPORT, RISK, FINANCE]
      x-scope: local
      x-moves-value: never
      x-action: null
      parameters:
        - $ref: '#/components/parameters/nonce'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signedRoute'
        - $ref: '#/components/parameters/signature'
      responses:
        '200': {description: Success, content: {application/json: {schema: {$ref: '#/components/schemas/FeeTiers'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
  /admin/v1/terms:
    get:
      summary: 'For Coordinators: a page of the fee tiers and account profiles, and this node''s limits'
      description: 'Roles: ADMIN, SUPPORT, RISK, FINANCE, RELAY. Moves value: no.'
      x-roles: [ADMIN, SUPPORT, RISK, FINANCE, RELAY]
      x-scope: local
      x-moves-value: never
      x-action: null
      parameters:
        - {name: from, in: query, description: 'The previous page''s `next`', schema: {type: integer, format: int64, minimum: 0}}
        - {name: revision, in: query, description: 'If this is still the revision, the page has no terms', schema: {type: integer, format: int64}}
        - $ref: '#/components/parameters/nonce'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signedRoute'
        - $ref: '#/components/parameters/signature'
      responses:
        '200': {description: Success, content: {application/json: {schema: {$ref: '#/components/schemas/Terms'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '409': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
    post:
      summary: 'For Coordinators: take over other clusters'' terms, unless this cluster has newer ones'
      description: 'Roles: ADMIN, RELAY. Moves value: [two operators](../operate/admin.md#two-operators).'
      x-roles: [ADMIN, RELAY]
      x-scope: local
      x-moves-value: uncounted
      x-action: COPY_TERMS
      parameters:
        - {name: terms, in: query, required: true, description: 'Up to 200 terms, in the form of the list; VOLUME and STATUS cannot be copied', schema: {type: string}}
        - $ref: '#/components/parameters/nonce'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signedRoute'
        - $ref: '#/components/parameters/signature'
      responses:
        '200': {description: Success, content: {application/json: {schema: {$ref: '#/components/schemas/ImportAct'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '404': {$ref: '#/components/responses/Refused'}
        '409': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
  /admin/v1/deposit:
    post:
      summary: 'Credit a balance, once per source and number'
      description: 'Roles: ADMIN. Moves value: [counted](../operate/admin.md#two-operators).'
      x-roles: [ADMIN]
      x-scope: cluster
      x-moves-value: counted
      x-action: DEPOSIT
      parameters:
        - {name: accountId, in: query, required: true, schema: {type: integer, format: int64, minimum: 1}}
        - {name: asset, in: query, required: true, description: 'For example, USDT', schema: {type: string}}
        - {name: amount, in: query, required: true, schema: {$ref: '#/components/schemas/Decimal'}}
        - {name: source, in: query, required: true, description: 'The system that assigns the numbers; each source has its own sequence', schema: {type: integer, format: int64, minimum: 1}}
        - {name: number, in: query, required: true, description: 'Must increase with each deposit or withdrawal from the source. Each number is applied once', schema: {type: integer, format: int64, minimum: 1}}
        - $ref: '#/components/parameters/cluster'
        - $ref: '#/components/parameters/nonce'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signedRoute'
        - $ref: '#/components/parameters/signature'
      responses:
        '200': {description: Success, content: {application/json: {schema: {$ref: '#/components/schemas/FundsAct'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '404': {$ref: '#/components/responses/Refused'}
        '409': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
  /admin/v1/withdrawal:
    post:
      summary: 'Debit a balance, once per source and number'
      description: 'Roles: ADMIN. Moves value: [counted](../operate/admin.md#two-operators).'
      x-roles: [ADMIN]
      x-scope: cluster
      x-moves-value: counted
      x-action: WITHDRAW
      parameters:
        - {name: accountId, in: query, required: true, schema: {type: integer, format: int64, minimum: 1}}
        - {name: asset, in: query, required: true, description: 'For example, USDT', schema: {type: string}}
        - {name: amount, in: query, required: true, schema: {$ref: '#/components/schemas/Decimal'}}
        - {name: source, in: query, required: true, description: 'The system that assigns the numbers; each source has its own sequence', schema: {type: integer, format: int64, minimum: 1}}
        - {name: number, in: query, required: true, description: 'Must increase with each deposit or withdrawal from the source. Each number is applied once', schema: {type: integer, format: int64, minimum: 1}}
        - $ref: '#/components/parameters/cluster'
        - $ref: '#/components/parameters/nonce'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signedRoute'
        - $ref: '#/components/parameters/signature'
      responses:
        '200': {description: Success, content: {application/json: {schema: {$ref: '#/components/schemas/FundsAct'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '404': {$ref: '#/components/responses/Refused'}
        '409': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
  /admin/v1/transfer:
    post:
      summary: 'Transfer an account''s funds to its wallet on another cluster'
      description: 'Roles: ADMIN. Moves value: no.'
      x-roles: [ADMIN]
      x-scope: local
      x-moves-value: never
      x-action: TRANSFER
      parameters:
        - {name: accountId, in: query, required: true, schema: {type: integer, format: int64, minimum: 1}}
        - {name: asset, in: query, required: true, description: 'For example, USDT', schema: {type: string}}
        - {name: amount, in: query, required: true, schema: {$ref: '#/components/schemas/Decimal'}}
        - {name: to, in: query, required: true, description: 'Name of the other cluster', schema: {type: string}}
        - $ref: '#/components/parameters/nonce'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signedRoute'
        - $ref: '#/components/parameters/signature'
      responses:
        '200': {description: Success, content: {application/json: {schema: {$ref: '#/components/schemas/TransferAct'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '404': {$ref: '#/components/responses/Refused'}
        '409': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
  /admin/v1/transfers/shortfalls:
    post:
      summary: 'For Coordinators: take the shortfalls of waiting orders, or report their results'
      description: 'Roles: ADMIN, RELAY. Moves value: [two operators](../operate/admin.md#two-operators).'
      x-roles: [ADMIN, RELAY]
      x-scope: local
      x-moves-value: uncounted
      x-action: SHORTFALLS
      parameters:
        - {name: arrived, in: query, description: 'Comma-separated ids of shortfalls for which funds have arrived', schema: {type: string}}
        - {name: empty, in: query, description: 'Comma-separated ids of shortfalls for which no cluster has sent funds', schema: {type: string}}
        - $ref: '#/components/parameters/nonce'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signedRoute'
        - $ref: '#/components/parameters/signature'
      responses:
        '200': {description: Success, content: {application/json: {schema: {$ref: '#/components/schemas/Shortfalls'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '404': {$ref: '#/components/responses/Refused'}
        '409': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
  /admin/v1/transfers/out:
    post:
      summary: 'For Coordinators: transfer what orders on another cluster lack, as far as it is free here'
      description: 'Roles: ADMIN, RELAY. Moves value: [two operators](../operate/admin.md#two-operators).'
      x-roles: [ADMIN, RELAY]
      x-scope: local
      x-moves-value: uncounted
      x-action: TRANSFERS_OUT
      parameters:
        - {name: target, in: query, required: true, description: 'Name of the other cluster', schema: {type: string}}
        - {name: list, in: query, required: true, description: 'The target''s response to POST /admin/v1/transfers/shortfalls', schema: {type: string}}
        - $ref: '#/components/parameters/nonce'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signedRoute'
        - $ref: '#/components/parameters/signature'
      responses:
        '200': {description: Success, content: {application/json: {schema: {$ref: '#/components/schemas/TransferResults'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '404': {$ref: '#/components/responses/Refused'}
        '409': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
  /admin/v1/transfers/in:
    post:
      summary: 'For Coordinators: credit transfers from another cluster'
      description: 'Roles: ADMIN, RELAY. Moves value: [two operators](../operate/admin.md#two-operators).'
      x-roles: [ADMIN, RELAY]
      x-scope: local
      x-moves-value: uncounted
      x-action: TRANSFERS_IN
      parameters:
        - {name: source, in: query, required: true, description: 'Name of the other cluster', schema: {type: string}}
        - {name: settled, in: query, description: 'The source has finished all transfers up to this number', schema: {type: integer, format: int64, minimum: 0}}
        - {name: list, in: query, required: true, description: 'The source''s response to GET /admin/v1/transfers, with up to 500 transfers', schema: {type: string}}
        - $ref: '#/components/parameters/nonce'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signedRoute'
        - $ref: '#/components/parameters/signature'
      responses:
        '200': {description: Success, content: {application/json: {schema: {$ref: '#/components/schemas/TransferResults'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '404': {$ref: '#/components/responses/Refused'}
        '409': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
  /admin/v1/transfers/end:
    post:
      summary: 'For Coordinators: report the outcome of this cluster''s outgoing transfers'
      description: 'Roles: ADMIN, RELAY. Moves value: [two operators](../operate/admin.md#two-operators).'
      x-roles: [ADMIN, RELAY]
      x-scope: local
      x-moves-value: uncounted
      x-action: TRANSFERS_END
      parameters:
        - {name: target, in: query, required: true, description: 'Name of the other cluster', schema: {type: string}}
        - {name: credited, in: query, description: 'Comma-separated transfer numbers', schema: {type: string}}
        - {name: refused, in: query, description: 'Comma-separated numbers of the transfers to refund', schema: {type: string}}
        - $ref: '#/components/parameters/nonce'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signedRoute'
        - $ref: '#/components/parameters/signature'
      responses:
        '200': {description: Success, content: {application/json: {schema: {$ref: '#/components/schemas/TransferResults'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '404': {$ref: '#/components/responses/Refused'}
        '409': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
  /admin/v1/moves/step:
    post:
      summary: 'For Coordinators: run one step of a migration'
      description: 'Roles: ADMIN, RELAY. Moves value: [two operators](../operate/admin.md#two-operators).'
      x-roles: [ADMIN, RELAY]
      x-scope: local
      x-moves-value: uncounted
      x-action: MOVE_SYMBOL
      parameters:
        - {name: symbolId, in: query, required: true, schema: {type: integer, format: int64, minimum: 1}}
        - {name: number, in: query, required: true, description: 'The migration''s number', schema: {type: integer, format: int64, minimum: 1}}
        - {name: step, in: query, required: true, schema: {type: string, enum: [EXPORT_AHEAD, EXPORT_SYMBOL, OPEN_IMPORTED, IMPORT_BACK, EXPORT_BACK, EXPORT_DONE]}}
        - {name: cluster, in: query, required: true, description: 'Name of the other cluster', schema: {type: string}}
        - {name: parts, in: query, description: 'For OPEN_IMPORTED: the number of parts', schema: {type: integer, format: int64}}
        - {name: hash, in: query, description: 'For OPEN_IMPORTED: the hash of all parts', schema: {type: integer, format: int64}}
        - $ref: '#/components/parameters/nonce'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signedRoute'
        - $ref: '#/components/parameters/signature'
      responses:
        '200': {description: Success, content: {application/json: {schema: {$ref: '#/components/schemas/MoveAnswer'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '404': {$ref: '#/components/responses/Refused'}
        '409': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
  /admin/v1/moves/import:
    post:
      summary: 'For Coordinators: import rows of a symbol that is migrating in'
      description: 'Roles: ADMIN, RELAY. Moves value: [two operators](../operate/admin.md#two-operators).'
      x-roles: [ADMIN, RELAY]
      x-scope: local
      x-moves-value: uncounted
      x-action: IMPORT_SYMBOL
      parameters:
        - {name: symbolId, in: query, required: true, schema: {type: integer, format: int64, minimum: 1}}
        - {name: number, in: query, required: true, description: 'The migration''s number', schema: {type: integer, format: int64, minimum: 1}}
        - {name: copier, in: query, description: 'Identifies the copier. Only the copier that sent the latest definition may send other rows', schema: {type: integer, format: int64, minimum: 0}}
        - {name: list, in: query, description: 'Up to 200 rows from GET /admin/v1/moves, concatenated. Required without `packed`', schema: {type: string}}
        - {name: packed, in: query, description: 'Rows in the form of src/admin/actions/packed_parts.h, for a node that says `takesPacked`. The audit log omits them', schema: {type: string}}
        - {name: count, in: query, description: 'The number of packed rows', schema: {type: integer, minimum: 1, maximum: 1000}}
        - $ref: '#/components/parameters/nonce'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signedRoute'
        - $ref: '#/components/parameters/signature'
      responses:
        '200': {description: Success, content: {application/json: {schema: {$ref: '#/components/schemas/MoveAnswer'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '404': {$ref: '#/components/responses/Refused'}
        '409': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
  /admin/v1/assets:
    get:
      summary: 'All assets'
      description: 'Roles: ADMIN, SUPPORT, RISK, FINANCE, RELAY. Moves value: no.'
      x-roles: [ADMIN, SUPPORT, RISK, FINANCE, RELAY]
      x-scope: cluster
      x-moves-value: never
      x-action: null
      parameters:
        - $ref: '#/components/parameters/cluster'
        - $ref: '#/components/parameters/nonce'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signedRoute'
        - $ref: '#/components/parameters/signature'
      responses:
        '200': {description: Success, content: {application/json: {schema: {$ref: '#/components/schemas/Assets'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '409': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
  /admin/v1/symbols:
    get:
      summary: 'All markets, or one'
      description: 'Roles: ADMIN, SUPPORT, RISK, FINANCE, RELAY. Moves value: no.'
      x-roles: [ADMIN, SUPPORT, RISK, FINANCE, RELAY]
      x-scope: cluster
      x-moves-value: never
      x-action: null
      parameters:
        - {name: symbol, in: query, schema: {type: string}}
        - $ref: '#/components/parameters/cluster'
        - $ref: '#/components/parameters/nonce'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signedRoute'
        - $ref: '#/components/parameters/signature'
      responses:
        '200': {description: Success, content: {application/json: {schema: {$ref: '#/components/schemas/Symbols'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '409': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
  /admin/v1/preview/asset:
    get:
      summary: 'The scale and the ceilings that POST /admin/v1/asset would set, or those of an existing asset'
      description: 'Roles: ADMIN, SUPPORT, RISK, FINANCE. Moves value: no.'
      x-roles: [ADMIN, SUPPORT, RISK, FINANCE]
      x-scope: cluster
      x-moves-value: never
      x-action: null
      parameters:
        - {name: asset, in: query, required: true, schema: {type: string, pattern: '^[A-Z0-9-_.]{1,16}$'}}
        - {name: scale, in: query, description: 'Decimals. Required without supply and usdPrice, from which it is [proposed](../operate/listings.md#scales-and-ceilings)', schema: {type: integer, minimum: 0, maximum: 8}}
        - {name: supply, in: query, description: 'The most that the exchange could ever hold, in whole units', schema: {$ref: '#/components/schemas/Estimate'}}
        - {name: usdPrice, in: query, schema: {$ref: '#/components/schemas/Estimate'}}
        - {name: stepSize, in: query, description: 'The finest step size of the asset''s markets', schema: {$ref: '#/components/schemas/Decimal'}}
        - {name: assetId, in: query, schema: {type: integer, format: int64, minimum: 1}}
        - $ref: '#/components/parameters/cluster'
        - $ref: '#/components/parameters/nonce'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signedRoute'
        - $ref: '#/components/parameters/signature'
      responses:
        '200': {description: Success, content: {application/json: {schema: {$ref: '#/components/schemas/AssetPreview'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '409': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
  /admin/v1/preview/symbol:
    get:
      summary: 'The scales, filters and ceilings that POST /admin/v1/symbol would set'
      description: 'Roles: ADMIN, SUPPORT, RISK, FINANCE. Moves value: no.'
      x-roles: [ADMIN, SUPPORT, RISK, FINANCE]
      x-scope: cluster
      x-moves-value: never
      x-action: null
      parameters:
        - {name: symbol, in: query, required: true, schema: {type: string, pattern: '^[A-Z0-9-_.]{1,16}$'}}
        - {name: baseAsset, in: query, required: true, schema: {type: string}}
        - {name: quoteAsset, in: query, required: true, schema: {type: string}}
        - {name: price, in: query, description: 'A rough price in the quote asset, which the scales must suit', schema: {$ref: '#/components/schemas/Estimate'}}
        - {name: priceScale, in: query, description: 'Decimals, 0 to 10. Required without tickSize and price, from which it is [proposed](../operate/listings.md#scales-and-ceilings)', schema: {type: integer, format: int64, minimum: 0}}
        - {name: quantityScale, in: query, description: 'Required without stepSize and price, from which it is proposed', schema: {type: integer, format: int64, minimum: 0}}
        - {name: status, in: query, schema: {type: string, enum: [TRADING, POST_ONLY, CANCEL_ONLY, HALT, CLOSED, AUCTION]}}
        - {name: symbolId, in: query, schema: {type: integer, format: int64, minimum: 1}}
        - {name: market, in: query, description: 'The kind of market, for a Coordinator''s map', schema: {type: string, enum: [SPOT, PERPETUAL]}}
        - {name: tickSize, in: query, description: 'Prices must be multiples of this. 0 disables a filter', schema: {$ref: '#/components/schemas/Decimal'}}
        - {name: minPrice, in: query, schema: {$ref: '#/components/schemas/Decimal'}}
        - {name: maxPrice, in: query, schema: {$ref: '#/components/schemas/Decimal'}}
        - {name: stepSize, in: query, description: 'Quantities must be multiples of this', schema: {$ref: '#/components/schemas/Decimal'}}
        - {name: minQty, in: query, schema: {$ref: '#/components/schemas/Decimal'}}
        - {name: maxQty, in: query, schema: {$ref: '#/components/schemas/Decimal'}}
        - {name: minNotional, in: query, description: 'Price times quantity', schema: {$ref: '#/components/schemas/Decimal'}}
        - {name: maxNotional, in: query, schema: {$ref: '#/components/schemas/Decimal'}}
        - {name: bidMultiplierUp, in: query, description: 'A multiplier on the last price', schema: {$ref: '#/components/schemas/Decimal'}}
        - {name: bidMultiplierDown, in: query, schema: {$ref: '#/components/schemas/Decimal'}}
        - {name: askMultiplierUp, in: query, schema: {$ref: '#/components/schemas/Decimal'}}
        - {name: askMultiplierDown, in: query, schema: {$ref: '#/components/schemas/Decimal'}}
        - {name: maxNumOrders, in: query, description: 'Maximum open orders per account', schema: {type: integer, format: int64, minimum: 0}}
        - {name: maxNumAlgoOrders, in: query, description: 'Maximum open conditional orders per account', schema: {type: integer, format: int64, minimum: 0}}
        - {name: maxNumIcebergOrders, in: query, description: 'Maximum open icebergs per account', schema: {type: integer, format: int64, minimum: 0}}
        - {name: maxNumOrderLists, in: query, description: 'Maximum open order lists per account', schema: {type: integer, format: int64, minimum: 0}}
        - {name: maxPosition, in: query, description: 'Maximum base asset balance per account, including its open buy orders', schema: {$ref: '#/components/schemas/Decimal'}}
        - {name: priceRange, in: query, description: 'How far one order may move the price, as a fraction of the price. Exceeding this starts an auction', schema: {$ref: '#/components/schemas/Decimal'}}
        - {name: makerFee, in: query, description: 'A fraction of the traded amount, from -1 to 1. A negative fee is a rebate', schema: {$ref: '#/components/schemas/Decimal'}}
        - {name: takerFee, in: query, schema: {$ref: '#/components/schemas/Decimal'}}
        - {name: baseScale, in: query, description: 'The scale of a base asset that does not exist yet', schema: {type: integer, minimum: 0, maximum: 8}}
        - {name: quoteScale, in: query, description: 'The scale of a quote asset that does not exist yet', schema: {type: integer, minimum: 0, maximum: 8}}
        - $ref: '#/components/parameters/cluster'
        - $ref: '#/components/parameters/nonce'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signedRoute'
        - $ref: '#/components/parameters/signature'
      responses:
        '200': {description: Success, content: {application/json: {schema: {$ref: '#/components/schemas/SymbolPreview'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '404': {$ref: '#/components/responses/Refused'}
        '409': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
  /admin/v1/accounts:
    get:
      summary: 'One page of the accounts that are disabled or hold funds'
      description: 'Roles: ADMIN, SUPPORT, RISK, FINANCE, RELAY. Moves value: no.'
      x-roles: [ADMIN, SUPPORT, RISK, FINANCE, RELAY]
      x-scope: cluster
      x-moves-value: never
      x-action: null
      parameters:
        - {name: from, in: query, description: 'The previous page''s `next`', schema: {type: integer, format: int64, minimum: 0}}
        - {name: disabled, in: query, description: 'Only disabled accounts, without their balances', schema: {type: boolean}}
        - $ref: '#/components/parameters/cluster'
        - $ref: '#/components/parameters/nonce'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signedRoute'
        - $ref: '#/components/parameters/signature'
      responses:
        '200': {description: Success, content: {application/json: {schema: {$ref: '#/components/schemas/AccountList'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '409': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
  /admin/v1/audit:
    get:
      summary: 'Lines of the audit log'
      description: 'Roles: ADMIN, SUPPORT, RISK, FINANCE. Moves value: no.'
      x-roles: [ADMIN, SUPPORT, RISK, FINANCE]
      x-scope: local
      x-moves-value: never
      x-action: null
      parameters:
        - {name: from, in: query, description: 'The number of the first line. Default: the latest lines', schema: {type: integer, format: int64, minimum: 0}}
        - {name: limit, in: query, description: 'Up to 1000, default 100', schema: {type: integer, format: int64, minimum: 1}}
        - $ref: '#/components/parameters/nonce'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signedRoute'
        - $ref: '#/components/parameters/signature'
      responses:
        '200': {description: Success, content: {application/json: {schema: {$ref: '#/components/schemas/AuditLines'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
  /admin/v1/transfers:
    get:
      summary: 'Open and refused transfers on this cluster, and the transfer numbers for each remote cluster'
      description: 'Roles: ADMIN, SUPPORT, RISK, FINANCE, RELAY. Moves value: no.'
      x-roles: [ADMIN, SUPPORT, RISK, FINANCE, RELAY]
      x-scope: local
      x-moves-value: never
      x-action: null
      parameters:
        - {name: cluster, in: query, description: 'Only transfers to and from this cluster', schema: {type: string}}
        - {name: awaitShortfalls, in: query, description: 'For Coordinators: wait up to 0.5 s until an order lacks funds', schema: {type: boolean}}
        - $ref: '#/components/parameters/nonce'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signedRoute'
        - $ref: '#/components/parameters/signature'
      responses:
        '200': {description: Success, content: {application/json: {schema: {$ref: '#/components/schemas/Transfers'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
  /admin/v1/moves:
    get:
      summary: 'For Coordinators: read a migrating symbol'
      description: 'Roles: ADMIN, RELAY. Moves value: no.'
      x-roles: [ADMIN, RELAY]
      x-scope: local
      x-moves-value: never
      x-action: null
      parameters:
        - {name: symbolId, in: query, required: true, schema: {type: integer, format: int64, minimum: 1}}
        - {name: what, in: query, description: 'What to return: only the migration state, or rows as well. The rows are all parts of a frozen symbol; the parts that do not follow from its history; request results; or history and open orders', schema: {type: string, enum: [STATE, PARTS, REST, REQUESTS, HISTORY], default: STATE}}
        - {name: after, in: query, description: 'Except for HISTORY: the `after` of the previous response', schema: {type: integer, format: int64, minimum: 0}}
        - {name: place, in: query, description: 'For HISTORY: the `place` of the previous response. A log position selects only the changes since that position', schema: {type: string}}
        - {name: since, in: query, description: 'For REQUESTS: only requests executed after this log position', schema: {type: integer, format: int64, minimum: 0}}
        - $ref: '#/components/parameters/nonce'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signedRoute'
        - $ref: '#/components/parameters/signature'
      responses:
        '200': {description: Success, content: {application/json: {schema: {$ref: '#/components/schemas/MoveRows'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
  /admin/v1/custody/terms:
    get:
      summary: 'The terms of all assets and networks'
      description: 'Roles: ADMIN, SUPPORT, RISK, FINANCE, CUSTODY. Moves value: no.'
      x-roles: [ADMIN, SUPPORT, RISK, FINANCE, CUSTODY]
      x-scope: custody
      x-moves-value: never
      x-action: null
      parameters:
        - $ref: '#/components/parameters/nonce'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signedRoute'
        - $ref: '#/components/parameters/signature'
      responses:
        '200': {description: Success, content: {application/json: {schema: {$ref: '#/components/schemas/CustodyTermsList'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '409': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
    put:
      summary: 'Offer an asset on a network, or change its terms. Omitted terms keep their values'
      description: 'Roles: ADMIN. Moves value: [two operators](../operate/admin.md#two-operators).'
      x-roles: [ADMIN]
      x-scope: custody
      x-moves-value: uncounted
      x-action: SET_CUSTODY_TERMS
      parameters:
        - {name: asset, in: query, required: true, description: 'For example, USDT', schema: {type: string}}
        - {name: network, in: query, required: true, schema: {type: string}}
        - {name: minWithdrawal, in: query, description: 'Including the fee', schema: {$ref: '#/components/schemas/Decimal'}}
        - {name: withdrawalFee, in: query, schema: {$ref: '#/components/schemas/Decimal'}}
        - {name: dailyLimit, in: query, description: 'Per account and UTC day. Default: 0, no limit', schema: {$ref: '#/components/schemas/Decimal'}}
        - {name: dailyCount, in: query, description: 'Default: 100', schema: {type: integer, format: int64}}
        - {name: approvalAbove, in: query, description: 'The daily total above which an operator must approve. Default: 0', schema: {$ref: '#/components/schemas/Decimal'}}
        - {name: secondApprovalAbove, in: query, description: 'The daily total above which two operators must approve. Default: never', schema: {$ref: '#/components/schemas/Decimal'}}
        - {name: addressDelaySeconds, in: query, description: 'Default: 86400', schema: {type: integer, format: int64}}
        - {name: withdrawEnable, in: query, schema: {type: boolean}}
        - {name: withdrawalStep, in: query, description: 'A withdrawal and its fee are multiples of this amount. Default: the smallest unit', schema: {$ref: '#/components/schemas/Decimal'}}
        - {name: depositEnable, in: query, description: 'false holds new deposits, and true credits them', schema: {type: boolean}}
        - {name: minDeposit, in: query, description: 'A smaller deposit is held', schema: {$ref: '#/components/schemas/Decimal'}}
        - {name: memoRequired, in: query, description: 'For all assets on the network, like the patterns', schema: {type: boolean}}
        - {name: addressRegex, in: query, description: 'Up to 200 characters; empty: any address', schema: {type: string}}
        - {name: memoRegex, in: query, description: 'Up to 96 characters; empty: any memo', schema: {type: string}}
        - $ref: '#/components/parameters/nonce'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signedRoute'
        - $ref: '#/components/parameters/signature'
      responses:
        '200': {description: Success, content: {application/json: {schema: {$ref: '#/components/schemas/CustodyTermsAct'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '404': {$ref: '#/components/responses/Refused'}
        '409': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
  /admin/v1/custody/deposit-address:
    post:
      summary: 'Add an address to a network''s pool, or give it to an account. A repeat changes nothing'
      description: 'Roles: ADMIN, CUSTODY. Moves value: [two operators](../operate/admin.md#two-operators).'
      x-roles: [ADMIN, CUSTODY]
      x-scope: custody
      x-moves-value: uncounted
      x-action: ADD_DEPOSIT_ADDRESS
      parameters:
        - {name: network, in: query, required: true, schema: {type: string}}
        - {name: address, in: query, required: true, schema: {type: string}}
        - {name: addressTag, in: query, schema: {type: string}}
        - {name: accountId, in: query, description: 'The account whose deposit address this becomes', schema: {type: integer, format: int64, minimum: 1}}
        - $ref: '#/components/parameters/nonce'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signedRoute'
        - $ref: '#/components/parameters/signature'
      responses:
        '200': {description: Success, content: {application/json: {schema: {$ref: '#/components/schemas/AddressAct'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '404': {$ref: '#/components/responses/Refused'}
        '409': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
    delete:
      summary: 'Retire a deposit address. It is never shown again, but its deposits still reach its account'
      description: 'Roles: ADMIN, CUSTODY. Moves value: no.'
      x-roles: [ADMIN, CUSTODY]
      x-scope: custody
      x-moves-value: never
      x-action: RETIRE_DEPOSIT_ADDRESS
      parameters:
        - {name: network, in: query, required: true, schema: {type: string}}
        - {name: address, in: query, required: true, schema: {type: string}}
        - {name: addressTag, in: query, schema: {type: string}}
        - $ref: '#/components/parameters/nonce'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signedRoute'
        - $ref: '#/components/parameters/signature'
      responses:
        '200': {description: Success, content: {application/json: {schema: {$ref: '#/components/schemas/AddressAct'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '404': {$ref: '#/components/responses/Refused'}
        '409': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
  /admin/v1/custody/deposit:
    post:
      summary: 'Credit a deposit, once for each external id'
      description: 'Roles: ADMIN, CUSTODY. Moves value: [counted](../operate/admin.md#two-operators).'
      x-roles: [ADMIN, CUSTODY]
      x-scope: custody
      x-moves-value: counted
      x-action: CREDIT_DEPOSIT
      parameters:
        - {name: externalId, in: query, required: true, description: 'Unique across all networks; up to 100 characters', schema: {type: string}}
        - {name: asset, in: query, required: true, description: 'For example, USDT', schema: {type: string}}
        - {name: network, in: query, required: true, schema: {type: string}}
        - {name: amount, in: query, required: true, description: 'With all its decimals; the credit is rounded down', schema: {$ref: '#/components/schemas/ExactDecimal'}}
        - {name: address, in: query, schema: {type: string}}
        - {name: addressTag, in: query, schema: {type: string}}
        - {name: accountId, in: query, description: 'Instead of address', schema: {type: integer, format: int64, minimum: 1}}
        - {name: arrivalSeconds, in: query, description: 'When the funds arrived, in Unix seconds; the same in each repeat. It lets the receipt expire', schema: {type: integer, format: int64}}
        - $ref: '#/components/parameters/nonce'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signedRoute'
        - $ref: '#/components/parameters/signature'
      responses:
        '200': {description: Success, content: {application/json: {schema: {$ref: '#/components/schemas/PaymentAct'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '404': {$ref: '#/components/responses/Refused'}
        '409': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
  /admin/v1/custody/deposit/reverse:
    post:
      summary: 'Take back a deposit that its network has lost, once. The parameters must equal those of the deposit'
      description: 'Roles: ADMIN, CUSTODY. Moves value: [counted](../operate/admin.md#two-operators).'
      x-roles: [ADMIN, CUSTODY]
      x-scope: custody
      x-moves-value: counted
      x-action: REVERSE_DEPOSIT
      parameters:
        - {name: externalId, in: query, required: true, description: 'Unique across all networks; up to 100 characters', schema: {type: string}}
        - {name: asset, in: query, required: true, description: 'For example, USDT', schema: {type: string}}
        - {name: network, in: query, required: true, schema: {type: string}}
        - {name: amount, in: query, required: true, description: 'With all its decimals; the credit is rounded down', schema: {$ref: '#/components/schemas/ExactDecimal'}}
        - {name: address, in: query, schema: {type: string}}
        - {name: addressTag, in: query, schema: {type: string}}
        - {name: accountId, in: query, description: 'Instead of address', schema: {type: integer, format: int64, minimum: 1}}
        - $ref: '#/components/parameters/nonce'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signedRoute'
        - $ref: '#/components/parameters/signature'
      responses:
        '200': {description: Success, content: {application/json: {schema: {$ref: '#/components/schemas/PaymentAct'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '404': {$ref: '#/components/responses/Refused'}
        '409': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
  /admin/v1/custody/deposit/approve:
    post:
      summary: 'Credit a held deposit'
      description: 'Roles: ADMIN, FINANCE. Moves value: no.'
      x-roles: [ADMIN, FINANCE]
      x-scope: custody
      x-moves-value: never
      x-action: APPROVE_DEPOSIT
      parameters:
        - {name: externalId, in: query, required: true, schema: {type: string}}
        - $ref: '#/components/parameters/nonce'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signedRoute'
        - $ref: '#/components/parameters/signature'
      responses:
        '200': {description: Success, content: {application/json: {schema: {$ref: '#/components/schemas/PaymentAct'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '404': {$ref: '#/components/responses/Refused'}
        '409': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
  /admin/v1/custody/deposits:
    get:
      summary: 'Held deposits, dust and shortfalls'
      description: 'Roles: ADMIN, SUPPORT, RISK, FINANCE, CUSTODY, RELAY. Moves value: no.'
      x-roles: [ADMIN, SUPPORT, RISK, FINANCE, CUSTODY, RELAY]
      x-scope: custody
      x-moves-value: never
      x-action: null
      parameters:
        - {name: onlyShortfalls, in: query, description: 'Leaves the other lists empty', schema: {type: boolean}}
        - {name: from, in: query, description: 'The previous page''s `next`', schema: {type: integer, format: int64, minimum: 0}}
        - $ref: '#/components/parameters/nonce'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signedRoute'
        - $ref: '#/components/parameters/signature'
      responses:
        '200': {description: Success, content: {application/json: {schema: {$ref: '#/components/schemas/UncreditedFunds'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '409': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
  /admin/v1/custody/withdrawals:
    get:
      summary: 'The open withdrawals'
      description: 'Roles: ADMIN, SUPPORT, RISK, FINANCE, CUSTODY. Moves value: no.'
      x-roles: [ADMIN, SUPPORT, RISK, FINANCE, CUSTODY]
      x-scope: custody
      x-moves-value: never
      x-action: null
      parameters:
        - {name: state, in: query, schema: {type: string, enum: [HELD, APPROVED, CLAIMED]}}
        - {name: from, in: query, description: 'The previous page''s `next`', schema: {type: integer, format: int64, minimum: 0}}
        - $ref: '#/components/parameters/nonce'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signedRoute'
        - $ref: '#/components/parameters/signature'
      responses:
        '200': {description: Success, content: {application/json: {schema: {$ref: '#/components/schemas/Withdrawals'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '409': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
  /admin/v1/custody/withdrawal/approve:
    post:
      summary: 'Approve a held withdrawal'
      description: 'Roles: ADMIN, FINANCE. Moves value: no.'
      x-roles: [ADMIN, FINANCE]
      x-scope: custody
      x-moves-value: never
      x-action: APPROVE_WITHDRAWAL
      parameters:
        - {name: id, in: query, required: true, schema: {type: integer, format: int64}}
        - $ref: '#/components/parameters/nonce'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signedRoute'
        - $ref: '#/components/parameters/signature'
      responses:
        '200': {description: Success, content: {application/json: {schema: {$ref: '#/components/schemas/PaymentAct'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '404': {$ref: '#/components/responses/Refused'}
        '409': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
  /admin/v1/custody/withdrawal/reject:
    post:
      summary: 'Reject an unclaimed withdrawal, and refund it'
      description: 'Roles: ADMIN, FINANCE. Moves value: no.'
      x-roles: [ADMIN, FINANCE]
      x-scope: custody
      x-moves-value: never
      x-action: REJECT_WITHDRAWAL
      parameters:
        - {name: id, in: query, required: true, schema: {type: integer, format: int64}}
        - $ref: '#/components/parameters/nonce'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signedRoute'
        - $ref: '#/components/parameters/signature'
      responses:
        '200': {description: Success, content: {application/json: {schema: {$ref: '#/components/schemas/PaymentAct'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '404': {$ref: '#/components/responses/Refused'}
        '409': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
  /admin/v1/custody/withdrawal/claim:
    post:
      summary: 'Take the exclusive right to pay an approved withdrawal'
      description: 'Roles: ADMIN, CUSTODY. Moves value: [two operators](../operate/admin.md#two-operators).'
      x-roles: [ADMIN, CUSTODY]
      x-scope: custody
      x-moves-value: uncounted
      x-action: CLAIM_WITHDRAWAL
      parameters:
        - {name: id, in: query, required: true, schema: {type: integer, format: int64}}
        - {name: claimant, in: query, required: true, description: 'A positive number that names the custody system''s record of payments', schema: {type: integer, format: int64}}
        - $ref: '#/components/parameters/nonce'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signedRoute'
        - $ref: '#/components/parameters/signature'
      responses:
        '200': {description: Success, content: {application/json: {schema: {$ref: '#/components/schemas/PaymentAct'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '404': {$ref: '#/components/responses/Refused'}
        '409': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
  /admin/v1/custody/withdrawal/confirm:
    post:
      summary: 'Report that a claimed withdrawal was paid'
      description: 'Roles: ADMIN, CUSTODY. Moves value: [two operators](../operate/admin.md#two-operators).'
      x-roles: [ADMIN, CUSTODY]
      x-scope: custody
      x-moves-value: uncounted
      x-action: CONFIRM_WITHDRAWAL
      parameters:
        - {name: id, in: query, required: true, schema: {type: integer, format: int64}}
        - {name: claimant, in: query, required: true, description: 'A positive number that names the custody system''s record of payments', schema: {type: integer, format: int64}}
        - {name: txId, in: query, required: true, schema: {type: string}}
        - $ref: '#/components/parameters/nonce'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signedRoute'
        - $ref: '#/components/parameters/signature'
      responses:
        '200': {description: Success, content: {application/json: {schema: {$ref: '#/components/schemas/PaymentAct'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '404': {$ref: '#/components/responses/Refused'}
        '409': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
  /admin/v1/custody/withdrawal/release:
    post:
      summary: 'Report that a claimed withdrawal will never be paid, and refund it'
      description: 'Roles: ADMIN, CUSTODY. Moves value: [two operators](../operate/admin.md#two-operators).'
      x-roles: [ADMIN, CUSTODY]
      x-scope: custody
      x-moves-value: uncounted
      x-action: RELEASE_WITHDRAWAL
      parameters:
        - {name: id, in: query, required: true, schema: {type: integer, format: int64}}
        - {name: claimant, in: query, required: true, description: 'A positive number that names the custody system''s record of payments', schema: {type: integer, format: int64}}
        - $ref: '#/components/parameters/nonce'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signedRoute'
        - $ref: '#/components/parameters/signature'
      responses:
        '200': {description: Success, content: {application/json: {schema: {$ref: '#/components/schemas/PaymentAct'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '404': {$ref: '#/components/responses/Refused'}
        '409': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
  /admin/v1/custody/withdrawal-address:
    post:
      summary: 'Add an address to an account''s allowlist'
      description: 'Roles: ADMIN, FINANCE. Moves value: no.'
      x-roles: [ADMIN, FINANCE]
      x-scope: custody
      x-moves-value: never
      x-action: ALLOW_ADDRESS
      parameters:
        - {name: accountId, in: query, required: true, schema: {type: integer, format: int64, minimum: 1}}
        - {name: network, in: query, required: true, schema: {type: string}}
        - {name: address, in: query, required: true, schema: {type: string}}
        - {name: addressTag, in: query, schema: {type: string}}
        - $ref: '#/components/parameters/nonce'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signedRoute'
        - $ref: '#/components/parameters/signature'
      responses:
        '200': {description: Success, content: {application/json: {schema: {$ref: '#/components/schemas/AddressAct'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '404': {$ref: '#/components/responses/Refused'}
        '409': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
    delete:
      summary: 'Remove an address from an account''s allowlist'
      description: 'Roles: ADMIN, FINANCE. Moves value: no.'
      x-roles: [ADMIN, FINANCE]
      x-scope: custody
      x-moves-value: never
      x-action: DISALLOW_ADDRESS
      parameters:
        - {name: accountId, in: query, required: true, schema: {type: integer, format: int64, minimum: 1}}
        - {name: network, in: query, required: true, schema: {type: string}}
        - {name: address, in: query, required: true, schema: {type: string}}
        - {name: addressTag, in: query, schema: {type: string}}
        - $ref: '#/components/parameters/nonce'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signedRoute'
        - $ref: '#/components/parameters/signature'
      responses:
        '200': {description: Success, content: {application/json: {schema: {$ref: '#/components/schemas/AddressAct'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '404': {$ref: '#/components/responses/Refused'}
        '409': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
  /admin/v1/funds:
    get:
      summary: 'The operator''s fees and insurance funds'
      description: 'Roles: ADMIN, SUPPORT, RISK, FINANCE. Moves value: no.'
      x-roles: [ADMIN, SUPPORT, RISK, FINANCE]
      x-scope: cluster
      x-moves-value: never
      x-action: null
      parameters:
        - $ref: '#/components/parameters/cluster'
        - $ref: '#/components/parameters/nonce'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signedRoute'
        - $ref: '#/components/parameters/signature'
      responses:
        '200': {description: Success, content: {application/json: {schema: {$ref: '#/components/schemas/HouseFunds'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '409': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
  /admin/v1/funds/collection:
    post:
      summary: 'Move fees, or an insurance fund''s surplus, to an account'
      description: 'Roles: ADMIN, FINANCE. Moves value: [counted](../operate/admin.md#two-operators).'
      x-roles: [ADMIN, FINANCE]
      x-scope: cluster
      x-moves-value: counted
      x-action: COLLECT_FUNDS
      parameters:
        - {name: book, in: query, required: true, schema: {type: string, enum: [SPOT_FEES, FUTURES_FEES, INSURANCE]}}
        - {name: asset, in: query, description: 'Required for fees', schema: {type: string}}
        - {name: symbol, in: query, description: 'Required for INSURANCE', schema: {type: string}}
        - {name: amount, in: query, required: true, schema: {$ref: '#/components/schemas/Decimal'}}
        - {name: accountId, in: query, required: true, schema: {type: integer, format: int64, minimum: 1}}
        - $ref: '#/components/parameters/cluster'
        - $ref: '#/components/parameters/nonce'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signedRoute'
        - $ref: '#/components/parameters/signature'
      responses:
        '200': {description: Success, content: {application/json: {schema: {$ref: '#/components/schemas/CollectionAct'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '404': {$ref: '#/components/responses/Refused'}
        '409': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
  /admin/v1/account/overview:
    get:
      summary: 'An account''s balances, open orders, futures wallet and positions'
      description: 'Roles: ADMIN, SUPPORT, RISK, FINANCE. Moves value: no.'
      x-roles: [ADMIN, SUPPORT, RISK, FINANCE]
      x-scope: cluster
      x-moves-value: never
      x-action: null
      parameters:
        - {name: accountId, in: query, required: true, schema: {type: integer, format: int64, minimum: 1}}
        - $ref: '#/components/parameters/cluster'
        - $ref: '#/components/parameters/nonce'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signedRoute'
        - $ref: '#/components/parameters/signature'
      responses:
        '200': {description: Success, content: {application/json: {schema: {$ref: '#/components/schemas/AccountOverview'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '404': {$ref: '#/components/responses/Refused'}
        '409': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
  /admin/v1/account/orders:
    delete:
      summary: 'Cancel all of an account''s orders'
      description: 'Roles: ADMIN, RISK. Moves value: no.'
      x-roles: [ADMIN, RISK]
      x-scope: everywhere
      x-moves-value: never
      x-action: CANCEL_ORDERS
      parameters:
        - {name: accountId, in: query, required: true, schema: {type: integer, format: int64, minimum: 1}}
        - $ref: '#/components/parameters/nonce'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signedRoute'
        - $ref: '#/components/parameters/signature'
      responses:
        '200': {description: Success, content: {application/json: {schema: {$ref: '#/components/schemas/CancelOrdersAct'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '404': {$ref: '#/components/responses/Refused'}
        '409': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
  /admin/v1/account/positions:
    delete:
      summary: 'Close an account''s positions with MARKET orders, even if the account is disabled'
      description: 'Roles: ADMIN, RISK. Moves value: [two operators](../operate/admin.md#two-operators).'
      x-roles: [ADMIN, RISK]
      x-scope: everywhere
      x-moves-value: uncounted
      x-action: CLOSE_POSITIONS
      parameters:
        - {name: accountId, in: query, required: true, schema: {type: integer, format: int64, minimum: 1}}
        - $ref: '#/components/parameters/nonce'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signedRoute'
        - $ref: '#/components/parameters/signature'
      responses:
        '200': {description: Success, content: {application/json: {schema: {$ref: '#/components/schemas/ClosePositionsAct'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '404': {$ref: '#/components/responses/Refused'}
        '409': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
  /admin/v1/ledger:
    get:
      summary: 'Every change of a balance: a statement'
      description: 'Roles: ADMIN, SUPPORT, RISK, FINANCE. Moves value: no.'
      x-roles: [ADMIN, SUPPORT, RISK, FINANCE]
      x-scope: cluster
      x-moves-value: never
      x-action: null
      parameters:
        - {name: accountId, in: query, description: 'Default: the house and all accounts', schema: {type: integer, format: int64, minimum: 1}}
        - {name: startTime, in: query, description: 'Inclusive, in milliseconds', schema: {type: integer, format: int64}}
        - {name: endTime, in: query, description: 'Exclusive', schema: {type: integer, format: int64}}
        - {name: limit, in: query, description: 'Rows per page. The default and max is 1000', schema: {type: integer, format: int64}}
        - {name: after, in: query, description: 'The previous page''s cursor, from `next` or the header X-Lockstep-Next', schema: {type: string}}
        - {name: format, in: query, schema: {type: string, enum: [json, csv]}}
        - $ref: '#/components/parameters/cluster'
        - $ref: '#/components/parameters/nonce'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signedRoute'
        - $ref: '#/components/parameters/signature'
      responses:
        '200': {description: Success, content: {application/json: {schema: {$ref: '#/components/schemas/Statement'}}, text/csv: {schema: {type: string}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '409': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
  /admin/v1/trial-balance:
    get:
      summary: 'The debits and credits of each asset and book'
      description: 'Roles: ADMIN, SUPPORT, RISK, FINANCE. Moves value: no.'
      x-roles: [ADMIN, SUPPORT, RISK, FINANCE]
      x-scope: cluster
      x-moves-value: never
      x-action: null
      parameters:
        - {name: startTime, in: query, description: 'Inclusive; a whole minute, in milliseconds', schema: {type: integer, format: int64}}
        - {name: endTime, in: query, description: 'Exclusive; a whole minute', schema: {type: integer, format: int64}}
        - {name: format, in: query, schema: {type: string, enum: [json, csv]}}
        - $ref: '#/components/parameters/cluster'
        - $ref: '#/components/parameters/nonce'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signedRoute'
        - $ref: '#/components/parameters/signature'
      responses:
        '200': {description: Success, content: {application/json: {schema: {$ref: '#/components/schemas/TrialBalance'}}, text/csv: {schema: {type: string}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '409': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
  /admin/v1/risk:
    get:
      summary: 'Open interest and the accounts nearest to liquidation. The engine rates 512 accounts at a time, between orders'
      description: 'Roles: ADMIN, SUPPORT, RISK, FINANCE. Moves value: no.'
      x-roles: [ADMIN, SUPPORT, RISK, FINANCE]
      x-scope: cluster
      x-moves-value: never
      x-action: null
      parameters:
        - {name: limit, in: query, description: 'The number of accounts', schema: {type: integer, minimum: 1, maximum: 100, default: 20}}
        - $ref: '#/components/parameters/cluster'
        - $ref: '#/components/parameters/nonce'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signedRoute'
        - $ref: '#/components/parameters/signature'
      responses:
        '200': {description: Success, content: {application/json: {schema: {$ref: '#/components/schemas/RiskReport'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '409': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
  /admin/v1/timeline:
    get:
      summary: 'The timeline, and the facts that a reconciliation compares'
      description: 'Roles: ADMIN, SUPPORT, RISK, FINANCE, RELAY. Moves value: no.'
      x-roles: [ADMIN, SUPPORT, RISK, FINANCE, RELAY]
      x-scope: cluster
      x-moves-value: never
      x-action: null
      parameters:
        - {name: after, in: query, description: 'The previous page''s `next`', schema: {type: string}}
        - {name: withdrawals, in: query, description: 'Ids, separated by commas. The rows are then their receipts', schema: {type: string}}
        - {name: deposits, in: query, description: 'The same for external ids. Both lists together have at most 25 ids', schema: {type: string}}
        - $ref: '#/components/parameters/cluster'
        - $ref: '#/components/parameters/nonce'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signedRoute'
        - $ref: '#/components/parameters/signature'
      responses:
        '200': {description: Success, content: {application/json: {schema: {$ref: '#/components/schemas/Timeline'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '409': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
    post:
      summary: 'For Coordinators and `admin reconcile`: run one step of a timeline'
      description: 'Roles: ADMIN, RELAY. Moves value: [two operators](../operate/admin.md#two-operators).'
      x-roles: [ADMIN, RELAY]
      x-scope: cluster
      x-moves-value: uncounted
      x-action: TIMELINE_STEP
      parameters:
        - {name: step, in: query, required: true, schema: {type: string, enum: [BEGIN, ACTION, HOLD, PROCEED, RESUME, END, AGREE, CORRECT, COLLECT, PAYOUT, OWN, DISOWN]}}
        - {name: timeline, in: query, description: 'The current timeline''s id', schema: {type: integer, format: int64}}
        - {name: position, in: query, description: 'BEGIN does nothing if a timeline has begun after this position', schema: {type: integer, format: int64}}
        - {name: number, in: query, description: 'Of the action, transfer, migration or withdrawal', schema: {type: integer, format: int64}}
        - {name: peer, in: query, description: 'Name of the other cluster', schema: {type: string}}
        - {name: accountId, in: query, schema: {type: integer, format: int64}}
        - {name: assetId, in: query, schema: {type: integer, format: int64}}
        - {name: units, in: query, description: 'An amount in the asset''s smallest unit', schema: {type: integer, format: int64}}
        - {name: symbolId, in: query, schema: {type: integer, format: int64}}
        - {name: closeMarkets, in: query, schema: {type: boolean}}
        - {name: resumeWithdrawals, in: query, schema: {type: boolean}}
        - {name: confirmsKeys, in: query, description: 'With PROCEED and the `position` that was read, ends a start''s hold on API keys', schema: {type: boolean}}
        - {name: confirmsStart, in: query, description: 'With PROCEED and the `position` that was read, ends a start''s wait for the Coordinator', schema: {type: boolean}}
        - {name: sent, in: query, schema: {type: boolean}}
        - {name: credited, in: query, schema: {type: boolean}}
        - $ref: '#/components/parameters/cluster'
        - $ref: '#/components/parameters/nonce'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signedRoute'
        - $ref: '#/components/parameters/signature'
      responses:
        '200': {description: Success, content: {application/json: {schema: {$ref: '#/components/schemas/TimelineStep'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '404': {$ref: '#/components/responses/Refused'}
        '409': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
  /admin/v1/operator:
    get:
      summary: 'The caller''s account and roles'
      description: 'Roles: ADMIN, SUPPORT, RISK, FINANCE, RELAY. Moves value: no.'
      x-roles: [ADMIN, SUPPORT, RISK, FINANCE, RELAY]
      x-scope: local
      x-moves-value: never
      x-action: null
      parameters:
        - $ref: '#/components/parameters/nonce'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signedRoute'
        - $ref: '#/components/parameters/signature'
      responses:
        '200': {description: Success, content: {application/json: {schema: {$ref: '#/components/schemas/Operator'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
  /admin/v1/import:
    get:
      summary: 'What an import needs to know'
      description: 'Roles: ADMIN, SUPPORT, RISK, FINANCE. Moves value: no.'
      x-roles: [ADMIN, SUPPORT, RISK, FINANCE]
      x-scope: cluster
      x-moves-value: never
      x-action: null
      parameters:
        - {name: what, in: query, schema: {type: string, enum: [ROOM, BALANCES, ADDRESSES], default: ROOM}}
        - {name: name, in: query, description: 'For BALANCES: the import''s name; default: all imports', schema: {type: string, maxLength: 16}}
        - {name: from, in: query, description: 'The previous page''s `next`', schema: {type: integer, format: int64, minimum: 0}}
        - $ref: '#/components/parameters/cluster'
        - $ref: '#/components/parameters/nonce'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signedRoute'
        - $ref: '#/components/parameters/signature'
      responses:
        '200': {description: Success, content: {application/json: {schema: {$ref: '#/components/schemas/ImportState'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '409': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
  /admin/v1/import/approval:
    post:
      summary: 'Approve a plan of opening balances. With any threshold for a second operator, two operators must send it'
      description: 'Roles: ADMIN. Moves value: [two operators](../operate/admin.md#two-operators).'
      x-roles: [ADMIN]
      x-scope: custody
      x-moves-value: uncounted
      x-action: APPROVE_IMPORT
      parameters:
        - {name: plan, in: query, required: true, description: 'The [root](../operate/import.md#the-requests) of the batches'' tree', schema: {type: string, pattern: '^[0-9A-Fa-f]{32}$'}}
        - $ref: '#/components/parameters/nonce'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signedRoute'
        - $ref: '#/components/parameters/signature'
      responses:
        '200': {description: Success, content: {application/json: {schema: {$ref: '#/components/schemas/ImportAct'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '409': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
  /admin/v1/import/balances:
    post:
      summary: 'Credit a batch of an approved plan, once for each account and asset. If the engine rejects a row, the others stay'
      description: 'Roles: ADMIN. Moves value: no.'
      x-roles: [ADMIN]
      x-scope: custody
      x-moves-value: never
      x-action: IMPORT_BALANCES
      parameters:
        - {name: name, in: query, required: true, description: 'The import''s name', schema: {type: string, maxLength: 16}}
        - {name: rows, in: query, required: true, description: 'Up to 500 of `accountId,asset,amount`, separated by semicolons', schema: {type: string}}
        - {name: proof, in: query, description: 'The batch''s siblings in the plan''s tree, from the leaf up', schema: {type: string, pattern: '^([0-9A-Fa-f]{32})+$'}}
        - $ref: '#/components/parameters/nonce'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signedRoute'
        - $ref: '#/components/parameters/signature'
      responses:
        '200': {description: Success, content: {application/json: {schema: {$ref: '#/components/schemas/ImportAct'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '404': {$ref: '#/components/responses/Refused'}
        '409': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
  /admin/v1/import/addresses:
    post:
      summary: 'Give accounts their deposit addresses. If the engine rejects a row, the others stay'
      description: 'Roles: ADMIN. Moves value: [two operators](../operate/admin.md#two-operators).'
      x-roles: [ADMIN]
      x-scope: custody
      x-moves-value: uncounted
      x-action: IMPORT_ADDRESSES
      parameters:
        - {name: rows, in: query, required: true, description: 'Up to 500 of `accountId,network,address,tag`, separated by semicolons', schema: {type: string}}
        - $ref: '#/components/parameters/nonce'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signedRoute'
        - $ref: '#/components/parameters/signature'
      responses:
        '200': {description: Success, content: {application/json: {schema: {$ref: '#/components/schemas/ImportAct'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '404': {$ref: '#/components/responses/Refused'}
        '409': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
  /admin/v1/import/cutoffs:
    post:
      summary: 'Refuse these accounts'' deposits up to a time, because their imported balances include them'
      description: 'Roles: ADMIN. Moves value: [two operators](../operate/admin.md#two-operators).'
      x-roles: [ADMIN]
      x-scope: custody
      x-moves-value: uncounted
      x-action: IMPORT_CUTOFFS
      parameters:
        - {name: rows, in: query, required: true, description: 'Up to 500 account ids, separated by semicolons', schema: {type: string}}
        - {name: arrivalSeconds, in: query, required: true, description: 'Unix time, at most a day ahead; replaces an earlier cutoff', schema: {type: integer, format: int64}}
        - $ref: '#/components/parameters/nonce'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signedRoute'
        - $ref: '#/components/parameters/signature'
      responses:
        '200': {description: Success, content: {application/json: {schema: {$ref: '#/components/schemas/ImportAct'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '404': {$ref: '#/components/responses/Refused'}
        '409': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
  # end generated paths
components:
  securitySchemes:
    apiKey: {type: apiKey, in: header, name: X-MBX-APIKEY, description: 'The signed parameter `apiKey` can replace the header'}
    token: {type: http, scheme: bearer, bearerFormat: JWT, description: 'The access token of an operator who requested ADMIN at login. The request needs no signature'}
  parameters:
    cluster:
      name: cluster
      in: query
      description: The cluster that a Coordinator redirects the request to. Any other cluster rejects it with -9024
      schema: {type: string}
    timestamp:
      name: timestamp
      in: query
      required: true
      description: Milliseconds or microseconds since 1970
      schema: {type: integer, format: int64}
    nonce:
      name: nonce
      in: query
      description: Actions with the same account, endpoint and nonce are the same request, however often they are signed
      schema: {type: string, pattern: '^[a-zA-Z0-9-_]{1,64}$'}
    recvWindow:
      name: recvWindow
      in: query
      description: Maximum age of the request in milliseconds. Default 5000, at most 60000
      schema: {type: number, maximum: 60000}
    signedRoute:
      name: signedRoute
      in: query
      description: The request's method and path, such as `POST /admin/v1/deposit`. It binds the signature to this action. New installations require it
      schema: {type: string}
    signature:
      name: signature
      in: query
      required: true
      description: Hexadecimal HMAC-SHA256 of the query string and body, excluding this parameter
      schema: {type: string, pattern: '^[0-9A-Fa-f]{64}$'}
  responses:
    Refused:
      description: Nothing was changed, except after -1007, when the outcome is unknown
      content:
        application/json:
          schema: {$ref: '#/components/schemas/Error'}
  schemas:
    Decimal: {type: string, pattern: '^-?[0-9]{1,20}(\.[0-9]{1,20})?$', examples: ['0.00100000']}
    Estimate: {type: string, description: A positive number that may have an exponent, examples: ['21000000', '5.9e14']}
    Error:
      type: object
      additionalProperties: false
      required: [code, msg]
      properties:
        code: {type: integer}
        msg: {type: string}
    Operator:
      type: object
      additionalProperties: false
      required: [accountId, permissions, cluster]
      properties:
        accountId: {type: integer}
        permissions: {type: array, items: {type: string}}
        cluster: {type: string, description: Empty without a Coordinator.}
    Assets: {type: array, items: {$ref: '#/components/schemas/Asset'}}
    Asset:
      type: object
      additionalProperties: false
      required: [asset, assetId, scale]
      properties:
        asset: {type: string}
        assetId: {type: integer}
        scale: {type: integer}
        formerNames: {type: array, items: {type: string}, description: Oldest first. Only a renamed asset has them}
    AssetPreview:
      description: What would be created
      type: object
      additionalProperties: false
      required: [asset, assetId, scale, exists, ceilings]
      properties:
        asset: {type: string}
        assetId: {type: integer}
        scale: {type: integer}
        exists: {type: boolean}
        ceilings:
          type: object
          additionalProperties: false
          required: [minAmount, maxTotal]
          properties:
            minAmount: {$ref: '#/components/schemas/Decimal'}
            maxTotal: {$ref: '#/components/schemas/Decimal'}
            maxTotalUsd: {type: string, description: Only with usdPrice}
    AssetAct:
      type: object
      additionalProperties: false
      required: [act, position, audit, asset, assetId, scale]
      properties:
        act: {type: string}
        position: {type: integer, description: The position in the command log}
        audit: {type: integer, description: The line number in the audit log}
        asset: {type: string}
        assetId: {type: integer}
        scale: {type: integer}
        formerNames: {type: array, items: {type: string}, description: Oldest first. Only a renamed asset has them}
    SymbolDelistingAct:
      type: object
      additionalProperties: false
      required: [act, position, audit, symbol, symbolId, status]
      properties:
        act: {type: string}
        position: {type: integer, description: The position in the command log}
        audit: {type: integer, description: The line number in the audit log}
        symbol: {type: string}
        symbolId: {type: integer}
        status: {type: string, enum: [TRADING, POST_ONLY, CANCEL_ONLY, HALT, CLOSED, AUCTION]}
        delistTime: {type: integer, description: When a spot market was or will be delisted}
    Symbols: {type: array, items: {$ref: '#/components/schemas/Symbol'}}
    Symbol:
      type: object
      additionalProperties: false
      required: [symbol, symbolId, status, baseAsset, quoteAsset, priceScale, quantityScale, makerFee, takerFee, tickSize, minPrice, maxPrice, stepSize, minQty, maxQty, minNotional, maxNotional, bidMultiplierUp, bidMultiplierDown, askMultiplierUp, askMultiplierDown, maxNumOrders, priceRange, maxNumAlgoOrders, maxNumIcebergOrders, maxNumOrderLists, maxPosition]
      properties:
        symbol: {type: string}
        symbolId: {type: integer}
        status: {type: string, enum: [TRADING, POST_ONLY, CANCEL_ONLY, HALT, CLOSED, AUCTION]}
        delistTime: {type: integer, description: When a spot market was or will be delisted}
        baseAsset: {type: string}
        quoteAsset: {type: string}
        priceScale: {type: integer}
        quantityScale: {type: integer}
        makerFee: {$ref: '#/components/schemas/Decimal'}
        takerFee: {$ref: '#/components/schemas/Decimal'}
        tickSize: {$ref: '#/components/schemas/Decimal'}
        minPrice: {$ref: '#/components/schemas/Decimal'}
        maxPrice: {$ref: '#/components/schemas/Decimal'}
        stepSize: {$ref: '#/components/schemas/Decimal'}
        minQty: {$ref: '#/components/schemas/Decimal'}
        maxQty: {$ref: '#/components/schemas/Decimal'}
        minNotional: {$ref: '#/components/schemas/Decimal'}
        maxNotional: {$ref: '#/components/schemas/Decimal'}
        bidMultiplierUp: {$ref: '#/components/schemas/Decimal'}
        bidMultiplierDown: {$ref: '#/components/schemas/Decimal'}
        askMultiplierUp: {$ref: '#/components/schemas/Decimal'}
        askMultiplierDown: {$ref: '#/components/schemas/Decimal'}
        maxNumOrders: {type: integer}
        priceRange: {$ref: '#/components/schemas/Decimal'}
        maxNumAlgoOrders: {type: integer}
        maxNumIcebergOrders: {type: integer}
        maxNumOrderLists: {type: integer}
        maxPosition: {$ref: '#/components/schemas/Decimal'}
    SymbolPreview:
      description: What would be created
      type: object
      additionalProperties: false
      required: [ceilings, roundsNotional, symbol, symbolId, status, baseAsset, quoteAsset, priceScale, quantityScale, makerFee, takerFee, tickSize, minPrice, maxPrice, stepSize, minQty, maxQty, minNotional, maxNotional, bidMultiplierUp, bidMultiplierDown, askMultiplierUp, askMultiplierDown, maxNumOrders, priceRange, maxNumAlgoOrders, maxNumIcebergOrders, maxNumOrderLists, maxPosition]
      properties:
        symbol: {type: string}
        symbolId: {type: integer}
        status: {type: string, enum: [TRADING, POST_ONLY, CANCEL_ONLY, HALT, CLOSED, AUCTION]}
        baseAsset: {type: string}
        quoteAsset: {type: string}
        priceScale: {type: integer}
        quantityScale: {type: integer}
        makerFee: {$ref: '#/components/schemas/Decimal'}
        takerFee: {$ref: '#/components/schemas/Decimal'}
        tickSize: {$ref: '#/components/schemas/Decimal'}
        minPrice: {$ref: '#/components/schemas/Decimal'}
        maxPrice: {$ref: '#/components/schemas/Decimal'}
        stepSize: {$ref: '#/components/schemas/Decimal'}
        minQty: {$ref: '#/components/schemas/Decimal'}
        maxQty: {$ref: '#/components/schemas/Decimal'}
        minNotional: {$ref: '#/components/schemas/Decimal'}
        maxNotional: {$ref: '#/components/schemas/Decimal'}
        bidMultiplierUp: {$ref: '#/components/schemas/Decimal'}
        bidMultiplierDown: {$ref: '#/components/schemas/Decimal'}
        askMultiplierUp: {$ref: '#/components/schemas/Decimal'}
        askMultiplierDown: {$ref: '#/components/schemas/Decimal'}
        maxNumOrders: {type: integer}
        priceRange: {$ref: '#/components/schemas/Decimal'}
        maxNumAlgoOrders: {type: integer}
        maxNumIcebergOrders: {type: integer}
        maxNumOrderLists: {type: integer}
        maxPosition: {$ref: '#/components/schemas/Decimal'}
        roundsNotional: {type: boolean, description: A fill's notional can have more decimals than the quote asset}
        ceilings:
          type: object
          additionalProperties: false
          required: [minTickSize, minStepSize, maxPrice, maxQty, maxNotional, maxVolume]
          properties:
            minTickSize: {$ref: '#/components/schemas/Decimal'}
            minStepSize: {$ref: '#/components/schemas/Decimal'}
            maxPrice: {$ref: '#/components/schemas/Decimal'}
            maxQty: {$ref: '#/components/schemas/Decimal'}
            maxNotional: {$ref: '#/components/schemas/Decimal'}
            maxVolume: {$ref: '#/components/schemas/Decimal'}
    SymbolAct:
      type: object
      additionalProperties: false
      required: [act, position, audit, symbol, symbolId, status, baseAsset, quoteAsset, priceScale, quantityScale, makerFee, takerFee, tickSize, minPrice, maxPrice, stepSize, minQty, maxQty, minNotional, maxNotional, bidMultiplierUp, bidMultiplierDown, askMultiplierUp, askMultiplierDown, maxNumOrders, priceRange, maxNumAlgoOrders, maxNumIcebergOrders, maxNumOrderLists, maxPosition]
      properties:
        act: {type: string}
        position: {type: integer, description: The position in the command log}
        audit: {type: integer, description: The line number in the audit log}
        symbol: {type: string}
        symbolId: {type: integer}
        status: {type: string, enum: [TRADING, POST_ONLY, CANCEL_ONLY, HALT, CLOSED, AUCTION]}
        delistTime: {type: integer, description: When a spot market was or will be delisted}
        baseAsset: {type: string}
        quoteAsset: {type: string}
        priceScale: {type: integer}
        quantityScale: {type: integer}
        makerFee: {$ref: '#/components/schemas/Decimal'}
        takerFee: {$ref: '#/components/schemas/Decimal'}
        tickSize: {$ref: '#/components/schemas/Decimal'}
        minPrice: {$ref: '#/components/schemas/Decimal'}
        maxPrice: {$ref: '#/components/schemas/Decimal'}
        stepSize: {$ref: '#/components/schemas/Decimal'}
        minQty: {$ref: '#/components/schemas/Decimal'}
        maxQty: {$ref: '#/components/schemas/Decimal'}
        minNotional: {$ref: '#/components/schemas/Decimal'}
        maxNotional: {$ref: '#/components/schemas/Decimal'}
        bidMultiplierUp: {$ref: '#/components/schemas/Decimal'}
        bidMultiplierDown: {$ref: '#/components/schemas/Decimal'}
        askMultiplierUp: {$ref: '#/components/schemas/Decimal'}
        askMultiplierDown: {$ref: '#/components/schemas/Decimal'}
        maxNumOrders: {type: integer}
        priceRange: {$ref: '#/components/schemas/Decimal'}
        maxNumAlgoOrders: {type: integer}
        maxNumIcebergOrders: {type: integer}
        maxNumOrderLists: {type: integer}
        maxPosition: {$ref: '#/components/schemas/Decimal'}
    StatusAct:
      type: object
      additionalProperties: false
      required: [act, status, symbols, audit]
      properties:
        act: {type: string}
        position: {type: integer, description: The position in the command log}
        audit: {type: integer, description: The line number in the audit log}
        status: {type: string, enum: [TRADING, POST_ONLY, CANCEL_ONLY, HALT, CLOSED, AUCTION]}
        symbols: {type: array, items: {type: string}}
    AccountAct:
      type: object
      additionalProperties: false
      required: [act, accountId, status, position, audit]
      properties:
        act: {type: string}
        position: {type: integer, description: The position in the command log}
        audit: {type: integer, description: The line number in the audit log}
        accountId: {type: integer}
        status: {type: string, enum: [ACTIVE, DISABLED, RESTRICTED, UNRESTRICTED]}
        cancelledOrders: {type: integer, description: 'Only if the account was disabled'}
    AccountTermsAct:
      type: object
      additionalProperties: false
      required: [act, accountId, position, audit]
      properties:
        act: {type: string}
        position: {type: integer, description: The position in the command log}
        audit: {type: integer, description: The line number in the audit log}
        accountId: {type: integer}
        futures: {type: boolean}
        standard: {type: boolean}
        makerFee: {$ref: '#/components/schemas/Decimal'}
        takerFee: {$ref: '#/components/schemas/Decimal'}
        tradeGroupId: {type: integer, format: int64}
    FeeTiers: {description: Ordered by tier, type: array, items: {$ref: '#/components/schemas/FeeTier'}}
    FeeTier:
      type: object
      additionalProperties: false
      required: [tier, asset, volume, makerFee, takerFee]
      properties:
        tier: {type: integer}
        asset: {type: string}
        volume: {type: integer, format: int64}
        makerFee: {$ref: '#/components/schemas/Decimal'}
        takerFee: {$ref: '#/components/schemas/Decimal'}
    ContractAct:
      type: object
      additionalProperties: false
      required: [act, symbol, contractType, position, audit]
      properties:
        act: {type: string}
        position: {type: integer, description: The position in the command log}
        audit: {type: integer, description: The line number in the audit log}
        symbol: {type: string}
        contractType: {type: string, enum: [PERPETUAL]}
    DelistingAct:
      type: object
      additionalProperties: false
      required: [act, symbol, position, audit]
      properties:
        act: {type: string}
        position: {type: integer, description: The position in the command log}
        audit: {type: integer, description: The line number in the audit log}
        symbol: {type: string}
    FeeTierAct:
      type: object
      additionalProperties: false
      required: [act, tier, asset, volume, makerFee, takerFee, position, audit]
      properties:
        act: {type: string}
        position: {type: integer, description: The position in the command log}
        audit: {type: integer, description: The line number in the audit log}
        tier: {type: integer}
        asset: {type: string}
        volume: {type: integer, format: int64}
        makerFee: {$ref: '#/components/schemas/Decimal'}
        takerFee: {$ref: '#/components/schemas/Decimal'}
    FundsAct:
      type: object
      additionalProperties: false
      required: [act, accountId, asset, amount, source, number, alreadyApplied, position, audit]
      properties:
        act: {type: string}
        position: {type: integer, description: The position in the command log}
        audit: {type: integer, description: The line number in the audit log}
        accountId: {type: integer}
        asset: {type: string}
        amount: {$ref: '#/components/schemas/Decimal'}
        source: {type: integer}
        number: {type: integer}
        alreadyApplied: {type: boolean}
        free: {$ref: '#/components/schemas/Decimal'}
        locked: {$ref: '#/components/schemas/Decimal'}
    TransferAct:
      description: The transfer is in transit
      type: object
      additionalProperties: false
      required: [act, accountId, asset, amount, to, number, position, audit]
      properties:
        act: {type: string}
        position: {type: integer, description: The position in the command log}
        audit: {type: integer, description: The line number in the audit log}
        accountId: {type: integer}
        asset: {type: string}
        amount: {$ref: '#/components/schemas/Decimal'}
        to: {type: string}
        number: {type: integer, description: Counts the transfers to that cluster}
    TimelineStep:
      type: object
      additionalProperties: false
      required: [act, result, audit]
      properties:
        act: {type: string}
        position: {type: integer, description: The position in the command log}
        audit: {type: integer, description: The line number in the audit log}
        result: {type: integer, description: The units that COLLECT has taken; or above 0 if DISOWN must be repeated}
    Timeline:
      type: object
      additionalProperties: false
      required: [rules, position, timeline, cause, lostAfter, time, moneyWaits, held, awaitsCoordinator, awaitsRevocations, awaitsSecondSite, closedMarkets, lastAction, keyAgeMs, rows, next]
      properties:
        rules: {type: integer}
        position: {type: integer}
        timeline: {type: integer, description: 0 if the log has lost nothing}
        cause: {type: string, enum: [NONE, PROMOTION, RESTORE, RECOVERY, NEW_LOG, COPIED_DATA, POWER_LOSS, LOST_DISKS, WITNESS]}
        lostAfter: {type: integer, description: A log position}
        time: {type: integer, description: When the timeline began}
        moneyWaits: {type: boolean}
        held: {type: boolean}
        awaitsCoordinator: {type: boolean, description: Markets and money wait until it has confirmed a start}
        awaitsRevocations: {type: boolean, description: "The peers have not confirmed the keys since a start, so those may be on hold"}
        awaitsSecondSite: {type: boolean}
        closedMarkets: {type: integer}
        lastAction: {type: integer, description: The last action of the Coordinator's queue that this log has}
        keyAgeMs: {type: integer, description: The time since the leader's keys last agreed with the Auth service}
        next: {type: string, description: 0 on the last page}
        rows:
          type: array
          description: See TimelineFact in src/protocol/timeline/timeline.h. Zeros are left out
          items:
            type: object
            additionalProperties: false
            required: [kind]
            properties:
              kind: {type: string, enum: [PAIR, ASSET, SYMBOL, OPEN, REFUSED, CROSSING, HORIZON, SHORTFALL, PAYOUT, WITHDRAWAL, RECEIPT]}
              name: {type: string}
              state: {type: integer}
              peer: {type: integer}
              number: {type: integer}
              detail: {type: integer}
              accountId: {type: integer}
              units: {type: integer}
              assetId: {type: integer}
              symbolId: {type: integer}
    TransferResults:
      description: The results from the log. For shortfalls, a result for each one, in order
      type: object
      additionalProperties: false
      required: [act, results, audit]
      properties:
        act: {type: string}
        position: {type: integer, description: The position in the command log}
        audit: {type: integer, description: The line number in the audit log}
        results:
          type: array
          items:
            type: object
            additionalProperties: false
            required: [number, next, state]
            properties:
              number: {type: integer}
              next: {type: integer, description: The number that the target expects next; on the source a tag of the timeline}
              units: {type: integer, format: int64, description: The amount that was SENT}
              inTransit: {type: boolean, description: 'Nothing was sent, but funds of the wallet were on their way during the search'}
              state: {type: string, enum: [SENT, CREDITED, REFUSED, FINISHED, RETURNED, NOT_OPEN, NOT_NEXT, SETTLED, CONFLICT, REPEATED]}
    Shortfalls:
      description: Up to 150 shortfalls, each handed out once; none if the request reports results
      type: object
      additionalProperties: false
      required: [act, audit, shortfalls]
      properties:
        act: {type: string}
        audit: {type: integer, description: The line number in the audit log}
        shortfalls:
          type: array
          items:
            type: object
            additionalProperties: false
            required: [id, accountId, assetId, units, splits]
            properties:
              id: {type: integer, format: int64}
              accountId: {type: integer, format: int64}
              assetId: {type: integer}
              units: {type: integer, format: int64}
              splits: {type: boolean, description: The source adds half of the free balance that would remain}
    Transfers:
      type: object
      additionalProperties: false
      required: [clusters, transfers, more]
      properties:
        hasShortfalls: {type: boolean, description: Orders wait for funds that no Coordinator is fetching yet}
        more: {type: boolean, description: More rows are available}
        clusters:
          type: array
          items:
            type: object
            additionalProperties: false
            required: [cluster, lastSent, settledSent, lastReceived, settledReceived, open, refused]
            properties:
              cluster: {type: string}
              lastSent: {type: integer}
              settledSent: {type: integer, description: All transfers to that cluster up to this number are finished}
              lastReceived: {type: integer}
              settledReceived: {type: integer}
              open: {type: integer}
              refused: {type: integer}
        transfers:
          type: array
          items:
            type: object
            additionalProperties: false
            required: [cluster, number, accountId, assetId, asset, scale, units, accountIsDisabled, wasRefused, time]
            properties:
              cluster: {type: string}
              number: {type: integer}
              accountId: {type: integer}
              assetId: {type: integer}
              asset: {type: string}
              scale: {type: integer}
              units: {type: integer, description: The amount in units of 10^-scale}
              accountIsDisabled: {type: boolean}
              wasRefused: {type: boolean}
              time: {type: integer, description: In milliseconds}
    MoveAnswer:
      description: The symbol's migration state, according to the log
      type: object
      additionalProperties: false
      required: [act, role, move, hash, parts, copied, copier, reason, cluster, audit]
      properties:
        act: {type: string}
        role: {type: string, description: 'Empty if this is a repeat of an earlier request'}
        move: {type: integer, description: The number of the last migration}
        hash: {type: integer}
        parts: {type: integer}
        copied: {type: integer, description: 'COMING: the source''s state up to this position of its log has arrived'}
        copier: {type: integer, description: 'COMING: the current copier'}
        reason: {type: string, description: Why a part was rejected}
        cluster: {type: string, description: The other cluster}
        position: {type: integer, description: The position in the command log}
        audit: {type: integer, description: The line number in the audit log}
    MoveRows:
      description: The symbol's migration state, according to the log
      type: object
      additionalProperties: false
      required: [role, move, hash, parts, copied, copier, reason, cluster, position, rows, after, place, more, process]
      properties:
        role: {type: string, enum: ['', OPEN, FROZEN, COMING, AWAY, LEAVING]}
        move: {type: integer}
        hash: {type: integer}
        parts: {type: integer}
        copied: {type: integer}
        copier: {type: integer}
        reason: {type: string}
        cluster: {type: string}
        position: {type: integer, description: 'The log position of this state. HISTORY: the rows so far include everything before this position'}
        rows: {type: array, items: {type: string, description: 160 bytes as hexadecimal text}}
        after: {type: integer, description: The cursor for the next rows}
        place: {type: string, description: The cursor for the next history rows}
        more: {type: boolean, description: More rows are available}
        process: {type: integer, description: '`after` is valid only within this process'}
        takesPacked: {type: boolean, description: The node imports packed rows}
    Account:
      type: object
      additionalProperties: false
      required: [accountId, status, openOrders, moreOpenOrders, feeTier, volume, tradeGroupId, balances]
      properties:
        accountId: {type: integer}
        status: {type: string, enum: [ACTIVE, DISABLED]}
        openOrders: {type: integer, description: 'Counted up to 1,000; moreOpenOrders flags the rest'}
        moreOpenOrders: {type: boolean}
        feeTier: {type: integer, description: '0: none'}
        volume: {type: integer, format: int64, description: The volume traded in the 30 days before today, in whole units}
        makerFee: {$ref: '#/components/schemas/Decimal'}
        takerFee: {$ref: '#/components/schemas/Decimal'}
        futuresMakerFee: {$ref: '#/components/schemas/Decimal'}
        futuresTakerFee: {$ref: '#/components/schemas/Decimal'}
        tradeGroupId: {type: integer, format: int64, description: '0: none'}
        balances: {type: array, items: {$ref: '#/components/schemas/Balance'}}
    Balance:
      type: object
      additionalProperties: false
      required: [asset, free, locked]
      properties:
        asset: {type: string}
        free: {$ref: '#/components/schemas/Decimal'}
        locked: {$ref: '#/components/schemas/Decimal'}
    AuditLines: {type: array, items: {$ref: '#/components/schemas/AuditLine'}}
    AuditLine:
      type: object
      additionalProperties: false
      required: [number, time, kind, hash]
      properties:
        number: {type: integer}
        time: {type: string}
        kind: {type: string, enum: [INTENT, DONE, REFUSED, UNKNOWN, ATTEMPT]}
        by: {type: string, enum: [HTTP, SBE]}
        apiKey: {type: string}
        account: {type: integer}
        peer: {type: string}
        act: {type: string}
        parameters: {type: object, description: 'The parameters as sent', additionalProperties: {type: string}}
        intent: {type: integer}
        position: {type: integer}
        alreadyApplied: {type: boolean}
        code: {type: integer}
        reason: {type: string}
        notWritten: {type: integer}
        hash: {type: string}
    CustodyTermsList: {type: array, items: {$ref: '#/components/schemas/CustodyTerms'}}
    CustodyTerms:
      type: object
      additionalProperties: false
      required: [asset, network, minWithdrawal, withdrawalFee, dailyLimit, approvalAbove, secondApprovalAbove, dailyCount, addressDelaySeconds, withdrawEnable, withdrawalStep, depositEnable, minDeposit, memoRequired, addressRegex, memoRegex, unusedAddresses]
      properties:
        asset: {type: string}
        network: {type: string}
        minWithdrawal: {$ref: '#/components/schemas/Decimal'}
        withdrawalFee: {$ref: '#/components/schemas/Decimal'}
        dailyLimit: {$ref: '#/components/schemas/Decimal'}
        approvalAbove: {$ref: '#/components/schemas/Decimal'}
        secondApprovalAbove: {$ref: '#/components/schemas/Decimal'}
        dailyCount: {type: integer, format: int64}
        addressDelaySeconds: {type: integer, format: int64}
        withdrawEnable: {type: boolean}
        withdrawalStep: {$ref: '#/components/schemas/Decimal'}
        depositEnable: {type: boolean}
        minDeposit: {$ref: '#/components/schemas/Decimal'}
        memoRequired: {type: boolean}
        addressRegex: {type: string}
        memoRegex: {type: string}
        unusedAddresses: {type: integer, format: int64, description: 'In the network''s pool'}
    CustodyTermsAct:
      type: object
      additionalProperties: false
      required: [act, position, audit, asset, network, minWithdrawal, withdrawalFee, dailyLimit, approvalAbove, secondApprovalAbove, dailyCount, addressDelaySeconds, withdrawEnable, withdrawalStep, depositEnable, minDeposit, memoRequired, addressRegex, memoRegex]
      properties:
        act: {type: string}
        position: {type: integer, format: int64}
        audit: {type: integer, format: int64}
        asset: {type: string}
        network: {type: string}
        minWithdrawal: {$ref: '#/components/schemas/Decimal'}
        withdrawalFee: {$ref: '#/components/schemas/Decimal'}
        dailyLimit: {$ref: '#/components/schemas/Decimal'}
        approvalAbove: {$ref: '#/components/schemas/Decimal'}
        secondApprovalAbove: {$ref: '#/components/schemas/Decimal'}
        dailyCount: {type: integer, format: int64}
        addressDelaySeconds: {type: integer, format: int64}
        withdrawEnable: {type: boolean}
        withdrawalStep: {$ref: '#/components/schemas/Decimal'}
        depositEnable: {type: boolean}
        minDeposit: {$ref: '#/components/schemas/Decimal'}
        memoRequired: {type: boolean}
        addressRegex: {type: string}
        memoRegex: {type: string}
        dueDeposits: {type: integer, description: 'Held deposits that a repeat of the request will credit. Absent: none'}
    AddressAct:
      type: object
      additionalProperties: false
      required: [act, position, audit, network, address, addressTag]
      properties:
        act: {type: string}
        position: {type: integer, format: int64}
        audit: {type: integer, format: int64}
        accountId: {type: integer, format: int64}
        network: {type: string}
        address: {type: string}
        addressTag: {type: string}
    PaymentAct:
      type: object
      additionalProperties: false
      required: [act, position, audit, id, state, alreadyApplied]
      properties:
        act: {type: string}
        position: {type: integer, format: int64}
        audit: {type: integer, format: int64}
        id: {type: integer, format: int64}
        state: {type: string, enum: [HELD, APPROVED, CLAIMED, CONFIRMED, REJECTED, RELEASED, REVERSED]}
        alreadyApplied: {type: boolean}
        accountId: {type: integer, format: int64, description: The account that a deposit has credited}
        dust: {$ref: '#/components/schemas/ExactDecimal', description: 'The part of a deposit below the smallest unit'}
        shortfall: {$ref: '#/components/schemas/Decimal', description: 'What the account of a reversed deposit still owes in the asset'}
    ExactDecimal: {type: string, pattern: '^-?[0-9]{1,20}(\.[0-9]{1,26})?$', examples: ['0.123456789012345678']}
    UncreditedFunds:
      type: object
      additionalProperties: false
      required: [assets, shortfalls, deposits]
      properties:
        assets: {type: array, items: {$ref: '#/components/schemas/UncreditedAsset'}}
        shortfalls: {type: array, items: {$ref: '#/components/schemas/DepositShortfall'}}
        deposits: {type: array, items: {$ref: '#/components/schemas/HeldDeposit'}}
        next: {type: integer, format: int64, description: 'Absent on the last page'}
    UncreditedAsset:
      type: object
      additionalProperties: false
      required: [asset, held, dust, shortfall]
      properties:
        asset: {type: string}
        held: {$ref: '#/components/schemas/Decimal'}
        dust: {$ref: '#/components/schemas/ExactDecimal'}
        shortfall: {$ref: '#/components/schemas/Decimal'}
    DepositShortfall:
      type: object
      additionalProperties: false
      required: [accountId, asset, amount, frozen, restricted, otherAccounts]
      properties:
        accountId: {type: integer, format: int64}
        asset: {type: string}
        amount: {$ref: '#/components/schemas/Decimal'}
        frozen: {type: boolean, description: 'Whether the account is disabled on this cluster'}
        restricted: {type: boolean, description: 'The same under rules 10, where the other clusters restrict the customer instead of freezing them'}
        otherAccounts:
          type: array
          description: 'Of the same customer'
          items: {type: object, additionalProperties: false, required: [accountId], properties: {accountId: {type: integer, format: int64}}}
    HeldDeposit:
      type: object
      additionalProperties: false
      required: [id, externalId, accountId, asset, network, address, addressTag, amount, time]
      properties:
        id: {type: integer, format: int64}
        externalId: {type: string}
        accountId: {type: integer, format: int64}
        asset: {type: string}
        network: {type: string}
        address: {type: string}
        addressTag: {type: string}
        amount: {$ref: '#/components/schemas/Decimal'}
        time: {type: integer, format: int64}
    Withdrawals:
      type: object
      additionalProperties: false
      required: [withdrawals]
      properties:
        withdrawals: {type: array, items: {$ref: '#/components/schemas/Withdrawal'}}
        next: {type: integer, format: int64, description: 'Absent on the last page. Earlier pages can be empty'}
    Withdrawal:
      type: object
      additionalProperties: false
      required: [id, accountId, asset, network, address, addressTag, amount, fee, state, approvalsMissing, claimant, time]
      properties:
        id: {type: integer, format: int64}
        accountId: {type: integer, format: int64}
        asset: {type: string}
        network: {type: string}
        address: {type: string}
        addressTag: {type: string}
        amount: {$ref: '#/components/schemas/Decimal', description: 'The amount to pay, excluding the fee'}
        fee: {$ref: '#/components/schemas/Decimal'}
        state: {type: string, enum: [HELD, APPROVED, CLAIMED]}
        approvalsMissing: {type: integer, format: int64}
        claimant: {type: integer, format: int64, description: '0: not claimed'}
        time: {type: integer, format: int64}
    AccountList:
      type: object
      additionalProperties: false
      required: [accounts]
      properties:
        next: {type: integer, description: Absent on the last page. Any page can be empty.}
        accounts:
          type: array
          items:
            type: object
            additionalProperties: false
            required: [accountId, status, balances]
            properties:
              accountId: {type: integer}
              status: {type: string, enum: [ACTIVE, DISABLED]}
              balances:
                type: array
                items:
                  type: object
                  additionalProperties: false
                  required: [asset, free, locked]
                  properties:
                    asset: {type: string}
                    free: {$ref: '#/components/schemas/Decimal'}
                    locked: {type: string, description: Includes the futures wallet.}
    RiskReport:
      type: object
      additionalProperties: false
      required: [accounts, contracts]
      properties:
        accounts:
          type: array
          description: Each account's weakest margin group, highest margin ratio first.
          items:
            type: object
            additionalProperties: false
            required: [accountId, marginType, marginBalance, maintMargin, marginRatio, notional]
            properties:
              accountId: {type: integer}
              symbol: {type: string, description: Only for an isolated position.}
              marginType: {type: string, enum: [cross, isolated]}
              marginBalance: {type: string}
              maintMargin: {type: string}
              marginRatio: {type: string, description: Maintenance margin over margin balance. Liquidation begins at 1.}
              notional: {type: string}
        contracts:
          type: array
          items:
            type: object
            additionalProperties: false
            required: [symbol, openInterest, markPrice]
            properties:
              symbol: {type: string}
              openInterest: {type: string}
              markPrice: {type: string}
    HouseFunds:
      type: object
      additionalProperties: false
      required: [funds]
      properties:
        funds: {type: array, items: {$ref: '#/components/schemas/HouseFund'}}
    HouseFund:
      type: object
      additionalProperties: false
      required: [book, asset, balance, collectable]
      properties:
        book: {type: string, enum: [SPOT_FEES, FUTURES_FEES, INSURANCE]}
        asset: {type: string}
        symbol: {type: string}
        balance: {$ref: '#/components/schemas/Decimal'}
        collectable: {$ref: '#/components/schemas/Decimal'}
    CollectionAct:
      type: object
      additionalProperties: false
      required: [act, position, audit, book, asset, amount, accountId]
      properties:
        act: {type: string}
        position: {type: integer, format: int64}
        audit: {type: integer, format: int64}
        book: {type: string, enum: [SPOT_FEES, FUTURES_FEES, INSURANCE]}
        asset: {type: string}
        amount: {$ref: '#/components/schemas/Decimal'}
        accountId: {type: integer, format: int64}
    ImportAct:
      type: object
      additionalProperties: false
      required: [act, position, audit]
      properties:
        act: {type: string}
        position: {type: integer, format: int64}
        audit: {type: integer, format: int64}
        plan: {type: string}
        rows: {type: integer}
    Terms:
      type: object
      additionalProperties: false
      required: [terms, limits, marketMakers]
      properties:
        revision: {type: integer, format: int64, description: Only on the first page}
        lastAction: {type: integer, format: int64, description: The mark of the last queued action that the cluster has executed; only on the first page}
        terms: {type: string, description: 'Separated by semicolons; each is kind,subject,changedNs,amount,makerFeePpm,takerFeePpm,asset'}
        limits:
          type: array
          items: {type: object, additionalProperties: false, properties: {name: {type: string}, value: {type: integer, format: int64}}}
        marketMakers:
          type: array
          items: {type: object, additionalProperties: false, properties: {accountId: {type: integer, format: int64}, factor: {type: integer}}}
        next: {type: integer, format: int64}
    ImportState:
      type: object
      additionalProperties: false
      description: For ROOM, the numbers are the free rows of the pools and tables
      properties:
        rules: {type: integer}
        accounts: {type: integer}
        receipts: {type: integer}
        assets: {type: integer}
        symbols: {type: integer}
        addressRows: {type: integer}
        deposits:
          type: array
          description: What can still be credited below each asset's ceiling
          items:
            type: object
            additionalProperties: false
            required: [asset, amount]
            properties:
              asset: {type: string}
              amount: {$ref: '#/components/schemas/Decimal'}
        balances:
          type: array
          items:
            type: object
            additionalProperties: false
            required: [accountId, asset, amount]
            properties:
              accountId: {type: integer, format: int64}
              asset: {type: string}
              amount: {$ref: '#/components/schemas/Decimal'}
        addresses:
          type: array
          items:
            type: object
            additionalProperties: false
            required: [accountId, network, address, addressTag]
            properties:
              accountId: {type: integer, format: int64, description: 0 for an unused address}
              network: {type: string}
              address: {type: string}
              addressTag: {type: string}
        next: {type: integer, format: int64, description: Absent on the last page. An earlier page can be empty}
    AccountOverview:
      type: object
      additionalProperties: false
      required: [accountId, status, openOrders, moreOpenOrders, feeTier, volume, tradeGroupId, balances, orders, futuresWallet, positions]
      properties:
        accountId: {type: integer, format: int64}
        status: {type: string, enum: [ACTIVE, DISABLED]}
        openOrders: {type: integer, format: int64}
        moreOpenOrders: {type: boolean}
        feeTier: {type: integer, format: int64}
        volume: {type: integer, format: int64}
        makerFee: {$ref: '#/components/schemas/Decimal'}
        takerFee: {$ref: '#/components/schemas/Decimal'}
        futuresMakerFee: {$ref: '#/components/schemas/Decimal'}
        futuresTakerFee: {$ref: '#/components/schemas/Decimal'}
        tradeGroupId: {type: integer, format: int64}
        balances: {type: array, items: {$ref: '#/components/schemas/Balance'}}
        orders: {type: array, items: {$ref: '#/components/schemas/OpenOrder'}}
        futuresWallet: {$ref: '#/components/schemas/Decimal'}
        positions: {type: array, items: {$ref: '#/components/schemas/Position'}}
    OpenOrder:
      type: object
      additionalProperties: false
      required: [symbol, orderId, side, type, price, stopPrice, origQty, executedQty, time]
      properties:
        symbol: {type: string}
        orderId: {type: integer, format: int64}
        side: {type: string, enum: [BUY, SELL]}
        type: {type: string}
        price: {$ref: '#/components/schemas/Decimal'}
        stopPrice: {$ref: '#/components/schemas/Decimal'}
        origQty: {$ref: '#/components/schemas/Decimal'}
        executedQty: {$ref: '#/components/schemas/Decimal'}
        time: {type: integer, format: int64}
    Position:
      type: object
      additionalProperties: false
      required: [symbol, positionSide, positionAmt, entryPrice, markPrice, unrealizedProfit, isolatedMargin, liquidationPrice, leverage]
      properties:
        symbol: {type: string}
        positionSide: {type: string, enum: [BOTH, LONG, SHORT]}
        positionAmt: {$ref: '#/components/schemas/Decimal'}
        entryPrice: {$ref: '#/components/schemas/Decimal'}
        markPrice: {$ref: '#/components/schemas/Decimal'}
        unrealizedProfit: {$ref: '#/components/schemas/Decimal'}
        isolatedMargin: {$ref: '#/components/schemas/Decimal'}
        liquidationPrice: {$ref: '#/components/schemas/Decimal'}
        leverage: {type: integer, format: int64}
    CancelOrdersAct:
      type: object
      additionalProperties: false
      required: [act, position, audit, accountId, cancelledOrders]
      properties:
        act: {type: string}
        position: {type: integer, format: int64}
        audit: {type: integer, format: int64}
        accountId: {type: integer, format: int64}
        cancelledOrders: {type: integer, format: int64}
    ClosePositionsAct:
      type: object
      additionalProperties: false
      required: [act, position, audit, accountId, remainingPositions]
      properties:
        act: {type: string}
        position: {type: integer, format: int64}
        audit: {type: integer, format: int64}
        accountId: {type: integer, format: int64}
        remainingPositions: {type: integer, format: int64, description: 'Positions that are still open: repeat the request'}
    TrialBalance:
      type: object
      additionalProperties: false
      required: [cluster, complete, rows]
      properties:
        cluster: {type: string}
        complete: {type: boolean}
        rows: {type: array, items: {$ref: '#/components/schemas/TrialBalanceRow'}}
    TrialBalanceRow:
      type: object
      additionalProperties: false
      required: [asset, book, opening, debits, credits, closing]
      properties:
        asset: {type: string}
        book: {$ref: '#/components/schemas/LedgerBook'}
        opening: {$ref: '#/components/schemas/Decimal'}
        debits: {$ref: '#/components/schemas/Decimal'}
        credits: {$ref: '#/components/schemas/Decimal'}
        closing: {$ref: '#/components/schemas/Decimal'}
    Statement:
      type: object
      additionalProperties: false
      required: [cluster, complete, position, rows]
      properties:
        cluster: {type: string}
        complete: {type: boolean, description: 'False if this node''s history has missed log entries'}
        position: {type: integer, format: int64}
        rows: {type: array, items: {$ref: '#/components/schemas/LedgerRow'}}
        next: {type: string, description: 'Absent on the last page'}
    LedgerRow:
      type: object
      additionalProperties: false
      required: [time, position, index, accountId, book, asset, amount, reason, counterBook, counterAccountId, symbol, reference, note]
      properties:
        time: {type: integer, format: int64}
        position: {type: integer, format: int64}
        index: {type: integer, format: int64}
        accountId: {type: integer, format: int64}
        book: {$ref: '#/components/schemas/LedgerBook'}
        asset: {type: string}
        amount: {$ref: '#/components/schemas/Decimal'}
        balance: {$ref: '#/components/schemas/Decimal'}
        reason: {type: string, description: 'docs/operate/ledger.md lists the reasons'}
        counterBook: {$ref: '#/components/schemas/LedgerBook'}
        counterAccountId: {type: integer, format: int64}
        symbol: {type: string}
        reference: {type: integer, format: int64}
        note: {type: string}
    LedgerBook: {type: string, enum: [SPOT, FUTURES, INSURANCE, CUSTODY, WITHDRAWALS, SPOT_FEES, FUTURES_FEES, CLEARING, SETTLEMENT, IN_TRANSIT, CLUSTERS]}
