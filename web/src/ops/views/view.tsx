// The parts that all views are built from.
import "./views.css";
import type { ComponentChildren } from "preact";
import { type Decimal, decimalsOf, formatFixed, ONE, parse } from "../../common/decimal.ts";
import type { OnAction } from "../admin/actions.ts";
import type { Venue } from "../admin/venue.ts";
import { tView, type ViewTextKey } from "./texts.ts";

export interface ViewProps {
  venue: Venue;
  /** The URL's fragment after the view's name. */
  argument: string;
  onAction: OnAction;
}

interface PanelProps {
  id: string;
  title: string;
  controls?: ComponentChildren;
  children: ComponentChildren;
}

export function Panel({ id, title, controls, children }: PanelProps) {
  return (
    <section id={id}>
      <div class="panel-head">
        <h2>{title}</h2>
        {controls}
      </div>
      {children}
    </section>
  );
}

export type Column<Row> = [
  title: ViewTextKey,
  cell: (row: Row) => ComponentChildren,
  style?: "figure" | "long" | "buttons",
];

interface TableProps<Row> {
  rows: Row[] | undefined;
  columns: (Column<Row> | false)[];
  /** The text for a table without rows; false while rows may be missing. */
  empty: string | false;
  /** Keeps a row's buttons with the row when other rows come and go. */
  rowKey?: (row: Row) => string;
}

export function Table<Row>({ rows, columns, empty, rowKey }: TableProps<Row>) {
  if (!rows?.length) {
    return rows && empty ? <p class="empty">{empty}</p> : null;
  }
  const shown = columns.filter((column) => column !== false);
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll the table
    <div class="rows" tabIndex={0}>
      <table>
        <thead>
          <tr>
            {shown.map(([title, , style]) => (
              <th key={title} class={style}>
                {tView(title)}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map((row, index) => (
            <tr key={rowKey?.(row) ?? index} data-row={rowKey?.(row)}>
              {shown.map(([title, cell, style]) => (
                <td key={title} class={style} data-title={tView(title)}>
                  {cell(row)}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}

export const clusterColumn = (venue: Venue): Column<{ cluster: string }> | false =>
  venue.scope === "allClusters" && ["cluster", (row) => row.cluster];

export const customerLink = ({ accountId }: { accountId: string }) => (
  <a href={`#customers/${accountId}`}>{accountId}</a>
);

/** Formats an amount with all its significant digits. */
export function amount(value: string | Decimal): string {
  const number = typeof value === "string" ? parse(value) : value;
  return formatFixed(number, decimalsOf(number));
}

/** Formats a price for which the exchange sends 0 if there is none. */
export const optionalPrice = (text: string): string => (parse(text) === 0n ? "–" : amount(text));

/** Formats a price that the exchange calculates, such as a mark price, to about seven digits. 0 means that there is none. */
export function calculatedPrice(text: string): string {
  const price = parse(text);
  const wholeDigits = price < ONE ? -1 : String(price / ONE).length;
  return price === 0n ? "–" : formatFixed(price, Math.min(decimalsOf(price), Math.max(2, 7 - wholeDigits)));
}

export const signedAmount = (text: string) => (
  <span class={parse(text) < 0n ? "sell" : "buy"}>{amount(text)}</span>
);
