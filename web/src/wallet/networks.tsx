// The coins and networks that the exchange offers, and the user's choice among them.
import { useState } from "preact/hooks";
import { PanelState } from "../common/panel_state.tsx";
import { type Resource, useResource } from "../common/resource.ts";
import { CAPITAL, read, SLOW_POLL_MS } from "./requests.ts";
import { tw } from "./texts.ts";

/** The demo's network (examples/custody). */
export const PLAY_NETWORK = "PLAY";

/** One coin's terms on one network. */
export interface Terms {
  coin: string;
  network: string;
  depositEnable: boolean;
  /** The min deposit. */
  depositDust: string;
  withdrawEnable: boolean;
  /** Whether a withdrawal needs a memo. */
  withdrawTag: boolean;
  withdrawIntegerMultiple: string;
  withdrawFee: string;
  withdrawMin: string;
  withdrawMax: string;
}

interface NetworkChoice {
  offered: Resource<Terms[]>;
  coin: string;
  /** Undefined until the user picks one of several networks: a wrong default could lose the funds. */
  terms: Terms | undefined;
  choose: (choice: { coin: string; network: string }) => void;
}

async function readTerms(): Promise<Terms[]> {
  return (await read<{ networkList: Terms[] }[]>(`${CAPITAL}/config/getall`)).flatMap(
    (coin) => coin.networkList,
  );
}

export function useNetworkChoice(initialCoin: string): NetworkChoice {
  const offered = useResource("terms", readTerms, SLOW_POLL_MS);
  const [choice, choose] = useState({ coin: initialCoin, network: "" });
  const coin = choice.coin || (offered.value?.[0]?.coin ?? "");
  const networks = offered.value?.filter((terms) => terms.coin === coin) ?? [];
  const terms = networks.find(({ network }) => networks.length === 1 || network === choice.network);
  return { offered, coin, terms, choose };
}

export function NetworkFields({ offered, coin, terms, choose }: NetworkChoice) {
  const coins = [...new Set(offered.value?.map((row) => row.coin))];
  const networks = offered.value?.filter((row) => row.coin === coin) ?? [];
  const isOffered = networks.length > 0;
  return (
    <>
      <PanelState {...offered} />
      {coins.length > 0 && (
        <div class="pair">
          <label>
            {tw("coin")}
            <select
              id="coin"
              value={isOffered ? coin : ""}
              onChange={(event) => choose({ coin: event.currentTarget.value, network: "" })}
            >
              {!isOffered && <option value="">{tw("select")}</option>}
              {coins.map((name) => (
                <option key={name} value={name}>
                  {name}
                </option>
              ))}
            </select>
          </label>
          <label>
            {tw("network")}
            <select
              id="network"
              value={terms?.network ?? ""}
              onChange={(event) => choose({ coin, network: event.currentTarget.value })}
            >
              {!terms && <option value="">{tw("select")}</option>}
              {networks.map(({ network }) => (
                <option key={network} value={network}>
                  {network}
                </option>
              ))}
            </select>
          </label>
        </div>
      )}
      {offered.value && !isOffered && (
        <p class="callout">{tw(coins.length > 0 ? "coinNotOffered" : "noCustody")}</p>
      )}
    </>
  );
}
