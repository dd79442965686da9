import { runningRoutes, webAppRoutes } from "../../components/addons/web/plan";
import { testNewReceivers } from "../alert/command";
import { readingSite } from "../site";
import { exportState } from "../stack-state";
import { lastMile } from "./last-mile";

interface ReportArgs {
  readonly stack: string;
  /** @default none: the whole site */
  readonly releases?: readonly string[];
  /** False repeats instructions that were given before. @default true */
  readonly summary?: boolean;
}

/**
 * After a successful run: tests new receivers of alerts, and the start page or else the first web
 * app from this workstation.
 */
export const reportSite = readingSite(
  async ({ stack, releases = [], summary = true }: ReportArgs, context) => {
    const isWhole = releases.length === 0;
    if (isWhole)
      await testNewReceivers(context).catch(({ message }: Error) =>
        context.say(`No test alert was sent: ${message}`),
      );
    const route = (isWhole ? webAppRoutes : runningRoutes)(context.site).find(
      ({ release = "" }) => isWhole || releases.includes(release),
    );
    if (route !== undefined)
      await lastMile(context.site, route, await exportState(stack, context), !summary, context);
    return true;
  },
);
