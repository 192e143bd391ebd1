import { useState } from "preact/hooks";
import { parse } from "../common/decimal.ts";
import { PanelState } from "../common/panel_state.tsx";
import { useResource } from "../common/resource.ts";
import { formatDateTime } from "../common/time.ts";
import { formatAmount } from "./amount.tsx";
import { saveFile } from "./export.tsx";
import type { Funds } from "./funds.ts";
import { Facts, Panel, Table } from "./layout.tsx";
import { type Proof, parseRoots, type Roots, verifyLeaf } from "./liabilities.ts";
import { Refused, read } from "./requests.ts";
import { tw } from "./texts.ts";

const LIMITS = ["notAssets", "notEveryone", "notSameRoots", "notOtherDebts", "notThisPage"] as const;
const COLOURS = { proofFailed: "sell", proofEmpty: "warn", proofConsistent: "", proofVerified: "buy" };

/** Returns null if the operator has published no proof. */
async function readProof(): Promise<Proof | null> {
  try {
    return await read<Proof>("/sapi/v1/account/liabilityProof");
  } catch (error) {
    if (error instanceof Refused && error.status === 404) {
      return null;
    }
    throw error;
  }
}

/** Shows a malformed number as it came. */
const formatClaim = (text: string) =>
  /^\d+(\.\d{1,8})?$/.test(text) ? formatAmount(parse(text)) : String(text);

export function ProofView({ funds: { spot } }: { funds: Funds }) {
  const proof = useResource("proof", readProof);
  return (
    <>
      <Panel id="proof-check" title="proof">
        <p class="soft">{tw("proofHelp")}</p>
        <PanelState {...(spot.value ? proof : spot)} />
        {proof.value === null && <p class="callout">{tw("noProof")}</p>}
        {proof.value && spot.value && <ProofCheck proof={proof.value} accountId={spot.value.accountId} />}
      </Panel>
      <Panel id="proof-limits" title="notProven">
        <ul class="points">
          {LIMITS.map((name) => (
            <li key={name}>{tw(name)}</li>
          ))}
        </ul>
      </Panel>
    </>
  );
}

function ProofCheck({ proof, accountId }: { proof: Proof; accountId: number }) {
  // Undefined: no file was chosen. Null: the file is not a list of roots.
  const [published, setPublished] = useState<Roots | null>();
  const roots = published ?? proof;
  const checked = proof.assets.map((leaf) => {
    const { total, root } = roots.assets.find(({ asset }) => asset === leaf.asset) ?? leaf;
    return { ...leaf, total, root, verdict: verifyLeaf(leaf, proof.time, accountId, roots) };
  });
  const absent = roots.assets
    .filter((tree) => !checked.some(({ asset }) => asset === tree.asset))
    .map((tree) => ({ ...tree, amount: "–", verdict: "notIncluded" as const }));
  let summary: keyof typeof COLOURS = published ? "proofVerified" : "proofConsistent";
  if (checked.length === 0) {
    summary = "proofEmpty";
  } else if (checked.some(({ verdict }) => verdict !== "included")) {
    summary = "proofFailed";
  }
  const loadRoots = async (input: HTMLInputElement) => {
    const file = input.files?.[0];
    if (file) {
      setPublished(parseRoots(await file.text().catch(() => "")));
      input.value = ""; // choosing the same file again reads it again
    }
  };
  return (
    <>
      <p id="verdict" role="status" class={`callout ${COLOURS[summary]}`}>
        {tw(summary)}
      </p>
      <Facts
        facts={[
          ["snapshotTime", `${formatDateTime(proof.time)} UTC`],
          ["accountId", accountId],
        ]}
      />
      <Table
        rows={[...checked, ...absent]}
        rowKey={(row) => row.asset}
        empty="noRecords"
        columns={[
          ["coin", (row) => <b>{row.asset}</b>],
          ["yourBalance", (row) => formatClaim(row.amount), "number"],
          ["totalLiabilities", (row) => formatClaim(row.total), "number"],
          ["merkleRoot", (row) => row.root, "long"],
          [
            "result",
            ({ verdict }) => (
              <span class={verdict === "included" ? "buy" : verdict === "notIncluded" ? "soft" : "sell"}>
                {tw(verdict)}
              </span>
            ),
            "number",
          ],
        ]}
      />
      <p class="soft">{tw("compareRecords")}</p>
      <div class="buttons">
        <label class="primary file">
          {tw("loadRoots")}
          <input
            id="roots"
            type="file"
            accept=".json,application/json"
            onChange={(event) => loadRoots(event.currentTarget)}
          />
        </label>
        <button
          type="button"
          id="save-proof"
          class="secondary"
          onClick={() => saveFile("proof.json", "application/json", [JSON.stringify(proof)])}
        >
          {tw("saveProof")}
        </button>
      </div>
      {published === null && (
        <p role="alert" class="sell">
          {tw("notRoots")}
        </p>
      )}
    </>
  );
}
