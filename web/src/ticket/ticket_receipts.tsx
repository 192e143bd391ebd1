// Below the ticket: receipts for recent order activity, and the balances.
import { account, type Receipt } from "../account/account.ts";
import { explainRejection } from "../account/trade_texts.ts";
import { formatFixed } from "../common/decimal.ts";
import { t } from "../common/i18n.ts";
import { formatTime } from "../common/time.ts";
import type { Instrument } from "../market/instrument.ts";
import { formatters } from "./formatters.ts";
import { ticket } from "./ticket.ts";

/** A receipt from another market names that market, and keeps its precision. */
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
      </div>
      {account.receipts.map((receipt) => (
        <div class="receipt" data-side={receipt.side} data-kind={receipt.kind} key={receipt}>
          <span class="soft">{formatTime(receipt.time)}</span>
          <b>
            {labels[receipt.kind](receipt)}
            {receipt.symbol !== instrument?.name && (
              <span class="soft"> {formatters(receipt.symbol).name}</span>
            )}
          </b>
          {receipt.reason ? (
            <span class="reason">{explainRejection(receipt.reason)}</span>
          ) : (
            <>
              <span>
                {receipt.amount > 0n ? formatters(receipt.symbol).amount(receipt.amount) : t("all")}
              </span>
              <span>
                {receipt.price > 0n ? formatters(receipt.symbol).price(receipt.price) : t("market")}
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
            <span>{account.wasLive ? formatFixed(free, decimals) : "–"}</span>
            <span class="soft">{account.wasLive ? formatFixed(locked, decimals) : "–"}</span>
            {isInsufficient && <small role="alert">{t("insufficientBalance")}</small>}
          </div>
        );
      })}
    </div>
  );
}
