import { formatDateTime } from "../../common/time.ts";
import { operator } from "../admin/operator.ts";
import {
  ClustersState,
  isComplete,
  REFRESH_MS,
  ReadState,
  useClusterRows,
  useRead,
} from "../admin/reads.tsx";
import {
  type Customer,
  type CustomerCommand,
  customerAction,
  findCustomer,
  loadAccounts,
  type ResetCommand,
  resetAction,
} from "./customer.ts";
import { KeysPanel, OrdersPanel, PositionsPanel, WalletsPanel } from "./customer_panels.tsx";
import { StatementPanel } from "./statement_panel.tsx";
import { tView } from "./texts.ts";
import { clusterColumn, Panel, Table, type ViewProps } from "./view.tsx";

const LOOKUP_MS = 10_000;
/** Keeps a customer with many sub-accounts within the rate limit. */
const MS_PER_REQUEST = 200;

export function CustomersView({ venue, argument: query, onAction }: ViewProps) {
  const lookup = useRead(query || null, () => findCustomer(query), LOOKUP_MS);
  const customer = lookup.value;
  const isFound = customer !== undefined && customer.accountIds.length > 0;
  return (
    <>
      <section id="customer-search">
        <form
          onSubmit={(event) => {
            event.preventDefault();
            const text = String(new FormData(event.currentTarget).get("customer")).trim();
            location.hash = `customers/${encodeURIComponent(text)}`;
            if (text === query) {
              lookup.reload();
            }
          }}
        >
          <input
            key={query}
            type="search"
            name="customer"
            defaultValue={query}
            aria-label={tView("nameOrId")}
            placeholder={tView("nameOrId")}
            autocomplete="off"
            spellcheck={false}
          />
          <button type="submit" class="main-action">
            {tView("search")}
          </button>
        </form>
        {query ? <ReadState of={lookup} /> : <p class="empty">{tView("searchHelp")}</p>}
        {customer?.lookupError && (
          <p class="caution" role="status">
            {tView(isFound ? "onlyThisAccount" : "searchById")}{" "}
            <span class="soft">{customer.lookupError}</span>
          </p>
        )}
      </section>
      {customer && !isFound && !customer.lookupError && <NotFound />}
      {isFound && (
        <CustomerDetails
          key={String(customer.accountIds)}
          venue={venue}
          customer={customer}
          onAction={onAction}
        />
      )}
    </>
  );
}

const NotFound = () => (
  <p class="empty" id="no-customer" role="status">
    {tView("noCustomer")}
  </p>
);

function CustomerDetails({
  venue,
  customer,
  onAction,
}: Omit<ViewProps, "argument"> & { customer: Customer }) {
  const { user, accountIds } = customer;
  const refreshMs = Math.max(REFRESH_MS, accountIds.length * venue.clusters.length * MS_PER_REQUEST);
  const accounts = useClusterRows(
    venue,
    String(accountIds),
    (cluster) => loadAccounts(venue, cluster, accountIds),
    refreshMs,
  );
  const rows = accounts.value?.rows ?? [];
  if (!user && isComplete(accounts) && rows.length === 0) {
    return <NotFound />;
  }
  // A cluster that does not respond may hold either status.
  const mayBe = (status: string) =>
    !isComplete(accounts) || accounts.state !== "ready" || rows.some((row) => row.status === status);
  const button = (command: CustomerCommand) => (
    <button
      key={command}
      type="button"
      class="small"
      id={command}
      onClick={() => onAction(customerAction(venue, customer, command))}
    >
      {tView(command)}
    </button>
  );
  const resetButton = (command: ResetCommand) =>
    user && (
      <button type="button" class="small" id={command} onClick={() => onAction(resetAction(user, command))}>
        {tView(command)}
      </button>
    );
  const mayReset = operator.may("SUPPORT") && user?.roles.length === 0;
  const mayAct = operator.may("RISK") && accounts.state !== "loading";
  const controls = (mayReset || mayAct) && (
    <>
      {mayReset && resetButton("reset-password")}
      {mayReset && user?.hasAuthenticator && resetButton("reset-authenticator")}
      {mayAct && button("cancel-orders")}
      {mayAct && button("close-positions")}
      {mayAct && mayBe("DISABLED") && button("unfreeze")}
      {mayAct && mayBe("ACTIVE") && button("freeze")}
    </>
  );
  return (
    <>
      <Panel id="customer" title={user?.name ?? `${tView("account")} ${accountIds[0]}`} controls={controls}>
        {user && (
          <p class="remark soft">
            {tView("registered")} {formatDateTime(user.createdAt)} UTC ·{" "}
            {tView(user.hasAuthenticator ? "twoFactorOn" : "twoFactorOff")}
            {user.hasPassword === false && ` · ${tView("noPassword")}`}
            {user.isDisabled && <span class="bad"> · {tView("loginDisabled")}</span>}
          </p>
        )}
        <ClustersState of={accounts} />
        <Table
          rows={rows}
          empty={false}
          columns={[
            ["account", (row) => row.accountId],
            clusterColumn(venue),
            [
              "status",
              (row) => <span class={row.status === "ACTIVE" ? "buy" : "bad"}>{tView(row.status)}</span>,
            ],
            [
              "label",
              (row) => user?.accounts.find(({ accountId }) => accountId === row.accountId)?.label || "–",
            ],
            ["feeTier", (row) => row.feeTier, "figure"],
            ["openOrders", (row) => `${row.openOrders}${row.moreOpenOrders ? "+" : ""}`, "figure"],
          ]}
        />
      </Panel>
      <WalletsPanel venue={venue} accounts={accounts} />
      <PositionsPanel venue={venue} accounts={accounts} />
      <OrdersPanel venue={venue} accounts={accounts} />
      {user && <KeysPanel user={user} />}
      <StatementPanel venue={venue} accountIds={accountIds} />
    </>
  );
}
