// The frame that a node's page and a Coordinator's page share. The URL's fragment selects the view: #customers/alice.
import type { ComponentType } from "preact";
import { useEffect, useLayoutEffect, useState } from "preact/hooks";
import { useChanges } from "../common/changes.ts";
import { AppearanceButtons, Brand } from "../common/header.tsx";
import { t } from "../common/i18n.ts";
import { PanelState } from "../common/panel_state.tsx";
import type { Action, OnAction } from "./admin/actions.ts";
import { ConfirmDialog } from "./admin/confirm_dialog.tsx";
import { OperatorLoginDialog } from "./admin/login_dialog.tsx";
import { operator } from "./admin/operator.ts";
import { ReadState, useRead } from "./admin/reads.tsx";
import { loadVenue } from "./admin/venue.ts";
import { tOps } from "./i18n.ts";
import { CustomersView } from "./views/customers_view.tsx";
import { MarketsView } from "./views/markets_view.tsx";
import { RiskView } from "./views/risk_view.tsx";
import { UnfinishedActions } from "./views/unfinished_actions.tsx";
import { WithdrawalsView } from "./views/withdrawals_view.tsx";

const VIEWS = [
  { name: "markets", View: MarketsView },
  { name: "customers", View: CustomersView },
  { name: "withdrawals", View: WithdrawalsView },
  { name: "risk", View: RiskView },
] as const;

interface Props {
  home: "health" | "clusters";
  /** The first view, which needs no login. */
  Home: ComponentType<{ onAction: OnAction; onLogin: () => void }>;
}

export function OperatorPage({ home, Home }: Props) {
  useChanges("settings", "operator");
  useEffect(() => void operator.restoreLogin(), []);
  const [action, setAction] = useState<Action | null>(null);
  const [showsLogin, setShowsLogin] = useState(false);
  const [viewName, argument] = useFragment();
  const view = VIEWS.find(({ name }) => name === viewName);
  const venue = useRead(view ? "venue" : null, loadVenue);
  const { profile } = operator;
  const onLogin = () => setShowsLogin(true);
  return (
    <>
      <header class="operator">
        <Brand />
        <nav class="views" aria-label={tOps("views")}>
          {[home, ...VIEWS.map(({ name }) => name)].map((name) => (
            <a key={name} href={`#${name}`} aria-current={name === (view?.name ?? home) && "page"}>
              {tOps(name)}
            </a>
          ))}
        </nav>
        <nav>
          {profile && <span id="roles">{operator.may("ADMIN") ? "ADMIN" : operator.roles.join(" · ")}</span>}
          {home === "health" && <a href="/">{tOps("trading")}</a>}
          <AppearanceButtons />
          <button type="button" class="login" onClick={() => (profile ? operator.logOut() : onLogin())}>
            {t(profile ? "logOut" : "logIn")}
          </button>
        </nav>
      </header>
      {view ? (
        <main class="desk">
          {profile ? <ReadState of={venue} /> : <LoginPrompt onLogin={onLogin} />}
          {venue.value?.scope === "oneCluster" && (
            <p class="caution" id="scope">
              {tOps("cluster")} {profile?.cluster}: {tOps("oneClusterOnly")}
            </p>
          )}
          {venue.value?.scope === "allClusters" && <UnfinishedActions />}
          {venue.value && <view.View venue={venue.value} argument={argument} onAction={setAction} />}
        </main>
      ) : (
        <Home onAction={setAction} onLogin={onLogin} />
      )}
      {action && <ConfirmDialog action={action} onClose={() => setAction(null)} />}
      {showsLogin && <OperatorLoginDialog onClose={() => setShowsLogin(false)} />}
    </>
  );
}

function LoginPrompt({ onLogin }: { onLogin: () => void }) {
  const { isVerifying, loginError } = operator;
  return isVerifying ? (
    <PanelState state={loginError ? "failed" : "loading"} error={loginError} />
  ) : (
    <div id="login-prompt">
      <p>{tOps("adminToSee")}</p>
      {loginError && <p class="bad">{loginError}</p>}
      <button type="button" class="main-action" onClick={onLogin}>
        {t("logIn")}
      </button>
    </div>
  );
}

function useFragment(): [view: string, argument: string] {
  const [hash, setHash] = useState(location.hash);
  useLayoutEffect(() => {
    const update = () => setHash(location.hash);
    window.addEventListener("hashchange", update);
    return () => window.removeEventListener("hashchange", update);
  }, []);
  const [view = "", argument = ""] = hash.slice(1).split("/");
  try {
    return [view, decodeURIComponent(argument)];
  } catch {
    return [view, argument]; // a stray % in a typed address
  }
}
