// The take profit and stop loss of an opening order, the entry. Each exit is a reduce-only stop that the page places
// before the entry. Its client order ID names the entry, and the engine ties the two together, so no page need stay open.
import { type Decimal, formatExact } from "../common/decimal.ts";
import { type Parameters, randomId } from "../common/sign.ts";
import { futures } from "./futures.ts";
import { cancelOrder, OUTCOME_UNKNOWN, placeOrder, type Result } from "./futures_actions.ts";
import { type FuturesOrder, toOrder } from "./futures_rows.ts";

const NO_POSITION = -4509;
const UNSUPPORTED = {
  rejection: { code: -1020, text: "This exchange cannot attach TP/SL to an order yet." },
};

/** The client order ID of an attached exit's entry; undefined for any other order. */
export const entryIdOf = ({ clientId, endsWithPosition }: FuturesOrder): string | undefined =>
  endsWithPosition ? /^tied-(?:tp|sl)-(.+)$/.exec(clientId)?.[1] : undefined;

export const attachedExits = (entryId: string): FuturesOrder[] =>
  futures.orders.filter((order) => entryIdOf(order) === entryId);

/** Places the entry only if its exits are open, and withdraws the exits after a rejection. */
export async function placeWithExits(
  entry: Parameters,
  { profit, stop }: { profit: Decimal | null; stop: Decimal | null },
  ids: { order: string; nonce: string },
): Promise<Result> {
  const positionSide = String(entry.positionSide ?? "BOTH");
  const exits = [
    ...(stop === null ? [] : [{ name: "sl", type: "STOP_MARKET", trigger: stop }]),
    ...(profit === null ? [] : [{ name: "tp", type: "TAKE_PROFIT_MARKET", trigger: profit }]),
  ];
  const withdraw = async (result: Result) => {
    await Promise.all(attachedExits(ids.order).map(cancelOrder));
    return result;
  };
  for (const { name, type, trigger } of exits) {
    const result = await placeOrder(
      {
        symbol: String(entry.symbol),
        side: entry.side === "BUY" ? "SELL" : "BUY",
        ...(positionSide === "BOTH" ? { reduceOnly: true } : { positionSide }),
        algoType: "CONDITIONAL",
        type,
        triggerPrice: formatExact(trigger),
        workingType: "CONTRACT_PRICE",
        quantity: String(entry.quantity),
        timeInForce: "GTE_GTC",
      },
      { order: `tied-${name}-${ids.order}`, nonce: randomId() },
    );
    if (result.rejection) {
      return withdraw(result.rejection.code === NO_POSITION ? UNSUPPORTED : result);
    }
    // Before rules 9 the stop needs a position, and is an ordinary one without a deadline for the entry.
    if (!Number(result.row.goodTillDate)) {
      await cancelOrder(toOrder(result.row));
      return withdraw(UNSUPPORTED);
    }
  }
  const result = await placeOrder(entry, ids);
  return result.rejection && result.rejection.code !== OUTCOME_UNKNOWN ? withdraw(result) : result;
}
