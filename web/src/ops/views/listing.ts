// Turns the listing form into an action: the missing assets, then the symbol, then a perpetual's contract spec.
// An asset or a symbol cannot be removed again, so the form is validated before the first step.
import { type Decimal, decimalsOf, formatExact, parse } from "../../common/decimal.ts";
import type { Parameters } from "../../common/sign.ts";
import type { Action, Step } from "../admin/actions.ts";
import type { Market } from "../admin/market_buttons.tsx";
import { type ClusterRows, onCluster } from "../admin/reads.tsx";
import type { Venue } from "../admin/venue.ts";
import { type Facts, previewAsset, previewSymbol } from "./ceilings.ts";
import { tView } from "./texts.ts";

export const NEW_LISTING = {
  type: "spot",
  cluster: "",
  baseAsset: "",
  baseScale: "",
  baseSupply: "",
  baseUsdPrice: "",
  quoteAsset: "USDT",
  quoteScale: "",
  quoteSupply: "",
  quoteUsdPrice: "",
  tickSize: "0.01",
  stepSize: "0.001",
  minNotional: "5",
  makerFee: "0.1",
  takerFee: "0.1",
  status: "TRADING",
  feeds: "",
  fundAccountId: "",
  firstMark: "",
  tiers: "0:20:0.02",
};
export type Listing = typeof NEW_LISTING;

export interface Asset {
  asset: string;
  assetId: number;
  scale: number;
}

interface Existing {
  venue: Venue;
  assets: ClusterRows<Asset>;
  markets: ClusterRows<Market>;
}

type ListingStep = Step & { command: string };

const MAX_SCALE = 8;
const MAX_PRICE_SCALE = 10;
const NAME = /^[A-Z0-9_.-]{1,16}$/;
const DECIMAL = /^\d{1,10}(\.\d{1,10})?$/;
const PERCENT = /^-?\d{1,2}(\.\d{1,4})?$/; // a fee rate has six decimals
/** The options of `lockstep admin` whose names differ from their parameters. */
const OPTIONS: Record<string, string> = {
  assetId: "id",
  symbolId: "id",
  baseAsset: "base",
  quoteAsset: "quote",
  fundAccountId: "fund",
  firstMark: "mark",
};

function check(condition: boolean, problem: string): void {
  if (!condition) {
    throw new Error(problem);
  }
}

function readText(listing: Listing, field: keyof Listing, pattern: RegExp): string {
  check(pattern.test(listing[field]), `${tView(field)}: ${tView("invalid")}`);
  return listing[field];
}

function readPositive(listing: Listing, field: keyof Listing): Decimal {
  readText(listing, field, /[1-9]/);
  return parse(readText(listing, field, DECIMAL));
}

function firstFreeId(ids: number[]): number {
  const used = new Set(ids);
  let id = 1;
  while (used.has(id)) {
    id++;
  }
  return id;
}

/** The first parameter is the command's argument. */
function toStep(command: string, method: Step["method"], path: string, parameters: Parameters): ListingStep {
  const option = (name: string) => OPTIONS[name] ?? name.replace(/[A-Z]/g, "-$&").toLowerCase();
  const words = Object.entries(parameters).map(([name, value], index) =>
    index === 0 ? value : `--${option(name)} ${value}`,
  );
  return {
    label: `${command} ${words[0]}`,
    command: `lockstep admin ${command} ${words.join(" ")}`,
    method,
    path,
    parameters,
  };
}

/** An asset must have the same ID and scale on all clusters. `planned` holds the IDs that this listing already uses. */
async function chooseAsset(
  listing: Listing,
  side: "base" | "quote",
  { venue, assets }: Existing,
  planned: number[],
): Promise<{ asset: Asset; ceilings: Facts }> {
  const asset = readText(listing, `${side}Asset`, NAME);
  const known = assets.rows.find((row) => row.asset === asset);
  if (known) {
    return { asset: { asset, assetId: known.assetId, scale: known.scale }, ceilings: [] };
  }
  check(assets.missing.length === 0, tView("needsAllClusters"));
  const assetId = firstFreeId([...assets.rows.map((row) => row.assetId), ...planned]);
  const given = {
    scale: readText(listing, `${side}Scale`, /^[0-8]?$/),
    supply: listing[`${side}Supply`],
    usdPrice: listing[`${side}UsdPrice`],
    // A proposed scale must fit the step size. readRules checks a chosen one.
    stepSize:
      side === "base" && listing.baseScale === "" ? formatExact(readPositive(listing, "stepSize")) : "",
  };
  const { scale, ceilings } = await previewAsset(venue, {
    asset,
    ...Object.fromEntries(Object.entries(given).filter(([, value]) => value !== "")),
    ...onCluster(listing.cluster),
  });
  return { asset: { asset, assetId, scale }, ceilings };
}

function readRules(listing: Listing, base: Asset, quote: Asset): Parameters {
  const tick = readPositive(listing, "tickSize");
  const step = readPositive(listing, "stepSize");
  const minNotional = parse(readText(listing, "minNotional", DECIMAL));
  const maker = parse(readText(listing, "makerFee", PERCENT));
  const taker = parse(readText(listing, "takerFee", PERCENT));
  const [priceScale, quantityScale] = [decimalsOf(tick), decimalsOf(step)];
  const maxScales = listing.type === "spot" ? quote.scale + MAX_PRICE_SCALE : MAX_SCALE;
  check(quantityScale <= base.scale, `${tView("stepSize")}: ${tView("tooPrecise")}`);
  check(priceScale + quantityScale <= maxScales, `${tView("tickSize")}: ${tView("tooPrecise")}`);
  check(decimalsOf(minNotional) <= quote.scale, `${tView("minNotional")}: ${tView("tooPrecise")}`);
  check(maker + taker >= 0n, tView("rebateTooLarge"));
  const rate = (percent: Decimal) => formatExact(percent / 100n).replace("−", "-");
  return {
    priceScale,
    quantityScale,
    tickSize: formatExact(tick),
    stepSize: formatExact(step),
    minNotional: formatExact(minNotional),
    makerFee: rate(maker),
    takerFee: rate(taker),
    status: listing.status,
  };
}

function readContract(listing: Listing): Parameters {
  return {
    feeds: readText(listing, "feeds", /^\d+(:\d+(:own)?)?(,\d+(:\d+(:own)?)?){2,8}$/),
    fundAccountId: readText(listing, "fundAccountId", /^[1-9]\d{0,17}$/),
    firstMark: formatExact(readPositive(listing, "firstMark")),
    tiers: readText(listing, "tiers", /^0:\d+:[\d.]+(,[\d.]+:\d+:[\d.]+)*$/),
  };
}

/** Throws an error whose message tells the operator what to correct. */
export async function planListing(listing: Listing, existing: Existing): Promise<Action> {
  const { venue, assets, markets } = existing;
  const { cluster } = listing;
  const isContract = listing.type === "perpetual";
  check(
    ![...assets.missing, ...markets.missing].some((item) => item.cluster === cluster),
    tView("targetMissing"),
  );
  const { asset: base, ceilings: baseCeilings } = await chooseAsset(listing, "base", existing, []);
  const { asset: quote, ceilings: quoteCeilings } = await chooseAsset(listing, "quote", existing, [
    base.assetId,
  ]);
  const ceilings = [...baseCeilings, ...quoteCeilings];
  const symbol = `${base.asset}${quote.asset}${isContract ? ".P" : ""}`;
  check(
    base.asset !== quote.asset && (!isContract || quote.scale === MAX_SCALE),
    `${tView("quoteAsset")}: ${tView("invalid")}`,
  );
  check(NAME.test(symbol), `${symbol}: ${tView("nameTooLong")}`);
  const symbols = [...venue.placements, ...markets.rows];
  const exists = symbols.some((row) => row.symbol === symbol);
  // A contract's symbol may be left from a listing whose spec was rejected. The exchange rejects a second listing.
  check(!exists || isContract, `${symbol}: ${tView("alreadyListed")}`);

  const newAssets = [base, quote].filter(
    ({ asset }) => !assets.rows.some((row) => row.asset === asset && row.cluster === cluster),
  );
  const steps = newAssets.map((asset) => toStep("asset create", "POST", `${venue.api}/asset`, { ...asset }));
  if (!exists) {
    const placement = cluster ? { symbolId: firstFreeId(symbols.map((row) => row.symbolId)), cluster } : {};
    const pair = { symbol, baseAsset: base.asset, quoteAsset: quote.asset };
    const parameters = { ...pair, ...readRules(listing, base, quote), ...placement };
    ceilings.push(
      ...(await previewSymbol(venue, { ...parameters, baseScale: base.scale, quoteScale: quote.scale })),
    );
    steps.push(toStep("symbol create", "POST", `${venue.api}/symbol`, parameters));
  }
  if (isContract) {
    steps.push(toStep("contract set", "PUT", `${venue.api}/contract`, { symbol, ...readContract(listing) }));
  }
  return {
    title: tView("listMarket"),
    facts: [
      [tView("symbol"), symbol],
      [tView("newAssets"), newAssets.map(({ asset }) => asset).join(", ") || "–"],
      ...ceilings,
    ],
    warning: tView(exists ? "onlyContractSpec" : "listingIsFinal"),
    command: steps.map((step) => step.command).join("\n\n"),
    steps,
  };
}
