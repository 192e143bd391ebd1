import { useChanges } from "../common/changes.ts";
import { AuditPanel } from "./audit_panel.tsx";
import { type OpsWord, tell } from "./i18n.ts";
import { type Act, acts, operator } from "./operator.ts";

export function MarketsPanel({ onAct }: { onAct: (act: Act) => void }) {
  useChanges("operator");
  const { markets, identity } = operator;
  const isHalted = markets.some(({ status }) => status === "HALT");
  return (
    <>
      <section id="markets">
        <h2>
          {tell("markets")}
          <span class="grow" />
          {identity && isHalted && (
            <button type="button" class="small" onClick={() => onAct(acts.resumeAll())}>
              {tell("resumeAll")}
            </button>
          )}
          {identity && (
            <button type="button" class="small" id="halt-all" onClick={() => onAct(acts.haltAll())}>
              {tell("haltAll")}
            </button>
          )}
        </h2>
        {!identity && <p class="empty">{tell("adminToSee")}</p>}
        <ul>
          {markets.map(({ symbol, status }) => (
            <li key={symbol} data-status={status}>
              <span>{symbol}</span>
              <b>{tell(status as OpsWord)}</b>
              {status !== "TRADING" && (
                <button type="button" class="small" onClick={() => onAct(acts.market(symbol, "TRADING"))}>
                  {tell("resume")}
                </button>
              )}
              {status === "TRADING" && (
                <button type="button" class="small" onClick={() => onAct(acts.market(symbol, "CANCEL_ONLY"))}>
                  {tell("cancelOnly")}
                </button>
              )}
              {status !== "HALT" && (
                <button type="button" class="small" onClick={() => onAct(acts.market(symbol, "HALT"))}>
                  {tell("halt")}
                </button>
              )}
            </li>
          ))}
        </ul>
      </section>
      <AuditPanel />
    </>
  );
}
