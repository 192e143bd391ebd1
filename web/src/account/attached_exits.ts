// The take profit and stop loss of an opening order, the entry. Contracts have no order lists, so each exit is a
// reduce-only stop that the exchange accepts before the entry, and that needs no open page. Client order IDs link the
// orders, so that any page of the user can settle the exits once the entry has ended.
import { watch } from "../common/changes.ts";
import { type Decimal, formatExact } from "../common/decimal.ts";
import { type Parameters, randomId } from "../common/sign.ts";
import { futures } from "./futures.ts";
import {
  cancelOrder,
  cancelReplacedStop,
  OUTCOME_UNKNOWN,
  placeOrder,
  type Result,
} from "./futures_actions.ts";
import { readOrder } from "./futures_queries.ts";
import { ALGO_TYPES, closingSide, type FuturesOrder } from "./futures_rows.ts";

const WOULD_TRIGGER = { code: -2021, text: "Order would immediately trigger." };
const RETRY_MS = 15_000;
/** Another tab may still be resending an entry that the exchange does not know. */
const ABANDONED_MS = 300_000;

/** The client order ID of an attached exit's entry; undefined for any other order. */
export const entryIdOf = ({ clientId }: FuturesOrder): string | undefined =>
  /^web-(?:tp|sl)-(\w{22})(?:-f)?$/.exec(clientId)?.[1];

export const attachedExits = (entryId: string): FuturesOrder[] =>
  futures.orders.filter((order) => entryIdOf(order) === entryId);

type Exit = Pick<FuturesOrder, "symbol" | "side" | "positionSide" | "type" | "trigger">;

/** Exits watch the last price, which cannot reach a stop loss before the resting entry has filled. */
function placeExit(exit: Exit, clientId: string, quantity: string, timeInForce: string): Promise<Result> {
  const { symbol, side, positionSide } = exit;
  return placeOrder(
    {
      symbol,
      side,
      ...(positionSide === "BOTH" ? { reduceOnly: true } : { positionSide }),
      algoType: "CONDITIONAL",
      type: String(ALGO_TYPES[exit.type]),
      triggerPrice: formatExact(exit.trigger),
      workingType: "CONTRACT_PRICE",
      quantity,
      timeInForce,
    },
    { order: clientId, nonce: randomId() },
    timeInForce === "GTC", // a replacement needs no second receipt
  );
}

/** The entries that this page is working on, or has to wait for. */
const busy = new Set<string>();
/** When this page first found that the exchange does not know an entry. */
const missingSince = new Map<string, number>();

/** Places the entry only if its exits are open, and withdraws the exits after a rejection. */
export async function placeWithExits(
  entry: Parameters,
  { profit, stop }: { profit: Decimal | null; stop: Decimal | null },
  ids: { order: string; nonce: string },
): Promise<Result> {
  const common = {
    symbol: String(entry.symbol),
    side: entry.side === "BUY" ? "SELL" : "BUY",
    positionSide: String(entry.positionSide ?? "BOTH"),
  } as const;
  const exits = [
    ...(stop === null ? [] : [{ ...common, name: "sl", type: "STOP_LOSS", trigger: stop }]),
    ...(profit === null ? [] : [{ ...common, name: "tp", type: "TAKE_PROFIT", trigger: profit }]),
  ];
  const withdraw = async (result: Result) => {
    await Promise.all(attachedExits(ids.order).map(cancelOrder));
    return result;
  };
  busy.add(ids.order);
  try {
    for (const exit of exits) {
      const result = await placeExit(exit, `web-${exit.name}-${ids.order}`, String(entry.quantity), "GTC");
      if (result.rejection) {
        return await withdraw(result);
      }
    }
    if (futures.state === "ready" && attachedExits(ids.order).length < exits.length) {
      return await withdraw({ rejection: WOULD_TRIGGER });
    }
    const result = await placeOrder(entry, ids);
    return result.rejection && result.rejection.code !== OUTCOME_UNKNOWN ? await withdraw(result) : result;
  } finally {
    busy.delete(ids.order);
  }
}

/**
 * Replaces an ended entry's exits with ones of the filled amount that end with the position, or cancels them if they
 * have nothing to protect. An exit stays until its replacement is open. Returns whether the work is done.
 */
async function settle(symbol: string, entryId: string): Promise<boolean> {
  const entry = await readOrder(symbol, entryId);
  if (entry === null) {
    const since = missingSince.get(entryId) ?? performance.now();
    missingSince.set(entryId, since);
    if (performance.now() - since < ABANDONED_MS) {
      return false;
    }
  } else if (entry.status === "NEW" || entry.status === "PARTIALLY_FILLED") {
    return false;
  }
  await futures.refresh(symbol); // the positions must be newer than the entry's last fill
  const filled = entry?.filled ?? 0n;
  const isOpen = (clientId: string) => futures.orders.some((order) => order.clientId === clientId);
  for (const exit of attachedExits(entryId).filter((order) => !order.endsWithPosition)) {
    if (futures.state !== "ready" || !isOpen(exit.clientId)) {
      return false;
    }
    const position = futures.positions.find(
      (item) => item.symbol === symbol && item.side === exit.positionSide,
    );
    const protects = filled > 0n && position && position.amount !== 0n && closingSide(position) === exit.side;
    const finalId = `${exit.clientId}-f`;
    if (
      protects &&
      !isOpen(finalId) &&
      (await placeExit(exit, finalId, formatExact(filled), "GTE_GTC")).rejection
    ) {
      return false;
    }
    if ((await (protects ? cancelReplacedStop(exit) : cancelOrder(exit))).rejection) {
      return false;
    }
  }
  return true;
}

export function startSettlingExits(): void {
  watch(["account"], () => {
    for (const exit of futures.state === "ready" ? futures.orders : []) {
      const id = entryIdOf(exit);
      if (
        id &&
        !exit.endsWithPosition &&
        !busy.has(id) &&
        !futures.orders.some(({ clientId }) => clientId === id)
      ) {
        busy.add(id);
        void settle(exit.symbol, id)
          .catch(() => false)
          .then((isDone) => window.setTimeout(() => busy.delete(id), isDone ? 0 : RETRY_MS));
      }
    }
  });
}
