import { useEffect, useState } from "preact/hooks";
import { useChanges } from "../common/changes.ts";
import { Window_ } from "../common/dialogs.tsx";
import { explain, say } from "../common/i18n.ts";
import { type Key, visitorKey } from "../common/sign.ts";
import { account } from "./account.ts";
import { hasUsers, type Refusal, register, Session } from "./session.ts";

/** The demo's account, a name with its password, or an API key. */
export function LoginWindow({ onClose }: { onClose: () => void }) {
  useChanges("account", "connection");
  const [demo, setDemo] = useState<Key | null>(null);
  const [takesNames, setTakesNames] = useState(false);
  useEffect(() => {
    void visitorKey().then(setDemo);
    void hasUsers().then(setTakesNames);
  }, []);
  useEffect(() => {
    if (account.isLive) {
      onClose();
    }
  }, [account.isLive]);
  return (
    <Window_ title={say("logIn")} onClose={onClose}>
      {demo && (
        <div class="demo">
          <p>{say("playHelp")}</p>
          <button type="button" id="play" onClick={() => void account.logIn(demo)}>
            {say("play")}
          </button>
        </div>
      )}
      {takesNames && <ByName />}
      {takesNames ? (
        <details>
          <summary>{say("withKey")}</summary>
          <ByKey />
        </details>
      ) : (
        <ByKey />
      )}
    </Window_>
  );
}

const CODE_WANTED = [-9104, -9105];

function ByName() {
  const [isNew, setNew] = useState(false);
  const [needsCode, setNeedsCode] = useState(false);
  const [refusal, setRefusal] = useState<Refusal | null>(null);
  const [isSent, setSent] = useState(false);
  const send = async (form: FormData) => {
    const [name, password, code] = ["name", "password", "code"].map((field) => String(form.get(field) ?? ""));
    const made = isNew ? await register(name ?? "", password ?? "") : null;
    if (made && "refusal" in made) {
      return setRefusal(made.refusal);
    }
    const answer = await Session.logIn(name ?? "", password ?? "", code ?? "");
    if ("refusal" in answer) {
      setNeedsCode(needsCode || CODE_WANTED.includes(answer.refusal.code));
      return setRefusal(answer.refusal);
    }
    account.logInAs(answer.body);
  };
  return (
    <form
      id="by-name"
      onSubmit={(event) => {
        event.preventDefault();
        setSent(true);
        void send(new FormData(event.currentTarget)).finally(() => setSent(false));
      }}
    >
      <label>
        {say("name")}
        <input
          name="name"
          autocomplete="username"
          autocapitalize="off"
          spellcheck={false}
          required
          minLength={3}
        />
      </label>
      <label>
        {say("password")}
        <input
          type="password"
          name="password"
          autocomplete={isNew ? "new-password" : "current-password"}
          required
          minLength={isNew ? 12 : 1}
        />
      </label>
      {needsCode && (
        <label>
          {say("code")}
          <input name="code" autocomplete="one-time-code" inputmode="numeric" required />
        </label>
      )}
      {refusal && <Refused reason={refusal} />}
      {isNew && <p class="soft">{say("passwordHelp")}</p>}
      {!isSecureContext && <p class="warn">{say("notSecure")}</p>}
      <button type="submit" disabled={isSent}>
        {say(isNew ? "register" : "logIn")}
      </button>
      <button type="button" class="link" id="other" onClick={() => setNew(!isNew)}>
        {say(isNew ? "haveName" : "register")}
      </button>
    </form>
  );
}

function ByKey() {
  return (
    <form
      id="by-key"
      onSubmit={(event) => {
        event.preventDefault();
        const form = new FormData(event.currentTarget);
        const text = (name: string) => String(form.get(name)).trim();
        void account.logIn({ apiKey: text("apiKey"), secretKey: text("secretKey") });
      }}
    >
      <label>
        {say("apiKey")}
        <input name="apiKey" autocomplete="off" spellcheck={false} required />
      </label>
      <label>
        {say("secretKey")}
        <input type="password" name="secretKey" autocomplete="off" required />
      </label>
      {account.refusal && (
        <p role="alert" class="sell">
          {say("wrongKey")} {account.refusal.text} ({account.refusal.code})
        </p>
      )}
      <p class="soft">{say("keyHelp")}</p>
      <button type="submit">{say("logIn")}</button>
    </form>
  );
}

export function Refused({ reason }: { reason: Refusal }) {
  return (
    <p role="alert" class="sell">
      {explain(reason.code, reason.text)} ({reason.code})
    </p>
  );
}
