// Lets the user drag an untriggered stop order to a new trigger price on the chart, with a mouse or a pen.
import type { IPriceLine, ISeriesApi } from "lightweight-charts";
import { account } from "../account/account.ts";
import type { Order } from "../account/order.ts";
import { type Decimal, ONE, toNumber } from "../common/decimal.ts";
import { market } from "../market/market.ts";

const HIT_RADIUS = 6; // pixels

/** `stops`: the lines that can be dragged now. `onEnd`: called after a drag, when the lines may need redrawing. */
export function dragStops(
  parent: HTMLElement,
  series: ISeriesApi<"Candlestick">,
  stops: ReadonlyMap<Order, IPriceLine>,
  onEnd: () => void,
): { isDragging: () => boolean; dispose: () => void } {
  let dragged: { order: Order; line: IPriceLine; trigger: Decimal } | null = null;
  const pointerY = (event: PointerEvent) => event.clientY - parent.getBoundingClientRect().top;
  const stopUnder = (event: PointerEvent) =>
    [...stops].find(([order]) => {
      const y = series.priceToCoordinate(toNumber(order.trigger));
      return y !== null && Math.abs(y - pointerY(event)) <= HIT_RADIUS;
    });

  const grab = (event: PointerEvent) => {
    const found = event.pointerType === "touch" || event.button !== 0 ? undefined : stopUnder(event);
    if (found) {
      const [order, line] = found;
      dragged = { order, line, trigger: order.trigger };
      parent.setPointerCapture(event.pointerId);
      event.preventDefault(); // keeps the chart from receiving the mouse event and scrolling
    }
  };
  const move = (event: PointerEvent) => {
    if (!dragged) {
      parent.style.cursor = stopUnder(event) ? "ns-resize" : "";
      return;
    }
    const price = series.coordinateToPrice(pointerY(event));
    const tick = market.instrument?.tick ?? 1n;
    if (price !== null && price > 0) {
      dragged.trigger = BigInt(Math.round((price * Number(ONE)) / Number(tick))) * tick;
      dragged.line.applyOptions({ price: toNumber(dragged.trigger) });
    }
  };
  const release = (event: PointerEvent) => {
    const dropped = dragged;
    dragged = null;
    if (dropped && event.type === "pointerup" && dropped.trigger !== dropped.order.trigger) {
      const { order, trigger } = dropped;
      // The limit price keeps its distance from the trigger.
      const price = order.price && order.price + trigger - order.trigger;
      void account.amend(order, { price, trigger, amount: order.amount }).then(onEnd);
    } else if (dropped) {
      onEnd();
    }
  };
  const handlers = { pointerdown: grab, pointermove: move, pointerup: release, pointercancel: release };
  for (const [name, handler] of Object.entries(handlers)) {
    parent.addEventListener(name, handler as EventListener, { capture: true });
  }
  return {
    isDragging: () => dragged !== null,
    dispose: () => {
      for (const [name, handler] of Object.entries(handlers)) {
        parent.removeEventListener(name, handler as EventListener, { capture: true });
      }
    },
  };
}
