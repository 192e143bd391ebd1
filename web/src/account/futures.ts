// The user's positions, orders and wallet in perpetual contracts. Profit and margin change with each mark, so they
// are read once a second, and after each act. Each act carries a nonce, and is done once.

import { change } from "../common/changes.ts";
import { type Decimal, multiply, ONE, parse, write } from "../common/decimal.ts";
import { freshId, type Parameters } from "../common/sign.ts";
import type { Answer } from "../common/socket.ts";
import type { Instrument } from "../market/instrument.ts";
import { market } from "../market/market.ts";
import { account, type Receipt } from "./account.ts";
import { type Position, size, type Tier } from "./margin.ts";
import type { Side } from "./order.ts";
import type { Refusal } from "./session.ts";

export interface Holding extends Position {
  symbol: string;
  /** BOTH; in hedge mode LONG or SHORT. */
  side: string;
  mark: Decimal;
  profit: Decimal;
  liquidation: Decimal;
  initial: Decimal;
  maintenance: Decimal;
}

export interface ContractOrder {
  symbol: string;
  /** The parameter that names it. */
  id: { orderId: number } | { algoId: number };
  side: Side;
  type: string;
  price: Decimal;
  trigger: Decimal;
  amount: Decimal;
  time: number;
}

type Row = Record<string, string>;

const READ_MS = 1_000;
/** By the names of spot. */
const TRIGGERED: Record<string, string> = {
  STOP_LOSS: "STOP_MARKET",
  STOP_LOSS_LIMIT: "STOP",
  TAKE_PROFIT: "TAKE_PROFIT_MARKET",
  TAKE_PROFIT_LIMIT: "TAKE_PROFIT",
};

const number = (text: string | number | undefined): Decimal => parse(String(text ?? "0"));

class Contracts {
  /** Each contract has one, also if nothing is held. */
  holdings: Holding[] = [];
  orders: ContractOrder[] = [];
  wallet = { total: 0n, shared: 0n, free: 0n };
  tiers: Tier[] = [];
  fees = { taker: 0n, maker: 0n };

  /** The contract of `tiers` and `fees`. */
  private termsOf = "";
  /** Answers may overtake each other. */
  private reads = 0;
  private shownRead = 0;

  start(): void {
    window.setInterval(() => document.hidden || void this.read(), READ_MS);
  }

  holdingIn({ symbol }: Instrument): Holding | undefined {
    return this.holdings.find((one) => one.symbol === symbol);
  }

  /** The shared wallet with the profits of other contracts, less what those must keep. */
  sharedMoney({ symbol }: Instrument): Decimal {
    const others = this.holdings.filter((one) => one.symbol !== symbol && one.margin === null);
    return others.reduce((sum, one) => sum + one.profit - one.maintenance, this.wallet.shared);
  }

  /** The most that an order at this price can have: what it closes, and what the free money opens. */
  largest(instrument: Instrument, side: Side, price: Decimal): Decimal {
    const { amount = 0n, leverage = 1n } = this.holdingIn(instrument) ?? {};
    const closes = amount < 0n === (side === "BUY") ? size(amount) : 0n;
    const needs = price / leverage + multiply(price, this.fees.taker);
    return closes + (needs > 0n ? (this.wallet.free * ONE) / needs : 0n);
  }

  /** `spot`: the parameters that the same order has in a spot market. */
  async place(
    spot: Parameters,
    ids: { order: string; nonce: string },
  ): Promise<{ refusal: Refusal } | { isPlaced: true }> {
    const { stopPrice, ...order } = spot;
    const type = TRIGGERED[String(spot.type)];
    const parameters = type
      ? { ...order, type, algoType: "CONDITIONAL", triggerPrice: String(stopPrice), clientAlgoId: ids.order }
      : {
          ...order,
          newClientOrderId: ids.order,
          ...(spot.type === "LIMIT_MAKER" && { type: "LIMIT", timeInForce: "GTX" }),
        };
    const { error } = await this.act(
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
    return error ? { refusal: { code: error.code, text: error.msg } } : { isPlaced: true };
  }

  async close({ symbol, side, amount }: Holding): Promise<void> {
    const order = {
      symbol,
      side: amount > 0n ? "SELL" : "BUY",
      type: "MARKET",
      quantity: write(size(amount)),
    };
    const which = side === "BOTH" ? { reduceOnly: true } : { positionSide: side };
    await this.place({ ...order, ...which }, { order: freshId(), nonce: freshId() });
  }

  async cancel({ symbol, id, amount, price }: ContractOrder): Promise<void> {
    const path = `/fapi/v1/${"algoId" in id ? "algoOrder" : "order"}`;
    await this.act("DELETE", path, { symbol, ...id }, () => ({ kind: "cancelled", amount, price }));
  }

  async setLeverage({ symbol }: Instrument, leverage: string): Promise<void> {
    await this.act("POST", "/fapi/v1/leverage", { symbol, leverage });
  }

  async setMarginType({ symbol }: Instrument, marginType: string): Promise<void> {
    await this.act("POST", "/fapi/v1/marginType", { symbol, marginType });
  }

  /** From the spot balance into the wallet; below 0: back. */
  async transfer({ quote }: Instrument, amount: Decimal): Promise<void> {
    const parameters = { asset: quote, amount: write(size(amount)), type: amount > 0n ? 1 : 2 };
    await this.act("POST", "/sapi/v1/futures/transfer", parameters);
  }

  /** A refusal always gets a receipt. */
  private async act(
    method: string,
    path: string,
    parameters: Parameters,
    receiptOf?: (row: Row) => Pick<Receipt, "kind" | "amount" | "price">,
  ): Promise<Answer> {
    const began = performance.now();
    const request = { nonce: freshId(), ...parameters };
    const answer = await account.once(() => account.call(method, path, request));
    const common = {
      time: Date.now(),
      side: (parameters.side ?? "BUY") as Side,
      ms: performance.now() - began,
    };
    if (answer.error) {
      const reason = { code: answer.error.code, text: answer.error.msg };
      account.note({ ...common, kind: "refused", amount: 0n, price: 0n, reason });
    } else if (receiptOf) {
      account.note({ ...common, ...receiptOf(answer.result as Row) });
    }
    await this.read();
    return answer;
  }

  private async read(): Promise<void> {
    const { instrument } = market;
    if (!account.user && this.holdings.length > 0) {
      Object.assign(this, new Contracts(), { reads: this.reads, shownRead: this.reads });
      change("account");
    }
    if (!instrument?.isContract || !account.isLive) {
      return;
    }
    const read = ++this.reads;
    try {
      const [holdings, wallets, plain, waiting] = await Promise.all([
        rows("/fapi/v2/positionRisk"),
        rows("/fapi/v3/balance"),
        rows("/fapi/v1/openOrders"),
        rows("/fapi/v1/openAlgoOrders"),
        this.readTerms(instrument),
      ]);
      if (read > this.shownRead) {
        this.shownRead = read;
        const [wallet = {}] = wallets;
        this.holdings = holdings.map(holdingOf);
        this.orders = [...plain, ...waiting].map(orderOf).sort((a, b) => b.time - a.time);
        this.wallet = {
          total: number(wallet.balance),
          shared: number(wallet.crossWalletBalance),
          free: number(wallet.availableBalance),
        };
        change("account");
      }
    } catch {
      // the next second brings it
    }
  }

  private async readTerms({ symbol }: Instrument): Promise<void> {
    if (this.termsOf === symbol) {
      return;
    }
    const [[terms], fees] = await Promise.all([
      rows<{ brackets: Record<string, number>[] }[]>("/fapi/v1/leverageBracket", { symbol }),
      rows<Row>("/fapi/v1/commissionRate", { symbol }),
    ]);
    // Binance has them as JSON numbers.
    const exact = (value = 0) => parse(value.toFixed(8));
    this.tiers = (terms?.brackets ?? []).map((tier) => ({
      floor: exact(tier.notionalFloor),
      rate: exact(tier.maintMarginRatio),
      deduction: exact(tier.cum),
      leverage: tier.initialLeverage ?? 1,
    }));
    this.fees = { taker: number(fees.takerCommissionRate), maker: number(fees.makerCommissionRate) };
    this.termsOf = symbol;
  }
}

async function rows<T = Row[]>(path: string, parameters: Parameters = {}): Promise<T> {
  const { result, error } = await account.call("GET", path, parameters);
  if (error) {
    throw new Error(error.msg);
  }
  return result as T;
}

function holdingOf(row: Row): Holding {
  return {
    symbol: String(row.symbol),
    side: String(row.positionSide),
    amount: number(row.positionAmt),
    average: number(row.entryPrice),
    margin: row.marginType === "isolated" ? number(row.isolatedWallet) : null,
    leverage: BigInt(row.leverage ?? 1),
    mark: number(row.markPrice),
    profit: number(row.unRealizedProfit),
    liquidation: number(row.liquidationPrice),
    initial: number(row.positionInitialMargin),
    maintenance: number(row.maintMargin),
  };
}

function orderOf(row: Row): ContractOrder {
  return {
    symbol: String(row.symbol),
    id: row.algoId ? { algoId: Number(row.algoId) } : { orderId: Number(row.orderId) },
    side: row.side as Side,
    type: Object.keys(TRIGGERED).find((name) => TRIGGERED[name] === row.orderType) ?? String(row.type),
    price: number(row.price),
    trigger: number(row.triggerPrice),
    amount: number(row.origQty ?? row.quantity) - number(row.executedQty),
    time: Number(row.time ?? row.createTime),
  };
}

export const contracts = new Contracts();
