/** A small web app with a Dockerfile, and a site that builds it. */
import { applicationRecipes } from "#lab/mirror/images/applications/recipes";
import { addressIn, inventoryOf, kubernetes } from "./own-site";
import type { LabSite } from "./site";

/** The lab's mirror has it only if a release names it. */
export const baseImage = applicationRecipes.python.image;

/** `layer` is different whenever its step has run, and not come from the cache. */
export const toyDockerfile = `# syntax=docker/dockerfile:1
FROM ${baseImage.replace("docker.io/library/", "")}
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

/**
 * The inventory of a site with the node `one`.
 * @param sections further sections, at least `releases`
 * @param withWorker whether it also has the worker `two`
 */
export function toyInventory(stack: string, sections: object, withWorker = false): string {
  const roles = { one: ["control-plane", "worker"], ...(withWorker && { two: ["worker"] }) };
  return inventoryOf(stack, roles, {
    kubernetes,
    web: { domain: "home.internal", certificates: "own" },
    ...sections,
  });
}

/**
 * What a web app of that site answers over HTTPS; "" if it does not. Not checked here: its
 * certificate.
 */
export async function answerOf(site: LabSite, name = "toy"): Promise<string> {
  const host = `${name}.home.internal`;
  const { stdout } = await site.run("curl", [
    ...["-skf", "--noproxy", "*", "--max-time", "5"],
    ...["--resolve", `${host}:443:${addressIn(site.stack, 11)}`, `https://${host}/`],
  ]);
  return stdout;
}
