import { useChanges } from "../common/changes.ts";
import { AuditPanel } from "./audit_panel.tsx";
import { type OpsTextKey, tOps } from "./i18n.ts";
import { type Action, actions, operator } from "./operator.ts";

export function MarketsPanel({ onAction }: { onAction: (action: Action) => void }) {
  useChanges("operator");
  const { markets, identity } = operator;
  const isHalted = markets.some(({ status }) => status === "HALT");
  return (
    <>
      <section id="markets">
        <h2>
          {tOps("markets")}
          <span class="grow" />
          {identity && isHalted && (
            <button type="button" class="small" onClick={() => onAction(actions.resumeAll())}>
              {tOps("resumeAll")}
            </button>
          )}
          {identity && (
            <button type="button" class="small" id="halt-all" onClick={() => onAction(actions.haltAll())}>
              {tOps("haltAll")}
            </button>
          )}
        </h2>
        {!identity && <p class="empty">{tOps("adminToSee")}</p>}
        <ul>
          {markets.map(({ symbol, status }) => (
            <li key={symbol} data-status={status}>
              <span>{symbol}</span>
              <b>{tOps(status as OpsTextKey)}</b>
              {status !== "TRADING" && (
                <button
                  type="button"
                  class="small"
                  onClick={() => onAction(actions.market(symbol, "TRADING"))}
                >
                  {tOps("resume")}
                </button>
              )}
              {status === "TRADING" && (
                <button
                  type="button"
                  class="small"
                  onClick={() => onAction(actions.market(symbol, "CANCEL_ONLY"))}
                >
                  {tOps("cancelOnly")}
                </button>
              )}
              {status !== "HALT" && (
                <button type="button" class="small" onClick={() => onAction(actions.market(symbol, "HALT"))}>
                  {tOps("halt")}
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
