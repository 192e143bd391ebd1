// Sets up and removes the authenticator (TOTP), which withdrawals require.
import { useState } from "preact/hooks";
import { account } from "../account/account.ts";
import type { Session } from "../account/session.ts";
import { PanelState } from "../common/panel_state.tsx";
import { CodeField, PasswordField, readCode, readPassword, useUser } from "./credentials.tsx";
import { Copyable, QrCode, saveFile } from "./export.tsx";
import { type Fields, Form } from "./form.tsx";
import { Facts, type Outcome, OutcomeMessage, Panel } from "./layout.tsx";
import { tw } from "./texts.ts";

interface Offer {
  secret: string;
  uri: string;
}

export function SecurityView() {
  return (
    <Panel id="authenticator" title="authenticator">
      {account.session ? (
        <Authenticator session={account.session} />
      ) : (
        <p class="soft">{tw("keyHasNoAuthenticator")}</p>
      )}
    </Panel>
  );
}

function Authenticator({ session }: { session: Session }) {
  const user = useUser();
  const [offer, setOffer] = useState<Offer | null>(null);
  const [recoveryCodes, setRecoveryCodes] = useState<string[] | null>(null);
  const [outcome, setOutcome] = useState<Outcome>(null);
  const call = async <T,>(method: string, path: string, body: object): Promise<T | null> => {
    setOutcome(null);
    const response = await session.call<T>(method, path, body);
    user.reload(); // also after an error, because only the response may have been lost
    if ("rejection" in response) {
      setOutcome(response.rejection);
      return null;
    }
    return response.body;
  };
  const begin = async (field: Fields) =>
    setOffer(await call<Offer>("POST", "authenticator", { password: readPassword(field) }));
  const enable = async (field: Fields) => {
    const enabled = await call<{ recoveryCodes: string[] }>("PUT", "authenticator", {
      code: readCode(field),
    });
    if (enabled) {
      setOffer(null);
      setRecoveryCodes(enabled.recoveryCodes);
    }
  };
  const remove = async (field: Fields) => {
    if (
      await call("POST", "authenticator/removal", { password: readPassword(field), code: readCode(field) })
    ) {
      session.stepDown();
      setOffer(null);
      setOutcome("authenticatorRemoved");
    }
  };
  if (recoveryCodes) {
    return <RecoveryCodes codes={recoveryCodes} onSaved={() => setRecoveryCodes(null)} />;
  }
  const isEnabled = user.value?.hasAuthenticator;
  return (
    <div class="column">
      <p class="soft">{tw("authenticatorHelp")}</p>
      <PanelState {...user} />
      {isEnabled === false && !offer && (
        <Form key="begin" action="setUp" onSubmit={begin}>
          <PasswordField />
        </Form>
      )}
      {isEnabled === false && offer && (
        <Form key="enable" action="enable" onSubmit={enable}>
          <div class="scan">
            <QrCode text={offer.uri} />
            <div class="labelled">
              <span>{tw("scanHelp")}</span>
              <Copyable id="totp-secret" text={offer.secret} />
            </div>
          </div>
          <CodeField label="firstCode" />
        </Form>
      )}
      {isEnabled && (
        <>
          <Facts
            facts={[
              ["status", tw("enabled")],
              ["codesLeft", String(user.value?.recoveryCodesLeft)],
            ]}
          />
          {offer && <p class="callout">{tw("codesLost")}</p>}
          <details>
            <summary>{tw("removeAuthenticator")}</summary>
            <Form action="remove" onSubmit={remove}>
              <PasswordField />
              <CodeField label="code" />
            </Form>
          </details>
        </>
      )}
      <OutcomeMessage outcome={outcome} />
    </div>
  );
}

function RecoveryCodes({ codes, onSaved }: { codes: string[]; onSaved: () => void }) {
  const text = codes.join("\n");
  return (
    <div class="column">
      <p class="callout">{tw("recoveryHelp")}</p>
      <Copyable id="recovery-codes" text={text} />
      <div class="buttons">
        <button
          type="button"
          class="secondary"
          onClick={() => saveFile("recovery-codes.txt", "text/plain", [text, "\n"])}
        >
          {tw("download")}
        </button>
        <button type="button" id="codes-saved" class="primary" onClick={onSaved}>
          {tw("codesSaved")}
        </button>
      </div>
    </div>
  );
}
