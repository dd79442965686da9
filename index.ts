// Must come first: it decides what the imports below load.
import "./program/start";
import { datacentre } from "./sdk";

export = datacentre().outputs;
