# The admin API; docs/admin.md is the user guide. Tests compare this file with src/gateway/admin/actions/admin_endpoint.cc and with a running exchange.
openapi: 3.1.0
info:
  title: Lockstep admin API
  version: 0.1.0
  description: >-
    Requests are signed as in Binance's spot API, with an HMAC-SHA256 of the raw query string and body. The key needs the ADMIN
    permission. Identical bytes are the same request, and execute only once.
servers:
  - url: http://127.0.0.1:8080
security:
  - apiKey: []
  - token: []
paths:
  /admin/v1/asset:
    post:
      summary: Create an asset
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
          description: Success
          content:
            application/json:
              schema: {$ref: '#/components/schemas/AssetAct'}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '409': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
  /admin/v1/symbol:
    post:
      summary: Create a market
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
          description: Prices must be multiples of this. 0 disables a filter
          schema: {$ref: '#/components/schemas/Decimal'}
        - name: minPrice
          in: query
          schema: {$ref: '#/components/schemas/Decimal'}
        - name: maxPrice
          in: query
          schema: {$ref: '#/components/schemas/Decimal'}
        - name: stepSize
          in: query
          description: Quantities must be multiples of this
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
          description: A multiplier on the last price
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
          description: Maximum open orders per account
          schema: {type: integer, format: int64, minimum: 0}
        - name: maxNumAlgoOrders
          in: query
          description: Maximum open conditional orders per account
          schema: {type: integer, format: int64, minimum: 0}
        - name: maxNumIcebergOrders
          in: query
          description: Maximum open icebergs per account
          schema: {type: integer, format: int64, minimum: 0}
        - name: maxNumOrderLists
          in: query
          description: Maximum open order lists per account
          schema: {type: integer, format: int64, minimum: 0}
        - name: maxPosition
          in: query
          description: Maximum base asset balance per account, including its open buy orders
          schema: {$ref: '#/components/schemas/Decimal'}
        - name: priceRange
          in: query
          description: How far one order may move the price, as a fraction of the price. Exceeding this starts an auction
          schema: {$ref: '#/components/schemas/Decimal'}
        - name: makerFee
          in: query
          description: A fraction of the traded amount. A negative fee is a rebate
          schema: {$ref: '#/components/schemas/Decimal'}
        - name: takerFee
          in: query
          schema: {$ref: '#/components/schemas/Decimal'}
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signature'
      responses:
        '200':
          description: Success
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
      summary: Set the status of one market, or of all markets
      parameters:
        - name: symbol
          in: query
          schema: {type: string}
        - name: all
          in: query
          description: 'Instead of symbol, selects all markets that are not CLOSED'
          schema: {type: boolean}
        - name: from
          in: query
          description: 'With all, selects only the markets in this status'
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
          description: Success
          content:
            application/json:
              schema: {$ref: '#/components/schemas/StatusAct'}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
  /admin/v1/symbol/filters:
    put:
      summary: Change filters. The other filters and the fees are unchanged
      parameters:
        - name: symbol
          in: query
          required: true
          schema: {type: string}
        - name: tickSize
          in: query
          description: Prices must be multiples of this. 0 disables a filter
          schema: {$ref: '#/components/schemas/Decimal'}
        - name: minPrice
          in: query
          schema: {$ref: '#/components/schemas/Decimal'}
        - name: maxPrice
          in: query
          schema: {$ref: '#/components/schemas/Decimal'}
        - name: stepSize
          in: query
          description: Quantities must be multiples of this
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
          description: A multiplier on the last price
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
          description: Maximum open orders per account
          schema: {type: integer, format: int64, minimum: 0}
        - name: maxNumAlgoOrders
          in: query
          description: Maximum open conditional orders per account
          schema: {type: integer, format: int64, minimum: 0}
        - name: maxNumIcebergOrders
          in: query
          description: Maximum open icebergs per account
          schema: {type: integer, format: int64, minimum: 0}
        - name: maxNumOrderLists
          in: query
          description: Maximum open order lists per account
          schema: {type: integer, format: int64, minimum: 0}
        - name: maxPosition
          in: query
          description: Maximum base asset balance per account, including its open buy orders
          schema: {$ref: '#/components/schemas/Decimal'}
        - name: priceRange
          in: query
          description: How far one order may move the price, as a fraction of the price. Exceeding this starts an auction
          schema: {$ref: '#/components/schemas/Decimal'}
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signature'
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SymbolAct'}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '409': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
  /admin/v1/symbol/fees:
    put:
      summary: Change fees. The filters are unchanged
      parameters:
        - name: symbol
          in: query
          required: true
          schema: {type: string}
        - name: makerFee
          in: query
          description: A fraction of the traded amount. A negative fee is a rebate
          schema: {$ref: '#/components/schemas/Decimal'}
        - name: takerFee
          in: query
          schema: {$ref: '#/components/schemas/Decimal'}
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signature'
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SymbolAct'}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '409': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
  /admin/v1/account:
    post:
      summary: Create an account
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
          description: Success
          content:
            application/json:
              schema: {$ref: '#/components/schemas/AccountAct'}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '409': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
    get:
      summary: Any account's status, open orders and balances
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
          description: The current state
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
          description: Success
          content:
            application/json:
              schema: {$ref: '#/components/schemas/AccountAct'}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '404': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
  /admin/v1/account/fees:
    put:
      summary: Give an account custom fees, or return it to the standard fees
      parameters:
        - name: accountId
          in: query
          required: true
          schema: {type: integer, format: int64, minimum: 0}
        - name: makerFee
          in: query
          description: A fraction of the traded amount. Required unless standard is set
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
          description: Success
          content:
            application/json:
              schema: {$ref: '#/components/schemas/AccountTermsAct'}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '404': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
  /admin/v1/account/group:
    put:
      summary: Put an account in a trade group. Self-trade prevention treats a group as one account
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
          description: Success
          content:
            application/json:
              schema: {$ref: '#/components/schemas/AccountTermsAct'}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '404': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
  /admin/v1/contract:
    put:
      summary: Turn a symbol that has no orders into a perpetual contract, or change a contract's spec
      parameters:
        - name: symbol
          in: query
          description: Including the suffix, such as BTCUSDT.P
          required: true
          schema: {type: string}
        - name: feeds
          in: query
          description: 'Accounts that post prices, with their weights; `own` marks this exchange''s spot market: 1001:1,1002:1,1003:1:own'
          required: true
          schema: {type: string}
        - name: tiers
          in: query
          description: 'Each tier''s notional floor, maximum leverage and maintenance margin rate: 0:125:0.004,50000:100:0.005'
          schema: {type: string}
        - name: fundAccountId
          in: query
          description: The id of a new account. Required for a new contract, and rejected for an existing one
          schema: {type: integer, format: int64, minimum: 1}
        - name: firstMark
          in: query
          description: Required for a new contract, and rejected for an existing one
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
          description: Success
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ContractAct'}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '404': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
    delete:
      summary: Close a contract permanently, after a 30-minute reduce-only period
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
          description: Success
          content:
            application/json:
              schema: {$ref: '#/components/schemas/DelistingAct'}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '404': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
  /admin/v1/fees/tier:
    put:
      summary: Set the fees for accounts that reach a 30-day volume
      parameters:
        - name: tier
          in: query
          required: true
          schema: {type: integer, minimum: 1, maximum: 9}
        - name: asset
          in: query
          description: The asset in which volume is measured. Changing it removes all other tiers
          required: true
          schema: {type: string}
        - name: volume
          in: query
          description: In whole units of the asset. 0 removes the tier
          required: true
          schema: {type: integer, format: int64, minimum: 0}
        - name: makerFee
          in: query
          description: A fraction of the traded amount. Required unless the volume is 0
          schema: {$ref: '#/components/schemas/Decimal'}
        - name: takerFee
          in: query
          schema: {$ref: '#/components/schemas/Decimal'}
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signature'
      responses:
        '200':
          description: Success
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
      summary: Credit a balance, once per source and number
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
          description: The system that assigns the numbers; each source has its own sequence
          schema: {type: integer, format: int64, minimum: 0}
        - name: number
          in: query
          required: true
          description: Must increase with each deposit or withdrawal from the source. Each number is applied once
          schema: {type: integer, format: int64, minimum: 0}
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signature'
      responses:
        '200':
          description: Success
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
      summary: Debit a balance, once per source and number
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
          description: The system that assigns the numbers; each source has its own sequence
          schema: {type: integer, format: int64, minimum: 0}
        - name: number
          in: query
          required: true
          description: Must increase with each deposit or withdrawal from the source. Each number is applied once
          schema: {type: integer, format: int64, minimum: 0}
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signature'
      responses:
        '200':
          description: Success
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
          description: The current state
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
          description: The current state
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
          description: 'The number of the first line. Default: the latest lines'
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
          description: The current state
          content:
            application/json:
              schema: {type: array, items: {$ref: '#/components/schemas/AuditLine'}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
  /admin/v1/transfer:
    post:
      summary: Transfer an account's funds to its wallet on another cluster
      parameters:
        - name: accountId
          in: query
          required: true
          description: The account
          schema: {type: integer, format: int64, minimum: 0}
        - name: asset
          in: query
          required: true
          description: For example, USDT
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
          description: The transfer is in transit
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
      summary: Open and refused transfers on this cluster, and the transfer numbers for each remote cluster
      parameters:
        - name: cluster
          in: query
          description: Only transfers to and from this cluster
          schema: {type: string}
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signature'
      responses:
        '200':
          description: The current state
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Transfers'}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
  /admin/v1/transfers/in:
    post:
      summary: 'For Coordinators: credit transfers from another cluster'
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
          description: The source's response to GET /admin/v1/transfers, with up to 500 transfers
          schema: {type: string}
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signature'
      responses:
        '200':
          description: The results from the log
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
      summary: 'For Coordinators: report the outcome of this cluster''s outgoing transfers'
      parameters:
        - name: target
          in: query
          required: true
          description: Name of the other cluster
          schema: {type: string}
        - name: credited
          in: query
          description: Comma-separated transfer numbers
          schema: {type: string}
        - name: refused
          in: query
          description: Comma-separated numbers of the transfers to refund
          schema: {type: string}
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signature'
      responses:
        '200':
          description: The results from the log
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
      summary: 'For Coordinators: read a migrating symbol'
      parameters:
        - name: symbolId
          in: query
          required: true
          schema: {type: integer, minimum: 1}
        - name: what
          in: query
          description: 'What to return: only the migration state, or rows as well. The rows are all parts of a frozen symbol; the parts that do not follow from its history; request results; or history and open orders'
          schema: {type: string, enum: [STATE, PARTS, REST, REQUESTS, HISTORY], default: STATE}
        - name: after
          in: query
          description: 'Except for HISTORY: the `after` of the previous response'
          schema: {type: integer, format: int64, minimum: 0}
        - name: place
          in: query
          description: 'For HISTORY: the `place` of the previous response. A log position selects only the changes since that position'
          schema: {type: string}
        - name: since
          in: query
          description: 'For REQUESTS: only requests executed after this log position'
          schema: {type: integer, format: int64, minimum: 0}
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signature'
      responses:
        '200':
          description: The symbol's migration state, according to the log
          content:
            application/json:
              schema: {$ref: '#/components/schemas/MoveRows'}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Refused'}
  /admin/v1/moves/step:
    post:
      summary: 'For Coordinators: run one step of a migration'
      parameters:
        - name: symbolId
          in: query
          required: true
          schema: {type: integer, minimum: 1}
        - name: number
          in: query
          required: true
          description: The migration's number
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
          description: 'For OPEN_IMPORTED: the number of parts'
          schema: {type: integer}
        - name: hash
          in: query
          description: 'For OPEN_IMPORTED: the hash of all parts'
          schema: {type: integer, format: int64}
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signature'
      responses:
        '200':
          description: The symbol's migration state, according to the log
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
      summary: 'For Coordinators: import rows of a symbol that is migrating in'
      parameters:
        - name: symbolId
          in: query
          required: true
          schema: {type: integer, minimum: 1}
        - name: number
          in: query
          required: true
          description: The migration's number
          schema: {type: integer, format: int64, minimum: 1}
        - name: copier
          in: query
          description: 'Identifies the copier. Only the copier that sent the latest definition may send other rows'
          schema: {type: integer, minimum: 0}
        - name: list
          in: query
          required: true
          description: Up to 200 rows from GET /admin/v1/moves, concatenated
          schema: {type: string}
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/signature'
      responses:
        '200':
          description: The symbol's migration state, according to the log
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
    token: {type: http, scheme: bearer, bearerFormat: JWT, description: 'The access token of an operator who requested ADMIN at login. The request needs no signature'}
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
      description: Maximum age of the request in milliseconds. Default 5000, at most 60000
      schema: {type: number, maximum: 60000}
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
        position: {type: integer, description: The position in the command log}
        audit: {type: integer, description: The line number in the audit log}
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
        position: {type: integer, description: The position in the command log}
        audit: {type: integer, description: The line number in the audit log}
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
        status: {type: string, enum: [ACTIVE, DISABLED]}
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
    TransferResults:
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
              next: {type: integer, description: The number that the target expects next}
              state: {type: string, enum: [CREDITED, REFUSED, FINISHED, RETURNED, NOT_OPEN, NOT_NEXT, SETTLED, REPEATED]}
    Transfers:
      type: object
      additionalProperties: false
      required: [clusters, transfers, more]
      properties:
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
        volume: {type: integer, format: int64, description: The volume traded in the 30 days before today, in whole units}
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
        parameters: {type: object, description: 'The parameters as sent', additionalProperties: {type: string}}
        intent: {type: integer}
        position: {type: integer}
        alreadyApplied: {type: boolean}
        code: {type: integer}
        reason: {type: string}
        notWritten: {type: integer}
        hash: {type: string}
