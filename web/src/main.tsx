import { render } from "preact";
import { account } from "./account/account.ts";
import { contracts } from "./account/futures.ts";
import { App } from "./app.tsx";
import { startSettings } from "./common/settings.ts";
import { market } from "./market/market.ts";

startSettings();
market.start(new URLSearchParams(location.search).get("symbol"));
contracts.start();
void account.logInAgain();
render(<App />, document.body);
