// Building blocks of the tables below the chart.
import "./table.css";
import { useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";
import { account } from "../account/account.ts";
import { tTrade } from "../account/trade_texts.ts";
import { type TextKey, t } from "../common/i18n.ts";
import { PanelState } from "../common/panel_state.tsx";
import type { LoadState } from "../common/resource.ts";

/** A button that needs a second click to confirm. */
export function ConfirmButton({
  textKey,
  confirmKey,
  action,
}: {
  textKey: TextKey;
  confirmKey: TextKey;
  action: () => Promise<void>;
}) {
  const [isArmed, setArmed] = useState(false);
  useEffect(() => {
    const timer = window.setTimeout(() => setArmed(false), 4_000);
    return () => window.clearTimeout(timer);
  }, [isArmed]);
  const press = () => {
    if (isArmed) {
      void action();
    }
    setArmed(!isArmed);
  };
  return (
    <button type="button" class={isArmed ? "small armed" : "small"} onClick={press}>
      {t(isArmed ? confirmKey : textKey)}
    </button>
  );
}

interface TableProps {
  /** The titles. An empty title is the column of buttons. */
  columns: string[];
  /** Says that there are no rows. The table claims this only in the state "ready". */
  empty: string;
  state: LoadState;
  footer?: preact.ComponentChildren;
  children: preact.VNode[];
}

export function Table({ columns, empty, state, footer, children }: TableProps) {
  const body = useRef<HTMLTableSectionElement>(null);
  // A narrow panel shows each row as a card, in which every cell repeats its column's title.
  useLayoutEffect(() => {
    for (const cell of body.current?.querySelectorAll("td") ?? []) {
      const title = columns[cell.cellIndex] ?? "";
      if (cell.dataset.title !== title) {
        cell.dataset.title = title;
      }
    }
  });
  if (!account.user || children.length === 0) {
    return (
      <div class="scroll account-table">
        {account.user && state !== "ready" ? (
          <PanelState state={state} />
        ) : (
          <p class="empty">{account.user ? empty : t("logInToSee")}</p>
        )}
      </div>
    );
  }
  return (
    <>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll the rows */}
      <div class="scroll account-table" tabIndex={0}>
        <table>
          <thead>
            <tr>
              {columns.map((title) => (
                <th key={title} aria-label={title ? undefined : tTrade("actions")}>
                  {title}
                </th>
              ))}
            </tr>
          </thead>
          <tbody ref={body}>{children}</tbody>
        </table>
        {footer && <p class="table-footer">{footer}</p>}
      </div>
      <PanelState state={state} />
    </>
  );
}
