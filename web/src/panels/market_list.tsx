// The list of markets that opens from the header. The focus stays in the search field while the arrow keys move in the list.
import "./market_list.css";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { useChanges } from "../common/changes.ts";
import { formatFixed } from "../common/decimal.ts";
import { t } from "../common/i18n.ts";
import { PanelState } from "../common/panel_state.tsx";
import { type Resource, useResource } from "../common/resource.ts";
import { defineTexts } from "../common/texts.ts";
import type { Instrument } from "../market/instrument.ts";
import { market } from "../market/market.ts";
import { listedRestriction, marketNotice, noticeTitle } from "../market/notice.ts";
import { loadQuotes, type Quote } from "../market/quotes.ts";
import { MarketName, PriceChange } from "./market_summary.tsx";

const tList = defineTexts({
  all: ["All", "全部"],
  last: ["Last price", "最新价"],
  noMatch: ["No markets found.", "未找到市场。"],
  perps: ["Perps", "永续合约"],
  search: ["Search markets", "搜索市场"],
  spot: ["Spot", "现货"],
  turnover: ["24h turnover", "24 小时成交额"],
});

const PRODUCTS = ["all", "spot", "perps"] as const;
/** A refresh costs 141 of the 6,000 request weight a minute. */
const REFRESH_MS = 10_000;

/** "eth", "ETH/USDT" and "eth perp" all find the ETH/USDT perpetual. */
function matches({ name, base, quote, isContract }: Instrument, search: string): boolean {
  const text = `${name} ${base}${quote} ${isContract ? t("perpetual") : ""}`.toUpperCase();
  const words = search
    .normalize("NFKC")
    .toUpperCase()
    .split(/[\s/_-]+/);
  return words.every((word) => text.includes(word));
}

export function MarketList({ onClose }: { onClose: () => void }) {
  useChanges("market");
  const dialog = useRef<HTMLDialogElement>(null);
  const [search, setSearch] = useState("");
  const [product, setProduct] = useState<(typeof PRODUCTS)[number]>("all");
  const [highlighted, setHighlighted] = useState(market.instrument);
  const spot = useResource("spot", () => loadQuotes(false), REFRESH_MS);
  const perps = useResource("perps", () => loadQuotes(true), REFRESH_MS);
  const { state, error } =
    product === "perps" || (product === "all" && spot.state === "ready") ? perps : spot;
  const shown = market.instruments.filter(
    (item) => (product === "all" || item.isContract === (product === "perps")) && matches(item, search),
  );
  const active = shown.find((item) => item === highlighted) ?? shown[0];

  useLayoutEffect(() => dialog.current?.showModal(), []);
  useLayoutEffect(() => {
    dialog.current?.querySelector("[aria-selected=true]")?.scrollIntoView({ block: "nearest" });
  }, [active]);

  const choose = ({ name }: Instrument) => {
    market.select(name);
    history.replaceState(null, "", `?${new URLSearchParams({ symbol: name })}`);
    dialog.current?.close();
  };
  const onKeyDown = (event: KeyboardEvent) => {
    if (!active || event.isComposing) {
      return;
    }
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (step) {
      event.preventDefault();
      dialog.current?.querySelector("input")?.focus();
      setHighlighted(shown.at((shown.indexOf(active) + step) % shown.length) ?? null);
    } else if (event.key === "Enter" && !(event.target instanceof HTMLButtonElement)) {
      event.preventDefault();
      choose(active);
    }
  };

  return (
    <dialog
      id="market-list"
      ref={dialog}
      aria-label={t("markets")}
      onClose={onClose}
      onKeyDown={onKeyDown}
      onClick={(event) => event.target === dialog.current && dialog.current?.close()}
    >
      <div class="market-search">
        <input
          role="combobox"
          aria-label={tList("search")}
          aria-expanded={shown.length > 0}
          aria-controls="market-options"
          aria-activedescendant={active && `market-${active.name}`}
          placeholder={tList("search")}
          autocomplete="off"
          spellcheck={false}
          value={search}
          onInput={(event) => {
            setSearch(event.currentTarget.value);
            setHighlighted(null);
          }}
        />
        <button type="button" class="close" aria-label={t("close")} onClick={() => dialog.current?.close()}>
          ✕
        </button>
      </div>
      <div class="tabs">
        {PRODUCTS.map((name) => (
          <button type="button" key={name} aria-pressed={name === product} onClick={() => setProduct(name)}>
            {tList(name)}
          </button>
        ))}
        <span class="grow" />
        <PanelState state={state} error={error} />
      </div>
      <div class="market-row heads">
        <span>{t("pair")}</span>
        <span>{tList("last")}</span>
        <span>{t("change24h")}</span>
        <span>{tList("turnover")}</span>
      </div>
      <div id="market-options" role="listbox" aria-label={t("markets")} hidden={shown.length === 0}>
        {shown.map((item) => (
          <MarketRow
            key={item.name}
            instrument={item}
            quotes={item.isContract ? perps : spot}
            isActive={item === active}
            onChoose={() => choose(item)}
          />
        ))}
      </div>
      {shown.length === 0 && <p class="empty">{tList("noMatch")}</p>}
    </dialog>
  );
}

interface RowProps {
  instrument: Instrument;
  quotes: Resource<Map<string, Quote>>;
  isActive: boolean;
  onChoose: () => void;
}

function MarketRow({ instrument, quotes, isActive, onChoose }: RowProps) {
  const quote = quotes.value?.get(instrument.symbol);
  const restriction = instrument === market.instrument ? marketNotice()?.kind : listedRestriction(instrument);
  return (
    <button
      type="button"
      role="option"
      id={`market-${instrument.name}`}
      class="market-row"
      tabIndex={-1}
      data-market={instrument.name}
      aria-selected={isActive}
      aria-current={instrument === market.instrument}
      onClick={onChoose}
    >
      <span>
        <MarketName instrument={instrument} />
        {restriction && <small>{noticeTitle(restriction)}</small>}
      </span>
      <span>{quote ? formatFixed(quote.last, instrument.priceDecimals) : "–"}</span>
      <span>
        <PriceChange percent={quote?.percent} />
      </span>
      <span class="soft">{quote ? `${formatFixed(quote.quoteVolume, 0)} ${instrument.quote}` : "–"}</span>
    </button>
  );
}
