import { mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { layers } from "../../components/layers";
import { loadSite } from "../../inventory/load";
import { projectRoot, stackPaths, type StackPaths } from "../../lab/paths";
import { run } from "../../lab/twin/run";
import { sshArguments } from "../../lab/twin/ssh";
import { accessOf, type HostAccess } from "../../provider/access";
import { column, printFigures, say } from "../figures";
import type { Cost } from "../timed";
import { itemCount, FOLDER, managedHost } from "./state";
import { ansible, croft, ensurePythonTools, pyinfra, type Tool } from "./tools";

const HOSTS = 3;
const ROUNDS = 3;

/**
 * `npm run bench -- compare [--stack STACK]`: Croft, Ansible and pyinfra side by side on a stack's
 * lab hosts.
 */
export async function compare(stack: string): Promise<void> {
  const paths = stackPaths(projectRoot(), stack);
  const site = loadSite(layers, { inventory: `stacks/${stack}.yaml`, overlay: paths.overlay });
  const accesses = site.hosts.slice(0, HOSTS).map(accessOf);
  const on = (access: HostAccess, text: string) => onHost(paths, access, text);
  say(`preparing ${accesses.map(({ host }) => host).join(", ")} and the tools`);
  // Ansible's apt module needs python3-apt. It installs that by itself, but not in check mode.
  const needs = "dpkg -s python3-apt || { apt-get -q update && apt-get -qy install python3-apt; }";
  await Promise.all(accesses.map((access) => on(access, needs)));

  const folder = mkdtempSync(join(tmpdir(), "croft-bench-"));
  const place = (name: string): string => {
    mkdirSync(join(folder, name));
    return join(folder, name);
  };
  const hosts = accesses.map(managedHost);
  const keys = { sshKey: paths.sshKey, knownHosts: paths.knownHosts };
  const bin = await ensurePythonTools();
  const tools = [
    croft(hosts, keys, place("croft")),
    ansible(hosts, keys, place("ansible"), bin),
    pyinfra(hosts, keys, place("pyinfra"), bin),
  ];
  try {
    for (const tool of tools) {
      say(`${tool.name}: applying the declared state`);
      await tool.apply();
    }
    const [access] = accesses;
    const file = `${FOLDER}/050.conf`;
    await on(access!, `echo tampered >>${file}`);
    for (const tool of tools)
      if (!(await difference(tool)))
        throw new Error(`${tool.name} did not report that ${file} differs`);
    await on(access!, `sed -i '$d' ${file}`);

    const costs = new Map<Tool, Cost[]>(tools.map((tool) => [tool, []]));
    for (let round = 1; round <= ROUNDS; round++)
      for (const [tool, list] of costs) {
        const result = await tool.check();
        if (tool.differs(result))
          throw new Error(`${tool.name} reports differences, but there are none`);
        list.push(result.cost);
        say(`round ${round}: ${tool.name} ${result.cost.wall.toFixed(1)} s`);
      }
    const seconds = (tool: Tool) => column(costs.get(tool)!, "wall");
    printFigures(
      `Seconds to check ${itemCount(hosts[0]!)} items on each of ${hosts.length} hosts, against Croft`,
      tools.map((tool) => [tool.name, seconds(tool), seconds(tools[0]!)]),
    );
  } finally {
    await Promise.all(accesses.map((access) => on(access, `rm -rf ${FOLDER}`)));
    rmSync(folder, { recursive: true });
  }
}

async function difference(tool: Tool): Promise<boolean> {
  return tool.differs(await tool.check());
}

async function onHost(paths: StackPaths, access: HostAccess, text: string): Promise<void> {
  await run("ssh", [...sshArguments(paths, access), text], { timeoutSeconds: 300 });
}
