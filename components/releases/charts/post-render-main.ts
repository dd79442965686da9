/** Helm's post-renderer. Its argument is the `ChartEdits` as JSON. */
import { text } from "node:stream/consumers";
import { type ChartEdits, postRender } from "./post-render";

void text(process.stdin).then((manifest) =>
  process.stdout.write(postRender(manifest, JSON.parse(process.argv[2]!) as ChartEdits)),
);
