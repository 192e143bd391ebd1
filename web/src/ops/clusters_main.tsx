import { render } from "preact";
import { startSettings } from "../common/settings.ts";
import { clusters } from "./clusters.ts";
import { ClustersPage } from "./clusters_page.tsx";
import { operator } from "./operator.ts";

startSettings();
operator.isAtCoordinator = true;
clusters.start();
void operator.logInAgain();
render(<ClustersPage />, document.body);
