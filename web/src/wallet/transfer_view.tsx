import { useState } from "preact/hooks";
import { UNKNOWN_OUTCOME } from "../account/account.ts";
import { AMOUNT_UNIT, formatExact } from "../common/decimal.ts";
import { PanelState } from "../common/panel_state.tsx";
import { AmountField, checkAmount, formatAmount } from "./amount.tsx";
import { Form } from "./form.tsx";
import { type Funds, type FuturesWallet, freeBalance } from "./funds.ts";
import { TransferHistory } from "./history_view.tsx";
import { Facts, type Outcome, OutcomeMessage, Panel } from "./layout.tsx";
import { submit } from "./requests.ts";
import { tw } from "./texts.ts";

export function TransferView({ funds }: { funds: Funds }) {
  const { spot, futures } = funds;
  return (
    <>
      <Panel id="transfer-form" title="transfer">
        <PanelState {...(futures.state === "ready" ? spot : futures)} />
        {futures.value === null && <p class="soft">{tw("noFutures")}</p>}
        {futures.value && <TransferForm funds={funds} wallet={futures.value} />}
      </Panel>
      {futures.value !== null && <TransferHistory funds={funds} />}
    </>
  );
}

function TransferForm({ funds, wallet }: { funds: Funds; wallet: FuturesWallet }) {
  const [isToFutures, setToFutures] = useState(true);
  const [text, setText] = useState("");
  const [outcome, setOutcome] = useState<Outcome>(null);
  const { asset } = wallet;
  const available = isToFutures ? freeBalance(funds, asset) : wallet.transferable;
  const rules = { asset, available, step: AMOUNT_UNIT, minimum: AMOUNT_UNIT };
  const { amount } = checkAmount(text, rules);
  const transfer = async () => {
    setOutcome(null);
    const parameters = { asset, amount: formatExact(amount ?? 0n), type: isToFutures ? 1 : 2 };
    const rejection = await submit({ method: "POST", path: "/sapi/v1/futures/transfer", parameters });
    setOutcome(rejection ?? "transferred");
    if (!rejection || rejection.code === UNKNOWN_OUTCOME.code) {
      setText(""); // another click would be another transfer
    }
    funds.refresh();
  };
  return (
    <div class="column">
      <Form action="confirm" isReady={amount !== null} onSubmit={transfer}>
        <div class="direction">
          <p>
            <span class="soft">{tw("from")}</span>
            <b>{tw(isToFutures ? "spot" : "futures")}</b>
          </p>
          <button
            type="button"
            id="swap"
            class="secondary"
            aria-label={tw("swap")}
            onClick={() => setToFutures(!isToFutures)}
          >
            ⇄
          </button>
          <p>
            <span class="soft">{tw("to")}</span>
            <b>{tw(isToFutures ? "futures" : "spot")}</b>
          </p>
        </div>
        <AmountField text={text} rules={rules} onInput={setText} />
        <Facts facts={[["available", formatAmount(available, asset)]]} />
        <p class="soft">{tw(isToFutures ? "transferHelp" : "transferOutHelp")}</p>
      </Form>
      <OutcomeMessage outcome={outcome} />
    </div>
  );
}
