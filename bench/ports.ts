import { readFileSync, writeFileSync } from "node:fs";
import { longestGap, withBroker } from "../test/lab/support/broker";
import { LabSite } from "../test/lab/support/site";
import { printFigures, say } from "./figures";

const inventory = "stacks/lab.yaml";
const moves = 2;

/**
 * `npm run bench -- ports`: how long a release's address is unavailable when its node is lost. The
 * lab must be up.
 */
export async function ports(): Promise<void> {
  const site = await LabSite.open();
  const before = readFileSync(inventory, "utf8");
  try {
    writeFileSync(inventory, withBroker(before));
    // Puts the images into the mirror.
    await site.lab("hosts");
    await site.up();
    const gaps: number[] = [];
    for (let move = 1; move <= moves; move++) {
      gaps.push(await longestGap(site));
      say(`the address moved: ${gaps.at(-1)!.toFixed(1)} s without an answer`);
    }
    printFigures("A service address whose node is lost", [["seconds without an answer", gaps]]);
  } finally {
    writeFileSync(inventory, before);
    await site.up();
  }
}
