// The failover drill of a --dev cluster: the page kills the leader while it places a stream of small orders. It
// measures the pause in acknowledgements, and compares the acknowledged orders with the exchange's records.
import { account } from "../../account/account.ts";
import { markChanged } from "../../common/changes.ts";
import { divide, formatExact, parse, roundDown } from "../../common/decimal.ts";
import { createSigner, fetchDemoKey, type Key, randomId } from "../../common/sign.ts";
import { market } from "../../market/market.ts";
import { operator } from "../admin/operator.ts";
import { isRejection, messageOf, parseReply, sendSigned, sleep } from "../admin/signed_request.ts";
import { type OpsTextKey, tOps } from "../i18n.ts";
import { nodes } from "./nodes.ts";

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
/** More orders would pile up on a slow machine, and their retries would exhaust the rate limit. */
const MAX_IN_FLIGHT = 16;
const MAX_KILL_ATTEMPTS = 3;
const REDRAW_MS = 100;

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
    this.demoKey ??= await fetchDemoKey();
    if (this.demoKey && !this.isAvailable) {
      this.isAvailable = true;
      account.persistsLogin = false;
      market.start(null);
    }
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
    const redraw = window.setInterval(() => markChanged("drill"), REDRAW_MS);
    try {
      await account.logIn(this.demoKey);
      await this.until(() => account.isLive && market.instrument !== null, "drillNoOrders");
      this.outcomes.unshift(await this.kill(this.demoKey));
      this.outcomes.length = Math.min(this.outcomes.length, MAX_OUTCOMES);
    } catch (error) {
      this.error = messageOf(error);
    }
    window.clearInterval(redraw);
    account.logOut();
    this.isRunning = false;
    markChanged("drill");
  }

  private async kill(demoKey: Key): Promise<Outcome> {
    let firstOrderId = Number.POSITIVE_INFINITY;
    const placed = new Map<string, boolean>(); // whether it was acknowledged
    let inFlight = 0;
    let rejection = "";
    let killedAt = performance.now() + BEFORE_MS;
    let killedTerm: number | null = null; // the killed node may become the next leader
    const since = () => performance.now() - killedAt;
    const phases: Outcome["phases"] = { disconnected: null, elected: null, acknowledged: 0 };
    const order = this.probeOrder();
    const place = async () => {
      const ids = { order: randomId(), nonce: randomId() };
      placed.set(ids.order, false);
      inFlight++;
      const outcome = await account.place(order, ids).finally(() => inFlight--);
      if ("order" in outcome) {
        placed.set(ids.order, true);
        firstOrderId = Math.min(firstOrderId, outcome.order.id);
        this.ackTimes.push(since());
      } else {
        rejection = outcome.rejection.text;
      }
    };
    const timer = window.setInterval(() => {
      if (inFlight < MAX_IN_FLIGHT) {
        void place();
      }
      this.now = since();
      if (killedTerm !== null) {
        phases.disconnected ??= account.isLive ? null : this.now;
        const { leader = -1, term = -1 } = market.leader ?? {};
        const newestTerm = Math.max(leader >= 0 ? term : -1, nodes.leader?.status?.term ?? -1);
        phases.elected ??= newestTerm > killedTerm ? this.now : null;
      }
    }, ORDER_MS);
    try {
      await sleep(BEFORE_MS);
      await this.until(() => this.ackTimes.length > 0 || rejection !== "", "drillNoOrders");
      if (this.ackTimes.length === 0) {
        throw new Error(`${tOps("drillRejected")} ${rejection}`);
      }
      await this.until(() => nodes.areInSync, "drillNotInSync");
      const late = since();
      killedAt += late;
      this.ackTimes = this.ackTimes.map((time) => time - late);
      killedTerm = nodes.leader?.status?.term ?? -1;
      await this.crashLeader(() => phases.elected !== null);
      const acknowledged = this.ackTimes.length;
      await this.until(() => this.ackTimes.length > acknowledged, "drillNoOrders");
      await sleep(AFTER_MS);
    } finally {
      window.clearInterval(timer);
    }
    // Wait for all responses: an order acknowledged after the history is read would count as lost.
    await this.until(() => inFlight === 0, "drillNoOrders");
    const pause = this.longestGap();
    phases.acknowledged = pause.end;
    const counts = await this.countRecorded(demoKey, order.symbol, firstOrderId);
    const acknowledgedIds = [...placed].filter(([, isPlaced]) => isPlaced).map(([id]) => id);
    return {
      pauseMs: pause.end - pause.start,
      phases,
      orders: acknowledgedIds.length,
      lost: acknowledgedIds.filter((id) => !counts.has(id)).length,
      duplicated: [...placed.keys()].filter((id) => (counts.get(id) ?? 0) > 1).length,
    };
  }

  /**
   * Kills the leader, and waits for its successor. A killed node sends no response, so only a later status from the
   * same term shows that the request was lost.
   */
  private async crashLeader(hasSuccessor: () => boolean): Promise<void> {
    const { leader } = nodes;
    const term = leader?.status?.term;
    for (let attempt = 0; leader && attempt < MAX_KILL_ATTEMPTS; attempt++) {
      await operator.send("POST", "/cluster/v1/crash", {}, leader).catch((error) => {
        if (isRejection(error)) {
          throw error;
        }
      });
      const sentAt = performance.now();
      const hasSurvived = () =>
        leader.statusAt > sentAt && nodes.leader === leader && leader.status?.term === term;
      await this.until(() => hasSuccessor() || hasSurvived(), "drillNoSuccessor");
      if (hasSuccessor()) {
        return;
      }
    }
    throw new Error(tOps("drillNotKilled"));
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
      throw new Error(tOps("noMarket"));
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
  private async countRecorded(
    demoKey: Key,
    symbol: string,
    firstOrderId: number,
  ): Promise<Map<string, number>> {
    const counts = new Map<string, number>();
    const identity = { apiKey: demoKey.apiKey, sign: await createSigner(demoKey) };
    const deadline = performance.now() + TIMEOUT_MS;
    const limit = 1_000;
    for (let orderId = firstOrderId; ;) {
      let rows: { orderId: string; clientOrderId: string }[];
      try {
        const server = await nodes.findServer();
        rows = parseReply(
          await sendSigned(server, identity, "GET", "/api/v3/allOrders", { symbol, limit, orderId }),
        );
      } catch (error) {
        if (performance.now() > deadline) {
          throw error;
        }
        await sleep(1_000);
        continue;
      }
      for (const row of rows) {
        counts.set(row.clientOrderId, (counts.get(row.clientOrderId) ?? 0) + 1);
      }
      if (rows.length < limit) {
        return counts;
      }
      orderId = Number(rows.at(-1)?.orderId) + 1;
    }
  }

  private async until(condition: () => boolean, failure: OpsTextKey): Promise<void> {
    const end = performance.now() + TIMEOUT_MS;
    while (!condition()) {
      if (performance.now() > end) {
        throw new Error(tOps(failure));
      }
      await sleep(ORDER_MS);
    }
  }
}

export const drill = new Drill();
