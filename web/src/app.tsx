import { useEffect, useState } from "preact/hooks";
import { account } from "./account/account.ts";
import { KeysWindow } from "./account/api_keys_dialog.tsx";
import { LoginWindow } from "./account/login_dialog.tsx";
import { useChanges } from "./common/changes.ts";
import { show } from "./common/decimal.ts";
import { HelpWindow } from "./common/dialogs.tsx";
import { AppearanceButtons, Brand } from "./common/header.tsx";
import { say } from "./common/i18n.ts";
import { clock } from "./common/time.ts";
import { market } from "./market/market.ts";
import { BookPanel } from "./panels/book_panel.tsx";
import { ChartPanel } from "./panels/chart_panel.tsx";
import { OrdersPanel } from "./panels/orders_panel.tsx";
import { PositionsPanel } from "./panels/positions_panel.tsx";
import { ticket } from "./ticket/ticket.ts";
import { TicketPanel } from "./ticket/ticket_panel.tsx";

type Window_ = "login" | "keys" | "help" | null;

export function App() {
  useChanges("settings", "market");
  const [open, setOpen] = useState<Window_>(null);
  useKeys(() => setOpen("help"));
  return (
    <>
      <Head onLogin={() => setOpen("login")} onKeys={() => setOpen("keys")} />
      <Band />
      <main>
        <ChartPanel />
        <BookPanel />
        <TicketPanel onLogin={() => setOpen("login")} onHelp={() => setOpen("help")} />
        {market.instrument?.isContract ? <PositionsPanel /> : <OrdersPanel />}
      </main>
      <Foot />
      {open === "login" && <LoginWindow onClose={() => setOpen(null)} />}
      {open === "keys" && account.session && (
        <KeysWindow session={account.session} onClose={() => setOpen(null)} />
      )}
      {open === "help" && <HelpWindow onClose={() => setOpen(null)} />}
    </>
  );
}

/** Letters count outside of fields only. */
function useKeys(onHelp: () => void): void {
  useEffect(() => {
    const press = (event: KeyboardEvent) => {
      const target = event.target as HTMLElement;
      if (event.ctrlKey || event.metaKey || event.altKey || target.closest("input, select, dialog")) {
        return;
      }
      const acts: Record<string, () => void> = {
        b: () => ticket.set({ side: "BUY" }),
        s: () => ticket.set({ side: "SELL" }),
        p: () => document.getElementById("price")?.focus(),
        a: () => document.getElementById("amount")?.focus(),
        "?": onHelp,
      };
      const act = acts[event.key.toLowerCase()];
      if (act) {
        event.preventDefault();
        act();
      }
    };
    document.addEventListener("keydown", press);
    return () => document.removeEventListener("keydown", press);
  }, []);
}

function Head({ onLogin, onKeys }: { onLogin: () => void; onKeys: () => void }) {
  useChanges("ticker", "trades", "market", "account", "connection");
  const { instrument, ticker, trades, mark } = market;
  const last = trades[0]?.price ?? ticker?.last;
  const decimals = instrument?.priceDecimals ?? 2;
  const isUp = trades[0]?.up ?? true;
  const fallen = ticker?.percent.startsWith("-");
  useEffect(() => {
    const name = instrument ? `${instrument.base}/${instrument.quote}` : "";
    document.title = [last ? show(last, decimals) : "", name, "Lockstep"].filter(Boolean).join(" · ");
  }, [last, instrument]);
  const price = (value: bigint | undefined) => (value === undefined ? "–" : show(value, decimals));
  return (
    <header>
      <Brand />
      <select
        class="market"
        aria-label={say("market")}
        value={instrument?.name}
        onChange={(event) => market.choose(event.currentTarget.value)}
      >
        {market.instruments.map((one) => (
          <option key={one.name} value={one.name}>
            {one.base}/{one.quote} {one.isContract && say("perpetual")}
          </option>
        ))}
      </select>
      <strong class={`last live ${isUp ? "buy" : "sell"}`}>{price(last)}</strong>
      <Statistic title={say("change")}>
        <b class={fallen ? "sell" : "buy"}>
          {ticker ? `${fallen ? "▼" : "▲"} ${Number(ticker.percent.replace("-", "")).toFixed(2)} %` : "–"}
        </b>
      </Statistic>
      {instrument?.isContract ? (
        <>
          <Statistic title={say("mark")}>{price(mark?.price)}</Statistic>
          <Statistic title={say("funding")}>
            <b id="funding" title={say("fundingHelp")}>
              {mark ? `${show(mark.rate * 100n, 4)} % · ${clock(mark.fundingInMs)}` : "–"}
            </b>
          </Statistic>
          <Statistic title={say("index")}>{price(mark?.index)}</Statistic>
        </>
      ) : (
        <>
          <Statistic title={say("high")}>{price(ticker?.high)}</Statistic>
          <Statistic title={say("low")}>{price(ticker?.low)}</Statistic>
        </>
      )}
      <Statistic title={say("volume")}>
        {ticker ? `${show(ticker.volume, 2)} ${instrument?.base}` : "–"}
      </Statistic>
      <nav>
        <a href="/ops">{say("operations")}</a>
        <AppearanceButtons />
        {account.session && (
          <button type="button" id="keys" onClick={onKeys}>
            {say("apiKeys")}
          </button>
        )}
        {account.user ? (
          <button type="button" class="who" onClick={() => account.logOut()} title={account.user}>
            {say("logOut")}
          </button>
        ) : (
          <button type="button" class="who" onClick={onLogin}>
            {say("logIn")}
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

type State = "connecting" | "inStep" | "leaderChanges" | "notConnected";

function stateNow(): State {
  if (!market.isLive) {
    return market.heardAt === 0 ? "connecting" : "notConnected";
  }
  const waits = account.user !== null && !account.isLive && account.wasLive;
  return waits || market.leader?.leader === -1 ? "leaderChanges" : "inStep";
}

const NOTICE_MS = 300;

/** A change that is over within 300 ms is not worth a notice. */
function useSettledState(): State {
  useChanges("connection");
  const now = stateNow();
  const [settled, settle] = useState<State>(now);
  useEffect(() => {
    const timer = window.setTimeout(() => settle(now), now === "inStep" ? 0 : NOTICE_MS);
    return () => window.clearTimeout(timer);
  }, [now]);
  useEffect(() => {
    document.body.dataset.state = settled;
  }, [settled]);
  return settled;
}

function Band() {
  const state = useSettledState();
  const text =
    state === "leaderChanges" ? say("leaderBand") : state === "notConnected" ? say("staleBand") : null;
  return (
    <div id="band" role="status" hidden={!text}>
      {text}
    </div>
  );
}

function Foot() {
  useChanges("connection", "book");
  const [clock, setClock] = useState("");
  useEffect(() => {
    const tick = () => setClock(`${new Date().toISOString().slice(11, 19)} UTC`);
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
      <b>{say(stateNow())}</b>
      {market.book.exactAt > 0 && (
        <span>
          {say("bookExact")} {market.book.exactAt.toLocaleString("en")}
        </span>
      )}
      <span class="grow" />
      {market.delayMs > 0 && <span>{market.delayMs.toFixed(0)} ms</span>}
      <span>{clock}</span>
    </footer>
  );
}
