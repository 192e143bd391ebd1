import { useEffect, useRef } from "preact/hooks";
import { say } from "./i18n.ts";

export function Window_({
  title,
  onClose,
  children,
}: {
  title: string;
  onClose: () => void;
  children: preact.ComponentChildren;
}) {
  const dialog = useRef<HTMLDialogElement>(null);
  useEffect(() => dialog.current?.showModal(), []);
  return (
    <dialog ref={dialog} aria-labelledby="title" onClose={onClose}>
      <h2 id="title">{title}</h2>
      {children}
      <button type="button" class="close" aria-label={say("close")} onClick={() => dialog.current?.close()}>
        ✕
      </button>
    </dialog>
  );
}

export function HelpWindow({ onClose }: { onClose: () => void }) {
  const keys = [
    ["B S", "keySide"],
    ["P", "keyPrice"],
    ["A", "keyAmount"],
    ["↑ ↓", "keyTick"],
    ["Shift ↑ ↓", "keyLarge"],
    ["Esc", "keyClose"],
    ["?", "keyAll"],
  ] as const;
  return (
    <Window_ title={say("keys")} onClose={onClose}>
      <dl class="all-keys">
        {keys.map(([names, word]) => (
          <div key={names}>
            <dt>
              {names.split(" ").map((name) => (
                <kbd key={name}>{name}</kbd>
              ))}
            </dt>
            <dd>{say(word)}</dd>
          </div>
        ))}
      </dl>
      <h2>{say("about")}</h2>
      <p class="soft">
        TradingView Lightweight Charts™, Copyright (с) 2025 TradingView, Inc.{" "}
        <a href="https://www.tradingview.com/" target="_blank" rel="noreferrer">
          https://www.tradingview.com/
        </a>
      </p>
    </Window_>
  );
}
