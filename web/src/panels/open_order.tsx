// A row of the open orders table. The user can amend the order in place or cancel it.
import { useState } from "preact/hooks";
import { account } from "../account/account.ts";
import type { Amendment, Order } from "../account/order.ts";
import { type Decimal, formatExact, multiply, parseInput } from "../common/decimal.ts";
import { t } from "../common/i18n.ts";
import { formatters } from "../ticket/formatters.ts";
import { DateCell, FillProgress, OrderTypeLabel } from "./order_cells.tsx";

type Texts = Record<keyof Amendment, string>;

const toTexts = ({ price, trigger, amount }: Amendment): Texts => ({
  price: formatExact(price),
  trigger: formatExact(trigger),
  amount: formatExact(amount),
});

interface IconButtonProps {
  name: "edit" | "save" | "discard";
  glyph: string;
  isDisabled: boolean;
  onClick: () => void;
}

function IconButton({ name, glyph, isDisabled, onClick }: IconButtonProps) {
  return (
    <button
      type="button"
      class={`small ${name}`}
      title={t(name)}
      aria-label={t(name)}
      disabled={isDisabled}
      onClick={onClick}
    >
      {glyph}
    </button>
  );
}

interface Props {
  order: Order;
  /** The order's index in its order list. */
  legIndex: number;
  /** The number of open orders in the list. Cancelling one cancels them all. */
  legCount: number;
}

export function OpenOrder({ order, legIndex, legCount }: Props) {
  const [texts, setTexts] = useState<Texts | null>(null); // null unless the row is being edited
  const [isBusy, setBusy] = useState(false);
  const submit = async (request: Promise<void>) => {
    setBusy(true);
    await request;
    setBusy(false);
    setTexts(null);
  };
  const typed = (name: keyof Amendment) => (texts ? (parseInput(texts[name])?.value ?? null) : order[name]);
  const save = () => {
    const [price, trigger, amount] = [typed("price"), typed("trigger"), typed("amount")];
    if (price !== null && trigger !== null && amount !== null && amount > order.filled) {
      void submit(account.amend(order, { price, trigger, amount }));
    }
  };
  const field = (name: keyof Amendment, floor: Decimal) => (
    <input
      type="text"
      inputmode="decimal"
      spellcheck={false}
      autocomplete="off"
      aria-label={t(name)}
      aria-invalid={(typed(name) ?? 0n) <= floor}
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
  const { name, price, amount } = formatters(order.symbol);
  return (
    <tr data-order={order.id} class={legIndex > 0 ? "leg" : ""}>
      <DateCell time={order.time} />
      <td class="soft">{name}</td>
      <td>
        {legIndex > 0 && <span class="soft">└ </span>}
        <OrderTypeLabel order={order} />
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
        {order.displayQty > 0n && (
          <span class="soft display-qty" title={t("icebergHelp")}>
            {" "}
            {t("visible")} {amount(order.displayQty)}
          </span>
        )}
      </td>
      <FillProgress order={order} />
      <td>{price(multiply(order.price, order.amount))}</td>
      <td>
        {texts ? (
          <>
            <IconButton name="save" glyph="✓" isDisabled={isBusy} onClick={save} />{" "}
            <IconButton name="discard" glyph="✕" isDisabled={isBusy} onClick={() => setTexts(null)} />
          </>
        ) : (
          <>
            {order.list === null && (
              <IconButton
                name="edit"
                glyph="✎"
                isDisabled={isBusy}
                onClick={() => setTexts(toTexts(order))}
              />
            )}{" "}
            {legIndex === 0 && (
              <button
                type="button"
                class="small cancel"
                title={legCount > 1 ? t("cancelList") : ""}
                disabled={isBusy}
                onClick={() => void submit(account.cancel(order))}
              >
                {t("cancel")} {legCount > 1 && `×${legCount}`}
              </button>
            )}
          </>
        )}
      </td>
    </tr>
  );
}
