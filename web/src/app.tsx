import { useEffect, useState } from "preact/hooks";
import { account } from "./account/account.ts";
import { ApiKeysDialog } from "./account/api_keys_dialog.tsx";
import { LoginDialog } from "./account/login_dialog.tsx";
import { useChanges } from "./common/changes.ts";
import { formatFixed } from "./common/decimal.ts";
import { HelpDialog } from "./common/dialogs.tsx";
import { AppearanceButtons, Brand } from "./common/header.tsx";
import { t } from "./common/i18n.ts";
import { formatTime } from "./common/time.ts";
import { market } from "./market/market.ts";
import { BookPanel } from "./panels/book_panel.tsx";
import { ChartPanel } from "./panels/chart_panel.tsx";
import { OrdersPanel } from "./panels/orders_panel.tsx";
import { PositionsPanel } from "./panels/positions_panel.tsx";
import { ticket } from "./ticket/ticket.ts";
import { TicketPanel } from "./ticket/ticket_panel.tsx";

type DialogName = "login" | "keys" | "help" | null;

export function App() {
  useChanges("settings", "market");
  const [open, setOpen] = useState<DialogName>(null);
  useShortcuts(() => setOpen("help"));
  return (
    <>
      <Header onLogin={() => setOpen("login")} onKeys={() => setOpen("keys")} />
      <Banner />
      <main>
        <ChartPanel />
        <BookPanel />
        <TicketPanel onLogin={() => setOpen("login")} onHelp={() => setOpen("help")} />
        {market.instrument?.isContract ? <PositionsPanel /> : <OrdersPanel />}
      </main>
      <Footer />
      {open === "login" && <LoginDialog onClose={() => setOpen(null)} />}
      {open === "keys" && account.session && (
        <ApiKeysDialog session={account.session} onClose={() => setOpen(null)} />
      )}
      {open === "help" && <HelpDialog onClose={() => setOpen(null)} />}
    </>
  );
}

/** Installs the keyboard shortcuts. They are inactive inside fields and dialogs. */
function useShortcuts(onHelp: () => void): void {
  useEffect(() => {
    const onKeyDown = (event: KeyboardEvent) => {
      const target = event.target as HTMLElement;
      if (event.ctrlKey || event.metaKey || event.altKey || target.closest("input, select, dialog")) {
        return;
      }
      const actions: Record<string, () => void> = {
        b: () => ticket.set({ side: "BUY" }),
        s: () => ticket.set({ side: "SELL" }),
        p: () => document.getElementById("price")?.focus(),
        a: () => document.getElementById("amount")?.focus(),
        "?": onHelp,
      };
      const action = actions[event.key.toLowerCase()];
      if (action) {
        event.preventDefault();
        action();
      }
    };
    document.addEventListener("keydown", onKeyDown);
    return () => document.removeEventListener("keydown", onKeyDown);
  }, []);
}

function Header({ onLogin, onKeys }: { onLogin: () => void; onKeys: () => void }) {
  useChanges("ticker", "trades", "market", "account", "connection");
  const { instrument, ticker, trades, mark } = market;
  const last = trades[0]?.price ?? ticker?.last;
  const decimals = instrument?.priceDecimals ?? 2;
  const isUp = trades[0]?.up ?? true;
  const isDown = ticker?.percent.startsWith("-");
  useEffect(() => {
    const name = instrument ? `${instrument.base}/${instrument.quote}` : "";
    document.title = [last ? formatFixed(last, decimals) : "", name, "Lockstep"].filter(Boolean).join(" · ");
  }, [last, instrument]);
  const price = (value: bigint | undefined) => (value === undefined ? "–" : formatFixed(value, decimals));
  return (
    <header>
      <Brand />
      <select
        class="market"
        aria-label={t("pair")}
        value={instrument?.name}
        onChange={(event) => market.select(event.currentTarget.value)}
      >
        {market.instruments.map((item) => (
          <option key={item.name} value={item.name}>
            {item.base}/{item.quote} {item.isContract && t("perpetual")}
          </option>
        ))}
      </select>
      <strong class={`last live ${isUp ? "buy" : "sell"}`}>{price(last)}</strong>
      <Statistic title={t("change24h")}>
        <b class={isDown ? "sell" : "buy"}>
          {ticker ? `${isDown ? "▼" : "▲"} ${Number(ticker.percent.replace("-", "")).toFixed(2)} %` : "–"}
        </b>
      </Statistic>
      {instrument?.isContract ? (
        <>
          <Statistic title={t("mark")}>{price(mark?.price)}</Statistic>
          <Statistic title={t("funding")}>
            <b id="funding" title={t("fundingHelp")}>
              {mark ? `${formatFixed(mark.rate * 100n, 4)} % · ${formatTime(mark.fundingInMs)}` : "–"}
            </b>
          </Statistic>
          <Statistic title={t("index")}>{price(mark?.index)}</Statistic>
        </>
      ) : (
        <>
          <Statistic title={t("high")}>{price(ticker?.high)}</Statistic>
          <Statistic title={t("low")}>{price(ticker?.low)}</Statistic>
        </>
      )}
      <Statistic title={t("volume")}>
        {ticker ? `${formatFixed(ticker.volume, 2)} ${instrument?.base}` : "–"}
      </Statistic>
      <nav>
        <a href="/ops">{t("operations")}</a>
        <AppearanceButtons />
        {account.session && (
          <button type="button" id="keys" onClick={onKeys}>
            {t("apiKeys")}
          </button>
        )}
        {account.user ? (
          <button type="button" class="login" onClick={() => account.logOut()} title={account.user}>
            {t("logOut")}
          </button>
        ) : (
          <button type="button" class="login" onClick={onLogin}>
            {t("logIn")}
          </button>
        )}
      </nav>
    </header>
  );
}

function Statistic({ title, children }: { title: string; children: preact.ComponentChildren }) {
  return (
    <div class="statistic">
      <span>{title}</span>
      {children}
    </div>
  );
}

type State = "connecting" | "connected" | "failover" | "disconnected";

function connectionState(): State {
  if (!market.isLive) {
    return market.lastMessageAt === 0 ? "connecting" : "disconnected";
  }
  const isReconnecting = account.user !== null && !account.isLive && account.wasLive;
  return isReconnecting || market.leader?.leader === -1 ? "failover" : "connected";
}

const DEBOUNCE_MS = 300;

/** Ignores a state that lasts less than 300 ms, so that the banner does not flicker. */
function useDebouncedState(): State {
  useChanges("connection");
  const now = connectionState();
  const [debounced, setDebounced] = useState<State>(now);
  useEffect(() => {
    const timer = window.setTimeout(() => setDebounced(now), now === "connected" ? 0 : DEBOUNCE_MS);
    return () => window.clearTimeout(timer);
  }, [now]);
  useEffect(() => {
    document.body.dataset.state = debounced;
  }, [debounced]);
  return debounced;
}

function Banner() {
  const state = useDebouncedState();
  const text =
    state === "failover" ? t("failoverBanner") : state === "disconnected" ? t("staleBanner") : null;
  return (
    <div id="banner" role="status" hidden={!text}>
      {text}
    </div>
  );
}

function Footer() {
  useChanges("connection", "book");
  const [time, setTime] = useState("");
  useEffect(() => {
    const tick = () => setTime(`${new Date().toISOString().slice(11, 19)} UTC`);
    tick();
    const timer = window.setInterval(tick, 1_000);
    return () => window.clearInterval(timer);
  }, []);
  return (
    <footer>
      <span class="step" aria-hidden="true">
        <i />
        <i />
        <i />
      </span>
      <b>{t(connectionState())}</b>
      {market.book.lastUpdateId > 0 && (
        <span>
          {t("bookUpdateId")} {market.book.lastUpdateId.toLocaleString("en")}
        </span>
      )}
      <span class="grow" />
      {market.latencyMs > 0 && <span>{market.latencyMs.toFixed(0)} ms</span>}
      <span>{time}</span>
    </footer>
  );
}
