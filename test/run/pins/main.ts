import { showProgress } from "#commands/release-versions";
import { reportPins } from "./report";

void reportPins(".", showProgress).then(console.log);
