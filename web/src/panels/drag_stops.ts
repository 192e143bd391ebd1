// A stop that waits can be dragged on the chart to another trigger, with a mouse or a pen.
import type { IPriceLine, ISeriesApi } from "lightweight-charts";
import { account } from "../account/account.ts";
import type { Order } from "../account/order.ts";
import { approximate, type Decimal, ONE } from "../common/decimal.ts";
import { market } from "../market/market.ts";

const NEAR = 6; // pixels

/** `stops`: the lines that can be dragged now. `onEnd`: the lines may have to be drawn again. */
export function dragStops(
  parent: HTMLElement,
  series: ISeriesApi<"Candlestick">,
  stops: ReadonlyMap<Order, IPriceLine>,
  onEnd: () => void,
): { isHeld: () => boolean; end: () => void } {
  let held: { order: Order; line: IPriceLine; trigger: Decimal } | null = null;
  const place = (event: PointerEvent) => event.clientY - parent.getBoundingClientRect().top;
  const under = (event: PointerEvent) =>
    [...stops].find(([order]) => {
      const at = series.priceToCoordinate(approximate(order.trigger));
      return at !== null && Math.abs(at - place(event)) <= NEAR;
    });

  const take = (event: PointerEvent) => {
    const found = event.pointerType === "touch" || event.button !== 0 ? undefined : under(event);
    if (found) {
      const [order, line] = found;
      held = { order, line, trigger: order.trigger };
      parent.setPointerCapture(event.pointerId);
      event.preventDefault(); // so the chart gets no mouse event, and does not scroll
    }
  };
  const move = (event: PointerEvent) => {
    if (!held) {
      parent.style.cursor = under(event) ? "ns-resize" : "";
      return;
    }
    const price = series.coordinateToPrice(place(event));
    const tick = market.instrument?.tick ?? 1n;
    if (price !== null && price > 0) {
      held.trigger = BigInt(Math.round((price * Number(ONE)) / Number(tick))) * tick;
      held.line.applyOptions({ price: approximate(held.trigger) });
    }
  };
  const release = (event: PointerEvent) => {
    const done = held;
    held = null;
    if (done && event.type === "pointerup" && done.trigger !== done.order.trigger) {
      const { order, trigger } = done;
      // The limit stays as far from the trigger as it was.
      const price = order.price && order.price + trigger - order.trigger;
      void account.amend(order, { price, trigger, amount: order.amount }).then(onEnd);
    } else if (done) {
      onEnd();
    }
  };
  const handlers = { pointerdown: take, pointermove: move, pointerup: release, pointercancel: release };
  for (const [name, handler] of Object.entries(handlers)) {
    parent.addEventListener(name, handler as EventListener, { capture: true });
  }
  return {
    isHeld: () => held !== null,
    end: () => {
      for (const [name, handler] of Object.entries(handlers)) {
        parent.removeEventListener(name, handler as EventListener, { capture: true });
      }
    },
  };
}
