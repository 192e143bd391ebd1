import { render } from "preact";
import { account } from "./account.ts";
import { App } from "./app.tsx";
import { contracts } from "./contracts.ts";
import { market } from "./market.ts";
import { startSettings } from "./settings.ts";

startSettings();
market.start(new URLSearchParams(location.search).get("symbol"));
contracts.start();
void account.logInAgain();
render(<App />, document.body);
