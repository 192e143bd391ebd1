import { render } from "preact";
import { loadSettings } from "../common/settings.ts";
import { operator } from "./admin/operator.ts";
import { HealthView } from "./health/health_view.tsx";
import { metrics } from "./health/metrics.ts";
import { nodes } from "./health/nodes.ts";
import { OperatorPage } from "./page.tsx";

loadSettings();
nodes.start();
metrics.start();
operator.findServer = () => nodes.findServer();
render(<OperatorPage home="health" Home={HealthView} />, document.body);
