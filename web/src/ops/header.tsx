import type { ComponentChildren } from "preact";
import { useChanges } from "../common/changes.ts";
import { AppearanceButtons, Brand } from "../common/header.tsx";
import { t } from "../common/i18n.ts";
import { operator } from "./operator.ts";

/** The header of the operator pages. `children`: links to other pages. */
export function OperatorHeader({ onLogin, children }: { onLogin: () => void; children?: ComponentChildren }) {
  useChanges("operator");
  return (
    <header>
      <Brand />
      <nav>
        {children}
        <AppearanceButtons />
        <button
          type="button"
          class="login"
          onClick={() => (operator.identity ? operator.logOut() : onLogin())}
        >
          {operator.identity ? t("logOut") : t("logIn")}
        </button>
      </nav>
    </header>
  );
}
