// The parts of the ticket that a perpetual contract has: leverage and margin, what the order does to the position,
// and the futures wallet.
import { useState } from "preact/hooks";
import { account } from "../account/account.ts";
import { contracts } from "../account/futures.ts";
import { effectOf, liquidationPrice, size } from "../account/margin.ts";
import { useChanges } from "../common/changes.ts";
import { type Decimal, multiply, readTyped, show, smaller } from "../common/decimal.ts";
import { say, type Word } from "../common/i18n.ts";
import type { Instrument } from "../market/instrument.ts";
import type { Kind } from "./draft.ts";
import { ticket } from "./ticket.ts";
import { Duration } from "./ticket_options.tsx";

const LEVERAGES = [1, 2, 3, 5, 10, 20, 50, 100];
const NOTHING_HELD = { amount: 0n, average: 0n, margin: null, leverage: 20n };

export function ContractOptions({ instrument, kind }: { instrument: Instrument; kind: Kind }) {
  const holding = contracts.holdingIn(instrument);
  const { leverage, margin } = holding ?? NOTHING_HELD;
  const highest = contracts.tiers[0]?.leverage ?? Number(leverage);
  const offered = [...new Set([...LEVERAGES, Number(leverage), highest])].filter((one) => one <= highest);
  return (
    <div class="options">
      <select
        id="leverage"
        aria-label={say("leverage")}
        disabled={!holding}
        value={String(leverage)}
        onChange={(event) => void contracts.setLeverage(instrument, event.currentTarget.value)}
      >
        {offered
          .sort((a, b) => a - b)
          .map((one) => (
            <option key={one} value={one}>
              {say("leverage")} {one}×
            </option>
          ))}
      </select>
      <select
        id="margin-type"
        aria-label={say("margin")}
        title={say("marginHelp")}
        disabled={!holding}
        value={margin === null ? "CROSSED" : "ISOLATED"}
        onChange={(event) => void contracts.setMarginType(instrument, event.currentTarget.value)}
      >
        <option value="CROSSED">{say("cross")}</option>
        <option value="ISOLATED">{say("isolated")}</option>
      </select>
      <select
        id="reduces"
        aria-label={say("position")}
        value={String(ticket.form.reduces)}
        onChange={(event) => ticket.set({ reduces: event.currentTarget.value === "true" })}
      >
        <option value="false">{say("mayOpen")}</option>
        <option value="true">{say("reduceOnly")}</option>
      </select>
      {kind === "limit" && <Duration types={instrument.orderTypes} />}
    </div>
  );
}

/** As if all of the order traded: what does so at once at the book's prices, and the rest at its own. */
function outcomeOf(instrument: Instrument) {
  const before = contracts.holdingIn(instrument) ?? NOTHING_HELD;
  const { filled = 0n, average = 0n, waits = 0n } = ticket.plan() ?? {};
  const wish = ticket.wish();
  const isBuy = wish.side === "BUY";
  const [now, later] = [multiply(filled, average), multiply(waits, wish.price ?? wish.trigger ?? 0n)];
  const all = filled + waits;
  const closable = before.amount < 0n === isBuy ? size(before.amount) : 0n;
  const amount = ticket.form.reduces ? smaller(all, closable) : all;
  const price = all === 0n ? 0n : (filled * average + waits * (wish.price ?? wish.trigger ?? 0n)) / all;
  const { taker, maker } = contracts.fees;
  const whole = multiply(now, taker) + multiply(later, wish.kind === "stop" ? taker : maker);
  const fee = all === 0n ? 0n : (whole * amount) / all;
  const { position, needs, profit } = effectOf(before, { amount: isBuy ? amount : -amount, price, fee });
  const money = position.margin ?? contracts.sharedMoney(instrument) + profit - fee;
  return { position, needs, profit, fee, liquidation: liquidationPrice(position, money, contracts.tiers) };
}

export function ContractPreview({ instrument }: { instrument: Instrument }) {
  useChanges("book");
  const { base, quote, priceDecimals, amountDecimals } = instrument;
  const { position, needs, profit, fee, liquidation } = outcomeOf(instrument);
  const price = (value: Decimal) => (value > 0n ? show(value, priceDecimals) : "–");
  const isShort = account.user !== null && needs > contracts.wallet.free && ticket.form.kind !== "stop";
  const rows: [word: Word, value: string, unit: string, name: string][] = [
    ["feeAtMost", show(fee, 4), quote, "detail"],
    ["realised", show(profit, 2), quote, "detail"],
    [isShort ? "marginShort" : "marginNeeded", show(needs, 2), quote, isShort ? "wrong" : ""],
    ["positionAfter", show(position.amount, amountDecimals), `${base} @ ${price(position.average)}`, ""],
    ["liquidationAbout", price(liquidation), quote, "total"],
  ];
  return (
    <dl id="preview">
      {rows.map(([word, value, unit, name]) => (
        <div class={name} key={word}>
          <dt>{say(word)}</dt>
          <dd>
            {value} <span class="soft">{unit}</span>
          </dd>
        </div>
      ))}
    </dl>
  );
}

export function Wallet({ instrument }: { instrument: Instrument }) {
  const [text, setText] = useState("");
  const amount = readTyped(text)?.value ?? 0n;
  const move = (sign: bigint) => {
    setText("");
    void contracts.transfer(instrument, sign * amount);
  };
  const { total, free } = contracts.wallet;
  const spot = account.balances.get(instrument.quote) ?? { free: 0n, locked: 0n };
  return (
    <div class="balances">
      <div class="heads">
        <span>{instrument.quote}</span>
        <span>{say("free")}</span>
        <span>{say("balance")}</span>
      </div>
      <div id="futures-wallet">
        <span>{say("futuresWallet")}</span>
        <span>{show(free, 2)}</span>
        <span class="soft">{show(total, 2)}</span>
      </div>
      <div>
        <span>{say("spot")}</span>
        <span>{show(spot.free, 2)}</span>
        <span class="soft">{show(spot.free + spot.locked, 2)}</span>
      </div>
      <p class="transfer">
        <span class="small-field">
          <label for="transfer">{say("transfer")}</label>
          <input
            id="transfer"
            type="text"
            inputmode="decimal"
            value={text}
            onInput={(event) => setText(event.currentTarget.value)}
          />
        </span>
        {(["toFutures", "toSpot"] as const).map((word) => (
          <button
            type="button"
            class="small"
            id={word}
            key={word}
            disabled={!account.user || amount === 0n}
            onClick={() => move(word === "toSpot" ? -1n : 1n)}
          >
            {say(word)}
          </button>
        ))}
      </p>
    </div>
  );
}
