// Below the ticket: what became of the orders, and the money.
import { account, type Receipt } from "../account/account.ts";
import { show } from "../common/decimal.ts";
import { explain, say } from "../common/i18n.ts";
import { clock } from "../common/time.ts";
import type { Instrument } from "../market/instrument.ts";
import { ticket } from "./ticket.ts";

export function Receipts({ instrument }: { instrument: Instrument | null }) {
  const words: Record<Receipt["kind"], (receipt: Receipt) => string> = {
    placed: ({ side }) => say(side === "BUY" ? "buy" : "sell"),
    filled: ({ side }) => say(side === "BUY" ? "bought" : "sold"),
    cancelled: () => say("cancelled"),
    refused: () => say("refused"),
  };
  return (
    <div class="receipts" aria-live="polite">
      <div class="heads">
        <span>{say("receipts")}</span>
        <span>{say("disk")}</span>
      </div>
      {account.receipts.map((receipt) => (
        <div class="receipt" data-side={receipt.side} data-kind={receipt.kind} key={receipt}>
          <span class="soft">{clock(receipt.time)}</span>
          <b>{words[receipt.kind](receipt)}</b>
          {receipt.reason ? (
            <span class="reason">
              {explain(receipt.reason.code, receipt.reason.text)} ({receipt.reason.code})
            </span>
          ) : (
            <>
              <span>{show(receipt.amount, instrument?.amountDecimals ?? 5)}</span>
              <span>
                {receipt.price > 0n ? show(receipt.price, instrument?.priceDecimals ?? 2) : say("market")}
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
  const plan = ticket.plan();
  const spent = ticket.form.side === "BUY" ? instrument?.quote : instrument?.base;
  const here = [instrument?.quote, instrument?.base].filter((name) => name !== undefined);
  const names = [...new Set([...here, ...[...account.balances.keys()].sort()])];
  return (
    <div class="balances">
      <div class="heads">
        <span>{say("balance")}</span>
        <span>{say("free")}</span>
        <span>{say("inOrders")}</span>
      </div>
      {names.map((name) => {
        const { free, locked } = account.balances.get(name) ?? { free: 0n, locked: 0n };
        const decimals = name === instrument?.quote ? (instrument?.priceDecimals ?? 2) : 5;
        const isShort = plan?.moneyProblem === true && name === spent;
        return (
          <div key={name} class={isShort ? "short" : ""}>
            <span>{name}</span>
            <span>{show(free, decimals)}</span>
            <span class="soft">{show(locked, decimals)}</span>
            {isShort && <small role="alert">{say("moneyError")}</small>}
          </div>
        );
      })}
    </div>
  );
}
