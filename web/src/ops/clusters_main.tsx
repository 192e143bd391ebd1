import { render } from "preact";
import { loadSettings } from "../common/settings.ts";
import { clusters } from "./clusters.ts";
import { ClustersPage } from "./clusters_page.tsx";
import { operator } from "./operator.ts";

loadSettings();
operator.isAtCoordinator = true;
clusters.start();
void operator.restoreLogin();
render(<ClustersPage />, document.body);
