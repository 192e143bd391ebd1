import static lockstep.sbe.v2.OrderType.*;
import static lockstep.sbe.v2.Side.BUY;
import static lockstep.sbe.v2.Side.SELL;
import static lockstep.sbe.v2.TimeInForce.*;

import java.io.IOException;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import lockstep.sbe.v2.*;

/** Follows the book of BTCUSDT, places an order of each type near 60,000, and cancels what is left. */
public final class Trader {
  private record Symbol(long id, int priceScale, int quantityScale) {
    long ticks(long price) {
      return BigDecimal.valueOf(price).movePointRight(priceScale).longValueExact();
    }

    long lots(String quantity) {
      return new BigDecimal(quantity).movePointRight(quantityScale).longValueExact();
    }
  }

  private final Connection connection;
  private final Map<String, Symbol> symbols = new HashMap<>();
  private final TreeMap<Long, Long> bids = new TreeMap<>();
  private final TreeMap<Long, Long> asks = new TreeMap<>();
  private long lastUpdateId = -1;
  private String lastTop = "";
  private Symbol spot;

  private Trader(Connection connection) {
    this.connection = connection;
  }

  public static void main(String[] arguments) throws Exception {
    String[] address = arguments[0].split(":");
    try (Connection connection = new Connection(address[0], Integer.parseInt(address[1]))) {
      connection.logOn(System.getenv("LOCKSTEP_API_KEY"), System.getenv("LOCKSTEP_API_SECRET"));
      new Trader(connection).run();
    }
  }

  private void run() throws IOException {
    query(QueryKind.REFERENCE, 0);
    spot = symbols.get("BTCUSDT");
    connection.send(connection.begin(new SubscribeEncoder()).symbol(spot.id).kind(MarketDataKind.DEPTH));
    receiveUntil(DepthUpdateDecoder.TEMPLATE_ID);

    placeOrders();
    placeList();
    CancelAllEncoder cancel = connection.begin(new CancelAllEncoder());
    setRequestId(cancel.header());
    connection.send(cancel.reason(EndReason.CANCEL_ALL));
    receiveUntil(CancelAllReportDecoder.TEMPLATE_ID);

    // Market data may trail the reports.
    long sequence = query(QueryKind.OPEN_ORDERS, spot.id).header().symbolSequence();
    while (lastUpdateId < sequence) {
      receiveUntil(DepthUpdateDecoder.TEMPLATE_ID);
    }
  }

  private void placeOrders() throws IOException {
    place("limit", order(spot, BUY, LIMIT, 59_990));
    place("post-only", order(spot, SELL, LIMIT_MAKER, 60_010).quantity(spot.lots("0.05")));
    place("market", order(spot, BUY, MARKET, 0).timeInForce(IOC));
    place("ioc", order(spot, BUY, LIMIT, 60_010).timeInForce(IOC));
    place("fok", order(spot, BUY, LIMIT, 60_010).timeInForce(FOK));
    place("stop", order(spot, SELL, STOP_LOSS, 0).stopPrice(spot.ticks(59_000)));
    place("stop-limit", order(spot, SELL, STOP_LOSS_LIMIT, 58_900).stopPrice(spot.ticks(59_000)));
    place("take-profit", order(spot, SELL, TAKE_PROFIT, 0).stopPrice(spot.ticks(61_000)));
    place("take-profit-limit", order(spot, SELL, TAKE_PROFIT_LIMIT, 60_900).stopPrice(spot.ticks(61_000)));
    place("trailing-stop", order(spot, SELL, STOP_LOSS, 0).trailingDelta(100));
    place("iceberg", order(spot, BUY, LIMIT, 59_995).displayQuantity(spot.lots("0.002")));
    place("pegged", order(spot, BUY, LIMIT, 0).pegType(PegType.PRIMARY));
    if (symbols.containsKey("BTCUSDT.P")) {
      place("gtd", order(symbols.get("BTCUSDT.P"), BUY, LIMIT, 59_000).expireTimeSeconds(Instant.now().getEpochSecond() + 3_600));
    }
  }

  /** Places a stop and a limit order, of which one cancels the other. */
  private void placeList() throws IOException {
    PlaceOrderListEncoder list = connection.begin(new PlaceOrderListEncoder()).symbol(spot.id);
    setRequestId(list.header());
    list.first().side(SELL).orderType(STOP_LOSS).timeInForce(GTC).quantity(spot.lots("0.01")).stopPrice(spot.ticks(59_000));
    list.second().side(SELL).orderType(LIMIT_MAKER).timeInForce(GTC).quantity(spot.lots("0.01")).price(spot.ticks(61_000));
    connection.send(list.listClientOrderId("oco").workingClientOrderId("").firstClientOrderId("oco-stop").secondClientOrderId("oco-limit"));
  }

  private NewOrderEncoder order(Symbol symbol, Side side, OrderType type, long price) {
    return connection.begin(new NewOrderEncoder()).symbol(symbol.id).side(side).orderType(type).timeInForce(GTC)
        .price(symbol.ticks(price)).quantity(symbol.lots("0.01"));
  }

  /** Sends the order, and waits for its first report. */
  private void place(String clientOrderId, NewOrderEncoder order) throws IOException {
    setRequestId(order.header());
    connection.send(order.clientOrderId(clientOrderId));
    do {
      receiveUntil(ExecutionReportDecoder.TEMPLATE_ID);
    } while (!connection.decode(new ExecutionReportDecoder()).clientOrderId().equals(clientOrderId));
  }

  private QueryEndDecoder query(QueryKind kind, long symbol) throws IOException {
    connection.send(connection.begin(new QueryEncoder()).kind(kind).symbol(symbol).origClientOrderId(""));
    receiveUntil(QueryEndDecoder.TEMPLATE_ID);
    return connection.decode(new QueryEndDecoder());
  }

  private static void setRequestId(CommandHeaderEncoder header) {
    UUID id = UUID.randomUUID();
    header.requestIdHigh(id.getMostSignificantBits()).requestIdLow(id.getLeastSignificantBits());
  }

  private void receiveUntil(int lastTemplateId) throws IOException {
    int templateId;
    do {
      templateId = connection.receive();
      switch (templateId) {
        case SymbolDefinitionDecoder.TEMPLATE_ID -> onSymbol(connection.decode(new SymbolDefinitionDecoder()));
        case ExecutionReportDecoder.TEMPLATE_ID -> onReport(connection.decode(new ExecutionReportDecoder()));
        case DepthUpdateDecoder.TEMPLATE_ID -> onDepth(connection.decode(new DepthUpdateDecoder()));
        case RejectDecoder.TEMPLATE_ID -> throw new IOException(connection.decode(new RejectDecoder()).toString());
        default -> { }
      }
    } while (templateId != lastTemplateId);
  }

  private void onSymbol(SymbolDefinitionDecoder definition) {
    symbols.put(definition.name(), new Symbol(definition.symbol(), definition.priceScale(), definition.quantityScale()));
  }

  private void onReport(ExecutionReportDecoder report) {
    System.out.println("order " + report.clientOrderId() + " " + report.orderType() + " " + report.orderStatus());
  }

  private void onDepth(DepthUpdateDecoder update) throws IOException {
    if (update.snapshot() == 0 && update.firstUpdateId() != lastUpdateId + 1) {
      throw new IOException("the depth updates have a gap");
    }
    lastUpdateId = update.lastUpdateId();
    for (DepthUpdateDecoder.LevelsDecoder level : update.levels()) {
      Map<Long, Long> side = level.side() == BUY ? bids : asks;
      if (level.quantity() == 0) {
        side.remove(level.price());
      } else {
        side.put(level.price(), level.quantity());
      }
    }
    String top = "book " + format(bids.lastEntry()) + " | " + format(asks.firstEntry());
    if (update.more() == 0 && !top.equals(lastTop)) {
      System.out.println(top);
      lastTop = top;
    }
  }

  private String format(Map.Entry<Long, Long> level) {
    return level == null ? "empty" : BigDecimal.valueOf(level.getValue(), spot.quantityScale) + " at " + BigDecimal.valueOf(level.getKey(), spot.priceScale);
  }
}
