import { parse } from "../common/decimal.ts";
import { PanelState } from "../common/panel_state.tsx";
import { useResource } from "../common/resource.ts";
import { formatAmount } from "./amount.tsx";
import { Copyable, QrCode } from "./export.tsx";
import type { Funds } from "./funds.ts";
import { DepositHistory } from "./history_view.tsx";
import { Facts, Panel } from "./layout.tsx";
import { NetworkFields, PLAY_NETWORK, type Terms, useNetworkChoice } from "./networks.tsx";
import { CAPITAL, read } from "./requests.ts";
import { tw } from "./texts.ts";

export function DepositView({ funds, coin }: { funds: Funds; coin: string }) {
  const choice = useNetworkChoice(coin);
  return (
    <>
      <Panel id="deposit-form" title="deposit">
        <div class="column">
          <NetworkFields {...choice} />
          {choice.terms?.depositEnable && <DepositAddress {...choice.terms} />}
          {choice.terms?.depositEnable === false && (
            <p id="deposits-suspended" class="callout">
              {tw("depositsSuspended")}
            </p>
          )}
        </div>
      </Panel>
      <DepositHistory funds={funds} />
    </>
  );
}

function DepositAddress({ coin, network, depositDust }: Terms) {
  const assigned = useResource(`${coin} ${network}`, () =>
    read<{ address: string; tag: string }>(`${CAPITAL}/deposit/address`, { coin, network }),
  );
  if (!assigned.value) {
    return (
      <div>
        <PanelState {...assigned} />
        <p class="soft">{assigned.error}</p>
      </div>
    );
  }
  const { address, tag } = assigned.value;
  return (
    <>
      <div class="scan">
        <QrCode text={address} />
        <div class="labelled">
          <span class="soft">{tw("depositAddress")}</span>
          <Copyable id="deposit-address" text={address} />
          {tag && (
            <>
              <span class="warn">{tw("memoRequired")}</span>
              <Copyable id="deposit-memo" text={tag} />
            </>
          )}
        </div>
      </div>
      <Facts facts={[["minDeposit", formatAmount(parse(depositDust), coin)]]} />
      <p class="callout">{tw(network === PLAY_NETWORK ? "playDeposit" : "depositHelp")}</p>
    </>
  );
}
