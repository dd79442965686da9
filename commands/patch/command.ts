import { isPresent } from "../../components/site/health/duties";
import { command } from "../../inventory/suggest";
import { accessOf } from "../../provider/access";
import { Pool } from "../../provider/ssh/pool";
import { parseStackLine, UsageError, yesOption } from "../command-line";
import type { Command } from "../run";
import { onSite } from "../site";
import { Lock } from "./lock";
import { patch, type PatchArgs } from "./patch";
import { stepsOn } from "./steps";

const WAIT_MINUTES = "15";

const usage = `${command("patch", "[HOST...] [--stack STACK] [--security] [--wait MINUTES] [--yes]")}

Shows the distribution's updates for each host, which hosts must reboot, and what is unavailable meanwhile. After you confirm,
it drains, updates and reboots one host after another, and stops at the first that does not come back. Run it again to
continue from there. The exit status is also 1 if a package list is unreadable, or a host is skipped to protect a quorum.

  --security   install security updates only, which never include the kernel of Raspberry Pi OS
  --wait       timeout for a host to come back, and then for the site to be healthy; ${WAIT_MINUTES} minutes by default
  --yes        do not ask; for scripts`;

const options = { ...yesOption, security: { type: "boolean" }, wait: { type: "string" } } as const;

/** @throws UsageError */
export function parsePatch(line: readonly string[]): PatchArgs {
  const { stack, values, positionals: hosts } = parseStackLine(line, options);
  const { yes = false, security = false, wait = WAIT_MINUTES } = values;
  if (!/^[1-9]\d*$/.test(wait))
    throw new UsageError(
      `--wait takes whole minutes from 1, not "${wait}"; write it like --wait 30`,
    );
  return { stack, hosts, security, waitMinutes: Number(wait), yes };
}

export const patchCommand: Command<PatchArgs> = {
  usage,
  parse: parsePatch,
  work: onSite(async (args, context) => {
    const pool = new Pool(context.env);
    const lock = new Lock(pool, context.site.hosts.filter(isPresent).map(accessOf));
    try {
      return await patch(args, { ...context, steps: stepsOn(args.stack, context, lock) });
    } finally {
      await lock.release();
      await pool.close();
    }
  }),
};
