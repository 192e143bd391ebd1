import { useChanges } from "../common/changes.ts";
import { tell } from "./i18n.ts";
import { type AuditLine, operator } from "./operator.ts";

export function AuditPanel() {
  useChanges("operator");
  const { audit, identity } = operator;
  return (
    <section id="audit">
      <h2>{tell("audit")}</h2>
      {!identity && <p class="empty">{tell("adminToSee")}</p>}
      {identity && audit.length === 0 && <p class="empty">{tell("noAudit")}</p>}
      <ul>
        {audit
          .filter(({ act }) => act)
          .map((line) => (
            <li key={line.number}>
              <time class="soft" dateTime={line.time}>
                {line.time.slice(11, 19)}
              </time>
              <span>{textOf(line)}</span>
              <span class={outcomeOf(line) === "DONE" ? "soft" : "warn"}>{outcomeOf(line)}</span>
            </li>
          ))}
      </ul>
    </section>
  );
}

const textOf = ({ act, parameters }: AuditLine) =>
  [act, ...Object.entries(parameters ?? {}).map(([name, value]) => `${name}=${value}`)].join(" ");

/** An intent's result is a later line. */
const outcomeOf = (line: AuditLine) =>
  line.kind === "INTENT"
    ? (operator.audit.find(({ intent }) => intent === line.number)?.kind ?? "INTENT")
    : line.kind;
