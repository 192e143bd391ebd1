// The allowlist of withdrawal addresses.
import { account } from "../account/account.ts";
import { PanelState } from "../common/panel_state.tsx";
import { type Resource, useResource } from "../common/resource.ts";
import type { Parameters } from "../common/sign.ts";
import { formatDateTime } from "../common/time.ts";
import { Facts, Panel } from "./layout.tsx";
import { PLAY_NETWORK, type Terms } from "./networks.tsx";
import { CAPITAL, read, SLOW_POLL_MS } from "./requests.ts";
import { useReview } from "./review_dialog.tsx";
import { tw } from "./texts.ts";

const PATH = `${CAPITAL}/withdraw/address`;

export interface Destination {
  network: string;
  address: string;
  addressTag: string;
}

export interface ListedAddress extends Destination {
  coin: string;
  usableTime: number;
}

export const isUsable = (row: ListedAddress): boolean => row.usableTime <= account.now();

export const formatAddress = ({ address, addressTag }: Destination): string =>
  addressTag ? `${address} (${addressTag})` : address;

export function addressParameters({ network, address, addressTag }: Destination): Parameters {
  return { network, address, ...(addressTag && { addressTag }) };
}

export function DestinationFacts({ network, address, addressTag }: Destination) {
  return (
    <Facts
      facts={[
        ["network", network],
        ["address", <code key="address">{address}</code>],
        ["memo", addressTag],
      ]}
    />
  );
}

/** The addresses for one coin and network. */
export function useAddressBook(terms: Terms | undefined): Resource<ListedAddress[]> {
  const all = useResource("addresses", () => read<ListedAddress[]>(`${PATH}/list`), SLOW_POLL_MS);
  return {
    ...all,
    value: all.value?.filter((row) => row.coin === terms?.coin && row.network === terms.network),
  };
}

export function AddressBook({ terms, book }: { terms: Terms; book: Resource<ListedAddress[]> }) {
  const { network } = terms;
  const review = useReview(book.reload);
  const add = () =>
    review.open({
      title: "addAddress",
      success: "addressAdded",
      details: <NewAddressFields {...terms} />,
      change: (field) => ({
        method: "POST",
        path: PATH,
        parameters: addressParameters({
          network,
          address: field("address").trim(),
          addressTag: field("memo").trim(),
        }),
      }),
    });
  const remove = (row: ListedAddress) =>
    review.open({
      title: "removeAddress",
      success: "addressRemoved",
      details: (
        <>
          <DestinationFacts {...row} />
          <p class="soft">{tw("removeHelp")}</p>
        </>
      ),
      change: () => ({ method: "DELETE", path: PATH, parameters: addressParameters(row) }),
    });
  return (
    <Panel id="address-book" title="addressBook">
      <p class="soft">{tw("addressBookHelp")}</p>
      <PanelState {...book} />
      <ul class="addresses">
        {book.value?.map((row) => (
          <li key={formatAddress(row)}>
            <div>
              <code>{formatAddress(row)}</code>
              <p class={isUsable(row) ? "soft" : "warn"}>
                {row.network} ·{" "}
                {isUsable(row) ? tw("usable") : `${tw("lockedUntil")} ${formatDateTime(row.usableTime)} UTC`}
              </p>
            </div>
            <button type="button" class="action" onClick={() => remove(row)}>
              {tw("remove")}
            </button>
          </li>
        ))}
      </ul>
      {account.session ? (
        <button type="button" id="add-address" class="secondary" onClick={add}>
          {tw("addAddress")}
        </button>
      ) : (
        <p class="soft">{tw("keyCannotAdd")}</p>
      )}
      {review.element}
    </Panel>
  );
}

/** The inputs have no max length, because a browser would silently cut a pasted address. */
function NewAddressFields({ network, withdrawTag }: Terms) {
  return (
    <>
      <Facts facts={[["network", network]]} />
      <label>
        {tw("address")}
        <input name="address" autocomplete="off" autocapitalize="off" spellcheck={false} required />
      </label>
      {network === PLAY_NETWORK && <p class="soft">{tw("playAddress")}</p>}
      <label>
        {tw(withdrawTag ? "memo" : "optionalMemo")}
        <input
          name="memo"
          autocomplete="off"
          autocapitalize="off"
          spellcheck={false}
          required={withdrawTag}
        />
      </label>
    </>
  );
}
