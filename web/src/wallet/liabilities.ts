// Verifies an account's paths in the Merkle sum trees that docs/operate/liabilities.md specifies. All input is untrusted.
import { sha256 } from "@noble/hashes/sha2.js";
import { bytesToHex, concatBytes, hexToBytes, utf8ToBytes } from "@noble/hashes/utils.js";

export interface Tree {
  asset: string;
  scale: number;
  total: string;
  root: string;
}

export interface Leaf extends Tree {
  amount: string;
  salt: string;
  path: { side: string; hash: string; sum: string }[];
}

export interface Roots {
  time: number;
  assets: Tree[];
}

export interface Proof extends Roots {
  assets: Leaf[];
}

export type Verdict = "included" | "wrongRoot" | "wrongTotal" | "noRoot" | "otherTime" | "malformed";

const DOMAIN = { leaf: 0, parent: 1, root: 2 };
const SALT_BYTES = 16;
const HASH_BYTES = 32;
const MAX_SCALE = 8;

/** `accountId` must not come from the proof, or the exchange could show one leaf to many customers. */
export function verifyLeaf(leaf: Leaf, time: number, accountId: number, roots: Roots): Verdict {
  if (time !== roots.time) {
    return "otherTime";
  }
  const [tree, duplicate] = roots.assets.filter(({ asset }) => asset === leaf.asset);
  if (!tree || duplicate) {
    return "noRoot";
  }
  try {
    let sum = units(leaf.amount, tree.scale);
    let node = hash(DOMAIN.leaf, bytes(leaf.salt, SALT_BYTES), BigInt(accountId), sum);
    for (const step of leaf.path) {
      const sibling = [bytes(step.hash, HASH_BYTES), units(step.sum, tree.scale)] as const;
      node =
        step.side === "LEFT"
          ? hash(DOMAIN.parent, ...sibling, node, sum)
          : hash(DOMAIN.parent, node, sum, ...sibling);
      sum += sibling[1];
    }
    const root = hash(DOMAIN.root, node, sum, BigInt(time), BigInt(tree.scale), utf8ToBytes(tree.asset));
    if (bytesToHex(root) !== tree.root.toLowerCase()) {
      return "wrongRoot";
    }
    return sum === units(tree.total, tree.scale) ? "included" : "wrongTotal";
  } catch {
    return "malformed";
  }
}

/** Returns null unless the text has the shape of roots.json. A customer's proof does not count as published roots. */
export function parseRoots(text: string): Roots | null {
  try {
    const roots = JSON.parse(text) as Roots;
    const isTree = (tree: Tree) =>
      !("path" in tree) && [tree.asset, tree.total, tree.root].every((field) => typeof field === "string");
    return Number.isSafeInteger(roots.time) && roots.assets.every(isTree) ? roots : null;
  } catch {
    return null;
  }
}

/** Throws on a negative number, which would let the exchange cancel other customers' balances. */
function units(decimal: string, scale: number): bigint {
  const [, whole, fraction = ""] = /^(\d+)(?:\.(\d+))?$/.exec(decimal) ?? [];
  if (!whole || !(scale >= 0 && scale <= MAX_SCALE) || /[^0]/.test(fraction.slice(scale))) {
    throw new RangeError(`${decimal} is not an amount with scale ${scale}`);
  }
  return BigInt(whole + fraction.slice(0, scale).padEnd(scale, "0"));
}

function bytes(hex: string, size: number): Uint8Array {
  if (hex.length !== 2 * size) {
    throw new RangeError(`${hex} is not ${size} bytes`);
  }
  return hexToBytes(hex);
}

/** Throws if a number exceeds 64 bits, so that a sum cannot wrap around. */
function hash(domain: number, ...parts: (Uint8Array | bigint)[]): Uint8Array {
  const encoded = parts.map((part) =>
    typeof part === "bigint" ? bytes(part.toString(16).padStart(16, "0"), 8) : part,
  );
  return sha256(concatBytes(Uint8Array.of(domain), ...encoded));
}
