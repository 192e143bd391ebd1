openapi: 3.1.0
info:
  title: Lockstep futures REST API
  version: '1'
  summary: Perpetual futures, compatible with Binance's USD-M futures API.
  description: |
    docs/trade/futures.md is the user guide. Requests are signed as described in openapi.yaml. testing/clients/test_openapi_futures.py
    calls every operation on a running exchange and checks each response against its schema.

    Unknown parameters are ignored, empty ones count as missing, and names may be in any case. x-weight is the request weight with
    a symbol and the default limit; docs/trade/api.md has the others.
servers:
  - url: http://127.0.0.1:8080
tags:
  - {name: orders, description: 'Orders and account trades.'}
  - {name: account, description: 'Positions, margin and settings.'}
  - {name: market, description: 'Public market data.'}
  - {name: feeds, description: 'Price feeds for the index.'}
paths:
  /fapi/v1/order:
    post:
      operationId: placeFuturesOrder
      tags: [orders]
      summary: Place an order. GTX is post-only.
      x-weight: 0
      security: [{ApiKey: []}, {Token: []}]
      parameters:
        - $ref: '#/components/parameters/symbolRequired'
        - $ref: '#/components/parameters/sideRequired'
        - $ref: '#/components/parameters/typeRequired'
        - $ref: '#/components/parameters/timeInForce'
        - $ref: '#/components/parameters/quantityRequired'
        - $ref: '#/components/parameters/price'
        - $ref: '#/components/parameters/positionSide'
        - $ref: '#/components/parameters/reduceOnly'
        - $ref: '#/components/parameters/newClientOrderId'
        - $ref: '#/components/parameters/selfTradePreventionMode'
        - $ref: '#/components/parameters/newOrderRespType'
        - $ref: '#/components/parameters/priceMatch'
        - $ref: '#/components/parameters/goodTillDate'
        - $ref: '#/components/parameters/closePosition'
        - $ref: '#/components/parameters/priceProtect'
        - $ref: '#/components/parameters/workingType'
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
          content: {application/json: {schema: {$ref: '#/components/schemas/PlaceFuturesOrder'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
    delete:
      operationId: cancelFuturesOrder
      tags: [orders]
      summary: Cancel an order.
      x-weight: 1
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
          content: {application/json: {schema: {$ref: '#/components/schemas/PlaceFuturesOrder'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
    get:
      operationId: futuresOrder
      tags: [orders]
      summary: Query an order, open or closed.
      x-weight: 1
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
          content: {application/json: {schema: {$ref: '#/components/schemas/FuturesOrder'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
    put:
      operationId: modifyFuturesOrder
      tags: [orders]
      summary: Modify an order's price and quantity. It keeps its queue position only if the sole change is a smaller quantity.
      x-weight: 0
      security: [{ApiKey: []}, {Token: []}]
      parameters:
        - $ref: '#/components/parameters/symbolRequired'
        - $ref: '#/components/parameters/orderId'
        - $ref: '#/components/parameters/origClientOrderId'
        - $ref: '#/components/parameters/sideRequired'
        - $ref: '#/components/parameters/quantityRequired'
        - $ref: '#/components/parameters/price'
        - $ref: '#/components/parameters/priceMatch'
        - $ref: '#/components/parameters/wasReduceOnly'
        - $ref: '#/components/parameters/modifyId'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestampRequired'
        - $ref: '#/components/parameters/signatureRequired'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {$ref: '#/components/schemas/PlaceFuturesOrder'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /fapi/v1/order/test:
    post:
      operationId: testFuturesOrder
      tags: [orders]
      summary: Run all checks of an order, except for its margin, without placing it. The parameters are the same as for POST order.
      x-weight: 1
      security: [{ApiKey: []}, {Token: []}]
      parameters:
        - $ref: '#/components/parameters/symbolRequired'
        - $ref: '#/components/parameters/sideRequired'
        - $ref: '#/components/parameters/typeRequired'
        - $ref: '#/components/parameters/timeInForce'
        - $ref: '#/components/parameters/quantityRequired'
        - $ref: '#/components/parameters/price'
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
  /fapi/v1/batchOrders:
    post:
      operationId: placeFuturesBatch
      tags: [orders]
      summary: Place several orders. Each order gets its own response.
      x-weight: 5
      security: [{ApiKey: []}, {Token: []}]
      parameters:
        - $ref: '#/components/parameters/batchOrdersRequired'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestampRequired'
        - $ref: '#/components/parameters/signatureRequired'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {$ref: '#/components/schemas/BatchAnswers'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
    put:
      operationId: modifyFuturesBatch
      tags: [orders]
      summary: Modify several orders.
      x-weight: 5
      security: [{ApiKey: []}, {Token: []}]
      parameters:
        - $ref: '#/components/parameters/batchOrdersRequired'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestampRequired'
        - $ref: '#/components/parameters/signatureRequired'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {$ref: '#/components/schemas/BatchAnswers'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
    delete:
      operationId: cancelFuturesBatch
      tags: [orders]
      summary: Cancel several orders.
      x-weight: 1
      security: [{ApiKey: []}, {Token: []}]
      parameters:
        - $ref: '#/components/parameters/symbolRequired'
        - $ref: '#/components/parameters/orderIdList'
        - $ref: '#/components/parameters/origClientOrderIdList'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestampRequired'
        - $ref: '#/components/parameters/signatureRequired'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {$ref: '#/components/schemas/BatchAnswers'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /fapi/v1/countdownCancelAll:
    post:
      operationId: futuresCountdown
      tags: [orders]
      summary: Cancel the account's orders in the contract, or without a symbol all its orders, unless this request is repeated in time.
      x-weight: 10
      security: [{ApiKey: []}, {Token: []}]
      parameters:
        - $ref: '#/components/parameters/symbol'
        - $ref: '#/components/parameters/countdownTimeRequired'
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
  /fapi/v1/algoOrder:
    post:
      operationId: placeAlgoOrder
      tags: [orders]
      summary: Place a conditional order.
      x-weight: 0
      security: [{ApiKey: []}, {Token: []}]
      parameters:
        - $ref: '#/components/parameters/algoTypeRequired'
        - $ref: '#/components/parameters/symbolRequired'
        - $ref: '#/components/parameters/sideRequired'
        - $ref: '#/components/parameters/triggeredTypeRequired'
        - $ref: '#/components/parameters/triggerPrice'
        - $ref: '#/components/parameters/activatePrice'
        - $ref: '#/components/parameters/callbackRate'
        - $ref: '#/components/parameters/quantity'
        - $ref: '#/components/parameters/price'
        - $ref: '#/components/parameters/priceMatch'
        - $ref: '#/components/parameters/algoTimeInForce'
        - $ref: '#/components/parameters/goodTillDate'
        - $ref: '#/components/parameters/priceProtect'
        - $ref: '#/components/parameters/positionSide'
        - $ref: '#/components/parameters/reduceOnly'
        - $ref: '#/components/parameters/watchedPrice'
        - $ref: '#/components/parameters/closeAll'
        - $ref: '#/components/parameters/clientAlgoId'
        - $ref: '#/components/parameters/selfTradePreventionMode'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestampRequired'
        - $ref: '#/components/parameters/signatureRequired'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {$ref: '#/components/schemas/AlgoOrder'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
    delete:
      operationId: cancelAlgoOrder
      tags: [orders]
      summary: Cancel a conditional order.
      x-weight: 1
      security: [{ApiKey: []}, {Token: []}]
      parameters:
        - $ref: '#/components/parameters/symbol'
        - $ref: '#/components/parameters/algoId'
        - $ref: '#/components/parameters/clientAlgoId'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestampRequired'
        - $ref: '#/components/parameters/signatureRequired'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {$ref: '#/components/schemas/CancelAlgoOrder'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
    get:
      operationId: algoOrder
      tags: [orders]
      summary: Query a conditional order. actualOrderId identifies the order that it placed when it triggered.
      x-weight: 1
      security: [{ApiKey: []}, {Token: []}]
      parameters:
        - $ref: '#/components/parameters/symbol'
        - $ref: '#/components/parameters/algoId'
        - $ref: '#/components/parameters/clientAlgoId'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestampRequired'
        - $ref: '#/components/parameters/signatureRequired'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {$ref: '#/components/schemas/AlgoOrder'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /fapi/v1/openAlgoOrders:
    get:
      operationId: openAlgoOrders
      tags: [orders]
      summary: Open conditional orders.
      x-weight: 1
      security: [{ApiKey: []}, {Token: []}]
      parameters:
        - $ref: '#/components/parameters/symbol'
        - $ref: '#/components/parameters/algoId'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestampRequired'
        - $ref: '#/components/parameters/signatureRequired'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {$ref: '#/components/schemas/AlgoOrders'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /fapi/v1/allAlgoOrders:
    get:
      operationId: allAlgoOrders
      tags: [orders]
      summary: All conditional orders, open or closed.
      x-weight: 5
      security: [{ApiKey: []}, {Token: []}]
      parameters:
        - $ref: '#/components/parameters/symbolRequired'
        - $ref: '#/components/parameters/algoId'
        - $ref: '#/components/parameters/startTime'
        - $ref: '#/components/parameters/endTime'
        - $ref: '#/components/parameters/limit'
        - $ref: '#/components/parameters/page'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestampRequired'
        - $ref: '#/components/parameters/signatureRequired'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {$ref: '#/components/schemas/AlgoOrders'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /fapi/v1/algoOpenOrders:
    delete:
      operationId: cancelAlgoOrders
      tags: [orders]
      summary: Cancel all conditional orders on a contract.
      x-weight: 1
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
          content: {application/json: {schema: {$ref: '#/components/schemas/CancelFuturesOrders'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /fapi/v1/forceOrders:
    get:
      operationId: forceOrders
      tags: [orders]
      summary: The account's liquidations, takeovers, auto-deleveragings and delisting settlements.
      x-weight: 20
      security: [{ApiKey: []}, {Token: []}]
      parameters:
        - $ref: '#/components/parameters/symbol'
        - $ref: '#/components/parameters/autoCloseType'
        - $ref: '#/components/parameters/startTime'
        - $ref: '#/components/parameters/endTime'
        - $ref: '#/components/parameters/limit'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestampRequired'
        - $ref: '#/components/parameters/signatureRequired'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {$ref: '#/components/schemas/FuturesOrders'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /fapi/v1/openOrder:
    get:
      operationId: futuresOpenOrder
      tags: [orders]
      summary: An open order.
      x-weight: 1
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
          content: {application/json: {schema: {$ref: '#/components/schemas/FuturesOrder'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /fapi/v1/rateLimit/order:
    get:
      operationId: futuresOrderRateLimit
      tags: [account]
      summary: The account's order rate limits, with its current counts. Spot orders count too.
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
          content: {application/json: {schema: {type: array, items: {$ref: './openapi.yaml#/components/schemas/CountedRateLimit'}}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /fapi/v1/openOrders:
    get:
      operationId: futuresOpenOrders
      tags: [orders]
      summary: Open orders on one contract, or on all contracts.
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
          content: {application/json: {schema: {$ref: '#/components/schemas/FuturesOrders'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /fapi/v1/allOpenOrders:
    delete:
      operationId: cancelFuturesOrders
      tags: [orders]
      summary: Cancel all resting orders on a contract.
      x-weight: 1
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
          content: {application/json: {schema: {$ref: '#/components/schemas/CancelFuturesOrders'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /fapi/v1/allOrders:
    get:
      operationId: futuresOrders
      tags: [orders]
      summary: All orders on one contract or on all contracts, open or closed. `orderId` needs `symbol`.
      x-weight: 5
      security: [{ApiKey: []}, {Token: []}]
      parameters:
        - $ref: '#/components/parameters/symbol'
        - $ref: '#/components/parameters/orderId'
        - $ref: '#/components/parameters/startTime'
        - $ref: '#/components/parameters/endTime'
        - $ref: '#/components/parameters/limit'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestampRequired'
        - $ref: '#/components/parameters/signatureRequired'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {$ref: '#/components/schemas/FuturesOrders'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /fapi/v1/orderAmendment:
    get:
      operationId: orderModifications
      tags: [orders]
      summary: The modifications of one order.
      x-weight: 1
      security: [{ApiKey: []}, {Token: []}]
      parameters:
        - $ref: '#/components/parameters/symbolRequired'
        - $ref: '#/components/parameters/orderId'
        - $ref: '#/components/parameters/origClientOrderId'
        - $ref: '#/components/parameters/startTime'
        - $ref: '#/components/parameters/endTime'
        - $ref: '#/components/parameters/limit'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestampRequired'
        - $ref: '#/components/parameters/signatureRequired'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {$ref: '#/components/schemas/OrderModifications'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /fapi/v1/userTrades:
    get:
      operationId: futuresUserTrades
      tags: [orders]
      summary: The account's trades, including takeovers, auto-deleveragings and delisting settlements.
      x-weight: 5
      security: [{ApiKey: []}, {Token: []}]
      parameters:
        - $ref: '#/components/parameters/symbolRequired'
        - $ref: '#/components/parameters/orderId'
        - $ref: '#/components/parameters/fromId'
        - $ref: '#/components/parameters/startTime'
        - $ref: '#/components/parameters/endTime'
        - $ref: '#/components/parameters/limit'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestampRequired'
        - $ref: '#/components/parameters/signatureRequired'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {$ref: '#/components/schemas/FuturesUserTrades'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /fapi/v2/positionRisk:
    get:
      operationId: positionRisk2
      tags: [account]
      summary: The account's position and settings in each contract that it uses.
      x-weight: 5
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
          content: {application/json: {schema: {$ref: '#/components/schemas/PositionRisk2'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /fapi/v3/positionRisk:
    get:
      operationId: positionRisk3
      tags: [account]
      summary: Positions in the contracts that have a position or open orders.
      x-weight: 5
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
          content: {application/json: {schema: {$ref: '#/components/schemas/PositionRisk3'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /fapi/v2/account:
    get:
      operationId: futuresAccount2
      tags: [account]
      summary: Margin, balances and positions.
      x-weight: 5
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
          content: {application/json: {schema: {$ref: '#/components/schemas/FuturesAccount2'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /fapi/v3/account:
    get:
      operationId: futuresAccount3
      tags: [account]
      summary: Margin, balances and positions, with fewer fields.
      x-weight: 5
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
          content: {application/json: {schema: {$ref: '#/components/schemas/FuturesAccount3'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /fapi/v2/balance:
    get:
      operationId: futuresBalance2
      tags: [account]
      summary: The futures wallet balance.
      x-weight: 5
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
          content: {application/json: {schema: {$ref: '#/components/schemas/FuturesBalance'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /fapi/v3/balance:
    get:
      operationId: futuresBalance3
      tags: [account]
      summary: The futures wallet balance.
      x-weight: 5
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
          content: {application/json: {schema: {$ref: '#/components/schemas/FuturesBalance'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /fapi/v1/positionSide/dual:
    get:
      operationId: positionMode
      tags: [account]
      summary: Whether the account is in hedge mode, and can hold both sides of a contract.
      x-weight: 30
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
          content: {application/json: {schema: {$ref: '#/components/schemas/PositionMode'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
    post:
      operationId: setPositionMode
      tags: [account]
      summary: Change the position mode. The account must have no positions or open orders.
      x-weight: 1
      security: [{ApiKey: []}, {Token: []}]
      parameters:
        - $ref: '#/components/parameters/dualSidePositionRequired'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestampRequired'
        - $ref: '#/components/parameters/signatureRequired'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {$ref: '#/components/schemas/SetPositionMode'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /fapi/v1/multiAssetsMargin:
    get:
      operationId: assetsMode
      tags: [account]
      summary: 'Always false: only the quote asset counts as margin.'
      x-weight: 30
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
          content: {application/json: {schema: {$ref: '#/components/schemas/AssetsMode'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /fapi/v1/leverageBracket:
    get:
      operationId: leverageBrackets
      tags: [account]
      summary: The maximum leverage and the maintenance margin for each notional bracket.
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
          content: {application/json: {schema: {$ref: '#/components/schemas/LeverageBrackets'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /fapi/v1/commissionRate:
    get:
      operationId: futuresCommission
      tags: [account]
      summary: A contract's fee rates.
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
          content: {application/json: {schema: {$ref: '#/components/schemas/FuturesCommission'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /fapi/v1/leverage:
    post:
      operationId: setLeverage
      tags: [account]
      summary: Set the leverage for a contract.
      x-weight: 1
      security: [{ApiKey: []}, {Token: []}]
      parameters:
        - $ref: '#/components/parameters/symbolRequired'
        - $ref: '#/components/parameters/leverageRequired'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestampRequired'
        - $ref: '#/components/parameters/signatureRequired'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {$ref: '#/components/schemas/SetLeverage'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /fapi/v1/marginType:
    post:
      operationId: setMarginType
      tags: [account]
      summary: Select isolated or cross margin. The account must have no position or open orders in the contract.
      x-weight: 1
      security: [{ApiKey: []}, {Token: []}]
      parameters:
        - $ref: '#/components/parameters/symbolRequired'
        - $ref: '#/components/parameters/marginTypeRequired'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestampRequired'
        - $ref: '#/components/parameters/signatureRequired'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {$ref: '#/components/schemas/SetMarginType'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /fapi/v1/fundPayment:
    post:
      operationId: fundPayment
      tags: [account]
      summary: Pay funds from the futures wallet into a contract's insurance fund. This is irreversible, and requires TRANSFER.
      x-weight: 1
      security: [{ApiKey: []}, {Token: []}]
      parameters:
        - $ref: '#/components/parameters/symbolRequired'
        - $ref: '#/components/parameters/amountRequired'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestampRequired'
        - $ref: '#/components/parameters/signatureRequired'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {$ref: '#/components/schemas/SetMarginType'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /fapi/v1/positionMargin:
    post:
      operationId: positionMargin
      tags: [account]
      summary: Add margin to an isolated position, or remove it.
      x-weight: 1
      security: [{ApiKey: []}, {Token: []}]
      parameters:
        - $ref: '#/components/parameters/symbolRequired'
        - $ref: '#/components/parameters/positionSide'
        - $ref: '#/components/parameters/amountRequired'
        - $ref: '#/components/parameters/directionRequired'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestampRequired'
        - $ref: '#/components/parameters/signatureRequired'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {$ref: '#/components/schemas/PositionMargin'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /fapi/v1/positionMargin/history:
    get:
      operationId: marginChanges
      tags: [account]
      summary: Margin that the account has added to or removed from isolated positions.
      x-weight: 1
      security: [{ApiKey: []}, {Token: []}]
      parameters:
        - $ref: '#/components/parameters/symbolRequired'
        - $ref: '#/components/parameters/marginChangeType'
        - $ref: '#/components/parameters/startTime'
        - $ref: '#/components/parameters/endTime'
        - $ref: '#/components/parameters/limit'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestampRequired'
        - $ref: '#/components/parameters/signatureRequired'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {$ref: '#/components/schemas/MarginChanges'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /fapi/v1/income:
    get:
      operationId: income
      tags: [account]
      summary: All changes to the futures wallet.
      x-weight: 30
      security: [{ApiKey: []}, {Token: []}]
      parameters:
        - $ref: '#/components/parameters/symbol'
        - $ref: '#/components/parameters/incomeType'
        - $ref: '#/components/parameters/startTime'
        - $ref: '#/components/parameters/endTime'
        - $ref: '#/components/parameters/limit'
        - $ref: '#/components/parameters/page'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestampRequired'
        - $ref: '#/components/parameters/signatureRequired'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {$ref: '#/components/schemas/Incomes'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /fapi/v1/symbolConfig:
    get:
      operationId: symbolConfig
      tags: [account]
      summary: Leverage and margin type.
      x-weight: 5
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
          content: {application/json: {schema: {$ref: '#/components/schemas/SymbolConfigs'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /fapi/v1/accountConfig:
    get:
      operationId: accountConfig
      tags: [account]
      summary: The key's permissions, and the position mode.
      x-weight: 5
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
          content: {application/json: {schema: {$ref: '#/components/schemas/AccountConfig'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /fapi/v1/adlQuantile:
    get:
      operationId: adlQuantile
      tags: [account]
      summary: Each position's rank in the auto-deleveraging queue, from 0 to 4 (first).
      x-weight: 5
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
          content: {application/json: {schema: {$ref: '#/components/schemas/AdlQuantiles'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /fapi/v1/listenKey:
    post:
      operationId: openListenKey
      tags: [account]
      summary: Create a listenKey for the user data stream, or renew the existing one. It expires after 60 minutes. No signature is required.
      x-weight: 1
      security: [{ApiKey: []}]
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {$ref: '#/components/schemas/ListenKey'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
    put:
      operationId: keepListenKey
      tags: [account]
      summary: Renew the listenKey for 60 minutes. Fails with -1125 if it has expired.
      x-weight: 1
      security: [{ApiKey: []}]
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {$ref: '#/components/schemas/ListenKey'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
    delete:
      operationId: closeListenKey
      tags: [account]
      summary: Revoke the listenKey. Its streams end with listenKeyExpired.
      x-weight: 1
      security: [{ApiKey: []}]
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
  /sapi/v1/futures/transfer:
    post:
      operationId: futuresTransfer
      tags: [account]
      summary: Transfer funds between the spot and futures wallets.
      x-weight: 1
      security: [{ApiKey: []}, {Token: []}]
      parameters:
        - $ref: '#/components/parameters/assetRequired'
        - $ref: '#/components/parameters/amountRequired'
        - $ref: '#/components/parameters/directionRequired'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestampRequired'
        - $ref: '#/components/parameters/signatureRequired'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {$ref: '#/components/schemas/FuturesTransfer'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /fapi/v1/feedPrice:
    post:
      operationId: feedPrice
      tags: [feeds]
      summary: "Post a price for a contract's index. This is an extension to Binance's API; docs/operate/feeder.md describes feeds."
      x-weight: 1
      security: [{ApiKey: []}, {Token: []}]
      parameters:
        - $ref: '#/components/parameters/symbolRequired'
        - $ref: '#/components/parameters/priceRequired'
        - $ref: '#/components/parameters/number'
        - $ref: '#/components/parameters/feedTime'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/timestampRequired'
        - $ref: '#/components/parameters/signatureRequired'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {$ref: '#/components/schemas/FeedPrice'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /fapi/v1/premiumIndex:
    get:
      operationId: premiumIndex
      tags: [market]
      summary: Mark price, index price and funding rate.
      x-weight: 1
      parameters:
        - $ref: '#/components/parameters/symbol'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {$ref: '#/components/schemas/PremiumIndex'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /futures/data/openInterestHist:
    get:
      operationId: openInterestHistory
      tags: [market]
      summary: The open interest at the end of each period.
      x-weight: 1
      parameters:
        - $ref: '#/components/parameters/symbolRequired'
        - $ref: '#/components/parameters/periodRequired'
        - $ref: '#/components/parameters/startTime'
        - $ref: '#/components/parameters/endTime'
        - $ref: '#/components/parameters/limit'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {$ref: '#/components/schemas/OpenInterestHistory'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /fapi/v1/fundingRate:
    get:
      operationId: fundingRates
      tags: [market]
      summary: Funding rate history.
      x-weight: 1
      parameters:
        - $ref: '#/components/parameters/symbol'
        - $ref: '#/components/parameters/startTime'
        - $ref: '#/components/parameters/endTime'
        - $ref: '#/components/parameters/limit'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {$ref: '#/components/schemas/FundingRates'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /fapi/v1/fundingInfo:
    get:
      operationId: fundingInfo
      tags: [market]
      summary: Funding rate caps and funding intervals.
      x-weight: 1
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {$ref: '#/components/schemas/FundingInfos'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /fapi/v1/markPriceKlines:
    get:
      operationId: markPriceKlines
      tags: [market]
      summary: Mark price candles, for intervals of 1m and above.
      x-weight: 5
      parameters:
        - $ref: '#/components/parameters/symbolRequired'
        - $ref: '#/components/parameters/intervalRequired'
        - $ref: '#/components/parameters/startTime'
        - $ref: '#/components/parameters/endTime'
        - $ref: '#/components/parameters/limit'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {$ref: '#/components/schemas/FuturesKlines'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /fapi/v1/indexPriceKlines:
    get:
      operationId: indexPriceKlines
      tags: [market]
      summary: Index price candles, for intervals of 1m and above.
      x-weight: 5
      parameters:
        - $ref: '#/components/parameters/pairRequired'
        - $ref: '#/components/parameters/intervalRequired'
        - $ref: '#/components/parameters/startTime'
        - $ref: '#/components/parameters/endTime'
        - $ref: '#/components/parameters/limit'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {$ref: '#/components/schemas/FuturesKlines'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /fapi/v1/premiumIndexKlines:
    get:
      operationId: premiumIndexKlines
      tags: [market]
      summary: Premium index candles, for intervals of 1m and above.
      x-weight: 5
      parameters:
        - $ref: '#/components/parameters/symbolRequired'
        - $ref: '#/components/parameters/intervalRequired'
        - $ref: '#/components/parameters/startTime'
        - $ref: '#/components/parameters/endTime'
        - $ref: '#/components/parameters/limit'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {$ref: '#/components/schemas/FuturesKlines'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /fapi/v1/openInterest:
    get:
      operationId: openInterest
      tags: [market]
      summary: Open interest.
      x-weight: 1
      parameters:
        - $ref: '#/components/parameters/symbolRequired'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {$ref: '#/components/schemas/OpenInterest'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /fapi/v1/marketStatus:
    get:
      operationId: marketStatus
      tags: [market]
      summary: The contract's exact trading status, and what else restricts new orders. An extension.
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
  /fapi/v1/constituents:
    get:
      operationId: constituents
      tags: [market]
      summary: The feeds of the index, with their weights.
      x-weight: 2
      parameters:
        - $ref: '#/components/parameters/symbolRequired'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {$ref: '#/components/schemas/Constituents'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /fapi/v1/insuranceBalance:
    get:
      operationId: insuranceBalance
      tags: [market]
      summary: The equity of the insurance funds.
      x-weight: 1
      parameters:
        - $ref: '#/components/parameters/symbol'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {$ref: '#/components/schemas/Funds'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /fapi/v1/continuousKlines:
    get:
      operationId: continuousKlines
      tags: [market]
      summary: The candles of a pair's perpetual contract.
      x-weight: 5
      parameters:
        - $ref: '#/components/parameters/pairRequired'
        - {name: contractType, in: query, required: true, schema: {type: string, enum: [PERPETUAL]}}
        - $ref: '#/components/parameters/intervalRequired'
        - $ref: '#/components/parameters/startTime'
        - $ref: '#/components/parameters/endTime'
        - $ref: '#/components/parameters/limit'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {$ref: '#/components/schemas/FuturesKlines'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /fapi/v1/depth:
    get:
      operationId: futuresDepth
      tags: [market]
      summary: The order book.
      x-weight: 10
      parameters:
        - $ref: '#/components/parameters/symbolRequired'
        - $ref: '#/components/parameters/limit'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {$ref: '#/components/schemas/FuturesDepth'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /fapi/v1/trades:
    get:
      operationId: futuresTrades
      tags: [market]
      summary: The most recent trades.
      x-weight: 5
      parameters:
        - $ref: '#/components/parameters/symbolRequired'
        - $ref: '#/components/parameters/limit'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {$ref: '#/components/schemas/FuturesTrades'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /fapi/v1/historicalTrades:
    get:
      operationId: futuresHistoricalTrades
      tags: [market]
      summary: Trades starting from a given id.
      x-weight: 200
      parameters:
        - $ref: '#/components/parameters/symbolRequired'
        - $ref: '#/components/parameters/fromId'
        - $ref: '#/components/parameters/limit'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {$ref: '#/components/schemas/FuturesTrades'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /fapi/v1/aggTrades:
    get:
      operationId: futuresAggregateTrades
      tags: [market]
      summary: Aggregate trades, with one row per taker order and price.
      x-weight: 20
      parameters:
        - $ref: '#/components/parameters/symbolRequired'
        - $ref: '#/components/parameters/fromId'
        - $ref: '#/components/parameters/startTime'
        - $ref: '#/components/parameters/endTime'
        - $ref: '#/components/parameters/limit'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {$ref: '#/components/schemas/FuturesAggregateTrades'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /fapi/v1/klines:
    get:
      operationId: futuresKlines
      tags: [market]
      summary: Candles.
      x-weight: 5
      parameters:
        - $ref: '#/components/parameters/symbolRequired'
        - $ref: '#/components/parameters/intervalRequired'
        - $ref: '#/components/parameters/startTime'
        - $ref: '#/components/parameters/endTime'
        - $ref: '#/components/parameters/limit'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {$ref: '#/components/schemas/FuturesKlines'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /fapi/v1/ticker/24hr:
    get:
      operationId: futuresTicker24h
      tags: [market]
      summary: 24-hour statistics.
      x-weight: 1
      parameters:
        - $ref: '#/components/parameters/symbol'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {$ref: '#/components/schemas/FuturesTicker24h'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /fapi/v1/ticker/price:
    get:
      operationId: futuresTickerPrice
      tags: [market]
      summary: The last price.
      x-weight: 1
      parameters:
        - $ref: '#/components/parameters/symbol'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {$ref: '#/components/schemas/FuturesTickerPrice'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /fapi/v2/ticker/price:
    get:
      operationId: futuresTickerPrice2
      tags: [market]
      summary: The last price.
      x-weight: 1
      parameters:
        - $ref: '#/components/parameters/symbol'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {$ref: '#/components/schemas/FuturesTickerPrice'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /fapi/v1/ticker/bookTicker:
    get:
      operationId: futuresBookTicker
      tags: [market]
      summary: The best bid and ask.
      x-weight: 2
      parameters:
        - $ref: '#/components/parameters/symbol'
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {$ref: '#/components/schemas/FuturesBookTicker'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /fapi/v1/ping:
    get:
      operationId: futuresPing
      tags: [market]
      summary: 'Test the connection. Returns {}.'
      x-weight: 1
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {$ref: '#/components/schemas/FuturesPing'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /fapi/v1/time:
    get:
      operationId: futuresTime
      tags: [market]
      summary: The server time.
      x-weight: 1
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {$ref: '#/components/schemas/FuturesTime'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /fapi/v1/exchangeInfo:
    get:
      operationId: futuresInfo
      tags: [market]
      summary: All contracts and their filters.
      x-weight: 1
      responses:
        '200':
          description: Success.
          headers:
            X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
            X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
          content: {application/json: {schema: {$ref: '#/components/schemas/FuturesInfo'}}}
        '400': {$ref: '#/components/responses/Refused'}
        '418': {$ref: '#/components/responses/Banned'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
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
      content: {application/json: {schema: {$ref: './openapi.yaml#/components/schemas/Error'}}}
    Unauthorized:
      description: The key is malformed or unknown, or lacks the permission.
      content: {application/json: {schema: {$ref: './openapi.yaml#/components/schemas/Error'}}}
    Banned:
      description: The IP address is banned because it kept sending requests after 429 responses (-1003).
      headers:
        X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
        X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
        Retry-After: {$ref: '#/components/headers/RetryAfter'}
      content: {application/json: {schema: {$ref: './openapi.yaml#/components/schemas/Error'}}}
    TooMany:
      description: A weight, request or order rate limit was exceeded.
      headers:
        X-MBX-USED-WEIGHT: {$ref: '#/components/headers/UsedWeight'}
        X-MBX-USED-WEIGHT-1M: {$ref: '#/components/headers/UsedWeight'}
        Retry-After: {$ref: '#/components/headers/RetryAfter'}
      content: {application/json: {schema: {$ref: './openapi.yaml#/components/schemas/Error'}}}
    Unavailable:
      description: The exchange cannot serve this request now (-1001, -1008, -1016), or the outcome is unknown (-1006, -1007).
      content: {application/json: {schema: {$ref: './openapi.yaml#/components/schemas/Error'}}}
  parameters:
    symbolRequired: {name: symbol, in: query, description: 'Without the .P suffix.', required: true, schema: {type: string, pattern: '^[A-Z0-9_.-]{1,20}$'}}
    symbol: {name: symbol, in: query, description: 'Without the .P suffix.', schema: {type: string, pattern: '^[A-Z0-9_.-]{1,20}$'}}
    sideRequired: {name: side, in: query, required: true, schema: {type: string, enum: [BUY, SELL]}}
    typeRequired: {name: type, in: query, required: true, schema: {type: string, enum: [LIMIT, MARKET]}}
    timeInForce: {name: timeInForce, in: query, description: 'Mandatory for LIMIT.', schema: {type: string, enum: [GTC, IOC, FOK, GTX, GTD]}}
    algoTimeInForce: {name: timeInForce, in: query, description: 'With GTE_GTC a reducing stop ends with its position. A market stop with the clientAlgoId tied-tp-X or tied-sl-X closes only what the next order with the client order id X fills; until that order comes, it protects the position that it found.', schema: {type: string, enum: [GTC, IOC, FOK, GTX, GTD, GTE_GTC]}}
    goodTillDate: {name: goodTillDate, in: query, description: 'For GTD: milliseconds, over 600 s ahead. Cut to whole seconds.', schema: {type: integer}}
    activatePrice: {name: activatePrice, in: query, description: 'Where a trailing stop starts. Default: at once.', schema: {$ref: './openapi.yaml#/components/schemas/DecimalParameter'}}
    callbackRate: {name: callbackRate, in: query, description: 'Of a trailing stop: 0.1 to 10 percent.', schema: {$ref: './openapi.yaml#/components/schemas/DecimalParameter'}}
    modifyId: {name: modifyId, in: query, description: 'Returned in the response.', schema: {type: integer, minimum: 0}}
    wasReduceOnly: {name: reduceOnly, in: query, description: 'If true, the order must be a reducing one.', schema: {type: boolean}}
    quantityRequired: {name: quantity, in: query, required: true, schema: {$ref: './openapi.yaml#/components/schemas/DecimalParameter'}}
    priceRequired: {name: price, in: query, description: 'Mandatory for LIMIT.', required: true, schema: {$ref: './openapi.yaml#/components/schemas/DecimalParameter'}}
    price: {name: price, in: query, description: 'Mandatory for LIMIT.', schema: {$ref: './openapi.yaml#/components/schemas/DecimalParameter'}}
    amountRequired: {name: amount, in: query, required: true, schema: {$ref: './openapi.yaml#/components/schemas/DecimalParameter'}}
    positionSide: {name: positionSide, in: query, description: 'LONG or SHORT in hedge mode.', schema: {type: string, enum: [BOTH, LONG, SHORT]}}
    reduceOnly: {name: reduceOnly, in: query, description: 'Not allowed in hedge mode.', schema: {type: boolean}}
    newClientOrderId: {name: newClientOrderId, in: query, schema: {type: string, pattern: '^[\.A-Z\:/a-z0-9_-]{1,36}$'}}
    origClientOrderId: {name: origClientOrderId, in: query, schema: {type: string, pattern: '^[\.A-Z\:/a-z0-9_-]{1,36}$'}}
    selfTradePreventionMode: {name: selfTradePreventionMode, in: query, description: 'Default: EXPIRE_MAKER.', schema: {type: string, enum: [NONE, EXPIRE_TAKER, EXPIRE_MAKER, EXPIRE_BOTH, DECREMENT]}}
    newOrderRespType: {name: newOrderRespType, in: query, description: 'All values give the same response.', schema: {type: string, enum: [ACK, RESULT]}}
    priceMatch: {name: priceMatch, in: query, description: 'A book level that replaces price.', schema: {type: string, enum: [NONE, OPPONENT, OPPONENT_5, OPPONENT_10, OPPONENT_20, QUEUE, QUEUE_5, QUEUE_10, QUEUE_20]}}
    closePosition: {name: closePosition, in: query, schema: {type: boolean, enum: [false]}}
    priceProtect: {name: priceProtect, in: query, description: 'Expire if triggered while the last price is over 5 % from the mark.', schema: {type: boolean}}
    workingType: {name: workingType, in: query, description: 'Has no effect.', schema: {type: string, enum: [CONTRACT_PRICE, MARK_PRICE]}}
    orderId: {name: orderId, in: query, schema: {type: integer, minimum: 0}}
    fromId: {name: fromId, in: query, schema: {type: integer, minimum: 0}}
    startTime: {name: startTime, in: query, description: 'Milliseconds.', schema: {type: integer, minimum: 0}}
    endTime: {name: endTime, in: query, description: 'Milliseconds.', schema: {type: integer, minimum: 0}}
    limit: {name: limit, in: query, schema: {type: integer, minimum: 1}}
    intervalRequired: {name: interval, in: query, required: true, schema: {type: string, enum: [1s, 1m, 3m, 5m, 15m, 30m, 1h, 2h, 4h, 6h, 8h, 12h, 1d, 3d, 1w, 1M]}}
    dualSidePositionRequired: {name: dualSidePosition, in: query, required: true, schema: {type: boolean}}
    leverageRequired: {name: leverage, in: query, required: true, schema: {type: integer, minimum: 1}}
    marginTypeRequired: {name: marginType, in: query, required: true, schema: {type: string, enum: [ISOLATED, CROSSED]}}
    directionRequired: {name: type, in: query, description: '1 adds to the position or wallet; 2 removes from it.', required: true, schema: {type: integer, enum: [1, 2]}}
    assetRequired: {name: asset, in: query, required: true, schema: {type: string}}
    number: {name: number, in: query, description: 'Must be above this feed''s previous number. Default: feedTime in nanoseconds.', schema: {type: integer, minimum: 1}}
    feedTime: {name: feedTime, in: query, description: 'In milliseconds. Default: the current time.', schema: {type: integer, minimum: 1}}
    quantity: {name: quantity, in: query, description: 'Mandatory unless closePosition is set.', schema: {$ref: './openapi.yaml#/components/schemas/DecimalParameter'}}
    algoTypeRequired: {name: algoType, in: query, required: true, schema: {type: string, enum: [CONDITIONAL]}}
    triggeredTypeRequired: {name: type, in: query, required: true, schema: {type: string, enum: [STOP, STOP_MARKET, TAKE_PROFIT, TAKE_PROFIT_MARKET, TRAILING_STOP_MARKET]}}
    triggerPrice: {name: triggerPrice, in: query, description: 'Mandatory, except for a trailing stop.', schema: {$ref: './openapi.yaml#/components/schemas/DecimalParameter'}}
    watchedPrice: {name: workingType, in: query, description: 'The price that triggers the order. Default: the last trade price.', schema: {type: string, enum: [CONTRACT_PRICE, MARK_PRICE]}}
    closeAll: {name: closePosition, in: query, description: 'Close the whole position when the order triggers. Only for the market order types.', schema: {type: boolean}}
    algoId: {name: algoId, in: query, schema: {type: integer, minimum: 0}}
    clientAlgoId: {name: clientAlgoId, in: query, schema: {type: string, pattern: '^[\.A-Z\:/a-z0-9_-]{1,36}$'}}
    batchOrdersRequired: {name: batchOrders, in: query, description: 'A JSON array of objects, each with the parameters of a single request.', required: true, schema: {type: string}}
    orderIdList: {name: orderIdList, in: query, description: 'A JSON array.', schema: {type: string}}
    origClientOrderIdList: {name: origClientOrderIdList, in: query, description: 'A JSON array.', schema: {type: string}}
    countdownTimeRequired: {name: countdownTime, in: query, description: 'In milliseconds. 0 stops the countdown.', required: true, schema: {type: integer, minimum: 0}}
    autoCloseType: {name: autoCloseType, in: query, description: 'Default: both, and delisting settlements.', schema: {type: string, enum: [LIQUIDATION, ADL]}}
    incomeType: {name: incomeType, in: query, schema: {type: string, enum: [TRANSFER, REALIZED_PNL, FUNDING_FEE, COMMISSION, INSURANCE_CLEAR]}}
    page: {name: page, in: query, description: 'Counts from the oldest row if startTime is sent, otherwise from the newest. Pages reach 250,000 rows deep.', schema: {type: integer, minimum: 1}}
    marginChangeType: {name: type, in: query, description: '1: added, 2: removed. Default: both.', schema: {type: integer, enum: [1, 2]}}
    periodRequired: {name: period, in: query, required: true, schema: {type: string, enum: [5m, 15m, 30m, 1h, 2h, 4h, 6h, 12h, 1d]}}
    pairRequired: {name: pair, in: query, description: 'The symbol.', required: true, schema: {type: string}}
    recvWindow: {name: recvWindow, in: query, description: 'Milliseconds.', schema: {type: integer, minimum: 1, maximum: 60000}}
    timestampRequired: {name: timestamp, in: query, description: 'In milliseconds. Not needed with an access token.', required: true, schema: {type: integer}}
    signatureRequired: {name: signature, in: query, description: 'HMAC-SHA256 in hexadecimal. Not needed with an access token.', required: true, schema: {type: string, pattern: '^[0-9a-fA-F]{64}$'}}
  schemas:
    PlaceFuturesOrder:
      type: object
      additionalProperties: false
      required:
        [orderId, symbol, status, clientOrderId, price, avgPrice, origQty, executedQty, cumQty, cumQuote, timeInForce, type,
         reduceOnly, closePosition, side, positionSide, stopPrice, workingType, priceProtect, origType, priceMatch,
         selfTradePreventionMode, goodTillDate, updateTime]
      properties:
        orderId: {type: integer}
        symbol: {type: string}
        status: {type: string}
        clientOrderId: {type: string}
        price: {$ref: './openapi.yaml#/components/schemas/Decimal'}
        avgPrice: {$ref: './openapi.yaml#/components/schemas/Decimal'}
        origQty: {$ref: './openapi.yaml#/components/schemas/Decimal'}
        executedQty: {$ref: './openapi.yaml#/components/schemas/Decimal'}
        cumQty: {$ref: './openapi.yaml#/components/schemas/Decimal'}
        cumQuote: {$ref: './openapi.yaml#/components/schemas/Decimal'}
        timeInForce: {type: string}
        type: {type: string}
        reduceOnly: {type: boolean}
        closePosition: {type: boolean}
        side: {type: string}
        positionSide: {type: string}
        stopPrice: {type: string}
        workingType: {type: string}
        priceProtect: {type: boolean}
        origType: {type: string}
        priceMatch: {type: string}
        selfTradePreventionMode: {type: string}
        goodTillDate: {type: integer}
        modifyId: {type: integer}
        updateTime: {$ref: './openapi.yaml#/components/schemas/Time'}
    FuturesOrder:
      type: object
      additionalProperties: false
      required:
        [orderId, symbol, status, clientOrderId, price, avgPrice, origQty, executedQty, cumQty, cumQuote, timeInForce, type,
         reduceOnly, closePosition, side, positionSide, stopPrice, workingType, priceProtect, origType, priceMatch,
         selfTradePreventionMode, goodTillDate, time, updateTime]
      properties:
        orderId: {type: integer}
        symbol: {type: string}
        status: {type: string}
        clientOrderId: {type: string}
        price: {$ref: './openapi.yaml#/components/schemas/Decimal'}
        avgPrice: {$ref: './openapi.yaml#/components/schemas/Decimal'}
        origQty: {$ref: './openapi.yaml#/components/schemas/Decimal'}
        executedQty: {$ref: './openapi.yaml#/components/schemas/Decimal'}
        cumQty: {$ref: './openapi.yaml#/components/schemas/Decimal'}
        cumQuote: {$ref: './openapi.yaml#/components/schemas/Decimal'}
        timeInForce: {type: string}
        type: {type: string}
        reduceOnly: {type: boolean}
        closePosition: {type: boolean}
        side: {type: string}
        positionSide: {type: string}
        stopPrice: {type: string}
        workingType: {type: string}
        priceProtect: {type: boolean}
        origType: {type: string}
        priceMatch: {type: string}
        selfTradePreventionMode: {type: string}
        goodTillDate: {type: integer}
        time: {$ref: './openapi.yaml#/components/schemas/Time'}
        updateTime: {$ref: './openapi.yaml#/components/schemas/Time'}
    CancelFuturesOrders:
      type: object
      additionalProperties: false
      required: [code, msg]
      properties:
        code: {type: integer}
        msg: {type: string}
    FuturesOrders:
      type: array
      items: {$ref: '#/components/schemas/FuturesOrder'}
    FuturesUserTrades:
      type: array
      items:
        type: object
        additionalProperties: false
        required:
          [symbol, id, orderId, side, price, qty, realizedPnl, quoteQty, commission, commissionAsset, time, positionSide,
           buyer, maker]
        properties:
          symbol: {type: string}
          id: {type: integer}
          orderId: {type: integer}
          side: {type: string}
          price: {$ref: './openapi.yaml#/components/schemas/Decimal'}
          qty: {$ref: './openapi.yaml#/components/schemas/Decimal'}
          realizedPnl: {$ref: '#/components/schemas/SignedDecimal'}
          quoteQty: {$ref: './openapi.yaml#/components/schemas/Decimal'}
          commission: {$ref: './openapi.yaml#/components/schemas/Decimal'}
          commissionAsset: {type: string}
          time: {$ref: './openapi.yaml#/components/schemas/Time'}
          positionSide: {type: string}
          buyer: {type: boolean}
          maker: {type: boolean}
    PositionRisk2:
      type: array
      items:
        type: object
        additionalProperties: false
        required:
          [symbol, positionSide, positionAmt, entryPrice, breakEvenPrice, markPrice, unRealizedProfit, liquidationPrice,
           isolatedMargin, isolatedWallet, notional, marginAsset, leverage, marginType, isAutoAddMargin, maxNotionalValue,
           initialMargin, maintMargin, positionInitialMargin, openOrderInitialMargin, adl, bidNotional, askNotional,
           updateTime]
        properties:
          symbol: {type: string}
          positionSide: {type: string}
          positionAmt: {$ref: '#/components/schemas/SignedDecimal'}
          entryPrice: {$ref: './openapi.yaml#/components/schemas/Decimal'}
          breakEvenPrice: {$ref: './openapi.yaml#/components/schemas/Decimal'}
          markPrice: {$ref: './openapi.yaml#/components/schemas/Decimal'}
          unRealizedProfit: {$ref: '#/components/schemas/SignedDecimal'}
          liquidationPrice: {$ref: './openapi.yaml#/components/schemas/Decimal'}
          isolatedMargin: {$ref: '#/components/schemas/SignedDecimal'}
          isolatedWallet: {$ref: './openapi.yaml#/components/schemas/Decimal'}
          notional: {$ref: '#/components/schemas/SignedDecimal'}
          marginAsset: {type: string}
          leverage: {type: string}
          marginType: {type: string}
          isAutoAddMargin: {type: string}
          maxNotionalValue: {type: string}
          initialMargin: {$ref: './openapi.yaml#/components/schemas/Decimal'}
          maintMargin: {$ref: './openapi.yaml#/components/schemas/Decimal'}
          positionInitialMargin: {$ref: './openapi.yaml#/components/schemas/Decimal'}
          openOrderInitialMargin: {$ref: './openapi.yaml#/components/schemas/Decimal'}
          adl: {type: integer}
          bidNotional: {$ref: './openapi.yaml#/components/schemas/Decimal'}
          askNotional: {$ref: './openapi.yaml#/components/schemas/Decimal'}
          updateTime: {$ref: './openapi.yaml#/components/schemas/Time'}
    PositionRisk3:
      type: array
      items:
        type: object
        additionalProperties: false
        required:
          [symbol, positionSide, positionAmt, entryPrice, breakEvenPrice, markPrice, unRealizedProfit, liquidationPrice,
           isolatedMargin, isolatedWallet, notional, marginAsset, initialMargin, maintMargin, positionInitialMargin,
           openOrderInitialMargin, adl, bidNotional, askNotional, updateTime]
        properties:
          symbol: {type: string}
          positionSide: {type: string}
          positionAmt: {$ref: '#/components/schemas/SignedDecimal'}
          entryPrice: {$ref: './openapi.yaml#/components/schemas/Decimal'}
          breakEvenPrice: {$ref: './openapi.yaml#/components/schemas/Decimal'}
          markPrice: {$ref: './openapi.yaml#/components/schemas/Decimal'}
          unRealizedProfit: {$ref: '#/components/schemas/SignedDecimal'}
          liquidationPrice: {$ref: './openapi.yaml#/components/schemas/Decimal'}
          isolatedMargin: {$ref: '#/components/schemas/SignedDecimal'}
          isolatedWallet: {$ref: './openapi.yaml#/components/schemas/Decimal'}
          notional: {$ref: '#/components/schemas/SignedDecimal'}
          marginAsset: {type: string}
          initialMargin: {$ref: './openapi.yaml#/components/schemas/Decimal'}
          maintMargin: {$ref: './openapi.yaml#/components/schemas/Decimal'}
          positionInitialMargin: {$ref: './openapi.yaml#/components/schemas/Decimal'}
          openOrderInitialMargin: {$ref: './openapi.yaml#/components/schemas/Decimal'}
          adl: {type: integer}
          bidNotional: {$ref: './openapi.yaml#/components/schemas/Decimal'}
          askNotional: {$ref: './openapi.yaml#/components/schemas/Decimal'}
          updateTime: {$ref: './openapi.yaml#/components/schemas/Time'}
    FuturesAccount2:
      type: object
      additionalProperties: false
      required:
        [feeTier, canTrade, canDeposit, canWithdraw, multiAssetsMargin, updateTime, totalInitialMargin, totalMaintMargin,
         totalWalletBalance, totalUnrealizedProfit, totalMarginBalance, totalPositionInitialMargin,
         totalOpenOrderInitialMargin, totalCrossWalletBalance, totalCrossUnPnl, availableBalance, maxWithdrawAmount, assets,
         positions]
      properties:
        feeTier: {type: integer}
        canTrade: {type: boolean}
        canDeposit: {type: boolean}
        canWithdraw: {type: boolean}
        multiAssetsMargin: {type: boolean}
        updateTime: {$ref: './openapi.yaml#/components/schemas/Time'}
        totalInitialMargin: {$ref: './openapi.yaml#/components/schemas/Decimal'}
        totalMaintMargin: {$ref: './openapi.yaml#/components/schemas/Decimal'}
        totalWalletBalance: {$ref: '#/components/schemas/SignedDecimal'}
        totalUnrealizedProfit: {$ref: '#/components/schemas/SignedDecimal'}
        totalMarginBalance: {$ref: '#/components/schemas/SignedDecimal'}
        totalPositionInitialMargin: {$ref: './openapi.yaml#/components/schemas/Decimal'}
        totalOpenOrderInitialMargin: {$ref: './openapi.yaml#/components/schemas/Decimal'}
        totalCrossWalletBalance: {$ref: '#/components/schemas/SignedDecimal'}
        totalCrossUnPnl: {$ref: '#/components/schemas/SignedDecimal'}
        availableBalance: {$ref: './openapi.yaml#/components/schemas/Decimal'}
        maxWithdrawAmount: {$ref: './openapi.yaml#/components/schemas/Decimal'}
        assets:
          type: array
          items:
            type: object
            additionalProperties: false
            required:
              [asset, initialMargin, maintMargin, walletBalance, unrealizedProfit, marginBalance, positionInitialMargin,
               openOrderInitialMargin, crossWalletBalance, crossUnPnl, availableBalance, maxWithdrawAmount, marginAvailable,
               updateTime]
            properties:
              asset: {type: string}
              initialMargin: {$ref: './openapi.yaml#/components/schemas/Decimal'}
              maintMargin: {$ref: './openapi.yaml#/components/schemas/Decimal'}
              walletBalance: {$ref: '#/components/schemas/SignedDecimal'}
              unrealizedProfit: {$ref: '#/components/schemas/SignedDecimal'}
              marginBalance: {$ref: '#/components/schemas/SignedDecimal'}
              positionInitialMargin: {$ref: './openapi.yaml#/components/schemas/Decimal'}
              openOrderInitialMargin: {$ref: './openapi.yaml#/components/schemas/Decimal'}
              crossWalletBalance: {$ref: '#/components/schemas/SignedDecimal'}
              crossUnPnl: {$ref: '#/components/schemas/SignedDecimal'}
              availableBalance: {$ref: './openapi.yaml#/components/schemas/Decimal'}
              maxWithdrawAmount: {$ref: './openapi.yaml#/components/schemas/Decimal'}
              marginAvailable: {type: boolean}
              updateTime: {$ref: './openapi.yaml#/components/schemas/Time'}
        positions:
          type: array
          items:
            type: object
            additionalProperties: false
            required:
              [symbol, positionSide, positionAmt, unrealizedProfit, isolatedMargin, isolatedWallet, notional, initialMargin,
               maintMargin, positionInitialMargin, openOrderInitialMargin, leverage, isolated, entryPrice, maxNotional,
               bidNotional, askNotional, updateTime]
            properties:
              symbol: {type: string}
              positionSide: {type: string}
              positionAmt: {$ref: '#/components/schemas/SignedDecimal'}
              unrealizedProfit: {$ref: '#/components/schemas/SignedDecimal'}
              isolatedMargin: {$ref: '#/components/schemas/SignedDecimal'}
              isolatedWallet: {$ref: './openapi.yaml#/components/schemas/Decimal'}
              notional: {$ref: '#/components/schemas/SignedDecimal'}
              initialMargin: {$ref: './openapi.yaml#/components/schemas/Decimal'}
              maintMargin: {$ref: './openapi.yaml#/components/schemas/Decimal'}
              positionInitialMargin: {$ref: './openapi.yaml#/components/schemas/Decimal'}
              openOrderInitialMargin: {$ref: './openapi.yaml#/components/schemas/Decimal'}
              leverage: {type: string}
              isolated: {type: boolean}
              entryPrice: {$ref: './openapi.yaml#/components/schemas/Decimal'}
              maxNotional: {type: string}
              bidNotional: {$ref: './openapi.yaml#/components/schemas/Decimal'}
              askNotional: {$ref: './openapi.yaml#/components/schemas/Decimal'}
              updateTime: {$ref: './openapi.yaml#/components/schemas/Time'}
    FuturesAccount3:
      type: object
      additionalProperties: false
      required:
        [totalInitialMargin, totalMaintMargin, totalWalletBalance, totalUnrealizedProfit, totalMarginBalance,
         totalPositionInitialMargin, totalOpenOrderInitialMargin, totalCrossWalletBalance, totalCrossUnPnl, availableBalance,
         maxWithdrawAmount, assets, positions]
      properties:
        totalInitialMargin: {$ref: './openapi.yaml#/components/schemas/Decimal'}
        totalMaintMargin: {$ref: './openapi.yaml#/components/schemas/Decimal'}
        totalWalletBalance: {$ref: '#/components/schemas/SignedDecimal'}
        totalUnrealizedProfit: {$ref: '#/components/schemas/SignedDecimal'}
        totalMarginBalance: {$ref: '#/components/schemas/SignedDecimal'}
        totalPositionInitialMargin: {$ref: './openapi.yaml#/components/schemas/Decimal'}
        totalOpenOrderInitialMargin: {$ref: './openapi.yaml#/components/schemas/Decimal'}
        totalCrossWalletBalance: {$ref: '#/components/schemas/SignedDecimal'}
        totalCrossUnPnl: {$ref: '#/components/schemas/SignedDecimal'}
        availableBalance: {$ref: './openapi.yaml#/components/schemas/Decimal'}
        maxWithdrawAmount: {$ref: './openapi.yaml#/components/schemas/Decimal'}
        assets:
          type: array
          items:
            type: object
            additionalProperties: false
            required:
              [asset, initialMargin, maintMargin, walletBalance, unrealizedProfit, marginBalance, positionInitialMargin,
               openOrderInitialMargin, crossWalletBalance, crossUnPnl, availableBalance, maxWithdrawAmount, marginAvailable,
               updateTime]
            properties:
              asset: {type: string}
              initialMargin: {$ref: './openapi.yaml#/components/schemas/Decimal'}
              maintMargin: {$ref: './openapi.yaml#/components/schemas/Decimal'}
              walletBalance: {$ref: '#/components/schemas/SignedDecimal'}
              unrealizedProfit: {$ref: '#/components/schemas/SignedDecimal'}
              marginBalance: {$ref: '#/components/schemas/SignedDecimal'}
              positionInitialMargin: {$ref: './openapi.yaml#/components/schemas/Decimal'}
              openOrderInitialMargin: {$ref: './openapi.yaml#/components/schemas/Decimal'}
              crossWalletBalance: {$ref: '#/components/schemas/SignedDecimal'}
              crossUnPnl: {$ref: '#/components/schemas/SignedDecimal'}
              availableBalance: {$ref: './openapi.yaml#/components/schemas/Decimal'}
              maxWithdrawAmount: {$ref: './openapi.yaml#/components/schemas/Decimal'}
              marginAvailable: {type: boolean}
              updateTime: {$ref: './openapi.yaml#/components/schemas/Time'}
        positions:
          type: array
          items:
            type: object
            additionalProperties: false
            required:
              [symbol, positionSide, positionAmt, unrealizedProfit, isolatedMargin, isolatedWallet, notional, initialMargin,
               maintMargin, updateTime]
            properties:
              symbol: {type: string}
              positionSide: {type: string}
              positionAmt: {$ref: '#/components/schemas/SignedDecimal'}
              unrealizedProfit: {$ref: '#/components/schemas/SignedDecimal'}
              isolatedMargin: {$ref: '#/components/schemas/SignedDecimal'}
              isolatedWallet: {$ref: './openapi.yaml#/components/schemas/Decimal'}
              notional: {$ref: '#/components/schemas/SignedDecimal'}
              initialMargin: {$ref: './openapi.yaml#/components/schemas/Decimal'}
              maintMargin: {$ref: './openapi.yaml#/components/schemas/Decimal'}
              updateTime: {$ref: './openapi.yaml#/components/schemas/Time'}
    FuturesBalance:
      type: array
      items:
        type: object
        additionalProperties: false
        required:
          [accountAlias, asset, balance, crossWalletBalance, crossUnPnl, availableBalance, maxWithdrawAmount, marginAvailable,
           updateTime]
        properties:
          accountAlias: {type: string}
          asset: {type: string}
          balance: {$ref: '#/components/schemas/SignedDecimal'}
          crossWalletBalance: {$ref: '#/components/schemas/SignedDecimal'}
          crossUnPnl: {$ref: '#/components/schemas/SignedDecimal'}
          availableBalance: {$ref: './openapi.yaml#/components/schemas/Decimal'}
          maxWithdrawAmount: {$ref: './openapi.yaml#/components/schemas/Decimal'}
          marginAvailable: {type: boolean}
          updateTime: {$ref: './openapi.yaml#/components/schemas/Time'}
    PositionMode:
      type: object
      additionalProperties: false
      required: [dualSidePosition]
      properties:
        dualSidePosition: {type: boolean}
    SetPositionMode:
      type: object
      additionalProperties: false
      required: [code, msg]
      properties:
        code: {type: integer}
        msg: {type: string}
    AssetsMode:
      type: object
      additionalProperties: false
      required: [multiAssetsMargin]
      properties:
        multiAssetsMargin: {type: boolean}
    LeverageBrackets:
      type: array
      items:
        type: object
        additionalProperties: false
        required: [symbol, brackets]
        properties:
          symbol: {type: string}
          brackets:
            type: array
            items:
              type: object
              additionalProperties: false
              required: [bracket, initialLeverage, notionalCap, notionalFloor, maintMarginRatio, cum]
              properties:
                bracket: {type: integer}
                initialLeverage: {type: integer}
                notionalCap: {type: integer}
                notionalFloor: {type: integer}
                maintMarginRatio: {type: number}
                cum: {type: number}
    FuturesCommission:
      type: object
      additionalProperties: false
      required: [symbol, makerCommissionRate, takerCommissionRate]
      properties:
        symbol: {type: string}
        makerCommissionRate: {$ref: './openapi.yaml#/components/schemas/Decimal'}
        takerCommissionRate: {$ref: './openapi.yaml#/components/schemas/Decimal'}
    SetLeverage:
      type: object
      additionalProperties: false
      required: [leverage, maxNotionalValue, symbol]
      properties:
        leverage: {type: integer}
        maxNotionalValue: {type: string}
        symbol: {type: string}
    SetMarginType:
      type: object
      additionalProperties: false
      required: [code, msg]
      properties:
        code: {type: integer}
        msg: {type: string}
    PositionMargin:
      type: object
      additionalProperties: false
      required: [amount, code, msg, type]
      properties:
        amount: {$ref: './openapi.yaml#/components/schemas/Decimal'}
        code: {type: integer}
        msg: {type: string}
        type: {type: integer}
    FuturesTransfer:
      type: object
      additionalProperties: false
      required: [tranId]
      properties:
        tranId: {type: integer}
    FeedPrice:
      type: object
      additionalProperties: false
      required: [number]
      properties:
        number: {type: integer}
    PremiumIndex:
      oneOf: [{$ref: '#/components/schemas/PremiumIndexRow'}, {type: array, items: {$ref: '#/components/schemas/PremiumIndexRow'}}]
    PremiumIndexRow:
      type: object
      additionalProperties: false
      required: [symbol, markPrice, indexPrice, estimatedSettlePrice, lastFundingRate, interestRate, nextFundingTime, time]
      properties:
        symbol: {type: string}
        markPrice: {$ref: './openapi.yaml#/components/schemas/Decimal'}
        indexPrice: {$ref: './openapi.yaml#/components/schemas/Decimal'}
        estimatedSettlePrice: {$ref: './openapi.yaml#/components/schemas/Decimal'}
        lastFundingRate: {$ref: '#/components/schemas/SignedDecimal'}
        interestRate: {$ref: '#/components/schemas/SignedDecimal'}
        nextFundingTime: {$ref: './openapi.yaml#/components/schemas/Time'}
        time: {$ref: './openapi.yaml#/components/schemas/Time'}
    FuturesDepth:
      type: object
      additionalProperties: false
      required: [lastUpdateId, E, T, bids, asks]
      properties:
        lastUpdateId: {type: integer}
        E: {$ref: './openapi.yaml#/components/schemas/Time'}
        T: {$ref: './openapi.yaml#/components/schemas/Time'}
        bids: {type: array, items: {type: array, items: {$ref: './openapi.yaml#/components/schemas/Decimal'}}}
        asks: {type: array, items: {type: array, items: {$ref: './openapi.yaml#/components/schemas/Decimal'}}}
    FuturesTrades:
      type: array
      items:
        type: object
        additionalProperties: false
        required: [id, price, qty, quoteQty, time, isBuyerMaker, isBestMatch]
        properties:
          id: {type: integer}
          price: {$ref: './openapi.yaml#/components/schemas/Decimal'}
          qty: {$ref: './openapi.yaml#/components/schemas/Decimal'}
          quoteQty: {$ref: './openapi.yaml#/components/schemas/Decimal'}
          time: {$ref: './openapi.yaml#/components/schemas/Time'}
          isBuyerMaker: {type: boolean}
          isBestMatch: {type: boolean}
    FuturesAggregateTrades:
      type: array
      items:
        type: object
        additionalProperties: false
        required: [a, p, q, f, l, T, m, M]
        properties:
          a: {type: integer}
          p: {$ref: './openapi.yaml#/components/schemas/Decimal'}
          q: {$ref: './openapi.yaml#/components/schemas/Decimal'}
          f: {type: integer}
          l: {type: integer}
          T: {$ref: './openapi.yaml#/components/schemas/Time'}
          m: {type: boolean}
          M: {type: boolean}
    FuturesKlines:
      type: array
      items: {type: array, items: {type: [string, integer]}}
    FuturesTicker24h:
      oneOf: [{$ref: '#/components/schemas/FuturesTicker24hRow'}, {type: array, items: {$ref: '#/components/schemas/FuturesTicker24hRow'}}]
    FuturesTicker24hRow:
      type: object
      additionalProperties: false
      required:
        [symbol, priceChange, priceChangePercent, weightedAvgPrice, prevClosePrice, lastPrice, lastQty, bidPrice, bidQty,
         askPrice, askQty, openPrice, highPrice, lowPrice, volume, quoteVolume, openTime, closeTime, firstId, lastId, count]
      properties:
        symbol: {type: string}
        priceChange: {$ref: '#/components/schemas/SignedDecimal'}
        priceChangePercent: {type: string}
        weightedAvgPrice: {$ref: './openapi.yaml#/components/schemas/Decimal'}
        prevClosePrice: {$ref: './openapi.yaml#/components/schemas/Decimal'}
        lastPrice: {$ref: './openapi.yaml#/components/schemas/Decimal'}
        lastQty: {$ref: './openapi.yaml#/components/schemas/Decimal'}
        bidPrice: {$ref: './openapi.yaml#/components/schemas/Decimal'}
        bidQty: {$ref: './openapi.yaml#/components/schemas/Decimal'}
        askPrice: {$ref: './openapi.yaml#/components/schemas/Decimal'}
        askQty: {$ref: './openapi.yaml#/components/schemas/Decimal'}
        openPrice: {$ref: './openapi.yaml#/components/schemas/Decimal'}
        highPrice: {$ref: './openapi.yaml#/components/schemas/Decimal'}
        lowPrice: {$ref: './openapi.yaml#/components/schemas/Decimal'}
        volume: {$ref: './openapi.yaml#/components/schemas/Decimal'}
        quoteVolume: {$ref: './openapi.yaml#/components/schemas/Decimal'}
        openTime: {$ref: './openapi.yaml#/components/schemas/Time'}
        closeTime: {$ref: './openapi.yaml#/components/schemas/Time'}
        firstId: {type: integer}
        lastId: {type: integer}
        count: {type: integer}
    FuturesTickerPrice:
      oneOf: [{$ref: '#/components/schemas/FuturesTickerPriceRow'}, {type: array, items: {$ref: '#/components/schemas/FuturesTickerPriceRow'}}]
    FuturesTickerPriceRow:
      type: object
      additionalProperties: false
      required: [symbol, price, time]
      properties:
        symbol: {type: string}
        price: {$ref: './openapi.yaml#/components/schemas/Decimal'}
        time: {$ref: './openapi.yaml#/components/schemas/Time'}
    FuturesBookTicker:
      oneOf: [{$ref: '#/components/schemas/FuturesBookTickerRow'}, {type: array, items: {$ref: '#/components/schemas/FuturesBookTickerRow'}}]
    FuturesBookTickerRow:
      type: object
      additionalProperties: false
      required: [symbol, bidPrice, bidQty, askPrice, askQty, time]
      properties:
        symbol: {type: string}
        bidPrice: {$ref: './openapi.yaml#/components/schemas/Decimal'}
        bidQty: {$ref: './openapi.yaml#/components/schemas/Decimal'}
        askPrice: {$ref: './openapi.yaml#/components/schemas/Decimal'}
        askQty: {$ref: './openapi.yaml#/components/schemas/Decimal'}
        time: {$ref: './openapi.yaml#/components/schemas/Time'}
    FuturesPing:
      type: object
      additionalProperties: false
    FuturesTime:
      type: object
      additionalProperties: false
      required: [serverTime]
      properties:
        serverTime: {$ref: './openapi.yaml#/components/schemas/Time'}
    FuturesInfo:
      type: object
      additionalProperties: false
      required: [timezone, serverTime, futuresType, rateLimits, exchangeFilters, assets, symbols]
      properties:
        timezone: {type: string}
        serverTime: {$ref: './openapi.yaml#/components/schemas/Time'}
        futuresType: {type: string}
        rateLimits:
          type: array
          items:
            type: object
            additionalProperties: false
            required: [rateLimitType, interval, intervalNum, limit]
            properties:
              rateLimitType: {type: string}
              interval: {type: string}
              intervalNum: {type: integer}
              limit: {type: integer}
        exchangeFilters:
          type: array
          maxItems: 0
        assets:
          type: array
          items:
            type: object
            additionalProperties: false
            required: [asset, marginAvailable, autoAssetExchange]
            properties:
              asset: {type: string}
              marginAvailable: {type: boolean}
              autoAssetExchange: {type: string}
        symbols:
          type: array
          items:
            type: object
            additionalProperties: false
            required:
              [symbol, pair, contractType, deliveryDate, onboardDate, status, maintMarginPercent, requiredMarginPercent,
               baseAsset, quoteAsset, marginAsset, pricePrecision, quantityPrecision, baseAssetPrecision, quotePrecision,
               underlyingType, underlyingSubType, triggerProtect, liquidationFee, marketTakeBound, orderTypes, timeInForce,
               filters]
            properties:
              symbol: {type: string}
              pair: {type: string}
              contractType: {type: string}
              deliveryDate: {$ref: './openapi.yaml#/components/schemas/Time'}
              onboardDate: {type: integer}
              status: {enum: [TRADING, TRADING_HALT, SETTLING, CLOSE]}
              maintMarginPercent: {$ref: './openapi.yaml#/components/schemas/Decimal'}
              requiredMarginPercent: {$ref: './openapi.yaml#/components/schemas/Decimal'}
              baseAsset: {type: string}
              quoteAsset: {type: string}
              marginAsset: {type: string}
              pricePrecision: {type: integer}
              quantityPrecision: {type: integer}
              baseAssetPrecision: {type: integer}
              quotePrecision: {type: integer}
              underlyingType: {type: string}
              underlyingSubType:
                type: array
                maxItems: 0
              triggerProtect: {type: string}
              liquidationFee: {$ref: './openapi.yaml#/components/schemas/Decimal'}
              marketTakeBound: {type: string}
              orderTypes:
                type: array
                items: {type: string}
              timeInForce:
                type: array
                items: {type: string}
              filters:
                type: array
                items:
                  type: object
                  additionalProperties: false
                  required: [filterType]
                  properties:
                    filterType: {type: string}
                    minPrice: {$ref: './openapi.yaml#/components/schemas/Decimal'}
                    maxPrice: {$ref: './openapi.yaml#/components/schemas/Decimal'}
                    tickSize: {$ref: './openapi.yaml#/components/schemas/Decimal'}
                    minQty: {$ref: './openapi.yaml#/components/schemas/Decimal'}
                    maxQty: {$ref: './openapi.yaml#/components/schemas/Decimal'}
                    stepSize: {$ref: './openapi.yaml#/components/schemas/Decimal'}
                    notional: {$ref: '#/components/schemas/SignedDecimal'}
                    limit: {type: integer}
                    multiplierUp: {$ref: './openapi.yaml#/components/schemas/Decimal'}
                    multiplierDown: {$ref: './openapi.yaml#/components/schemas/Decimal'}
                    multiplierDecimal: {type: string}
    SignedDecimal: {type: string, pattern: '^-?[0-9]+\.[0-9]{8}$'}
    Empty: {type: object, additionalProperties: false}
    BatchAnswers:
      type: array
      items:
        oneOf: [{$ref: '#/components/schemas/PlaceFuturesOrder'}, {$ref: './openapi.yaml#/components/schemas/Error'}]
    Countdown:
      type: object
      additionalProperties: false
      required: [countdownTime]
      properties:
        symbol: {type: string}
        countdownTime: {type: string}
    AlgoOrder:
      type: object
      additionalProperties: false
      required:
        [algoId, clientAlgoId, algoType, orderType, symbol, side, positionSide, timeInForce, quantity, algoStatus, actualOrderId,
         actualPrice, triggerPrice, price, selfTradePreventionMode, workingType, priceMatch, closePosition, priceProtect,
         reduceOnly, createTime, updateTime, triggerTime, goodTillDate]
      properties:
        algoId: {type: integer}
        clientAlgoId: {type: string}
        algoType: {type: string}
        orderType: {type: string}
        symbol: {type: string}
        side: {type: string}
        positionSide: {type: string}
        timeInForce: {type: string}
        quantity: {$ref: './openapi.yaml#/components/schemas/Decimal'}
        algoStatus: {type: string}
        actualOrderId: {type: string}
        actualPrice: {$ref: './openapi.yaml#/components/schemas/Decimal'}
        triggerPrice: {$ref: './openapi.yaml#/components/schemas/Decimal'}
        price: {$ref: './openapi.yaml#/components/schemas/Decimal'}
        selfTradePreventionMode: {type: string}
        workingType: {type: string}
        priceMatch: {type: string}
        closePosition: {type: boolean}
        priceProtect: {type: boolean}
        reduceOnly: {type: boolean}
        createTime: {$ref: './openapi.yaml#/components/schemas/Time'}
        updateTime: {$ref: './openapi.yaml#/components/schemas/Time'}
        activatePrice: {type: string}
        callbackRate: {type: string}
        triggerTime: {type: integer}
        goodTillDate: {type: integer}
    AlgoOrders:
      type: array
      items: {$ref: '#/components/schemas/AlgoOrder'}
    CancelAlgoOrder:
      type: object
      additionalProperties: false
      required: [algoId, clientAlgoId, code, msg]
      properties:
        algoId: {type: integer}
        clientAlgoId: {type: string}
        code: {type: string}
        msg: {type: string}
    Income:
      type: object
      additionalProperties: false
      required: [symbol, incomeType, income, asset, info, time, tranId, tradeId]
      properties:
        symbol: {type: string}
        incomeType: {type: string}
        income: {$ref: '#/components/schemas/SignedDecimal'}
        asset: {type: string}
        info: {type: string}
        time: {$ref: './openapi.yaml#/components/schemas/Time'}
        tranId: {type: integer}
        tradeId: {type: string}
    BeforeAndAfter:
      type: object
      additionalProperties: false
      required: [before, after]
      properties:
        before: {$ref: './openapi.yaml#/components/schemas/Decimal'}
        after: {$ref: './openapi.yaml#/components/schemas/Decimal'}
    OrderModifications:
      type: array
      items:
        type: object
        additionalProperties: false
        required: [amendmentId, symbol, pair, orderId, clientOrderId, time, amendment]
        properties:
          amendmentId: {type: integer}
          symbol: {type: string}
          pair: {type: string}
          orderId: {type: integer}
          clientOrderId: {type: string}
          time: {type: integer}
          amendment:
            type: object
            additionalProperties: false
            required: [price, origQty, count]
            properties:
              price: {$ref: '#/components/schemas/BeforeAndAfter'}
              origQty: {$ref: '#/components/schemas/BeforeAndAfter'}
              count: {type: integer}
    MarginChanges:
      type: array
      items:
        type: object
        additionalProperties: false
        required: [symbol, type, deltaType, amount, asset, time, positionSide]
        properties:
          symbol: {type: string}
          type: {type: integer, enum: [1, 2]}
          deltaType: {type: string, enum: [USER_ADJUST]}
          amount: {$ref: './openapi.yaml#/components/schemas/Decimal'}
          asset: {type: string}
          time: {type: integer}
          positionSide: {type: string}
    OpenInterestHistory:
      type: array
      items:
        type: object
        additionalProperties: false
        required: [symbol, sumOpenInterest, sumOpenInterestValue, timestamp]
        properties:
          symbol: {type: string}
          sumOpenInterest: {$ref: './openapi.yaml#/components/schemas/Decimal'}
          sumOpenInterestValue: {$ref: './openapi.yaml#/components/schemas/Decimal'}
          timestamp: {type: integer, description: The end of the period.}
    Incomes:
      type: array
      items: {$ref: '#/components/schemas/Income'}
    SymbolConfig:
      type: object
      additionalProperties: false
      required: [symbol, marginType, isAutoAddMargin, leverage, maxNotionalValue]
      properties:
        symbol: {type: string}
        marginType: {type: string}
        isAutoAddMargin: {type: boolean}
        leverage: {type: integer}
        maxNotionalValue: {type: string}
    SymbolConfigs:
      type: array
      items: {$ref: '#/components/schemas/SymbolConfig'}
    AccountConfig:
      type: object
      additionalProperties: false
      required: [canTrade, canDeposit, canWithdraw, dualSidePosition, multiAssetsMargin, updateTime]
      properties:
        canTrade: {type: boolean}
        canDeposit: {type: boolean}
        canWithdraw: {type: boolean}
        dualSidePosition: {type: boolean}
        multiAssetsMargin: {type: boolean}
        updateTime: {$ref: './openapi.yaml#/components/schemas/Time'}
    RanksOfSides:
      type: object
      additionalProperties: false
      properties:
        BOTH: {type: integer}
        LONG: {type: integer}
        SHORT: {type: integer}
    AdlQuantile:
      type: object
      additionalProperties: false
      required: [symbol, adlQuantile]
      properties:
        symbol: {type: string}
        adlQuantile: {$ref: '#/components/schemas/RanksOfSides'}
    AdlQuantiles:
      type: array
      items: {$ref: '#/components/schemas/AdlQuantile'}
    ListenKey:
      type: object
      additionalProperties: false
      required: [listenKey]
      properties:
        listenKey: {type: string}
    FundingRate:
      type: object
      additionalProperties: false
      required: [symbol, fundingRate, fundingTime, markPrice]
      properties:
        symbol: {type: string}
        fundingRate: {$ref: '#/components/schemas/SignedDecimal'}
        fundingTime: {$ref: './openapi.yaml#/components/schemas/Time'}
        markPrice: {$ref: './openapi.yaml#/components/schemas/Decimal'}
    FundingRates:
      type: array
      items: {$ref: '#/components/schemas/FundingRate'}
    FundingInfo:
      type: object
      additionalProperties: false
      required: [symbol, adjustedFundingRateCap, adjustedFundingRateFloor, fundingIntervalHours, disclaimer]
      properties:
        symbol: {type: string}
        adjustedFundingRateCap: {$ref: './openapi.yaml#/components/schemas/Decimal'}
        adjustedFundingRateFloor: {$ref: '#/components/schemas/SignedDecimal'}
        fundingIntervalHours: {type: integer}
        disclaimer: {type: boolean}
    FundingInfos:
      type: array
      items: {$ref: '#/components/schemas/FundingInfo'}
    Constituents:
      type: object
      additionalProperties: false
      required: [symbol, time, constituents]
      properties:
        symbol: {type: string}
        time: {$ref: './openapi.yaml#/components/schemas/Time'}
        constituents:
          type: array
          items:
            type: object
            additionalProperties: false
            required: [exchange, symbol, price, weight]
            properties:
              exchange: {type: string, pattern: '^feed-[0-9]+$', description: "The feed's account."}
              symbol: {type: string}
              price: {const: '-1', description: "A feed's price is not published."}
              weight: {$ref: './openapi.yaml#/components/schemas/Decimal'}
    MarketStatus:
      type: object
      additionalProperties: false
      required: [symbol, tradingStatus, indexStale, reduceOnly]
      properties:
        symbol: {type: string}
        tradingStatus: {type: string, enum: [TRADING, POST_ONLY, CANCEL_ONLY, HALT, AUCTION, CLOSED]}
        indexStale: {type: boolean, description: The contract has no current index price.}
        reduceOnly: {type: boolean, description: The contract is being delisted.}
    OpenInterest:
      type: object
      additionalProperties: false
      required: [openInterest, symbol, time]
      properties:
        openInterest: {$ref: './openapi.yaml#/components/schemas/Decimal'}
        symbol: {type: string}
        time: {$ref: './openapi.yaml#/components/schemas/Time'}
    FundAsset:
      type: object
      additionalProperties: false
      required: [asset, marginBalance, updateTime]
      properties:
        asset: {type: string}
        marginBalance: {$ref: '#/components/schemas/SignedDecimal'}
        updateTime: {$ref: './openapi.yaml#/components/schemas/Time'}
    Fund:
      type: object
      additionalProperties: false
      required: [symbols, assets]
      properties:
        symbols: {type: array, items: {type: string}}
        assets: {type: array, items: {$ref: '#/components/schemas/FundAsset'}}
    Funds:
      oneOf: [{$ref: '#/components/schemas/Fund'}, {type: array, items: {$ref: '#/components/schemas/Fund'}}]
