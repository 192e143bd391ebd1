// The page's frame: the header, the login and the tabs. The URL's fragment selects a tab and a coin: #deposit/BTC.
import { useEffect, useLayoutEffect, useState } from "preact/hooks";
import { account } from "../account/account.ts";
import { LoginDialog } from "../account/login_dialog.tsx";
import { useChanges } from "../common/changes.ts";
import { AppearanceButtons, Brand } from "../common/header.tsx";
import { t } from "../common/i18n.ts";
import { PanelState } from "../common/panel_state.tsx";
import { BalancesView } from "./balances_view.tsx";
import { DepositView } from "./deposit_view.tsx";
import { useFunds } from "./funds.ts";
import { HistoryView } from "./history_view.tsx";
import { ProofView } from "./proof_view.tsx";
import { SecurityView } from "./security_view.tsx";
import { StatementView } from "./statement_view.tsx";
import { tw } from "./texts.ts";
import { TransferView } from "./transfer_view.tsx";
import { WithdrawView } from "./withdraw_view.tsx";

const VIEWS = {
  overview: BalancesView,
  deposit: DepositView,
  withdraw: WithdrawView,
  transfer: TransferView,
  history: HistoryView,
  statement: StatementView,
  proof: ProofView,
  security: SecurityView,
};
const TABS = Object.keys(VIEWS) as (keyof typeof VIEWS)[];

/** `restoring` settles once the tab's stored login has been tried. */
export function WalletPage({ restoring }: { restoring: Promise<void> }) {
  useChanges("settings", "connection", "market");
  const [isRestoring, setRestoring] = useState(true);
  const [isLoginOpen, setLoginOpen] = useState(false);
  useEffect(() => void restoring.finally(() => setRestoring(false)), []);
  useEffect(() => {
    document.title = `${tw("wallet")} · Lockstep`;
  });
  return (
    <>
      <header>
        <Brand />
        <h1>{tw("wallet")}</h1>
        <nav>
          <a href="/">{tw("trade")}</a>
          <AppearanceButtons />
          <button
            type="button"
            class="login"
            onClick={() => (account.user ? account.logOut() : setLoginOpen(true))}
          >
            {t(account.user ? "logOut" : "logIn")}
          </button>
        </nav>
      </header>
      {account.wasLive && !isLoginOpen ? (
        <Wallet key={account.user} /> // the key discards everything that another user loaded or typed
      ) : (
        <main class="welcome">
          {isRestoring || account.user ? (
            <PanelState state="loading" />
          ) : (
            <>
              <p>{tw("logInToSee")}</p>
              <button type="button" class="primary" onClick={() => setLoginOpen(true)}>
                {t("logIn")}
              </button>
            </>
          )}
        </main>
      )}
      {isLoginOpen && <LoginDialog onClose={() => setLoginOpen(false)} />}
    </>
  );
}

function Wallet() {
  const funds = useFunds();
  const [fragment, setFragment] = useState(location.hash);
  useLayoutEffect(() => {
    const follow = () => setFragment(location.hash);
    window.addEventListener("hashchange", follow);
    return () => window.removeEventListener("hashchange", follow);
  }, []);
  const [wanted, coin = ""] = fragment.slice(1).split("/");
  const tab = TABS.find((name) => name === wanted) ?? "overview";
  const View = VIEWS[tab];
  const missing = funds.spot.value?.missing ?? [];
  return (
    <div class="wallet">
      <nav class="views" aria-label={tw("wallet")}>
        {TABS.map((name) => (
          <a key={name} href={`#${name}`} aria-current={name === tab ? "page" : undefined}>
            {tw(name)}
          </a>
        ))}
      </nav>
      <main data-view={tab}>
        {!account.isLive && (
          <p id="reconnecting" class="callout" role="status">
            {tw("reconnecting")}
          </p>
        )}
        {missing.length > 0 && (
          <p id="missing" class="callout" role="status">
            {tw("missingClusters")} {missing.join(", ")}
          </p>
        )}
        <View key={fragment} funds={funds} coin={coin} />
      </main>
    </div>
  );
}
