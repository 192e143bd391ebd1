// The user's orders, trades and balances, by the WebSocket API at the node that leads. Each order carries a nonce:
// after a lost connection the same order is sent again, and the exchange places it once.
import { change } from "../common/changes.ts";
import { type Decimal, divide, parse, smaller, write } from "../common/decimal.ts";
import { freshId, type Key, type Parameters, signed, signerOf } from "../common/sign.ts";
import { type Answer, Link, Lost } from "../common/socket.ts";
import { market } from "../market/market.ts";
import {
  type Fill,
  fillOfReport,
  fillOfRow,
  isLater,
  isOpen,
  isPending,
  keyOf,
  methodOf,
  type Order,
  type OrderRow,
  orderOfReport,
  orderOfRow,
  type Report,
  type Side,
  type Terms,
  type TradeRow,
} from "./order.ts";
import { type Refusal, Session } from "./session.ts";

export interface Balance {
  free: Decimal;
  locked: Decimal;
}

export interface Receipt {
  time: number;
  side: Side;
  kind: "placed" | "filled" | "cancelled" | "refused";
  amount: Decimal;
  price: Decimal;
  /** From the request to its answer, when the order is on disk; null: it was not asked for here. */
  ms: number | null;
  reason?: Refusal;
}

export type Outcome = { order: Order } | { refusal: Refusal };

const KEPT_RECEIPTS = 30;
const KEPT_ROWS = 200;
/** An order that was never sent is given up after this time: the market has moved on. */
const UNSENT_MS = 10_000;
/** The exchange remembers a nonce for 120 s. */
const REPEAT_MS = 60_000;
/** Nothing was done, or the outcome is unknown: the same request again is right in both cases. */
const TRY_AGAIN = [-1001, -1006, -1007, -1008, -1016];
/** The key is unknown, revoked, for other addresses, or its secret is wrong. */
const WRONG_KEY = [-1002, -1022, -2014, -2015];

class Account {
  balances = new Map<string, Balance>();
  orders = new Map<string, Order>();
  fills = new Map<string, Fill>();
  receipts: Receipt[] = [];
  /** Of the taker and of the maker, as a part of 1. */
  fees: { taker: Decimal; maker: Decimal } = { taker: 0n, maker: 0n };
  /** The API key or the name that is logged in. */
  user: string | null = null;
  /** Orders and balances are those of now. */
  isLive = false;
  /** They have been so since the login. */
  wasLive = false;
  /** Why the exchange does not take the key. */
  refusal: Refusal | null = null;
  /** Whether the login survives a reload of this tab. */
  isKept = true;

  /** Set if the user has logged in with a name. Otherwise a key signs each request. */
  session: Session | null = null;

  private link: Link | null = null;
  private sign: ((text: string) => Promise<string>) | null = null;
  private leader = ""; // where the link goes
  private clockMs = 0; // the exchange's clock minus this computer's
  private waiting = new Set<() => void>();

  async logIn(key: Key): Promise<void> {
    this.logOut();
    this.sign = await signerOf(key);
    if (this.isKept) {
      sessionStorage.setItem("key", JSON.stringify(key));
    }
    this.connect(key.apiKey);
  }

  logInAs(session: Session): void {
    this.logOut();
    this.session = session;
    session.onToken = (accessToken) =>
      void this.link?.ask("session.logon", { accessToken }).catch(() => undefined);
    this.connect(session.name);
  }

  /** The login of this tab, which survives a reload but not the end of the tab. */
  async logInAgain(): Promise<void> {
    const kept = sessionStorage.getItem("key");
    if (kept) {
      return this.logIn(JSON.parse(kept) as Key);
    }
    const session = await Session.resume();
    if (session) {
      this.logInAs(session);
    }
  }

  logOut(): void {
    this.link?.end();
    this.link = null;
    this.sign = null;
    this.session?.end();
    this.session = null;
    this.user = null;
    this.refusal = null;
    if (this.isKept) {
      sessionStorage.removeItem("key");
    }
    this.balances.clear();
    this.orders.clear();
    this.fills.clear();
    this.receipts = [];
    this.setLive(false);
    this.wasLive = false;
  }

  private connect(user: string): void {
    this.user = user;
    market.onLeader = () => this.link?.isOpen || this.link?.restart();
    this.link = new Link("time", {
      address: () => this.leaderAddress(),
      opened: () => void this.begin(),
      closed: () => this.setLive(false),
      message: (data) => this.receive((data.event ?? {}) as Event_),
    });
    change("account");
  }

  /** Places the order, or the list of orders, exactly once, however often the connection breaks. */
  async place(parameters: Parameters, ids: { order: string; nonce: string }): Promise<Outcome> {
    const began = performance.now();
    const method = methodOf(parameters);
    const isList = method !== "order.place";
    const answer = await this.askOnce(method, {
      ...parameters,
      [isList ? "listClientOrderId" : "newClientOrderId"]: ids.order,
      newOrderRespType: "RESULT", // the default of some types does not say what became of the order
      nonce: ids.nonce,
    });
    const ms = performance.now() - began;
    const first = (name: string, ofList: string) => String(parameters[name] ?? parameters[ofList] ?? "0");
    const side = first("side", "workingSide") as Side;
    if (answer.error) {
      const reason = { code: answer.error.code, text: answer.error.msg };
      const amount = parse(first("quantity", "workingQuantity"));
      const price = parse(first("price", "workingPrice"));
      this.note({ time: Date.now(), side, kind: "refused", amount, price, ms, reason });
      return { refusal: reason };
    }
    const rows = isList
      ? (answer.result as { orderReports: OrderRow[] }).orderReports
      : [answer.result as OrderRow];
    const placed = rows.map(orderOfRow);
    for (const order of placed) {
      this.merge(order);
    }
    const order = placed[0] as Order;
    if (order.filled > 0n) {
      const price = divide(order.value, order.filled);
      this.note({ time: order.time, side, kind: "filled", amount: order.filled, price, ms });
    }
    if (isOpen(order)) {
      const amount = order.amount - order.filled;
      this.note({ time: order.time, side, kind: "placed", amount, price: order.price, ms });
    } else if (order.filled === 0n) {
      this.note({ time: order.time, side, kind: "cancelled", amount: order.amount, price: order.price, ms });
    }
    return { order };
  }

  async cancel(order: Order): Promise<void> {
    const began = performance.now();
    const answer = await this.askOnce("order.cancel", {
      symbol: order.symbol,
      orderId: order.id,
      nonce: freshId(),
    });
    const { side, price } = order;
    const result = {
      time: Date.now(),
      side,
      price,
      amount: order.amount - order.filled,
      ms: performance.now() - began,
    };
    if (answer.error) {
      const reason = { code: answer.error.code, text: answer.error.msg };
      this.note({ ...result, kind: "refused", reason });
    } else {
      this.merge(orderOfRow(answer.result as OrderRow));
      this.note({ ...result, kind: "cancelled" });
    }
  }

  /** Changes an open order. It keeps its place in the queue if only its amount becomes less. */
  async amend(order: Order, terms: Terms): Promise<void> {
    const { symbol, side, type, timeInForce, shown } = order;
    const { price, trigger } = terms;
    const isLess = !order.waits && price === order.price && terms.amount < order.amount;
    const amount = terms.amount - order.filled;
    const hasLimit = type === "LIMIT" || type.endsWith("_LIMIT");
    const began = performance.now();
    const answer = await (isLess
      ? this.askOnce("order.amend.keepPriority", {
          symbol,
          orderId: order.id,
          newQty: write(terms.amount),
          nonce: freshId(),
        })
      : this.askOnce("order.cancelReplace", {
          symbol,
          side,
          type,
          quantity: write(amount),
          ...(order.price > 0n ? { price: write(price) } : {}),
          ...(hasLimit ? { timeInForce } : {}),
          ...(order.trigger > 0n ? { stopPrice: write(trigger) } : {}),
          ...(order.trail > 0 ? { trailingDelta: String(order.trail) } : {}),
          ...(shown > 0n ? { icebergQty: write(smaller(shown, amount)) } : {}),
          cancelReplaceMode: "STOP_ON_FAILURE",
          cancelOrderId: order.id,
          newOrderRespType: "RESULT",
          nonce: freshId(),
        }));
    const receipt = { time: Date.now(), side, amount, price, ms: performance.now() - began };
    if (answer.error) {
      const reason = { code: answer.error.code, text: answer.error.msg };
      this.note({ ...receipt, kind: "refused", reason });
      return;
    }
    if (!isLess) {
      const done = answer.result as { cancelResponse: OrderRow; newOrderResponse: OrderRow };
      this.merge(orderOfRow(done.cancelResponse));
      this.merge(orderOfRow(done.newOrderResponse));
    }
    this.note({ ...receipt, kind: "placed" });
  }

  async cancelAll(symbol: string): Promise<void> {
    await this.askOnce("openOrders.cancelAll", { symbol, nonce: freshId() });
  }

  /** What was traded and ordered before in this symbol, and its fees. */
  async readSymbol(symbol: string): Promise<void> {
    if (!this.isLive) {
      return;
    }
    const [trades, orders, fees] = await Promise.all([
      this.ask("myTrades", { symbol, limit: 100 }),
      this.ask("allOrders", { symbol, limit: 100 }),
      this.ask("account.commission", { symbol }),
    ]).catch(() => []);
    for (const row of (trades?.result ?? []) as TradeRow[]) {
      this.addFill(fillOfRow(symbol, row));
    }
    for (const row of (orders?.result ?? []) as OrderRow[]) {
      this.merge(orderOfRow(row));
    }
    const rates = fees?.result as { standardCommission?: { taker: string; maker: string } } | undefined;
    if (rates?.standardCommission) {
      const { taker, maker } = rates.standardCommission;
      this.fees = { taker: parse(taker), maker: parse(maker) };
    }
    change("account");
  }

  /** A signed request by REST, for what the WebSocket API lacks. Rejects if there is no answer. */
  async call(method: string, path: string, parameters: Parameters): Promise<Answer> {
    if (!this.user || !this.isLive) {
      throw new Lost();
    }
    const query = new URLSearchParams(
      Object.entries(parameters).map(([name, value]) => [name, String(value)]),
    );
    if (this.sign) {
      query.set("timestamp", String(Math.round(Date.now() + this.clockMs)));
      query.set("signature", await this.sign(query.toString()));
    }
    const answer = await fetch(`${this.leader}${path}?${query}`, {
      method,
      headers: this.session
        ? { Authorization: `Bearer ${await this.session.token()}` }
        : { "X-MBX-APIKEY": this.user },
      signal: AbortSignal.timeout(5_000),
    });
    const body = await answer.json();
    return answer.ok ? { id: null, result: body } : { id: null, error: body };
  }

  /** The page's node if it leads or knows the way, as a proxy does; else the node that leads. */
  private async leaderAddress(): Promise<string | null> {
    const here = await fetch(`${market.base}/leaderz`, { signal: AbortSignal.timeout(1_000) }).then(
      (answer) => answer.ok,
      () => false,
    );
    const base = here ? market.base : market.leader?.rest;
    this.leader = base ?? "";
    return base ? `${base.replace(/^http/, "ws")}/ws-api/v3` : null;
  }

  private async begin(): Promise<void> {
    try {
      const asked = Date.now();
      const time = await this.ask("time", null);
      this.clockMs = (time.result as { serverTime: number }).serverTime - (asked + Date.now()) / 2;
      // The events come first: none is missing between them and what is read next.
      const stream = await this.subscribe();
      if (stream.error) {
        if (WRONG_KEY.includes(stream.error.code)) {
          const refusal = { code: stream.error.code, text: stream.error.msg };
          this.logOut();
          this.refusal = refusal;
        } else {
          this.link?.restartLater();
        }
        return;
      }
      const [open] = await Promise.all([this.ask("openOrders.status", {}), this.readBalances()]);
      const listed = (open.result as OrderRow[]).map(orderOfRow);
      const names = new Set(listed.map(keyOf));
      for (const [name, order] of this.orders) {
        if (isOpen(order) && !names.has(name)) {
          this.orders.delete(name); // it ended meanwhile; readSymbol brings it back as it is now
        }
      }
      for (const order of listed) {
        this.merge(order);
      }
      this.setLive(true);
      for (const go of this.waiting) {
        go();
      }
      this.waiting.clear();
      if (market.instrument && !market.instrument.isContract) {
        void this.readSymbol(market.instrument.name);
      }
    } catch (error) {
      if (!(error instanceof Lost)) {
        this.link?.restartLater();
      }
    }
  }

  private async subscribe(): Promise<Answer> {
    if (!this.session || !this.link) {
      return this.ask("userDataStream.subscribe.signature", {});
    }
    const logon = await this.link.ask("session.logon", { accessToken: await this.session.token() });
    return logon.error ? logon : this.ask("userDataStream.subscribe", {});
  }

  private async readBalances(): Promise<void> {
    const { result } = await this.ask("account.status", { omitZeroBalances: true });
    const { balances } = result as { balances: { asset: string; free: string; locked: string }[] };
    this.balances = new Map(
      balances.map(({ asset, free, locked }) => [asset, { free: parse(free), locked: parse(locked) }]),
    );
    change("account");
  }

  private async ask(method: string, parameters: Parameters | null): Promise<Answer> {
    if (!this.link || !this.user) {
      throw new Lost();
    }
    if (!parameters || !this.sign) {
      return this.link.ask(method, parameters ?? undefined);
    }
    const timestamp = Math.round(Date.now() + this.clockMs);
    return this.link.ask(method, await signed(this.sign, { ...parameters, apiKey: this.user, timestamp }));
  }

  private askOnce(method: string, parameters: Parameters): Promise<Answer> {
    return this.once(() => this.ask(method, parameters));
  }

  /** Sends the same request, with the same nonce, until there is an answer that says what happened. */
  async once(send: () => Promise<Answer>): Promise<Answer> {
    const began = performance.now();
    let wasSent = false;
    for (;;) {
      const waited = performance.now() - began;
      if (waited > (wasSent ? REPEAT_MS : UNSENT_MS) || !this.link) {
        const msg = wasSent ? "The outcome is unknown." : "Nothing was sent.";
        return { id: null, error: { code: wasSent ? -1007 : -1001, msg } };
      }
      if (!this.isLive) {
        await this.untilLive();
        continue;
      }
      try {
        wasSent = true;
        const answer = await send();
        if (!answer.error || !TRY_AGAIN.includes(answer.error.code)) {
          return answer;
        }
      } catch {
        // the connection broke: the order waits for the next one
      }
      await new Promise((done) => window.setTimeout(done, 50));
    }
  }

  private untilLive(): Promise<void> {
    return new Promise((done) => {
      this.waiting.add(done);
      window.setTimeout(done, 500);
    });
  }

  private receive(event: Event_): void {
    if (event.e === "outboundAccountPosition") {
      for (const { a, f, l } of event.B) {
        this.balances.set(a, { free: parse(f), locked: parse(l) });
      }
      change("account");
    } else if (event.e === "executionReport") {
      this.merge(orderOfReport(event));
      const fill = fillOfReport(event);
      if (fill) {
        this.addFill(fill);
        if (isLater(event)) {
          const { time, side, amount, price } = fill;
          this.note({ time, side, kind: "filled", amount, price, ms: null });
        }
      }
    } else if (event.e === "balanceUpdate") {
      this.readBalances().catch(() => undefined); // a lost connection reads them again
    } else if (event.e === "eventStreamTerminated") {
      this.link?.restart();
    }
  }

  /** Whether another order of its list comes before it: the ids of a list follow each other. */
  isLeg({ symbol, id, list }: Order): boolean {
    return list !== null && this.orders.get(keyOf({ symbol, id: id - 1 }))?.list === list;
  }

  /** Reports may come late or twice: filled amounts only grow, and a later state stays. */
  private merge(order: Order): void {
    const old = this.orders.get(keyOf(order));
    const isLate = old && !isPending(old) && isPending(order);
    if (!old || (isOpen(old) && !isLate && order.filled >= old.filled && order.updated >= old.updated)) {
      this.orders.set(keyOf(order), { ...order, time: old ? old.time : order.time });
      if (!isOpen(order)) {
        forgetOldest(this.orders, (one) => !isOpen(one));
      }
      change("account");
    }
  }

  private addFill(fill: Fill): void {
    // An order that trades with another one of the same account has two fills with one trade id.
    this.fills.set(`${keyOf(fill)} ${fill.order}`, fill);
    forgetOldest(this.fills, () => true);
    change("account");
  }

  note(receipt: Receipt): void {
    this.receipts.unshift(receipt);
    this.receipts.length = Math.min(this.receipts.length, KEPT_RECEIPTS);
    change("account");
  }

  private setLive(isLive: boolean): void {
    this.isLive = isLive;
    this.wasLive ||= isLive;
    change("connection");
    change("account");
  }
}

/** Keeps the memory of a page flat that is open for days. */
function forgetOldest<T extends { time: number }>(rows: Map<string, T>, mayGo: (row: T) => boolean): void {
  if (rows.size <= 2 * KEPT_ROWS) {
    return;
  }
  const old = [...rows].filter(([, row]) => mayGo(row)).sort(([, a], [, b]) => b.time - a.time);
  for (const [name] of old.slice(KEPT_ROWS)) {
    rows.delete(name);
  }
}

interface Position {
  e: "outboundAccountPosition";
  B: { a: string; f: string; l: string }[];
}

type Event_ = Position | Report | { e: "eventStreamTerminated" | "balanceUpdate" };

export const account = new Account();
