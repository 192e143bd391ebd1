import type { TargetedInputEvent } from "preact";
import { useEffect, useState } from "preact/hooks";
import { Dialog } from "../../common/dialogs.tsx";
import { t } from "../../common/i18n.ts";
import type { Key } from "../../common/sign.ts";
import { tOps } from "../i18n.ts";
import { operator } from "./operator.ts";

export function OperatorLoginDialog({ onClose }: { onClose: () => void }) {
  const [key, setKey] = useState<Key>({ apiKey: "", secretKey: "" });
  useEffect(() => {
    if (operator.profile) {
      onClose();
    }
  }, [operator.profile]);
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
        {operator.loginError && (
          <p role="alert" class="sell">
            {operator.loginError}
          </p>
        )}
        <p class="soft">{tOps("adminHelp")}</p>
        <button type="submit">{operator.isVerifying ? tOps("loggingIn") : t("logIn")}</button>
      </form>
    </Dialog>
  );
}
