import type { TargetedInputEvent } from "preact";
import { useEffect, useState } from "preact/hooks";
import { useChanges } from "../common/changes.ts";
import { Window_ } from "../common/dialogs.tsx";
import { say } from "../common/i18n.ts";
import type { Key } from "../common/sign.ts";
import { tell } from "./i18n.ts";
import { type Act, operator } from "./operator.ts";

/** Shows the act as a command line, and asks once more. */
export function ActWindow({ act, onClose }: { act: Act; onClose: () => void }) {
  const [typed, setTyped] = useState("");
  const [refusal, setRefusal] = useState<string | null>(null);
  const [isSent, setSent] = useState(false);
  const send = async () => {
    setSent(true);
    const why = await operator.run(act);
    setSent(false);
    setRefusal(why);
    if (why === null) {
      onClose();
    }
  };
  return (
    <Window_ title={tell("sure")} onClose={onClose}>
      <form
        onSubmit={(event) => {
          event.preventDefault();
          void send();
        }}
      >
        <code>{act.command}</code>
        {act.typed && (
          <label>
            {tell("typeWord")} {act.typed}
            <input
              type="text"
              name="typed"
              autocomplete="off"
              value={typed}
              onInput={(event) => setTyped(event.currentTarget.value)}
            />
          </label>
        )}
        {refusal && (
          <p role="alert" class="sell">
            {refusal}
          </p>
        )}
        <button type="submit" disabled={isSent || (act.typed !== undefined && typed !== act.typed)}>
          {tell("doIt")}
        </button>
      </form>
    </Window_>
  );
}

export function OperatorWindow({ onClose }: { onClose: () => void }) {
  useChanges("operator");
  const [key, setKey] = useState<Key>({ apiKey: "", secretKey: "" });
  useEffect(() => {
    if (operator.identity && !operator.refusal) {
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
    <Window_ title={tell("adminLogIn")} onClose={onClose}>
      <form
        onSubmit={(event) => {
          event.preventDefault();
          void operator.logIn(key);
        }}
      >
        <label>
          {say("apiKey")}
          <input type="text" {...field("apiKey")} />
        </label>
        <label>
          {say("secretKey")}
          <input type="password" {...field("secretKey")} />
        </label>
        {operator.refusal && (
          <p role="alert" class="sell">
            {say("wrongKey")} {operator.refusal}
          </p>
        )}
        <p class="soft">{tell("adminHelp")}</p>
        <button type="submit">{say("logIn")}</button>
      </form>
    </Window_>
  );
}
