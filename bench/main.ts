import { parseCommandLine, type CommandLine } from "../lab/command-line";
import { applications } from "./applications/main";
import { backups } from "./backups";
import { builds } from "./builds";
import { compare } from "./compare/main";
import { daily } from "./daily/main";
import { say } from "./figures";
import { preview } from "./floor/main";
import { lab } from "./lab";
import { library } from "./library/main";
import { mesh } from "./mesh";
import { monitoring } from "./monitoring";
import { mounts } from "./mounts";
import { ports } from "./ports";
import { postgres } from "./postgres";
import { scale } from "./scale/main";

const BENCHMARKS: Readonly<Record<string, (line: CommandLine) => Promise<void>>> = {
  lab: () => lab(),
  preview: ({ stack }) => preview(stack),
  daily: () => daily(),
  compare: ({ stack }) => compare(stack),
  mesh: () => mesh(),
  backups: () => backups(),
  ports: () => ports(),
  mounts: () => mounts(),
  applications: ({ positionals }) => applications(...positionals),
  builds: () => builds(),
  postgres: () => postgres(),
  library: ({ positionals }) => library(positionals),
  monitoring: () => monitoring(),
  scale: ({ positionals }) => scale(...positionals),
};

const usage = `npm run bench -- [NAME]: measures one thing and prints its report

  lab                     from bare hosts to a running web app (the default); takes the lab down first
  preview [--stack NAME]  previews of the unchanged site, compared with the engine alone; on a lab that is up
  daily                   each daily command beside its floor, with 2 and 20 releases; on a site of its own
  compare [--stack NAME]  Croft, Ansible and pyinfra on the hosts of a lab that is up
  mesh                    tinc and WireGuard on three hosts of their own
  backups                 backups of a host, compared with plain borg, and a restore of the cluster; on a lab that is up
  ports                   failover of a release's address when its node is lost; on a lab that is up
  mounts                  options of ceph-fuse: what they read, and what they cost; on a lab that is up
  applications [COUNT]    one new release, COUNT (30) of them, and a database's commits; on a lab that is up
  builds                  from an edited line to the new answer, compared with BuildKit alone; on a node of its own
  postgres                downtime of a major upgrade, compared with a dump by hand; on a site of its own
  library [node|cephfs] [FILES...]
                          backups of a database beside many files; on a node of its own
  monitoring              the monitoring host's daemons with many simulated hosts; needs no lab
  scale [HOSTS...]        previews of many simulated hosts
`;

async function main(args: readonly string[]): Promise<void> {
  const line = parseCommandLine(args, "lab");
  const benchmark = BENCHMARKS[line.command];
  // Otherwise a stack would be named, but the lab taken down.
  const strayStack = line.stack !== "lab" && !["compare", "preview"].includes(line.command);
  if (benchmark === undefined || strayStack) {
    process.stdout.write(usage);
    process.exitCode = line.command === "help" ? 0 : 2;
    return;
  }
  await benchmark(line);
}

// Ctrl-C stops the child process that we wait for. We continue, to restore the inventory and clean
// up.
process.on("SIGINT", () => undefined);
main(process.argv.slice(2)).catch((error: unknown) => {
  say(error instanceof Error ? error.message : String(error));
  process.exitCode = 1;
});
