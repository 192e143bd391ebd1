// The selected market's candles, moving averages and volume, drawn by lightweight-charts.
import {
  CandlestickSeries,
  ColorType,
  CrosshairMode,
  createChart,
  HistogramSeries,
  LineSeries,
  LineStyle,
  type UTCTimestamp,
} from "lightweight-charts";
import { watch } from "../common/changes.ts";
import { settings } from "../common/settings.ts";
import type { CandleHistory } from "../market/candle_history.ts";
import { type Candle, movingAverage } from "../market/candles.ts";
import { market } from "../market/market.ts";
import { drawLines } from "./chart_lines.ts";
import { AVERAGE_PERIODS, priceFormat, readColours } from "./chart_style.ts";

const RIGHT_OFFSET = 12; // in candles; leaves room for the labels of order lines
const MIN_BAR_SPACING = 8;
const MAX_BAR_SPACING = 18;
/** Older candles load when fewer than this are left of the view, so that the longest average reaches the edge. */
const PRELOAD_CANDLES = 120;
/** With more new candles than this, as after a hidden tab, replacing the data is cheaper than updating it. */
const MAX_UPDATES = 20;

export interface Indicators {
  averages: boolean;
  volume: boolean;
}

interface Events {
  /** Receives the open time of the candle under the pointer, or null. */
  onHover: (time: number | null) => void;
  onScroll: (isInPast: boolean) => void;
}

const timeOf = (candle: Candle) => (candle.time / 1000) as UTCTimestamp;

export class CandleChart {
  private readonly chart;
  private readonly candles;
  private readonly lastPrice;
  private readonly volumes;
  private readonly averages;
  private readonly cleanups: (() => void)[];
  private colours;
  private drawnRows: readonly Candle[] | null = null;
  private drawnCount = 0;
  /** The history that the scales were last fitted to. */
  private fitted: CandleHistory | null = null;

  constructor(
    private readonly parent: HTMLElement,
    { onHover, onScroll }: Events,
  ) {
    const chart = createChart(parent, {
      autoSize: true,
      crosshair: { mode: CrosshairMode.Normal },
      handleScroll: { vertTouchDrag: false }, // a vertical swipe scrolls the page
      rightPriceScale: {
        borderVisible: false,
        entireTextOnly: true,
        scaleMargins: { top: 0.12, bottom: 0.2 },
      },
      timeScale: { borderVisible: false, rightOffset: RIGHT_OFFSET, timeVisible: true },
      layout: { attributionLogo: false },
      localization: { locale: "en-GB", dateFormat: "yyyy-MM-dd" },
    });
    const plain = { priceLineVisible: false, lastValueVisible: false };
    this.chart = chart;
    this.colours = readColours(parent);
    this.candles = chart.addSeries(CandlestickSeries, plain);
    this.lastPrice = this.candles.createPriceLine({ price: 0, lineStyle: LineStyle.Dotted, lineWidth: 1 });
    this.volumes = chart.addSeries(HistogramSeries, { ...plain, priceScaleId: "volume" });
    chart.priceScale("volume").applyOptions({ scaleMargins: { top: 0.84, bottom: 0 } });
    this.averages = AVERAGE_PERIODS.map((period) => ({
      period,
      series: chart.addSeries(LineSeries, { ...plain, lineWidth: 1, crosshairMarkerVisible: false }),
    }));
    chart.subscribeCrosshairMove(({ time }) => onHover(time ? Number(time) * 1000 : null));
    chart.timeScale().subscribeVisibleLogicalRangeChange((range) => {
      onScroll(range !== null && chart.timeScale().scrollPosition() < -1);
      // The range also changes halfway through a redraw, so it is read again afterwards.
      queueMicrotask(() => this.preload());
    });
    this.cleanups = [
      drawLines(parent, this.candles),
      watch(["candles"], () => this.draw()),
      watch(["settings"], () => this.applySettings()),
    ];
    this.applySettings();
  }

  show({ averages, volume }: Indicators): void {
    this.volumes.applyOptions({ visible: volume });
    for (const { series } of this.averages) {
      series.applyOptions({ visible: averages });
    }
  }

  scrollToLatest(): void {
    this.chart.timeScale().scrollToPosition(RIGHT_OFFSET, false);
    this.chart.priceScale("right").applyOptions({ autoScale: true });
  }

  remove(): void {
    for (const cleanup of this.cleanups) {
      cleanup();
    }
    this.chart.remove();
  }

  private applySettings(): void {
    this.colours = readColours(this.parent);
    const { buy, sell, panel, soft, line, averages } = this.colours;
    this.chart.applyOptions({
      layout: {
        background: { type: ColorType.Solid, color: panel },
        textColor: soft,
        fontFamily: getComputedStyle(this.parent).fontFamily,
        fontSize: 11,
      },
      grid: { vertLines: { visible: false }, horzLines: { color: line } },
      localization: { locale: settings.language === "zh" ? "zh-CN" : "en-GB" },
    });
    this.candles.applyOptions({
      upColor: panel,
      downColor: sell,
      borderUpColor: buy,
      borderDownColor: sell,
      wickUpColor: buy,
      wickDownColor: sell,
    });
    this.averages.forEach(({ series }, index) => {
      series.applyOptions({ color: averages[index] ?? soft });
    });
    this.drawnRows = null; // each volume bar has its own colour
    this.draw();
  }

  private draw(): void {
    const history = market.candles;
    if (!history) {
      return;
    }
    const { rows } = history;
    const { buy, sell, buyVolume, sellVolume, onFill } = this.colours;
    const isUpdate = rows === this.drawnRows && rows.length - this.drawnCount <= MAX_UPDATES;
    const plot = <Point>(
      series: { setData(points: NoInfer<Point>[]): void; update(point: NoInfer<Point>): void },
      toPoint: (candle: Candle, index: number) => Point,
    ) => {
      if (!isUpdate) {
        series.setData(rows.map(toPoint));
        return;
      }
      for (let index = Math.max(0, this.drawnCount - 1); index < rows.length; index++) {
        series.update(toPoint(rows[index] as Candle, index));
      }
    };
    plot(this.candles, (candle) => ({ ...candle, time: timeOf(candle) }));
    plot(this.volumes, (candle) => ({
      time: timeOf(candle),
      value: candle.volume,
      color: candle.close >= candle.open ? buyVolume : sellVolume,
    }));
    for (const { period, series } of this.averages) {
      plot(series, (candle, index) => {
        const value = movingAverage(rows, index, period);
        return { time: timeOf(candle), ...(value !== null && { value }) };
      });
    }
    this.drawnRows = rows;
    this.drawnCount = rows.length;

    const newest = rows.at(-1);
    if (newest) {
      const color = newest.close >= newest.open ? buy : sell;
      this.lastPrice.applyOptions({
        price: newest.close,
        color,
        axisLabelColor: color,
        axisLabelTextColor: onFill,
      });
      if (history !== this.fitted) {
        this.fit(history);
      }
    }
  }

  private fit(history: CandleHistory): void {
    this.fitted = history;
    const decimals = market.instrument?.priceDecimals ?? 2;
    this.candles.applyOptions({
      priceFormat: { type: "custom", minMove: Number(`1e-${decimals}`), formatter: priceFormat(decimals) },
    });
    const spacing = this.parent.clientWidth / (history.rows.length + RIGHT_OFFSET);
    this.chart.timeScale().applyOptions({
      secondsVisible: history.interval === "1s",
      barSpacing: Math.min(MAX_BAR_SPACING, Math.max(MIN_BAR_SPACING, spacing)),
    });
    this.scrollToLatest();
  }

  private preload(): void {
    const range = this.chart.timeScale().getVisibleLogicalRange();
    if (range && range.from < PRELOAD_CANDLES && market.candles?.rows === this.drawnRows) {
      market.candles.loadOlder();
    }
  }
}
