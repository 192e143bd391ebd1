// An open order in its table: it can be changed in place, and cancelled.
import { useState } from "preact/hooks";
import { account } from "../account/account.ts";
import type { Order, Terms } from "../account/order.ts";
import { type Decimal, multiply, readTyped, write } from "../common/decimal.ts";
import { say } from "../common/i18n.ts";
import { clock } from "../common/time.ts";
import { KindOf, numbers, Part } from "./order_cells.tsx";

type Texts = Record<keyof Terms, string>;

const textsOf = ({ price, trigger, amount }: Terms): Texts => ({
  price: write(price),
  trigger: write(trigger),
  amount: write(amount),
});

interface IconProps {
  name: "edit" | "save" | "keep";
  sign: string;
  isOff: boolean;
  onClick: () => void;
}

function Icon({ name, sign, isOff, onClick }: IconProps) {
  return (
    <button
      type="button"
      class={`small ${name}`}
      title={say(name)}
      aria-label={say(name)}
      disabled={isOff}
      onClick={onClick}
    >
      {sign}
    </button>
  );
}

interface Props {
  order: Order;
  /** Which one it is in its list, from 0. */
  place: number;
  /** How many orders of its list are open: they end together. */
  together: number;
}

export function OpenOrder({ order, place, together }: Props) {
  const [texts, setTexts] = useState<Texts | null>(null); // null: it is not being changed
  const [isAsked, setAsked] = useState(false);
  const ask = async (act: Promise<void>) => {
    setAsked(true);
    await act;
    setAsked(false);
    setTexts(null);
  };
  const typed = (name: keyof Terms) => (texts ? (readTyped(texts[name])?.value ?? null) : order[name]);
  const save = () => {
    const [price, trigger, amount] = [typed("price"), typed("trigger"), typed("amount")];
    if (price !== null && trigger !== null && amount !== null && amount > order.filled) {
      void ask(account.amend(order, { price, trigger, amount }));
    }
  };
  const field = (name: keyof Terms, least: Decimal) => (
    <input
      type="text"
      inputmode="decimal"
      spellcheck={false}
      autocomplete="off"
      aria-label={say(name)}
      aria-invalid={(typed(name) ?? 0n) <= least}
      value={texts?.[name]}
      size={Math.max(4, texts?.[name].length ?? 0)}
      onInput={({ currentTarget }) => texts && setTexts({ ...texts, [name]: currentTarget.value })}
      onKeyDown={({ key, isComposing }) => {
        if (key === "Enter" && !isComposing) {
          save();
        } else if (key === "Escape") {
          setTexts(null);
        }
      }}
    />
  );
  const { name, price, amount } = numbers(order.symbol);
  return (
    <tr data-order={order.id} class={place > 0 ? "leg" : ""}>
      <td class="soft">{clock(order.time)}</td>
      <td class="soft">{name}</td>
      <td>
        {place > 0 && <span class="soft">└ </span>}
        <KindOf order={order} />
      </td>
      <td>
        {order.trigger > 0n && (
          <span class="soft trigger">{texts ? field("trigger", 0n) : price(order.trigger)} → </span>
        )}
        {order.trail > 0 && <span class="soft trigger">{order.trail / 100} % → </span>}
        {texts && order.price > 0n ? field("price", 0n) : price(order.price)}
      </td>
      <td>
        {texts ? field("amount", order.filled) : amount(order.amount)}
        {order.shown > 0n && (
          <span class="soft shown" title={say("showOnlyHelp")}>
            {" "}
            {say("shows")} {amount(order.shown)}
          </span>
        )}
      </td>
      <Part order={order} />
      <td>{price(multiply(order.price, order.amount))}</td>
      <td>
        {texts ? (
          <>
            <Icon name="save" sign="✓" isOff={isAsked} onClick={save} />{" "}
            <Icon name="keep" sign="✕" isOff={isAsked} onClick={() => setTexts(null)} />
          </>
        ) : (
          <>
            {order.list === null && (
              <Icon name="edit" sign="✎" isOff={isAsked} onClick={() => setTexts(textsOf(order))} />
            )}{" "}
            {place === 0 && (
              <button
                type="button"
                class="small cancel"
                title={together > 1 ? say("cancelList") : ""}
                disabled={isAsked}
                onClick={() => void ask(account.cancel(order))}
              >
                {say("cancel")} {together > 1 && `×${together}`}
              </button>
            )}
          </>
        )}
      </td>
    </tr>
  );
}
