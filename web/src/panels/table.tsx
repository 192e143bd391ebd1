// What the tables below the chart are made of.
import { useEffect, useState } from "preact/hooks";
import { account } from "../account/account.ts";
import { say, type Word } from "../common/i18n.ts";

/** Asks once more, in the same place. */
export function TwoClicks({ word, sure, act }: { word: Word; sure: Word; act: () => Promise<void> }) {
  const [isSure, setSure] = useState(false);
  useEffect(() => {
    const timer = window.setTimeout(() => setSure(false), 4_000);
    return () => window.clearTimeout(timer);
  }, [isSure]);
  const press = () => {
    if (isSure) {
      void act();
    }
    setSure(!isSure);
  };
  return (
    <button type="button" class={isSure ? "small sure" : "small"} onClick={press}>
      {say(isSure ? sure : word)}
    </button>
  );
}

export function Table({
  heads,
  empty,
  children,
}: {
  heads: (Word | "")[];
  empty: Word;
  children: preact.VNode[];
}) {
  if (children.length === 0) {
    return <p class="empty">{account.user ? say(empty) : say("logInToSee")}</p>;
  }
  return (
    <table>
      <thead>
        <tr>
          {heads.map((word) => (
            <th key={word}>{word && say(word)}</th>
          ))}
        </tr>
      </thead>
      <tbody>{children}</tbody>
    </table>
  );
}
