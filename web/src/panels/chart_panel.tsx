import { useEffect, useRef, useState } from "preact/hooks";
import { useChanges } from "../common/changes.ts";
import { say } from "../common/i18n.ts";
import { INTERVALS, market } from "../market/market.ts";
import type { Shown } from "./chart.ts";

export function ChartPanel() {
  useChanges("market", "settings");
  const [isDepth, setDepth] = useState(false);
  const [shown, setShown] = useState<Shown>(null);
  const plot = useRef<HTMLDivElement>(null);
  const hasMarket = market.instrument !== null;
  useEffect(() => {
    let end: (() => void) | null = null;
    let isOver = false;
    if (hasMarket) {
      void import("./chart.ts").then(({ drawCandles, drawDepth }) => {
        if (!isOver && plot.current) {
          end = isDepth ? drawDepth(plot.current) : drawCandles(plot.current, setShown);
        }
      });
    }
    return () => {
      isOver = true;
      end?.();
    };
  }, [isDepth, hasMarket]);
  const decimals = market.instrument?.priceDecimals ?? 2;
  const price = new Intl.NumberFormat("en", {
    minimumFractionDigits: decimals,
    maximumFractionDigits: decimals,
  });
  return (
    <section id="chart" aria-label={say("price")}>
      <div class="tabs">
        {INTERVALS.map((interval) => (
          <button
            type="button"
            key={interval}
            aria-pressed={!isDepth && market.interval === interval}
            onClick={() => {
              setDepth(false);
              market.isYoung = false;
              market.chooseInterval(interval);
            }}
          >
            {interval === "1d" ? "1D" : interval}
          </button>
        ))}
        <button type="button" aria-pressed={isDepth} onClick={() => setDepth(true)}>
          {say("depth")}
        </button>
        <span class="grow" />
        {!isDepth && shown && (
          <span class="candle">
            {(["open", "high", "low", "close"] as const).map((part) => (
              <span key={part}>
                {part[0]?.toUpperCase()} {price.format(shown[part])}
              </span>
            ))}
          </span>
        )}
      </div>
      <div class="plot live" ref={plot} />
    </section>
  );
}
