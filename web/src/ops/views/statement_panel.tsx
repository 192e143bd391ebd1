// One account's ledger rows on one cluster. Each cluster has its own ledger, with its own running balances.
import { useState } from "preact/hooks";
import type { Parameters } from "../../common/sign.ts";
import { formatDateTime } from "../../common/time.ts";
import { operator } from "../admin/operator.ts";
import { onCluster, ReadState, useRead } from "../admin/reads.tsx";
import { messageOf, sleep } from "../admin/signed_request.ts";
import type { Venue } from "../admin/venue.ts";
import { tView } from "./texts.ts";
import { amount, Panel, signedAmount, Table } from "./view.tsx";

interface LedgerPage {
  complete: boolean;
  next?: string;
  rows: {
    time: number;
    book: string;
    asset: string;
    amount: string;
    balance: string;
    reason: string;
    symbol?: string;
    note?: string;
  }[];
}

const DAY_MS = 86_400_000;
const PAGE_ROWS = 50;
const REFRESH_MS = 10_000;
const EXPORT_PAUSE_MS = 100; // keeps a long export within the rate limit

/** Saves a file only if all pages have arrived. */
async function downloadCsv(path: string, parameters: Parameters, fileName: string): Promise<void> {
  const pages: string[] = [];
  let after: string | null = null;
  do {
    const { text, headers } = await operator.send("GET", path, {
      ...parameters,
      format: "csv",
      ...(after ? { after } : {}),
    });
    pages.push(text);
    after = headers.get("X-Lockstep-Next");
    await sleep(EXPORT_PAUSE_MS);
  } while (after);
  const link = document.createElement("a");
  link.href = URL.createObjectURL(new Blob(pages, { type: "text/csv" }));
  link.download = fileName;
  link.click();
  window.setTimeout(() => URL.revokeObjectURL(link.href), 60_000);
}

export function StatementPanel({ venue, accountIds }: { venue: Venue; accountIds: string[] }) {
  const [filter, setFilter] = useState({
    account: accountIds[0] ?? "",
    cluster: venue.clusters[0] ?? "",
    from: formatDateTime(Date.now() - 7 * DAY_MS).slice(0, 10),
    to: "",
  });
  const [cursors, setCursors] = useState<string[]>([]);
  const [download, setDownload] = useState({ isRunning: false, error: "" });
  const path = `${venue.api}/ledger`;
  const parameters = {
    accountId: filter.account,
    ...onCluster(filter.cluster),
    ...(filter.from ? { startTime: Date.parse(filter.from) } : {}),
    ...(filter.to ? { endTime: Date.parse(filter.to) + DAY_MS } : {}),
  };
  const after = cursors.at(-1);
  const request = { ...parameters, limit: PAGE_ROWS, ...(after ? { after } : {}) };
  const page = useRead(JSON.stringify(request), () => operator.read<LedgerPage>(path, request), REFRESH_MS);
  const next = page.value?.next;

  const save = async () => {
    setDownload({ isRunning: true, error: "" });
    const name = ["statement", filter.account, filter.cluster].filter(Boolean).join("-");
    const error = await downloadCsv(path, parameters, `${name}.csv`).then(() => "", messageOf);
    setDownload({ isRunning: false, error });
  };
  const field = (name: keyof typeof filter) => ({
    name,
    value: filter[name],
    onChange: ({ currentTarget }: { currentTarget: { value: string } }) => {
      setFilter({ ...filter, [name]: currentTarget.value });
      setCursors([]);
    },
  });
  const select = (name: "account" | "cluster", values: string[]) =>
    values.length > 1 && (
      <label>
        {tView(name)}
        <select {...field(name)}>
          {values.map((value) => (
            <option key={value}>{value}</option>
          ))}
        </select>
      </label>
    );
  const controls = (
    <>
      {select("account", accountIds)}
      {select("cluster", venue.clusters)}
      <label>
        {tView("from")}
        <input type="date" {...field("from")} />
      </label>
      <label>
        {tView("to")}
        <input type="date" {...field("to")} />
      </label>
      <button type="button" class="small" id="export" disabled={download.isRunning} onClick={save}>
        {tView("exportCsv")}
      </button>
    </>
  );
  return (
    <Panel id="customer-statement" title={tView("statement")} controls={controls}>
      <ReadState of={page} />
      {download.error && (
        <p class="caution" role="alert">
          {tView("exportFailed")} {download.error}
        </p>
      )}
      {page.value?.complete === false && <p class="caution">{tView("ledgerIncomplete")}</p>}
      <Table
        rows={page.value?.rows}
        empty={tView("noEntries")}
        columns={[
          ["time", (row) => formatDateTime(row.time)],
          ["type", (row) => row.reason],
          ["wallet", (row) => row.book],
          ["asset", (row) => <b>{row.asset}</b>],
          ["amount", (row) => signedAmount(row.amount), "figure"],
          ["balance", (row) => amount(row.balance), "figure"],
          ["note", (row) => row.note || row.symbol || "", "long"],
        ]}
      />
      {(after || next) && (
        <div class="panel-head">
          <button
            type="button"
            class="small"
            disabled={!after}
            onClick={() => setCursors(cursors.slice(0, -1))}
          >
            {tView("earlier")}
          </button>
          <button
            type="button"
            class="small"
            disabled={!next}
            onClick={() => next && setCursors([...cursors, next])}
          >
            {tView("later")}
          </button>
        </div>
      )}
    </Panel>
  );
}
