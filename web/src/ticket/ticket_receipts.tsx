// Below the ticket: receipts for recent order activity, and the balances.
import { account, type Receipt } from "../account/account.ts";
import { formatFixed } from "../common/decimal.ts";
import { explainError, t } from "../common/i18n.ts";
import { formatTime } from "../common/time.ts";
import type { Instrument } from "../market/instrument.ts";
import { ticket } from "./ticket.ts";

export function Receipts({ instrument }: { instrument: Instrument | null }) {
  const labels: Record<Receipt["kind"], (receipt: Receipt) => string> = {
    placed: ({ side }) => t(side === "BUY" ? "buy" : "sell"),
    filled: ({ side }) => t(side === "BUY" ? "bought" : "sold"),
    cancelled: () => t("cancelled"),
    rejected: () => t("rejected"),
  };
  return (
    <div class="receipts" aria-live="polite">
      <div class="heads">
        <span>{t("receipts")}</span>
        <span>{t("latency")}</span>
      </div>
      {account.receipts.map((receipt) => (
        <div class="receipt" data-side={receipt.side} data-kind={receipt.kind} key={receipt}>
          <span class="soft">{formatTime(receipt.time)}</span>
          <b>{labels[receipt.kind](receipt)}</b>
          {receipt.reason ? (
            <span class="reason">
              {explainError(receipt.reason.code, receipt.reason.text)} ({receipt.reason.code})
            </span>
          ) : (
            <>
              <span>{formatFixed(receipt.amount, instrument?.amountDecimals ?? 5)}</span>
              <span>
                {receipt.price > 0n
                  ? formatFixed(receipt.price, instrument?.priceDecimals ?? 2)
                  : t("market")}
              </span>
              <span class="soft">
                {receipt.ms === null ? "" : `${receipt.ms.toFixed(receipt.ms < 100 ? 1 : 0)} ms`}
              </span>
            </>
          )}
        </div>
      ))}
    </div>
  );
}

export function Balances({ instrument }: { instrument: Instrument | null }) {
  const estimate = ticket.estimate();
  const spent = ticket.form.side === "BUY" ? instrument?.quote : instrument?.base;
  const pair = [instrument?.quote, instrument?.base].filter((name) => name !== undefined);
  const names = [...new Set([...pair, ...[...account.balances.keys()].sort()])];
  return (
    <div class="balances">
      <div class="heads">
        <span>{t("balance")}</span>
        <span>{t("available")}</span>
        <span>{t("inOrders")}</span>
      </div>
      {names.map((name) => {
        const { free, locked } = account.balances.get(name) ?? { free: 0n, locked: 0n };
        const decimals = name === instrument?.quote ? (instrument?.priceDecimals ?? 2) : 5;
        const isInsufficient = estimate?.insufficientBalance === true && name === spent;
        return (
          <div key={name} class={isInsufficient ? "short" : ""}>
            <span>{name}</span>
            <span>{formatFixed(free, decimals)}</span>
            <span class="soft">{formatFixed(locked, decimals)}</span>
            {isInsufficient && <small role="alert">{t("insufficientBalance")}</small>}
          </div>
        );
      })}
    </div>
  );
}
