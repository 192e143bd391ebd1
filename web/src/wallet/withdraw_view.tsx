import { useState } from "preact/hooks";
import { type Decimal, formatExact, parse } from "../common/decimal.ts";
import { PanelState } from "../common/panel_state.tsx";
import { randomId } from "../common/sign.ts";
import {
  AddressBook,
  addressParameters,
  DestinationFacts,
  formatAddress,
  isUsable,
  type ListedAddress,
  useAddressBook,
} from "./address_book.tsx";
import { AmountField, checkAmount, formatAmount } from "./amount.tsx";
import { AuthenticatorNeeded, useUser } from "./credentials.tsx";
import { Form } from "./form.tsx";
import { type Funds, freeBalance } from "./funds.ts";
import { WithdrawalHistory } from "./history_view.tsx";
import { Facts, Panel } from "./layout.tsx";
import { NetworkFields, type Terms, useNetworkChoice } from "./networks.tsx";
import { CAPITAL } from "./requests.ts";
import { useReview } from "./review_dialog.tsx";
import { tw } from "./texts.ts";

/** Without a daily limit, `withdrawMax` is the engine's max amount, in the asset's smallest units. */
const UNLIMITED_DIGITS = String(2n ** 62n - 1n);

export function WithdrawView({ funds, coin }: { funds: Funds; coin: string }) {
  const choice = useNetworkChoice(coin);
  const { terms } = choice;
  const book = useAddressBook(terms);
  const user = useUser();
  return (
    <>
      <div class="halves">
        <Panel id="withdraw-form" title="withdraw">
          <div class="column">
            {user.value?.hasAuthenticator === false && <AuthenticatorNeeded />}
            <NetworkFields {...choice} />
            {terms && (
              <WithdrawForm
                key={`${terms.coin} ${terms.network}`}
                funds={funds}
                terms={terms}
                addresses={book.value}
              />
            )}
          </div>
        </Panel>
        {terms && <AddressBook key={terms.network} terms={terms} book={book} />}
      </div>
      <WithdrawalHistory funds={funds} />
    </>
  );
}

function WithdrawForm({
  funds,
  terms,
  addresses,
}: {
  funds: Funds;
  terms: Terms;
  addresses: ListedAddress[] | undefined;
}) {
  const [text, setText] = useState("");
  const [chosen, setChosen] = useState("");
  const review = useReview(() => {
    setText("");
    funds.refresh();
  });
  const { coin } = terms;
  const fee = parse(terms.withdrawFee);
  const rules = {
    asset: coin,
    available: freeBalance(funds, coin),
    step: parse(terms.withdrawIntegerMultiple),
    minimum: parse(terms.withdrawMin),
    dailyLimit: parse(terms.withdrawMax),
  };
  const { amount } = checkAmount(text, rules);
  const destination = addresses?.find((row) => formatAddress(row) === chosen);
  const show = (value: Decimal | undefined) => formatAmount(value, coin);
  const openReview = () => {
    if (amount === null || !destination) {
      return;
    }
    // Unlike a nonce, this id never expires, so the user can confirm the same review again at any time.
    const withdrawOrderId = randomId();
    const parameters = {
      coin,
      ...addressParameters(destination),
      amount: formatExact(amount),
      withdrawOrderId,
    };
    review.open({
      title: "confirmWithdrawal",
      success: "withdrawalRequested",
      details: (
        <>
          <DestinationFacts {...destination} />
          <Facts
            facts={[
              ["amount", show(amount)],
              ["fee", show(fee)],
              ["received", show(amount - fee)],
            ]}
          />
          <p class="callout">{tw("irreversible")}</p>
        </>
      ),
      change: () => ({ method: "POST", path: `${CAPITAL}/withdraw/apply`, parameters }),
    });
  };
  return (
    <>
      {!terms.withdrawEnable && <p class="callout">{tw("suspended")}</p>}
      <Form
        action="withdraw"
        isReady={terms.withdrawEnable && amount !== null && !!destination}
        onSubmit={openReview}
      >
        <label>
          {tw("address")}
          <select
            id="destination"
            value={destination ? chosen : ""}
            onChange={(event) => setChosen(event.currentTarget.value)}
          >
            <option value="">{tw(addresses?.length === 0 ? "addAddressFirst" : "select")}</option>
            {addresses?.map((row) => (
              <option key={formatAddress(row)} value={formatAddress(row)} disabled={!isUsable(row)}>
                {formatAddress(row)}
              </option>
            ))}
          </select>
        </label>
        <AmountField text={text} rules={rules} onInput={setText} />
        <PanelState {...funds.spot} />
        <Facts
          facts={[
            ["available", show(rules.available)],
            ["minimum", show(rules.minimum)],
            [
              "dailyLimit",
              terms.withdrawMax.replace(".", "").startsWith(UNLIMITED_DIGITS)
                ? tw("unlimited")
                : show(rules.dailyLimit),
            ],
            ["fee", show(fee)],
            ["received", show(amount === null ? undefined : amount - fee)],
          ]}
        />
      </Form>
      {review.element}
    </>
  );
}
