// The selected market in the header: its name, last price and statistics.
import "./market_summary.css";
import { useEffect } from "preact/hooks";
import { useChanges } from "../common/changes.ts";
import { type Decimal, formatFixed } from "../common/decimal.ts";
import { t } from "../common/i18n.ts";
import { PanelState } from "../common/panel_state.tsx";
import type { LoadState } from "../common/resource.ts";
import { formatTime } from "../common/time.ts";
import type { Feed } from "../market/feed.ts";
import type { Instrument } from "../market/instrument.ts";
import { market } from "../market/market.ts";

export function MarketSummary({ onOpenList }: { onOpenList: () => void }) {
  useChanges("ticker", "trades", "market", "connection");
  const { feed, instrument, ticker, trades } = market;
  const state = feed?.tickerState ?? market.startState;
  const lastPrice = trades[0]?.price ?? ticker?.last;
  const last = instrument && lastPrice ? formatFixed(lastPrice, instrument.priceDecimals) : "";
  const name =
    instrument &&
    `${instrument.base}/${instrument.quote}${instrument.isContract ? ` ${t("perpetual")}` : ""}`;
  useEffect(() => {
    document.title = [last, name, "Lockstep"].filter(Boolean).join(" · ");
  }, [last, name]);
  return (
    <>
      <button
        type="button"
        id="market"
        data-market={instrument?.name}
        aria-haspopup="dialog"
        onClick={onOpenList}
      >
        {instrument ? <MarketName instrument={instrument} /> : t("markets")}
      </button>
      <strong class={`last live ${trades[0]?.up === false ? "sell" : "buy"}`} data-load={state}>
        {last || "–"}
      </strong>
      <div class="statistics">
        {feed && (state === "ready" || state === "stale") ? (
          <Statistics feed={feed} />
        ) : (
          <PanelState state={state} />
        )}
      </div>
    </>
  );
}

export function MarketName({ instrument }: { instrument: Instrument }) {
  return (
    <>
      {instrument.base}/{instrument.quote}{" "}
      {instrument.isContract && <span class="market-tag">{t("perpetual")}</span>}
    </>
  );
}

export function PriceChange({ percent }: { percent: string | undefined }) {
  if (percent === undefined) {
    return <>–</>;
  }
  const isDown = percent.startsWith("-");
  return (
    <b class={isDown ? "sell" : "buy"}>
      {isDown ? "▼" : "▲"} {Math.abs(Number(percent)).toFixed(2)} %
    </b>
  );
}

/** The most important come first, because a narrow window hides the last ones. */
function Statistics({ feed }: { feed: Feed }) {
  const { instrument, ticker, mark } = feed;
  const price = (value: Decimal | undefined) => (value ? formatFixed(value, instrument.priceDecimals) : "–");
  const amount = (value: Decimal | null = null) =>
    value === null ? "–" : `${formatFixed(value, Math.min(3, instrument.amountDecimals))} ${instrument.base}`;
  const statistic = (title: string, value: preact.ComponentChildren, state: LoadState = feed.tickerState) => (
    <div class="statistic live" data-load={state}>
      <span>{title}</span>
      {value}
    </div>
  );
  const frozen = feed.status?.indexStale ? "warn" : "";
  return (
    <>
      {statistic(t("change24h"), <PriceChange percent={ticker?.percent} />)}
      {instrument.isContract && (
        <>
          {statistic(
            t("mark"),
            <b id="mark" class={frozen}>
              {price(mark?.price)}
            </b>,
          )}
          {statistic(
            t("funding"),
            <b id="funding" title={t("fundingHelp")}>
              {mark
                ? `${formatFixed(mark.rate * 100n, 4)} % · ${formatTime(Math.max(0, mark.fundingInMs))}`
                : "–"}
            </b>,
          )}
          {statistic(
            t("openInterest"),
            <b id="open-interest">{amount(feed.openInterest)}</b>,
            feed.openInterestLoader.state,
          )}
          {statistic(t("index"), <b class={frozen}>{price(mark?.index)}</b>)}
        </>
      )}
      {statistic(t("volume"), amount(ticker?.volume))}
      {!instrument.isContract && statistic(t("high"), price(ticker?.high))}
      {!instrument.isContract && statistic(t("low"), price(ticker?.low))}
    </>
  );
}
