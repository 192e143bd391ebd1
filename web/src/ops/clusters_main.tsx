import { render } from "preact";
import { loadSettings } from "../common/settings.ts";
import { COORDINATOR_API, operator } from "./admin/operator.ts";
import { findCoordinator } from "./admin/venue.ts";
import { clusters } from "./clusters/clusters.ts";
import { ClustersView } from "./clusters/clusters_view.tsx";
import { OperatorPage } from "./page.tsx";

loadSettings();
operator.api = COORDINATOR_API;
operator.findServer = findCoordinator;
clusters.start();
render(<OperatorPage home="clusters" Home={ClustersView} />, document.body);
