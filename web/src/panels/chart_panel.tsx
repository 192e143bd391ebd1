import { useEffect, useRef, useState } from "preact/hooks";
import { useChanges } from "../common/changes.ts";
import { t } from "../common/i18n.ts";
import { INTERVALS, market } from "../market/market.ts";
import type { Ohlc } from "./chart.ts";

export function ChartPanel() {
  useChanges("market", "settings");
  const [isDepth, setDepth] = useState(false);
  const [ohlc, setOhlc] = useState<Ohlc>(null);
  const plot = useRef<HTMLDivElement>(null);
  const hasMarket = market.instrument !== null;
  useEffect(() => {
    let cleanup: (() => void) | null = null;
    let isUnmounted = false;
    if (hasMarket) {
      void import("./chart.ts").then(({ drawCandles, drawDepth }) => {
        if (!isUnmounted && plot.current) {
          cleanup = isDepth ? drawDepth(plot.current) : drawCandles(plot.current, setOhlc);
        }
      });
    }
    return () => {
      isUnmounted = true;
      cleanup?.();
    };
  }, [isDepth, hasMarket]);
  const decimals = market.instrument?.priceDecimals ?? 2;
  const price = new Intl.NumberFormat("en", {
    minimumFractionDigits: decimals,
    maximumFractionDigits: decimals,
  });
  return (
    <section id="chart" aria-label={t("price")}>
      <div class="tabs">
        {INTERVALS.map((interval) => (
          <button
            type="button"
            key={interval}
            aria-pressed={!isDepth && market.interval === interval}
            onClick={() => {
              setDepth(false);
              market.isNew = false;
              market.selectInterval(interval);
            }}
          >
            {interval === "1d" ? "1D" : interval}
          </button>
        ))}
        <button type="button" aria-pressed={isDepth} onClick={() => setDepth(true)}>
          {t("depth")}
        </button>
        <span class="grow" />
        {!isDepth && ohlc && (
          <span class="candle">
            {(["open", "high", "low", "close"] as const).map((part) => (
              <span key={part}>
                {part[0]?.toUpperCase()} {price.format(ohlc[part])}
              </span>
            ))}
          </span>
        )}
      </div>
      <div class="plot live" ref={plot} />
    </section>
  );
}
