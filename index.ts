// Must come first: it decides what the imports below load.
import "./program/start";
import { Datacentre } from "./components/datacentre";
import { applySafeguards } from "./program/safeguards";
import { loadStack } from "./program/stack";
import { backUpAfterRun } from "./program/state-backup";

applySafeguards();

const { site, artifacts, secrets } = loadStack();
const datacentre = new Datacentre(site.name, { site, artifacts, secrets });
backUpAfterRun(site);

export = datacentre.outputs;
