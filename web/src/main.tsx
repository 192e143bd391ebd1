import { render } from "preact";
import { account } from "./account/account.ts";
import { futures } from "./account/futures.ts";
import { App } from "./app.tsx";
import { loadSettings } from "./common/settings.ts";
import { market } from "./market/market.ts";

loadSettings();
market.start(new URLSearchParams(location.search).get("symbol"));
futures.start();
void account.restoreLogin();
render(<App />, document.body);
