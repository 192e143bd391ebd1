// Delists a spot market, revokes a delisting, and renames an asset.
import { useEffect, useRef, useState } from "preact/hooks";
import { formatDateTime } from "../../common/time.ts";
import type { Action } from "../admin/actions.ts";
import type { Market } from "../admin/market_buttons.tsx";
import { operator } from "../admin/operator.ts";
import { onCluster, useClusterRows } from "../admin/reads.tsx";
import type { Asset } from "./listing.ts";
import { tView } from "./texts.ts";
import { Panel, type ViewProps } from "./view.tsx";

type FormProps = Omit<ViewProps, "argument"> & { onClose: () => void };

const setDelisting = (api: string, symbol: string, delistTime: string): Action["steps"] => [
  { method: "PUT", path: `${api}/symbol/delisting`, parameters: { symbol, delistTime } },
];

export const relist = (api: string, { symbol }: Market): Action => ({
  title: tView("relist"),
  command: `lockstep admin symbol relist ${symbol}`,
  steps: setDelisting(api, symbol, "NEVER"),
});

function FormButtons({ onClose }: { onClose: () => void }) {
  return (
    <div class="form-buttons">
      <button type="submit" class="main-action">
        {tView("review")}
      </button>
      <button type="button" class="small" onClick={onClose}>
        {tView("cancel")}
      </button>
    </div>
  );
}

export function DelistingForm({ venue, symbol, onAction, onClose }: FormProps & { symbol: string }) {
  const [time, setTime] = useState("");
  const field = useRef<HTMLInputElement>(null);
  useEffect(() => field.current?.focus(), []); // in a long list, the form opens far from its button
  const review = (event: Event) => {
    event.preventDefault();
    const at = time === "" ? null : Date.parse(`${time}Z`);
    onAction({
      title: tView("delist"),
      facts: [
        [tView("symbol"), symbol],
        [tView("time"), at === null ? tView("atOnce") : formatDateTime(at)],
      ],
      warning: tView("delistWarning"),
      command: `lockstep admin symbol delist ${symbol}${at === null ? "" : ` --at ${time}`}`,
      steps: setDelisting(venue.api, symbol, at === null ? "NOW" : String(at)),
      confirmation: symbol,
      onSuccess: onClose,
    });
  };
  return (
    <Panel id="delisting" title={`${tView("delist")} ${symbol}`}>
      <form onSubmit={review}>
        <div class="form-row">
          <label>
            {tView("time")}
            <input
              ref={field}
              type="datetime-local"
              name="delistTime"
              max="2099-12-31T23:59"
              value={time}
              onInput={(event) => setTime(event.currentTarget.value)}
            />
          </label>
        </div>
        <p class="soft">{tView("delistHelp")}</p>
        <FormButtons onClose={onClose} />
      </form>
    </Panel>
  );
}

export function RenamingForm({ venue, onAction, onClose }: FormProps) {
  const assets = useClusterRows(venue, "assets", (cluster) =>
    operator.read<Asset[]>(`${venue.api}/assets`, onCluster(cluster)),
  );
  const [asset, setAsset] = useState("");
  const [newName, setNewName] = useState("");
  const review = (event: Event) => {
    event.preventDefault();
    onAction({
      title: tView("renameAsset"),
      facts: [
        [tView("asset"), asset],
        [tView("newName"), newName],
      ],
      warning: tView("renameWarning"),
      command: `lockstep admin asset rename ${asset} ${newName}`,
      steps: [{ method: "PUT", path: `${venue.api}/asset/name`, parameters: { asset, newName } }],
      onSuccess: onClose,
    });
  };
  return (
    <Panel id="renaming" title={tView("renameAsset")}>
      <form onSubmit={review}>
        <div class="form-row">
          <label>
            {tView("asset")}
            <select
              name="asset"
              required
              value={asset}
              onChange={(event) => setAsset(event.currentTarget.value)}
            >
              <option value="" />
              {[...new Set(assets.value?.rows.map((row) => row.asset))].sort().map((name) => (
                <option key={name}>{name}</option>
              ))}
            </select>
          </label>
          <label>
            {tView("newName")}
            <input
              name="newName"
              required
              maxLength={16}
              value={newName}
              onInput={(event) => setNewName(event.currentTarget.value.trim().toUpperCase())}
            />
          </label>
        </div>
        <FormButtons onClose={onClose} />
      </form>
    </Panel>
  );
}
