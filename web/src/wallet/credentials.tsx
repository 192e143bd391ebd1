// The user's password and second factor.
import { account } from "../account/account.ts";
import { guestPassword } from "../account/guest.ts";
import { plainCode } from "../account/session.ts";
import { type Resource, useResource } from "../common/resource.ts";
import { explain } from "./errors.ts";
import type { Fields } from "./form.tsx";
import { tw } from "./texts.ts";

interface User {
  hasAuthenticator: boolean;
  recoveryCodesLeft: number;
}

/** The value is null after a login with an API key. */
export function useUser(): Resource<User | null> {
  return useResource("user", async () => {
    const response = await account.session?.call<User>("GET", "user");
    if (response && "rejection" in response) {
      throw new Error(explain(response.rejection));
    }
    return response?.body ?? null;
  });
}

const storedPassword = () => guestPassword(account.user ?? "");

export const readPassword = (field: Fields): string => storedPassword() ?? field("password");

export const readCode = (field: Fields): string => plainCode(field("code"));

export function PasswordField() {
  return storedPassword() ? null : (
    <label>
      {tw("password")}
      <input type="password" name="password" autocomplete="current-password" required />
    </label>
  );
}

export function CodeField({ label }: { label: "firstCode" | "code" }) {
  return (
    <label>
      {tw(label)}
      <input
        name="code"
        autocomplete="one-time-code"
        inputmode={label === "firstCode" ? "numeric" : "text"}
        spellcheck={false}
        required
      />
    </label>
  );
}

export function AuthenticatorNeeded() {
  return (
    <p class="callout">
      {tw("authenticatorNeeded")} <a href="#security">{tw("setUp")}</a>
    </p>
  );
}
