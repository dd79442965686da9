/** A small web app with a Dockerfile, and a site that builds it. */
import { stringify } from "yaml";
import { applicationRecipes } from "../../../lab/mirror/images/applications/recipes";
import { twinNetwork } from "../../../lab/twin/plan";
import type { LabSite } from "./site";

/** The lab's mirror has it only if a release names it. */
export const baseImage = applicationRecipes.python.image;

/** `layer` is different whenever its step has run, and not come from the cache. */
export const toyDockerfile = `FROM ${baseImage.replace("docker.io/library/", "")}
ENV PYTHONUNBUFFERED=1
WORKDIR /app
RUN cat /proc/sys/kernel/random/uuid >layer
COPY app.py .
RUN python3 -m py_compile app.py
USER 65532
ENTRYPOINT ["python3", "app.py"]
`;

/** app.py. It answers with this text, and with the file `layer`. */
export const toyApp = (greeting: string) => `import http.server, signal, sys
class Toy(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        self.send_response(200)
        self.end_headers()
        self.wfile.write(("${greeting} " + open("layer").read()).encode())
signal.signal(signal.SIGTERM, lambda *_: sys.exit())
http.server.ThreadingHTTPServer(("", 3000), Toy).serve_forever()
`;

const addressOf = (stack: string, last: number) =>
  twinNetwork(stack).gateway.replace(/\d+$/, String(last));

/**
 * The inventory of a site with the node `one`.
 * @param sections further sections, at least `releases`
 * @param withWorker whether it also has the worker `two`
 */
export function toyInventory(stack: string, sections: object, withWorker = false): string {
  const host = (last: number, ...roles: string[]) => ({
    class: "box",
    roles,
    address: addressOf(stack, last),
    mesh: `10.66.0.${last}`,
  });
  const inventory = {
    site: stack,
    classes: { box: { architecture: "amd64" } },
    hosts: {
      one: host(11, "control-plane", "worker"),
      ...(withWorker && { two: host(12, "worker") }),
    },
    mesh: { kind: "wireguard", network: "10.66.0.0/24" },
    kubernetes: { version: "v1.36.8", containerd: "2.3.8", parallelReleases: 2 },
    web: { domain: "home.internal", certificates: "own" },
    ...sections,
  };
  return stringify(inventory, { aliasDuplicateObjects: false });
}

/** What a web app of that site answers over HTTPS; "" if it does not. Not checked here: its certificate. */
export async function answerOf(site: LabSite, name = "toy"): Promise<string> {
  const host = `${name}.home.internal`;
  const { stdout } = await site.run("curl", [
    ...["-skf", "--noproxy", "*", "--max-time", "5"],
    ...["--resolve", `${host}:443:${addressOf(site.stack, 11)}`, `https://${host}/`],
  ]);
  return stdout;
}
