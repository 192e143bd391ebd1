// The user's futures positions, open orders and wallet. PnL and margin change with the mark price, so the page polls
// them once a second while it shows a contract. docs/trade/web.md#futures-on-the-trading-page adds up the request weight.
import { markChanged, watch } from "../common/changes.ts";
import { type Decimal, multiply, ONE } from "../common/decimal.ts";
import { type LoadState, retryDelayMs } from "../common/resource.ts";
import type { Instrument } from "../market/instrument.ts";
import { market } from "../market/market.ts";
import { account } from "./account.ts";
import { readOpenOrders, readPositions, readSpec, readWallet } from "./futures_queries.ts";
import { closingSide, type FuturesOrder, type PositionRisk } from "./futures_rows.ts";
import { abs } from "./margin.ts";
import type { Side } from "./order.ts";

const POLL_MS = 1_000;
/** Listing the open orders of all contracts is expensive, so most polls list only the selected contract's. */
const ALL_ORDERS_MS = 30_000;
const SPEC_MS = 300_000;
/** Older data does not count as ready, for example after the tab was hidden. */
const MAX_AGE_MS = 5_000;

type Spec = Awaited<ReturnType<typeof readSpec>>;

/** Runs the reads of one kind one after the other, so that responses apply in order, and backs off after a failure. */
class Reader {
  failures = 0;
  /** When the last read succeeded. */
  readAt: number | null = null;
  private dueAt = 0;
  private pending = 0;
  private last = Promise.resolve();

  get isDue(): boolean {
    return this.pending === 0 && performance.now() >= this.dueAt;
  }

  run(read: () => Promise<void>, pauseMs = 0): Promise<void> {
    this.pending++;
    this.last = this.last.then(async () => {
      try {
        await read();
        this.failures = 0;
        this.readAt = performance.now();
      } catch {
        this.failures++;
      }
      this.dueAt = performance.now() + (this.failures > 0 ? retryDelayMs(this.failures) : pauseMs);
      this.pending--;
      markChanged("account");
    });
    return this.last;
  }
}

/** Everything that belongs to one user. After a logout, late responses go into an object that nobody reads. */
const emptyData = (user: string | null) => ({
  user,
  reader: new Reader(),
  positions: [] as PositionRisk[],
  orders: [] as FuturesOrder[],
  wallet: { total: 0n, cross: 0n, free: 0n },
  allOrdersDueAt: 0,
  specs: new Map<string, { reader: Reader; value?: Spec }>(),
});

class Futures {
  private stored = emptyData(null);

  private get data() {
    if (this.stored.user !== account.user) {
      this.stored = emptyData(account.user);
    }
    return this.stored;
  }

  /** Every contract has an entry, even if the position is flat. */
  get positions(): PositionRisk[] {
    return this.data.positions;
  }

  get orders(): FuturesOrder[] {
    return this.data.orders;
  }

  get wallet() {
    return this.data.wallet;
  }

  get isLoaded(): boolean {
    return this.data.reader.readAt !== null;
  }

  /** The state of the positions, the open orders and the wallet. */
  get state(): LoadState {
    const { failures, readAt } = this.data.reader;
    if (readAt === null) {
      return failures > 0 ? "failed" : "loading";
    }
    if (failures > 0 || !account.isLive) {
      return "stale";
    }
    return performance.now() - readAt > MAX_AGE_MS ? "loading" : "ready";
  }

  start(): void {
    window.setInterval(() => this.poll(), POLL_MS);
    let shown = "";
    watch(["market", "connection"], () => {
      const now = `${market.instrument?.name} ${account.isLive} ${this.data.user}`;
      if (now !== shown) {
        shown = now;
        this.poll();
      }
    });
  }

  spec({ symbol }: Instrument): Spec | undefined {
    return this.data.specs.get(symbol)?.value;
  }

  specState({ symbol }: Instrument): LoadState {
    const spec = this.data.specs.get(symbol);
    return spec?.value ? "ready" : spec?.reader.failures ? "failed" : "loading";
  }

  /** The position that an order would change. Only hedge mode needs the order's side. */
  findPosition({ symbol }: Instrument, side: Side = "BUY", reduceOnly = false): PositionRisk | undefined {
    const hedgeSide = (side === "BUY") === reduceOnly ? "SHORT" : "LONG";
    return this.positions.find((item) => item.symbol === symbol && ["BOTH", hedgeSide].includes(item.side));
  }

  /** The cross wallet balance plus the unrealised PnL of other cross positions, less their maintenance margin. */
  crossCollateral(position: PositionRisk | undefined): Decimal {
    return this.positions
      .filter((other) => other !== position && other.margin === null)
      .reduce((sum, other) => sum + other.unrealisedPnl - other.maintenance, this.wallet.cross);
  }

  /** The max order amount at this price: the position that it closes, plus what the available balance can open. */
  maxAmount(instrument: Instrument, side: Side, reduceOnly: boolean, price = 0n): Decimal {
    const position = this.findPosition(instrument, side, reduceOnly);
    if (!position) {
      return 0n;
    }
    const closable = closingSide(position) === side ? abs(position.amount) : 0n;
    const { mark, leverage } = position;
    const loss = side === "BUY" ? price - mark : mark - price;
    const fee = multiply(price, this.spec(instrument)?.fees.taker ?? 0n);
    const costPerUnit = price / leverage + fee + (loss > 0n ? loss : 0n);
    return closable + (reduceOnly || costPerUnit <= 0n ? 0n : (this.wallet.free * ONE) / costPerUnit);
  }

  /** Reads the positions, the wallet, and the open orders in `symbol` and wherever a position has changed. */
  refresh(symbol: string): Promise<void> {
    const { data } = this;
    return data.reader.run(async () => {
      const readsAll = performance.now() >= data.allOrdersDueAt;
      const [positions, wallet] = await Promise.all([readPositions(), readWallet()]);
      const changed = positions.filter(({ amount }, index) => amount !== data.positions[index]?.amount);
      const symbols = [...new Set([symbol, ...changed.map((position) => position.symbol)])];
      const lists = await Promise.all(readsAll ? [readOpenOrders()] : symbols.map(readOpenOrders));
      const kept = readsAll ? [] : data.orders.filter((order) => !symbols.includes(order.symbol));
      data.orders = [...kept, ...lists.flat()].sort((a, b) => b.time - a.time);
      data.positions = positions;
      data.wallet = wallet;
      if (readsAll) {
        data.allOrdersDueAt = performance.now() + ALL_ORDERS_MS;
      }
    });
  }

  private poll(): void {
    const { instrument } = market;
    if (document.hidden || !instrument?.isContract || !account.isLive) {
      return;
    }
    const { symbol } = instrument;
    const { reader, specs } = this.data;
    if (reader.isDue) {
      void this.refresh(symbol);
    }
    if (this.state !== "ready") {
      markChanged("account"); // the data ages without an event
    }
    const spec = specs.get(symbol) ?? { reader: new Reader() };
    specs.set(symbol, spec);
    if (spec.reader.isDue) {
      void spec.reader.run(async () => {
        spec.value = await readSpec(symbol);
      }, SPEC_MS);
    }
  }
}

export const futures = new Futures();
