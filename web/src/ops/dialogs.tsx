import type { TargetedInputEvent } from "preact";
import { useEffect, useState } from "preact/hooks";
import { useChanges } from "../common/changes.ts";
import { Dialog } from "../common/dialogs.tsx";
import { t } from "../common/i18n.ts";
import type { Key } from "../common/sign.ts";
import { tOps } from "./i18n.ts";
import { type Action, operator } from "./operator.ts";

/** Shows the action as a command line and asks for confirmation. */
export function ConfirmDialog({ action, onClose }: { action: Action; onClose: () => void }) {
  const [typed, setTyped] = useState("");
  const [rejection, setRejection] = useState<string | null>(null);
  const [isSent, setSent] = useState(false);
  const send = async () => {
    setSent(true);
    const reason = await operator.run(action);
    setSent(false);
    setRejection(reason);
    if (reason === null) {
      onClose();
    }
  };
  return (
    <Dialog title={tOps("confirmTitle")} onClose={onClose}>
      <form
        onSubmit={(event) => {
          event.preventDefault();
          void send();
        }}
      >
        <code>{action.command}</code>
        {action.confirmation && (
          <label>
            {tOps("typeToConfirm")} {action.confirmation}
            <input
              type="text"
              name="typed"
              autocomplete="off"
              value={typed}
              onInput={(event) => setTyped(event.currentTarget.value)}
            />
          </label>
        )}
        {rejection && (
          <p role="alert" class="sell">
            {rejection}
          </p>
        )}
        <button
          type="submit"
          disabled={isSent || (action.confirmation !== undefined && typed !== action.confirmation)}
        >
          {tOps("confirm")}
        </button>
      </form>
    </Dialog>
  );
}

export function OperatorLoginDialog({ onClose }: { onClose: () => void }) {
  useChanges("operator");
  const [key, setKey] = useState<Key>({ apiKey: "", secretKey: "" });
  useEffect(() => {
    if (operator.identity && !operator.rejection) {
      onClose();
    }
  }, [operator.identity]);
  const field = (name: keyof Key) => ({
    name,
    autocomplete: "off",
    spellcheck: false,
    required: true,
    value: key[name],
    onInput: (event: TargetedInputEvent<HTMLInputElement>) =>
      setKey({ ...key, [name]: event.currentTarget.value.trim() }),
  });
  return (
    <Dialog title={tOps("adminLogIn")} onClose={onClose}>
      <form
        onSubmit={(event) => {
          event.preventDefault();
          void operator.logIn(key);
        }}
      >
        <label>
          {t("apiKey")}
          <input type="text" {...field("apiKey")} />
        </label>
        <label>
          {t("secretKey")}
          <input type="password" {...field("secretKey")} />
        </label>
        {operator.rejection && (
          <p role="alert" class="sell">
            {t("wrongKey")} {operator.rejection}
          </p>
        )}
        <p class="soft">{tOps("adminHelp")}</p>
        <button type="submit">{t("logIn")}</button>
      </form>
    </Dialog>
  );
}
