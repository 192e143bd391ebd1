// Signs requests as every client does: HMAC-SHA256 over the sorted parameters. Browsers offer WebCrypto only to pages
// from HTTPS or this machine; elsewhere a small library does the same.

export interface Key {
  apiKey: string;
  secretKey: string;
}

export type Parameters = Record<string, string | number | boolean>;

type Signer = (text: string) => Promise<string>;

const hexadecimal = (bytes: Uint8Array) =>
  Array.from(bytes, (byte) => byte.toString(16).padStart(2, "0")).join("");

export async function signerOf(key: Key): Promise<Signer> {
  const encoder = new TextEncoder();
  const secret = encoder.encode(key.secretKey);
  if (crypto.subtle) {
    const imported = await crypto.subtle.importKey("raw", secret, { name: "HMAC", hash: "SHA-256" }, false, [
      "sign",
    ]);
    return async (text) =>
      hexadecimal(new Uint8Array(await crypto.subtle.sign("HMAC", imported, encoder.encode(text))));
  }
  const [{ hmac }, { sha256 }] = await Promise.all([
    import("@noble/hashes/hmac.js"),
    import("@noble/hashes/sha2.js"),
  ]);
  return async (text) => hexadecimal(hmac(sha256, secret, encoder.encode(text)));
}

/** Adds `signature`. */
export async function signed(signer: Signer, parameters: Parameters): Promise<Parameters> {
  const text = Object.keys(parameters)
    .sort()
    .map((name) => `${name}=${parameters[name]}`)
    .join("&");
  return { ...parameters, signature: await signer(text) };
}

/** 22 letters and digits by chance, as a client order id or a nonce. */
export function freshId(): string {
  const letters = "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz";
  return Array.from(crypto.getRandomValues(new Uint8Array(22)), (byte) => letters[byte % 62]).join("");
}

/** The key of the demo's visitor. Null: the exchange runs without --dev. */
export async function visitorKey(): Promise<Key | null> {
  const answer = await fetch("/dev/key").catch(() => null);
  return answer?.status === 200 ? ((await answer.json()) as Key) : null;
}
