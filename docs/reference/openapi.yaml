openapi: 3.1.0
info:
  title: Lockstep REST API
  version: '3'
  summary: Binance-compatible spot trading and market data.
  description: |
    docs/trade/api.md covers signing, errors, limits and the differences from Binance. testing/clients/test_openapi.py calls every
    operation on a running exchange and checks each response against its schema.

    A signed request has `timestamp` and `signature`. The signature is a hexadecimal HMAC-SHA256 of the query string followed by
    the body, excluding the `signature` parameter. POST, PUT and DELETE accept parameters in any order, in the query string, in a
    form body (application/x-www-form-urlencoded), or in both; the query string takes precedence.
servers:
  - url: http://127.0.0.1:8080
tags:
  - {name: orders, description: 'Place, change, cancel and look up orders.'}
  - {name: account, description: 'Balances, account trades, fees and limits.'}
  - {name: wallet, description: 'Deposits, withdrawals, sub-accounts and statements.'}
  - {name: market, description: 'Public market data.'}
  - {name: start, description: 'Endpoints that clients call at startup with their default settings.'}
  - {name: absent, description: 'Products that the exchange does not have, and that accounting tools read. Any parameter is accepted.'}
  - {name: operation, description: 'For operators.'}
paths:
  /api/v3/order:
    post:
      operationId: placeOrder
      tags: [orders]
      summary: Place an order.
      x-weight: 0
      security: [{ApiKey: []}, {Token: []}]
      parameters:
        - $ref: '#/components/parameters/symbolRequired'
        - $ref: '#/components/parameters/sideRequired'
        - $ref: '#/components/parameters/typeRequired'
        - $ref: '#/components/parameters/timeInForce'
        - $ref: '#/components/parameters/quantity'
        - $ref: '#/components/parameters/quoteOrderQty'
        - $ref: '#/components/parameters/price'
        - $ref: '#/components/parameters/stopPrice'
        - $ref: '#/components/parameters/trailingDelta'
        - $ref: '#/components/parameters/icebergQty'
        - $ref: '#/components/parameters/pegPriceType'
        - $ref: '#/components/parameters/pegOffsetType'
        - $ref: '#/components/parameters/pegOffsetValue'
        - $ref: '#/components/parameters/newClientOrderId'
        - $ref: '#/components/parameters/selfTradePreventionMode'
        - $ref: '#/components/parameters/newOrderRespType'
        - $ref: '#/components/parameters/strategyId'
        - $ref: '#/components/parameters/strategyType'
        - $ref: '#/components/parameters/nonce'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestampRequired'
        - $ref: '#/components/parameters/signatureRequired'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-ORDER-COUNT-10S: {$ref: '#/components/headers/OrderCount'}
            X-MBX-ORDER-COUNT-1D: {$ref: '#/components/headers/OrderCount'}
          content: {application/json: {schema: {$ref: '#/components/schemas/PlacedOrder'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
    get:
      operationId: orderStatus
      tags: [orders]
      summary: Query an order's current state.
      x-weight: 4
      security: [{ApiKey: []}, {Token: []}]
      parameters:
        - $ref: '#/components/parameters/symbolRequired'
        - $ref: '#/components/parameters/orderId'
        - $ref: '#/components/parameters/origClientOrderId'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestampRequired'
        - $ref: '#/components/parameters/signatureRequired'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {$ref: '#/components/schemas/Order'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
    delete:
      operationId: cancelOrder
      tags: [orders]
      summary: Cancel an open order.
      x-weight: 0
      security: [{ApiKey: []}, {Token: []}]
      parameters:
        - $ref: '#/components/parameters/symbolRequired'
        - $ref: '#/components/parameters/orderId'
        - $ref: '#/components/parameters/origClientOrderId'
        - $ref: '#/components/parameters/cancelId'
        - $ref: '#/components/parameters/cancelRestrictions'
        - $ref: '#/components/parameters/nonce'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestampRequired'
        - $ref: '#/components/parameters/signatureRequired'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {$ref: '#/components/schemas/CancelledOrder'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v3/order/amendments:
    get:
      operationId: amendments
      tags: [orders]
      summary: The amendments to an order, oldest first.
      x-weight: 4
      security: [{ApiKey: []}, {Token: []}]
      parameters:
        - $ref: '#/components/parameters/symbolRequired'
        - {name: orderId, in: query, required: true, schema: {$ref: '#/components/schemas/Id'}}
        - {name: fromExecutionId, in: query, schema: {$ref: '#/components/schemas/Id'}}
        - $ref: '#/components/parameters/limit500'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestampRequired'
        - $ref: '#/components/parameters/signatureRequired'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {type: array, items: {$ref: '#/components/schemas/Amendment'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v3/order/test:
    post:
      operationId: testOrder
      tags: [orders]
      summary: Run all checks of an order, except for its funds, without placing the order.
      x-weight: 1
      security: [{ApiKey: []}, {Token: []}]
      parameters:
        - $ref: '#/components/parameters/symbolRequired'
        - $ref: '#/components/parameters/sideRequired'
        - $ref: '#/components/parameters/typeRequired'
        - $ref: '#/components/parameters/timeInForce'
        - $ref: '#/components/parameters/quantity'
        - $ref: '#/components/parameters/quoteOrderQty'
        - $ref: '#/components/parameters/price'
        - $ref: '#/components/parameters/stopPrice'
        - $ref: '#/components/parameters/trailingDelta'
        - $ref: '#/components/parameters/icebergQty'
        - $ref: '#/components/parameters/pegPriceType'
        - $ref: '#/components/parameters/pegOffsetType'
        - $ref: '#/components/parameters/pegOffsetValue'
        - $ref: '#/components/parameters/newClientOrderId'
        - $ref: '#/components/parameters/selfTradePreventionMode'
        - $ref: '#/components/parameters/newOrderRespType'
        - $ref: '#/components/parameters/strategyId'
        - $ref: '#/components/parameters/strategyType'
        - $ref: '#/components/parameters/computeCommissionRates'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestampRequired'
        - $ref: '#/components/parameters/signatureRequired'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {$ref: '#/components/schemas/TestedOrder'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v3/order/cancelReplace:
    post:
      operationId: cancelReplace
      tags: [orders]
      summary: Cancel one order and place another on the same symbol.
      x-weight: 0
      security: [{ApiKey: []}, {Token: []}]
      parameters:
        - $ref: '#/components/parameters/symbolRequired'
        - $ref: '#/components/parameters/sideRequired'
        - $ref: '#/components/parameters/typeRequired'
        - $ref: '#/components/parameters/cancelReplaceModeRequired'
        - $ref: '#/components/parameters/timeInForce'
        - $ref: '#/components/parameters/quantity'
        - $ref: '#/components/parameters/quoteOrderQty'
        - $ref: '#/components/parameters/price'
        - $ref: '#/components/parameters/stopPrice'
        - $ref: '#/components/parameters/trailingDelta'
        - $ref: '#/components/parameters/icebergQty'
        - $ref: '#/components/parameters/pegPriceType'
        - $ref: '#/components/parameters/pegOffsetType'
        - $ref: '#/components/parameters/pegOffsetValue'
        - $ref: '#/components/parameters/newClientOrderId'
        - $ref: '#/components/parameters/selfTradePreventionMode'
        - $ref: '#/components/parameters/newOrderRespType'
        - $ref: '#/components/parameters/strategyId'
        - $ref: '#/components/parameters/strategyType'
        - $ref: '#/components/parameters/cancelOrderId'
        - $ref: '#/components/parameters/cancelOrigClientOrderId'
        - $ref: '#/components/parameters/cancelNewClientOrderId'
        - $ref: '#/components/parameters/cancelRestrictions'
        - $ref: '#/components/parameters/orderRateLimitExceededMode'
        - $ref: '#/components/parameters/nonce'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestampRequired'
        - $ref: '#/components/parameters/signatureRequired'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-ORDER-COUNT-10S: {$ref: '#/components/headers/OrderCount'}
            X-MBX-ORDER-COUNT-1D: {$ref: '#/components/headers/OrderCount'}
          content: {application/json: {schema: {$ref: '#/components/schemas/CancelReplaced'}}}
        '400': {$ref: '#/components/responses/NotReplaced'}
        '409': {$ref: '#/components/responses/HalfReplaced'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v3/order/amend/keepPriority:
    put:
      operationId: amendOrder
      tags: [orders]
      summary: Reduce an order's quantity while keeping its queue position.
      x-weight: 4
      security: [{ApiKey: []}, {Token: []}]
      parameters:
        - $ref: '#/components/parameters/symbolRequired'
        - $ref: '#/components/parameters/orderId'
        - $ref: '#/components/parameters/origClientOrderId'
        - $ref: '#/components/parameters/newQtyRequired'
        - $ref: '#/components/parameters/newClientOrderId'
        - $ref: '#/components/parameters/nonce'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestampRequired'
        - $ref: '#/components/parameters/signatureRequired'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {$ref: '#/components/schemas/Amended'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v3/openOrders:
    get:
      operationId: openOrders
      tags: [orders]
      summary: All open orders on one symbol, or on all symbols.
      x-weight: 6
      security: [{ApiKey: []}, {Token: []}]
      parameters:
        - $ref: '#/components/parameters/symbol'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestampRequired'
        - $ref: '#/components/parameters/signatureRequired'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {type: array, items: {$ref: '#/components/schemas/Order'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
    delete:
      operationId: cancelOpenOrders
      tags: [orders]
      summary: Cancel all open orders on a symbol.
      x-weight: 0
      security: [{ApiKey: []}, {Token: []}]
      parameters:
        - $ref: '#/components/parameters/symbolRequired'
        - name: side
          in: query
          description: Cancel only the orders on this side. This is an extension to Binance's API.
          schema: {$ref: '#/components/schemas/Side'}
        - $ref: '#/components/parameters/nonce'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestampRequired'
        - $ref: '#/components/parameters/signatureRequired'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {type: array, items: {oneOf: [{$ref: '#/components/schemas/CancelledOrder'}, {$ref: '#/components/schemas/CancelledList'}]}}}}
        '409':
          description: All orders were cancelled, but the response cannot list them (-1006).
          content: {application/json: {schema: {$ref: '#/components/schemas/Error'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v3/batchOrders:
    post:
      operationId: placeBatch
      tags: [orders]
      summary: Place up to 20 orders on one symbol. Binance offers this only for futures.
      x-weight: 0
      security: [{ApiKey: []}, {Token: []}]
      parameters:
        - $ref: '#/components/parameters/symbolRequired'
        - name: batchOrders
          in: query
          required: true
          description: A JSON array of objects with order parameters.
          schema: {type: string}
        - $ref: '#/components/parameters/nonce'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestampRequired'
        - $ref: '#/components/parameters/signatureRequired'
      responses:
        '200':
          description: One response per order, in request order. A failed order has an error.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {type: array, items: {anyOf: [{$ref: '#/components/schemas/PlacedOrder'}, {$ref: '#/components/schemas/Error'}]}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
    delete:
      operationId: cancelBatch
      tags: [orders]
      summary: Cancel up to 20 orders on one symbol. Send one of the two lists.
      x-weight: 0
      security: [{ApiKey: []}, {Token: []}]
      parameters:
        - $ref: '#/components/parameters/symbolRequired'
        - name: orderIdList
          in: query
          description: A JSON array of numbers.
          schema: {type: string}
        - name: origClientOrderIdList
          in: query
          description: A JSON array of strings.
          schema: {type: string}
        - $ref: '#/components/parameters/nonce'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestampRequired'
        - $ref: '#/components/parameters/signatureRequired'
      responses:
        '200':
          description: One response per order, in request order. A failed order has an error.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {type: array, items: {anyOf: [{$ref: '#/components/schemas/CancelledOrder'}, {$ref: '#/components/schemas/Error'}]}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v3/countdownCancelAll:
    post:
      operationId: cancelAllAfter
      tags: [orders]
      summary: Cancel all open orders when the countdown expires, unless this request is repeated first. This is an extension to Binance's API.
      x-weight: 1
      security: [{ApiKey: []}, {Token: []}]
      parameters:
        - name: countdownTime
          in: query
          required: true
          description: In milliseconds. 0 stops the countdown.
          schema: {type: integer, format: int64, minimum: 0, maximum: 4294967295}
        - $ref: '#/components/parameters/nonce'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestampRequired'
        - $ref: '#/components/parameters/signatureRequired'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {$ref: '#/components/schemas/Countdown'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v3/allOrders:
    get:
      operationId: allOrders
      tags: [orders]
      summary: All orders on a symbol, open or closed, by ascending id.
      x-weight: 20
      security: [{ApiKey: []}, {Token: []}]
      parameters:
        - $ref: '#/components/parameters/symbolRequired'
        - $ref: '#/components/parameters/fromOrderId'
        - $ref: '#/components/parameters/startTime'
        - $ref: '#/components/parameters/endTime'
        - $ref: '#/components/parameters/limit500'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestampRequired'
        - $ref: '#/components/parameters/signatureRequired'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {type: array, items: {$ref: '#/components/schemas/Order'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v3/order/oco:
    post:
      operationId: placeOldOco
      tags: [orders]
      summary: The older form of orderList/oco.
      x-weight: 0
      security: [{ApiKey: []}, {Token: []}]
      parameters:
        - $ref: '#/components/parameters/symbolRequired'
        - $ref: '#/components/parameters/sideRequired'
        - {name: quantity, in: query, required: true, schema: {$ref: '#/components/schemas/DecimalParameter'}}
        - {name: price, in: query, required: true, schema: {$ref: '#/components/schemas/DecimalParameter'}}
        - {name: stopPrice, in: query, schema: {$ref: '#/components/schemas/DecimalParameter'}}
        - {name: trailingDelta, in: query, schema: {type: integer, minimum: 10, maximum: 2000}}
        - {name: stopLimitPrice, in: query, schema: {$ref: '#/components/schemas/DecimalParameter'}}
        - {name: stopLimitTimeInForce, in: query, schema: {$ref: '#/components/schemas/TimeInForce'}}
        - {name: limitIcebergQty, in: query, schema: {$ref: '#/components/schemas/DecimalParameter'}}
        - {name: stopIcebergQty, in: query, schema: {$ref: '#/components/schemas/DecimalParameter'}}
        - {name: limitClientOrderId, in: query, schema: {$ref: '#/components/schemas/ClientOrderId'}}
        - {name: stopClientOrderId, in: query, schema: {$ref: '#/components/schemas/ClientOrderId'}}
        - {name: limitStrategyId, in: query, schema: {type: integer}}
        - {name: limitStrategyType, in: query, schema: {type: integer}}
        - {name: stopStrategyId, in: query, schema: {type: integer}}
        - {name: stopStrategyType, in: query, schema: {type: integer}}
        - {name: listClientOrderId, in: query, schema: {$ref: '#/components/schemas/ClientOrderId'}}
        - $ref: '#/components/parameters/selfTradePreventionMode'
        - $ref: '#/components/parameters/newOrderRespType'
        - $ref: '#/components/parameters/nonce'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestampRequired'
        - $ref: '#/components/parameters/signatureRequired'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-ORDER-COUNT-10S: {$ref: '#/components/headers/OrderCount'}
            X-MBX-ORDER-COUNT-1D: {$ref: '#/components/headers/OrderCount'}
          content: {application/json: {schema: {$ref: '#/components/schemas/PlacedList'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v3/orderList/oco:
    post:
      operationId: placeOco
      tags: [orders]
      summary: Place two orders, each of which expires when the other trades or triggers.
      x-weight: 0
      security: [{ApiKey: []}, {Token: []}]
      parameters:
        - $ref: '#/components/parameters/symbolRequired'
        - $ref: '#/components/parameters/sideRequired'
        - {name: quantity, in: query, required: true, schema: {$ref: '#/components/schemas/DecimalParameter'}}
        - {name: aboveType, in: query, required: true, schema: {enum: [LIMIT_MAKER, STOP_LOSS, STOP_LOSS_LIMIT, TAKE_PROFIT, TAKE_PROFIT_LIMIT]}}
        - {name: abovePrice, in: query, schema: {$ref: '#/components/schemas/DecimalParameter'}}
        - {name: aboveStopPrice, in: query, schema: {$ref: '#/components/schemas/DecimalParameter'}}
        - {name: aboveTrailingDelta, in: query, schema: {type: integer, minimum: 10, maximum: 2000}}
        - {name: aboveIcebergQty, in: query, schema: {$ref: '#/components/schemas/DecimalParameter'}}
        - {name: abovePegPriceType, in: query, schema: {type: string, enum: [PRIMARY_PEG, MARKET_PEG]}}
        - {name: abovePegOffsetType, in: query, schema: {type: string, enum: [PRICE_LEVEL]}}
        - {name: abovePegOffsetValue, in: query, schema: {type: integer, minimum: 1, maximum: 100}}
        - {name: aboveTimeInForce, in: query, schema: {$ref: '#/components/schemas/TimeInForce'}}
        - {name: aboveClientOrderId, in: query, schema: {$ref: '#/components/schemas/ClientOrderId'}}
        - {name: aboveStrategyId, in: query, schema: {type: integer}}
        - {name: aboveStrategyType, in: query, schema: {type: integer}}
        - {name: belowType, in: query, required: true, schema: {enum: [LIMIT_MAKER, STOP_LOSS, STOP_LOSS_LIMIT, TAKE_PROFIT, TAKE_PROFIT_LIMIT]}}
        - {name: belowPrice, in: query, schema: {$ref: '#/components/schemas/DecimalParameter'}}
        - {name: belowStopPrice, in: query, schema: {$ref: '#/components/schemas/DecimalParameter'}}
        - {name: belowTrailingDelta, in: query, schema: {type: integer, minimum: 10, maximum: 2000}}
        - {name: belowIcebergQty, in: query, schema: {$ref: '#/components/schemas/DecimalParameter'}}
        - {name: belowPegPriceType, in: query, schema: {type: string, enum: [PRIMARY_PEG, MARKET_PEG]}}
        - {name: belowPegOffsetType, in: query, schema: {type: string, enum: [PRICE_LEVEL]}}
        - {name: belowPegOffsetValue, in: query, schema: {type: integer, minimum: 1, maximum: 100}}
        - {name: belowTimeInForce, in: query, schema: {$ref: '#/components/schemas/TimeInForce'}}
        - {name: belowClientOrderId, in: query, schema: {$ref: '#/components/schemas/ClientOrderId'}}
        - {name: belowStrategyId, in: query, schema: {type: integer}}
        - {name: belowStrategyType, in: query, schema: {type: integer}}
        - {name: listClientOrderId, in: query, schema: {$ref: '#/components/schemas/ClientOrderId'}}
        - $ref: '#/components/parameters/selfTradePreventionMode'
        - $ref: '#/components/parameters/newOrderRespType'
        - $ref: '#/components/parameters/nonce'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestampRequired'
        - $ref: '#/components/parameters/signatureRequired'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-ORDER-COUNT-10S: {$ref: '#/components/headers/OrderCount'}
            X-MBX-ORDER-COUNT-1D: {$ref: '#/components/headers/OrderCount'}
          content: {application/json: {schema: {$ref: '#/components/schemas/PlacedList'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v3/orderList/oto:
    post:
      operationId: placeOto
      tags: [orders]
      summary: Place a working order, and a pending order that becomes active when the working order is filled.
      x-weight: 0
      security: [{ApiKey: []}, {Token: []}]
      parameters:
        - $ref: '#/components/parameters/symbolRequired'
        - {name: workingType, in: query, required: true, schema: {enum: [LIMIT, LIMIT_MAKER]}}
        - {name: workingPrice, in: query, schema: {$ref: '#/components/schemas/DecimalParameter'}}
        - {name: workingTimeInForce, in: query, schema: {$ref: '#/components/schemas/TimeInForce'}}
        - {name: workingIcebergQty, in: query, schema: {$ref: '#/components/schemas/DecimalParameter'}}
        - {name: workingPegPriceType, in: query, schema: {type: string, enum: [PRIMARY_PEG, MARKET_PEG]}}
        - {name: workingPegOffsetType, in: query, schema: {type: string, enum: [PRICE_LEVEL]}}
        - {name: workingPegOffsetValue, in: query, schema: {type: integer, minimum: 1, maximum: 100}}
        - {name: workingClientOrderId, in: query, schema: {$ref: '#/components/schemas/ClientOrderId'}}
        - {name: workingStrategyId, in: query, schema: {type: integer}}
        - {name: workingStrategyType, in: query, schema: {type: integer}}
        - {name: workingSide, in: query, required: true, schema: {enum: [BUY, SELL]}}
        - {name: workingQuantity, in: query, required: true, schema: {$ref: '#/components/schemas/DecimalParameter'}}
        - {name: pendingSide, in: query, required: true, schema: {enum: [BUY, SELL]}}
        - {name: pendingQuantity, in: query, required: true, schema: {$ref: '#/components/schemas/DecimalParameter'}}
        - {name: pendingType, in: query, required: true, schema: {enum: [LIMIT, LIMIT_MAKER, STOP_LOSS, STOP_LOSS_LIMIT, TAKE_PROFIT, TAKE_PROFIT_LIMIT]}}
        - {name: pendingPrice, in: query, schema: {$ref: '#/components/schemas/DecimalParameter'}}
        - {name: pendingStopPrice, in: query, schema: {$ref: '#/components/schemas/DecimalParameter'}}
        - {name: pendingTrailingDelta, in: query, schema: {type: integer, minimum: 10, maximum: 2000}}
        - {name: pendingIcebergQty, in: query, schema: {$ref: '#/components/schemas/DecimalParameter'}}
        - {name: pendingPegPriceType, in: query, schema: {type: string, enum: [PRIMARY_PEG, MARKET_PEG]}}
        - {name: pendingPegOffsetType, in: query, schema: {type: string, enum: [PRICE_LEVEL]}}
        - {name: pendingPegOffsetValue, in: query, schema: {type: integer, minimum: 1, maximum: 100}}
        - {name: pendingTimeInForce, in: query, schema: {$ref: '#/components/schemas/TimeInForce'}}
        - {name: pendingClientOrderId, in: query, schema: {$ref: '#/components/schemas/ClientOrderId'}}
        - {name: pendingStrategyId, in: query, schema: {type: integer}}
        - {name: pendingStrategyType, in: query, schema: {type: integer}}
        - {name: listClientOrderId, in: query, schema: {$ref: '#/components/schemas/ClientOrderId'}}
        - $ref: '#/components/parameters/selfTradePreventionMode'
        - $ref: '#/components/parameters/newOrderRespType'
        - $ref: '#/components/parameters/nonce'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestampRequired'
        - $ref: '#/components/parameters/signatureRequired'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-ORDER-COUNT-10S: {$ref: '#/components/headers/OrderCount'}
            X-MBX-ORDER-COUNT-1D: {$ref: '#/components/headers/OrderCount'}
          content: {application/json: {schema: {$ref: '#/components/schemas/PlacedList'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v3/orderList/otoco:
    post:
      operationId: placeOtoco
      tags: [orders]
      summary: Place a working order, and a pending OCO pair that becomes active when the working order is filled.
      x-weight: 0
      security: [{ApiKey: []}, {Token: []}]
      parameters:
        - $ref: '#/components/parameters/symbolRequired'
        - {name: workingType, in: query, required: true, schema: {enum: [LIMIT, LIMIT_MAKER]}}
        - {name: workingPrice, in: query, schema: {$ref: '#/components/schemas/DecimalParameter'}}
        - {name: workingTimeInForce, in: query, schema: {$ref: '#/components/schemas/TimeInForce'}}
        - {name: workingIcebergQty, in: query, schema: {$ref: '#/components/schemas/DecimalParameter'}}
        - {name: workingPegPriceType, in: query, schema: {type: string, enum: [PRIMARY_PEG, MARKET_PEG]}}
        - {name: workingPegOffsetType, in: query, schema: {type: string, enum: [PRICE_LEVEL]}}
        - {name: workingPegOffsetValue, in: query, schema: {type: integer, minimum: 1, maximum: 100}}
        - {name: workingClientOrderId, in: query, schema: {$ref: '#/components/schemas/ClientOrderId'}}
        - {name: workingStrategyId, in: query, schema: {type: integer}}
        - {name: workingStrategyType, in: query, schema: {type: integer}}
        - {name: workingSide, in: query, required: true, schema: {enum: [BUY, SELL]}}
        - {name: workingQuantity, in: query, required: true, schema: {$ref: '#/components/schemas/DecimalParameter'}}
        - {name: pendingSide, in: query, required: true, schema: {enum: [BUY, SELL]}}
        - {name: pendingQuantity, in: query, required: true, schema: {$ref: '#/components/schemas/DecimalParameter'}}
        - {name: pendingAboveType, in: query, required: true, schema: {enum: [LIMIT_MAKER, STOP_LOSS, STOP_LOSS_LIMIT, TAKE_PROFIT, TAKE_PROFIT_LIMIT]}}
        - {name: pendingAbovePrice, in: query, schema: {$ref: '#/components/schemas/DecimalParameter'}}
        - {name: pendingAboveStopPrice, in: query, schema: {$ref: '#/components/schemas/DecimalParameter'}}
        - {name: pendingAboveTrailingDelta, in: query, schema: {type: integer, minimum: 10, maximum: 2000}}
        - {name: pendingAboveIcebergQty, in: query, schema: {$ref: '#/components/schemas/DecimalParameter'}}
        - {name: pendingAbovePegPriceType, in: query, schema: {type: string, enum: [PRIMARY_PEG, MARKET_PEG]}}
        - {name: pendingAbovePegOffsetType, in: query, schema: {type: string, enum: [PRICE_LEVEL]}}
        - {name: pendingAbovePegOffsetValue, in: query, schema: {type: integer, minimum: 1, maximum: 100}}
        - {name: pendingAboveTimeInForce, in: query, schema: {$ref: '#/components/schemas/TimeInForce'}}
        - {name: pendingAboveClientOrderId, in: query, schema: {$ref: '#/components/schemas/ClientOrderId'}}
        - {name: pendingAboveStrategyId, in: query, schema: {type: integer}}
        - {name: pendingAboveStrategyType, in: query, schema: {type: integer}}
        - {name: pendingBelowType, in: query, required: true, schema: {enum: [LIMIT_MAKER, STOP_LOSS, STOP_LOSS_LIMIT, TAKE_PROFIT, TAKE_PROFIT_LIMIT]}}
        - {name: pendingBelowPrice, in: query, schema: {$ref: '#/components/schemas/DecimalParameter'}}
        - {name: pendingBelowStopPrice, in: query, schema: {$ref: '#/components/schemas/DecimalParameter'}}
        - {name: pendingBelowTrailingDelta, in: query, schema: {type: integer, minimum: 10, maximum: 2000}}
        - {name: pendingBelowIcebergQty, in: query, schema: {$ref: '#/components/schemas/DecimalParameter'}}
        - {name: pendingBelowPegPriceType, in: query, schema: {type: string, enum: [PRIMARY_PEG, MARKET_PEG]}}
        - {name: pendingBelowPegOffsetType, in: query, schema: {type: string, enum: [PRICE_LEVEL]}}
        - {name: pendingBelowPegOffsetValue, in: query, schema: {type: integer, minimum: 1, maximum: 100}}
        - {name: pendingBelowTimeInForce, in: query, schema: {$ref: '#/components/schemas/TimeInForce'}}
        - {name: pendingBelowClientOrderId, in: query, schema: {$ref: '#/components/schemas/ClientOrderId'}}
        - {name: pendingBelowStrategyId, in: query, schema: {type: integer}}
        - {name: pendingBelowStrategyType, in: query, schema: {type: integer}}
        - {name: listClientOrderId, in: query, schema: {$ref: '#/components/schemas/ClientOrderId'}}
        - $ref: '#/components/parameters/selfTradePreventionMode'
        - $ref: '#/components/parameters/newOrderRespType'
        - $ref: '#/components/parameters/nonce'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestampRequired'
        - $ref: '#/components/parameters/signatureRequired'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-ORDER-COUNT-10S: {$ref: '#/components/headers/OrderCount'}
            X-MBX-ORDER-COUNT-1D: {$ref: '#/components/headers/OrderCount'}
          content: {application/json: {schema: {$ref: '#/components/schemas/PlacedList'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v3/orderList/opo:
    post:
      operationId: placeOpo
      tags: [orders]
      summary: Place a buy order, and a pending order that sells the quantity received once the buy is filled.
      x-weight: 0
      security: [{ApiKey: []}, {Token: []}]
      parameters:
        - $ref: '#/components/parameters/symbolRequired'
        - {name: workingType, in: query, required: true, schema: {enum: [LIMIT, LIMIT_MAKER]}}
        - {name: workingPrice, in: query, schema: {$ref: '#/components/schemas/DecimalParameter'}}
        - {name: workingTimeInForce, in: query, schema: {$ref: '#/components/schemas/TimeInForce'}}
        - {name: workingIcebergQty, in: query, schema: {$ref: '#/components/schemas/DecimalParameter'}}
        - {name: workingPegPriceType, in: query, schema: {type: string, enum: [PRIMARY_PEG, MARKET_PEG]}}
        - {name: workingPegOffsetType, in: query, schema: {type: string, enum: [PRICE_LEVEL]}}
        - {name: workingPegOffsetValue, in: query, schema: {type: integer, minimum: 1, maximum: 100}}
        - {name: workingClientOrderId, in: query, schema: {$ref: '#/components/schemas/ClientOrderId'}}
        - {name: workingStrategyId, in: query, schema: {type: integer}}
        - {name: workingStrategyType, in: query, schema: {type: integer}}
        - {name: workingSide, in: query, required: true, schema: {enum: [BUY]}}
        - {name: workingQuantity, in: query, required: true, schema: {$ref: '#/components/schemas/DecimalParameter'}}
        - {name: pendingSide, in: query, required: true, schema: {enum: [SELL]}}
        - {name: pendingType, in: query, required: true, schema: {enum: [LIMIT, LIMIT_MAKER, STOP_LOSS, STOP_LOSS_LIMIT, TAKE_PROFIT, TAKE_PROFIT_LIMIT]}}
        - {name: pendingPrice, in: query, schema: {$ref: '#/components/schemas/DecimalParameter'}}
        - {name: pendingStopPrice, in: query, schema: {$ref: '#/components/schemas/DecimalParameter'}}
        - {name: pendingTrailingDelta, in: query, schema: {type: integer, minimum: 10, maximum: 2000}}
        - {name: pendingIcebergQty, in: query, schema: {$ref: '#/components/schemas/DecimalParameter'}}
        - {name: pendingPegPriceType, in: query, schema: {type: string, enum: [PRIMARY_PEG, MARKET_PEG]}}
        - {name: pendingPegOffsetType, in: query, schema: {type: string, enum: [PRICE_LEVEL]}}
        - {name: pendingPegOffsetValue, in: query, schema: {type: integer, minimum: 1, maximum: 100}}
        - {name: pendingTimeInForce, in: query, schema: {$ref: '#/components/schemas/TimeInForce'}}
        - {name: pendingClientOrderId, in: query, schema: {$ref: '#/components/schemas/ClientOrderId'}}
        - {name: pendingStrategyId, in: query, schema: {type: integer}}
        - {name: pendingStrategyType, in: query, schema: {type: integer}}
        - {name: listClientOrderId, in: query, schema: {$ref: '#/components/schemas/ClientOrderId'}}
        - $ref: '#/components/parameters/selfTradePreventionMode'
        - $ref: '#/components/parameters/newOrderRespType'
        - $ref: '#/components/parameters/nonce'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestampRequired'
        - $ref: '#/components/parameters/signatureRequired'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-ORDER-COUNT-10S: {$ref: '#/components/headers/OrderCount'}
            X-MBX-ORDER-COUNT-1D: {$ref: '#/components/headers/OrderCount'}
          content: {application/json: {schema: {$ref: '#/components/schemas/PlacedList'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v3/orderList/opoco:
    post:
      operationId: placeOpoco
      tags: [orders]
      summary: Place a buy order, and a pending OCO pair that sells the quantity received once the buy is filled.
      x-weight: 0
      security: [{ApiKey: []}, {Token: []}]
      parameters:
        - $ref: '#/components/parameters/symbolRequired'
        - {name: workingType, in: query, required: true, schema: {enum: [LIMIT, LIMIT_MAKER]}}
        - {name: workingPrice, in: query, schema: {$ref: '#/components/schemas/DecimalParameter'}}
        - {name: workingTimeInForce, in: query, schema: {$ref: '#/components/schemas/TimeInForce'}}
        - {name: workingIcebergQty, in: query, schema: {$ref: '#/components/schemas/DecimalParameter'}}
        - {name: workingPegPriceType, in: query, schema: {type: string, enum: [PRIMARY_PEG, MARKET_PEG]}}
        - {name: workingPegOffsetType, in: query, schema: {type: string, enum: [PRICE_LEVEL]}}
        - {name: workingPegOffsetValue, in: query, schema: {type: integer, minimum: 1, maximum: 100}}
        - {name: workingClientOrderId, in: query, schema: {$ref: '#/components/schemas/ClientOrderId'}}
        - {name: workingStrategyId, in: query, schema: {type: integer}}
        - {name: workingStrategyType, in: query, schema: {type: integer}}
        - {name: workingSide, in: query, required: true, schema: {enum: [BUY]}}
        - {name: workingQuantity, in: query, required: true, schema: {$ref: '#/components/schemas/DecimalParameter'}}
        - {name: pendingSide, in: query, required: true, schema: {enum: [SELL]}}
        - {name: pendingAboveType, in: query, required: true, schema: {enum: [LIMIT_MAKER, STOP_LOSS, STOP_LOSS_LIMIT, TAKE_PROFIT, TAKE_PROFIT_LIMIT]}}
        - {name: pendingAbovePrice, in: query, schema: {$ref: '#/components/schemas/DecimalParameter'}}
        - {name: pendingAboveStopPrice, in: query, schema: {$ref: '#/components/schemas/DecimalParameter'}}
        - {name: pendingAboveTrailingDelta, in: query, schema: {type: integer, minimum: 10, maximum: 2000}}
        - {name: pendingAboveIcebergQty, in: query, schema: {$ref: '#/components/schemas/DecimalParameter'}}
        - {name: pendingAbovePegPriceType, in: query, schema: {type: string, enum: [PRIMARY_PEG, MARKET_PEG]}}
        - {name: pendingAbovePegOffsetType, in: query, schema: {type: string, enum: [PRICE_LEVEL]}}
        - {name: pendingAbovePegOffsetValue, in: query, schema: {type: integer, minimum: 1, maximum: 100}}
        - {name: pendingAboveTimeInForce, in: query, schema: {$ref: '#/components/schemas/TimeInForce'}}
        - {name: pendingAboveClientOrderId, in: query, schema: {$ref: '#/components/schemas/ClientOrderId'}}
        - {name: pendingAboveStrategyId, in: query, schema: {type: integer}}
        - {name: pendingAboveStrategyType, in: query, schema: {type: integer}}
        - {name: pendingBelowType, in: query, required: true, schema: {enum: [LIMIT_MAKER, STOP_LOSS, STOP_LOSS_LIMIT, TAKE_PROFIT, TAKE_PROFIT_LIMIT]}}
        - {name: pendingBelowPrice, in: query, schema: {$ref: '#/components/schemas/DecimalParameter'}}
        - {name: pendingBelowStopPrice, in: query, schema: {$ref: '#/components/schemas/DecimalParameter'}}
        - {name: pendingBelowTrailingDelta, in: query, schema: {type: integer, minimum: 10, maximum: 2000}}
        - {name: pendingBelowIcebergQty, in: query, schema: {$ref: '#/components/schemas/DecimalParameter'}}
        - {name: pendingBelowPegPriceType, in: query, schema: {type: string, enum: [PRIMARY_PEG, MARKET_PEG]}}
        - {name: pendingBelowPegOffsetType, in: query, schema: {type: string, enum: [PRICE_LEVEL]}}
        - {name: pendingBelowPegOffsetValue, in: query, schema: {type: integer, minimum: 1, maximum: 100}}
        - {name: pendingBelowTimeInForce, in: query, schema: {$ref: '#/components/schemas/TimeInForce'}}
        - {name: pendingBelowClientOrderId, in: query, schema: {$ref: '#/components/schemas/ClientOrderId'}}
        - {name: pendingBelowStrategyId, in: query, schema: {type: integer}}
        - {name: pendingBelowStrategyType, in: query, schema: {type: integer}}
        - {name: listClientOrderId, in: query, schema: {$ref: '#/components/schemas/ClientOrderId'}}
        - $ref: '#/components/parameters/selfTradePreventionMode'
        - $ref: '#/components/parameters/newOrderRespType'
        - $ref: '#/components/parameters/nonce'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestampRequired'
        - $ref: '#/components/parameters/signatureRequired'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-ORDER-COUNT-10S: {$ref: '#/components/headers/OrderCount'}
            X-MBX-ORDER-COUNT-1D: {$ref: '#/components/headers/OrderCount'}
          content: {application/json: {schema: {$ref: '#/components/schemas/PlacedList'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v3/orderList:
    get:
      operationId: orderList
      tags: [orders]
      summary: Query an order list, open or closed.
      x-weight: 4
      security: [{ApiKey: []}, {Token: []}]
      parameters:
        - {name: orderListId, in: query, schema: {$ref: '#/components/schemas/Id'}}
        - {name: origClientOrderId, in: query, description: 'The list''s client id.', schema: {$ref: '#/components/schemas/ClientOrderId'}}
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestampRequired'
        - $ref: '#/components/parameters/signatureRequired'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {$ref: '#/components/schemas/OrderList'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
    delete:
      operationId: cancelOrderList
      tags: [orders]
      summary: Cancel all orders in a list.
      x-weight: 0
      security: [{ApiKey: []}, {Token: []}]
      parameters:
        - $ref: '#/components/parameters/symbolRequired'
        - {name: orderListId, in: query, schema: {$ref: '#/components/schemas/Id'}}
        - {name: listClientOrderId, in: query, schema: {$ref: '#/components/schemas/ClientOrderId'}}
        - $ref: '#/components/parameters/cancelId'
        - $ref: '#/components/parameters/nonce'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestampRequired'
        - $ref: '#/components/parameters/signatureRequired'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {$ref: '#/components/schemas/CancelledList'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v3/openOrderList:
    get:
      operationId: openOrderLists
      tags: [orders]
      summary: Open order lists on all symbols.
      x-weight: 6
      security: [{ApiKey: []}, {Token: []}]
      parameters:
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestampRequired'
        - $ref: '#/components/parameters/signatureRequired'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {type: array, items: {$ref: '#/components/schemas/OrderList'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v3/allOrderList:
    get:
      operationId: allOrderLists
      tags: [orders]
      summary: All order lists on all symbols, open or closed, by ascending id.
      x-weight: 20
      security: [{ApiKey: []}, {Token: []}]
      parameters:
        - {name: fromId, in: query, schema: {$ref: '#/components/schemas/Id'}}
        - $ref: '#/components/parameters/startTime'
        - $ref: '#/components/parameters/endTime'
        - $ref: '#/components/parameters/limit500'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestampRequired'
        - $ref: '#/components/parameters/signatureRequired'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {type: array, items: {$ref: '#/components/schemas/OrderList'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v3/myTrades:
    get:
      operationId: myTrades
      tags: [account]
      summary: The account's fills on a symbol, by ascending id.
      x-weight: 20
      security: [{ApiKey: []}, {Token: []}]
      parameters:
        - $ref: '#/components/parameters/symbolRequired'
        - $ref: '#/components/parameters/ofOrderId'
        - $ref: '#/components/parameters/startTime'
        - $ref: '#/components/parameters/endTime'
        - $ref: '#/components/parameters/fromId'
        - $ref: '#/components/parameters/limit500'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestampRequired'
        - $ref: '#/components/parameters/signatureRequired'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {type: array, items: {$ref: '#/components/schemas/OwnTrade'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v3/myPreventedMatches:
    get:
      operationId: myPreventedMatches
      tags: [orders]
      summary: Matches stopped by self-trade prevention, by order id or by prevented match id.
      x-weight: 20
      security: [{ApiKey: []}, {Token: []}]
      parameters:
        - $ref: '#/components/parameters/symbolRequired'
        - {name: preventedMatchId, in: query, schema: {$ref: '#/components/schemas/Id'}}
        - {name: orderId, in: query, schema: {$ref: '#/components/schemas/Id'}}
        - {name: fromPreventedMatchId, in: query, schema: {$ref: '#/components/schemas/Id'}}
        - $ref: '#/components/parameters/limit500'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestampRequired'
        - $ref: '#/components/parameters/signatureRequired'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {type: array, items: {$ref: '#/components/schemas/PreventedMatch'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v3/myFilters:
    get:
      operationId: myFilters
      tags: [account]
      summary: The filters for the account's orders on a symbol. They are the same for all accounts.
      x-weight: 40
      security: [{ApiKey: []}, {Token: []}]
      parameters:
        - $ref: '#/components/parameters/symbolRequired'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestampRequired'
        - $ref: '#/components/parameters/signatureRequired'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {$ref: '#/components/schemas/MyFilters'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v3/myAllocations:
    get:
      operationId: allocations
      tags: [account]
      summary: 'An empty list: there is no smart order routing.'
      x-weight: 20
      security: [{ApiKey: []}, {Token: []}]
      parameters:
        - $ref: '#/components/parameters/symbolRequired'
        - $ref: '#/components/parameters/orderId'
        - {name: fromAllocationId, in: query, schema: {type: integer, minimum: 0}}
        - $ref: '#/components/parameters/startTime'
        - $ref: '#/components/parameters/endTime'
        - $ref: '#/components/parameters/limit500'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestampRequired'
        - $ref: '#/components/parameters/signatureRequired'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {$ref: '#/components/schemas/EmptyList'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v3/account:
    get:
      operationId: account
      tags: [account]
      summary: The account's balances and the key's permissions.
      x-weight: 20
      security: [{ApiKey: []}, {Token: []}]
      parameters:
        - $ref: '#/components/parameters/omitZeroBalances'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestampRequired'
        - $ref: '#/components/parameters/signatureRequired'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {$ref: '#/components/schemas/Account'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v3/rateLimit/order:
    get:
      operationId: orderRateLimit
      tags: [account]
      summary: The account's current order counts against the rate limits.
      x-weight: 40
      security: [{ApiKey: []}, {Token: []}]
      parameters:
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestampRequired'
        - $ref: '#/components/parameters/signatureRequired'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {type: array, items: {$ref: '#/components/schemas/CountedRateLimit'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v3/account/commission:
    get:
      operationId: commission
      tags: [account]
      summary: The account's fee rates on a symbol.
      x-weight: 20
      security: [{ApiKey: []}, {Token: []}]
      parameters:
        - $ref: '#/components/parameters/symbolRequired'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestampRequired'
        - $ref: '#/components/parameters/signatureRequired'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {$ref: '#/components/schemas/Commission'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v3/ping:
    get:
      operationId: ping
      tags: [market]
      summary: Test the connection.
      x-weight: 1
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {$ref: '#/components/schemas/Empty'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v3/time:
    get:
      operationId: time
      tags: [market]
      summary: The server time.
      x-weight: 1
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {$ref: '#/components/schemas/ServerTime'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v3/exchangeInfo:
    get:
      operationId: exchangeInfo
      tags: [market]
      summary: Symbols with their filters, and the rate limits.
      x-weight: 20
      parameters:
        - $ref: '#/components/parameters/symbol'
        - $ref: '#/components/parameters/symbols'
        - $ref: '#/components/parameters/permissions'
        - $ref: '#/components/parameters/showPermissionSets'
        - $ref: '#/components/parameters/symbolStatus'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {$ref: '#/components/schemas/ExchangeInfo'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v3/depth:
    get:
      operationId: depth
      tags: [market]
      summary: The order book, aggregated by price.
      x-weight: 5
      parameters:
        - $ref: '#/components/parameters/symbolRequired'
        - $ref: '#/components/parameters/limitDepth'
        - $ref: '#/components/parameters/symbolStatus'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {$ref: '#/components/schemas/Depth'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v3/trades:
    get:
      operationId: trades
      tags: [market]
      summary: The most recent trades, oldest first.
      x-weight: 25
      parameters:
        - $ref: '#/components/parameters/symbolRequired'
        - $ref: '#/components/parameters/limit500'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {type: array, items: {$ref: '#/components/schemas/Trade'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v1/trades:
    get:
      operationId: tradesV1
      tags: [market]
      summary: The same as /api/v3/trades, for old clients.
      x-weight: 25
      parameters:
        - $ref: '#/components/parameters/symbolRequired'
        - $ref: '#/components/parameters/limit500'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {type: array, items: {$ref: '#/components/schemas/Trade'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v3/historicalTrades:
    get:
      operationId: historicalTrades
      tags: [market]
      summary: Trades starting from a given id.
      x-weight: 25
      parameters:
        - $ref: '#/components/parameters/symbolRequired'
        - $ref: '#/components/parameters/fromId'
        - $ref: '#/components/parameters/limit500'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {type: array, items: {$ref: '#/components/schemas/Trade'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v3/aggTrades:
    get:
      operationId: aggregateTrades
      tags: [market]
      summary: 'Aggregate trades: all fills of one taker order at one price.'
      x-weight: 4
      parameters:
        - $ref: '#/components/parameters/symbolRequired'
        - $ref: '#/components/parameters/fromId'
        - $ref: '#/components/parameters/startTime'
        - $ref: '#/components/parameters/endTime'
        - $ref: '#/components/parameters/limit500'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {type: array, items: {$ref: '#/components/schemas/AggregateTrade'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v3/klines:
    get:
      operationId: klines
      tags: [market]
      summary: Candles.
      x-weight: 2
      parameters:
        - $ref: '#/components/parameters/symbolRequired'
        - $ref: '#/components/parameters/intervalRequired'
        - $ref: '#/components/parameters/startTime'
        - $ref: '#/components/parameters/endTime'
        - $ref: '#/components/parameters/timeZone'
        - $ref: '#/components/parameters/limit500'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {type: array, items: {$ref: '#/components/schemas/Kline'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v3/uiKlines:
    get:
      operationId: uiKlines
      tags: [market]
      summary: The same as klines.
      x-weight: 2
      parameters:
        - $ref: '#/components/parameters/symbolRequired'
        - $ref: '#/components/parameters/intervalRequired'
        - $ref: '#/components/parameters/startTime'
        - $ref: '#/components/parameters/endTime'
        - $ref: '#/components/parameters/timeZone'
        - $ref: '#/components/parameters/limit500'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {type: array, items: {$ref: '#/components/schemas/Kline'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v3/avgPrice:
    get:
      operationId: averagePrice
      tags: [market]
      summary: The volume-weighted average price over the last few minutes.
      x-weight: 2
      parameters:
        - $ref: '#/components/parameters/symbolRequired'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {$ref: '#/components/schemas/AveragePrice'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v3/marketStatus:
    get:
      operationId: marketStatus
      tags: [market]
      summary: The market's exact trading status. An extension.
      x-weight: 1
      parameters:
        - $ref: '#/components/parameters/symbolRequired'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {$ref: '#/components/schemas/MarketStatus'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v3/ticker/24hr:
    get:
      operationId: ticker24h
      tags: [market]
      summary: 24-hour statistics. Returns an object with symbol, and an array otherwise.
      x-weight: 2
      parameters:
        - $ref: '#/components/parameters/symbol'
        - $ref: '#/components/parameters/symbols'
        - $ref: '#/components/parameters/symbolStatus'
        - $ref: '#/components/parameters/type24h'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {$ref: '#/components/schemas/Tickers'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v3/ticker:
    get:
      operationId: windowTicker
      tags: [market]
      summary: Rolling window statistics. Returns an object with symbol, and an array with symbols.
      x-weight: 4
      parameters:
        - $ref: '#/components/parameters/symbol'
        - $ref: '#/components/parameters/symbols'
        - $ref: '#/components/parameters/symbolStatus'
        - $ref: '#/components/parameters/type24h'
        - $ref: '#/components/parameters/windowSize'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {$ref: '#/components/schemas/WindowTickers'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v3/ticker/tradingDay:
    get:
      operationId: dayTicker
      tags: [market]
      summary: Statistics for the current trading day. Returns an object with symbol, and an array with symbols.
      x-weight: 4
      parameters:
        - $ref: '#/components/parameters/symbol'
        - $ref: '#/components/parameters/symbols'
        - $ref: '#/components/parameters/symbolStatus'
        - $ref: '#/components/parameters/type24h'
        - $ref: '#/components/parameters/dayZone'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {$ref: '#/components/schemas/WindowTickers'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v3/ticker/price:
    get:
      operationId: tickerPrice
      tags: [market]
      summary: The last price. Returns an object with symbol, and an array otherwise.
      x-weight: 2
      parameters:
        - $ref: '#/components/parameters/symbol'
        - $ref: '#/components/parameters/symbols'
        - $ref: '#/components/parameters/symbolStatus'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {$ref: '#/components/schemas/TickerPrices'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v3/ticker/bookTicker:
    get:
      operationId: bookTicker
      tags: [market]
      summary: The best bid and ask. Returns an object with symbol, and an array otherwise.
      x-weight: 2
      parameters:
        - $ref: '#/components/parameters/symbol'
        - $ref: '#/components/parameters/symbols'
        - $ref: '#/components/parameters/symbolStatus'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {$ref: '#/components/schemas/BookTickers'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /dapi/v1/ping:
    get:
      operationId: dapiPing
      tags: [start]
      summary: Test the connection.
      x-weight: 1
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {$ref: '#/components/schemas/Empty'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /dapi/v1/time:
    get:
      operationId: dapiTime
      tags: [start]
      summary: The server time.
      x-weight: 1
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {$ref: '#/components/schemas/ServerTime'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /dapi/v1/exchangeInfo:
    get:
      operationId: dapiExchangeInfo
      tags: [start]
      summary: 'An empty symbol list: there are no coin-margined futures.'
      x-weight: 1
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {$ref: '#/components/schemas/EmptyMarket'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /sapi/v1/system/status:
    get:
      operationId: systemStatus
      tags: [market]
      summary: Whether this node accepts commands.
      x-weight: 1
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {$ref: '#/components/schemas/SystemStatus'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /sapi/v1/account/apiRestrictions:
    get:
      operationId: apiRestrictions
      tags: [account]
      summary: What the API key or access token of this request may do.
      x-weight: 1
      security: [{ApiKey: []}, {Token: []}]
      parameters:
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestampRequired'
        - $ref: '#/components/parameters/signatureRequired'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {$ref: '#/components/schemas/ApiRestrictions'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /sapi/v1/account/info:
    get:
      operationId: accountInfo
      tags: [account]
      summary: The account's fee tier, and the products that it can use.
      x-weight: 1
      security: [{ApiKey: []}, {Token: []}]
      parameters:
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestampRequired'
        - $ref: '#/components/parameters/signatureRequired'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {$ref: '#/components/schemas/AccountInfo'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /sapi/v1/account/status:
    get:
      operationId: accountStatus
      tags: [account]
      summary: Whether the operator has frozen the account.
      x-weight: 1
      security: [{ApiKey: []}, {Token: []}]
      parameters:
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestampRequired'
        - $ref: '#/components/parameters/signatureRequired'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {$ref: '#/components/schemas/AccountStatus'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /sapi/v3/asset/getUserAsset:
    post:
      operationId: userAssets
      tags: [account]
      summary: The spot balances that are not 0. Needs only READ.
      x-weight: 5
      security: [{ApiKey: []}, {Token: []}]
      parameters:
        - name: asset
          in: query
          schema: {type: string}
        - name: needBtcValuation
          in: query
          schema: {const: false}
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestampRequired'
        - $ref: '#/components/parameters/signatureRequired'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {type: array, items: {$ref: '#/components/schemas/UserAsset'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /sapi/v1/asset/assetDetail:
    get:
      operationId: assetDetail
      tags: [account]
      summary: One asset, or all assets. An unknown asset gives an empty object.
      x-weight: 1
      security: [{ApiKey: []}, {Token: []}]
      parameters:
        - {name: asset, in: query, schema: {type: string}}
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestampRequired'
        - $ref: '#/components/parameters/signatureRequired'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {$ref: '#/components/schemas/AssetDetail'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /sapi/v1/asset/tradeFee:
    get:
      operationId: tradeFees
      tags: [account]
      summary: The account's fee rates on one symbol, or on all symbols.
      x-weight: 1
      security: [{ApiKey: []}, {Token: []}]
      parameters:
        - $ref: '#/components/parameters/symbol'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestampRequired'
        - $ref: '#/components/parameters/signatureRequired'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {$ref: '#/components/schemas/TradeFees'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /sapi/v1/spot/delist-schedule:
    get:
      operationId: delistSchedule
      tags: [market]
      summary: The announced delistings, the earliest first. Needs an API key, and ignores a signature.
      x-weight: 10
      security: [{ApiKey: []}]
      parameters:
        - $ref: '#/components/parameters/recvWindow'
        - {name: timestamp, in: query, schema: {type: integer}}
        - {name: signature, in: query, schema: {type: string}}
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {$ref: '#/components/schemas/DelistSchedule'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /sapi/v1/asset/transfer:
    post:
      operationId: transfer
      tags: [account]
      summary: Transfer funds to the account's wallet on another cluster.
      x-weight: 1
      security: [{ApiKey: []}, {Token: []}]
      parameters:
        - name: type
          in: query
          required: true
          schema: {type: string, enum: [ISOLATEDMARGIN_ISOLATEDMARGIN]}
        - name: asset
          in: query
          required: true
          schema: {type: string}
        - name: amount
          in: query
          required: true
          schema: {type: string}
        - name: fromSymbol
          in: query
          required: true
          description: The name of the source cluster.
          schema: {type: string}
        - name: toSymbol
          in: query
          required: true
          description: The name of the target cluster.
          schema: {type: string}
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestampRequired'
        - $ref: '#/components/parameters/signatureRequired'
      responses:
        '200':
          description: The funds are in transit.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {$ref: '#/components/schemas/Transfer'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
    get:
      operationId: transfers
      tags: [account]
      summary: The account's transfers between clusters, or between spot and futures, newest first.
      x-weight: 1
      security: [{ApiKey: []}, {Token: []}]
      parameters:
        - name: type
          in: query
          required: true
          schema: {type: string, enum: [ISOLATEDMARGIN_ISOLATEDMARGIN, MAIN_UMFUTURE, UMFUTURE_MAIN]}
        - name: fromSymbol
          in: query
          description: The name of the source cluster. Required for ISOLATEDMARGIN_ISOLATEDMARGIN.
          schema: {type: string}
        - name: toSymbol
          in: query
          description: The name of the target cluster. Required for ISOLATEDMARGIN_ISOLATEDMARGIN.
          schema: {type: string}
        - $ref: '#/components/parameters/startTime'
        - $ref: '#/components/parameters/endTime'
        - name: current
          in: query
          description: 'The page number. Default: 1.'
          schema: {type: integer}
        - name: size
          in: query
          description: 'Rows per page, up to 100. Default: 10.'
          schema: {type: integer}
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestampRequired'
        - $ref: '#/components/parameters/signatureRequired'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {$ref: '#/components/schemas/Transfers'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /sapi/v1/capital/config/getall:
    get:
      operationId: currencies
      tags: [start]
      summary: The coins, with their networks and withdrawal terms. Empty until the operator sets custody terms.
      x-weight: 10
      security: [{ApiKey: []}, {Token: []}]
      parameters:
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestampRequired'
        - $ref: '#/components/parameters/signatureRequired'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {type: array, items: {$ref: '#/components/schemas/Coin'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /sapi/v1/capital/deposit/address:
    get:
      operationId: depositAddress
      tags: [wallet]
      summary: The account's deposit address. The first request assigns it.
      x-weight: 10
      security: [{ApiKey: []}, {Token: []}]
      parameters:
        - name: coin
          in: query
          required: true
          schema: {type: string}
        - name: network
          in: query
          description: 'Default: the coin''s first network.'
          schema: {type: string}
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestampRequired'
        - $ref: '#/components/parameters/signatureRequired'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {$ref: '#/components/schemas/DepositAddress'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /sapi/v1/capital/deposit/address/list:
    get:
      operationId: depositAddresses
      tags: [wallet]
      summary: A list with the account's deposit address. The first request assigns it.
      x-weight: 10
      security: [{ApiKey: []}, {Token: []}]
      parameters:
        - name: coin
          in: query
          required: true
          schema: {type: string}
        - name: network
          in: query
          description: 'Default: the coin''s first network.'
          schema: {type: string}
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestampRequired'
        - $ref: '#/components/parameters/signatureRequired'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {type: array, items: {$ref: '#/components/schemas/ListedDepositAddress'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /sapi/v1/capital/deposit/hisrec:
    get:
      operationId: deposits
      tags: [wallet]
      summary: The account's deposits and the operator's manual credits, newest first.
      x-weight: 10
      security: [{ApiKey: []}, {Token: []}]
      parameters:
        - name: coin
          in: query
          schema: {type: string}
        - name: status
          in: query
          schema: {type: integer, format: int64}
        - $ref: '#/components/parameters/startTime'
        - $ref: '#/components/parameters/endTime'
        - name: offset
          in: query
          description: 'Up to 10000.'
          schema: {type: integer, format: int64}
        - name: limit
          in: query
          description: 'The default and max is 1000.'
          schema: {type: integer, format: int64}
        - name: txId
          in: query
          schema: {type: string}
        - name: includeSource
          in: query
          description: 'Adds an empty sourceAddress.'
          schema: {type: boolean}
        - name: cluster
          in: query
          description: 'Only the payments on this cluster. Default: the custody cluster; at an edge, all clusters.'
          schema: {type: string}
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestampRequired'
        - $ref: '#/components/parameters/signatureRequired'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {type: array, items: {$ref: '#/components/schemas/Deposit'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /sapi/v1/capital/withdraw/apply:
    post:
      operationId: withdraw
      tags: [wallet]
      summary: Request a withdrawal to an address on the allowlist. Needs WITHDRAW.
      x-weight: 1
      security: [{ApiKey: []}, {Token: []}]
      parameters:
        - name: coin
          in: query
          required: true
          schema: {type: string}
        - name: network
          in: query
          description: 'Default: the coin''s first network.'
          schema: {type: string}
        - name: address
          in: query
          required: true
          schema: {type: string}
        - name: addressTag
          in: query
          schema: {type: string}
        - name: amount
          in: query
          required: true
          description: 'Including the fee.'
          schema: {$ref: '#/components/schemas/DecimalParameter'}
        - name: withdrawOrderId
          in: query
          description: 'Up to 36 characters. A repeat returns the first withdrawal''s id, for at least 30 days.'
          schema: {type: string}
        - name: walletType
          in: query
          schema: {const: 0}
        - name: name
          in: query
          description: 'Has no effect, because addresses have no names.'
          schema: {type: string}
        - name: transactionFeeFlag
          in: query
          description: 'Has no effect, because every withdrawal goes through its network.'
          schema: {type: boolean}
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestampRequired'
        - $ref: '#/components/parameters/signatureRequired'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {$ref: '#/components/schemas/WithdrawalId'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /sapi/v1/capital/withdraw/cancel:
    post:
      operationId: cancelWithdrawal
      tags: [wallet]
      summary: Cancel a withdrawal that the custody system has not claimed. An extension; needs WITHDRAW.
      x-weight: 1
      security: [{ApiKey: []}, {Token: []}]
      parameters:
        - name: id
          in: query
          required: true
          schema: {type: string}
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestampRequired'
        - $ref: '#/components/parameters/signatureRequired'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {$ref: '#/components/schemas/WithdrawalId'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /sapi/v1/capital/withdraw/history:
    get:
      operationId: withdrawals
      tags: [wallet]
      summary: The account's withdrawals and the operator's manual debits, newest first.
      x-weight: 10
      security: [{ApiKey: []}, {Token: []}]
      parameters:
        - name: coin
          in: query
          schema: {type: string}
        - name: status
          in: query
          schema: {type: integer, format: int64}
        - $ref: '#/components/parameters/startTime'
        - $ref: '#/components/parameters/endTime'
        - name: offset
          in: query
          description: 'Up to 10000.'
          schema: {type: integer, format: int64}
        - name: limit
          in: query
          description: 'The default and max is 1000.'
          schema: {type: integer, format: int64}
        - name: withdrawOrderId
          in: query
          schema: {type: string}
        - name: idList
          in: query
          description: 'Ids, separated by commas.'
          schema: {type: string}
        - name: cluster
          in: query
          description: 'Only the payments on this cluster. Default: the custody cluster; at an edge, all clusters.'
          schema: {type: string}
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestampRequired'
        - $ref: '#/components/parameters/signatureRequired'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {type: array, items: {$ref: '#/components/schemas/Withdrawal'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /sapi/v1/capital/withdraw/address/list:
    get:
      operationId: allowlist
      tags: [wallet]
      summary: The account's withdrawal addresses, once for each coin of their network.
      x-weight: 10
      security: [{ApiKey: []}, {Token: []}]
      parameters:
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestampRequired'
        - $ref: '#/components/parameters/signatureRequired'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {type: array, items: {$ref: '#/components/schemas/ListedAddress'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /sapi/v1/capital/withdraw/address:
    post:
      operationId: allowAddress
      tags: [wallet]
      summary: Add an address to the allowlist. An extension; needs an access token with WITHDRAW.
      x-weight: 10
      security: [{Token: []}]
      parameters:
        - name: network
          in: query
          required: true
          schema: {type: string}
        - name: address
          in: query
          required: true
          schema: {type: string}
        - name: addressTag
          in: query
          schema: {type: string}
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {$ref: '#/components/schemas/Empty'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
    delete:
      operationId: disallowAddress
      tags: [wallet]
      summary: Remove an address from the allowlist. An extension; needs WITHDRAW.
      x-weight: 10
      security: [{ApiKey: []}, {Token: []}]
      parameters:
        - name: network
          in: query
          required: true
          schema: {type: string}
        - name: address
          in: query
          required: true
          schema: {type: string}
        - name: addressTag
          in: query
          schema: {type: string}
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestampRequired'
        - $ref: '#/components/parameters/signatureRequired'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {$ref: '#/components/schemas/Empty'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /sapi/v1/fiat/orders:
    get:
      operationId: fiatOrders
      tags: [wallet]
      summary: The latest 1,000 deposits or withdrawals of fiat currencies in the period, newest first. The capital histories list them too, with the same ids.
      x-weight: 10
      security: [{ApiKey: []}, {Token: []}]
      parameters:
        - name: transactionType
          in: query
          required: true
          description: '0: deposits, 1: withdrawals.'
          schema: {enum: [0, 1]}
        - name: beginTime
          in: query
          description: 'startTime means the same.'
          schema: {$ref: '#/components/schemas/Time'}
        - $ref: '#/components/parameters/endTime'
        - name: page
          in: query
          description: 'Default: 1.'
          schema: {type: integer, format: int64}
        - name: rows
          in: query
          description: 'Rows per page, up to 500. Default: 100.'
          schema: {type: integer, format: int64}
        - name: cluster
          in: query
          description: 'Only the payments on this cluster. Default: the custody cluster; at an edge, all clusters.'
          schema: {type: string}
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestampRequired'
        - $ref: '#/components/parameters/signatureRequired'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {$ref: '#/components/schemas/FiatOrders'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /sapi/v1/sub-account/list:
    get:
      operationId: subAccounts
      tags: [wallet]
      summary: The user's sub-accounts.
      x-weight: 1
      security: [{ApiKey: []}, {Token: []}]
      parameters:
        - name: email
          in: query
          description: 'An account number.'
          schema: {type: string}
        - name: page
          in: query
          schema: {type: integer, format: int64}
        - name: limit
          in: query
          description: 'The default and max is 200.'
          schema: {type: integer, format: int64}
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestampRequired'
        - $ref: '#/components/parameters/signatureRequired'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {$ref: '#/components/schemas/SubAccounts'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /sapi/v1/sub-account/universalTransfer:
    post:
      operationId: subAccountTransfer
      tags: [wallet]
      summary: Transfer funds between the user's accounts. Needs TRANSFER on the main account.
      x-weight: 1
      security: [{ApiKey: []}, {Token: []}]
      parameters:
        - name: fromEmail
          in: query
          description: 'An account number. Default: the main account.'
          schema: {type: string}
        - name: toEmail
          in: query
          description: 'An account number. Default: the main account.'
          schema: {type: string}
        - name: fromAccountType
          in: query
          required: true
          schema: {type: string, enum: [SPOT]}
        - name: toAccountType
          in: query
          required: true
          schema: {type: string, enum: [SPOT]}
        - name: asset
          in: query
          required: true
          schema: {type: string}
        - name: amount
          in: query
          required: true
          schema: {$ref: '#/components/schemas/DecimalParameter'}
        - $ref: '#/components/parameters/nonce'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestampRequired'
        - $ref: '#/components/parameters/signatureRequired'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {$ref: '#/components/schemas/Transfer'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
    get:
      operationId: subAccountTransfers
      tags: [wallet]
      summary: The transfers between the user's accounts, newest first. Covers the period's latest 1000.
      x-weight: 10
      security: [{ApiKey: []}, {Token: []}]
      parameters:
        - name: fromEmail
          in: query
          schema: {type: string}
        - name: toEmail
          in: query
          schema: {type: string}
        - $ref: '#/components/parameters/startTime'
        - $ref: '#/components/parameters/endTime'
        - name: page
          in: query
          schema: {type: integer, format: int64}
        - name: limit
          in: query
          schema: {type: integer, format: int64}
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestampRequired'
        - $ref: '#/components/parameters/signatureRequired'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {$ref: '#/components/schemas/SubAccountTransfers'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /sapi/v1/account/statement:
    get:
      operationId: statement
      tags: [wallet]
      summary: Every change of the account's balances on one cluster. An extension.
      x-weight: 5
      security: [{ApiKey: []}, {Token: []}]
      parameters:
        - name: startTime
          in: query
          description: 'Inclusive, in milliseconds'
          schema: {type: integer, format: int64}
        - name: endTime
          in: query
          description: 'Exclusive'
          schema: {type: integer, format: int64}
        - name: limit
          in: query
          description: 'Rows per page. The default and max is 1000'
          schema: {type: integer, format: int64}
        - name: after
          in: query
          description: 'The previous page''s cursor, from `next` or the header X-Lockstep-Next'
          schema: {type: string}
        - name: format
          in: query
          schema: {type: string, enum: [json, csv]}
        - name: cluster
          in: query
          description: 'Default: the custody cluster'
          schema: {type: string}
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestampRequired'
        - $ref: '#/components/parameters/signatureRequired'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {$ref: '#/components/schemas/Statement'}}, text/csv: {schema: {type: string}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /sapi/v1/account/liabilityProof:
    get:
      operationId: liabilityProof
      tags: [wallet]
      summary: The account's paths in the latest proof of liabilities; 404 if none is published. An extension.
      x-weight: 10
      security: [{ApiKey: []}, {Token: []}]
      parameters:
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestampRequired'
        - $ref: '#/components/parameters/signatureRequired'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {$ref: '#/components/schemas/LiabilityProof'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '404': {$ref: '#/components/responses/Refused'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /sapi/v1/asset/get-funding-asset:
    post:
      operationId: fundingAssets
      tags: [absent]
      summary: 'An empty list: there is no funding wallet. Needs only READ.'
      x-weight: 1
      security: [{ApiKey: []}, {Token: []}]
      parameters:
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestampRequired'
        - $ref: '#/components/parameters/signatureRequired'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {$ref: '#/components/schemas/EmptyList'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /sapi/v1/bswap/liquidity:
    get:
      operationId: poolShares
      tags: [absent]
      summary: 'An empty list: there is no liquidity pool.'
      x-weight: 1
      security: [{ApiKey: []}, {Token: []}]
      parameters:
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestampRequired'
        - $ref: '#/components/parameters/signatureRequired'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {$ref: '#/components/schemas/EmptyList'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /dapi/v1/balance:
    get:
      operationId: dapiBalance
      tags: [absent]
      summary: 'An empty list: there is no coin-margined wallet.'
      x-weight: 1
      security: [{ApiKey: []}, {Token: []}]
      parameters:
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestampRequired'
        - $ref: '#/components/parameters/signatureRequired'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {$ref: '#/components/schemas/EmptyList'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /sapi/v1/asset/assetDividend:
    get:
      operationId: dividends
      tags: [absent]
      summary: 'An empty list: there is no distribution of assets.'
      x-weight: 10
      security: [{ApiKey: []}, {Token: []}]
      parameters:
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestampRequired'
        - $ref: '#/components/parameters/signatureRequired'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {$ref: '#/components/schemas/EmptyRows'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /sapi/v1/simple-earn/flexible/position:
    get:
      operationId: flexiblePositions
      tags: [absent]
      summary: 'An empty list: there is no savings product.'
      x-weight: 1
      security: [{ApiKey: []}, {Token: []}]
      parameters:
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestampRequired'
        - $ref: '#/components/parameters/signatureRequired'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {$ref: '#/components/schemas/EmptyRows'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /sapi/v1/simple-earn/locked/position:
    get:
      operationId: lockedPositions
      tags: [absent]
      summary: 'An empty list: there is no savings product.'
      x-weight: 1
      security: [{ApiKey: []}, {Token: []}]
      parameters:
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestampRequired'
        - $ref: '#/components/parameters/signatureRequired'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {$ref: '#/components/schemas/EmptyRows'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /sapi/v1/simple-earn/flexible/history/rewardsRecord:
    get:
      operationId: flexibleRewards
      tags: [absent]
      summary: 'An empty list: there is no savings product.'
      x-weight: 1
      security: [{ApiKey: []}, {Token: []}]
      parameters:
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestampRequired'
        - $ref: '#/components/parameters/signatureRequired'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {$ref: '#/components/schemas/EmptyRows'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /sapi/v1/simple-earn/locked/history/rewardsRecord:
    get:
      operationId: lockedRewards
      tags: [absent]
      summary: 'An empty list: there is no savings product.'
      x-weight: 1
      security: [{ApiKey: []}, {Token: []}]
      parameters:
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestampRequired'
        - $ref: '#/components/parameters/signatureRequired'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {$ref: '#/components/schemas/EmptyRows'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /sapi/v1/fiat/payments:
    get:
      operationId: fiatPayments
      tags: [absent]
      summary: 'An empty list: there is no purchase by card.'
      x-weight: 1
      security: [{ApiKey: []}, {Token: []}]
      parameters:
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestampRequired'
        - $ref: '#/components/parameters/signatureRequired'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {$ref: '#/components/schemas/EmptyData'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /sapi/v1/pay/transactions:
    get:
      operationId: payTransactions
      tags: [absent]
      summary: 'An empty list: there is no payment between users.'
      x-weight: 1
      security: [{ApiKey: []}, {Token: []}]
      parameters:
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestampRequired'
        - $ref: '#/components/parameters/signatureRequired'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {$ref: '#/components/schemas/EmptyData'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /sapi/v1/convert/tradeFlow:
    get:
      operationId: conversions
      tags: [absent]
      summary: 'An empty list: there is no conversion service.'
      x-weight: 1
      security: [{ApiKey: []}, {Token: []}]
      parameters:
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestampRequired'
        - $ref: '#/components/parameters/signatureRequired'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {$ref: '#/components/schemas/NoConversions'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /sapi/v1/asset/dribblet:
    get:
      operationId: dustLog
      tags: [absent]
      summary: 'An empty list: there is no conversion of small balances.'
      x-weight: 1
      security: [{ApiKey: []}, {Token: []}]
      parameters:
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestampRequired'
        - $ref: '#/components/parameters/signatureRequired'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {$ref: '#/components/schemas/NoDust'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /sapi/v1/futures/loan/wallet:
    get:
      operationId: collaterals
      tags: [absent]
      summary: 'An empty list: there is no loan.'
      x-weight: 1
      security: [{ApiKey: []}, {Token: []}]
      parameters:
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestampRequired'
        - $ref: '#/components/parameters/signatureRequired'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {$ref: '#/components/schemas/NoCollateral'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /sapi/v1/margin/allPairs:
    get:
      operationId: marginPairs
      tags: [start]
      summary: 'An empty list: there is no margin trading.'
      x-weight: 1
      security: [{ApiKey: []}, {Token: []}]
      parameters:
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestampRequired'
        - $ref: '#/components/parameters/signatureRequired'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {$ref: '#/components/schemas/EmptyList'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /sapi/v1/margin/isolated/allPairs:
    get:
      operationId: isolatedMarginPairs
      tags: [start]
      summary: 'An empty list: there is no margin trading.'
      x-weight: 1
      security: [{ApiKey: []}, {Token: []}]
      parameters:
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestampRequired'
        - $ref: '#/components/parameters/signatureRequired'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {$ref: '#/components/schemas/EmptyList'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /healthz:
    get:
      operationId: health
      tags: [operation]
      summary: Whether the exchange is serving requests, and if not, why.
      responses:
        '200':
          description: The exchange is serving requests.
          content: {text/plain: {schema: {const: ok}}}
        '503':
          description: The exchange is not serving requests, or not yet. The body gives the reason.
          content: {text/plain: {schema: {type: string, minLength: 1}}}
  /leaderz:
    get:
      operationId: leader
      tags: [operation]
      summary: Whether this node is the leader, which serves orders and signed queries, and if not, why.
      responses:
        '200':
          description: This node is the leader. A standalone exchange always is.
          content: {text/plain: {schema: {const: leader}}}
        '503':
          description: This node is not the leader, or is not serving requests. The body gives the reason.
          content: {text/plain: {schema: {type: string, minLength: 1}}}
  /metrics:
    get:
      operationId: metrics
      tags: [operation]
      summary: Counters and gauges in the Prometheus text format.
      responses:
        '200':
          description: The metrics.
          content: {text/plain: {schema: {type: string, pattern: '^# HELP lockstep_'}}}
        '403': {description: 'The request has no operator''s credentials, and does not come from an internal address.'}
components:
  securitySchemes:
    ApiKey: {type: apiKey, in: header, name: X-MBX-APIKEY}
    Token: {type: http, scheme: bearer, bearerFormat: JWT, description: 'An access token from the Auth service. The request needs no signature or timestamp.'}
  headers:
    UsedWeight: {description: The request weight that this IP address has used in the current minute., required: true, schema: {type: string, pattern: '^[0-9]+$'}}
    OrderCount: {description: The account's order count in the current interval., required: true, schema: {type: string, pattern: '^[0-9]+$'}}
    RetryAfter: {description: Seconds to wait., required: true, schema: {type: string, pattern: '^[0-9]+$'}}
  responses:
    Refused:
      description: The request is invalid, or the engine rejected it.
      content: {application/json: {schema: {$ref: '#/components/schemas/Error'}}}
    Unauthorized:
      description: The key is malformed or unknown, or lacks the permission.
      content: {application/json: {schema: {$ref: '#/components/schemas/Error'}}}
    Banned:
      description: The IP address is banned because it kept sending requests after 429 responses (-1003).
      headers:
        X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
        X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
        Retry-After: {$ref: '#/components/headers/RetryAfter'}
      content: {application/json: {schema: {$ref: '#/components/schemas/Error'}}}
    TooMany:
      description: A weight, request or order rate limit was exceeded.
      headers:
        X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
        X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
        Retry-After: {$ref: '#/components/headers/RetryAfter'}
      content: {application/json: {schema: {$ref: '#/components/schemas/Error'}}}
    Unavailable:
      description: The exchange cannot serve this request now (-1001, -1008, -1016), or the outcome is unknown (-1006, -1007).
      content: {application/json: {schema: {$ref: '#/components/schemas/Error'}}}
    NotReplaced:
      description: The request had no effect. If it was attempted, the response has the results of both halves (-2022).
      content:
        application/json:
          schema: {oneOf: [{$ref: '#/components/schemas/Error'}, {$ref: '#/components/schemas/CancelReplaceError'}]}
    HalfReplaced:
      description: One half succeeded and the other failed (-2021).
      content: {application/json: {schema: {$ref: '#/components/schemas/CancelReplaceError'}}}
  parameters:
    symbolRequired:
      name: symbol
      in: query
      required: true
      schema: {type: string, pattern: '^[A-Z0-9-_.]{1,20}$', examples: [BTCUSDT]}
    sideRequired:
      name: side
      in: query
      required: true
      schema: {enum: [BUY, SELL]}
    typeRequired:
      name: type
      in: query
      required: true
      schema: {enum: [LIMIT, MARKET, LIMIT_MAKER, STOP_LOSS, STOP_LOSS_LIMIT, TAKE_PROFIT, TAKE_PROFIT_LIMIT]}
    timeInForce:
      name: timeInForce
      in: query
      description: Only for LIMIT orders.
      schema: {enum: [GTC, IOC, FOK]}
    quantity:
      name: quantity
      in: query
      schema: {$ref: '#/components/schemas/DecimalParameter'}
    quoteOrderQty:
      name: quoteOrderQty
      in: query
      description: 'The amount to spend or receive, as an alternative to quantity for a MARKET order. The order trades whole lots.'
      schema: {$ref: '#/components/schemas/DecimalParameter'}
    price:
      name: price
      in: query
      description: For all order types that have a limit price.
      schema: {$ref: '#/components/schemas/DecimalParameter'}
    stopPrice:
      name: stopPrice
      in: query
      description: The trigger price of STOP_LOSS, STOP_LOSS_LIMIT, TAKE_PROFIT and TAKE_PROFIT_LIMIT orders.
      schema: {$ref: '#/components/schemas/DecimalParameter'}
    trailingDelta:
      name: trailingDelta
      in: query
      description: >-
        The distance at which the trigger trails the price, in basis points. Trailing starts at stopPrice, or immediately if there
        is none. Only for conditional orders.
      schema: {type: integer, minimum: 10, maximum: 2000}
    icebergQty:
      name: icebergQty
      in: query
      description: The maximum visible quantity. Only for GTC orders with a limit price.
      schema: {$ref: '#/components/schemas/DecimalParameter'}
    pegPriceType:
      name: pegPriceType
      in: query
      description: >-
        Prices the order from the book on entry. PRIMARY_PEG uses the best price on the order's own side, and MARKET_PEG the best
        price on the opposite side. price is then optional, and sets the worst acceptable price.
      schema: {type: string, enum: [PRIMARY_PEG, MARKET_PEG]}
    pegOffsetType:
      name: pegOffsetType
      in: query
      schema: {type: string, enum: [PRICE_LEVEL]}
    pegOffsetValue:
      name: pegOffsetValue
      in: query
      description: The number of price levels behind the best.
      schema: {type: integer, minimum: 1, maximum: 100}
    newClientOrderId:
      name: newClientOrderId
      in: query
      description: Unique among the account's open orders. The server generates one if it is omitted.
      schema: {$ref: '#/components/schemas/ClientOrderId'}
    selfTradePreventionMode:
      name: selfTradePreventionMode
      in: query
      schema: {enum: [NONE, EXPIRE_TAKER, EXPIRE_MAKER, EXPIRE_BOTH, DECREMENT, TRANSFER], default: NONE}
    newOrderRespType:
      name: newOrderRespType
      in: query
      description: 'Default: FULL for LIMIT and MARKET, ACK for LIMIT_MAKER.'
      schema: {enum: [ACK, RESULT, FULL]}
    strategyId:
      name: strategyId
      in: query
      description: The client's own label, which responses and events return if it is a positive 64-bit integer. Any other value is ignored.
      schema: {type: integer}
    strategyType:
      name: strategyType
      in: query
      description: A second label, like strategyId.
      schema: {type: integer}
    recvWindow:
      name: recvWindow
      in: query
      description: Milliseconds, up to three decimals.
      schema: {type: number, exclusiveMinimum: 0, maximum: 60000, default: 5000}
    nonce:
      name: nonce
      in: query
      description: Requests with the same account, endpoint and nonce are the same request. A repeat gets the original response, even with a new signature.
      schema: {type: string, pattern: '^[a-zA-Z0-9-_]{1,64}$'}
    timestampRequired:
      name: timestamp
      in: query
      required: true
      description: At most recvWindow behind the server's clock, and at most 5,000 ms ahead of it.
      schema: {$ref: '#/components/schemas/Time'}
    signatureRequired:
      name: signature
      in: query
      required: true
      schema: {type: string, pattern: '^[0-9a-fA-F]{64}$'}
    orderId:
      name: orderId
      in: query
      description: Send this, the client id, or both. If you send both, they must identify the same order.
      schema: {$ref: '#/components/schemas/Id'}
    origClientOrderId:
      name: origClientOrderId
      in: query
      schema: {$ref: '#/components/schemas/ClientOrderId'}
    cancelId:
      name: newClientOrderId
      in: query
      description: The client id of the cancel request.
      schema: {$ref: '#/components/schemas/ClientOrderId'}
    cancelRestrictions:
      name: cancelRestrictions
      in: query
      schema: {enum: [ONLY_NEW, ONLY_PARTIALLY_FILLED]}
    computeCommissionRates:
      name: computeCommissionRates
      in: query
      schema: {type: boolean, default: false}
    cancelReplaceModeRequired:
      name: cancelReplaceMode
      in: query
      required: true
      schema: {enum: [STOP_ON_FAILURE, ALLOW_FAILURE]}
    cancelOrderId:
      name: cancelOrderId
      in: query
      schema: {$ref: '#/components/schemas/Id'}
    cancelOrigClientOrderId:
      name: cancelOrigClientOrderId
      in: query
      schema: {$ref: '#/components/schemas/ClientOrderId'}
    cancelNewClientOrderId:
      name: cancelNewClientOrderId
      in: query
      schema: {$ref: '#/components/schemas/ClientOrderId'}
    orderRateLimitExceededMode:
      name: orderRateLimitExceededMode
      in: query
      schema: {enum: [DO_NOTHING, CANCEL_ONLY], default: DO_NOTHING}
    newQtyRequired:
      name: newQty
      in: query
      required: true
      description: Must be below the current quantity and above the filled quantity.
      schema: {$ref: '#/components/schemas/DecimalParameter'}
    symbol:
      name: symbol
      in: query
      schema: {type: string, pattern: '^[A-Z0-9-_.]{1,20}$', examples: [BTCUSDT]}
    fromOrderId:
      name: orderId
      in: query
      description: The first order to return.
      schema: {$ref: '#/components/schemas/Id'}
    startTime:
      name: startTime
      in: query
      schema: {$ref: '#/components/schemas/Time'}
    endTime:
      name: endTime
      in: query
      schema: {$ref: '#/components/schemas/Time'}
    limit500:
      name: limit
      in: query
      description: At most 1,000; larger values are capped.
      schema: {type: integer, minimum: 1, default: 500}
    ofOrderId:
      name: orderId
      in: query
      description: Only the fills of this order.
      schema: {$ref: '#/components/schemas/Id'}
    fromId:
      name: fromId
      in: query
      description: The first trade to return.
      schema: {type: integer, minimum: 0}
    omitZeroBalances:
      name: omitZeroBalances
      in: query
      schema: {type: boolean, default: false}
    symbols:
      name: symbols
      in: query
      description: A JSON array of names.
      schema: {type: string, pattern: '^\[.*\]$', examples: ['["BTCUSDT","ETHUSDT"]']}
    permissions:
      name: permissions
      in: query
      schema: {type: string, examples: [SPOT]}
    showPermissionSets:
      name: showPermissionSets
      in: query
      schema: {type: boolean}
    symbolStatus:
      name: symbolStatus
      in: query
      schema: {enum: [TRADING, HALT, BREAK]}
    limitDepth:
      name: limit
      in: query
      description: Levels per side. At most 5,000; larger values are capped.
      schema: {type: integer, minimum: 1, default: 100}
    intervalRequired:
      name: interval
      in: query
      required: true
      schema: {enum: [1s, 1m, 3m, 5m, 15m, 30m, 1h, 2h, 4h, 6h, 8h, 12h, 1d, 3d, 1w, 1M]}
    timeZone:
      name: timeZone
      in: query
      description: Only UTC.
      schema: {enum: ['0', '0:00'], default: '0'}
    windowSize:
      name: windowSize
      in: query
      description: 1m to 59m, 1h to 23h, or 1d to 7d
      schema: {type: string, default: 1d, pattern: '^\d{1,2}[mhd]$'}
    dayZone:
      name: timeZone
      in: query
      description: The UTC offset at which the day starts, from -12:00 to +14:00
      schema: {type: string, default: '0', pattern: '^[-+]?\d{1,2}(:\d{2})?$'}
    type24h:
      name: type
      in: query
      schema: {enum: [FULL, MINI], default: FULL}
  schemas:
    Decimal:
      description: A number with eight decimals, as a string. A price has nine or ten if its symbol's price scale has.
      type: string
      pattern: '^-?[0-9]+\.[0-9]{8,10}$'
    DecimalParameter:
      description: A number with at most eight decimals, or a price with at most ten.
      type: string
      pattern: '^[0-9]{1,20}(\.[0-9]{1,10})?$'
    Time:
      description: Milliseconds since 1970, UTC. Responses use microseconds if X-MBX-TIME-UNIT requests them. Requests may also use microseconds.
      type: integer
      minimum: 0
    WorkingTime:
      description: When the order became active, or -1 while it waits for its trigger.
      type: integer
      minimum: -1
    Id:
      description: Below 2^53, so that every client can represent it exactly.
      type: integer
      minimum: 0
      maximum: 9007199254740991
    ClientOrderId:
      type: string
      pattern: '^[.A-Z:/a-z0-9_-]{1,36}$'
    ListId: {type: integer, minimum: -1, description: 'The id of the order''s list, or -1 if it is not in a list.'}
    Side: {enum: [BUY, SELL]}
    OrderType: {enum: [LIMIT, MARKET, LIMIT_MAKER, STOP_LOSS, STOP_LOSS_LIMIT, TAKE_PROFIT, TAKE_PROFIT_LIMIT]}
    TimeInForce: {enum: [GTC, IOC, FOK]}
    OrderStatus: {enum: [NEW, PENDING_NEW, PARTIALLY_FILLED, FILLED, CANCELED, EXPIRED, EXPIRED_IN_MATCH]}
    SelfTradePrevention: {enum: [NONE, EXPIRE_TAKER, EXPIRE_MAKER, EXPIRE_BOTH, DECREMENT, TRANSFER]}
    ExpiryReason:
      enum: [UNFILLED_FOK_ORDER_EXPIRED, UNFILLED_IOC_QUANTITY_EXPIRED, INSUFFICIENT_LIQUIDITY, OCO_TRIGGER, OTO_PHASE_ONE_EXPIRED, REJECTED,
        EXECUTION_RULE_PRICE_RANGE_EXCEEDED, FILL_LIMIT]
    Interval: {enum: [1s, 1m, 3m, 5m, 15m, 30m, 1h, 2h, 4h, 6h, 8h, 12h, 1d, 3d, 1w, 1M]}
    Error:
      type: object
      additionalProperties: false
      required: [code, msg]
      properties:
        code: {type: integer, maximum: -1000}
        msg: {type: string}
    Empty: {type: object, additionalProperties: false}
    Amendment:
      type: object
      additionalProperties: false
      required: [symbol, orderId, executionId, origClientOrderId, newClientOrderId, origQty, newQty, time]
      properties:
        symbol: {type: string}
        orderId: {$ref: '#/components/schemas/Id'}
        executionId: {$ref: '#/components/schemas/Id'}
        origClientOrderId: {$ref: '#/components/schemas/ClientOrderId'}
        newClientOrderId: {$ref: '#/components/schemas/ClientOrderId'}
        origQty: {$ref: '#/components/schemas/Decimal'}
        newQty: {$ref: '#/components/schemas/Decimal'}
        time: {$ref: '#/components/schemas/Time'}
    PreventedMatch:
      type: object
      additionalProperties: false
      required: [symbol, preventedMatchId, takerOrderId, makerSymbol, makerOrderId, tradeGroupId, selfTradePreventionMode, price, transactTime]
      properties:
        symbol: {type: string}
        preventedMatchId: {$ref: '#/components/schemas/Id'}
        takerOrderId: {$ref: '#/components/schemas/Id'}
        makerSymbol: {type: string}
        makerOrderId: {$ref: '#/components/schemas/Id'}
        tradeGroupId: {type: integer, format: int64, description: "-1 if both orders belong to the same account"}
        selfTradePreventionMode: {$ref: '#/components/schemas/SelfTradePrevention'}
        price: {$ref: '#/components/schemas/Decimal'}
        makerPreventedQuantity: {$ref: '#/components/schemas/Decimal'}
        takerPreventedQuantity: {$ref: '#/components/schemas/Decimal'}
        transactTime: {$ref: '#/components/schemas/Time'}
    Countdown:
      type: object
      additionalProperties: false
      required: [countdownTime]
      properties:
        countdownTime: {type: string, pattern: '^[0-9]+$', example: '10000'}
    Transfers:
      type: object
      additionalProperties: false
      required: [total, rows]
      properties:
        total: {type: integer}
        rows:
          type: array
          items:
            type: object
            additionalProperties: false
            required: [asset, amount, type, status, tranId, timestamp]
            properties:
              asset: {type: string}
              amount: {$ref: '#/components/schemas/Decimal'}
              type: {type: string}
              status: {type: string, enum: [PENDING, CONFIRMED, FAILED]}
              tranId: {type: integer, format: int64}
              timestamp: {type: integer, format: int64}
    Transfer:
      type: object
      additionalProperties: false
      required: [tranId]
      properties:
        tranId: {type: integer, format: int64}
    EmptyList: {type: array, maxItems: 0}
    EmptyRows:
      type: object
      additionalProperties: false
      required: [rows, total]
      properties:
        rows: {$ref: '#/components/schemas/EmptyList'}
        total: {const: 0}
    EmptyData:
      type: object
      additionalProperties: false
      required: [code, message, data, total, success]
      properties:
        code: {const: '000000'}
        message: {const: success}
        data: {$ref: '#/components/schemas/EmptyList'}
        total: {const: 0}
        success: {const: true}
    NoConversions:
      type: object
      additionalProperties: false
      required: [list, moreData]
      properties:
        list: {$ref: '#/components/schemas/EmptyList'}
        moreData: {const: false}
    NoDust:
      type: object
      additionalProperties: false
      required: [total, userAssetDribblets]
      properties:
        total: {const: 0}
        userAssetDribblets: {$ref: '#/components/schemas/EmptyList'}
    NoCollateral:
      type: object
      additionalProperties: false
      required: [crossCollaterals]
      properties:
        crossCollaterals: {$ref: '#/components/schemas/EmptyList'}
    ServerTime:
      type: object
      additionalProperties: false
      required: [serverTime]
      properties:
        serverTime: {$ref: '#/components/schemas/Time'}
    EmptyMarket:
      type: object
      additionalProperties: false
      required: [timezone, rateLimits, exchangeFilters, assets, symbols]
      properties:
        timezone: {const: UTC}
        rateLimits: {$ref: '#/components/schemas/EmptyList'}
        exchangeFilters: {$ref: '#/components/schemas/EmptyList'}
        assets: {$ref: '#/components/schemas/EmptyList'}
        symbols: {$ref: '#/components/schemas/EmptyList'}
    OrderAck:
      description: The response for newOrderRespType ACK.
      type: object
      additionalProperties: false
      required: [symbol, orderId, orderListId, clientOrderId, transactTime]
      properties:
        symbol: {type: string}
        orderId: {$ref: '#/components/schemas/Id'}
        orderListId: {$ref: '#/components/schemas/ListId'}
        clientOrderId: {$ref: '#/components/schemas/ClientOrderId'}
        transactTime: {$ref: '#/components/schemas/Time'}
    OrderResult:
      description: The response for newOrderRespType RESULT.
      type: object
      additionalProperties: false
      required:
        [symbol, orderId, orderListId, clientOrderId, transactTime, price, origQty, executedQty, origQuoteOrderQty, cummulativeQuoteQty, status,
         timeInForce, type, side, workingTime, selfTradePreventionMode]
      properties:
        symbol: {type: string}
        orderId: {$ref: '#/components/schemas/Id'}
        orderListId: {$ref: '#/components/schemas/ListId'}
        clientOrderId: {$ref: '#/components/schemas/ClientOrderId'}
        transactTime: {$ref: '#/components/schemas/Time'}
        price: {$ref: '#/components/schemas/Decimal'}
        origQty: {$ref: '#/components/schemas/Decimal'}
        executedQty: {$ref: '#/components/schemas/Decimal'}
        origQuoteOrderQty: {$ref: '#/components/schemas/Decimal'}
        cummulativeQuoteQty: {$ref: '#/components/schemas/Decimal'}
        status: {$ref: '#/components/schemas/OrderStatus'}
        timeInForce: {$ref: '#/components/schemas/TimeInForce'}
        type: {$ref: '#/components/schemas/OrderType'}
        side: {$ref: '#/components/schemas/Side'}
        stopPrice: {$ref: '#/components/schemas/Decimal'}
        trailingDelta: {type: integer, description: Only for trailing stops.}
        icebergQty: {$ref: '#/components/schemas/Decimal'}
        trailingTime: {type: integer, description: 'When the order started trailing, or -1 if it is not trailing.'}
        strategyId: {type: integer}
        strategyType: {type: integer}
        pegPriceType: {type: string, enum: [PRIMARY_PEG, MARKET_PEG], description: Only for pegged orders.}
        pegOffsetType: {type: string, enum: [PRICE_LEVEL]}
        pegOffsetValue: {type: integer}
        peggedPrice: {$ref: '#/components/schemas/Decimal'}
        workingTime: {$ref: '#/components/schemas/WorkingTime'}
        selfTradePreventionMode: {$ref: '#/components/schemas/SelfTradePrevention'}
        preventedQuantity: {$ref: '#/components/schemas/Decimal'}
        expiryReason: {$ref: '#/components/schemas/ExpiryReason'}
    OrderFull:
      description: The response for newOrderRespType FULL.
      type: object
      additionalProperties: false
      required:
        [symbol, orderId, orderListId, clientOrderId, transactTime, price, origQty, executedQty, origQuoteOrderQty, cummulativeQuoteQty, status,
         timeInForce, type, side, workingTime, selfTradePreventionMode, fills]
      properties:
        symbol: {type: string}
        orderId: {$ref: '#/components/schemas/Id'}
        orderListId: {$ref: '#/components/schemas/ListId'}
        clientOrderId: {$ref: '#/components/schemas/ClientOrderId'}
        transactTime: {$ref: '#/components/schemas/Time'}
        price: {$ref: '#/components/schemas/Decimal'}
        origQty: {$ref: '#/components/schemas/Decimal'}
        executedQty: {$ref: '#/components/schemas/Decimal'}
        origQuoteOrderQty: {$ref: '#/components/schemas/Decimal'}
        cummulativeQuoteQty: {$ref: '#/components/schemas/Decimal'}
        status: {$ref: '#/components/schemas/OrderStatus'}
        timeInForce: {$ref: '#/components/schemas/TimeInForce'}
        type: {$ref: '#/components/schemas/OrderType'}
        side: {$ref: '#/components/schemas/Side'}
        stopPrice: {$ref: '#/components/schemas/Decimal'}
        trailingDelta: {type: integer, description: Only for trailing stops.}
        icebergQty: {$ref: '#/components/schemas/Decimal'}
        trailingTime: {type: integer, description: 'When the order started trailing, or -1 if it is not trailing.'}
        strategyId: {type: integer}
        strategyType: {type: integer}
        pegPriceType: {type: string, enum: [PRIMARY_PEG, MARKET_PEG], description: Only for pegged orders.}
        pegOffsetType: {type: string, enum: [PRICE_LEVEL]}
        pegOffsetValue: {type: integer}
        peggedPrice: {$ref: '#/components/schemas/Decimal'}
        workingTime: {$ref: '#/components/schemas/WorkingTime'}
        selfTradePreventionMode: {$ref: '#/components/schemas/SelfTradePrevention'}
        fills: {type: array, items: {$ref: '#/components/schemas/OrderFill'}}
        preventedQuantity: {$ref: '#/components/schemas/Decimal'}
        expiryReason: {$ref: '#/components/schemas/ExpiryReason'}
    OrderFill:
      type: object
      additionalProperties: false
      required: [price, qty, commission, commissionAsset, tradeId]
      properties:
        price: {$ref: '#/components/schemas/Decimal'}
        qty: {$ref: '#/components/schemas/Decimal'}
        commission: {$ref: '#/components/schemas/Decimal'}
        commissionAsset: {type: string}
        tradeId: {$ref: '#/components/schemas/Id'}
    PlacedOrder:
      oneOf: [{$ref: '#/components/schemas/OrderAck'}, {$ref: '#/components/schemas/OrderResult'}, {$ref: '#/components/schemas/OrderFull'}]
    CancelledOrder:
      type: object
      additionalProperties: false
      required:
        [symbol, origClientOrderId, orderId, orderListId, clientOrderId, transactTime, price, origQty, executedQty, origQuoteOrderQty,
         cummulativeQuoteQty, status, timeInForce, type, side, selfTradePreventionMode]
      properties:
        symbol: {type: string}
        origClientOrderId: {$ref: '#/components/schemas/ClientOrderId'}
        orderId: {$ref: '#/components/schemas/Id'}
        orderListId: {$ref: '#/components/schemas/ListId'}
        clientOrderId: {$ref: '#/components/schemas/ClientOrderId'}
        transactTime: {$ref: '#/components/schemas/Time'}
        price: {$ref: '#/components/schemas/Decimal'}
        origQty: {$ref: '#/components/schemas/Decimal'}
        executedQty: {$ref: '#/components/schemas/Decimal'}
        origQuoteOrderQty: {$ref: '#/components/schemas/Decimal'}
        cummulativeQuoteQty: {$ref: '#/components/schemas/Decimal'}
        status: {const: CANCELED}
        timeInForce: {$ref: '#/components/schemas/TimeInForce'}
        type: {$ref: '#/components/schemas/OrderType'}
        side: {$ref: '#/components/schemas/Side'}
        stopPrice: {$ref: '#/components/schemas/Decimal'}
        trailingDelta: {type: integer, description: Only for trailing stops.}
        icebergQty: {$ref: '#/components/schemas/Decimal'}
        trailingTime: {type: integer, description: 'When the order started trailing, or -1 if it is not trailing.'}
        strategyId: {type: integer}
        strategyType: {type: integer}
        pegPriceType: {type: string, enum: [PRIMARY_PEG, MARKET_PEG], description: Only for pegged orders.}
        pegOffsetType: {type: string, enum: [PRICE_LEVEL]}
        pegOffsetValue: {type: integer}
        peggedPrice: {$ref: '#/components/schemas/Decimal'}
        selfTradePreventionMode: {$ref: '#/components/schemas/SelfTradePrevention'}
        preventedQuantity: {$ref: '#/components/schemas/Decimal'}
    ListedOrder:
      type: object
      additionalProperties: false
      required: [symbol, orderId, clientOrderId]
      properties:
        symbol: {type: string}
        orderId: {$ref: '#/components/schemas/Id'}
        clientOrderId: {$ref: '#/components/schemas/ClientOrderId'}
    OrderList:
      type: object
      additionalProperties: false
      required:
        [orderListId, contingencyType, listStatusType, listOrderStatus, listClientOrderId, transactionTime, symbol, orders]
      properties:
        orderListId: {$ref: '#/components/schemas/Id'}
        contingencyType: {enum: [OCO, OTO]}
        listStatusType: {enum: [EXEC_STARTED, ALL_DONE]}
        listOrderStatus: {enum: [EXECUTING, ALL_DONE]}
        listClientOrderId: {$ref: '#/components/schemas/ClientOrderId'}
        transactionTime: {$ref: '#/components/schemas/Time'}
        symbol: {type: string}
        orders: {type: array, minItems: 2, maxItems: 3, items: {$ref: '#/components/schemas/ListedOrder'}}
    PlacedList:
      type: object
      additionalProperties: false
      required:
        [orderListId, contingencyType, listStatusType, listOrderStatus, listClientOrderId, transactionTime, symbol, orders, orderReports]
      properties:
        orderListId: {$ref: '#/components/schemas/Id'}
        contingencyType: {enum: [OCO, OTO]}
        listStatusType: {enum: [EXEC_STARTED, ALL_DONE]}
        listOrderStatus: {enum: [EXECUTING, ALL_DONE]}
        listClientOrderId: {$ref: '#/components/schemas/ClientOrderId'}
        transactionTime: {$ref: '#/components/schemas/Time'}
        symbol: {type: string}
        orders: {type: array, minItems: 2, maxItems: 3, items: {$ref: '#/components/schemas/ListedOrder'}}
        orderReports: {type: array, items: {$ref: '#/components/schemas/PlacedOrder'}}
    CancelledList:
      type: object
      additionalProperties: false
      required:
        [orderListId, contingencyType, listStatusType, listOrderStatus, listClientOrderId, transactionTime, symbol, orders, orderReports]
      properties:
        orderListId: {$ref: '#/components/schemas/Id'}
        contingencyType: {enum: [OCO, OTO]}
        listStatusType: {enum: [EXEC_STARTED, ALL_DONE]}
        listOrderStatus: {enum: [EXECUTING, ALL_DONE]}
        listClientOrderId: {$ref: '#/components/schemas/ClientOrderId'}
        transactionTime: {$ref: '#/components/schemas/Time'}
        symbol: {type: string}
        orders: {type: array, minItems: 2, maxItems: 3, items: {$ref: '#/components/schemas/ListedOrder'}}
        orderReports: {type: array, items: {$ref: '#/components/schemas/CancelledOrder'}}
    Order:
      type: object
      additionalProperties: false
      required:
        [symbol, orderId, orderListId, clientOrderId, price, origQty, executedQty, cummulativeQuoteQty, status, timeInForce, type, side, stopPrice,
         icebergQty, time, updateTime, isWorking, workingTime, origQuoteOrderQty, selfTradePreventionMode]
      properties:
        symbol: {type: string}
        orderId: {$ref: '#/components/schemas/Id'}
        orderListId: {$ref: '#/components/schemas/ListId'}
        clientOrderId: {$ref: '#/components/schemas/ClientOrderId'}
        price: {$ref: '#/components/schemas/Decimal'}
        origQty: {$ref: '#/components/schemas/Decimal'}
        executedQty: {$ref: '#/components/schemas/Decimal'}
        cummulativeQuoteQty: {$ref: '#/components/schemas/Decimal'}
        status: {$ref: '#/components/schemas/OrderStatus'}
        timeInForce: {$ref: '#/components/schemas/TimeInForce'}
        type: {$ref: '#/components/schemas/OrderType'}
        side: {$ref: '#/components/schemas/Side'}
        stopPrice: {$ref: '#/components/schemas/Decimal'}
        trailingDelta: {type: integer, description: Only for trailing stops.}
        trailingTime: {type: integer, description: 'When the order started trailing, or -1 if it is not trailing.'}
        strategyId: {type: integer}
        strategyType: {type: integer}
        pegPriceType: {type: string, enum: [PRIMARY_PEG, MARKET_PEG], description: Only for pegged orders.}
        pegOffsetType: {type: string, enum: [PRICE_LEVEL]}
        pegOffsetValue: {type: integer}
        peggedPrice: {$ref: '#/components/schemas/Decimal'}
        icebergQty: {$ref: '#/components/schemas/Decimal'}
        time: {$ref: '#/components/schemas/Time'}
        updateTime: {$ref: '#/components/schemas/Time'}
        isWorking: {type: boolean}
        workingTime: {$ref: '#/components/schemas/WorkingTime'}
        origQuoteOrderQty: {$ref: '#/components/schemas/Decimal'}
        selfTradePreventionMode: {$ref: '#/components/schemas/SelfTradePrevention'}
        preventedQuantity: {$ref: '#/components/schemas/Decimal'}
        expiryReason: {$ref: '#/components/schemas/ExpiryReason'}
    Amended:
      type: object
      additionalProperties: false
      required: [transactTime, executionId, amendedOrder]
      properties:
        transactTime: {$ref: '#/components/schemas/Time'}
        executionId: {$ref: '#/components/schemas/Id'}
        amendedOrder: {$ref: '#/components/schemas/AmendedOrder'}
    AmendedOrder:
      description: Some field names differ from other responses.
      type: object
      additionalProperties: false
      required:
        [symbol, orderId, orderListId, origClientOrderId, clientOrderId, price, qty, executedQty, preventedQty, quoteOrderQty, cumulativeQuoteQty,
         status, timeInForce, type, side, workingTime, selfTradePreventionMode]
      properties:
        symbol: {type: string}
        orderId: {$ref: '#/components/schemas/Id'}
        orderListId: {$ref: '#/components/schemas/ListId'}
        origClientOrderId: {$ref: '#/components/schemas/ClientOrderId'}
        clientOrderId: {$ref: '#/components/schemas/ClientOrderId'}
        price: {$ref: '#/components/schemas/Decimal'}
        qty: {$ref: '#/components/schemas/Decimal'}
        executedQty: {$ref: '#/components/schemas/Decimal'}
        preventedQty: {$ref: '#/components/schemas/Decimal'}
        quoteOrderQty: {$ref: '#/components/schemas/Decimal'}
        cumulativeQuoteQty: {$ref: '#/components/schemas/Decimal'}
        status: {$ref: '#/components/schemas/OrderStatus'}
        timeInForce: {$ref: '#/components/schemas/TimeInForce'}
        type: {$ref: '#/components/schemas/OrderType'}
        side: {$ref: '#/components/schemas/Side'}
        stopPrice: {$ref: '#/components/schemas/Decimal'}
        trailingDelta: {type: integer, description: Only for trailing stops.}
        icebergQty: {$ref: '#/components/schemas/Decimal'}
        trailingTime: {type: integer, description: 'When the order started trailing, or -1 if it is not trailing.'}
        strategyId: {type: integer}
        strategyType: {type: integer}
        pegPriceType: {type: string, enum: [PRIMARY_PEG, MARKET_PEG], description: Only for pegged orders.}
        pegOffsetType: {type: string, enum: [PRICE_LEVEL]}
        pegOffsetValue: {type: integer}
        peggedPrice: {$ref: '#/components/schemas/Decimal'}
        workingTime: {$ref: '#/components/schemas/WorkingTime'}
        selfTradePreventionMode: {$ref: '#/components/schemas/SelfTradePrevention'}
    CancelReplaced:
      type: object
      additionalProperties: false
      required: [cancelResult, newOrderResult, cancelResponse, newOrderResponse]
      properties:
        cancelResult: {const: SUCCESS}
        newOrderResult: {const: SUCCESS}
        cancelResponse: {$ref: '#/components/schemas/CancelledOrder'}
        newOrderResponse: {$ref: '#/components/schemas/PlacedOrder'}
    CancelReplaceError:
      type: object
      additionalProperties: false
      required: [code, msg, data]
      properties:
        code: {enum: [-2021, -2022]}
        msg: {type: string}
        data: {$ref: '#/components/schemas/CancelReplaceHalves'}
    CancelReplaceHalves:
      type: object
      additionalProperties: false
      required: [cancelResult, newOrderResult, cancelResponse, newOrderResponse]
      properties:
        cancelResult: {enum: [SUCCESS, FAILURE]}
        newOrderResult: {enum: [SUCCESS, FAILURE, NOT_ATTEMPTED]}
        cancelResponse: {oneOf: [{$ref: '#/components/schemas/CancelledOrder'}, {$ref: '#/components/schemas/Error'}]}
        newOrderResponse: {oneOf: [{$ref: '#/components/schemas/PlacedOrder'}, {$ref: '#/components/schemas/Error'}, {type: 'null'}]}
    TestedOrder:
      oneOf: [{$ref: '#/components/schemas/Empty'}, {$ref: '#/components/schemas/OrderCommission'}]
    OrderCommission:
      description: The response for computeCommissionRates.
      type: object
      additionalProperties: false
      required: [standardCommissionForOrder, specialCommissionForOrder, taxCommissionForOrder, discount]
      properties:
        standardCommissionForOrder: {$ref: '#/components/schemas/MakerTakerRates'}
        specialCommissionForOrder: {$ref: '#/components/schemas/MakerTakerRates'}
        taxCommissionForOrder: {$ref: '#/components/schemas/MakerTakerRates'}
        discount: {$ref: '#/components/schemas/Discount'}
    MakerTakerRates:
      type: object
      additionalProperties: false
      required: [maker, taker]
      properties:
        maker: {$ref: '#/components/schemas/Decimal'}
        taker: {$ref: '#/components/schemas/Decimal'}
    Rates:
      type: object
      additionalProperties: false
      required: [maker, taker, buyer, seller]
      properties:
        maker: {$ref: '#/components/schemas/Decimal'}
        taker: {$ref: '#/components/schemas/Decimal'}
        buyer: {$ref: '#/components/schemas/Decimal'}
        seller: {$ref: '#/components/schemas/Decimal'}
    Discount:
      type: object
      additionalProperties: false
      required: [enabledForAccount, enabledForSymbol, discountAsset, discount]
      properties:
        enabledForAccount: {type: boolean}
        enabledForSymbol: {type: boolean}
        discountAsset: {type: string}
        discount: {$ref: '#/components/schemas/Decimal'}
    Commission:
      type: object
      additionalProperties: false
      required: [symbol, standardCommission, specialCommission, taxCommission, discount]
      properties:
        symbol: {type: string}
        standardCommission: {$ref: '#/components/schemas/Rates'}
        specialCommission: {$ref: '#/components/schemas/Rates'}
        taxCommission: {$ref: '#/components/schemas/Rates'}
        discount: {$ref: '#/components/schemas/Discount'}
    TradeFees:
      type: array
      items:
        type: object
        additionalProperties: false
        required: [symbol, makerCommission, takerCommission]
        properties:
          symbol: {type: string}
          makerCommission: {$ref: '#/components/schemas/Decimal'}
          takerCommission: {$ref: '#/components/schemas/Decimal'}
    OwnTrade:
      type: object
      additionalProperties: false
      required: [symbol, id, orderId, orderListId, price, qty, quoteQty, commission, commissionAsset, time, isBuyer, isMaker, isBestMatch]
      properties:
        symbol: {type: string}
        id: {$ref: '#/components/schemas/Id'}
        orderId: {$ref: '#/components/schemas/Id'}
        orderListId: {$ref: '#/components/schemas/ListId'}
        price: {$ref: '#/components/schemas/Decimal'}
        qty: {$ref: '#/components/schemas/Decimal'}
        quoteQty: {$ref: '#/components/schemas/Decimal'}
        commission: {$ref: '#/components/schemas/Decimal'}
        commissionAsset: {type: string}
        time: {$ref: '#/components/schemas/Time'}
        isBuyer: {type: boolean}
        isMaker: {type: boolean}
        isBestMatch: {type: boolean}
    Account:
      type: object
      additionalProperties: false
      required:
        [makerCommission, takerCommission, buyerCommission, sellerCommission, commissionRates, canTrade, canWithdraw, canDeposit, brokered,
         requireSelfTradePrevention, preventSor, updateTime, accountType, balances, permissions, uid]
      properties:
        makerCommission: {type: integer}
        takerCommission: {type: integer}
        buyerCommission: {type: integer}
        sellerCommission: {type: integer}
        commissionRates: {$ref: '#/components/schemas/Rates'}
        canTrade: {type: boolean}
        canWithdraw: {type: boolean}
        canDeposit: {type: boolean}
        brokered: {type: boolean}
        requireSelfTradePrevention: {type: boolean}
        preventSor: {type: boolean}
        updateTime: {$ref: '#/components/schemas/Time'}
        accountType: {const: SPOT}
        balances: {type: array, items: {$ref: '#/components/schemas/Balance'}}
        permissions: {type: array, items: {type: string}}
        uid: {$ref: '#/components/schemas/Id'}
        tradeGroupId: {type: integer, format: int64, description: Only if the account is in a trade group}
    Balance:
      type: object
      additionalProperties: false
      required: [asset, free, locked]
      properties:
        asset: {type: string}
        free: {$ref: '#/components/schemas/Decimal'}
        locked: {$ref: '#/components/schemas/Decimal'}
    RateLimit:
      type: object
      additionalProperties: false
      required: [rateLimitType, interval, intervalNum, limit]
      properties:
        rateLimitType: {enum: [REQUEST_WEIGHT, ORDERS, RAW_REQUESTS]}
        interval: {enum: [SECOND, MINUTE, DAY]}
        intervalNum: {type: integer}
        limit: {type: integer}
    CountedRateLimit:
      type: object
      additionalProperties: false
      required: [rateLimitType, interval, intervalNum, limit, count]
      properties:
        rateLimitType: {enum: [REQUEST_WEIGHT, ORDERS, RAW_REQUESTS]}
        interval: {enum: [SECOND, MINUTE, DAY]}
        intervalNum: {type: integer}
        limit: {type: integer}
        count: {type: integer}
    ExchangeInfo:
      type: object
      additionalProperties: false
      required: [timezone, serverTime, rateLimits, exchangeFilters, symbols]
      properties:
        timezone: {const: UTC}
        serverTime: {$ref: '#/components/schemas/Time'}
        rateLimits: {type: array, items: {$ref: '#/components/schemas/RateLimit'}}
        exchangeFilters: {$ref: '#/components/schemas/EmptyList'}
        symbols: {type: array, items: {$ref: '#/components/schemas/Symbol'}}
    Symbol:
      type: object
      additionalProperties: false
      required:
        [symbol, status, baseAsset, baseAssetPrecision, quoteAsset, quotePrecision, quoteAssetPrecision, baseCommissionPrecision,
         quoteCommissionPrecision, orderTypes, icebergAllowed, ocoAllowed, otoAllowed, opoAllowed, quoteOrderQtyMarketAllowed, allowTrailingStop,
         cancelReplaceAllowed, amendAllowed, pegInstructionsAllowed, isSpotTradingAllowed, isMarginTradingAllowed, filters, permissions,
         permissionSets, defaultSelfTradePreventionMode, allowedSelfTradePreventionModes]
      properties:
        symbol: {type: string}
        status: {enum: [TRADING, HALT, BREAK]}
        baseAsset: {type: string}
        baseAssetPrecision: {type: integer}
        quoteAsset: {type: string}
        quotePrecision: {type: integer}
        quoteAssetPrecision: {type: integer}
        baseCommissionPrecision: {type: integer}
        quoteCommissionPrecision: {type: integer}
        orderTypes: {type: array, items: {$ref: '#/components/schemas/OrderType'}}
        icebergAllowed: {type: boolean}
        ocoAllowed: {type: boolean}
        otoAllowed: {type: boolean}
        opoAllowed: {type: boolean}
        quoteOrderQtyMarketAllowed: {type: boolean}
        allowTrailingStop: {type: boolean}
        cancelReplaceAllowed: {type: boolean}
        amendAllowed: {type: boolean}
        pegInstructionsAllowed: {type: boolean}
        isSpotTradingAllowed: {type: boolean}
        isMarginTradingAllowed: {type: boolean}
        filters: {type: array, items: {$ref: '#/components/schemas/Filter'}}
        permissions: {$ref: '#/components/schemas/EmptyList'}
        permissionSets: {type: array, items: {type: array, items: {const: SPOT}}}
        defaultSelfTradePreventionMode: {$ref: '#/components/schemas/SelfTradePrevention'}
        allowedSelfTradePreventionModes: {type: array, items: {$ref: '#/components/schemas/SelfTradePrevention'}}
    MyFilters:
      type: object
      additionalProperties: false
      required: [exchangeFilters, symbolFilters, assetFilters]
      properties:
        exchangeFilters: {$ref: '#/components/schemas/EmptyList'}
        symbolFilters: {type: array, items: {$ref: '#/components/schemas/Filter'}}
        assetFilters: {$ref: '#/components/schemas/EmptyList'}
    SystemStatus:
      type: object
      additionalProperties: false
      required: [status, msg]
      properties:
        status: {enum: [0, 1], description: "1: the node's disk has failed, or the node is stopping."}
        msg: {enum: [normal, system_maintenance]}
    ApiRestrictions:
      type: object
      additionalProperties: false
      required:
        [ipRestrict, createTime, enableReading, enableSpotAndMarginTrading, enableFutures, permitsUniversalTransfer, enableWithdrawals,
         enableInternalTransfer, enableMargin, enableVanillaOptions, enablePortfolioMarginTrading, enableFixApiTrade, enableFixReadOnly]
      properties:
        ipRestrict: {type: boolean, description: The key has an IP allowlist.}
        createTime: {const: 0}
        enableReading: {type: boolean, description: The READ permission.}
        enableSpotAndMarginTrading: {type: boolean, description: The TRADE permission.}
        enableFutures: {type: boolean, description: The TRADE permission.}
        permitsUniversalTransfer: {type: boolean, description: The TRANSFER permission.}
        enableWithdrawals: {type: boolean, description: The WITHDRAW or ADMIN permission.}
        enableInternalTransfer: {type: boolean, description: The TRANSFER permission.}
        enableMargin: {const: false}
        enableVanillaOptions: {const: false}
        enablePortfolioMarginTrading: {const: false}
        enableFixApiTrade: {const: false}
        enableFixReadOnly: {const: false}
    AssetDetail:
      type: object
      additionalProperties: false
      patternProperties:
        '^[A-Z0-9]+$':
          type: object
          additionalProperties: false
          required: [minWithdrawAmount, withdrawFee, withdrawStatus, depositStatus, depositTip]
          properties:
            minWithdrawAmount: {$ref: '#/components/schemas/Decimal'}
            withdrawFee: {type: number}
            withdrawStatus: {type: boolean}
            depositStatus: {type: boolean}
            depositTip: {type: string}
    Filter:
      oneOf:
        - $ref: '#/components/schemas/PriceFilter'
        - $ref: '#/components/schemas/LotSize'
        - $ref: '#/components/schemas/Notional'
        - $ref: '#/components/schemas/PercentPrice'
        - $ref: '#/components/schemas/MaxNumOrders'
        - $ref: '#/components/schemas/MaxNumAlgoOrders'
        - $ref: '#/components/schemas/MaxNumIcebergOrders'
        - $ref: '#/components/schemas/MaxNumOrderLists'
        - $ref: '#/components/schemas/MaxPosition'
        - $ref: '#/components/schemas/IcebergParts'
        - $ref: '#/components/schemas/TrailingDelta'
    PriceFilter:
      type: object
      additionalProperties: false
      required: [filterType, minPrice, maxPrice, tickSize]
      properties:
        filterType: {const: PRICE_FILTER}
        minPrice: {$ref: '#/components/schemas/Decimal'}
        maxPrice: {$ref: '#/components/schemas/Decimal'}
        tickSize: {$ref: '#/components/schemas/Decimal'}
    LotSize:
      type: object
      additionalProperties: false
      required: [filterType, minQty, maxQty, stepSize]
      properties:
        filterType: {enum: [LOT_SIZE, MARKET_LOT_SIZE]}
        minQty: {$ref: '#/components/schemas/Decimal'}
        maxQty: {$ref: '#/components/schemas/Decimal'}
        stepSize: {$ref: '#/components/schemas/Decimal'}
    Notional:
      type: object
      additionalProperties: false
      required: [filterType, minNotional, applyMinToMarket, maxNotional, applyMaxToMarket, avgPriceMins]
      properties:
        filterType: {const: NOTIONAL}
        minNotional: {$ref: '#/components/schemas/Decimal'}
        applyMinToMarket: {type: boolean}
        maxNotional: {$ref: '#/components/schemas/Decimal'}
        applyMaxToMarket: {type: boolean}
        avgPriceMins: {type: integer}
    PercentPrice:
      type: object
      additionalProperties: false
      required: [filterType, bidMultiplierUp, bidMultiplierDown, askMultiplierUp, askMultiplierDown, avgPriceMins]
      properties:
        filterType: {const: PERCENT_PRICE_BY_SIDE}
        bidMultiplierUp: {$ref: '#/components/schemas/Decimal'}
        bidMultiplierDown: {$ref: '#/components/schemas/Decimal'}
        askMultiplierUp: {$ref: '#/components/schemas/Decimal'}
        askMultiplierDown: {$ref: '#/components/schemas/Decimal'}
        avgPriceMins: {type: integer}
    MaxNumOrders:
      type: object
      additionalProperties: false
      required: [filterType, maxNumOrders]
      properties:
        filterType: {const: MAX_NUM_ORDERS}
        maxNumOrders: {type: integer}
    MaxNumAlgoOrders:
      description: The maximum number of open conditional orders per account.
      type: object
      additionalProperties: false
      required: [filterType, maxNumAlgoOrders]
      properties:
        filterType: {const: MAX_NUM_ALGO_ORDERS}
        maxNumAlgoOrders: {type: integer}
    MaxNumIcebergOrders:
      type: object
      additionalProperties: false
      required: [filterType, maxNumIcebergOrders]
      properties:
        filterType: {const: MAX_NUM_ICEBERG_ORDERS}
        maxNumIcebergOrders: {type: integer}
    MaxNumOrderLists:
      type: object
      additionalProperties: false
      required: [filterType, maxNumOrderLists]
      properties:
        filterType: {const: MAX_NUM_ORDER_LISTS}
        maxNumOrderLists: {type: integer}
    MaxPosition:
      description: Limits an account's base asset balance plus the quantity of its open buy orders.
      type: object
      additionalProperties: false
      required: [filterType, maxPosition]
      properties:
        filterType: {const: MAX_POSITION}
        maxPosition: {$ref: '#/components/schemas/Decimal'}
    IcebergParts:
      description: The maximum number of slices in an iceberg order.
      type: object
      additionalProperties: false
      required: [filterType, limit]
      properties:
        filterType: {const: ICEBERG_PARTS}
        limit: {type: integer}
    TrailingDelta:
      description: In basis points.
      type: object
      additionalProperties: false
      required: [filterType, minTrailingAboveDelta, maxTrailingAboveDelta, minTrailingBelowDelta, maxTrailingBelowDelta]
      properties:
        filterType: {const: TRAILING_DELTA}
        minTrailingAboveDelta: {type: integer}
        maxTrailingAboveDelta: {type: integer}
        minTrailingBelowDelta: {type: integer}
        maxTrailingBelowDelta: {type: integer}
    Level:
      description: Price and quantity.
      type: array
      prefixItems: [{$ref: '#/components/schemas/Decimal'}, {$ref: '#/components/schemas/Decimal'}]
      items: false
      minItems: 2
    Depth:
      description: Price levels, best first.
      type: object
      additionalProperties: false
      required: [lastUpdateId, bids, asks]
      properties:
        lastUpdateId: {$ref: '#/components/schemas/Id'}
        bids: {type: array, items: {$ref: '#/components/schemas/Level'}}
        asks: {type: array, items: {$ref: '#/components/schemas/Level'}}
    Trade:
      type: object
      additionalProperties: false
      required: [id, price, qty, quoteQty, time, isBuyerMaker, isBestMatch]
      properties:
        id: {$ref: '#/components/schemas/Id'}
        price: {$ref: '#/components/schemas/Decimal'}
        qty: {$ref: '#/components/schemas/Decimal'}
        quoteQty: {$ref: '#/components/schemas/Decimal'}
        time: {$ref: '#/components/schemas/Time'}
        isBuyerMaker: {type: boolean}
        isBestMatch: {type: boolean}
    AggregateTrade:
      type: object
      additionalProperties: false
      required: [a, p, q, f, l, T, m, M]
      properties:
        a: {$ref: '#/components/schemas/Id'}
        p: {$ref: '#/components/schemas/Decimal'}
        q: {$ref: '#/components/schemas/Decimal'}
        f: {$ref: '#/components/schemas/Id'}
        l: {$ref: '#/components/schemas/Id'}
        T: {$ref: '#/components/schemas/Time'}
        m: {type: boolean}
        M: {type: boolean}
    Kline:
      description: Open time, open, high, low, close, volume, close time, quote volume, trade count, taker buy volume, taker buy quote volume, and an unused 0.
      type: array
      prefixItems:
        - $ref: '#/components/schemas/Time'
        - $ref: '#/components/schemas/Decimal'
        - $ref: '#/components/schemas/Decimal'
        - $ref: '#/components/schemas/Decimal'
        - $ref: '#/components/schemas/Decimal'
        - $ref: '#/components/schemas/Decimal'
        - $ref: '#/components/schemas/Time'
        - $ref: '#/components/schemas/Decimal'
        - {type: integer, minimum: 0}
        - $ref: '#/components/schemas/Decimal'
        - $ref: '#/components/schemas/Decimal'
        - {const: '0'}
      items: false
      minItems: 12
    MarketStatus:
      type: object
      additionalProperties: false
      required: [symbol, tradingStatus]
      properties:
        symbol: {type: string}
        tradingStatus: {type: string, enum: [TRADING, POST_ONLY, CANCEL_ONLY, HALT, AUCTION, CLOSED]}
        delistTime: {type: integer, description: When the market was or will be delisted. Absent without a delisting.}
        delisted: {type: boolean, description: Whether that time has come.}
    DelistSchedule:
      type: array
      items:
        type: object
        additionalProperties: false
        required: [delistTime, symbols]
        properties:
          delistTime: {type: integer}
          symbols: {type: array, items: {type: string}}
    AveragePrice:
      type: object
      additionalProperties: false
      required: [mins, price, closeTime]
      properties:
        mins: {type: integer}
        price: {$ref: '#/components/schemas/Decimal'}
        closeTime: {$ref: '#/components/schemas/Time'}
    Percent:
      type: string
      pattern: '^-?[0-9]+\.[0-9]{3}$'
    Ticker:
      type: object
      additionalProperties: false
      required:
        [symbol, priceChange, priceChangePercent, weightedAvgPrice, prevClosePrice, lastPrice, lastQty, bidPrice, bidQty, askPrice, askQty,
         openPrice, highPrice, lowPrice, volume, quoteVolume, openTime, closeTime, firstId, lastId, count]
      properties:
        symbol: {type: string}
        priceChange: {$ref: '#/components/schemas/Decimal'}
        priceChangePercent: {$ref: '#/components/schemas/Percent'}
        weightedAvgPrice: {$ref: '#/components/schemas/Decimal'}
        prevClosePrice: {$ref: '#/components/schemas/Decimal'}
        lastPrice: {$ref: '#/components/schemas/Decimal'}
        lastQty: {$ref: '#/components/schemas/Decimal'}
        bidPrice: {$ref: '#/components/schemas/Decimal'}
        bidQty: {$ref: '#/components/schemas/Decimal'}
        askPrice: {$ref: '#/components/schemas/Decimal'}
        askQty: {$ref: '#/components/schemas/Decimal'}
        openPrice: {$ref: '#/components/schemas/Decimal'}
        highPrice: {$ref: '#/components/schemas/Decimal'}
        lowPrice: {$ref: '#/components/schemas/Decimal'}
        volume: {$ref: '#/components/schemas/Decimal'}
        quoteVolume: {$ref: '#/components/schemas/Decimal'}
        openTime: {$ref: '#/components/schemas/Time'}
        closeTime: {$ref: '#/components/schemas/Time'}
        firstId: {type: integer, minimum: -1}
        lastId: {type: integer, minimum: -1}
        count: {type: integer}
    MiniTicker:
      type: object
      additionalProperties: false
      required: [symbol, openPrice, highPrice, lowPrice, lastPrice, volume, quoteVolume, openTime, closeTime, firstId, lastId, count]
      properties:
        symbol: {type: string}
        openPrice: {$ref: '#/components/schemas/Decimal'}
        highPrice: {$ref: '#/components/schemas/Decimal'}
        lowPrice: {$ref: '#/components/schemas/Decimal'}
        lastPrice: {$ref: '#/components/schemas/Decimal'}
        volume: {$ref: '#/components/schemas/Decimal'}
        quoteVolume: {$ref: '#/components/schemas/Decimal'}
        openTime: {$ref: '#/components/schemas/Time'}
        closeTime: {$ref: '#/components/schemas/Time'}
        firstId: {type: integer, minimum: -1}
        lastId: {type: integer, minimum: -1}
        count: {type: integer}
    WindowTicker:
      type: object
      additionalProperties: false
      required: [symbol, priceChange, priceChangePercent, weightedAvgPrice, openPrice, highPrice, lowPrice, lastPrice, volume, quoteVolume, openTime, closeTime, firstId, lastId, count]
      properties:
        symbol: {type: string}
        priceChange: {$ref: '#/components/schemas/Decimal'}
        priceChangePercent: {$ref: '#/components/schemas/Percent'}
        weightedAvgPrice: {$ref: '#/components/schemas/Decimal'}
        openPrice: {$ref: '#/components/schemas/Decimal'}
        highPrice: {$ref: '#/components/schemas/Decimal'}
        lowPrice: {$ref: '#/components/schemas/Decimal'}
        lastPrice: {$ref: '#/components/schemas/Decimal'}
        volume: {$ref: '#/components/schemas/Decimal'}
        quoteVolume: {$ref: '#/components/schemas/Decimal'}
        openTime: {$ref: '#/components/schemas/Time'}
        closeTime: {$ref: '#/components/schemas/Time'}
        firstId: {type: integer, minimum: -1}
        lastId: {type: integer, minimum: -1}
        count: {type: integer}
    TickerPrice:
      type: object
      additionalProperties: false
      required: [symbol, price]
      properties:
        symbol: {type: string}
        price: {$ref: '#/components/schemas/Decimal'}
    BookTicker:
      type: object
      additionalProperties: false
      required: [symbol, bidPrice, bidQty, askPrice, askQty]
      properties:
        symbol: {type: string}
        bidPrice: {$ref: '#/components/schemas/Decimal'}
        bidQty: {$ref: '#/components/schemas/Decimal'}
        askPrice: {$ref: '#/components/schemas/Decimal'}
        askQty: {$ref: '#/components/schemas/Decimal'}
    Tickers:
      anyOf:
        - $ref: '#/components/schemas/Ticker'
        - $ref: '#/components/schemas/MiniTicker'
        - {type: array, items: {$ref: '#/components/schemas/Ticker'}}
        - {type: array, items: {$ref: '#/components/schemas/MiniTicker'}}
    WindowTickers:
      anyOf:
        - $ref: '#/components/schemas/WindowTicker'
        - $ref: '#/components/schemas/MiniTicker'
        - {type: array, items: {$ref: '#/components/schemas/WindowTicker'}}
        - {type: array, items: {$ref: '#/components/schemas/MiniTicker'}}
    TickerPrices:
      anyOf:
        - $ref: '#/components/schemas/TickerPrice'
        - {type: array, items: {$ref: '#/components/schemas/TickerPrice'}}
    BookTickers:
      anyOf:
        - $ref: '#/components/schemas/BookTicker'
        - {type: array, items: {$ref: '#/components/schemas/BookTicker'}}
    SignedDecimal: {type: string, pattern: '^-?[0-9]+\.[0-9]{8}$'}
    Coin:
      type: object
      additionalProperties: false
      required: [coin, name, depositAllEnable, withdrawAllEnable, free, locked, withdrawing, isLegalMoney, trading, networkList]
      properties:
        coin: {type: string}
        name: {type: string}
        depositAllEnable: {type: boolean}
        withdrawAllEnable: {type: boolean}
        free: {$ref: '#/components/schemas/Decimal'}
        locked: {$ref: '#/components/schemas/Decimal'}
        withdrawing: {$ref: '#/components/schemas/Decimal', description: 'The open withdrawals, with their fees.'}
        isLegalMoney: {type: boolean}
        trading: {const: true}
        networkList: {type: array, items: {$ref: '#/components/schemas/CoinNetwork'}}
    CoinNetwork:
      type: object
      additionalProperties: false
      required: [network, name, coin, isDefault, depositEnable, withdrawEnable, withdrawIntegerMultiple, withdrawFee, withdrawMin, withdrawMax, depositDust, addressRegex, memoRegex, withdrawTag, sameAddress]
      properties:
        network: {type: string}
        name: {type: string}
        coin: {type: string}
        isDefault: {type: boolean}
        depositEnable: {type: boolean}
        withdrawEnable: {type: boolean}
        withdrawIntegerMultiple: {$ref: '#/components/schemas/Decimal'}
        withdrawFee: {$ref: '#/components/schemas/Decimal'}
        withdrawMin: {$ref: '#/components/schemas/Decimal'}
        withdrawMax: {$ref: '#/components/schemas/Decimal', description: 'The daily limit.'}
        depositDust: {$ref: '#/components/schemas/Decimal', description: 'The min deposit.'}
        addressRegex: {type: string}
        memoRegex: {type: string}
        withdrawTag: {type: boolean, description: 'Whether a withdrawal needs a memo.'}
        sameAddress: {type: boolean, description: 'The older name of withdrawTag.'}
    AccountInfo:
      type: object
      additionalProperties: false
      required: [vipLevel, isMarginEnabled, isFutureEnabled, isOptionsEnabled, isPortfolioMarginRetailEnabled]
      properties:
        vipLevel: {type: integer, description: 'The fee tier; 0: none.'}
        isMarginEnabled: {const: false}
        isFutureEnabled: {const: true}
        isOptionsEnabled: {const: false}
        isPortfolioMarginRetailEnabled: {const: false}
    AccountStatus:
      type: object
      additionalProperties: false
      required: [data]
      properties:
        data: {enum: [Normal, Frozen]}
    UserAsset:
      type: object
      additionalProperties: false
      required: [asset, free, locked, freeze, ipoable, btcValuation]
      properties:
        asset: {type: string}
        free: {$ref: '#/components/schemas/Decimal'}
        locked: {$ref: '#/components/schemas/Decimal'}
        freeze: {const: '0'}
        ipoable: {const: '0'}
        btcValuation: {const: '0'}
    FiatOrders:
      type: object
      additionalProperties: false
      required: [code, message, data, total, success]
      properties:
        code: {const: '000000'}
        message: {const: success}
        data: {type: array, items: {$ref: '#/components/schemas/FiatOrder'}}
        total: {type: integer, description: 'The rows of all pages.'}
        success: {const: true}
    FiatOrder:
      type: object
      additionalProperties: false
      required: [orderNo, fiatCurrency, indicatedAmount, amount, totalFee, method, status, createTime, updateTime]
      properties:
        orderNo: {type: string}
        fiatCurrency: {type: string}
        indicatedAmount: {$ref: '#/components/schemas/Decimal', description: 'Including the fee.'}
        amount: {$ref: '#/components/schemas/Decimal'}
        totalFee: {$ref: '#/components/schemas/Decimal'}
        method: {type: string, description: 'The network; empty for a manual payment.'}
        status: {enum: [Processing, Successful, Refunded]}
        createTime: {$ref: '#/components/schemas/Time'}
        updateTime: {$ref: '#/components/schemas/Time'}
    ListedDepositAddress:
      type: object
      additionalProperties: false
      required: [address, coin, tag, isDefault]
      properties:
        address: {type: string}
        coin: {type: string}
        tag: {type: string}
        isDefault: {const: 1}
    DepositAddress:
      type: object
      additionalProperties: false
      required: [address, coin, tag, url]
      properties:
        address: {type: string}
        coin: {type: string}
        tag: {type: string}
        url: {type: string}
    Deposit:
      type: object
      additionalProperties: false
      required: [id, amount, status, coin, network, address, addressTag, transferType, walletType, txId, insertTime]
      properties:
        id: {type: string}
        amount: {$ref: '#/components/schemas/Decimal'}
        status: {enum: [0, 1, 2], description: '0: held. 1: credited. 2: reversed.'}
        coin: {type: string}
        network: {type: string}
        address: {type: string}
        addressTag: {type: string}
        transferType: {enum: [0, 1], description: '1: a manual payment, which has no network and no address.'}
        walletType: {const: 0}
        txId: {type: string}
        sourceAddress: {const: ''}
        insertTime: {$ref: '#/components/schemas/Time'}
        completeTime: {$ref: '#/components/schemas/Time'}
    WithdrawalId:
      type: object
      additionalProperties: false
      required: [id]
      properties:
        id: {type: string}
    Withdrawal:
      type: object
      additionalProperties: false
      required: [id, amount, transactionFee, status, coin, network, address, addressTag, transferType, walletType, applyTime]
      properties:
        id: {type: string}
        amount: {$ref: '#/components/schemas/Decimal', description: 'Excluding the fee.'}
        transactionFee: {$ref: '#/components/schemas/Decimal'}
        status: {type: integer, format: int64, description: '1: cancelled, 2: awaiting approval, 3: rejected, 4: processing, 5: failed, 6: completed.'}
        coin: {type: string}
        network: {type: string}
        address: {type: string}
        addressTag: {type: string}
        transferType: {enum: [0, 1], description: '1: a manual payment, which has no network and no address.'}
        walletType: {const: 0}
        txId: {type: string}
        applyTime: {type: string, description: 'In UTC, such as 2026-10-12 11:12:02.'}
        completeTime: {type: string}
        withdrawOrderId: {type: string}
    ListedAddress:
      type: object
      additionalProperties: false
      required: [network, address, addressTag, coin, whiteStatus, usableTime]
      properties:
        network: {type: string}
        address: {type: string}
        addressTag: {type: string}
        coin: {type: string}
        whiteStatus: {const: true}
        usableTime: {$ref: '#/components/schemas/Time', description: 'When the delay for a new address ends.'}
    SubAccounts:
      type: object
      additionalProperties: false
      required: [subAccounts]
      properties:
        subAccounts: {type: array, items: {$ref: '#/components/schemas/SubAccount'}}
    SubAccount:
      type: object
      additionalProperties: false
      required: [subUserId, email]
      properties:
        subUserId: {type: integer, format: int64}
        email: {type: string, description: 'The account number.'}
    SubAccountTransfers:
      type: object
      additionalProperties: false
      required: [result, totalCount]
      properties:
        result: {type: array, items: {$ref: '#/components/schemas/SubAccountTransfer'}}
        totalCount: {type: integer, format: int64}
    SubAccountTransfer:
      type: object
      additionalProperties: false
      required: [tranId, fromEmail, toEmail, asset, amount, createTimeStamp, fromAccountType, toAccountType, status]
      properties:
        tranId: {type: integer, format: int64}
        fromEmail: {type: string}
        toEmail: {type: string}
        asset: {type: string}
        amount: {$ref: '#/components/schemas/Decimal'}
        createTimeStamp: {$ref: '#/components/schemas/Time'}
        fromAccountType: {const: SPOT}
        toAccountType: {const: SPOT}
        status: {const: SUCCESS}
    LiabilityProof:
      type: object
      additionalProperties: false
      required: [accountId, time, assets]
      properties:
        accountId: {type: integer, format: int64}
        time: {$ref: '#/components/schemas/Time'}
        assets: {type: array, items: {$ref: '#/components/schemas/AssetProof'}}
    AssetProof:
      type: object
      additionalProperties: false
      required: [asset, scale, total, root, amount, salt, path]
      properties:
        asset: {type: string}
        scale: {type: integer, format: int64}
        total: {$ref: '#/components/schemas/Decimal'}
        root: {type: string}
        amount: {$ref: '#/components/schemas/Decimal'}
        salt: {type: string}
        path: {type: array, items: {$ref: '#/components/schemas/ProofSibling'}}
    ProofSibling:
      type: object
      additionalProperties: false
      required: [side, hash, sum]
      properties:
        side: {type: string, enum: [LEFT, RIGHT]}
        hash: {type: string}
        sum: {$ref: '#/components/schemas/Decimal'}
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
        amount: {$ref: '#/components/schemas/SignedDecimal'}
        balance: {$ref: '#/components/schemas/SignedDecimal'}
        reason: {type: string, description: 'docs/operate/ledger.md lists the reasons'}
        counterBook: {$ref: '#/components/schemas/LedgerBook'}
        counterAccountId: {type: integer, format: int64}
        symbol: {type: string}
        reference: {type: integer, format: int64}
        note: {type: string}
    LedgerBook: {type: string, enum: [SPOT, FUTURES, INSURANCE, CUSTODY, WITHDRAWALS, SPOT_FEES, FUTURES_FEES, CLEARING, SETTLEMENT, IN_TRANSIT, CLUSTERS]}
