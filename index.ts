// Must come first: it decides what the imports below load.
import "./program/start";
import { Datacentre } from "./components/datacentre";
import { applySafeguards } from "./program/safeguards";
import { loadStack } from "./program/stack";

applySafeguards();

const { site, artifacts, secrets, startedAt } = loadStack();
const datacentre = new Datacentre(site.name, { site, artifacts, secrets, startedAt });

export = datacentre.outputs;
