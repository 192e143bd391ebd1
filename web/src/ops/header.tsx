import type { ComponentChildren } from "preact";
import { useChanges } from "../common/changes.ts";
import { AppearanceButtons, Brand } from "../common/header.tsx";
import { say } from "../common/i18n.ts";
import { operator } from "./operator.ts";

/** The head of the operators' pages. `children`: links to others. */
export function OperatorsHead({ onLogin, children }: { onLogin: () => void; children?: ComponentChildren }) {
  useChanges("operator");
  return (
    <header>
      <Brand />
      <nav>
        {children}
        <AppearanceButtons />
        <button type="button" class="who" onClick={() => (operator.identity ? operator.logOut() : onLogin())}>
          {operator.identity ? say("logOut") : say("logIn")}
        </button>
      </nav>
    </header>
  );
}
