// The drill of a --dev cluster: the leader is killed while this page places one small order after the other. It shows
// how long no order was answered, and compares what was acknowledged with what the exchange has recorded.
import { account } from "../account/account.ts";
import { change } from "../common/changes.ts";
import { divide, parse, roundDown, write } from "../common/decimal.ts";
import { freshId, type Key, signerOf, visitorKey } from "../common/sign.ts";
import { market } from "../market/market.ts";
import { nodes } from "./nodes.ts";
import { acts, operator } from "./operator.ts";
import { sendSigned } from "./signed_request.ts";

export interface Outcome {
  /** The longest time without an answer. */
  pauseMs: number;
  /** After the kill: the connection broke, another node led, an order was answered. Null: this page did not see it. */
  phases: { noticed: number | null; led: number | null; answered: number };
  orders: number;
  lost: number;
  doubled: number;
}

const ORDER_MS = 20;
const BEFORE_MS = 1_000;
const AFTER_MS = 1_500;
const PATIENCE_MS = 60_000;
const KEPT = 5;

const sleep = (milliseconds: number) => new Promise((done) => window.setTimeout(done, milliseconds));

class Drill {
  isOffered = false;
  isRunning = false;
  /** Why it could not end. */
  trouble: string | null = null;
  /** When orders were answered, in ms; 0 is the kill. */
  answers: number[] = [];
  /** Now, on the same scale. */
  now = 0;
  outcomes: Outcome[] = [];
  private visitor: Key | null = null;

  async start(): Promise<void> {
    this.visitor = await visitorKey();
    this.isOffered = this.visitor !== null;
    account.isKept = false;
    change("drill");
  }

  async run(): Promise<void> {
    if (!this.visitor || this.isRunning) {
      return;
    }
    this.isRunning = true;
    this.trouble = null;
    this.answers = [];
    this.now = -BEFORE_MS;
    change("drill");
    try {
      await account.logIn(this.visitor);
      await this.until(() => account.isLive && market.instrument !== null, "no leader takes orders");
      this.outcomes.unshift(await this.kill(this.visitor));
      this.outcomes.length = Math.min(this.outcomes.length, KEPT);
    } catch (error) {
      this.trouble = String(error);
    }
    account.logOut();
    this.isRunning = false;
    change("drill");
  }

  private async kill(visitor: Key): Promise<Outcome> {
    const began = Date.now();
    const placed = new Map<string, boolean>(); // whether it was acknowledged
    const sent: Promise<void>[] = [];
    let killedAt = performance.now() + BEFORE_MS;
    let killedTerm: number | null = null; // the killed node may be the one that leads next
    const since = () => performance.now() - killedAt;
    const phases: Outcome["phases"] = { noticed: null, led: null, answered: 0 };
    const order = this.order();
    const place = async () => {
      const ids = { order: freshId(), nonce: freshId() };
      placed.set(ids.order, false);
      if ("order" in (await account.place(order, ids))) {
        placed.set(ids.order, true);
        this.answers.push(since());
      }
    };
    const timer = window.setInterval(() => {
      sent.push(place());
      this.now = since();
      if (killedTerm !== null) {
        phases.noticed ??= account.isLive ? null : this.now;
        const { leader = -1, term = -1 } = market.leader ?? {};
        phases.led ??= leader >= 0 && term > killedTerm ? this.now : null;
      }
      change("drill");
    }, ORDER_MS);
    try {
      await sleep(BEFORE_MS);
      await this.until(() => nodes.areInStep, "the nodes are not in step");
      const late = since();
      killedAt += late;
      this.answers = this.answers.map((time) => time - late);
      killedTerm = nodes.leader?.status?.term ?? -1;
      void operator.run(acts.crash()); // it is never answered
      await this.until(() => phases.led !== null && account.isLive, "no node has taken over");
      await sleep(AFTER_MS);
    } finally {
      window.clearInterval(timer);
    }
    // An order that is acknowledged after the records were read would count as lost.
    await Promise.all(sent);
    const pause = this.longest();
    phases.answered = pause.end;
    const counts = await this.recorded(visitor, began);
    const acknowledged = [...placed].filter(([, isPlaced]) => isPlaced).map(([id]) => id);
    return {
      pauseMs: pause.end - pause.begin,
      phases,
      orders: acknowledged.length,
      lost: acknowledged.filter((id) => !counts.has(id)).length,
      doubled: [...placed.keys()].filter((id) => (counts.get(id) ?? 0) > 1).length,
    };
  }

  /** The longest time between two answers that ended after the kill. */
  private longest(): { begin: number; end: number } {
    let longest = { begin: 0, end: 0 };
    for (const [at, end] of this.answers.entries()) {
      const begin = this.answers[at - 1] ?? end;
      if (end > 0 && end - begin > longest.end - longest.begin) {
        longest = { begin, end };
      }
    }
    return longest;
  }

  /** An order that nobody fills, and that expires at once: half the price, now or never. */
  private order() {
    const { instrument, book } = market;
    if (!instrument) {
      throw new Error("there is no market");
    }
    const half = roundDown((book.bids[0]?.price ?? parse("20000")) / 2n, instrument.tick);
    const least = divide(2n * instrument.minValue, half);
    return {
      symbol: instrument.name,
      side: "BUY",
      type: "LIMIT",
      timeInForce: "IOC",
      price: write(half),
      quantity: write(roundDown(least, instrument.lot) + instrument.lot),
    };
  }

  /** How often the exchange has recorded each order of this account. */
  private async recorded(visitor: Key, began: number): Promise<Map<string, number>> {
    const counts = new Map<string, number>();
    const identity = { apiKey: visitor.apiKey, sign: await signerOf(visitor) };
    const symbol = market.instrument?.name ?? "";
    const limit = 1_000;
    for (let orderId = 0; ; ) {
      const node = nodes.leader;
      const from = orderId > 0 ? { orderId } : { startTime: began - 1_000 };
      const reply = node
        ? await sendSigned(node, identity, "GET", "/api/v3/allOrders", { symbol, limit, ...from })
        : null;
      if (!reply?.ok) {
        await sleep(500);
        if (Date.now() - began > 2 * PATIENCE_MS) {
          throw new Error(reply?.text ?? "no node leads");
        }
        continue;
      }
      const rows = reply.body as { orderId: number; clientOrderId: string }[];
      for (const row of rows) {
        counts.set(row.clientOrderId, (counts.get(row.clientOrderId) ?? 0) + 1);
      }
      if (rows.length < limit) {
        return counts;
      }
      orderId = (rows.at(-1)?.orderId ?? 0) + 1;
    }
  }

  private async until(condition: () => boolean, otherwise: string): Promise<void> {
    const end = performance.now() + PATIENCE_MS;
    while (!condition()) {
      if (performance.now() > end) {
        throw new Error(`${otherwise} after a minute`);
      }
      await sleep(ORDER_MS);
    }
  }
}

export const drill = new Drill();
