// Asks the exchange for the scales of a new asset or symbol, and describes the ceilings that they set.
import type { Parameters } from "../../common/sign.ts";
import { operator } from "../admin/operator.ts";
import type { Venue } from "../admin/venue.ts";
import { tView } from "./texts.ts";
import { amount } from "./view.tsx";

export type Facts = [name: string, value: string][];

interface AssetPreview {
  asset: string;
  scale: number;
  ceilings: { maxTotal: string; maxTotalUsd?: string };
}

const SYMBOL_CEILINGS = ["maxPrice", "maxQty", "maxNotional", "maxVolume"] as const;

export async function previewAsset(
  venue: Venue,
  parameters: Parameters,
): Promise<{ scale: number; ceilings: Facts }> {
  const { asset, scale, ceilings } = await operator.read<AssetPreview>(
    `${venue.api}/preview/asset`,
    parameters,
  );
  const value = ceilings.maxTotalUsd === undefined ? "" : ` (${amount(ceilings.maxTotalUsd)} USD)`;
  return {
    scale,
    ceilings: [
      [`${asset}: ${tView("decimals")}`, String(scale)],
      [`${asset}: ${tView("maxTotal")}`, amount(ceilings.maxTotal) + value],
    ],
  };
}

export async function previewSymbol(venue: Venue, parameters: Parameters): Promise<Facts> {
  const { ceilings } = await operator.read<{ ceilings: Record<(typeof SYMBOL_CEILINGS)[number], string> }>(
    `${venue.api}/preview/symbol`,
    parameters,
  );
  return SYMBOL_CEILINGS.map((name) => [tView(name), amount(ceilings[name])]);
}
