// What deposits have left outside the balances: held deposits, dust and shortfalls.
import { formatDateTime } from "../../common/time.ts";
import type { Action } from "../admin/actions.ts";
import { operator } from "../admin/operator.ts";
import { ReadState, useRead } from "../admin/reads.tsx";
import { tView } from "./texts.ts";
import { amount, customerLink, Panel, Table, type ViewProps } from "./view.tsx";

interface AccountAmount {
  accountId: string;
  asset: string;
  amount: string;
}

interface HeldDeposit extends AccountAmount {
  externalId: string;
  network: string;
  time: number;
}

interface Uncredited {
  /** `dust` has more decimals than a Decimal holds. */
  assets: { asset: string; held: string; dust: string; shortfall: string }[];
  shortfalls: AccountAmount[];
  deposits: HeldDeposit[];
  next?: number;
}

const funds = (row: AccountAmount) => `${amount(row.amount)} ${row.asset}`;

function credit(api: string, row: HeldDeposit): Action {
  const { externalId } = row;
  return {
    title: tView("creditDepositTitle"),
    facts: [
      [tView("account"), row.accountId],
      [tView("amount"), funds(row)],
      [tView("network"), row.network],
      [tView("externalId"), externalId],
    ],
    warning: tView("creditDepositWarning"),
    // An external id has no quotes.
    command: `lockstep admin custody approve -- '${externalId}'`,
    steps: [{ method: "POST", path: `${api}/custody/deposit/approve`, parameters: { externalId } }],
  };
}

export function DepositPanels({ venue: { api }, onAction }: ViewProps) {
  const page = useRead<Uncredited>("deposits", () => operator.read(`${api}/custody/deposits`, {}));
  const { assets = [], shortfalls = [], deposits, next } = page.value ?? {};
  const button = (row: HeldDeposit) => (
    <button type="button" class="small approve" onClick={() => onAction(credit(api, row))}>
      {tView("creditDeposit")}
    </button>
  );
  return (
    <>
      <Panel id="held-deposits" title={tView("heldDeposits")}>
        <ReadState of={page} />
        {next !== undefined && <p class="caution">{tView("moreRows")}</p>}
        <Table
          rows={deposits}
          rowKey={(row) => row.externalId}
          empty={next === undefined && tView("noHeldDeposits")}
          columns={[
            ["time", (row) => formatDateTime(row.time)],
            ["account", customerLink],
            ["amount", (row) => <b>{funds(row)}</b>, "figure"],
            ["network", (row) => row.network],
            ["externalId", (row) => row.externalId, "long"],
            operator.may("FINANCE") && ["action", button, "buttons"],
          ]}
        />
      </Panel>
      {shortfalls.length > 0 && (
        <Panel id="shortfalls" title={tView("shortfalls")}>
          <Table
            rows={shortfalls}
            empty={false}
            columns={[
              ["account", customerLink],
              ["amount", funds, "figure"],
            ]}
          />
        </Panel>
      )}
      {assets.length > 0 && (
        <Panel id="uncredited" title={tView("uncredited")}>
          <Table
            rows={assets}
            empty={false}
            columns={[
              ["asset", (row) => row.asset],
              ["heldDeposits", (row) => amount(row.held), "figure"],
              ["dust", (row) => row.dust, "figure"],
              ["shortfall", (row) => amount(row.shortfall), "figure"],
            ]}
          />
        </Panel>
      )}
    </>
  );
}
