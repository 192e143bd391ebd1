import { useRef, useState } from "preact/hooks";
import { Dialog } from "../../common/dialogs.tsx";
import { tOps } from "../i18n.ts";
import type { Action, Fact, Step } from "./actions.ts";
import { runAction } from "./run_action.ts";
import { tAdmin } from "./texts.ts";

/** Shows the action, runs it after confirmation, and stays open if anything is left undone. */
export function ConfirmDialog({ action, onClose }: { action: Action; onClose: () => void }) {
  const [typed, setTyped] = useState("");
  const [problems, setProblems] = useState<string[]>([]);
  const [isRunning, setRunning] = useState(false);
  const [openings, setOpenings] = useState(0);
  const done = useRef(new Set<Step>());
  const results = useRef<Fact[]>([]);
  const run = async () => {
    setRunning(true);
    setProblems([]);
    const found = await runAction(action, done.current, results.current);
    setRunning(false);
    setProblems(found);
    if (found.length === 0 && results.current.length === 0) {
      onClose();
    }
  };
  // Closing cannot stop a running action, and would hide its outcome, so the dialog opens again.
  const close = () => (isRunning ? setOpenings(openings + 1) : onClose());
  if (!isRunning && problems.length === 0 && results.current.length > 0) {
    return (
      <Dialog key="result" title={action.title ?? tOps("confirmTitle")} onClose={onClose}>
        <div class="confirm" id="action-result" role="status">
          <Facts facts={results.current} />
        </div>
      </Dialog>
    );
  }
  return (
    <Dialog key={openings} title={action.title ?? tOps("confirmTitle")} onClose={close}>
      <form
        class="confirm"
        onSubmit={(event) => {
          event.preventDefault();
          void run();
        }}
      >
        {action.facts && <Facts facts={action.facts} />}
        {action.warning && <p class="warn">{action.warning}</p>}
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
        {problems.length > 0 && (
          <div role="alert">
            <b class="bad">{tAdmin("incomplete")}</b>
            {problems.map((text) => (
              <p key={text}>{text}</p>
            ))}
          </div>
        )}
        <button type="submit" disabled={isRunning || typed !== (action.confirmation ?? "")}>
          {isRunning ? tOps("running") : problems.length > 0 ? tAdmin("tryAgain") : tOps("confirm")}
        </button>
      </form>
    </Dialog>
  );
}

function Facts({ facts }: { facts: Fact[] }) {
  return (
    <dl>
      {facts.map(([name, value]) => (
        <div key={name}>
          <dt class="soft">{name}</dt>
          <dd>{value}</dd>
        </div>
      ))}
    </dl>
  );
}
