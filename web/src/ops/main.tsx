import { render } from "preact";
import { startSettings } from "../common/settings.ts";
import { market } from "../market/market.ts";
import { measures } from "./metrics.ts";
import { nodes } from "./nodes.ts";
import { operator } from "./operator.ts";
import { OperationsPage } from "./page.tsx";

startSettings();
nodes.start();
measures.start();
market.start(null);
void operator.logInAgain();
render(<OperationsPage />, document.body);
