import { useEffect, useRef, useState } from "preact/hooks";
import { useChanges } from "../common/changes.ts";
import { Dialog } from "../common/dialogs.tsx";
import { explainError, t } from "../common/i18n.ts";
import { PanelState } from "../common/panel_state.tsx";
import { useResource } from "../common/resource.ts";
import type { Key } from "../common/sign.ts";
import { account } from "./account.ts";
import { claimDemoFunds, expectDemoFunds } from "./demo_funds.ts";
import { createGuest, guestName, openGuestSession, registerUser } from "./guest.ts";
import { tLogin } from "./login_texts.ts";
import { type AuthResult, type Rejection, redeemCode, Session } from "./session.ts";

export const NEEDS_OTP_CODES = [-9104, -9105];
export const NO_RESPONSE_CODES = [-1001, -1007];
const REGISTRATION_CLOSED = -9108;
const WRONG_ONE_TIME_CODE = -9118;

/** Returns null if this origin does not offer `path`. Throws if the request fails, which proves nothing. */
async function fetchOffer<T>(path: string): Promise<T | null> {
  const response = await fetch(path, { signal: AbortSignal.timeout(10_000) });
  if (response.status >= 500 || response.status === 429) {
    throw new Error(`${path}: ${response.status}`);
  }
  return response.status === 200 ? response.json() : null;
}

const useOffer = <T,>(path: string) => useResource(path, () => fetchOffer<T>(path));

/** Whether the exchange is a demo that gives its visitors play money. */
export const useIsDemo = (): boolean => Boolean(useOffer<Key>("/dev/key").value);

interface Props {
  /** The visitor has asked for play money: log in as a guest without another click. */
  startsDemo?: boolean;
  onClose: () => void;
}

/** Logs in as a demo's guest, with a username and password, or with an API key. */
export function LoginDialog({ startsDemo = false, onClose }: Props) {
  useChanges("account", "connection");
  const auth = useOffer("/.well-known/jwks.json");
  const funds = useOffer("/dev/funds");
  const sharedKey = useOffer<Key>("/dev/key");
  const pending = [auth, funds, sharedKey].find(({ state }) => state !== "ready");
  const [claim, setClaim] = useState<"sent" | Rejection | null>(null);
  const fund = async () => {
    setClaim("sent");
    setClaim(await claimDemoFunds());
  };
  // The guest's form is mounted again after the funds arrive, and must not log in a second time.
  const hasEntered = useRef(false);
  const enter = (session: Session) => {
    hasEntered.current = true;
    account.logInAs(session);
    return fund();
  };
  useEffect(() => {
    if (account.isLive && !(claim && account.session)) {
      onClose();
    }
  }, [account.isLive, claim]);
  const shared = sharedKey.value ?? null;
  const hasGuests = Boolean(auth.value && funds.value);
  useEffect(() => {
    if (startsDemo && !pending && !hasGuests && shared) {
      void account.logIn(shared);
    }
  }, [!pending]);
  const title = t(startsDemo ? "demo" : "logIn");
  if (claim && account.session) {
    return (
      <Dialog title={title} onClose={onClose}>
        {claim === "sent" ? (
          <p role="status">{tLogin("loggingIn")}</p>
        ) : (
          <form
            id="claim-form"
            onSubmit={(event) => {
              event.preventDefault();
              void fund();
            }}
          >
            <p>{tLogin("notFunded")}</p>
            <RejectionMessage reason={claim} />
            <button type="submit">{tLogin("retry")}</button>
          </form>
        )}
      </Dialog>
    );
  }
  return (
    <Dialog title={title} onClose={onClose}>
      {claim && claim !== "sent" && <RejectionMessage reason={claim} />}
      {pending ? (
        <PanelState state={pending.state} error={pending.error} />
      ) : hasGuests ? (
        <GuestForm shared={shared} submitsAtOnce={startsDemo && !hasEntered.current} onSession={enter} />
      ) : (
        shared && (
          <div class="demo">
            <p>{tLogin("sharedHelp")}</p>
            <button type="button" id="demo" onClick={() => void account.logIn(shared)}>
              {t("demo")}
            </button>
          </div>
        )
      )}
      {startsDemo ? null : auth.value ? (
        <>
          <PasswordForm mayBeDemo={funds.value !== null} onSession={enter} />
          <details>
            <summary>{t("withKey")}</summary>
            <ApiKeyForm />
          </details>
        </>
      ) : (
        <ApiKeyForm />
      )}
    </Dialog>
  );
}

type OnSession = (session: Session) => Promise<void>;

/** The state of a form that opens a session. */
function useLogin(onSession: OnSession) {
  const [needsCode, setNeedsCode] = useState(false);
  const [rejection, setRejection] = useState<Rejection | null>(null);
  const [isSent, setSent] = useState(false);
  const submit = async (request: Promise<AuthResult<Session>>) => {
    setSent(true);
    setRejection(null);
    const response = await request;
    setSent(false);
    if ("body" in response) {
      return onSession(response.body);
    }
    setNeedsCode(needsCode || NEEDS_OTP_CODES.includes(response.rejection.code));
    setRejection(response.rejection);
  };
  return { needsCode, rejection, isSent, submit };
}

interface GuestFormProps {
  shared: Key | null;
  submitsAtOnce: boolean;
  onSession: OnSession;
}

function GuestForm({ shared, submitsAtOnce, onSession }: GuestFormProps) {
  const { needsCode, rejection, isSent, submit } = useLogin(onSession);
  const isReturning = guestName() !== null;
  useEffect(() => {
    if (submitsAtOnce) {
      void submit(openGuestSession(""));
    }
  }, []);
  useEffect(() => {
    if (shared && rejection?.code === REGISTRATION_CLOSED) {
      void account.logIn(shared);
    }
  }, [rejection]);
  return (
    <form
      class="demo"
      onSubmit={(event) => {
        event.preventDefault();
        void submit(openGuestSession(String(new FormData(event.currentTarget).get("code") ?? "")));
      }}
    >
      <p>{tLogin(isReturning ? "guestReturns" : "guestHelp")}</p>
      {needsCode && <CodeField />}
      <button type="submit" id="demo" disabled={isSent}>
        {isSent ? tLogin("loggingIn") : t("demo")}
      </button>
      {rejection && <RejectionMessage reason={rejection} />}
      {isReturning && (
        <button
          type="button"
          class="link"
          id="new-guest"
          disabled={isSent}
          onClick={() => void submit(createGuest())}
        >
          {tLogin("newGuest")}
        </button>
      )}
      {rejection && shared && (
        <button type="button" class="link" id="shared-demo" onClick={() => void account.logIn(shared)}>
          {tLogin("useShared")}
        </button>
      )}
    </form>
  );
}

function PasswordForm({ mayBeDemo, onSession }: { mayBeDemo: boolean; onSession: OnSession }) {
  const [mode, setMode] = useState<"logIn" | "register" | "redeem">("logIn");
  const isNew = mode !== "logIn";
  const { needsCode, rejection, isSent, submit } = useLogin(onSession);
  const open = async (form: FormData): Promise<AuthResult<Session>> => {
    const text = (field: string) => String(form.get(field) ?? "");
    if (mode === "redeem") {
      const response = await redeemCode(text("name"), text("oneTimeCode"), text("password"));
      if ("rejection" in response) {
        const { code, text: reason } = response.rejection;
        return {
          rejection: { code, text: code === WRONG_ONE_TIME_CODE ? tLogin("wrongOneTimeCode") : reason },
        };
      }
    } else if (mode === "register") {
      const failure = await registerUser(text("name"), text("password"));
      // The registration may have succeeded although its response was lost.
      if (mayBeDemo && (!failure || NO_RESPONSE_CODES.includes(failure.code))) {
        expectDemoFunds(text("name"));
      }
      if (failure) {
        return { rejection: failure };
      }
    }
    setMode("logIn");
    return Session.logIn(text("name"), text("password"), text("code"));
  };
  return (
    <form
      id="password-form"
      onSubmit={(event) => {
        event.preventDefault();
        void submit(open(new FormData(event.currentTarget)));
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
      {mode === "redeem" && (
        <label>
          {tLogin("oneTimeCode")}
          <input name="oneTimeCode" autocomplete="off" spellcheck={false} required />
        </label>
      )}
      <label>
        {mode === "redeem" ? tLogin("newPassword") : t("password")}
        <input
          type="password"
          name="password"
          autocomplete={isNew ? "new-password" : "current-password"}
          required
          minLength={isNew ? 12 : 1}
        />
      </label>
      {needsCode && <CodeField />}
      {rejection && <RejectionMessage reason={rejection} />}
      {isNew && <p class="soft">{t("passwordHelp")}</p>}
      {!isSecureContext && <p class="warn">{t("notSecure")}</p>}
      <button type="submit" disabled={isSent}>
        {mode === "redeem" ? tLogin("setPassword") : t(mode)}
      </button>
      <button
        type="button"
        class="link"
        id="toggle-register"
        onClick={() => setMode(isNew ? "logIn" : "register")}
      >
        {t(isNew ? "haveAccount" : "register")}
      </button>
      {!isNew && (
        <button type="button" class="link" id="redeem-code" onClick={() => setMode("redeem")}>
          {tLogin("haveOneTimeCode")}
        </button>
      )}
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

export function CodeField() {
  return (
    <label>
      {t("code")}
      <input name="code" autocomplete="one-time-code" spellcheck={false} required />
    </label>
  );
}

export function RejectionMessage({ reason }: { reason: Rejection }) {
  return (
    <p role="alert" class="sell">
      {reason.code === -1001 ? tLogin("noResponse") : explainError(reason.code, reason.text)} ({reason.code})
    </p>
  );
}
