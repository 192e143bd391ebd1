# The operators' API; docs/admin.md is for people. Tests compare this file with src/gateway/admin/actions/admin_endpoint.cc and with a running exchange.
openapi: 3.1.0
info:
  title: Lockstep, for operators
  version: 0.1.0
  description: >-
    Requests are signed as for Binance's spot API: HMAC-SHA256 over the raw query string and body. The key needs the permission
    ADMIN. The same bytes are the same request.
servers:
  - url: http://127.0.0.1:8080
security:
  - apiKey: []
  - token: []
paths:
  /admin/v1/asset:
    post:
      summary: Define an asset
      parameters:
        - name: asset
          in: query
          required: true
          schema: {type: string}
        - name: scale
          in: query
          required: true
          description: 'Decimals, 0 to 8'
          schema: {type: integer, format: int64, minimum: 0}
        - name: assetId
          in: query
          schema: {type: integer, format: int64, minimum: 0}
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signature'
      responses:
        '200':
          description: Done
          content:
            application/json:
              schema: {$ref: '#/components/schemas/AssetAct'}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '409': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
  /admin/v1/symbol:
    post:
      summary: Open a market
      parameters:
        - name: symbol
          in: query
          required: true
          schema: {type: string}
        - name: baseAsset
          in: query
          required: true
          schema: {type: string}
        - name: quoteAsset
          in: query
          required: true
          schema: {type: string}
        - name: priceScale
          in: query
          required: true
          schema: {type: integer, format: int64, minimum: 0}
        - name: quantityScale
          in: query
          required: true
          schema: {type: integer, format: int64, minimum: 0}
        - name: status
          in: query
          schema: {type: string, enum: [TRADING, POST_ONLY, CANCEL_ONLY, HALT, CLOSED, AUCTION]}
        - name: symbolId
          in: query
          schema: {type: integer, format: int64, minimum: 0}
        - name: tickSize
          in: query
          description: Prices are multiples of this. 0 switches a filter off
          schema: {$ref: '#/components/schemas/Decimal'}
        - name: minPrice
          in: query
          schema: {$ref: '#/components/schemas/Decimal'}
        - name: maxPrice
          in: query
          schema: {$ref: '#/components/schemas/Decimal'}
        - name: stepSize
          in: query
          description: Quantities are multiples of this
          schema: {$ref: '#/components/schemas/Decimal'}
        - name: minQty
          in: query
          schema: {$ref: '#/components/schemas/Decimal'}
        - name: maxQty
          in: query
          schema: {$ref: '#/components/schemas/Decimal'}
        - name: minNotional
          in: query
          description: 'Price times quantity'
          schema: {$ref: '#/components/schemas/Decimal'}
        - name: maxNotional
          in: query
          schema: {$ref: '#/components/schemas/Decimal'}
        - name: bidMultiplierUp
          in: query
          description: Factor of the last price
          schema: {$ref: '#/components/schemas/Decimal'}
        - name: bidMultiplierDown
          in: query
          schema: {$ref: '#/components/schemas/Decimal'}
        - name: askMultiplierUp
          in: query
          schema: {$ref: '#/components/schemas/Decimal'}
        - name: askMultiplierDown
          in: query
          schema: {$ref: '#/components/schemas/Decimal'}
        - name: maxNumOrders
          in: query
          description: How many open orders one account may have
          schema: {type: integer, format: int64, minimum: 0}
        - name: maxNumAlgoOrders
          in: query
          description: How many open orders with a trigger one account may have
          schema: {type: integer, format: int64, minimum: 0}
        - name: maxNumIcebergOrders
          in: query
          description: How many open icebergs one account may have
          schema: {type: integer, format: int64, minimum: 0}
        - name: maxNumOrderLists
          in: query
          description: How many open order lists one account may have
          schema: {type: integer, format: int64, minimum: 0}
        - name: maxPosition
          in: query
          description: How much of the base asset one account may have, with its open purchases
          schema: {$ref: '#/components/schemas/Decimal'}
        - name: priceRange
          in: query
          description: How far one order may move the price, as a part of it. Beyond that an auction begins
          schema: {$ref: '#/components/schemas/Decimal'}
        - name: makerFee
          in: query
          description: Part of the traded amount. A negative fee is a rebate
          schema: {$ref: '#/components/schemas/Decimal'}
        - name: takerFee
          in: query
          schema: {$ref: '#/components/schemas/Decimal'}
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signature'
      responses:
        '200':
          description: Done
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SymbolAct'}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '404': {$ref: '#/components/responses/Refused'}
        '409': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
  /admin/v1/symbol/status:
    put:
      summary: Set the state of one market or of all
      parameters:
        - name: symbol
          in: query
          schema: {type: string}
        - name: all
          in: query
          description: 'Instead of symbol: all markets that are not CLOSED'
          schema: {type: boolean}
        - name: from
          in: query
          description: 'Together with all: only markets in this state'
          schema: {type: string, enum: [TRADING, POST_ONLY, CANCEL_ONLY, HALT, CLOSED, AUCTION]}
        - name: status
          in: query
          required: true
          schema: {type: string, enum: [TRADING, POST_ONLY, CANCEL_ONLY, HALT, CLOSED, AUCTION]}
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signature'
      responses:
        '200':
          description: Done
          content:
            application/json:
              schema: {$ref: '#/components/schemas/StatusAct'}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
  /admin/v1/symbol/filters:
    put:
      summary: Change filters. Other filters and the fees stay as they are
      parameters:
        - name: symbol
          in: query
          required: true
          schema: {type: string}
        - name: tickSize
          in: query
          description: Prices are multiples of this. 0 switches a filter off
          schema: {$ref: '#/components/schemas/Decimal'}
        - name: minPrice
          in: query
          schema: {$ref: '#/components/schemas/Decimal'}
        - name: maxPrice
          in: query
          schema: {$ref: '#/components/schemas/Decimal'}
        - name: stepSize
          in: query
          description: Quantities are multiples of this
          schema: {$ref: '#/components/schemas/Decimal'}
        - name: minQty
          in: query
          schema: {$ref: '#/components/schemas/Decimal'}
        - name: maxQty
          in: query
          schema: {$ref: '#/components/schemas/Decimal'}
        - name: minNotional
          in: query
          description: 'Price times quantity'
          schema: {$ref: '#/components/schemas/Decimal'}
        - name: maxNotional
          in: query
          schema: {$ref: '#/components/schemas/Decimal'}
        - name: bidMultiplierUp
          in: query
          description: Factor of the last price
          schema: {$ref: '#/components/schemas/Decimal'}
        - name: bidMultiplierDown
          in: query
          schema: {$ref: '#/components/schemas/Decimal'}
        - name: askMultiplierUp
          in: query
          schema: {$ref: '#/components/schemas/Decimal'}
        - name: askMultiplierDown
          in: query
          schema: {$ref: '#/components/schemas/Decimal'}
        - name: maxNumOrders
          in: query
          description: How many open orders one account may have
          schema: {type: integer, format: int64, minimum: 0}
        - name: maxNumAlgoOrders
          in: query
          description: How many open orders with a trigger one account may have
          schema: {type: integer, format: int64, minimum: 0}
        - name: maxNumIcebergOrders
          in: query
          description: How many open icebergs one account may have
          schema: {type: integer, format: int64, minimum: 0}
        - name: maxNumOrderLists
          in: query
          description: How many open order lists one account may have
          schema: {type: integer, format: int64, minimum: 0}
        - name: maxPosition
          in: query
          description: How much of the base asset one account may have, with its open purchases
          schema: {$ref: '#/components/schemas/Decimal'}
        - name: priceRange
          in: query
          description: How far one order may move the price, as a part of it. Beyond that an auction begins
          schema: {$ref: '#/components/schemas/Decimal'}
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signature'
      responses:
        '200':
          description: Done
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SymbolAct'}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '409': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
  /admin/v1/symbol/fees:
    put:
      summary: Change fees. The filters stay as they are
      parameters:
        - name: symbol
          in: query
          required: true
          schema: {type: string}
        - name: makerFee
          in: query
          description: Part of the traded amount. A negative fee is a rebate
          schema: {$ref: '#/components/schemas/Decimal'}
        - name: takerFee
          in: query
          schema: {$ref: '#/components/schemas/Decimal'}
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signature'
      responses:
        '200':
          description: Done
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SymbolAct'}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '409': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
  /admin/v1/account:
    post:
      summary: Open an account
      parameters:
        - name: accountId
          in: query
          required: true
          schema: {type: integer, format: int64, minimum: 0}
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signature'
      responses:
        '200':
          description: Done
          content:
            application/json:
              schema: {$ref: '#/components/schemas/AccountAct'}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '409': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
    get:
      summary: State, open orders and balances of any account
      parameters:
        - name: accountId
          in: query
          required: true
          schema: {type: integer, format: int64, minimum: 0}
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signature'
      responses:
        '200':
          description: The present state
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Account'}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '404': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
  /admin/v1/account/status:
    put:
      summary: Disable an account and cancel its orders, or enable it
      parameters:
        - name: accountId
          in: query
          required: true
          schema: {type: integer, format: int64, minimum: 0}
        - name: status
          in: query
          required: true
          schema: {type: string, enum: [ACTIVE, DISABLED]}
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signature'
      responses:
        '200':
          description: Done
          content:
            application/json:
              schema: {$ref: '#/components/schemas/AccountAct'}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '404': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
  /admin/v1/account/fees:
    put:
      summary: Give an account fees of its own, or let it pay what others pay
      parameters:
        - name: accountId
          in: query
          required: true
          schema: {type: integer, format: int64, minimum: 0}
        - name: makerFee
          in: query
          description: Part of the traded amount. Required without standard
          schema: {$ref: '#/components/schemas/Decimal'}
        - name: takerFee
          in: query
          schema: {$ref: '#/components/schemas/Decimal'}
        - name: standard
          in: query
          schema: {type: boolean, default: false}
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signature'
      responses:
        '200':
          description: Done
          content:
            application/json:
              schema: {$ref: '#/components/schemas/AccountTermsAct'}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '404': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
  /admin/v1/account/group:
    put:
      summary: Put an account into a trade group, whose accounts are one for self-trade prevention
      parameters:
        - name: accountId
          in: query
          required: true
          schema: {type: integer, format: int64, minimum: 0}
        - name: tradeGroupId
          in: query
          description: '0: no group'
          required: true
          schema: {type: integer, format: int64, minimum: 0, maximum: 4294967295}
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signature'
      responses:
        '200':
          description: Done
          content:
            application/json:
              schema: {$ref: '#/components/schemas/AccountTermsAct'}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '404': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
  /admin/v1/contract:
    put:
      summary: Make a symbol without orders a perpetual contract, or give a contract new terms
      parameters:
        - name: symbol
          in: query
          description: With its ending, as BTCUSDT.P
          required: true
          schema: {type: string}
        - name: feeds
          in: query
          description: 'Accounts that post prices, with their weights; `own` marks this exchange''s spot market: 1001:1,1002:1,1003:1:own'
          required: true
          schema: {type: string}
        - name: tiers
          in: query
          description: 'From this notional on, the highest leverage and the maintenance margin: 0:125:0.004,50000:100:0.005'
          schema: {type: string}
        - name: fundAccountId
          in: query
          description: Of a new account. Required for a new contract, and refused for others
          schema: {type: integer, format: int64, minimum: 1}
        - name: firstMark
          in: query
          description: Required for a new contract, and refused for others
          schema: {$ref: '#/components/schemas/Decimal'}
        - name: fundingHours
          in: query
          schema: {type: integer, minimum: 1, maximum: 24, default: 8}
        - name: fundingInterest
          in: query
          schema: {$ref: '#/components/schemas/Decimal'}
        - name: fundingCap
          in: query
          schema: {$ref: '#/components/schemas/Decimal'}
        - name: liquidationFee
          in: query
          schema: {$ref: '#/components/schemas/Decimal'}
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signature'
      responses:
        '200':
          description: Done
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ContractAct'}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '404': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
    delete:
      summary: Close a contract for ever, after 30 minutes in which orders only reduce holdings
      parameters:
        - name: symbol
          in: query
          required: true
          schema: {type: string}
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signature'
      responses:
        '200':
          description: Done
          content:
            application/json:
              schema: {$ref: '#/components/schemas/DelistingAct'}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '404': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
  /admin/v1/fees/tier:
    put:
      summary: Set the fees of accounts that have traded so much in 30 days
      parameters:
        - name: tier
          in: query
          required: true
          schema: {type: integer, minimum: 1, maximum: 9}
        - name: asset
          in: query
          description: In which volume counts. Another one than before removes all other tiers
          required: true
          schema: {type: string}
        - name: volume
          in: query
          description: In whole units of the asset. 0 removes the tier
          required: true
          schema: {type: integer, format: int64, minimum: 0}
        - name: makerFee
          in: query
          description: Part of the traded amount. Required if the volume is not 0
          schema: {$ref: '#/components/schemas/Decimal'}
        - name: takerFee
          in: query
          schema: {$ref: '#/components/schemas/Decimal'}
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signature'
      responses:
        '200':
          description: Done
          content:
            application/json:
              schema: {$ref: '#/components/schemas/FeeTierAct'}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '404': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
  /admin/v1/fees:
    get:
      summary: All fee tiers
      parameters:
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signature'
      responses:
        '200':
          description: Ordered by tier
          content:
            application/json:
              schema: {type: array, items: {$ref: '#/components/schemas/FeeTier'}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
  /admin/v1/deposit:
    post:
      summary: Add to a balance, once for each source and number
      parameters:
        - name: accountId
          in: query
          required: true
          schema: {type: integer, format: int64, minimum: 0}
        - name: asset
          in: query
          required: true
          schema: {type: string}
        - name: amount
          in: query
          required: true
          schema: {$ref: '#/components/schemas/Decimal'}
        - name: source
          in: query
          required: true
          description: Who gives the numbers; each source has its own
          schema: {type: integer, format: int64, minimum: 0}
        - name: number
          in: query
          required: true
          description: Must grow with each deposit or withdrawal of the source. Each number is applied once
          schema: {type: integer, format: int64, minimum: 0}
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signature'
      responses:
        '200':
          description: Done
          content:
            application/json:
              schema: {$ref: '#/components/schemas/FundsAct'}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '404': {$ref: '#/components/responses/Refused'}
        '409': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
  /admin/v1/withdrawal:
    post:
      summary: Take from a balance, once for each source and number
      parameters:
        - name: accountId
          in: query
          required: true
          schema: {type: integer, format: int64, minimum: 0}
        - name: asset
          in: query
          required: true
          schema: {type: string}
        - name: amount
          in: query
          required: true
          schema: {$ref: '#/components/schemas/Decimal'}
        - name: source
          in: query
          required: true
          description: Who gives the numbers; each source has its own
          schema: {type: integer, format: int64, minimum: 0}
        - name: number
          in: query
          required: true
          description: Must grow with each deposit or withdrawal of the source. Each number is applied once
          schema: {type: integer, format: int64, minimum: 0}
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signature'
      responses:
        '200':
          description: Done
          content:
            application/json:
              schema: {$ref: '#/components/schemas/FundsAct'}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '404': {$ref: '#/components/responses/Refused'}
        '409': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
  /admin/v1/assets:
    get:
      summary: All assets
      parameters:
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signature'
      responses:
        '200':
          description: The present state
          content:
            application/json:
              schema: {type: array, items: {$ref: '#/components/schemas/Asset'}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
  /admin/v1/symbols:
    get:
      summary: All markets, or one
      parameters:
        - name: symbol
          in: query
          schema: {type: string}
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signature'
      responses:
        '200':
          description: The present state
          content:
            application/json:
              schema: {type: array, items: {$ref: '#/components/schemas/Symbol'}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
  /admin/v1/audit:
    get:
      summary: Lines of the audit log
      parameters:
        - name: from
          in: query
          description: 'Number of the first line. Default: the newest lines'
          schema: {type: integer, format: int64, minimum: 0}
        - name: limit
          in: query
          description: 'Up to 1000, default 100'
          schema: {type: integer, format: int64, minimum: 0}
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signature'
      responses:
        '200':
          description: The present state
          content:
            application/json:
              schema: {type: array, items: {$ref: '#/components/schemas/AuditLine'}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
  /admin/v1/transfer:
    post:
      summary: Move money of an account to its wallet on another cluster
      parameters:
        - name: accountId
          in: query
          required: true
          description: The account
          schema: {type: integer, format: int64, minimum: 0}
        - name: asset
          in: query
          required: true
          description: As USDT
          schema: {type: string}
        - name: amount
          in: query
          required: true
          description: The amount
          schema: {$ref: '#/components/schemas/Decimal'}
        - name: to
          in: query
          required: true
          description: Name of the other cluster
          schema: {type: string}
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signature'
      responses:
        '200':
          description: The transfer is on its way
          content:
            application/json:
              schema: {$ref: '#/components/schemas/TransferAct'}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '404': {$ref: '#/components/responses/Refused'}
        '409': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
  /admin/v1/transfers:
    get:
      summary: Transfers that are open or were refused here, and the numbers of each other cluster
      parameters:
        - name: cluster
          in: query
          description: Only those to and from this cluster
          schema: {type: string}
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signature'
      responses:
        '200':
          description: The present state
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Transfers'}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
  /admin/v1/transfers/in:
    post:
      summary: 'For Coordinators: credit transfers of another cluster'
      parameters:
        - name: source
          in: query
          required: true
          description: Name of the other cluster
          schema: {type: string}
        - name: settled
          in: query
          description: The source has finished all transfers up to this number
          schema: {type: integer, format: int64, minimum: 0}
        - name: list
          in: query
          required: true
          description: The source's answer to GET /admin/v1/transfers, with up to 500 transfers
          schema: {type: string}
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signature'
      responses:
        '200':
          description: What the log has answered
          content:
            application/json:
              schema: {$ref: '#/components/schemas/TransferResults'}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '404': {$ref: '#/components/responses/Refused'}
        '409': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
  /admin/v1/transfers/end:
    post:
      summary: 'For Coordinators: what another cluster has made of transfers from here'
      parameters:
        - name: target
          in: query
          required: true
          description: Name of the other cluster
          schema: {type: string}
        - name: credited
          in: query
          description: Numbers, with commas between them
          schema: {type: string}
        - name: refused
          in: query
          description: The same; the money returns to the accounts
          schema: {type: string}
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signature'
      responses:
        '200':
          description: What the log has answered
          content:
            application/json:
              schema: {$ref: '#/components/schemas/TransferResults'}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '404': {$ref: '#/components/responses/Refused'}
        '409': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
  /admin/v1/moves:
    get:
      summary: 'For Coordinators: a symbol that moves to another cluster'
      parameters:
        - name: symbolId
          in: query
          required: true
          schema: {type: integer, minimum: 1}
        - name: what
          in: query
          description: 'Only what the log says of the symbol, or also rows: all its parts if it is frozen; what does not follow from its history; results of requests; history and open orders'
          schema: {type: string, enum: [STATE, PARTS, REST, REQUESTS, HISTORY], default: STATE}
        - name: after
          in: query
          description: 'Not for HISTORY: the `after` of the answer before'
          schema: {type: integer, format: int64, minimum: 0}
        - name: place
          in: query
          description: 'HISTORY: the `place` of the answer before. A position of the log: only what has changed since then'
          schema: {type: string}
        - name: since
          in: query
          description: 'REQUESTS: only those that were executed behind this position of the log'
          schema: {type: integer, format: int64, minimum: 0}
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signature'
      responses:
        '200':
          description: What the log says of the symbol
          content:
            application/json:
              schema: {$ref: '#/components/schemas/MoveRows'}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
  /admin/v1/moves/step:
    post:
      summary: 'For Coordinators: a step of a move'
      parameters:
        - name: symbolId
          in: query
          required: true
          schema: {type: integer, minimum: 1}
        - name: number
          in: query
          required: true
          description: Of the move
          schema: {type: integer, format: int64, minimum: 1}
        - name: step
          in: query
          required: true
          schema: {type: string, enum: [EXPORT_AHEAD, EXPORT_SYMBOL, OPEN_IMPORTED, IMPORT_BACK, EXPORT_BACK, EXPORT_DONE]}
        - name: cluster
          in: query
          required: true
          description: Name of the other cluster
          schema: {type: string}
        - name: parts
          in: query
          description: 'OPEN_IMPORTED: how many parts there are'
          schema: {type: integer}
        - name: hash
          in: query
          description: 'OPEN_IMPORTED: of all parts'
          schema: {type: integer, format: int64}
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signature'
      responses:
        '200':
          description: What the log says of the symbol
          content:
            application/json:
              schema: {$ref: '#/components/schemas/MoveAnswer'}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '404': {$ref: '#/components/responses/Refused'}
        '409': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
  /admin/v1/moves/import:
    post:
      summary: 'For Coordinators: rows of a symbol that comes from another cluster'
      parameters:
        - name: symbolId
          in: query
          required: true
          schema: {type: integer, minimum: 1}
        - name: number
          in: query
          required: true
          description: Of the move
          schema: {type: integer, format: int64, minimum: 1}
        - name: copier
          in: query
          description: 'Who copies the symbol. Only the last one that has sent a definition may send other rows'
          schema: {type: integer, minimum: 0}
        - name: list
          in: query
          required: true
          description: Up to 200 rows of GET /admin/v1/moves, one behind the other
          schema: {type: string}
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signature'
      responses:
        '200':
          description: What the log says of the symbol
          content:
            application/json:
              schema: {$ref: '#/components/schemas/MoveAnswer'}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '404': {$ref: '#/components/responses/Refused'}
        '409': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
components:
  securitySchemes:
    apiKey: {type: apiKey, in: header, name: X-MBX-APIKEY}
    token: {type: http, scheme: bearer, bearerFormat: JWT, description: 'An access token of an operator who asked for ADMIN at the login. It needs no signature'}
  parameters:
    timestamp:
      name: timestamp
      in: query
      required: true
      description: Milliseconds or microseconds since 1970
      schema: {type: integer, format: int64}
    recvWindow:
      name: recvWindow
      in: query
      description: Greatest age of the request in milliseconds. Default 5000, at most 60000
      schema: {type: number, maximum: 60000}
    signature:
      name: signature
      in: query
      required: true
      description: HMAC-SHA256 of the query string and body without this pair, hexadecimal
      schema: {type: string, pattern: '^[0-9A-Fa-f]{64}$'}
  responses:
    Refused:
      description: Nothing was changed. Only after -1007 the outcome is unknown
      content:
        application/json:
          schema: {$ref: '#/components/schemas/Error'}
  schemas:
    Decimal: {type: string, pattern: '^-?[0-9]{1,20}(\.[0-9]{1,20})?$', examples: ['0.00100000']}
    Error:
      type: object
      additionalProperties: false
      required: [code, msg]
      properties:
        code: {type: integer}
        msg: {type: string}
    Asset:
      type: object
      additionalProperties: false
      required: [asset, assetId, scale]
      properties:
        asset: {type: string}
        assetId: {type: integer}
        scale: {type: integer}
    AssetAct:
      type: object
      additionalProperties: false
      required: [act, position, audit, asset, assetId, scale]
      properties:
        act: {type: string}
        position: {type: integer, description: Place in the log of commands}
        audit: {type: integer, description: Number of the line in the audit log}
        asset: {type: string}
        assetId: {type: integer}
        scale: {type: integer}
    Symbol:
      type: object
      additionalProperties: false
      required: [symbol, symbolId, status, baseAsset, quoteAsset, priceScale, quantityScale, makerFee, takerFee, tickSize, minPrice, maxPrice, stepSize, minQty, maxQty, minNotional, maxNotional, bidMultiplierUp, bidMultiplierDown, askMultiplierUp, askMultiplierDown, maxNumOrders, priceRange, maxNumAlgoOrders, maxNumIcebergOrders, maxNumOrderLists, maxPosition]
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
    SymbolAct:
      type: object
      additionalProperties: false
      required: [act, position, audit, symbol, symbolId, status, baseAsset, quoteAsset, priceScale, quantityScale, makerFee, takerFee, tickSize, minPrice, maxPrice, stepSize, minQty, maxQty, minNotional, maxNotional, bidMultiplierUp, bidMultiplierDown, askMultiplierUp, askMultiplierDown, maxNumOrders, priceRange, maxNumAlgoOrders, maxNumIcebergOrders, maxNumOrderLists, maxPosition]
      properties:
        act: {type: string}
        position: {type: integer, description: Place in the log of commands}
        audit: {type: integer, description: Number of the line in the audit log}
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
    StatusAct:
      type: object
      additionalProperties: false
      required: [act, status, symbols, audit]
      properties:
        act: {type: string}
        position: {type: integer, description: Place in the log of commands}
        audit: {type: integer, description: Number of the line in the audit log}
        status: {type: string, enum: [TRADING, POST_ONLY, CANCEL_ONLY, HALT, CLOSED, AUCTION]}
        symbols: {type: array, items: {type: string}}
    AccountAct:
      type: object
      additionalProperties: false
      required: [act, accountId, status, position, audit]
      properties:
        act: {type: string}
        position: {type: integer, description: Place in the log of commands}
        audit: {type: integer, description: Number of the line in the audit log}
        accountId: {type: integer}
        status: {type: string, enum: [ACTIVE, DISABLED]}
        cancelledOrders: {type: integer, description: 'Only if the account was disabled'}
    AccountTermsAct:
      type: object
      additionalProperties: false
      required: [act, accountId, position, audit]
      properties:
        act: {type: string}
        position: {type: integer, description: Place in the log of commands}
        audit: {type: integer, description: Number of the line in the audit log}
        accountId: {type: integer}
        standard: {type: boolean}
        makerFee: {$ref: '#/components/schemas/Decimal'}
        takerFee: {$ref: '#/components/schemas/Decimal'}
        tradeGroupId: {type: integer, format: int64}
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
        position: {type: integer, description: Place in the log of commands}
        audit: {type: integer, description: Number of the line in the audit log}
        symbol: {type: string}
        contractType: {type: string, enum: [PERPETUAL]}
    DelistingAct:
      type: object
      additionalProperties: false
      required: [act, symbol, position, audit]
      properties:
        act: {type: string}
        position: {type: integer, description: Place in the log of commands}
        audit: {type: integer, description: Number of the line in the audit log}
        symbol: {type: string}
    FeeTierAct:
      type: object
      additionalProperties: false
      required: [act, tier, asset, volume, makerFee, takerFee, position, audit]
      properties:
        act: {type: string}
        position: {type: integer, description: Place in the log of commands}
        audit: {type: integer, description: Number of the line in the audit log}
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
        position: {type: integer, description: Place in the log of commands}
        audit: {type: integer, description: Number of the line in the audit log}
        accountId: {type: integer}
        asset: {type: string}
        amount: {$ref: '#/components/schemas/Decimal'}
        source: {type: integer}
        number: {type: integer}
        alreadyApplied: {type: boolean}
        free: {$ref: '#/components/schemas/Decimal'}
        locked: {$ref: '#/components/schemas/Decimal'}
    TransferAct:
      type: object
      additionalProperties: false
      required: [act, accountId, asset, amount, to, number, position, audit]
      properties:
        act: {type: string}
        position: {type: integer, description: Place in the log of commands}
        audit: {type: integer, description: Number of the line in the audit log}
        accountId: {type: integer}
        asset: {type: string}
        amount: {$ref: '#/components/schemas/Decimal'}
        to: {type: string}
        number: {type: integer, description: Of the transfers to this cluster}
    TransferResults:
      type: object
      additionalProperties: false
      required: [act, results, audit]
      properties:
        act: {type: string}
        position: {type: integer, description: Place in the log of commands}
        audit: {type: integer, description: Number of the line in the audit log}
        results:
          type: array
          items:
            type: object
            additionalProperties: false
            required: [number, next, state]
            properties:
              number: {type: integer}
              next: {type: integer, description: The number that the target expects next}
              state: {type: string, enum: [CREDITED, REFUSED, FINISHED, RETURNED, NOT_OPEN, NOT_NEXT, SETTLED, REPEATED]}
    Transfers:
      type: object
      additionalProperties: false
      required: [clusters, transfers, more]
      properties:
        more: {type: boolean, description: There are others}
        clusters:
          type: array
          items:
            type: object
            additionalProperties: false
            required: [cluster, lastSent, settledSent, lastReceived, settledReceived, open, refused]
            properties:
              cluster: {type: string}
              lastSent: {type: integer}
              settledSent: {type: integer, description: All transfers to it up to this number are finished}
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
      type: object
      additionalProperties: false
      required: [act, role, move, hash, parts, copied, copier, reason, cluster, audit]
      properties:
        act: {type: string}
        role: {type: string, description: 'Empty: the same request was answered before'}
        move: {type: integer, description: Number of the last move}
        hash: {type: integer}
        parts: {type: integer}
        copied: {type: integer, description: 'COMING: what the source had at this position of its log has arrived'}
        copier: {type: integer, description: 'COMING: who copies it'}
        reason: {type: string, description: Why a part was refused}
        cluster: {type: string, description: The other one}
        position: {type: integer, description: Place in the log of commands}
        audit: {type: integer, description: Number of the line in the audit log}
    MoveRows:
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
        position: {type: integer, description: 'Of the log, when this was so. HISTORY: the rows up to here contain everything before it'}
        rows: {type: array, items: {type: string, description: 160 bytes as hexadecimal text}}
        after: {type: integer, description: The next rows follow this place}
        place: {type: string, description: The same for history}
        more: {type: boolean, description: There are others}
        process: {type: integer, description: '`after` is valid in this process only'}
    Account:
      type: object
      additionalProperties: false
      required: [accountId, status, openOrders, moreOpenOrders, feeTier, volume, tradeGroupId, balances]
      properties:
        accountId: {type: integer}
        status: {type: string, enum: [ACTIVE, DISABLED]}
        openOrders: {type: integer}
        moreOpenOrders: {type: boolean}
        feeTier: {type: integer, description: '0: none'}
        volume: {type: integer, format: int64, description: Traded in the 30 days before today, in whole units}
        makerFee: {$ref: '#/components/schemas/Decimal'}
        takerFee: {$ref: '#/components/schemas/Decimal'}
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
        parameters: {type: object, description: 'The parameters as they were sent', additionalProperties: {type: string}}
        intent: {type: integer}
        position: {type: integer}
        alreadyApplied: {type: boolean}
        code: {type: integer}
        reason: {type: string}
        notWritten: {type: integer}
        hash: {type: string}
