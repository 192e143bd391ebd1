// What a trade does to a position in a perpetual contract, by the rules of docs/futures.md.
import { type Decimal, divide, multiply, smaller } from "../common/decimal.ts";

export interface Position {
  /** Below 0: short. */
  amount: Decimal;
  average: Decimal;
  /** Its own money, if it is isolated; null: it shares the wallet. */
  margin: Decimal | null;
  leverage: bigint;
}

/** From this value on, a position needs `value · rate − deduction`. */
export interface Tier {
  floor: Decimal;
  rate: Decimal;
  deduction: Decimal;
  leverage: number;
}

export interface Deal {
  /** Below 0: a sale. */
  amount: Decimal;
  price: Decimal;
  fee: Decimal;
}

export interface Effect {
  position: Position;
  /** What the opened part binds. */
  needs: Decimal;
  /** Before the fee. */
  profit: Decimal;
}

export const size = (amount: Decimal): Decimal => (amount < 0n ? -amount : amount);

/** A trade first closes, then opens. */
export function effectOf(before: Position, deal: Deal): Effect {
  const held = size(before.amount);
  const closed = before.amount * deal.amount < 0n ? smaller(held, size(deal.amount)) : 0n;
  const [kept, opened] = [held - closed, size(deal.amount) - closed];
  const gain = multiply(closed, deal.price - before.average);
  const needs = multiply(opened, deal.price) / before.leverage;
  const amount = before.amount + deal.amount;
  const average = amount === 0n ? 0n : (kept * before.average + opened * deal.price) / size(amount);
  let { margin } = before;
  if (margin !== null) {
    margin = amount === 0n ? 0n : (held === 0n ? 0n : (margin * kept) / held) + needs - deal.fee;
  }
  return {
    position: { ...before, amount, average, margin },
    needs,
    profit: before.amount < 0n ? -gain : gain,
  };
}

/** The mark at which `money` and the profit are no more than the maintenance margin. 0: there is none. */
export function liquidationPrice({ amount, average }: Position, money: Decimal, tiers: Tier[]): Decimal {
  const cost = multiply(amount, average);
  let found = 0n;
  for (const { floor, rate, deduction } of tiers) {
    const price = divide(cost - money - deduction, amount - multiply(size(amount), rate));
    if (price > 0n && multiply(size(amount), price) >= floor) {
      found = price;
    }
  }
  return found;
}
