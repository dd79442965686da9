import { testNewReceivers } from "../alert/command";
import { onSite } from "../site";
import { exportState } from "../stack-state";
import { lastMile } from "./last-mile";

/** After a successful run: tests new receivers of alerts, and the site from this workstation. */
export const reportSite = onSite(async ({ stack }: { readonly stack: string }, context) => {
  await testNewReceivers(context).catch(({ message }: Error) =>
    context.say(`No test alert was sent: ${message}`),
  );
  await lastMile(context.site, await exportState(stack, context), context);
  return true;
});
