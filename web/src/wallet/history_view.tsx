// Deposits, withdrawals and transfers, newest first. Each list also appears below its form.
import { useEffect, useRef, useState } from "preact/hooks";
import { parse } from "../common/decimal.ts";
import { PanelState } from "../common/panel_state.tsx";
import { useResource } from "../common/resource.ts";
import { formatDateTime } from "../common/time.ts";
import { type Destination, DestinationFacts, formatAddress } from "./address_book.tsx";
import { formatAmount } from "./amount.tsx";
import type { Funds } from "./funds.ts";
import { type Column, Facts, Panel, Table } from "./layout.tsx";
import { CAPITAL, POLL_MS, read } from "./requests.ts";
import { useReview } from "./review_dialog.tsx";
import { type TextKey, tw } from "./texts.ts";

const PAGE_ROWS = 10;
const MAX_TRANSFERS_PER_REQUEST = 100;

interface Payment extends Destination {
  id: string;
  coin: string;
  amount: string;
  txId?: string;
  /** 1: the operator has booked it directly. */
  transferType: number;
}

interface Deposit extends Payment {
  insertTime: number;
  status: 0 | 1 | 2;
}

interface Withdrawal extends Payment {
  applyTime: string;
  transactionFee: string;
  status: number;
}

interface Transfer {
  tranId: number;
  timestamp: number;
  asset: string;
  amount: string;
  type: string;
}

const DEPOSIT_STATES = [
  { text: "held", colour: "warn" },
  { text: "completed", colour: "buy" },
  { text: "reversed", colour: "sell" },
] as const;

const WITHDRAWAL_STATES: Record<number, { text: TextKey; colour: string; isOpen?: true }> = {
  1: { text: "cancelled", colour: "soft" },
  2: { text: "awaitingApproval", colour: "warn", isOpen: true },
  3: { text: "rejected", colour: "sell" },
  4: { text: "processing", colour: "warn", isOpen: true },
  5: { text: "failed", colour: "sell" },
  6: { text: "completed", colour: "buy" },
};

const ROUTE_COLUMNS: Column<Payment>[] = [
  ["network", (row) => (row.transferType === 1 ? tw("manualPayment") : row.network)],
  ["address", (row) => formatAddress(row) || "–", "long"],
  ["txId", (row) => row.txId || "–", "long"],
];

export function HistoryView({ funds }: { funds: Funds }) {
  return (
    <>
      <DepositHistory funds={funds} />
      <WithdrawalHistory funds={funds} />
      {funds.futures.value !== null && <TransferHistory funds={funds} />}
    </>
  );
}

export function DepositHistory({ funds }: { funds: Funds }) {
  return (
    <Panel id="deposits" title="deposits">
      <PagedTable<Deposit>
        revision={funds.revision}
        load={(offset, limit) => read(`${CAPITAL}/deposit/hisrec`, { offset, limit })}
        rowKey={(row) => row.id}
        columns={[
          ["time", (row) => formatDateTime(row.insertTime)],
          ["amount", (row) => formatAmount(parse(row.amount), row.coin), "number"],
          ...ROUTE_COLUMNS,
          [
            "status",
            (row) => (
              <span class={DEPOSIT_STATES[row.status].colour}>{tw(DEPOSIT_STATES[row.status].text)}</span>
            ),
            "number",
          ],
        ]}
      />
    </Panel>
  );
}

export function WithdrawalHistory({ funds }: { funds: Funds }) {
  const review = useReview(funds.refresh);
  const cancel = (row: Withdrawal) =>
    review.open({
      title: "cancelWithdrawal",
      success: "withdrawalCancelled",
      details: (
        <>
          <DestinationFacts {...row} />
          <Facts
            facts={[["refund", formatAmount(parse(row.amount) + parse(row.transactionFee), row.coin)]]}
          />
        </>
      ),
      change: () => ({ method: "POST", path: `${CAPITAL}/withdraw/cancel`, parameters: { id: row.id } }),
    });
  const status = (row: Withdrawal) => {
    const state = WITHDRAWAL_STATES[row.status];
    return (
      <span class={state?.colour}>
        {state ? tw(state.text) : row.status}
        {state?.isOpen && (
          <button type="button" class="action" onClick={() => cancel(row)}>
            {tw("cancel")}
          </button>
        )}
      </span>
    );
  };
  return (
    <Panel id="withdrawals" title="withdrawals">
      {review.element}
      <PagedTable<Withdrawal>
        revision={funds.revision}
        load={(offset, limit) => read(`${CAPITAL}/withdraw/history`, { offset, limit })}
        rowKey={(row) => row.id}
        columns={[
          ["time", (row) => row.applyTime],
          ["amount", (row) => formatAmount(parse(row.amount), row.coin), "number"],
          ["fee", (row) => formatAmount(parse(row.transactionFee)), "number"],
          ...ROUTE_COLUMNS,
          ["status", status, "number"],
        ]}
      />
    </Panel>
  );
}

export function TransferHistory({ funds }: { funds: Funds }) {
  return (
    <Panel id="transfers" title="transfers">
      <PagedTable
        revision={funds.revision}
        load={readTransfers}
        rowKey={(row) => String(row.tranId)}
        columns={[
          ["time", (row) => formatDateTime(row.timestamp)],
          ["from", (row) => tw(row.type === "MAIN_UMFUTURE" ? "spot" : "futures")],
          ["to", (row) => tw(row.type === "MAIN_UMFUTURE" ? "futures" : "spot")],
          ["amount", (row) => formatAmount(parse(row.amount), row.asset), "number"],
        ]}
      />
    </Panel>
  );
}

/** The API lists each direction separately, so a page needs all newer rows of both directions. */
async function readTransfers(offset: number, limit: number): Promise<Transfer[]> {
  const size = Math.min(offset + limit, MAX_TRANSFERS_PER_REQUEST);
  const requests = ["MAIN_UMFUTURE", "UMFUTURE_MAIN"].flatMap((type) =>
    Array.from({ length: Math.ceil((offset + limit) / size) }, (_, page) =>
      read<{ rows?: Transfer[] }>("/sapi/v1/asset/transfer", { type, size, current: page + 1 }),
    ),
  );
  const rows = (await Promise.all(requests)).flatMap((page) => page.rows ?? []);
  return rows.sort((a, b) => b.tranId - a.tranId).slice(offset, offset + limit);
}

function PagedTable<Row>({
  revision,
  load,
  rowKey,
  columns,
}: {
  revision: number;
  load: (offset: number, limit: number) => Promise<Row[]>;
  rowKey: (row: Row) => string;
  columns: Column<Row>[];
}) {
  const [page, setPage] = useState(0);
  // One extra row tells whether there is another page.
  const rows = useResource(String(page), () => load(page * PAGE_ROWS, PAGE_ROWS + 1), POLL_MS);
  const firstRevision = useRef(revision);
  useEffect(() => {
    if (revision !== firstRevision.current) {
      rows.reload();
    }
  }, [revision]);
  const hasOlder = (rows.value?.length ?? 0) > PAGE_ROWS;
  return (
    <>
      <PanelState {...rows} />
      <Table rows={rows.value?.slice(0, PAGE_ROWS)} rowKey={rowKey} columns={columns} empty="noRecords" />
      {(page > 0 || hasOlder) && (
        <div class="buttons">
          <button type="button" class="secondary" disabled={page === 0} onClick={() => setPage(page - 1)}>
            {tw("newer")}
          </button>
          <button type="button" class="secondary" disabled={!hasOlder} onClick={() => setPage(page + 1)}>
            {tw("older")}
          </button>
        </div>
      )}
    </>
  );
}
