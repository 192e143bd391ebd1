import { render } from "preact";
import { account } from "../account/account.ts";
import { loadSettings } from "../common/settings.ts";
import { market } from "../market/market.ts";
import { WalletPage } from "./page.tsx";

loadSettings();
market.start(null); // finds the markets, and follows the leader
render(<WalletPage restoring={account.restoreLogin()} />, document.body);
