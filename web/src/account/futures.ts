// The user's futures positions, orders and wallet. PnL and margin change with the mark price, so the page polls them
// once a second and after each action. Each action carries a nonce and runs exactly once.

import { markChanged } from "../common/changes.ts";
import { type Decimal, formatExact, multiply, ONE, parse } from "../common/decimal.ts";
import { type Parameters, randomId } from "../common/sign.ts";
import type { ApiResponse } from "../common/socket.ts";
import type { Instrument } from "../market/instrument.ts";
import { market } from "../market/market.ts";
import { account, type Receipt } from "./account.ts";
import { abs, type Position, type Tier } from "./margin.ts";
import type { Side } from "./order.ts";
import type { Rejection } from "./session.ts";

export interface PositionRisk extends Position {
  symbol: string;
  /** BOTH; in hedge mode LONG or SHORT. */
  side: string;
  mark: Decimal;
  unrealisedPnl: Decimal;
  liquidation: Decimal;
  initial: Decimal;
  maintenance: Decimal;
}

export interface FuturesOrder {
  symbol: string;
  /** The request parameter that identifies the order. */
  id: { orderId: number } | { algoId: number };
  side: Side;
  type: string;
  price: Decimal;
  trigger: Decimal;
  amount: Decimal;
  time: number;
}

type Row = Record<string, string>;

const POLL_MS = 1_000;
/** The futures type of each conditional spot order type. */
const ALGO_TYPES: Record<string, string> = {
  STOP_LOSS: "STOP_MARKET",
  STOP_LOSS_LIMIT: "STOP",
  TAKE_PROFIT: "TAKE_PROFIT_MARKET",
  TAKE_PROFIT_LIMIT: "TAKE_PROFIT",
};

const number = (text: string | number | undefined): Decimal => parse(String(text ?? "0"));

class Futures {
  /** Every contract has an entry, even if the position is flat. */
  positions: PositionRisk[] = [];
  orders: FuturesOrder[] = [];
  wallet = { total: 0n, cross: 0n, free: 0n };
  tiers: Tier[] = [];
  fees = { taker: 0n, maker: 0n };

  /** The contract that `tiers` and `fees` belong to. */
  private specSymbol = "";
  /** Numbers the polls, because responses may arrive out of order. */
  private reads = 0;
  private appliedRead = 0;

  start(): void {
    window.setInterval(() => document.hidden || void this.read(), POLL_MS);
  }

  findPosition({ symbol }: Instrument): PositionRisk | undefined {
    return this.positions.find((position) => position.symbol === symbol);
  }

  /** The cross wallet balance plus the unrealised PnL of other cross positions, less their maintenance margin. */
  crossCollateral({ symbol }: Instrument): Decimal {
    const others = this.positions.filter(
      (position) => position.symbol !== symbol && position.margin === null,
    );
    return others.reduce(
      (sum, position) => sum + position.unrealisedPnl - position.maintenance,
      this.wallet.cross,
    );
  }

  /** The max order amount at this price: the position that it closes, plus what the available balance can open. */
  maxAmount(instrument: Instrument, side: Side, price: Decimal): Decimal {
    const { amount = 0n, leverage = 1n } = this.findPosition(instrument) ?? {};
    const closable = amount < 0n === (side === "BUY") ? abs(amount) : 0n;
    const costPerUnit = price / leverage + multiply(price, this.fees.taker);
    return closable + (costPerUnit > 0n ? (this.wallet.free * ONE) / costPerUnit : 0n);
  }

  /** `spot`: the parameters that the same order would have on a spot market. */
  async place(
    spot: Parameters,
    ids: { order: string; nonce: string },
  ): Promise<{ rejection: Rejection } | { isPlaced: true }> {
    const { stopPrice, ...order } = spot;
    const type = ALGO_TYPES[String(spot.type)];
    const parameters = type
      ? { ...order, type, algoType: "CONDITIONAL", triggerPrice: String(stopPrice), clientAlgoId: ids.order }
      : {
          ...order,
          newClientOrderId: ids.order,
          ...(spot.type === "LIMIT_MAKER" && { type: "LIMIT", timeInForce: "GTX" }),
        };
    const { error } = await this.send(
      "POST",
      `/fapi/v1/${type ? "algoOrder" : "order"}`,
      { ...parameters, nonce: ids.nonce },
      (row) => {
        const filled = number(row.executedQty);
        return filled > 0n
          ? { kind: "filled", amount: filled, price: number(row.avgPrice) }
          : {
              kind: row.status === "EXPIRED" ? "cancelled" : "placed",
              amount: number(row.origQty ?? row.quantity),
              price: number(row.price),
            };
      },
    );
    return error ? { rejection: { code: error.code, text: error.msg } } : { isPlaced: true };
  }

  async close({ symbol, side, amount }: PositionRisk): Promise<void> {
    const order = {
      symbol,
      side: amount > 0n ? "SELL" : "BUY",
      type: "MARKET",
      quantity: formatExact(abs(amount)),
    };
    const closing = side === "BOTH" ? { reduceOnly: true } : { positionSide: side };
    await this.place({ ...order, ...closing }, { order: randomId(), nonce: randomId() });
  }

  async cancel({ symbol, id, amount, price }: FuturesOrder): Promise<void> {
    const path = `/fapi/v1/${"algoId" in id ? "algoOrder" : "order"}`;
    await this.send("DELETE", path, { symbol, ...id }, () => ({ kind: "cancelled", amount, price }));
  }

  async setLeverage({ symbol }: Instrument, leverage: string): Promise<void> {
    await this.send("POST", "/fapi/v1/leverage", { symbol, leverage });
  }

  async setMarginType({ symbol }: Instrument, marginType: string): Promise<void> {
    await this.send("POST", "/fapi/v1/marginType", { symbol, marginType });
  }

  /** Transfers from the spot balance to the futures wallet. A negative amount transfers back. */
  async transfer({ quote }: Instrument, amount: Decimal): Promise<void> {
    const parameters = { asset: quote, amount: formatExact(abs(amount)), type: amount > 0n ? 1 : 2 };
    await this.send("POST", "/sapi/v1/futures/transfer", parameters);
  }

  /** Sends a request, then polls. A rejection always gets a receipt. */
  private async send(
    method: string,
    path: string,
    parameters: Parameters,
    toReceipt?: (row: Row) => Pick<Receipt, "kind" | "amount" | "price">,
  ): Promise<ApiResponse> {
    const startedAt = performance.now();
    const request = { nonce: randomId(), ...parameters };
    const response = await account.withRetry(() => account.call(method, path, request));
    const common = {
      time: Date.now(),
      side: (parameters.side ?? "BUY") as Side,
      ms: performance.now() - startedAt,
    };
    if (response.error) {
      const reason = { code: response.error.code, text: response.error.msg };
      account.addReceipt({ ...common, kind: "rejected", amount: 0n, price: 0n, reason });
    } else if (toReceipt) {
      account.addReceipt({ ...common, ...toReceipt(response.result as Row) });
    }
    await this.read();
    return response;
  }

  private async read(): Promise<void> {
    const { instrument } = market;
    if (!account.user && this.positions.length > 0) {
      Object.assign(this, new Futures(), { reads: this.reads, appliedRead: this.reads });
      markChanged("account");
    }
    if (!instrument?.isContract || !account.isLive) {
      return;
    }
    const read = ++this.reads;
    try {
      const [positions, wallets, regular, conditional] = await Promise.all([
        getRows("/fapi/v2/positionRisk"),
        getRows("/fapi/v3/balance"),
        getRows("/fapi/v1/openOrders"),
        getRows("/fapi/v1/openAlgoOrders"),
        this.readSpec(instrument),
      ]);
      if (read > this.appliedRead) {
        this.appliedRead = read;
        const [wallet = {}] = wallets;
        this.positions = positions.map(toPosition);
        this.orders = [...regular, ...conditional].map(toOrder).sort((a, b) => b.time - a.time);
        this.wallet = {
          total: number(wallet.balance),
          cross: number(wallet.crossWalletBalance),
          free: number(wallet.availableBalance),
        };
        markChanged("account");
      }
    } catch {
      // the next poll retries
    }
  }

  private async readSpec({ symbol }: Instrument): Promise<void> {
    if (this.specSymbol === symbol) {
      return;
    }
    const [[spec], fees] = await Promise.all([
      getRows<{ brackets: Record<string, number>[] }[]>("/fapi/v1/leverageBracket", { symbol }),
      getRows<Row>("/fapi/v1/commissionRate", { symbol }),
    ]);
    // The Binance API sends these values as JSON numbers, not strings.
    const exact = (value = 0) => parse(value.toFixed(8));
    this.tiers = (spec?.brackets ?? []).map((tier) => ({
      floor: exact(tier.notionalFloor),
      rate: exact(tier.maintMarginRatio),
      deduction: exact(tier.cum),
      leverage: tier.initialLeverage ?? 1,
    }));
    this.fees = { taker: number(fees.takerCommissionRate), maker: number(fees.makerCommissionRate) };
    this.specSymbol = symbol;
  }
}

async function getRows<T = Row[]>(path: string, parameters: Parameters = {}): Promise<T> {
  const { result, error } = await account.call("GET", path, parameters);
  if (error) {
    throw new Error(error.msg);
  }
  return result as T;
}

function toPosition(row: Row): PositionRisk {
  return {
    symbol: String(row.symbol),
    side: String(row.positionSide),
    amount: number(row.positionAmt),
    entryPrice: number(row.entryPrice),
    margin: row.marginType === "isolated" ? number(row.isolatedWallet) : null,
    leverage: BigInt(row.leverage ?? 1),
    mark: number(row.markPrice),
    unrealisedPnl: number(row.unRealizedProfit),
    liquidation: number(row.liquidationPrice),
    initial: number(row.positionInitialMargin),
    maintenance: number(row.maintMargin),
  };
}

function toOrder(row: Row): FuturesOrder {
  return {
    symbol: String(row.symbol),
    id: row.algoId ? { algoId: Number(row.algoId) } : { orderId: Number(row.orderId) },
    side: row.side as Side,
    type: Object.keys(ALGO_TYPES).find((name) => ALGO_TYPES[name] === row.orderType) ?? String(row.type),
    price: number(row.price),
    trigger: number(row.triggerPrice),
    amount: number(row.origQty ?? row.quantity) - number(row.executedQty),
    time: Number(row.time ?? row.createTime),
  };
}

export const futures = new Futures();
