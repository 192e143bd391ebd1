asyncapi: 3.0.0
info:
  title: Lockstep streams and WebSocket API
  version: '3'
  description: |
    Binance-compatible market streams, WebSocket API and user data events. docs/trade/api.md is the user guide.
    testing/clients/test_asyncapi.py subscribes to every stream and calls every method on a running exchange, and checks each
    message against its schema.

    There are two ways to receive a market stream. You can connect to its address as listed here (`/ws/a/b` opens several
    streams), or send SUBSCRIBE with its name, which is the address without `/ws/`. Names that start with `/topic/` work only with
    SUBSCRIBE. `/ws` sends raw messages, and `/stream` wraps them with the stream name; `/stream?streams=a/b` subscribes on
    connect. A name that is not listed here stays silent; a SUBSCRIBE with only such names gets error 2. With
    `timeUnit=MICROSECOND` in the URL, times are in microseconds. A cluster also offers `/topic/cluster/leader`, which the
    user guide describes.

    A message is sent only after the log entry that caused it is durable. Streams that have a current value (best prices, tickers,
    candles, partial depth) start with that value.

    The server pings every 20 s, and closes a connection that has not replied for 60 s. It also disconnects slow consumers.
    Before a planned stop, every connection gets `serverShutdown`, and is then closed with code 1012.
defaultContentType: application/json
servers:
  exchange: {host: '127.0.0.1:8080', protocol: ws}
channels:
  raw:
    address: /ws
    title: Raw market streams
    messages:
      request: {$ref: '#/components/messages/streamRequest'}
      result: {$ref: '#/components/messages/streamResult'}
      error: {$ref: '#/components/messages/streamError'}
      shutdown: {$ref: '#/components/messages/shutdown'}
  combined:
    address: /stream
    title: Combined market streams, with each message wrapped with its stream name
    messages:
      request: {$ref: '#/components/messages/streamRequest'}
      result: {$ref: '#/components/messages/streamResult'}
      error: {$ref: '#/components/messages/streamError'}
      wrapped: {$ref: '#/components/messages/wrapped'}
      shutdown: {$ref: '#/components/messages/wrappedShutdown'}
  trade:
    address: '/ws/{symbol}@trade'
    title: Each trade
    parameters:
      symbol: {$ref: '#/components/parameters/symbol'}
    messages:
      trade: {$ref: '#/components/messages/trade'}
  tradeTopic:
    address: '/topic/market/trade/{symbol}'
    title: Each trade (alias)
    parameters:
      symbol: {$ref: '#/components/parameters/topicSymbol'}
    messages:
      trade: {$ref: '#/components/messages/trade'}
  aggTrade:
    address: '/ws/{symbol}@aggTrade'
    title: 'Aggregate trades: all fills of one taker order at one price'
    parameters:
      symbol: {$ref: '#/components/parameters/symbol'}
    messages:
      aggTrade: {$ref: '#/components/messages/aggTrade'}
  depth:
    address: '/ws/{symbol}@depth{speed}'
    title: Book updates, once per period in which the book changes
    parameters:
      symbol: {$ref: '#/components/parameters/symbol'}
      speed: {$ref: '#/components/parameters/speed'}
    messages:
      depthUpdate: {$ref: '#/components/messages/depthUpdate'}
  depthTopic:
    address: '/topic/market/depth/{symbol}'
    title: Book updates every 100 ms (alias)
    parameters:
      symbol: {$ref: '#/components/parameters/topicSymbol'}
    messages:
      depthUpdate: {$ref: '#/components/messages/depthUpdate'}
  auctionTopic:
    address: '/topic/market/auction/{symbol}'
    title: Auction status, every second and at the end of the auction
    parameters:
      symbol: {$ref: '#/components/parameters/topicSymbol'}
    messages:
      auction: {$ref: '#/components/messages/auction'}
  partialDepth:
    address: '/ws/{symbol}@depth{levels}{speed}'
    title: The top levels of the book
    parameters:
      symbol: {$ref: '#/components/parameters/symbol'}
      levels: {$ref: '#/components/parameters/levels'}
      speed: {$ref: '#/components/parameters/speed'}
    messages:
      partialDepth: {$ref: '#/components/messages/partialDepth'}
  bookTicker:
    address: '/ws/{symbol}@bookTicker'
    title: Best bid and ask, on every change
    parameters:
      symbol: {$ref: '#/components/parameters/symbol'}
    messages:
      bookTicker: {$ref: '#/components/messages/bookTicker'}
  kline:
    address: '/ws/{symbol}@kline_{interval}'
    title: 'The current candle, every 2 s while it changes (every 1 s for the 1s interval), and when it closes'
    parameters:
      symbol: {$ref: '#/components/parameters/symbol'}
      interval: {$ref: '#/components/parameters/interval'}
    messages:
      kline: {$ref: '#/components/messages/kline'}
  ticker:
    address: '/ws/{symbol}@ticker'
    title: 24-hour statistics, every 1 s while they change
    parameters:
      symbol: {$ref: '#/components/parameters/symbol'}
    messages:
      ticker: {$ref: '#/components/messages/ticker'}
  miniTicker:
    address: '/ws/{symbol}@miniTicker'
    title: 24-hour mini ticker, every 1 s while it changes
    parameters:
      symbol: {$ref: '#/components/parameters/symbol'}
    messages:
      miniTicker: {$ref: '#/components/messages/miniTicker'}
  allMiniTickers:
    address: '/ws/!miniTicker@arr{arraySpeed}'
    title: Mini tickers for all symbols that have changed, every 1 s
    parameters:
      arraySpeed: {$ref: '#/components/parameters/arraySpeed'}
    messages:
      allMiniTickers: {$ref: '#/components/messages/allMiniTickers'}
  allTickers:
    address: '/ws/!ticker@arr'
    title: Tickers for all symbols that have changed, every 1 s
    messages:
      allTickers: {$ref: '#/components/messages/allTickers'}
  windowTicker:
    address: '/ws/{symbol}@ticker_{window}'
    title: Statistics of a rolling window, every 1 s while they change
    parameters:
      symbol: {$ref: '#/components/parameters/symbol'}
      window: {$ref: '#/components/parameters/window'}
    messages:
      windowTicker: {$ref: '#/components/messages/windowTicker'}
  allWindowTickers:
    address: '/ws/!ticker_{window}@arr'
    title: Rolling window statistics for all symbols that have changed, every 1 s
    parameters:
      window: {$ref: '#/components/parameters/window'}
    messages:
      allWindowTickers: {$ref: '#/components/messages/allWindowTickers'}
  offsetKline:
    address: '/ws/{symbol}@kline_{offsetInterval}@+08:00'
    title: The current candle in UTC+8, for the intervals whose candles are the same as in UTC
    parameters:
      symbol: {$ref: '#/components/parameters/symbol'}
      offsetInterval: {$ref: '#/components/parameters/offsetInterval'}
    messages:
      kline: {$ref: '#/components/messages/kline'}
  avgPrice:
    address: '/ws/{symbol}@avgPrice'
    title: The five-minute average price, every 1 s while it changes
    parameters:
      symbol: {$ref: '#/components/parameters/symbol'}
    messages:
      avgPrice: {$ref: '#/components/messages/avgPrice'}
  websocketApi:
    address: /ws-api/v3
    title: The WebSocket API
    description: |
      Responses arrive in the order in which the requests complete. The query string may include `returnRateLimits=false` and
      `timeUnit=MICROSECOND`. A signed request has apiKey, timestamp and signature. The signature is an HMAC-SHA256 of the other
      parameters, sorted by name and joined as k=v with &, with numbers and booleans exactly as written.

      With an Ed25519 key or an access token (as accessToken), a client can log on once with session.logon. Later requests on the
      connection then need only timestamp, and userDataStream.subscribe opens the user data stream.
    messages:
      request: {$ref: '#/components/messages/apiRequest'}
      answer: {$ref: '#/components/messages/apiAnswer'}
      error: {$ref: '#/components/messages/apiError'}
      userEvent: {$ref: '#/components/messages/userEvent'}
      shutdown: {$ref: '#/components/messages/apiShutdown'}
operations:
  control:
    action: receive
    summary: SUBSCRIBE, UNSUBSCRIBE, LIST_SUBSCRIPTIONS, SET_PROPERTY and GET_PROPERTY. The response echoes the request's id, with the same type.
    channel: {$ref: '#/channels/raw'}
    messages: [{$ref: '#/channels/raw/messages/request'}]
    reply:
      channel: {$ref: '#/channels/raw'}
      messages: [{$ref: '#/channels/raw/messages/result'}, {$ref: '#/channels/raw/messages/error'}]
  controlCombined:
    action: receive
    channel: {$ref: '#/channels/combined'}
    messages: [{$ref: '#/channels/combined/messages/request'}]
    reply:
      channel: {$ref: '#/channels/combined'}
      messages: [{$ref: '#/channels/combined/messages/result'}, {$ref: '#/channels/combined/messages/error'}]
  sendWrapped:
    action: send
    channel: {$ref: '#/channels/combined'}
    messages: [{$ref: '#/channels/combined/messages/wrapped'}]
  sendTrade: {action: send, channel: {$ref: '#/channels/trade'}}
  sendTradeTopic: {action: send, channel: {$ref: '#/channels/tradeTopic'}}
  sendAggTrade: {action: send, channel: {$ref: '#/channels/aggTrade'}}
  sendDepth: {action: send, channel: {$ref: '#/channels/depth'}}
  sendDepthTopic: {action: send, channel: {$ref: '#/channels/depthTopic'}}
  sendAuctionTopic: {action: send, channel: {$ref: '#/channels/auctionTopic'}}
  sendPartialDepth: {action: send, channel: {$ref: '#/channels/partialDepth'}}
  sendBookTicker: {action: send, channel: {$ref: '#/channels/bookTicker'}}
  sendKline: {action: send, channel: {$ref: '#/channels/kline'}}
  sendTicker: {action: send, channel: {$ref: '#/channels/ticker'}}
  sendMiniTicker: {action: send, channel: {$ref: '#/channels/miniTicker'}}
  sendAllMiniTickers: {action: send, channel: {$ref: '#/channels/allMiniTickers'}}
  sendAllTickers: {action: send, channel: {$ref: '#/channels/allTickers'}}
  sendWindowTicker: {action: send, channel: {$ref: '#/channels/windowTicker'}}
  sendAllWindowTickers: {action: send, channel: {$ref: '#/channels/allWindowTickers'}}
  sendOffsetKline: {action: send, channel: {$ref: '#/channels/offsetKline'}}
  sendAvgPrice: {action: send, channel: {$ref: '#/channels/avgPrice'}}
  call:
    action: receive
    channel: {$ref: '#/channels/websocketApi'}
    messages: [{$ref: '#/channels/websocketApi/messages/request'}]
    reply:
      channel: {$ref: '#/channels/websocketApi'}
      messages: [{$ref: '#/channels/websocketApi/messages/answer'}, {$ref: '#/channels/websocketApi/messages/error'}]
  sendUserEvent:
    action: send
    summary: The account's events, after userDataStream.subscribe.signature.
    channel: {$ref: '#/channels/websocketApi'}
    messages: [{$ref: '#/channels/websocketApi/messages/userEvent'}]
  announceShutdown:
    action: send
    channel: {$ref: '#/channels/raw'}
    messages: [{$ref: '#/channels/raw/messages/shutdown'}]
  announceShutdownCombined:
    action: send
    channel: {$ref: '#/channels/combined'}
    messages: [{$ref: '#/channels/combined/messages/shutdown'}]
  announceShutdownApi:
    action: send
    channel: {$ref: '#/channels/websocketApi'}
    messages: [{$ref: '#/channels/websocketApi/messages/shutdown'}]
components:
  parameters:
    symbol: {description: In lower case., examples: [btcusdt]}
    topicSymbol: {description: 'In upper or lower case.', examples: [BTCUSDT]}
    speed: {description: 'The minimum time between messages. Default: 1000 ms.', enum: ['', '@1000ms', '@100ms'], default: ''}
    levels: {description: 'Levels per side.', enum: ['5', '10', '20']}
    arraySpeed: {description: 'The minimum time between messages. Default: 1000 ms.', enum: ['', '@1000ms', '@3000ms'], default: ''}
    window: {description: 'The window starts on a whole minute, so it is up to a minute longer.', enum: [1h, 4h, 1d]}
    offsetInterval: {enum: [1s, 1m, 3m, 5m, 15m, 30m, 1h, 2h, 4h, 8h]}
    interval: {enum: [1s, 1m, 3m, 5m, 15m, 30m, 1h, 2h, 4h, 6h, 8h, 12h, 1d, 3d, 1w, 1M]}
  messages:
    trade:
      payload: {$ref: '#/components/schemas/Trade'}
    aggTrade:
      payload: {$ref: '#/components/schemas/AggTrade'}
    depthUpdate:
      payload: {$ref: '#/components/schemas/DepthUpdate'}
    partialDepth:
      payload: {$ref: '#/components/schemas/PartialDepth'}
    auction:
      payload: {$ref: '#/components/schemas/Auction'}
    bookTicker:
      payload: {$ref: '#/components/schemas/BookTicker'}
    kline:
      payload: {$ref: '#/components/schemas/Kline'}
    ticker:
      payload: {$ref: '#/components/schemas/Ticker'}
    miniTicker:
      payload: {$ref: '#/components/schemas/MiniTicker'}
    allMiniTickers:
      payload: {$ref: '#/components/schemas/AllMiniTickers'}
    allTickers:
      payload: {type: array, minItems: 1, items: {$ref: '#/components/schemas/Ticker'}}
    windowTicker:
      payload: {$ref: '#/components/schemas/WindowTicker'}
    allWindowTickers:
      payload: {type: array, minItems: 1, items: {$ref: '#/components/schemas/WindowTicker'}}
    avgPrice:
      payload: {$ref: '#/components/schemas/AvgPrice'}
    wrapped:
      summary: Any of the messages above, wrapped with its stream name.
      payload: {$ref: '#/components/schemas/Wrapped'}
    streamRequest:
      payload: {$ref: '#/components/schemas/StreamRequest'}
    streamResult:
      payload: {$ref: '#/components/schemas/StreamResult'}
    streamError:
      payload: {$ref: '#/components/schemas/StreamError'}
    apiRequest:
      payload: {$ref: '#/components/schemas/ApiRequest'}
    apiAnswer:
      summary: x-results lists the content of `result` for each method.
      payload: {$ref: '#/components/schemas/ApiAnswer'}
      x-results:
        order.place: {$ref: './openapi.yaml#/components/schemas/PlacedOrder'}
        order.cancel: {$ref: './openapi.yaml#/components/schemas/CancelledOrder'}
        order.status: {$ref: './openapi.yaml#/components/schemas/Order'}
        order.cancelReplace: {$ref: './openapi.yaml#/components/schemas/CancelReplaced'}
        order.amend.keepPriority: {$ref: './openapi.yaml#/components/schemas/Amended'}
        order.amendments: {type: array, items: {$ref: './openapi.yaml#/components/schemas/Amendment'}}
        order.test: {$ref: './openapi.yaml#/components/schemas/TestedOrder'}
        orderList.place: {$ref: './openapi.yaml#/components/schemas/PlacedList'}
        orderList.place.oco: {$ref: './openapi.yaml#/components/schemas/PlacedList'}
        orderList.place.oto: {$ref: './openapi.yaml#/components/schemas/PlacedList'}
        orderList.place.otoco: {$ref: './openapi.yaml#/components/schemas/PlacedList'}
        orderList.place.opo: {$ref: './openapi.yaml#/components/schemas/PlacedList'}
        orderList.place.opoco: {$ref: './openapi.yaml#/components/schemas/PlacedList'}
        orderList.status: {$ref: './openapi.yaml#/components/schemas/OrderList'}
        orderList.cancel: {$ref: './openapi.yaml#/components/schemas/CancelledList'}
        openOrderLists.status: {type: array, items: {$ref: './openapi.yaml#/components/schemas/OrderList'}}
        allOrderLists: {type: array, items: {$ref: './openapi.yaml#/components/schemas/OrderList'}}
        openOrders.status: {type: array, items: {$ref: './openapi.yaml#/components/schemas/Order'}}
        openOrders.cancelAll: {type: array, items: {oneOf: [{$ref: './openapi.yaml#/components/schemas/CancelledOrder'}, {$ref: './openapi.yaml#/components/schemas/CancelledList'}]}}
        openOrders.cancelAllAfter: {$ref: './openapi.yaml#/components/schemas/Countdown'}
        allOrders: {type: array, items: {$ref: './openapi.yaml#/components/schemas/Order'}}
        myTrades: {type: array, items: {$ref: './openapi.yaml#/components/schemas/OwnTrade'}}
        myPreventedMatches: {type: array, items: {$ref: './openapi.yaml#/components/schemas/PreventedMatch'}}
        myAllocations: {$ref: './openapi.yaml#/components/schemas/EmptyList'}
        myFilters: {$ref: './openapi.yaml#/components/schemas/MyFilters'}
        account.status: {$ref: './openapi.yaml#/components/schemas/Account'}
        account.rateLimits.orders: {type: array, items: {$ref: './openapi.yaml#/components/schemas/CountedRateLimit'}}
        account.commission: {$ref: './openapi.yaml#/components/schemas/Commission'}
        ping: {$ref: './openapi.yaml#/components/schemas/Empty'}
        time: {$ref: './openapi.yaml#/components/schemas/ServerTime'}
        exchangeInfo: {$ref: './openapi.yaml#/components/schemas/ExchangeInfo'}
        depth: {$ref: './openapi.yaml#/components/schemas/Depth'}
        trades.recent: {type: array, items: {$ref: './openapi.yaml#/components/schemas/Trade'}}
        trades.historical: {type: array, items: {$ref: './openapi.yaml#/components/schemas/Trade'}}
        trades.aggregate: {type: array, items: {$ref: './openapi.yaml#/components/schemas/AggregateTrade'}}
        klines: {type: array, items: {$ref: './openapi.yaml#/components/schemas/Kline'}}
        uiKlines: {type: array, items: {$ref: './openapi.yaml#/components/schemas/Kline'}}
        avgPrice: {$ref: './openapi.yaml#/components/schemas/AveragePrice'}
        ticker: {$ref: './openapi.yaml#/components/schemas/WindowTickers'}
        ticker.tradingDay: {$ref: './openapi.yaml#/components/schemas/WindowTickers'}
        ticker.24hr: {$ref: './openapi.yaml#/components/schemas/Tickers'}
        ticker.price: {$ref: './openapi.yaml#/components/schemas/TickerPrices'}
        ticker.book: {$ref: './openapi.yaml#/components/schemas/BookTickers'}
        userDataStream.subscribe.signature: {$ref: '#/components/schemas/Subscription'}
        userDataStream.unsubscribe: {$ref: './openapi.yaml#/components/schemas/Empty'}
        session.subscriptions: {type: array, items: {$ref: '#/components/schemas/Subscription'}}
        session.status: {$ref: '#/components/schemas/SessionStatus'}
        session.logout: {$ref: '#/components/schemas/SessionStatus'}
      x-refused: [userDataStream.subscribe, session.logon]  # rejected for an HMAC key
    apiError:
      payload: {$ref: '#/components/schemas/ApiError'}
    userEvent:
      payload: {$ref: '#/components/schemas/UserEvent'}
    shutdown:
      summary: The server is about to stop. Open a new connection. The address of a single stream gets this message too.
      payload: {$ref: '#/components/schemas/ServerShutdown'}
    wrappedShutdown:
      payload: {$ref: '#/components/schemas/WrappedShutdown'}
    apiShutdown:
      payload: {$ref: '#/components/schemas/ApiShutdown'}
  schemas:
    Decimal: {$ref: './openapi.yaml#/components/schemas/Decimal'}
    Time: {$ref: './openapi.yaml#/components/schemas/Time'}
    Id: {$ref: './openapi.yaml#/components/schemas/Id'}
    ClientOrderId: {$ref: './openapi.yaml#/components/schemas/ClientOrderId'}
    Side: {$ref: './openapi.yaml#/components/schemas/Side'}
    OrderType: {$ref: './openapi.yaml#/components/schemas/OrderType'}
    TimeInForce: {$ref: './openapi.yaml#/components/schemas/TimeInForce'}
    OrderStatus: {$ref: './openapi.yaml#/components/schemas/OrderStatus'}
    SelfTradePrevention: {$ref: './openapi.yaml#/components/schemas/SelfTradePrevention'}
    ExpiryReason: {$ref: './openapi.yaml#/components/schemas/ExpiryReason'}
    Interval: {$ref: './openapi.yaml#/components/schemas/Interval'}
    Level: {description: 'Price and quantity. The quantity 0.00000000 removes the level.', type: array, items: {$ref: '#/components/schemas/Decimal'}, minItems: 2, maxItems: 2}
    Trade:
      type: object
      additionalProperties: false
      required: [e, E, s, t, p, q, T, m, M]
      properties:
        e: {const: trade}
        E: {$ref: '#/components/schemas/Time'}
        s: {type: string}
        t: {$ref: '#/components/schemas/Id'}
        p: {$ref: '#/components/schemas/Decimal'}
        q: {$ref: '#/components/schemas/Decimal'}
        T: {$ref: '#/components/schemas/Time'}
        m: {type: boolean}
        M: {type: boolean}
    AggTrade:
      type: object
      additionalProperties: false
      required: [e, E, s, a, p, q, f, l, T, m, M]
      properties:
        e: {const: aggTrade}
        E: {$ref: '#/components/schemas/Time'}
        s: {type: string}
        a: {$ref: '#/components/schemas/Id'}
        p: {$ref: '#/components/schemas/Decimal'}
        q: {$ref: '#/components/schemas/Decimal'}
        f: {$ref: '#/components/schemas/Id'}
        l: {$ref: '#/components/schemas/Id'}
        T: {$ref: '#/components/schemas/Time'}
        m: {type: boolean}
        M: {type: boolean}
    DepthUpdate:
      description: U is the previous message's u plus 1. REST's lastUpdateId uses the same counter.
      type: object
      additionalProperties: false
      required: [e, E, s, U, u, b, a]
      properties:
        e: {const: depthUpdate}
        E: {$ref: '#/components/schemas/Time'}
        s: {type: string}
        U: {$ref: '#/components/schemas/Id'}
        u: {$ref: '#/components/schemas/Id'}
        b: {type: array, items: {$ref: '#/components/schemas/Level'}}
        a: {type: array, items: {$ref: '#/components/schemas/Level'}}
    PartialDepth:
      type: object
      additionalProperties: false
      required: [lastUpdateId, bids, asks]
      properties:
        lastUpdateId: {$ref: '#/components/schemas/Id'}
        bids: {type: array, items: {$ref: '#/components/schemas/Level'}}
        asks: {type: array, items: {$ref: '#/components/schemas/Level'}}
    BookTicker:
      type: object
      additionalProperties: false
      required: [u, s, b, B, a, A]
      properties:
        u: {$ref: '#/components/schemas/Id'}
        s: {type: string}
        b: {$ref: '#/components/schemas/Decimal'}
        B: {$ref: '#/components/schemas/Decimal'}
        a: {$ref: '#/components/schemas/Decimal'}
        A: {$ref: '#/components/schemas/Decimal'}
    Kline:
      type: object
      additionalProperties: false
      required: [e, E, s, k]
      properties:
        e: {const: kline}
        E: {$ref: '#/components/schemas/Time'}
        s: {type: string}
        k: {$ref: '#/components/schemas/Candle'}
    Candle:
      type: object
      additionalProperties: false
      required: [t, T, s, i, f, L, o, c, h, l, v, n, x, q, V, Q, B]
      properties:
        t: {$ref: '#/components/schemas/Time'}
        T: {$ref: '#/components/schemas/Time'}
        s: {type: string}
        i: {$ref: '#/components/schemas/Interval'}
        f: {description: '-1 if the candle has no trades.', type: integer, minimum: -1}
        L: {type: integer, minimum: -1}
        o: {$ref: '#/components/schemas/Decimal'}
        c: {$ref: '#/components/schemas/Decimal'}
        h: {$ref: '#/components/schemas/Decimal'}
        l: {$ref: '#/components/schemas/Decimal'}
        v: {$ref: '#/components/schemas/Decimal'}
        n: {type: integer, minimum: 0}
        x: {type: boolean}
        q: {$ref: '#/components/schemas/Decimal'}
        V: {$ref: '#/components/schemas/Decimal'}
        Q: {$ref: '#/components/schemas/Decimal'}
        B: {const: '0'}
    Ticker:
      type: object
      additionalProperties: false
      required: [e, E, s, p, P, w, x, c, Q, b, B, a, A, o, h, l, v, q, O, C, F, L, n]
      properties:
        e: {const: 24hrTicker}
        E: {$ref: '#/components/schemas/Time'}
        s: {type: string}
        p: {$ref: '#/components/schemas/Decimal'}
        P: {type: string, pattern: '^-?[0-9]+\.[0-9]{3}$'}
        w: {$ref: '#/components/schemas/Decimal'}
        x: {$ref: '#/components/schemas/Decimal'}
        c: {$ref: '#/components/schemas/Decimal'}
        Q: {$ref: '#/components/schemas/Decimal'}
        b: {$ref: '#/components/schemas/Decimal'}
        B: {$ref: '#/components/schemas/Decimal'}
        a: {$ref: '#/components/schemas/Decimal'}
        A: {$ref: '#/components/schemas/Decimal'}
        o: {$ref: '#/components/schemas/Decimal'}
        h: {$ref: '#/components/schemas/Decimal'}
        l: {$ref: '#/components/schemas/Decimal'}
        v: {$ref: '#/components/schemas/Decimal'}
        q: {$ref: '#/components/schemas/Decimal'}
        O: {$ref: '#/components/schemas/Time'}
        C: {$ref: '#/components/schemas/Time'}
        F: {type: integer, minimum: -1}
        L: {type: integer, minimum: -1}
        n: {type: integer, minimum: 0}
    WindowTicker:
      type: object
      additionalProperties: false
      required: [e, E, s, p, P, w, c, o, h, l, v, q, O, C, F, L, n]
      properties:
        e: {enum: [1hTicker, 4hTicker, 1dTicker]}
        E: {$ref: '#/components/schemas/Time'}
        s: {type: string}
        p: {$ref: '#/components/schemas/Decimal'}
        P: {type: string, pattern: '^-?[0-9]+\.[0-9]{3}$'}
        w: {$ref: '#/components/schemas/Decimal'}
        c: {$ref: '#/components/schemas/Decimal'}
        o: {$ref: '#/components/schemas/Decimal'}
        h: {$ref: '#/components/schemas/Decimal'}
        l: {$ref: '#/components/schemas/Decimal'}
        v: {$ref: '#/components/schemas/Decimal'}
        q: {$ref: '#/components/schemas/Decimal'}
        O: {$ref: '#/components/schemas/Time'}
        C: {$ref: '#/components/schemas/Time'}
        F: {type: integer, minimum: -1}
        L: {type: integer, minimum: -1}
        n: {type: integer, minimum: 0}
    MiniTicker:
      type: object
      additionalProperties: false
      required: [e, E, s, c, o, h, l, v, q]
      properties:
        e: {const: 24hrMiniTicker}
        E: {$ref: '#/components/schemas/Time'}
        s: {type: string}
        c: {$ref: '#/components/schemas/Decimal'}
        o: {$ref: '#/components/schemas/Decimal'}
        h: {$ref: '#/components/schemas/Decimal'}
        l: {$ref: '#/components/schemas/Decimal'}
        v: {$ref: '#/components/schemas/Decimal'}
        q: {$ref: '#/components/schemas/Decimal'}
    AllMiniTickers: {type: array, minItems: 1, items: {$ref: '#/components/schemas/MiniTicker'}}
    AvgPrice:
      type: object
      additionalProperties: false
      required: [e, E, s, i, w, T]
      properties:
        e: {const: avgPrice}
        E: {$ref: '#/components/schemas/Time'}
        s: {type: string}
        i: {const: 5m}
        w: {$ref: '#/components/schemas/Decimal'}
        T: {$ref: '#/components/schemas/Time'}
    Auction:
      type: object
      additionalProperties: false
      required: [e, E, s, x, p, q, d, T]
      properties:
        e: {const: auction}
        E: {$ref: '#/components/schemas/Time'}
        s: {type: string}
        x: {enum: [STARTED, COLLECTING, EXTENDED, DONE]}
        p: {description: 'The indicative auction price, or 0 if nothing would trade.', $ref: '#/components/schemas/Decimal'}
        q: {description: 'The quantity that would trade.', $ref: '#/components/schemas/Decimal'}
        d: {description: 'The surplus at this price; negative if it is on the sell side.', $ref: '#/components/schemas/Decimal'}
        T: {description: 'The earliest time at which the auction ends.', $ref: '#/components/schemas/Time'}
    MarketMessage:
      oneOf:
        - $ref: '#/components/schemas/Trade'
        - $ref: '#/components/schemas/AggTrade'
        - $ref: '#/components/schemas/DepthUpdate'
        - $ref: '#/components/schemas/PartialDepth'
        - $ref: '#/components/schemas/BookTicker'
        - $ref: '#/components/schemas/Kline'
        - $ref: '#/components/schemas/Ticker'
        - $ref: '#/components/schemas/MiniTicker'
        - $ref: '#/components/schemas/AllMiniTickers'
        - $ref: '#/components/schemas/WindowTicker'
        - {type: array, minItems: 1, items: {$ref: '#/components/schemas/Ticker'}}
        - {type: array, minItems: 1, items: {$ref: '#/components/schemas/WindowTicker'}}
        - $ref: '#/components/schemas/AvgPrice'
        - $ref: '#/components/schemas/Auction'
    Wrapped:
      type: object
      additionalProperties: false
      required: [stream, data]
      properties:
        stream: {type: string}
        data: {$ref: '#/components/schemas/MarketMessage'}
    RequestId: {description: 'The response echoes this id.', type: [integer, string, 'null']}
    StreamRequest:
      type: object
      additionalProperties: false
      required: [method]
      properties:
        method: {enum: [SUBSCRIBE, UNSUBSCRIBE, LIST_SUBSCRIPTIONS, SET_PROPERTY, GET_PROPERTY]}
        params: {description: 'Stream names or, for the property methods, "combined" and its value.', type: array, items: {type: [string, boolean]}}
        id: {$ref: '#/components/schemas/RequestId'}
    StreamResult:
      type: object
      additionalProperties: false
      required: [result, id]
      properties:
        result: {description: 'Null, a list of names, or a property.', type: [array, boolean, 'null'], items: {type: string}}
        id: {$ref: '#/components/schemas/RequestId'}
    StreamError:
      type: object
      additionalProperties: false
      required: [error, id]
      properties:
        error: {$ref: '#/components/schemas/StreamErrorReason'}
        id: {$ref: '#/components/schemas/RequestId'}
    StreamErrorReason:
      type: object
      additionalProperties: false
      required: [code, msg]
      properties:
        code: {description: '0: unknown property; 1: invalid value; 2: invalid request; 3: invalid JSON', enum: [0, 1, 2, 3]}
        msg: {type: string}
    ApiRequest:
      type: object
      additionalProperties: false
      required: [id, method]
      properties:
        id: {$ref: '#/components/schemas/RequestId'}
        method: {type: string}
        params: {description: 'The parameters of the REST operation, and returnRateLimits. A signed request also has apiKey and signature.', type: object, additionalProperties: true}
    ApiAnswer:
      type: object
      additionalProperties: false
      required: [id, status, result]
      properties:
        id: {$ref: '#/components/schemas/RequestId'}
        status: {const: 200}
        result: {description: 'Depends on the method; see x-results.'}
        rateLimits: {type: array, items: {$ref: '#/components/schemas/RateLimit'}}
    RateLimit: {$ref: './openapi.yaml#/components/schemas/CountedRateLimit'}
    ApiError:
      type: object
      additionalProperties: false
      required: [id, status, error]
      properties:
        id: {$ref: '#/components/schemas/RequestId'}
        status: {type: integer, minimum: 400, maximum: 599}
        error: {$ref: '#/components/schemas/ApiErrorReason'}
        rateLimits: {type: array, items: {$ref: '#/components/schemas/RateLimit'}}
    ApiErrorReason:
      type: object
      additionalProperties: false
      required: [code, msg]
      properties:
        code: {type: integer, maximum: -1000}
        msg: {type: string}
        data: {oneOf: [{$ref: '#/components/schemas/RetryAfter'}, {$ref: './openapi.yaml#/components/schemas/CancelReplaceHalves'}]}
    RetryAfter:
      type: object
      additionalProperties: false
      required: [serverTime, retryAfter]
      properties:
        serverTime: {$ref: '#/components/schemas/Time'}
        retryAfter: {$ref: '#/components/schemas/Time'}
    Subscription:
      type: object
      additionalProperties: false
      required: [subscriptionId]
      properties:
        subscriptionId: {type: integer, minimum: 0}
    SessionStatus:
      description: The status of a connection that has not logged on.
      type: object
      additionalProperties: false
      required: [apiKey, authorizedSince, connectedSince, returnRateLimits, serverTime, userDataStream]
      properties:
        apiKey: {type: 'null'}
        authorizedSince: {type: 'null'}
        connectedSince: {$ref: '#/components/schemas/Time'}
        returnRateLimits: {type: boolean}
        serverTime: {$ref: '#/components/schemas/Time'}
        userDataStream: {type: boolean}
    UserEvent:
      type: object
      additionalProperties: false
      required: [subscriptionId, event]
      properties:
        subscriptionId: {type: integer, minimum: 0}
        event: {$ref: '#/components/schemas/OwnEvent'}
    OwnEvent:
      oneOf:
        - $ref: '#/components/schemas/ExecutionReport'
        - $ref: '#/components/schemas/ListStatus'
        - $ref: '#/components/schemas/OutboundAccountPosition'
        - $ref: '#/components/schemas/BalanceUpdate'
        - $ref: '#/components/schemas/EventStreamTerminated'
    ExecutionReport:
      type: object
      additionalProperties: false
      required: [e, E, s, c, S, o, f, q, p, P, F, g, C, x, X, r, i, l, z, L, n, N, T, t, I, w, m, M, O, Z, Y, Q, V]
      properties:
        e: {const: executionReport}
        E: {$ref: '#/components/schemas/Time'}
        s: {type: string}
        c: {$ref: '#/components/schemas/ClientOrderId'}
        S: {$ref: '#/components/schemas/Side'}
        o: {$ref: '#/components/schemas/OrderType'}
        f: {$ref: '#/components/schemas/TimeInForce'}
        q: {$ref: '#/components/schemas/Decimal'}
        p: {$ref: '#/components/schemas/Decimal'}
        P: {$ref: '#/components/schemas/Decimal'}
        F: {description: 'The visible quantity of an iceberg; otherwise 0.', $ref: '#/components/schemas/Decimal'}
        g: {description: 'The id of the order''s list, or -1 if it is not in a list.', type: integer, minimum: -1}
        C: {description: 'The client id of the cancelled or amended order; otherwise empty.', type: string}
        x: {enum: [NEW, TRADE, CANCELED, REPLACED, EXPIRED, TRADE_PREVENTION]}
        X: {$ref: '#/components/schemas/OrderStatus'}
        r: {const: NONE}
        i: {$ref: '#/components/schemas/Id'}
        l: {$ref: '#/components/schemas/Decimal'}
        z: {$ref: '#/components/schemas/Decimal'}
        L: {$ref: '#/components/schemas/Decimal'}
        n: {description: 'The fee, or 0 if the event is not a trade.', type: string, pattern: '^(0|-?[0-9]+\.[0-9]{8})$'}
        N: {type: [string, 'null']}
        T: {$ref: '#/components/schemas/Time'}
        t: {description: '-1 if the event is not a trade.', type: integer, minimum: -1}
        I: {$ref: '#/components/schemas/Id'}
        w: {type: boolean}
        m: {type: boolean}
        M: {type: boolean}
        O: {$ref: '#/components/schemas/Time'}
        Z: {$ref: '#/components/schemas/Decimal'}
        Y: {$ref: '#/components/schemas/Decimal'}
        Q: {$ref: '#/components/schemas/Decimal'}
        V: {$ref: '#/components/schemas/SelfTradePrevention'}
        W: {$ref: '#/components/schemas/Time'}
        d: {description: 'The trailing delta, in basis points.', type: integer, minimum: 1}
        D: {description: 'When the order started trailing.', $ref: '#/components/schemas/Time'}
        j: {description: The order's strategyId., type: integer}
        J: {description: The order's strategyType., type: integer}
        gP: {description: 'Only for pegged orders, as are the next three fields.', enum: [PRIMARY_PEG, MARKET_PEG]}
        gOT: {const: PRICE_LEVEL}
        gOV: {type: integer, minimum: 1, maximum: 100}
        gp: {description: 'The price that the order took from the book.', $ref: '#/components/schemas/Decimal'}
        eR: {$ref: '#/components/schemas/ExpiryReason'}
        A: {$ref: '#/components/schemas/Decimal'}
        B: {$ref: '#/components/schemas/Decimal'}
        v: {$ref: '#/components/schemas/Id'}
        U: {$ref: '#/components/schemas/Id'}
        Cs: {type: string}
        pl: {$ref: '#/components/schemas/Decimal'}
        pL: {$ref: '#/components/schemas/Decimal'}
        pY: {$ref: '#/components/schemas/Decimal'}
    ListStatus:
      description: An order list has started or ended.
      type: object
      additionalProperties: false
      required: [e, E, s, g, c, l, L, r, C, T, O]
      properties:
        e: {const: listStatus}
        E: {$ref: '#/components/schemas/Time'}
        s: {type: string}
        g: {$ref: '#/components/schemas/Id'}
        c: {enum: [OCO, OTO]}
        l: {enum: [EXEC_STARTED, ALL_DONE]}
        L: {enum: [EXECUTING, ALL_DONE]}
        r: {const: NONE}
        C: {$ref: '#/components/schemas/ClientOrderId'}
        T: {$ref: '#/components/schemas/Time'}
        O: {type: array, minItems: 2, maxItems: 3, items: {$ref: '#/components/schemas/ListedOrder'}}
    ListedOrder:
      type: object
      additionalProperties: false
      required: [s, i, c]
      properties:
        s: {type: string}
        i: {$ref: '#/components/schemas/Id'}
        c: {$ref: '#/components/schemas/ClientOrderId'}
    OutboundAccountPosition:
      type: object
      additionalProperties: false
      required: [e, E, u, B]
      properties:
        e: {const: outboundAccountPosition}
        E: {$ref: '#/components/schemas/Time'}
        u: {$ref: '#/components/schemas/Time'}
        B: {type: array, items: {$ref: '#/components/schemas/AssetBalance'}}
    AssetBalance:
      type: object
      additionalProperties: false
      required: [a, f, l]
      properties:
        a: {type: string}
        f: {$ref: '#/components/schemas/Decimal'}
        l: {$ref: '#/components/schemas/Decimal'}
    BalanceUpdate:
      description: A deposit or a withdrawal.
      type: object
      additionalProperties: false
      required: [e, E, a, d, T]
      properties:
        e: {const: balanceUpdate}
        E: {$ref: '#/components/schemas/Time'}
        a: {type: string}
        d: {$ref: '#/components/schemas/Decimal'}
        T: {$ref: '#/components/schemas/Time'}
    EventStreamTerminated:
      type: object
      additionalProperties: false
      required: [e, E]
      properties:
        e: {const: eventStreamTerminated}
        E: {$ref: '#/components/schemas/Time'}
    ServerShutdown:
      type: object
      additionalProperties: false
      required: [e, E]
      properties:
        e: {const: serverShutdown}
        E: {$ref: '#/components/schemas/Time'}
    WrappedShutdown:
      type: object
      additionalProperties: false
      required: [stream, data]
      properties:
        stream: {const: '!serverShutdown'}
        data: {$ref: '#/components/schemas/ServerShutdown'}
    ApiShutdown:
      type: object
      additionalProperties: false
      required: [event]
      properties:
        event: {$ref: '#/components/schemas/ServerShutdown'}
