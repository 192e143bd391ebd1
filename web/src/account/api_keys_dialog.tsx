import { useEffect, useState } from "preact/hooks";
import { Dialog } from "../common/dialogs.tsx";
import { t } from "../common/i18n.ts";
import { RejectionMessage } from "./login_dialog.tsx";
import type { Rejection, Session } from "./session.ts";

interface ApiKey {
  apiKey: string;
  label: string;
  permissions: string[];
  addresses: string[];
  secretKey?: string; // only in the response that creates the key
}

const PERMISSIONS = ["READ", "TRADE", "TRANSFER"] as const;

/** Lists, creates and revokes the user's API keys, with their permissions and IP restrictions. */
export function ApiKeysDialog({ session, onClose }: { session: Session; onClose: () => void }) {
  const [keys, setKeys] = useState<ApiKey[]>([]);
  const [created, setCreated] = useState<ApiKey | null>(null);
  const [rejection, setRejection] = useState<Rejection | null>(null);
  const load = async () => {
    const response = await session.call<{ keys: ApiKey[] }>("GET", "keys");
    if ("body" in response) {
      setKeys(response.body.keys);
    }
  };
  useEffect(() => void load(), []);
  const run = async (request: Promise<{ body: ApiKey } | { rejection: Rejection }>) => {
    const response = await request;
    setRejection("rejection" in response ? response.rejection : null);
    setCreated("body" in response && response.body.secretKey ? response.body : null);
    await load();
  };
  const create = (form: FormData) => {
    const code = String(form.get("code") ?? "");
    const addresses = String(form.get("addresses"))
      .split(/[\s,]+/)
      .filter(Boolean);
    const permissions = form.getAll("permission");
    return session.call<ApiKey>("POST", "key", {
      label: form.get("label"),
      permissions,
      addresses,
      ...(code && { code }),
    });
  };
  return (
    <Dialog title={t("apiKeys")} onClose={onClose}>
      {keys.length === 0 && <p class="soft">{t("noKeys")}</p>}
      <ul class="api-keys">
        {keys.map(({ apiKey, label, permissions, addresses }) => (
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
              onClick={() => void run(session.call("DELETE", `key?apiKey=${apiKey}`))}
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
            <input readOnly value={created.apiKey} />
          </label>
          <label>
            {t("secretKey")}
            <input readOnly value={created.secretKey} />
          </label>
        </div>
      )}
      <form
        id="new-key"
        onSubmit={(event) => {
          event.preventDefault();
          void run(create(new FormData(event.currentTarget)));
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
              {name}
            </label>
          ))}
        </fieldset>
        <label>
          {t("addresses")}
          <input name="addresses" autocomplete="off" placeholder="10.0.0.0/24, 2001:db8::1" />
        </label>
        {rejection?.code === -9104 && (
          <label>
            {t("code")}
            <input name="code" autocomplete="one-time-code" inputmode="numeric" />
          </label>
        )}
        {rejection && <RejectionMessage reason={rejection} />}
        <button type="submit">{t("createKey")}</button>
      </form>
    </Dialog>
  );
}
