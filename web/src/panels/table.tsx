// Building blocks of the tables below the chart.
import { useEffect, useState } from "preact/hooks";
import { account } from "../account/account.ts";
import { type TextKey, t } from "../common/i18n.ts";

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

export function Table({
  columns,
  empty,
  children,
}: {
  columns: (TextKey | "")[];
  empty: TextKey;
  children: preact.VNode[];
}) {
  if (children.length === 0) {
    return <p class="empty">{account.user ? t(empty) : t("logInToSee")}</p>;
  }
  return (
    <table>
      <thead>
        <tr>
          {columns.map((textKey) => (
            <th key={textKey}>{textKey && t(textKey)}</th>
          ))}
        </tr>
      </thead>
      <tbody>{children}</tbody>
    </table>
  );
}
