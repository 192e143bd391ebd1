import { render } from "preact";
import { loadSettings } from "../common/settings.ts";
import { market } from "../market/market.ts";
import { metrics } from "./metrics.ts";
import { nodes } from "./nodes.ts";
import { operator } from "./operator.ts";
import { OperationsPage } from "./page.tsx";

loadSettings();
nodes.start();
metrics.start();
market.start(null);
void operator.restoreLogin();
render(<OperationsPage />, document.body);
