import { useState } from "preact/hooks";
import type { Market } from "../admin/market_buttons.tsx";
import { operator } from "../admin/operator.ts";
import { type ClusterRows, ClustersState, onCluster, useClusterRows } from "../admin/reads.tsx";
import { messageOf } from "../admin/signed_request.ts";
import { tOps } from "../i18n.ts";
import { type Asset, type Listing, NEW_LISTING, planListing } from "./listing.ts";
import { tView } from "./texts.ts";
import { Panel, type ViewProps } from "./view.tsx";

interface Props extends Omit<ViewProps, "argument"> {
  markets: ClusterRows<Market> | undefined;
  onClose: () => void;
}

const SIDES = ["base", "quote"] as const;
const STATUSES = ["TRADING", "POST_ONLY", "HALT"] as const;

export function ListingForm({ venue, markets, onAction, onClose }: Props) {
  const [draft, setDraft] = useState(NEW_LISTING);
  const [problem, setProblem] = useState("");
  const assets = useClusterRows(venue, "assets", (cluster) =>
    operator.read<Asset[]>(`${venue.api}/assets`, onCluster(cluster)),
  );
  const isContract = draft.type === "perpetual";
  // All contracts share margin, so they are on one cluster.
  const otherContract = venue.placements.find(({ symbol }) => symbol.endsWith(".P"));
  const clusters = isContract && otherContract ? [otherContract.cluster] : venue.clusters;
  const listing: Listing = {
    ...draft,
    cluster: clusters.includes(draft.cluster) ? draft.cluster : (clusters[0] ?? ""),
    baseAsset: draft.baseAsset.toUpperCase(),
    quoteAsset: draft.quoteAsset.toUpperCase(),
  };
  const isNew = (name: string) => name !== "" && assets.value?.rows.every(({ asset }) => asset !== name);
  const newSides = SIDES.filter((side) => isNew(listing[`${side}Asset`]));
  const change = (field: keyof Listing, value: string) => {
    setDraft((old) => ({ ...old, [field]: value.trim() }));
    setProblem("");
  };
  const input = (field: keyof Listing, placeholder = "", required = true) => (
    <label key={field}>
      {tView(field)}
      <input
        name={field}
        value={draft[field]}
        placeholder={placeholder}
        required={required}
        autocomplete="off"
        spellcheck={false}
        onInput={(event) => change(field, event.currentTarget.value)}
      />
    </label>
  );
  const select = <T extends string>(
    field: keyof Listing,
    values: readonly T[],
    text: (value: T) => string,
  ) => (
    <label key={field}>
      {tView(field)}
      <select
        name={field}
        value={listing[field]}
        onChange={(event) => change(field, event.currentTarget.value)}
      >
        {values.map((value) => (
          <option key={value} value={value}>
            {text(value)}
          </option>
        ))}
      </select>
    </label>
  );
  const existing = assets.value && markets && { venue, assets: assets.value, markets };
  const review = async (event: Event) => {
    event.preventDefault();
    try {
      onAction(existing ? { ...(await planListing(listing, existing)), onSuccess: onClose } : null);
    } catch (error) {
      setProblem(messageOf(error));
    }
  };
  return (
    <Panel id="listing" title={tView("listMarket")}>
      <ClustersState of={assets} />
      <form onSubmit={review}>
        <div class="form-row">
          {select("type", ["spot", "perpetual"], tView)}
          {venue.scope === "allClusters" && select("cluster", clusters, String)}
          {input("baseAsset", "SOL")}
          {input("quoteAsset")}
        </div>
        {newSides.length > 0 && (
          <div class="form-row">
            {newSides.flatMap((side) => [
              input(`${side}Supply`, "", false),
              input(`${side}UsdPrice`, "", false),
              input(`${side}Scale`, tView("proposed"), false),
            ])}
          </div>
        )}
        <div class="form-row">
          {input("tickSize")}
          {input("stepSize")}
          {input("makerFee")}
          {input("takerFee")}
          {input("minNotional")}
          {select("status", STATUSES, tOps)}
        </div>
        {isContract && (
          <div class="form-row">
            {input("feeds", "1001,1002,1003")}
            {input("fundAccountId")}
            {input("firstMark")}
            {input("tiers")}
          </div>
        )}
        {isContract && <p class="soft">{tView("contractHelp")}</p>}
        {problem && (
          <p class="bad" role="alert">
            {problem}
          </p>
        )}
        <div class="form-buttons">
          <button type="submit" class="main-action" disabled={!existing}>
            {tView("review")}
          </button>
          <button type="button" class="small" onClick={onClose}>
            {tView("cancel")}
          </button>
        </div>
      </form>
    </Panel>
  );
}
