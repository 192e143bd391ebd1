asyncapi: 3.0.0
info:
  title: Lockstep futures streams and WebSocket API
  version: '1'
  description: |
    Compatible with Binance's USD-M futures API. docs/trade/futures.md is the user guide. testing/clients/test_asyncapi_futures.py
    subscribes to every stream and calls every method on a running exchange, and checks each message against its schema.

    Subscriptions, `/fstream/stream`, pings and `serverShutdown` work as described for spot in asyncapi.yaml. `/fstream/public`
    and `/fstream/market` are aliases of `/fstream`.
defaultContentType: application/json
servers:
  exchange: {host: '127.0.0.1:8080', protocol: ws}
channels:
  trade:
    address: '/fstream/ws/{symbol}@trade'
    title: Each trade
    description: A quantity of 0 marks a placeholder for a position that was closed off the book.
    parameters:
      symbol: {$ref: '#/components/parameters/symbol'}
    messages:
      trade: {$ref: '#/components/messages/trade'}
  aggTrade:
    address: '/fstream/ws/{symbol}@aggTrade'
    title: All fills of one taker order at one price
    parameters:
      symbol: {$ref: '#/components/parameters/symbol'}
    messages:
      aggTrade: {$ref: '#/components/messages/aggTrade'}
  depth:
    address: '/fstream/ws/{symbol}@depth{speed}'
    title: Book updates, once per period in which the book changes
    parameters:
      symbol: {$ref: '#/components/parameters/symbol'}
      speed: {$ref: '#/components/parameters/speed'}
    messages:
      depthUpdate: {$ref: '#/components/messages/depthUpdate'}
  partialDepth:
    address: '/fstream/ws/{symbol}@depth{levels}{speed}'
    title: The top levels of the book
    parameters:
      symbol: {$ref: '#/components/parameters/symbol'}
      levels: {$ref: '#/components/parameters/levels'}
      speed: {$ref: '#/components/parameters/speed'}
    messages:
      depthUpdate: {$ref: '#/components/messages/depthUpdate'}
  bookTicker:
    address: '/fstream/ws/{symbol}@bookTicker'
    title: Best bid and ask, on every change
    parameters:
      symbol: {$ref: '#/components/parameters/symbol'}
    messages:
      bookTicker: {$ref: '#/components/messages/bookTicker'}
  kline:
    address: '/fstream/ws/{symbol}@kline_{interval}'
    title: The current candle
    parameters:
      symbol: {$ref: '#/components/parameters/symbol'}
      interval: {$ref: '#/components/parameters/interval'}
    messages:
      kline: {$ref: '#/components/messages/kline'}
  ticker:
    address: '/fstream/ws/{symbol}@ticker'
    title: 24-hour statistics
    parameters:
      symbol: {$ref: '#/components/parameters/symbol'}
    messages:
      ticker: {$ref: '#/components/messages/ticker'}
  miniTicker:
    address: '/fstream/ws/{symbol}@miniTicker'
    title: 24-hour mini ticker
    parameters:
      symbol: {$ref: '#/components/parameters/symbol'}
    messages:
      miniTicker: {$ref: '#/components/messages/miniTicker'}
  allMiniTickers:
    address: '/fstream/ws/!miniTicker@arr'
    title: Mini tickers for all contracts that have changed
    messages:
      allMiniTickers: {$ref: '#/components/messages/allMiniTickers'}
  allTickers:
    address: '/fstream/ws/!ticker@arr'
    title: Tickers for all contracts that have changed, every 1 s
    messages:
      allTickers: {$ref: '#/components/messages/allTickers'}
  allBookTickers:
    address: '/fstream/ws/!bookTicker'
    title: Best bid and ask of each contract, in its own message, every 1 s while they change
    messages:
      bookTicker: {$ref: '#/components/messages/bookTicker'}
  rpiDepth:
    address: '/fstream/ws/{symbol}@rpiDepth@500ms'
    title: The same as @depth@500ms, because there are no RPI orders
    parameters:
      symbol: {$ref: '#/components/parameters/symbol'}
    messages:
      depthUpdate: {$ref: '#/components/messages/depthUpdate'}
  continuousKline:
    address: '/fstream/ws/{symbol}_perpetual@continuousKline_{interval}'
    title: The current candle, every 250 ms while it changes
    parameters:
      symbol: {$ref: '#/components/parameters/symbol'}
      interval: {$ref: '#/components/parameters/interval'}
    messages:
      continuousKline: {$ref: '#/components/messages/continuousKline'}
  markPrice:
    address: '/fstream/ws/{symbol}@markPrice{markSpeed}'
    title: Mark price, index price and next funding
    parameters:
      symbol: {$ref: '#/components/parameters/symbol'}
      markSpeed: {$ref: '#/components/parameters/markSpeed'}
    messages:
      markPrice: {$ref: '#/components/messages/markPrice'}
  allMarkPrices:
    address: '/fstream/ws/!markPrice@arr{markSpeed}'
    title: Mark price, index price and next funding for all contracts
    parameters:
      markSpeed: {$ref: '#/components/parameters/markSpeed'}
    messages:
      allMarkPrices: {$ref: '#/components/messages/allMarkPrices'}
  forceOrder:
    address: '/fstream/ws/{symbol}@forceOrder'
    title: The largest liquidation in each second
    parameters:
      symbol: {$ref: '#/components/parameters/symbol'}
    messages:
      forceOrder: {$ref: '#/components/messages/forceOrder'}
  allForceOrders:
    address: '/fstream/ws/!forceOrder@arr'
    title: The largest liquidation in each second for all contracts, with one message per contract
    messages:
      forceOrder: {$ref: '#/components/messages/forceOrder'}
  userData:
    address: '/fstream/private/ws/{listenKey}'
    title: One account's user data events
    description: |
      `/fstream/private/ws?listenKey=…` is equivalent, and `/fstream/private/stream?listenKey=…` wraps each event with its listenKey.
      A URL may have several listenKeys, each followed by `events=A/B` to select its events. TRADE_LITE is sent only if it is
      selected. SUBSCRIBE adds listenKeys to a connection. Every node serves this stream.
    parameters:
      listenKey: {description: The listenKey from POST /fapi/v1/listenKey.}
    messages:
      userEvent: {$ref: '#/components/messages/userEvent'}
  websocketApi:
    address: /ws-fapi/v1
    title: The WebSocket API
    description: Requests are signed as described in asyncapi.yaml, and take the parameters in openapi-futures.yaml.
    messages:
      request: {$ref: '#/components/messages/apiRequest'}
      answer: {$ref: '#/components/messages/apiAnswer'}
      error: {$ref: '#/components/messages/apiError'}
      shutdown: {$ref: '#/components/messages/apiShutdown'}
operations:
  sendTrade: {action: send, channel: {$ref: '#/channels/trade'}}
  sendAggTrade: {action: send, channel: {$ref: '#/channels/aggTrade'}}
  sendDepth: {action: send, channel: {$ref: '#/channels/depth'}}
  sendPartialDepth: {action: send, channel: {$ref: '#/channels/partialDepth'}}
  sendBookTicker: {action: send, channel: {$ref: '#/channels/bookTicker'}}
  sendKline: {action: send, channel: {$ref: '#/channels/kline'}}
  sendTicker: {action: send, channel: {$ref: '#/channels/ticker'}}
  sendMiniTicker: {action: send, channel: {$ref: '#/channels/miniTicker'}}
  sendAllMiniTickers: {action: send, channel: {$ref: '#/channels/allMiniTickers'}}
  sendAllTickers: {action: send, channel: {$ref: '#/channels/allTickers'}}
  sendAllBookTickers: {action: send, channel: {$ref: '#/channels/allBookTickers'}}
  sendRpiDepth: {action: send, channel: {$ref: '#/channels/rpiDepth'}}
  sendContinuousKline: {action: send, channel: {$ref: '#/channels/continuousKline'}}
  sendMarkPrice: {action: send, channel: {$ref: '#/channels/markPrice'}}
  sendAllMarkPrices: {action: send, channel: {$ref: '#/channels/allMarkPrices'}}
  sendForceOrder: {action: send, channel: {$ref: '#/channels/forceOrder'}}
  sendAllForceOrders: {action: send, channel: {$ref: '#/channels/allForceOrders'}}
  sendUserData: {action: send, channel: {$ref: '#/channels/userData'}}
  call:
    action: receive
    channel: {$ref: '#/channels/websocketApi'}
    messages: [{$ref: '#/channels/websocketApi/messages/request'}]
    reply:
      channel: {$ref: '#/channels/websocketApi'}
      messages: [{$ref: '#/channels/websocketApi/messages/answer'}, {$ref: '#/channels/websocketApi/messages/error'}]
  announceShutdownApi:
    action: send
    channel: {$ref: '#/channels/websocketApi'}
    messages: [{$ref: '#/channels/websocketApi/messages/shutdown'}]
components:
  parameters:
    symbol: {description: 'In lower case, without ".p".', examples: [btcusdt]}
    speed: {description: 'The minimum time between messages. Default: 250 ms. 0 ms sends every change at once.', enum: ['', '@0ms', '@100ms', '@250ms', '@500ms'], default: ''}
    levels: {description: 'Levels per side.', enum: ['5', '10', '20']}
    markSpeed: {description: 'Default: every 3 s.', enum: ['', '@1s', '@3s'], default: ''}
    interval: {enum: [1s, 1m, 3m, 5m, 15m, 30m, 1h, 2h, 4h, 6h, 8h, 12h, 1d, 3d, 1w, 1M]}
  messages:
    trade:
      payload: {$ref: './asyncapi.yaml#/components/schemas/Trade'}
    aggTrade:
      payload: {$ref: './asyncapi.yaml#/components/schemas/AggTrade'}
    depthUpdate:
      payload: {$ref: '#/components/schemas/DepthUpdate'}
    bookTicker:
      payload: {$ref: '#/components/schemas/BookTicker'}
    kline:
      payload: {$ref: './asyncapi.yaml#/components/schemas/Kline'}
    ticker:
      payload: {$ref: './asyncapi.yaml#/components/schemas/Ticker'}
    miniTicker:
      payload: {$ref: './asyncapi.yaml#/components/schemas/MiniTicker'}
    allMiniTickers:
      payload: {$ref: './asyncapi.yaml#/components/schemas/AllMiniTickers'}
    allTickers:
      payload: {type: array, minItems: 1, items: {$ref: './asyncapi.yaml#/components/schemas/Ticker'}}
    continuousKline:
      payload: {$ref: '#/components/schemas/ContinuousKline'}
    markPrice:
      payload: {$ref: '#/components/schemas/MarkPrice'}
    allMarkPrices:
      payload: {type: array, items: {$ref: '#/components/schemas/MarkPrice'}}
    forceOrder:
      payload: {$ref: '#/components/schemas/ForceOrder'}
    userEvent:
      payload: {$ref: '#/components/schemas/UserEvent'}
    apiShutdown:
      payload: {$ref: './asyncapi.yaml#/components/schemas/ApiShutdown'}
    apiRequest:
      payload: {$ref: './asyncapi.yaml#/components/schemas/ApiRequest'}
    apiError:
      payload: {$ref: './asyncapi.yaml#/components/schemas/ApiError'}
    apiAnswer:
      payload: {$ref: './asyncapi.yaml#/components/schemas/ApiAnswer'}
      summary: x-results lists the content of `result` for each method.
      x-results:
        order.place: {$ref: './openapi-futures.yaml#/components/schemas/PlaceFuturesOrder'}
        order.modify: {$ref: './openapi-futures.yaml#/components/schemas/PlaceFuturesOrder'}
        order.cancel: {$ref: './openapi-futures.yaml#/components/schemas/PlaceFuturesOrder'}
        order.status: {$ref: './openapi-futures.yaml#/components/schemas/FuturesOrder'}
        algoOrder.place: {$ref: './openapi-futures.yaml#/components/schemas/AlgoOrder'}
        algoOrder.cancel: {$ref: './openapi-futures.yaml#/components/schemas/CancelAlgoOrder'}
        account.position: {$ref: './openapi-futures.yaml#/components/schemas/PositionRisk2'}
        v2/account.position: {$ref: './openapi-futures.yaml#/components/schemas/PositionRisk3'}
        account.status: {$ref: './openapi-futures.yaml#/components/schemas/FuturesAccount2'}
        v2/account.status: {$ref: './openapi-futures.yaml#/components/schemas/FuturesAccount3'}
        account.balance: {$ref: './openapi-futures.yaml#/components/schemas/FuturesBalance'}
        v2/account.balance: {$ref: './openapi-futures.yaml#/components/schemas/FuturesBalance'}
        userDataStream.start: {$ref: './openapi-futures.yaml#/components/schemas/ListenKey'}
        userDataStream.ping: {$ref: './openapi-futures.yaml#/components/schemas/ListenKey'}
        userDataStream.stop: {$ref: './openapi-futures.yaml#/components/schemas/Empty'}
        depth: {$ref: './openapi-futures.yaml#/components/schemas/FuturesDepth'}
        ticker.price: {$ref: './openapi-futures.yaml#/components/schemas/FuturesTickerPrice'}
        ticker.book: {$ref: './openapi-futures.yaml#/components/schemas/FuturesBookTicker'}
  schemas:
    Decimal: {$ref: './openapi.yaml#/components/schemas/Decimal'}
    Time: {$ref: './openapi.yaml#/components/schemas/Time'}
    Side: {$ref: './openapi.yaml#/components/schemas/Side'}
    Signed: {$ref: './openapi-futures.yaml#/components/schemas/SignedDecimal'}
    Id: {type: integer, minimum: 0}
    Levels: {type: array, items: {$ref: './asyncapi.yaml#/components/schemas/Level'}}
    PositionSide: {enum: [BOTH, LONG, SHORT]}
    TimeInForce: {enum: [GTC, IOC, FOK, GTX, GTD, GTE_GTC]}
    DepthUpdate:
      type: object
      additionalProperties: false
      required: [e, E, T, s, U, u, pu, b, a]
      properties:
        e: {const: depthUpdate}
        E: {$ref: '#/components/schemas/Time'}
        T: {$ref: '#/components/schemas/Time'}
        s: {type: string}
        U: {$ref: '#/components/schemas/Id'}
        u: {$ref: '#/components/schemas/Id'}
        pu: {description: 'The previous message''s u.', $ref: '#/components/schemas/Id'}
        b: {$ref: '#/components/schemas/Levels'}
        a: {$ref: '#/components/schemas/Levels'}
    BookTicker:
      type: object
      additionalProperties: false
      required: [e, E, T, u, s, b, B, a, A]
      properties:
        e: {const: bookTicker}
        E: {$ref: '#/components/schemas/Time'}
        T: {$ref: '#/components/schemas/Time'}
        u: {$ref: '#/components/schemas/Id'}
        s: {type: string}
        b: {$ref: '#/components/schemas/Decimal'}
        B: {$ref: '#/components/schemas/Decimal'}
        a: {$ref: '#/components/schemas/Decimal'}
        A: {$ref: '#/components/schemas/Decimal'}
    ContinuousKline:
      type: object
      additionalProperties: false
      required: [e, E, ps, ct, k]
      properties:
        e: {const: continuous_kline}
        E: {$ref: '#/components/schemas/Time'}
        ps: {type: string}
        ct: {const: PERPETUAL}
        k: {$ref: '#/components/schemas/ContinuousCandle'}
    ContinuousCandle:
      type: object
      additionalProperties: false
      required: [t, T, i, f, L, o, c, h, l, v, n, x, q, V, Q, B]
      properties:
        t: {$ref: '#/components/schemas/Time'}
        T: {$ref: '#/components/schemas/Time'}
        i: {type: string}
        f: {description: 'The first trade id; -1 without trades.', type: integer}
        L: {description: 'The last trade id; -1 without trades.', type: integer}
        o: {$ref: '#/components/schemas/Decimal'}
        c: {$ref: '#/components/schemas/Decimal'}
        h: {$ref: '#/components/schemas/Decimal'}
        l: {$ref: '#/components/schemas/Decimal'}
        v: {$ref: '#/components/schemas/Decimal'}
        q: {$ref: '#/components/schemas/Decimal'}
        V: {$ref: '#/components/schemas/Decimal'}
        Q: {$ref: '#/components/schemas/Decimal'}
        n: {$ref: '#/components/schemas/Id'}
        x: {description: 'Whether the candle is closed.', type: boolean}
        B: {const: '0'}
    MarkPrice:
      type: object
      additionalProperties: false
      required: [e, E, s, p, ap, i, P, r, T]
      properties:
        e: {const: markPriceUpdate}
        E: {$ref: '#/components/schemas/Time'}
        s: {type: string}
        p: {description: 'The mark price.', $ref: '#/components/schemas/Decimal'}
        ap: {description: 'The mark price again.', $ref: '#/components/schemas/Decimal'}
        i: {description: 'The index price.', $ref: '#/components/schemas/Decimal'}
        P: {description: 'The mark price again.', $ref: '#/components/schemas/Decimal'}
        r: {description: 'The estimated next funding rate.', $ref: '#/components/schemas/Signed'}
        T: {description: 'The next funding time.', $ref: '#/components/schemas/Time'}
    ForceOrder:
      type: object
      additionalProperties: false
      required: [e, E, o]
      properties:
        e: {const: forceOrder}
        E: {$ref: '#/components/schemas/Time'}
        o: {$ref: '#/components/schemas/ForcedOrder'}
    ForcedOrder:
      type: object
      additionalProperties: false
      required: [s, S, o, f, q, p, ap, X, l, z, T]
      properties:
        s: {type: string}
        S: {$ref: '#/components/schemas/Side'}
        o: {const: LIMIT}
        f: {const: IOC}
        q: {$ref: '#/components/schemas/Decimal'}
        p: {$ref: '#/components/schemas/Decimal'}
        ap: {$ref: '#/components/schemas/Decimal'}
        X: {enum: [FILLED, EXPIRED]}
        l: {$ref: '#/components/schemas/Decimal'}
        z: {$ref: '#/components/schemas/Decimal'}
        T: {$ref: '#/components/schemas/Time'}
    UserEvent:
      oneOf:
        - $ref: '#/components/schemas/OrderTradeUpdate'
        - $ref: '#/components/schemas/TradeLite'
        - $ref: '#/components/schemas/AlgoUpdate'
        - $ref: '#/components/schemas/AccountUpdate'
        - $ref: '#/components/schemas/AccountConfigUpdate'
        - $ref: '#/components/schemas/MarginCall'
        - $ref: '#/components/schemas/ListenKeyExpired'
    OrderTradeUpdate:
      type: object
      additionalProperties: false
      required: [e, E, T, o]
      properties:
        e: {const: ORDER_TRADE_UPDATE}
        E: {$ref: '#/components/schemas/Time'}
        T: {$ref: '#/components/schemas/Time'}
        o: {$ref: '#/components/schemas/Order'}
    Order:
      type: object
      additionalProperties: false
      required: [s, c, S, o, f, q, p, ap, sp, x, X, i, l, z, L, N, n, T, t, b, a, m, R, wt, ot, ps, cp, rp, pP, si, ss, V, pm, gtd, er]
      properties:
        s: {type: string}
        c: {description: 'Starts with autoclose-, adl_autoclose or settlement_autoclose- if the exchange closed the position.', type: string}
        S: {$ref: '#/components/schemas/Side'}
        o: {enum: [LIMIT, MARKET, LIQUIDATION]}
        f: {$ref: '#/components/schemas/TimeInForce'}
        q: {$ref: '#/components/schemas/Decimal'}
        p: {$ref: '#/components/schemas/Decimal'}
        ap: {$ref: '#/components/schemas/Decimal'}
        sp: {const: '0'}
        x: {enum: [NEW, TRADE, AMENDMENT, CANCELED, EXPIRED, CALCULATED]}
        X: {enum: [NEW, PARTIALLY_FILLED, FILLED, CANCELED, EXPIRED, EXPIRED_IN_MATCH]}
        i: {description: 'Above 2^52 if the position was closed without an order.', $ref: '#/components/schemas/Id'}
        l: {$ref: '#/components/schemas/Decimal'}
        z: {$ref: '#/components/schemas/Decimal'}
        L: {$ref: '#/components/schemas/Decimal'}
        N: {type: string}
        n: {description: 'The fee; negative for a rebate.', $ref: '#/components/schemas/Signed'}
        T: {$ref: '#/components/schemas/Time'}
        t: {description: '0 if the event is not a trade.', $ref: '#/components/schemas/Id'}
        b: {description: 'The notional of open buy orders that may open a position.', $ref: '#/components/schemas/Decimal'}
        a: {description: 'The notional of open sell orders that may open a position.', $ref: '#/components/schemas/Decimal'}
        m: {type: boolean}
        R: {description: 'Whether the order is reduce-only.', type: boolean}
        wt: {const: CONTRACT_PRICE}
        ot: {type: string}
        ps: {$ref: '#/components/schemas/PositionSide'}
        cp: {const: false}
        rp: {description: 'The PnL realised by this trade.', $ref: '#/components/schemas/Signed'}
        pP: {const: false}
        si: {const: 0}
        ss: {const: 0}
        V: {type: string}
        pm: {type: string, description: The order's priceMatch.}
        gtd: {type: integer, description: The order's goodTillDate.}
        er: {description: 'Why the order ended. 1: self-trade; 2: IOC remainder; 4: the position was reduced; 5: liquidation, or insufficient equity; 7: delisted; 9: no liquidity; 100: the fill limit.', enum: ['0', '1', '2', '4', '5', '7', '9', '100']}
    TradeLite:
      type: object
      additionalProperties: false
      required: [e, E, T, s, q, p, m, c, S, L, l, t, i]
      properties:
        e: {const: TRADE_LITE}
        E: {$ref: '#/components/schemas/Time'}
        T: {$ref: '#/components/schemas/Time'}
        s: {type: string}
        m: {type: boolean}
        c: {type: string}
        S: {$ref: '#/components/schemas/Side'}
        q: {$ref: '#/components/schemas/Decimal'}
        p: {$ref: '#/components/schemas/Decimal'}
        L: {$ref: '#/components/schemas/Decimal'}
        l: {$ref: '#/components/schemas/Decimal'}
        t: {$ref: '#/components/schemas/Id'}
        i: {$ref: '#/components/schemas/Id'}
    AlgoUpdate:
      type: object
      additionalProperties: false
      required: [e, E, T, o]
      properties:
        e: {const: ALGO_UPDATE}
        E: {$ref: '#/components/schemas/Time'}
        T: {$ref: '#/components/schemas/Time'}
        o: {$ref: '#/components/schemas/AlgoOrder'}
    AlgoOrder:
      type: object
      additionalProperties: false
      required: [caid, aid, at, o, s, S, ps, f, q, X, ai, tp, p, V, wt, pm, cp, pP, R, tt, gtd]
      properties:
        caid: {type: string}
        aid: {$ref: '#/components/schemas/Id'}
        at: {const: CONDITIONAL}
        o: {enum: [STOP, STOP_MARKET, TAKE_PROFIT, TAKE_PROFIT_MARKET, TRAILING_STOP_MARKET]}
        s: {type: string}
        S: {$ref: '#/components/schemas/Side'}
        ps: {$ref: '#/components/schemas/PositionSide'}
        f: {$ref: '#/components/schemas/TimeInForce'}
        q: {$ref: '#/components/schemas/Decimal'}
        X: {description: 'FINISHED follows TRIGGERED when the placed order has ended.', type: string}
        ap: {description: 'With FINISHED: the average price of the placed order.', $ref: '#/components/schemas/Decimal'}
        aq: {description: 'With FINISHED: its filled quantity.', $ref: '#/components/schemas/Decimal'}
        act: {description: 'With FINISHED: its type.', enum: [LIMIT, MARKET]}
        ai: {description: 'The id of the order that was placed on triggering; empty before that.', type: string}
        tp: {description: 'The trigger price.', $ref: '#/components/schemas/Decimal'}
        p: {$ref: '#/components/schemas/Decimal'}
        V: {type: string}
        wt: {enum: [MARK_PRICE, CONTRACT_PRICE]}
        pm: {type: string, description: The order's priceMatch.}
        cp: {description: 'Whether the order closes the whole position.', type: boolean}
        pP: {type: boolean}
        AP: {type: string, description: The activation price of a trailing stop.}
        cr: {type: string, description: The callback rate of a trailing stop.}
        R: {type: boolean}
        tt: {description: 'When the order triggered, or 0.', type: integer}
        gtd: {type: integer, description: The order's goodTillDate.}
    AccountUpdate:
      type: object
      additionalProperties: false
      required: [e, E, T, a]
      properties:
        e: {const: ACCOUNT_UPDATE}
        E: {$ref: '#/components/schemas/Time'}
        T: {$ref: '#/components/schemas/Time'}
        a: {$ref: '#/components/schemas/AccountChange'}
    AccountChange:
      type: object
      additionalProperties: false
      required: [m, B, P]
      properties:
        m: {enum: [ORDER, FUNDING_FEE, INSURANCE_CLEAR, MARGIN_TRANSFER, MARGIN_TYPE_CHANGE, DEPOSIT, WITHDRAW]}
        B: {type: array, items: {$ref: '#/components/schemas/Wallet'}}
        P: {type: array, items: {$ref: '#/components/schemas/Position'}}
    Wallet:
      type: object
      additionalProperties: false
      required: [a, wb, cw, bc]
      properties:
        a: {type: string}
        wb: {description: 'The wallet balance, including isolated margins.', $ref: '#/components/schemas/Signed'}
        cw: {description: 'The wallet balance, excluding isolated margins.', $ref: '#/components/schemas/Signed'}
        bc: {description: 'The balance change, excluding PnL and trading fees.', $ref: '#/components/schemas/Signed'}
    Position:
      type: object
      additionalProperties: false
      required: [s, pa, ep, bep, cr, up, mt, iw, ps]
      properties:
        s: {type: string}
        pa: {description: 'Negative for a short position.', $ref: '#/components/schemas/Signed'}
        ep: {$ref: '#/components/schemas/Decimal'}
        bep: {description: 'The same as ep.', $ref: '#/components/schemas/Decimal'}
        cr: {description: 'Realised PnL since the position was opened, excluding fees and funding. 0 before rules 7.', $ref: '#/components/schemas/Signed'}
        up: {description: 'Unrealised PnL at the mark price.', $ref: '#/components/schemas/Signed'}
        mt: {enum: [cross, isolated]}
        iw: {description: 'The isolated margin.', $ref: '#/components/schemas/Signed'}
        ps: {$ref: '#/components/schemas/PositionSide'}
    AccountConfigUpdate:
      type: object
      additionalProperties: false
      required: [e, E, T, ac]
      properties:
        e: {const: ACCOUNT_CONFIG_UPDATE}
        E: {$ref: '#/components/schemas/Time'}
        T: {$ref: '#/components/schemas/Time'}
        ac: {$ref: '#/components/schemas/Leverage'}
    Leverage:
      type: object
      additionalProperties: false
      required: [s, l]
      properties:
        s: {type: string}
        l: {type: integer, minimum: 1}
    MarginCall:
      type: object
      additionalProperties: false
      required: [e, E, cw, p]
      properties:
        e: {const: MARGIN_CALL}
        E: {$ref: '#/components/schemas/Time'}
        cw: {$ref: '#/components/schemas/Signed'}
        p: {type: array, items: {$ref: '#/components/schemas/CalledPosition'}}
    CalledPosition:
      type: object
      additionalProperties: false
      required: [s, ps, pa, mt, iw, mp, up, mm]
      properties:
        s: {type: string}
        ps: {$ref: '#/components/schemas/PositionSide'}
        pa: {$ref: '#/components/schemas/Signed'}
        mt: {enum: [CROSSED, ISOLATED]}
        iw: {$ref: '#/components/schemas/Signed'}
        mp: {description: 'The mark price.', $ref: '#/components/schemas/Decimal'}
        up: {$ref: '#/components/schemas/Signed'}
        mm: {description: 'The maintenance margin.', $ref: '#/components/schemas/Decimal'}
    ListenKeyExpired:
      description: The listenKey has expired or was deleted, or its API key was revoked. The connection closes with its last listenKey.
      type: object
      additionalProperties: false
      required: [e, E, listenKey]
      properties:
        e: {const: listenKeyExpired}
        E: {$ref: '#/components/schemas/Time'}
        listenKey: {type: string}
