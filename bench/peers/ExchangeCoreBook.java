import exchange.core2.collections.objpool.ObjectsPool;
import exchange.core2.core.common.CoreSymbolSpecification;
import exchange.core2.core.common.MatcherEventType;
import exchange.core2.core.common.MatcherTradeEvent;
import exchange.core2.core.common.OrderAction;
import exchange.core2.core.common.OrderType;
import exchange.core2.core.common.SymbolType;
import exchange.core2.core.common.cmd.CommandResultCode;
import exchange.core2.core.common.cmd.OrderCommand;
import exchange.core2.core.common.cmd.OrderCommandType;
import exchange.core2.core.common.config.LoggingConfiguration;
import exchange.core2.core.orderbook.IOrderBook;
import exchange.core2.core.orderbook.OrderBookDirectImpl;
import exchange.core2.core.orderbook.OrderBookEventsHelper;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs a standard order flow tape (bench/engine/standard_flow.h) through exchange-core's fastest order
 * book, and prints one line of JSON: rates in million commands a second, and the trade hash.
 *
 * <p>Only the book runs, without exchange-core's ledger, risk checks and ring buffers.
 */
final class ExchangeCoreBook {
  private static final int HEADER = 64;
  private static final int RECORD = 32;
  private static final int HIGHEST_PRICE = 32;
  private static final int WARM_UP_RUNS = 3;  // JIT compilation finishes in the second run
  private static final int EVENTS = 4_096;  // more than one command ever causes here

  private final ByteBuffer tape;
  private final IOrderBook book;
  private final OrderCommand command = new OrderCommand();
  private final MatcherTradeEvent[] events = new MatcherTradeEvent[EVENTS];
  private int usedEvents;
  private long trades;
  private long hash = 1469598103934665603L;

  private ExchangeCoreBook(ByteBuffer tape) {
    this.tape = tape;
    for (int i = 0; i < EVENTS; i++) {
      events[i] = new MatcherTradeEvent();
    }
    CoreSymbolSpecification symbol =
        CoreSymbolSpecification.builder().symbolId(1).type(SymbolType.CURRENCY_EXCHANGE_PAIR).build();
    book =
        new OrderBookDirectImpl(
            symbol,
            ObjectsPool.createDefaultTestPool(),
            new OrderBookEventsHelper(() -> events[usedEvents++]),
            LoggingConfiguration.DEFAULT);
  }

  private void execute(int record) {
    int at = HEADER + record * RECORD;
    byte type = tape.get(at);
    command.orderId = tape.getLong(at + 8);
    command.uid = tape.getInt(at + 4);
    command.price = tape.getLong(at + 16);
    command.size = tape.getLong(at + 24);
    command.reserveBidPrice = tape.getLong(HIGHEST_PRICE);  // the limit for later reprices of a bid
    command.action = tape.get(at + 1) == 1 ? OrderAction.BID : OrderAction.ASK;
    command.matcherEvent = null;
    command.command =
        switch (type) {
          case 1, 2 -> OrderCommandType.PLACE_ORDER;
          case 3 -> OrderCommandType.CANCEL_ORDER;
          case 4 -> OrderCommandType.MOVE_ORDER;
          case 5 -> OrderCommandType.REDUCE_ORDER;
          default -> throw new IllegalArgumentException("record " + record + " has type " + type);
        };
    command.orderType = type == 2 ? OrderType.IOC : OrderType.GTC;
    command.resultCode = CommandResultCode.VALID_FOR_MATCHING_ENGINE;  // as after the risk check
    usedEvents = 0;
    CommandResultCode result = IOrderBook.processCommand(book, command);
    if (result != CommandResultCode.SUCCESS) {
      throw new IllegalStateException("record " + record + ": " + result);
    }
    for (MatcherTradeEvent event = command.matcherEvent; event != null; event = event.nextEvent) {
      if (event.eventType == MatcherEventType.TRADE) {
        trades++;
        hash = (hash ^ command.orderId) * 0x100000001b3L;
        hash = (hash ^ event.matchedOrderId) * 0x100000001b3L;
        hash = (hash ^ event.price) * 0x100000001b3L;
        hash = (hash ^ event.size) * 0x100000001b3L;
      }
    }
  }

  public static void main(String[] arguments) throws IOException {
    ByteBuffer tape = ByteBuffer.wrap(Files.readAllBytes(Path.of(arguments[0]))).order(ByteOrder.LITTLE_ENDIAN);
    int runs = Integer.parseInt(arguments[1]);
    int records = (int) tape.getLong(8);
    int prefill = (int) tape.getLong(16);
    List<String> rates = new ArrayList<>();
    ExchangeCoreBook last = null;
    for (int run = -WARM_UP_RUNS; run < runs; run++) {
      last = new ExchangeCoreBook(tape);
      for (int i = 0; i < prefill; i++) {
        last.execute(i);
      }
      long start = System.nanoTime();
      for (int i = prefill; i < records; i++) {
        last.execute(i);
      }
      long nanoseconds = System.nanoTime() - start;
      if (run >= 0) {
        rates.add(String.format("%.3f", (records - prefill) * 1e3 / nanoseconds));
      }
    }
    System.out.printf(
        "{\"trades\":%d,\"tape_hash\":\"%016x\",\"mcmd_s\":[%s]}%n", last.trades, last.hash, String.join(",", rates));
  }
}
