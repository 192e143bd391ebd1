// The building blocks of the wallet's views.
import type { ComponentChildren } from "preact";
import type { Rejection } from "../account/session.ts";
import { explain } from "./errors.ts";
import { type TextKey, tw } from "./texts.ts";

export function Panel({ id, title, children }: { id: string; title: TextKey; children: ComponentChildren }) {
  return (
    <section id={id}>
      <h2>{tw(title)}</h2>
      {children}
    </section>
  );
}

/** A list of labelled values, without the empty ones. */
export function Facts({ facts }: { facts: [label: TextKey, value: ComponentChildren][] }) {
  return (
    <dl class="facts">
      {facts
        .filter(([, value]) => value)
        .map(([label, value]) => (
          <div key={label} data-fact={label}>
            <dt>{tw(label)}</dt>
            <dd>{value}</dd>
          </div>
        ))}
    </dl>
  );
}

export type Column<Row> = [title: TextKey, cell: (row: Row) => ComponentChildren, kind?: "number" | "long"];

/** Shows nothing until `rows` has loaded. On a narrow screen, each row becomes a list of labelled values. */
export function Table<Row>({
  rows,
  columns,
  rowKey,
  empty,
}: {
  rows: Row[] | undefined;
  columns: Column<Row>[];
  rowKey: (row: Row) => string;
  empty: TextKey;
}) {
  if (!rows?.length) {
    return rows ? <p class="soft">{tw(empty)}</p> : null;
  }
  return (
    <table>
      <thead>
        <tr>
          {columns.map(([title, , kind]) => (
            <th key={title} class={kind}>
              {tw(title)}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map((row) => (
          <tr key={rowKey(row)} data-row={rowKey(row)}>
            {columns.map(([title, cell, kind]) => (
              <td key={title} class={kind} data-title={tw(title)}>
                {cell(row)}
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

/** The result of the user's last action: a success message or an error. */
export type Outcome = TextKey | Rejection | null;

export function OutcomeMessage({ outcome }: { outcome: Outcome }) {
  if (typeof outcome === "string") {
    return (
      <p role="status" class="outcome buy">
        ✓ {tw(outcome)}
      </p>
    );
  }
  return (
    outcome && (
      <p role="alert" class="outcome sell">
        {explain(outcome)}
      </p>
    )
  );
}
