import { useEffect, useState } from "preact/hooks";
import { account } from "./account/account.ts";
import { ApiKeysDialog } from "./account/api_keys_dialog.tsx";
import { LoginDialog, useIsDemo } from "./account/login_dialog.tsx";
import { useChanges } from "./common/changes.ts";
import { HelpDialog } from "./common/dialogs.tsx";
import { AppearanceButtons, Brand } from "./common/header.tsx";
import { t } from "./common/i18n.ts";
import { market } from "./market/market.ts";
import { BookPanel } from "./panels/book_panel.tsx";
import { ChartPanel } from "./panels/chart_panel.tsx";
import { MarketList } from "./panels/market_list.tsx";
import { MarketSummary } from "./panels/market_summary.tsx";
import { OrdersPanel } from "./panels/orders_panel.tsx";
import { PositionsPanel } from "./panels/positions_panel.tsx";
import { StatusFrame } from "./panels/status_line.tsx";
import { ticket } from "./ticket/ticket.ts";
import { TicketPanel } from "./ticket/ticket_panel.tsx";

type DialogName = "login" | "demo" | "keys" | "help" | "markets" | null;

export function App() {
  useChanges("settings", "market");
  const [open, setOpen] = useState<DialogName>(null);
  const isDemo = useIsDemo();
  useShortcuts(setOpen);
  return (
    <>
      <header class="trading">
        <Brand />
        <MarketSummary onOpenList={() => setOpen("markets")} />
        <Navigation onLogin={() => setOpen("login")} onKeys={() => setOpen("keys")} />
      </header>
      <StatusFrame>
        <main>
          <ChartPanel />
          <BookPanel />
          <TicketPanel
            isDemo={isDemo}
            onLogin={() => setOpen(isDemo ? "demo" : "login")}
            onHelp={() => setOpen("help")}
          />
          {market.instrument?.isContract ? <PositionsPanel /> : <OrdersPanel />}
        </main>
      </StatusFrame>
      {open === "markets" && <MarketList onClose={() => setOpen(null)} />}
      {open === "login" && <LoginDialog onClose={() => setOpen(null)} />}
      {open === "demo" && <LoginDialog startsDemo onClose={() => setOpen(null)} />}
      {open === "keys" && account.session && (
        <ApiKeysDialog session={account.session} onClose={() => setOpen(null)} />
      )}
      {open === "help" && <HelpDialog onClose={() => setOpen(null)} />}
    </>
  );
}

/** Installs the keyboard shortcuts. They are inactive inside fields and dialogs. */
function useShortcuts(openDialog: (name: DialogName) => void): void {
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
        "/": () => openDialog("markets"),
        "?": () => openDialog("help"),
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

function Navigation({ onLogin, onKeys }: { onLogin: () => void; onKeys: () => void }) {
  useChanges("account", "connection");
  return (
    <nav>
      <a href="/wallet">{t("wallet")}</a>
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
  );
}
