import { useChanges } from "../common/changes.ts";
import { tOps } from "./i18n.ts";
import { type AuditLine, operator } from "./operator.ts";

export function AuditPanel() {
  useChanges("operator");
  const { audit, identity } = operator;
  return (
    <section id="audit">
      <h2>{tOps("audit")}</h2>
      {!identity && <p class="empty">{tOps("adminToSee")}</p>}
      {identity && audit.length === 0 && <p class="empty">{tOps("noAudit")}</p>}
      <ul>
        {audit
          .filter(({ act }) => act)
          .map((line) => (
            <li key={line.number}>
              <time class="soft" dateTime={line.time}>
                {line.time.slice(11, 19)}
              </time>
              <span>{describe(line)}</span>
              <span class={outcomeOf(line) === "DONE" ? "soft" : "warn"}>{outcomeOf(line)}</span>
            </li>
          ))}
      </ul>
    </section>
  );
}

const describe = ({ act, parameters }: AuditLine) =>
  [act, ...Object.entries(parameters ?? {}).map(([name, value]) => `${name}=${value}`)].join(" ");

/** A later audit line holds the result of an INTENT line. */
const outcomeOf = (line: AuditLine) =>
  line.kind === "INTENT"
    ? (operator.audit.find(({ intent }) => intent === line.number)?.kind ?? "INTENT")
    : line.kind;
