// The user's spot orders, trades and balances, over the leader's WebSocket API. Each order carries a nonce: after a
// lost connection the page resends the order, and the exchange places it exactly once.
import { markChanged } from "../common/changes.ts";
import { type Decimal, divide, formatExact, min, parse } from "../common/decimal.ts";
import { createSigner, type Key, type Parameters, randomId, signed } from "../common/sign.ts";
import { type ApiResponse, ConnectionLost, ReconnectingSocket } from "../common/socket.ts";
import { market } from "../market/market.ts";
import {
  type Amendment,
  type Fill,
  fillFromReport,
  fillFromRow,
  isDeferredFill,
  isOpen,
  isPending,
  type Order,
  type OrderRow,
  orderFromReport,
  orderFromRow,
  placeMethod,
  type Report,
  rowKey,
  type Side,
  type TradeRow,
} from "./order.ts";
import { type Rejection, Session } from "./session.ts";

export interface Balance {
  free: Decimal;
  locked: Decimal;
}

export interface Receipt {
  time: number;
  side: Side;
  kind: "placed" | "filled" | "cancelled" | "rejected";
  amount: Decimal;
  price: Decimal;
  /** Time from the request to the response, which means the order is durable. Null: this page sent no request. */
  ms: number | null;
  reason?: Rejection;
}

export type Outcome = { order: Order } | { rejection: Rejection };

const MAX_RECEIPTS = 30;
const MAX_ROWS = 200;
/** The page abandons an unsent order after this time, because the market has moved on. */
const SEND_TIMEOUT_MS = 10_000;
/** The exchange remembers a nonce for 120 s. */
const RETRY_TIMEOUT_MS = 60_000;
/** The request was not executed, or its status is unknown. In both cases a retry is safe. */
const RETRYABLE_CODES = [-1001, -1006, -1007, -1008, -1016];
/** The key is unknown, revoked or restricted to other IP addresses, or its secret is wrong. */
const INVALID_KEY_CODES = [-1002, -1022, -2014, -2015];

class Account {
  balances = new Map<string, Balance>();
  orders = new Map<string, Order>();
  fills = new Map<string, Fill>();
  receipts: Receipt[] = [];
  /** Fee rates, as fractions of 1. */
  fees: { taker: Decimal; maker: Decimal } = { taker: 0n, maker: 0n };
  /** The API key or username that is logged in. */
  user: string | null = null;
  /** Orders and balances are up to date. */
  isLive = false;
  /** `isLive` has been true at least once since the login. */
  wasLive = false;
  /** Why the exchange rejected the key. */
  rejection: Rejection | null = null;
  /** Whether the login survives a reload of this tab. */
  persistsLogin = true;

  /** Set after a password login. Otherwise an API key signs each request. */
  session: Session | null = null;

  private socket: ReconnectingSocket | null = null;
  private sign: ((text: string) => Promise<string>) | null = null;
  private leader = ""; // the leader's base URL
  private clockOffsetMs = 0; // the exchange's clock minus this computer's
  private waiters = new Set<() => void>();

  async logIn(key: Key): Promise<void> {
    this.logOut();
    this.sign = await createSigner(key);
    if (this.persistsLogin) {
      sessionStorage.setItem("key", JSON.stringify(key));
    }
    this.connect(key.apiKey);
  }

  logInAs(session: Session): void {
    this.logOut();
    this.session = session;
    session.onToken = (accessToken) =>
      void this.socket?.request("session.logon", { accessToken }).catch(() => undefined);
    this.connect(session.name);
  }

  /** Restores this tab's login, which survives a reload but not closing the tab. */
  async restoreLogin(): Promise<void> {
    const stored = sessionStorage.getItem("key");
    if (stored) {
      return this.logIn(JSON.parse(stored) as Key);
    }
    const session = await Session.resume();
    if (session) {
      this.logInAs(session);
    }
  }

  logOut(): void {
    this.socket?.close();
    this.socket = null;
    this.sign = null;
    this.session?.close();
    this.session = null;
    this.user = null;
    this.rejection = null;
    if (this.persistsLogin) {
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
    market.onLeader = () => this.socket?.isOpen || this.socket?.restart();
    this.socket = new ReconnectingSocket("time", {
      address: () => this.leaderAddress(),
      opened: () => void this.synchronise(),
      closed: () => this.setLive(false),
      message: (data) => this.receive((data.event ?? {}) as UserEvent),
    });
    markChanged("account");
  }

  /** Places an order or an order list exactly once, however often the connection drops. */
  async place(parameters: Parameters, ids: { order: string; nonce: string }): Promise<Outcome> {
    const startedAt = performance.now();
    const method = placeMethod(parameters);
    const isList = method !== "order.place";
    const response = await this.requestWithRetry(method, {
      ...parameters,
      [isList ? "listClientOrderId" : "newClientOrderId"]: ids.order,
      newOrderRespType: "RESULT", // for some order types, the default response omits the order's status
      nonce: ids.nonce,
    });
    const ms = performance.now() - startedAt;
    const first = (name: string, listName: string) => String(parameters[name] ?? parameters[listName] ?? "0");
    const side = first("side", "workingSide") as Side;
    if (response.error) {
      const reason = { code: response.error.code, text: response.error.msg };
      const amount = parse(first("quantity", "workingQuantity"));
      const price = parse(first("price", "workingPrice"));
      this.addReceipt({ time: Date.now(), side, kind: "rejected", amount, price, ms, reason });
      return { rejection: reason };
    }
    const rows = isList
      ? (response.result as { orderReports: OrderRow[] }).orderReports
      : [response.result as OrderRow];
    const placed = rows.map(orderFromRow);
    for (const order of placed) {
      this.merge(order);
    }
    const order = placed[0] as Order;
    if (order.filled > 0n) {
      const price = divide(order.value, order.filled);
      this.addReceipt({ time: order.time, side, kind: "filled", amount: order.filled, price, ms });
    }
    if (isOpen(order)) {
      const amount = order.amount - order.filled;
      this.addReceipt({ time: order.time, side, kind: "placed", amount, price: order.price, ms });
    } else if (order.filled === 0n) {
      this.addReceipt({
        time: order.time,
        side,
        kind: "cancelled",
        amount: order.amount,
        price: order.price,
        ms,
      });
    }
    return { order };
  }

  async cancel(order: Order): Promise<void> {
    const startedAt = performance.now();
    const response = await this.requestWithRetry("order.cancel", {
      symbol: order.symbol,
      orderId: order.id,
      nonce: randomId(),
    });
    const { side, price } = order;
    const result = {
      time: Date.now(),
      side,
      price,
      amount: order.amount - order.filled,
      ms: performance.now() - startedAt,
    };
    if (response.error) {
      const reason = { code: response.error.code, text: response.error.msg };
      this.addReceipt({ ...result, kind: "rejected", reason });
    } else {
      this.merge(orderFromRow(response.result as OrderRow));
      this.addReceipt({ ...result, kind: "cancelled" });
    }
  }

  /** Amends an open order. The order keeps its queue priority if the only change is a smaller amount. */
  async amend(order: Order, amendment: Amendment): Promise<void> {
    const { symbol, side, type, timeInForce, displayQty } = order;
    const { price, trigger } = amendment;
    const isReduction = !order.isWaiting && price === order.price && amendment.amount < order.amount;
    const amount = amendment.amount - order.filled;
    const hasLimit = type === "LIMIT" || type.endsWith("_LIMIT");
    const startedAt = performance.now();
    const response = await (isReduction
      ? this.requestWithRetry("order.amend.keepPriority", {
          symbol,
          orderId: order.id,
          newQty: formatExact(amendment.amount),
          nonce: randomId(),
        })
      : this.requestWithRetry("order.cancelReplace", {
          symbol,
          side,
          type,
          quantity: formatExact(amount),
          ...(order.price > 0n ? { price: formatExact(price) } : {}),
          ...(hasLimit ? { timeInForce } : {}),
          ...(order.trigger > 0n ? { stopPrice: formatExact(trigger) } : {}),
          ...(order.trail > 0 ? { trailingDelta: String(order.trail) } : {}),
          ...(displayQty > 0n ? { icebergQty: formatExact(min(displayQty, amount)) } : {}),
          cancelReplaceMode: "STOP_ON_FAILURE",
          cancelOrderId: order.id,
          newOrderRespType: "RESULT",
          nonce: randomId(),
        }));
    const receipt = { time: Date.now(), side, amount, price, ms: performance.now() - startedAt };
    if (response.error) {
      const reason = { code: response.error.code, text: response.error.msg };
      this.addReceipt({ ...receipt, kind: "rejected", reason });
      return;
    }
    if (!isReduction) {
      const done = response.result as { cancelResponse: OrderRow; newOrderResponse: OrderRow };
      this.merge(orderFromRow(done.cancelResponse));
      this.merge(orderFromRow(done.newOrderResponse));
    }
    this.addReceipt({ ...receipt, kind: "placed" });
  }

  async cancelAll(symbol: string): Promise<void> {
    await this.requestWithRetry("openOrders.cancelAll", { symbol, nonce: randomId() });
  }

  /** Loads the trade history, order history and fee rates of a symbol. */
  async loadSymbol(symbol: string): Promise<void> {
    if (!this.isLive) {
      return;
    }
    const [trades, orders, fees] = await Promise.all([
      this.request("myTrades", { symbol, limit: 100 }),
      this.request("allOrders", { symbol, limit: 100 }),
      this.request("account.commission", { symbol }),
    ]).catch(() => []);
    for (const row of (trades?.result ?? []) as TradeRow[]) {
      this.addFill(fillFromRow(symbol, row));
    }
    for (const row of (orders?.result ?? []) as OrderRow[]) {
      this.merge(orderFromRow(row));
    }
    const rates = fees?.result as { standardCommission?: { taker: string; maker: string } } | undefined;
    if (rates?.standardCommission) {
      const { taker, maker } = rates.standardCommission;
      this.fees = { taker: parse(taker), maker: parse(maker) };
    }
    markChanged("account");
  }

  /** Sends a signed REST request, for endpoints that the WebSocket API lacks. Throws if no response arrives. */
  async call(method: string, path: string, parameters: Parameters): Promise<ApiResponse> {
    if (!this.user || !this.isLive) {
      throw new ConnectionLost();
    }
    const query = new URLSearchParams(
      Object.entries(parameters).map(([name, value]) => [name, String(value)]),
    );
    if (this.sign) {
      query.set("timestamp", String(Math.round(Date.now() + this.clockOffsetMs)));
      query.set("signature", await this.sign(query.toString()));
    }
    const response = await fetch(`${this.leader}${path}?${query}`, {
      method,
      headers: this.session
        ? { Authorization: `Bearer ${await this.session.token()}` }
        : { "X-MBX-APIKEY": this.user },
      signal: AbortSignal.timeout(5_000),
    });
    const body = await response.json();
    return response.ok ? { id: null, result: body } : { id: null, error: body };
  }

  /** Returns the page's node if it is the leader or a proxy that routes to it; otherwise the leader. */
  private async leaderAddress(): Promise<string | null> {
    const isLeader = await fetch(`${market.base}/leaderz`, { signal: AbortSignal.timeout(1_000) }).then(
      (response) => response.ok,
      () => false,
    );
    const base = isLeader ? market.base : market.leader?.rest;
    this.leader = base ?? "";
    return base ? `${base.replace(/^http/, "ws")}/ws-api/v3` : null;
  }

  private async synchronise(): Promise<void> {
    try {
      const sentAt = Date.now();
      const time = await this.request("time", null);
      this.clockOffsetMs = (time.result as { serverTime: number }).serverTime - (sentAt + Date.now()) / 2;
      // Subscribe before reading the state, so that no event is missed in between.
      const stream = await this.subscribe();
      if (stream.error) {
        if (INVALID_KEY_CODES.includes(stream.error.code)) {
          const rejection = { code: stream.error.code, text: stream.error.msg };
          this.logOut();
          this.rejection = rejection;
        } else {
          this.socket?.restartLater();
        }
        return;
      }
      const [open] = await Promise.all([this.request("openOrders.status", {}), this.readBalances()]);
      const listed = (open.result as OrderRow[]).map(orderFromRow);
      const openKeys = new Set(listed.map(rowKey));
      for (const [name, order] of this.orders) {
        if (isOpen(order) && !openKeys.has(name)) {
          this.orders.delete(name); // closed while disconnected; loadSymbol fetches its final state
        }
      }
      for (const order of listed) {
        this.merge(order);
      }
      this.setLive(true);
      for (const wake of this.waiters) {
        wake();
      }
      this.waiters.clear();
      if (market.instrument && !market.instrument.isContract) {
        void this.loadSymbol(market.instrument.name);
      }
    } catch (error) {
      if (!(error instanceof ConnectionLost)) {
        this.socket?.restartLater();
      }
    }
  }

  private async subscribe(): Promise<ApiResponse> {
    if (!this.session || !this.socket) {
      return this.request("userDataStream.subscribe.signature", {});
    }
    const logon = await this.socket.request("session.logon", { accessToken: await this.session.token() });
    return logon.error ? logon : this.request("userDataStream.subscribe", {});
  }

  private async readBalances(): Promise<void> {
    const { result } = await this.request("account.status", { omitZeroBalances: true });
    const { balances } = result as { balances: { asset: string; free: string; locked: string }[] };
    this.balances = new Map(
      balances.map(({ asset, free, locked }) => [asset, { free: parse(free), locked: parse(locked) }]),
    );
    markChanged("account");
  }

  private async request(method: string, parameters: Parameters | null): Promise<ApiResponse> {
    if (!this.socket || !this.user) {
      throw new ConnectionLost();
    }
    if (!parameters || !this.sign) {
      return this.socket.request(method, parameters ?? undefined);
    }
    const timestamp = Math.round(Date.now() + this.clockOffsetMs);
    return this.socket.request(
      method,
      await signed(this.sign, { ...parameters, apiKey: this.user, timestamp }),
    );
  }

  private requestWithRetry(method: string, parameters: Parameters): Promise<ApiResponse> {
    return this.withRetry(() => this.request(method, parameters));
  }

  /** Resends the same request, with the same nonce, until a response gives a definite result. */
  async withRetry(send: () => Promise<ApiResponse>): Promise<ApiResponse> {
    const startedAt = performance.now();
    let wasSent = false;
    for (;;) {
      const waited = performance.now() - startedAt;
      if (waited > (wasSent ? RETRY_TIMEOUT_MS : SEND_TIMEOUT_MS) || !this.socket) {
        const msg = wasSent ? "The outcome is unknown." : "Nothing was sent.";
        return { id: null, error: { code: wasSent ? -1007 : -1001, msg } };
      }
      if (!this.isLive) {
        await this.untilLive();
        continue;
      }
      try {
        wasSent = true;
        const response = await send();
        if (!response.error || !RETRYABLE_CODES.includes(response.error.code)) {
          return response;
        }
      } catch {
        // the connection dropped: retry on the next one
      }
      await new Promise((done) => window.setTimeout(done, 50));
    }
  }

  private untilLive(): Promise<void> {
    return new Promise((done) => {
      this.waiters.add(done);
      window.setTimeout(done, 500);
    });
  }

  private receive(event: UserEvent): void {
    if (event.e === "outboundAccountPosition") {
      for (const { a, f, l } of event.B) {
        this.balances.set(a, { free: parse(f), locked: parse(l) });
      }
      markChanged("account");
    } else if (event.e === "executionReport") {
      this.merge(orderFromReport(event));
      const fill = fillFromReport(event);
      if (fill) {
        this.addFill(fill);
        if (isDeferredFill(event)) {
          const { time, side, amount, price } = fill;
          this.addReceipt({ time, side, kind: "filled", amount, price, ms: null });
        }
      }
    } else if (event.e === "balanceUpdate") {
      this.readBalances().catch(() => undefined); // a reconnect reads the balances again
    } else if (event.e === "eventStreamTerminated") {
      this.socket?.restart();
    }
  }

  /** Whether the order follows another one in its order list. The orders of a list have consecutive IDs. */
  isLeg({ symbol, id, list }: Order): boolean {
    return list !== null && this.orders.get(rowKey({ symbol, id: id - 1 }))?.list === list;
  }

  /** Reports may arrive late or twice, so the filled amount only grows and a newer state wins. */
  private merge(order: Order): void {
    const old = this.orders.get(rowKey(order));
    const isStale = old && !isPending(old) && isPending(order);
    if (!old || (isOpen(old) && !isStale && order.filled >= old.filled && order.updated >= old.updated)) {
      this.orders.set(rowKey(order), { ...order, time: old ? old.time : order.time });
      if (!isOpen(order)) {
        evictOldest(this.orders, (row) => !isOpen(row));
      }
      markChanged("account");
    }
  }

  private addFill(fill: Fill): void {
    // A self-trade gives the account two fills with the same trade ID.
    this.fills.set(`${rowKey(fill)} ${fill.order}`, fill);
    evictOldest(this.fills, () => true);
    markChanged("account");
  }

  addReceipt(receipt: Receipt): void {
    this.receipts.unshift(receipt);
    this.receipts.length = Math.min(this.receipts.length, MAX_RECEIPTS);
    markChanged("account");
  }

  private setLive(isLive: boolean): void {
    this.isLive = isLive;
    this.wasLive ||= isLive;
    markChanged("connection");
    markChanged("account");
  }
}

/** Bounds the memory of a page that stays open for days. */
function evictOldest<T extends { time: number }>(
  rows: Map<string, T>,
  isEvictable: (row: T) => boolean,
): void {
  if (rows.size <= 2 * MAX_ROWS) {
    return;
  }
  const old = [...rows].filter(([, row]) => isEvictable(row)).sort(([, a], [, b]) => b.time - a.time);
  for (const [name] of old.slice(MAX_ROWS)) {
    rows.delete(name);
  }
}

interface AccountPositionEvent {
  e: "outboundAccountPosition";
  B: { a: string; f: string; l: string }[];
}

type UserEvent = AccountPositionEvent | Report | { e: "eventStreamTerminated" | "balanceUpdate" };

export const account = new Account();
