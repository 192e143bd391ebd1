import { useEffect, useState } from "preact/hooks";
import { useChanges } from "../common/changes.ts";
import { Dialog } from "../common/dialogs.tsx";
import { explainError, t } from "../common/i18n.ts";
import { fetchDemoKey, type Key } from "../common/sign.ts";
import { account } from "./account.ts";
import { hasAuthService, type Rejection, register, Session } from "./session.ts";

/** Logs in with the demo account, a username and password, or an API key. */
export function LoginDialog({ onClose }: { onClose: () => void }) {
  useChanges("account", "connection");
  const [demo, setDemo] = useState<Key | null>(null);
  const [hasPasswordLogin, setHasPasswordLogin] = useState(false);
  useEffect(() => {
    void fetchDemoKey().then(setDemo);
    void hasAuthService().then(setHasPasswordLogin);
  }, []);
  useEffect(() => {
    if (account.isLive) {
      onClose();
    }
  }, [account.isLive]);
  return (
    <Dialog title={t("logIn")} onClose={onClose}>
      {demo && (
        <div class="demo">
          <p>{t("demoHelp")}</p>
          <button type="button" id="demo" onClick={() => void account.logIn(demo)}>
            {t("demo")}
          </button>
        </div>
      )}
      {hasPasswordLogin && <PasswordForm />}
      {hasPasswordLogin ? (
        <details>
          <summary>{t("withKey")}</summary>
          <ApiKeyForm />
        </details>
      ) : (
        <ApiKeyForm />
      )}
    </Dialog>
  );
}

const NEEDS_OTP_CODES = [-9104, -9105];

function PasswordForm() {
  const [isNew, setNew] = useState(false);
  const [needsCode, setNeedsCode] = useState(false);
  const [rejection, setRejection] = useState<Rejection | null>(null);
  const [isSent, setSent] = useState(false);
  const send = async (form: FormData) => {
    const [name, password, code] = ["name", "password", "code"].map((field) => String(form.get(field) ?? ""));
    const registered = isNew ? await register(name ?? "", password ?? "") : null;
    if (registered && "rejection" in registered) {
      return setRejection(registered.rejection);
    }
    const response = await Session.logIn(name ?? "", password ?? "", code ?? "");
    if ("rejection" in response) {
      setNeedsCode(needsCode || NEEDS_OTP_CODES.includes(response.rejection.code));
      return setRejection(response.rejection);
    }
    account.logInAs(response.body);
  };
  return (
    <form
      id="password-form"
      onSubmit={(event) => {
        event.preventDefault();
        setSent(true);
        void send(new FormData(event.currentTarget)).finally(() => setSent(false));
      }}
    >
      <label>
        {t("name")}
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
        {t("password")}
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
          {t("code")}
          <input name="code" autocomplete="one-time-code" inputmode="numeric" required />
        </label>
      )}
      {rejection && <RejectionMessage reason={rejection} />}
      {isNew && <p class="soft">{t("passwordHelp")}</p>}
      {!isSecureContext && <p class="warn">{t("notSecure")}</p>}
      <button type="submit" disabled={isSent}>
        {t(isNew ? "register" : "logIn")}
      </button>
      <button type="button" class="link" id="toggle-register" onClick={() => setNew(!isNew)}>
        {t(isNew ? "haveAccount" : "register")}
      </button>
    </form>
  );
}

function ApiKeyForm() {
  return (
    <form
      id="api-key-form"
      onSubmit={(event) => {
        event.preventDefault();
        const form = new FormData(event.currentTarget);
        const text = (name: string) => String(form.get(name)).trim();
        void account.logIn({ apiKey: text("apiKey"), secretKey: text("secretKey") });
      }}
    >
      <label>
        {t("apiKey")}
        <input name="apiKey" autocomplete="off" spellcheck={false} required />
      </label>
      <label>
        {t("secretKey")}
        <input type="password" name="secretKey" autocomplete="off" required />
      </label>
      {account.rejection && (
        <p role="alert" class="sell">
          {t("wrongKey")} {account.rejection.text} ({account.rejection.code})
        </p>
      )}
      <p class="soft">{t("keyHelp")}</p>
      <button type="submit">{t("logIn")}</button>
    </form>
  );
}

export function RejectionMessage({ reason }: { reason: Rejection }) {
  return (
    <p role="alert" class="sell">
      {explainError(reason.code, reason.text)} ({reason.code})
    </p>
  );
}
