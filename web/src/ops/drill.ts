// The failover drill of a --dev cluster: the page kills the leader while it places a stream of small orders. It
// measures the pause in acknowledgements, and compares the acknowledged orders with the exchange's records.
import { account } from "../account/account.ts";
import { markChanged } from "../common/changes.ts";
import { divide, formatExact, parse, roundDown } from "../common/decimal.ts";
import { createSigner, fetchDemoKey, type Key, randomId } from "../common/sign.ts";
import { market } from "../market/market.ts";
import { nodes } from "./nodes.ts";
import { actions, operator } from "./operator.ts";
import { sendSigned } from "./signed_request.ts";

export interface Outcome {
  /** The longest time without an acknowledgement. */
  pauseMs: number;
  /** Time from the kill to the disconnect, the new leader and the first acknowledgement; null if not observed. */
  phases: { disconnected: number | null; elected: number | null; acknowledged: number };
  orders: number;
  lost: number;
  duplicated: number;
}

const ORDER_MS = 20;
const BEFORE_MS = 1_000;
const AFTER_MS = 1_500;
const TIMEOUT_MS = 60_000;
const MAX_OUTCOMES = 5;

const sleep = (milliseconds: number) => new Promise((done) => window.setTimeout(done, milliseconds));

class Drill {
  isAvailable = false;
  isRunning = false;
  /** Why the drill failed to finish. */
  error: string | null = null;
  /** When each order was acknowledged, in ms relative to the kill. */
  ackTimes: number[] = [];
  /** The current time, on the same scale. */
  now = 0;
  outcomes: Outcome[] = [];
  private demoKey: Key | null = null;

  async start(): Promise<void> {
    this.demoKey = await fetchDemoKey();
    this.isAvailable = this.demoKey !== null;
    account.persistsLogin = false;
    markChanged("drill");
  }

  async run(): Promise<void> {
    if (!this.demoKey || this.isRunning) {
      return;
    }
    this.isRunning = true;
    this.error = null;
    this.ackTimes = [];
    this.now = -BEFORE_MS;
    markChanged("drill");
    try {
      await account.logIn(this.demoKey);
      await this.until(() => account.isLive && market.instrument !== null, "no leader accepts orders");
      this.outcomes.unshift(await this.kill(this.demoKey));
      this.outcomes.length = Math.min(this.outcomes.length, MAX_OUTCOMES);
    } catch (error) {
      this.error = String(error);
    }
    account.logOut();
    this.isRunning = false;
    markChanged("drill");
  }

  private async kill(demoKey: Key): Promise<Outcome> {
    const startedAt = Date.now();
    const placed = new Map<string, boolean>(); // whether it was acknowledged
    const sent: Promise<void>[] = [];
    let killedAt = performance.now() + BEFORE_MS;
    let killedTerm: number | null = null; // the killed node may become the next leader
    const since = () => performance.now() - killedAt;
    const phases: Outcome["phases"] = { disconnected: null, elected: null, acknowledged: 0 };
    const order = this.probeOrder();
    const place = async () => {
      const ids = { order: randomId(), nonce: randomId() };
      placed.set(ids.order, false);
      if ("order" in (await account.place(order, ids))) {
        placed.set(ids.order, true);
        this.ackTimes.push(since());
      }
    };
    const timer = window.setInterval(() => {
      sent.push(place());
      this.now = since();
      if (killedTerm !== null) {
        phases.disconnected ??= account.isLive ? null : this.now;
        const { leader = -1, term = -1 } = market.leader ?? {};
        phases.elected ??= leader >= 0 && term > killedTerm ? this.now : null;
      }
      markChanged("drill");
    }, ORDER_MS);
    try {
      await sleep(BEFORE_MS);
      await this.until(() => nodes.areInSync, "the nodes are not in sync");
      const late = since();
      killedAt += late;
      this.ackTimes = this.ackTimes.map((time) => time - late);
      killedTerm = nodes.leader?.status?.term ?? -1;
      void operator.run(actions.crash()); // this request never gets a response
      await this.until(() => phases.elected !== null && account.isLive, "no node has taken over");
      await sleep(AFTER_MS);
    } finally {
      window.clearInterval(timer);
    }
    // Wait for all responses: an order acknowledged after the history is read would count as lost.
    await Promise.all(sent);
    const pause = this.longestGap();
    phases.acknowledged = pause.end;
    const counts = await this.countRecorded(demoKey, startedAt);
    const acknowledgedIds = [...placed].filter(([, isPlaced]) => isPlaced).map(([id]) => id);
    return {
      pauseMs: pause.end - pause.start,
      phases,
      orders: acknowledgedIds.length,
      lost: acknowledgedIds.filter((id) => !counts.has(id)).length,
      duplicated: [...placed.keys()].filter((id) => (counts.get(id) ?? 0) > 1).length,
    };
  }

  /** The longest gap between two acknowledgements that ends after the kill. */
  private longestGap(): { start: number; end: number } {
    let longestGap = { start: 0, end: 0 };
    for (const [index, end] of this.ackTimes.entries()) {
      const start = this.ackTimes[index - 1] ?? end;
      if (end > 0 && end - start > longestGap.end - longestGap.start) {
        longestGap = { start, end };
      }
    }
    return longestGap;
  }

  /** An IOC buy at half the best bid, which expires immediately without a fill. */
  private probeOrder() {
    const { instrument, book } = market;
    if (!instrument) {
      throw new Error("there is no market");
    }
    const half = roundDown((book.bids[0]?.price ?? parse("20000")) / 2n, instrument.tick);
    const minAmount = divide(2n * instrument.minNotional, half);
    return {
      symbol: instrument.name,
      side: "BUY",
      type: "LIMIT",
      timeInForce: "IOC",
      price: formatExact(half),
      quantity: formatExact(roundDown(minAmount, instrument.lot) + instrument.lot),
    };
  }

  /** Counts how often each client order ID appears in the account's order history. */
  private async countRecorded(demoKey: Key, startedAt: number): Promise<Map<string, number>> {
    const counts = new Map<string, number>();
    const identity = { apiKey: demoKey.apiKey, sign: await createSigner(demoKey) };
    const symbol = market.instrument?.name ?? "";
    const limit = 1_000;
    for (let orderId = 0; ; ) {
      const node = nodes.leader;
      const from = orderId > 0 ? { orderId } : { startTime: startedAt - 1_000 };
      const response = node
        ? await sendSigned(node, identity, "GET", "/api/v3/allOrders", { symbol, limit, ...from })
        : null;
      if (!response?.ok) {
        await sleep(500);
        if (Date.now() - startedAt > 2 * TIMEOUT_MS) {
          throw new Error(response?.text ?? "there is no leader");
        }
        continue;
      }
      const rows = response.body as { orderId: number; clientOrderId: string }[];
      for (const row of rows) {
        counts.set(row.clientOrderId, (counts.get(row.clientOrderId) ?? 0) + 1);
      }
      if (rows.length < limit) {
        return counts;
      }
      orderId = (rows.at(-1)?.orderId ?? 0) + 1;
    }
  }

  private async until(condition: () => boolean, failure: string): Promise<void> {
    const end = performance.now() + TIMEOUT_MS;
    while (!condition()) {
      if (performance.now() > end) {
        throw new Error(`${failure} after a minute`);
      }
      await sleep(ORDER_MS);
    }
  }
}

export const drill = new Drill();
