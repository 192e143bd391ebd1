// Signs requests like any other client: HMAC-SHA256 over the sorted parameters. Browsers offer WebCrypto only on HTTPS
// and localhost; elsewhere a small library takes its place.

export interface Key {
  apiKey: string;
  secretKey: string;
}

export type Parameters = Record<string, string | number | boolean>;

type Signer = (text: string) => Promise<string>;

const hexadecimal = (bytes: Uint8Array) =>
  Array.from(bytes, (byte) => byte.toString(16).padStart(2, "0")).join("");

export async function createSigner(key: Key): Promise<Signer> {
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

/** Returns 22 random letters and digits, for a client order ID or a nonce. */
export function randomId(): string {
  const letters = "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz";
  return Array.from(crypto.getRandomValues(new Uint8Array(22)), (byte) => letters[byte % 62]).join("");
}

/** Fetches the demo account's key. Returns null if the exchange runs without --dev. */
export async function fetchDemoKey(): Promise<Key | null> {
  const response = await fetch("/dev/key").catch(() => null);
  return response?.status === 200 ? ((await response.json()) as Key) : null;
}
