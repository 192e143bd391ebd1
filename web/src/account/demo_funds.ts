// Demo funds for a user who registers on a --dev exchange (docs/operate/auth.md). The exchange credits them once, so the page
// repeats its request until a response arrives, if need be at the user's next login.
import { account } from "./account.ts";
import type { Rejection } from "./session.ts";

/** The exchange, or this cluster, credits no demo funds. */
const NOT_OFFERED_CODES = [-1000, -9024];

const storageKey = (name: string) => `awaits-demo-funds:${name.toLowerCase()}`; // in localStorage

/** Marks a user who registers in this browser. */
export function expectDemoFunds(name: string): void {
  localStorage.setItem(storageKey(name), "1");
}

/** Requests the funds if the user who is logging in still awaits them. Returns null, or why that failed. */
export async function claimDemoFunds(): Promise<Rejection | null> {
  const { session } = account;
  if (!session || !localStorage.getItem(storageKey(session.name))) {
    return null;
  }
  while (account.session === session && !account.isLive) {
    await new Promise((done) => window.setTimeout(done, 50));
  }
  if (account.session !== session) {
    return account.rejection;
  }
  const { error } = await account.withRetry(() => account.call("POST", "/dev/funds", {}));
  if (error && !NOT_OFFERED_CODES.includes(error.code)) {
    return { code: error.code, text: error.msg };
  }
  localStorage.removeItem(storageKey(session.name));
  return null;
}
