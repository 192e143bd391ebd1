import { formatDateTime } from "../../common/time.ts";
import type { Action } from "../admin/actions.ts";
import { operator } from "../admin/operator.ts";
import { ReadState, useRead } from "../admin/reads.tsx";
import { DepositPanels } from "./deposit_panels.tsx";
import { tView } from "./texts.ts";
import { amount, customerLink, Panel, Table, type ViewProps } from "./view.tsx";

/** What an operator can still decide in each open state. */
const DECISIONS = { HELD: ["reject", "approve"], APPROVED: ["reject"], CLAIMED: [] } as const;
type State = keyof typeof DECISIONS;

interface Withdrawal {
  id: string;
  accountId: string;
  asset: string;
  network: string;
  address: string;
  addressTag?: string;
  /** What the address receives, after the fee. */
  amount: string;
  fee: string;
  approvalsMissing: number;
  time: number;
}

interface WithdrawalsPage {
  withdrawals: Withdrawal[];
  next?: number;
}

const ENOUGH_ROWS = 200;

/** A page can be empty although later pages have rows, and a row can appear on two pages. */
async function loadWithdrawals(api: string, state: State) {
  const rows = new Map<string, Withdrawal>();
  let from: number | undefined = 0;
  while (from !== undefined && rows.size < ENOUGH_ROWS) {
    const page: WithdrawalsPage = await operator.read(`${api}/custody/withdrawals`, { state, from });
    for (const row of page.withdrawals) {
      rows.set(row.id, row);
    }
    from = page.next;
  }
  return { rows: [...rows.values()].sort((a, b) => a.time - b.time), hasMore: from !== undefined };
}

const destination = ({ address, addressTag }: Withdrawal) =>
  addressTag ? `${address} (${tView("tag")} ${addressTag})` : address;

function decide(api: string, row: Withdrawal, decision: "approve" | "reject"): Action {
  const approval = row.approvalsMissing > 1 ? "firstApproval" : "lastApproval";
  return {
    title: tView(`${decision}Title`),
    facts: [
      [tView("account"), row.accountId],
      [tView("payout"), `${amount(row.amount)} ${row.asset}`],
      [tView("fee"), `${amount(row.fee)} ${row.asset}`],
      [tView("network"), row.network],
      [tView("address"), destination(row)],
    ],
    warning: tView(decision === "approve" ? approval : "refund"),
    command: `lockstep admin withdrawal ${decision} ${row.id}`,
    steps: [{ method: "POST", path: `${api}/custody/withdrawal/${decision}`, parameters: { id: row.id } }],
  };
}

export function WithdrawalsView(props: ViewProps) {
  return (
    <>
      <WithdrawalsPanel {...props} state="HELD" />
      <WithdrawalsPanel {...props} state="APPROVED" />
      <WithdrawalsPanel {...props} state="CLAIMED" />
      <DepositPanels {...props} />
    </>
  );
}

function WithdrawalsPanel({ venue: { api }, onAction, state }: ViewProps & { state: State }) {
  const withdrawals = useRead(state, () => loadWithdrawals(api, state));
  const decisions = operator.may("FINANCE") ? DECISIONS[state] : [];
  const buttons = (row: Withdrawal) =>
    decisions.map((decision) => (
      <button
        key={decision}
        type="button"
        class={`small ${decision}`}
        onClick={() => onAction(decide(api, row, decision))}
      >
        {tView(decision)}
      </button>
    ));
  return (
    <Panel id={state.toLowerCase()} title={tView(state)}>
      <ReadState of={withdrawals} />
      {withdrawals.value?.hasMore && <p class="caution">{tView("moreRows")}</p>}
      <Table
        rows={withdrawals.value?.rows}
        rowKey={(row) => row.id}
        empty={tView("noWithdrawals")}
        columns={[
          ["id", (row) => row.id],
          ["time", (row) => formatDateTime(row.time)],
          ["account", customerLink],
          ["payout", (row) => <b>{`${amount(row.amount)} ${row.asset}`}</b>, "figure"],
          ["fee", (row) => amount(row.fee), "figure"],
          ["network", (row) => row.network],
          ["address", destination, "long"],
          state === "HELD" && ["approvalsMissing", (row) => row.approvalsMissing, "figure"],
          decisions.length > 0 && ["action", buttons, "buttons"],
        ]}
      />
    </Panel>
  );
}
