import "./api_keys_dialog.css";
import { useState } from "preact/hooks";
import { Dialog } from "../common/dialogs.tsx";
import { t } from "../common/i18n.ts";
import { PanelState } from "../common/panel_state.tsx";
import { useResource } from "../common/resource.ts";
import { guestPassword } from "./guest.ts";
import { CodeField, NEEDS_OTP_CODES, NO_RESPONSE_CODES, RejectionMessage } from "./login_dialog.tsx";
import { tLogin } from "./login_texts.ts";
import { plainCode, type Rejection, type Session } from "./session.ts";

interface ApiKey {
  apiKey: string;
  label: string;
  permissions: string[];
  addresses: string[];
  secretKey?: string; // only in the response that creates the key
}

const PERMISSIONS = ["READ", "TRADE", "TRANSFER", "WITHDRAW"] as const;

/** Lists, creates and revokes the user's API keys, with their permissions and IP restrictions. */
export function ApiKeysDialog({ session, onClose }: { session: Session; onClose: () => void }) {
  const keys = useResource(session.name, async () => {
    const response = await session.call<{ keys: ApiKey[] }>("GET", "keys");
    if ("rejection" in response) {
      throw new Error(response.rejection.text);
    }
    return response.body.keys;
  });
  const [created, setCreated] = useState<ApiKey | null>(null);
  const [rejection, setRejection] = useState<Rejection | null>(null);
  const [isKeyUnknown, setKeyUnknown] = useState(false);
  const [needsCode, setNeedsCode] = useState(false);
  const [withdraws, setWithdraws] = useState(false);
  const [isSent, setSent] = useState(false);
  const send = async (method: "POST" | "DELETE", path: string, body?: object) => {
    setSent(true);
    const response = await session.call<ApiKey>(method, path, body);
    const failure = "rejection" in response ? response.rejection : null;
    setSent(false);
    setRejection(failure);
    setKeyUnknown(method === "POST" && NO_RESPONSE_CODES.includes(failure?.code ?? 0));
    setNeedsCode(needsCode || NEEDS_OTP_CODES.includes(failure?.code ?? 0));
    setCreated("body" in response && response.body.secretKey ? response.body : null);
    keys.reload();
  };
  const create = (form: FormData) => {
    const code = plainCode(String(form.get("code") ?? ""));
    const addresses = String(form.get("addresses"))
      .split(/[\s,]+/)
      .filter(Boolean);
    const permissions = form.getAll("permission");
    const password = withdraws && (guestPassword(session.name) ?? form.get("password"));
    return send("POST", "key", {
      label: form.get("label"),
      permissions,
      addresses,
      ...(code && { code }),
      ...(password && { password }),
    });
  };
  return (
    <Dialog title={t("apiKeys")} onClose={onClose}>
      <PanelState state={keys.state} error={keys.error} />
      {keys.value?.length === 0 && <p class="soft">{t("noKeys")}</p>}
      <ul class="api-keys">
        {keys.value?.map(({ apiKey, label, permissions, addresses }) => (
          <li key={apiKey}>
            <span>
              <b>{label}</b> <span class="soft">{apiKey.slice(0, 8)}…</span>
              <small>
                {[...permissions, ...(addresses.length > 0 ? addresses : [t("allAddresses")])].join(" · ")}
              </small>
            </span>
            <button
              type="button"
              class="small"
              disabled={isSent}
              onClick={() => void send("DELETE", `key?apiKey=${apiKey}`)}
            >
              {t("revoke")}
            </button>
          </li>
        ))}
      </ul>
      {created && (
        <div class="created" role="status">
          <p>{t("secretOnce")}</p>
          <label>
            {t("apiKey")}
            <input readOnly value={created.apiKey} onFocus={(event) => event.currentTarget.select()} />
          </label>
          <label>
            {t("secretKey")}
            <input readOnly value={created.secretKey} onFocus={(event) => event.currentTarget.select()} />
          </label>
          <p class="soft">
            {tLogin("baseUrl")} <code>{location.origin}</code>
          </p>
        </div>
      )}
      <form
        id="new-key"
        onChange={(event) =>
          setWithdraws(new FormData(event.currentTarget).getAll("permission").includes("WITHDRAW"))
        }
        onSubmit={(event) => {
          event.preventDefault();
          void create(new FormData(event.currentTarget));
        }}
      >
        <label>
          {t("label")}
          <input name="label" required maxLength={64} autocomplete="off" />
        </label>
        <fieldset>
          <legend>{t("permissions")}</legend>
          {PERMISSIONS.map((name) => (
            <label key={name}>
              <input type="checkbox" name="permission" value={name} defaultChecked={name === "READ"} />
              {tLogin(name)}
            </label>
          ))}
        </fieldset>
        <label>
          {withdraws ? tLogin("withdrawAddresses") : t("addresses")}
          <input
            name="addresses"
            required={withdraws}
            autocomplete="off"
            placeholder="10.0.0.0/24, 2001:db8::1"
          />
        </label>
        {withdraws && guestPassword(session.name) === null && (
          <label>
            {t("password")}
            <input type="password" name="password" required autocomplete="current-password" />
          </label>
        )}
        {needsCode && <CodeField />}
        {isKeyUnknown ? (
          <p role="alert" class="sell">
            {tLogin("keyUnknown")}
          </p>
        ) : (
          rejection && <RejectionMessage reason={rejection} />
        )}
        <button type="submit" disabled={isSent}>
          {t("createKey")}
        </button>
      </form>
    </Dialog>
  );
}
