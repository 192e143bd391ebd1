import { useEffect, useRef, useState } from "preact/hooks";
import { useChanges, watch } from "../common/changes.ts";
import { type Decimal, formatExact, formatFixed } from "../common/decimal.ts";
import { t } from "../common/i18n.ts";
import { PanelState } from "../common/panel_state.tsx";
import { market } from "../market/market.ts";
import { ticket } from "../ticket/ticket.ts";
import { Ladder } from "./ladder.ts";

const ROW_HEIGHT = 20;
const PHONE = "(max-width: 760px)";
const PHONE_LEVELS = 5;

export function BookPanel() {
  useChanges("market", "settings", "connection");
  const panel = useRef<HTMLElement>(null);
  const asks = useRef<HTMLDivElement>(null);
  const bids = useRef<HTMLDivElement>(null);
  const trades = useRef<HTMLDivElement>(null);
  const { instrument, feed } = market;
  const bookState = feed?.bookLoader.state ?? market.startState;
  const tradesState = feed?.tradesLoader.state ?? market.startState;
  const tick = instrument?.tick ?? 1n;
  const [factors, setFactors] = useState<Record<string, bigint>>({}); // by market
  const name = instrument?.name ?? "";
  const factor = factors[name] ?? 1n;
  const step = useRef<Decimal>(tick);
  step.current = tick * factor;
  const ladder = useRef<Ladder | null>(null);

  useEffect(() => {
    if (!panel.current || !asks.current || !bids.current || !trades.current) {
      return;
    }
    const view = new Ladder(
      { asks: asks.current, bids: bids.current, trades: trades.current },
      (price, sum) => {
        if (ticket.form.kind === "limit") {
          ticket.setPrice(price);
        }
        if (sum !== null) {
          ticket.setAmount(sum);
        }
      },
    );
    ladder.current = view;
    const fit = () => {
      const height = panel.current?.clientHeight ?? 0;
      const isPhone = matchMedia(PHONE).matches;
      const rows = Math.max(0, Math.floor((height - 36 - 26 - 48 - 34) / ROW_HEIGHT));
      const levels = Math.max(3, Math.floor((rows - Math.max(4, Math.floor(rows / 5))) / 2));
      view.fit(isPhone ? PHONE_LEVELS : levels, isPhone ? 0 : Math.max(4, rows - 2 * levels));
      view.drawBook(step.current);
      view.drawTrades();
    };
    const observer = new ResizeObserver(fit);
    observer.observe(panel.current);
    const cleanups = [
      watch(["book", "account"], () => view.drawBook(step.current)),
      watch(["trades", "account"], () => view.drawTrades()),
    ];
    return () => {
      observer.disconnect();
      for (const cleanup of cleanups) {
        cleanup();
      }
    };
  }, []);
  useEffect(() => ladder.current?.drawBook(step.current), [factor, tick]);

  return (
    <section id="book" ref={panel} aria-label={t("orderBook")}>
      <div class="tabs">
        <h2>{t("orderBook")}</h2>
        <span class="grow" />
        <label>
          {t("step")}{" "}
          <select
            value={String(factor)}
            onChange={(event) => setFactors({ ...factors, [name]: BigInt(event.currentTarget.value) })}
          >
            {[1n, 10n, 100n, 1_000n, 10_000n].map((multiple) => (
              <option key={String(multiple)} value={String(multiple)}>
                {formatExact(tick * multiple)}
              </option>
            ))}
          </select>
        </label>
      </div>
      <div class="row heads">
        <span />
        <span>{t("price")}</span>
        <span>{instrument?.base}</span>
        <span>{t("sum")}</span>
      </div>
      <div class="asks live" data-load={bookState} ref={asks} />
      <div class="middle">{bookState === "ready" ? <LastPrice /> : <PanelState state={bookState} />}</div>
      <div class="bids live" data-load={bookState} ref={bids} />
      <div class="row heads trades-heads">
        <span />
        <span>{t("trades")}</span>
        <span>{instrument?.base}</span>
        <span>{t("time")}</span>
      </div>
      <PanelState state={tradesState} />
      <div class="trades live" data-load={tradesState} ref={trades} />
    </section>
  );
}

function LastPrice() {
  useChanges("book", "trades", "ticker");
  const { instrument, book, trades, ticker } = market;
  const last = trades[0]?.price ?? ticker?.last;
  const isUp = trades[0]?.up ?? true;
  const [bid, ask] = [book.bids[0], book.asks[0]];
  const decimals = instrument?.priceDecimals ?? 2;
  return (
    <>
      <b class={isUp ? "buy" : "sell"}>{last ? `${isUp ? "▲" : "▼"} ${formatFixed(last, decimals)}` : "–"}</b>
      {bid && ask && bid.price < ask.price && (
        <span class="soft">
          {t("spread")} {formatFixed(ask.price - bid.price, decimals)}
        </span>
      )}
    </>
  );
}
