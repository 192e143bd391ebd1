import { useEffect, useState } from "preact/hooks";
import { Window_ } from "../common/dialogs.tsx";
import { say } from "../common/i18n.ts";
import { Refused } from "./login_dialog.tsx";
import type { Refusal, Session } from "./session.ts";

interface ApiKey {
  apiKey: string;
  label: string;
  permissions: string[];
  addresses: string[];
  secretKey?: string; // only in the answer that makes it
}

const PERMISSIONS = ["READ", "TRADE", "TRANSFER"] as const;

/** The user's API keys: what each may do, and from which addresses. */
export function KeysWindow({ session, onClose }: { session: Session; onClose: () => void }) {
  const [keys, setKeys] = useState<ApiKey[]>([]);
  const [made, setMade] = useState<ApiKey | null>(null);
  const [refusal, setRefusal] = useState<Refusal | null>(null);
  const read = async () => {
    const answer = await session.call<{ keys: ApiKey[] }>("GET", "keys");
    if ("body" in answer) {
      setKeys(answer.body.keys);
    }
  };
  useEffect(() => void read(), []);
  const run = async (request: Promise<{ body: ApiKey } | { refusal: Refusal }>) => {
    const answer = await request;
    setRefusal("refusal" in answer ? answer.refusal : null);
    setMade("body" in answer && answer.body.secretKey ? answer.body : null);
    await read();
  };
  const make = (form: FormData) => {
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
    <Window_ title={say("apiKeys")} onClose={onClose}>
      {keys.length === 0 && <p class="soft">{say("noKeys")}</p>}
      <ul class="api-keys">
        {keys.map(({ apiKey, label, permissions, addresses }) => (
          <li key={apiKey}>
            <span>
              <b>{label}</b> <span class="soft">{apiKey.slice(0, 8)}…</span>
              <small>
                {[...permissions, ...(addresses.length > 0 ? addresses : [say("allAddresses")])].join(" · ")}
              </small>
            </span>
            <button
              type="button"
              class="small"
              onClick={() => void run(session.call("DELETE", `key?apiKey=${apiKey}`))}
            >
              {say("revoke")}
            </button>
          </li>
        ))}
      </ul>
      {made && (
        <div class="made" role="status">
          <p>{say("secretOnce")}</p>
          <label>
            {say("apiKey")}
            <input readOnly value={made.apiKey} />
          </label>
          <label>
            {say("secretKey")}
            <input readOnly value={made.secretKey} />
          </label>
        </div>
      )}
      <form
        id="new-key"
        onSubmit={(event) => {
          event.preventDefault();
          void run(make(new FormData(event.currentTarget)));
        }}
      >
        <label>
          {say("label")}
          <input name="label" required maxLength={64} autocomplete="off" />
        </label>
        <fieldset>
          <legend>{say("permissions")}</legend>
          {PERMISSIONS.map((name) => (
            <label key={name}>
              <input type="checkbox" name="permission" value={name} defaultChecked={name === "READ"} />
              {name}
            </label>
          ))}
        </fieldset>
        <label>
          {say("addresses")}
          <input name="addresses" autocomplete="off" placeholder="10.0.0.0/24, 2001:db8::1" />
        </label>
        {refusal?.code === -9104 && (
          <label>
            {say("code")}
            <input name="code" autocomplete="one-time-code" inputmode="numeric" />
          </label>
        )}
        {refusal && <Refused reason={refusal} />}
        <button type="submit">{say("makeKey")}</button>
      </form>
    </Window_>
  );
}
