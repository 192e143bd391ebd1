import { useEffect, useRef } from "preact/hooks";
import { t } from "./i18n.ts";

export function Dialog({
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
      <button type="button" class="close" aria-label={t("close")} onClick={() => dialog.current?.close()}>
        ✕
      </button>
    </dialog>
  );
}

export function HelpDialog({ onClose }: { onClose: () => void }) {
  const keys = [
    ["B S", "keySide"],
    ["/", "keyMarkets"],
    ["P", "keyPrice"],
    ["A", "keyAmount"],
    ["↑ ↓", "keyTick"],
    ["Shift ↑ ↓", "keyLarge"],
    ["Esc", "keyClose"],
    ["?", "keyAll"],
  ] as const;
  return (
    <Dialog title={t("keys")} onClose={onClose}>
      <dl class="all-keys">
        {keys.map(([names, textKey]) => (
          <div key={names}>
            <dt>
              {names.split(" ").map((name) => (
                <kbd key={name}>{name}</kbd>
              ))}
            </dt>
            <dd>{t(textKey)}</dd>
          </div>
        ))}
      </dl>
      <h2>{t("about")}</h2>
      <p class="soft">
        TradingView Lightweight Charts™, Copyright (с) 2025 TradingView, Inc.{" "}
        <a href="https://www.tradingview.com/" target="_blank" rel="noreferrer">
          https://www.tradingview.com/
        </a>
      </p>
    </Dialog>
  );
}
