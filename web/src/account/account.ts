// The user's spot orders, trades and balances, over the leader's WebSocket API. Each order carries a nonce: after a
// lost connection the page resends the order, and the exchange places it exactly once.
import { markChanged, watch } from "../common/changes.ts";
import { type Decimal, divide, formatExact, min, parse } from "../common/decimal.ts";
import { type LoadState, retryDelayMs } from "../common/resource.ts";
import { createSigner, type Key, type Parameters, randomId, signed } from "../common/sign.ts";
import { type ApiResponse, ConnectionLost, ReconnectingSocket } from "../common/socket.ts";
import { ACCEPT_PARTIAL, market } from "../market/market.ts";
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
import { type Balance, type BalanceChange, SpotBalances } from "./spot_balances.ts";

export interface Receipt {
  /** The instrument's name. */
  symbol: string;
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

export const UNKNOWN_OUTCOME = { code: -1007, msg: "The outcome is unknown." };
const NOT_SENT = { code: -1001, msg: "Nothing was sent." };

const MAX_RECEIPTS = 30;
const MAX_ROWS = 200;
/** The page abandons an unsent order after this time, because the market has moved on. */
const SEND_TIMEOUT_MS = 10_000;
/** The exchange remembers a nonce for 120 s. */
const RETRY_TIMEOUT_MS = 60_000;
/** The request was not executed, or its status is unknown. In both cases a retry is safe. */
const RETRYABLE_CODES = [-1001, -1006, -1007, -1008, -1016];
/** The key is unknown, revoked or restricted to other IP addresses, or its secret is wrong. */
export const INVALID_KEY_CODES = [-1002, -1022, -2014, -2015];
/** A rate limit, the clock or the login stopped this attempt, which says nothing about an earlier attempt. */
const NOT_ADMITTED_CODES = [-1003, -1015, -1021, ...INVALID_KEY_CODES];
/** Retries slow down after this time, which covers a failover, to stay within the rate limits. */
const FAST_RETRIES_MS = 3_000;

class Account {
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
  private readonly spot = new SpotBalances(() => this.request("account.status", { omitZeroBalances: true }));
  /** The latest `loadSymbol`. An earlier one stops when it finds itself replaced. */
  private history: { symbol: string; state: LoadState } | null = null;

  constructor() {
    // No event reports that an asset was renamed, but the market's rules show it.
    let shown = { name: "", assets: "" };
    watch(["market"], () => {
      const { name = "", base, quote } = market.instrument ?? {};
      if (this.user && name === shown.name && `${base}/${quote}` !== shown.assets) {
        this.spot.readSoon();
      }
      shown = { name, assets: `${base}/${quote}` };
    });
  }

  get balances(): Map<string, Balance> {
    return this.spot.byAsset;
  }

  /** The state of the selected spot market's trade history, order history and fee rates. */
  get historyState(): LoadState {
    if (!this.history || this.history.symbol !== market.instrument?.name) {
      return "loading";
    }
    return this.history.state === "ready" && !this.isLive ? "stale" : this.history.state;
  }

  /** The exchange's time, in milliseconds. */
  now(): number {
    return Math.round(Date.now() + this.clockOffsetMs);
  }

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
    // The Back button can revive a page whose login another page has since refreshed or ended.
    window.addEventListener("pageshow", (event) => event.persisted && location.reload());
    const stored = sessionStorage.getItem("key");
    if (stored) {
      return this.logIn(JSON.parse(stored) as Key);
    }
    const session = await Session.resume();
    if (session && !this.user) {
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
    this.history = null;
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
    if (!response) {
      return { rejection: { code: UNKNOWN_OUTCOME.code, text: UNKNOWN_OUTCOME.msg } };
    }
    const ms = performance.now() - startedAt;
    const symbol = String(parameters.symbol);
    const first = (name: string, listName: string) => String(parameters[name] ?? parameters[listName] ?? "0");
    const side = first("side", "workingSide") as Side;
    if (response.error) {
      const reason = { code: response.error.code, text: response.error.msg };
      const amount = parse(first("quantity", "workingQuantity"));
      const price = parse(first("price", "workingPrice"));
      this.addReceipt({ symbol, time: Date.now(), side, kind: "rejected", amount, price, ms, reason });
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
      this.addReceipt({ symbol, time: order.time, side, kind: "filled", amount: order.filled, price, ms });
    }
    if (isOpen(order)) {
      const amount = order.amount - order.filled;
      this.addReceipt({ symbol, time: order.time, side, kind: "placed", amount, price: order.price, ms });
    } else if (order.filled === 0n) {
      this.addReceipt({
        symbol,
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
    if (!response) {
      return;
    }
    const { symbol, side, price } = order;
    const result = {
      symbol,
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
    if (!response) {
      return;
    }
    const receipt = { symbol, time: Date.now(), side, amount, price, ms: performance.now() - startedAt };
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

  /** Loads the trade history, order history and fee rates of a symbol, and retries until it succeeds. */
  async loadSymbol(symbol: string): Promise<void> {
    const state = this.history?.symbol === symbol ? this.history.state : "loading";
    const history = { symbol, state };
    this.history = history;
    // A reconnect calls this method again.
    for (let failures = 1; this.history === history && this.isLive; failures++) {
      const [trades, orders, fees] = await Promise.all([
        this.request("myTrades", { symbol, limit: 100 }),
        this.request("allOrders", { symbol, limit: 100 }),
        this.request("account.commission", { symbol }),
      ]).catch(() => []);
      if (this.history !== history) {
        return;
      }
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
      if (trades?.result && orders?.result && rates) {
        history.state = "ready";
        return;
      }
      history.state = state === "ready" || state === "stale" ? "stale" : "failed";
      await new Promise((done) => window.setTimeout(done, retryDelayMs(failures)));
    }
  }

  /** Sends a signed REST request, for endpoints that the WebSocket API lacks. Throws if no response arrives. */
  async call(method: string, path: string, parameters: Parameters, token?: string): Promise<ApiResponse> {
    const response = await this.fetch(method, path, parameters, token);
    const body = await response.json();
    if (!response.ok && typeof body.code !== "number") {
      throw new ConnectionLost(); // a proxy responded, so the outcome is unknown
    }
    return response.ok ? { id: null, result: body } : { id: null, error: body };
  }

  /** Like `call`, but returns the HTTP response. `token` replaces the session's access token. */
  async fetch(method: string, path: string, parameters: Parameters, token?: string): Promise<Response> {
    if (!this.user || !this.isLive) {
      throw new ConnectionLost();
    }
    const query = new URLSearchParams(
      Object.entries(parameters).map(([name, value]) => [name, String(value)]),
    );
    if (this.sign) {
      query.set("timestamp", String(this.now()));
      query.set("signature", await this.sign(query.toString()));
    }
    return fetch(`${this.leader}${path}?${query}`, {
      method,
      headers: {
        ...ACCEPT_PARTIAL,
        ...(this.session
          ? { Authorization: `Bearer ${token ?? (await this.session.token())}` }
          : { "X-MBX-APIKEY": this.user }),
      },
      signal: AbortSignal.timeout(5_000),
    });
  }

  /** Returns the page's node if it is the leader or a proxy that routes to it; otherwise the leader. */
  private async leaderAddress(): Promise<string | null> {
    const isLeader = await fetch(`${market.base}/leaderz`, { signal: AbortSignal.timeout(1_000) }).then(
      (response) => response.ok,
      () => false,
    );
    const base = isLeader ? market.base : market.leader?.rest;
    this.leader = base ?? "";
    return base ? `${base.replace(/^http/, "ws")}/ws-api/v3?partial=true` : null;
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
      const [open] = await Promise.all([this.request("openOrders.status", {}), this.spot.read()]);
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

  private async request(method: string, parameters: Parameters | null): Promise<ApiResponse> {
    if (!this.socket || !this.user) {
      throw new ConnectionLost();
    }
    if (!parameters || !this.sign) {
      return this.socket.request(method, parameters ?? undefined);
    }
    const timestamp = this.now();
    return this.socket.request(
      method,
      await signed(this.sign, { ...parameters, apiKey: this.user, timestamp }),
    );
  }

  /** Returns null if the user has logged out meanwhile. */
  private async requestWithRetry(method: string, parameters: Parameters): Promise<ApiResponse | null> {
    const { socket } = this;
    const response = await this.withRetry(() => this.request(method, parameters));
    return socket === this.socket ? response : null;
  }

  /** Resends the same request, with the same nonce, until a response gives a definite result. */
  async withRetry(send: () => Promise<ApiResponse>): Promise<ApiResponse> {
    const { socket } = this; // each login has its own
    const started = { steady: performance.now(), wall: Date.now() };
    let wasSent = false;
    for (;;) {
      // The steady clock may stop while the computer sleeps, but the nonce still expires.
      const waited = Math.max(performance.now() - started.steady, Date.now() - started.wall);
      if (waited > (wasSent ? RETRY_TIMEOUT_MS : SEND_TIMEOUT_MS) || !socket || socket !== this.socket) {
        return { id: null, error: wasSent ? UNKNOWN_OUTCOME : NOT_SENT };
      }
      if (!this.isLive) {
        await this.untilLive();
        continue;
      }
      try {
        const isRepeat = wasSent;
        wasSent = true;
        const response = await send();
        if (isRepeat && response.error && NOT_ADMITTED_CODES.includes(response.error.code)) {
          return { id: null, error: UNKNOWN_OUTCOME };
        }
        if (!response.error || !RETRYABLE_CODES.includes(response.error.code)) {
          return response;
        }
      } catch {
        // the connection dropped: retry on the next one
      }
      await new Promise((done) => window.setTimeout(done, waited < FAST_RETRIES_MS ? 50 : 500));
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
      this.spot.update(event.B);
    } else if (event.e === "executionReport") {
      this.merge(orderFromReport(event));
      const fill = fillFromReport(event);
      if (fill) {
        this.addFill(fill);
        if (isDeferredFill(event)) {
          const { symbol, time, side, amount, price } = fill;
          this.addReceipt({ symbol, time, side, kind: "filled", amount, price, ms: null });
        }
      }
    } else if (event.e === "balanceUpdate") {
      this.spot.readSoon();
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
  B: BalanceChange[];
}

type UserEvent = AccountPositionEvent | Report | { e: "eventStreamTerminated" | "balanceUpdate" };

export const account = new Account();
