import { useEffect, useMemo, useRef, useState } from "preact/hooks";
import { useChanges } from "../common/changes.ts";
import { t } from "../common/i18n.ts";
import { PanelState } from "../common/panel_state.tsx";
import { defineTexts } from "../common/texts.ts";
import { formatDateTime } from "../common/time.ts";
import { INTERVALS, movingAverage } from "../market/candles.ts";
import { market } from "../market/market.ts";
import { CandleChart, type Indicators } from "./chart.ts";
import { drawDepth } from "./chart_depth.ts";
import { AVERAGE_PERIODS, priceFormat } from "./chart_style.ts";

const tChart = defineTexts({
  averages: ["MA", "均线"],
  chart: ["Chart", "图表"],
  close: ["C", "收"],
  high: ["H", "高"],
  latest: ["Latest", "回到最新"],
  low: ["L", "低"],
  open: ["O", "开"],
  volume: ["Vol", "成交量"],
});

function useIndicators(): [Indicators, (name: keyof Indicators) => void] {
  const isOn = (name: keyof Indicators) => localStorage.getItem(`chart.${name}`) !== "false";
  const [indicators, setIndicators] = useState(() => ({
    averages: isOn("averages"),
    volume: isOn("volume"),
  }));
  const toggle = (name: keyof Indicators) => {
    localStorage.setItem(`chart.${name}`, String(!indicators[name]));
    setIndicators({ ...indicators, [name]: !indicators[name] });
  };
  return [indicators, toggle];
}

export function ChartPanel() {
  useChanges("candles", "connection", "settings");
  const [isDepth, setDepth] = useState(false);
  const [indicators, toggle] = useIndicators();
  return (
    <section id="chart" aria-label={tChart("chart")}>
      <div class="tabs">
        {INTERVALS.map((interval) => (
          <button
            type="button"
            key={interval}
            aria-pressed={!isDepth && market.candles?.interval === interval}
            onClick={() => {
              setDepth(false);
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
        {!isDepth &&
          (["averages", "volume"] as const).map((name) => (
            <button
              type="button"
              key={name}
              id={`show-${name}`}
              class="indicator"
              aria-pressed={indicators[name]}
              onClick={() => toggle(name)}
            >
              {tChart(name)}
            </button>
          ))}
      </div>
      {isDepth ? <DepthView /> : <CandleView indicators={indicators} />}
    </section>
  );
}

function DepthView() {
  const plot = useRef<HTMLDivElement>(null);
  useEffect(() => (plot.current ? drawDepth(plot.current) : undefined), []);
  const state = market.feed?.bookLoader.state ?? market.startState;
  return (
    <div class="chart-view">
      <div class="plot live" data-load={state} ref={plot} />
      <PanelState state={state} />
    </div>
  );
}

function CandleView({ indicators }: { indicators: Indicators }) {
  const plot = useRef<HTMLDivElement>(null);
  const chart = useRef<CandleChart | null>(null);
  const [hoveredTime, onHover] = useState<number | null>(null);
  const [isInPast, onScroll] = useState(false);
  const { candles } = market;
  // Creating the chart takes a while, so the first paint does not wait for it.
  const hasMarket = candles !== null;
  useEffect(() => {
    chart.current = hasMarket && plot.current ? new CandleChart(plot.current, { onHover, onScroll }) : null;
    return () => chart.current?.remove();
  }, [hasMarket]);
  useEffect(() => chart.current?.show(indicators), [indicators, hasMarket]);
  const state = candles?.state ?? market.startState;
  return (
    <div class="chart-view">
      <div class="plot live" data-load={state} ref={plot} />
      <Legend hoveredTime={hoveredTime} indicators={indicators} />
      <PanelState state={state} />
      {state === "ready" && candles?.rows.length === 0 && <p class="empty">{t("noTrades")}</p>}
      {isInPast && (
        <button type="button" id="latest" class="small" onClick={() => chart.current?.scrollToLatest()}>
          {tChart("latest")} »
        </button>
      )}
    </div>
  );
}

/** The values of the candle under the pointer, or else of the newest. */
function Legend({ hoveredTime, indicators }: { hoveredTime: number | null; indicators: Indicators }) {
  const { priceDecimals = 2, amountDecimals = 2 } = market.instrument ?? {};
  const price = useMemo(() => priceFormat(priceDecimals), [priceDecimals]);
  const amount = useMemo(() => priceFormat(amountDecimals), [amountDecimals]);
  const rows = market.candles?.rows ?? [];
  const index = rows.findLastIndex(({ time }) => hoveredTime === null || time <= hoveredTime);
  const candle = rows[index];
  if (!candle) {
    return null;
  }
  const direction = candle.close >= candle.open ? "buy" : "sell";
  return (
    <div class="chart-legend">
      <p class="candle">
        <time>{formatDateTime(candle.time)}</time>
        {(["open", "high", "low", "close"] as const).map((part) => (
          <span key={part}>
            {tChart(part)} <span class={direction}>{price(candle[part])}</span>
          </span>
        ))}
        {indicators.volume && (
          <span>
            {tChart("volume")} <span class={direction}>{amount(candle.volume)}</span>
          </span>
        )}
      </p>
      {indicators.averages && (
        <p class="averages">
          {AVERAGE_PERIODS.map((period) => {
            const value = movingAverage(rows, index, period);
            return (
              <span key={period} class={`ma-${period}`}>
                MA({period}) {value === null ? "–" : price(value)}
              </span>
            );
          })}
        </p>
      )}
    </div>
  );
}
