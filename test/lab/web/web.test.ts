/**
 * Two releases get a name and HTTPS, by a `web` section and a `page` each, and lose them again. Not
 * proved here: DNS, and visitors from another network.
 */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { parseDocument } from "yaml";
import { eventually, LabSite } from "../support/site";

const inventory = "stacks/lab.yaml";
const before = readFileSync(inventory, "utf8");
const folder = mkdtempSync(join(tmpdir(), "croft-web-"));
const root = join(folder, "root.pem");

/** The lab with the release `visits` behind a name, and a second one of the same chart. */
function withPages(service = "visits", facing = "home"): string {
  const document = parseDocument(before);
  if (facing === "internet") {
    document.setIn(["hosts", "gate", "facing"], facing);
    for (const node of ["node1", "node2", "node3"])
      document.setIn(["hosts", node, "behind"], "home");
  }
  document.set("web", { domain: "lab.internal", certificates: "own" });
  document.deleteIn(["releases", "visits", "expose"]);
  const from = facing === "internet" && { from: "internet" };
  document.setIn(["releases", "visits", "page"], { name: "visits", service, port: 80, ...from });
  document.setIn(["releases", "guests"], {
    namespace: "visits",
    chart: "charts/visits",
    values: { greeting: "Hello guests", nodePort: 30081 },
    page: { name: "guests", service: "guests", port: 80 },
  });
  return document.toString();
}

let site: LabSite;
beforeAll(async () => {
  site = await LabSite.open();
  writeFileSync(inventory, withPages());
  // Puts the start page's image into the mirror.
  await site.lab("hosts");
});
afterAll(async () => {
  rmSync(folder, { recursive: true });
  writeFileSync(inventory, before);
  await site.up();
});

/** Response of a web app on a host of the lab: its status, where it redirects to, and its body. */
async function ask(url: string, at: string): Promise<string> {
  const { hostname } = new URL(url);
  const args = [
    "-sS",
    "--max-time",
    "10",
    "--cacert",
    root,
    "-w",
    "\n%{http_code} %{redirect_url}",
  ];
  const resolve = [80, 443].flatMap((port) => ["--resolve", `${hostname}:${port}:${at}`]);
  const { stdout, stderr } = await site.run("curl", [...args, ...resolve, url]);
  return stdout + stderr;
}

const [gate, node1] = ["10.77.0.10", "10.77.0.11"];

/**
 * The first web apps are up when one Traefik serves them. The others, and the balancer's checks,
 * follow within seconds.
 */
const soon = (url: string, at: string) => expect.poll(() => ask(url, at), { timeout: 60_000 });

test("an ingress route whose chart has no such Service is refused, and the Services are named", async () => {
  writeFileSync(inventory, withPages("visit"));
  const { code, remarks } = await site.tryUp();
  expect(code).not.toBe(0);
  expect(remarks.map(({ text }) => text).join("\n")).toContain(
    "releases.visits.page.service: visit is not a Service of the release's chart, which has only visits",
  );
});

test("both releases have a name and HTTPS, and the next preview is empty", async () => {
  writeFileSync(inventory, withPages());
  await site.up();
  expect(await site.preview()).toEqual([]);
  writeFileSync(root, `${await site.output("webAuthority")}\n`);
  expect(JSON.parse(await site.output("pages"))).toEqual({
    visits: "https://visits.lab.internal/",
    guests: "https://guests.lab.internal/",
  });
  for (const at of [gate, node1]) {
    await soon("https://visits.lab.internal/", at).toMatch(/Welcome home[^]*\n200 $/);
    await soon("https://guests.lab.internal/", at).toMatch(/Hello guests[^]*\n200 $/);
  }
});

test("HTTP redirects to HTTPS", async () =>
  expect(await ask("http://visits.lab.internal/a?b=c", gate)).toMatch(
    /\n30[18] https:\/\/visits.lab.internal\/a\?b=c$/,
  ));

/** Responds with the client address that was forwarded to it. */
const mirror = `
from http.server import BaseHTTPRequestHandler, HTTPServer
class Mirror(BaseHTTPRequestHandler):
    def do_GET(self):
        self.send_response(200)
        self.end_headers()
        self.wfile.write(self.headers["X-Forwarded-For"].encode())
HTTPServer(("10.66.0.11", 8099), Mirror).serve_forever()`;

const ofMirror = `
apiVersion: v1
kind: Service
metadata: { name: mirror }
spec: { ports: [{ port: 80, targetPort: 8099 }] }
---
apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
metadata: { name: mirror, labels: { kubernetes.io/service-name: mirror } }
addressType: IPv4
endpoints: [{ addresses: [10.66.0.11], conditions: { ready: true } }]
ports: [{ port: 8099 }]
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: { name: mirror }
spec:
  ingressClassName: croft-web
  defaultBackend: { service: { name: mirror, port: { number: 80 } } }`;

// An Ingress that somebody else has made is served as well.
test("the application sees the visitor's address, through the balancer and without it", async () => {
  await site.on("node1", `systemd-run -q --unit=mirror python3 -c '${mirror}'`);
  await site.on("workstation", `kubectl apply -f - <<'EOF'\n${ofMirror}\nEOF`);
  try {
    for (const at of [gate, node1]) {
      const curl = `curl -skf --max-time 5 https://${at}/ || true`;
      const answer = async () => (await site.on("workstation", curl)) || undefined;
      expect(await eventually("an answer", 30, answer)).toBe("10.77.0.1");
    }
  } finally {
    await site.on("workstation", "kubectl delete ingress,service,endpointslice mirror");
    await site.on("node1", "systemctl stop mirror.service");
  }
});

// curl's exit code 60: the server's certificate cannot be verified.
test("a name without an ingress route has no trusted certificate", async () =>
  expect(await ask("https://other.lab.internal/", gate)).toContain("curl: (60) "));

// The workstation is not in the mesh, and so like anybody on the internet.
test("a balancer that faces the internet forwards web traffic home, and nothing else", async () => {
  writeFileSync(inventory, withPages("visits", "internet"));
  await site.up();
  expect(await site.preview()).toEqual([]);
  await soon("https://visits.lab.internal/", gate).toMatch(/Welcome home[^]*\n200 $/);
  const refused = async (port: number) => {
    const asked = `curl -sk --max-time 3 -o /dev/null https://${gate}:${port}/; echo $?`;
    return (await site.on("workstation", asked)).trim();
  };
  // 28: nobody answers. The API, kubelet, node port and metrics.
  for (const port of [6443, 10250, 30080, 8405])
    expect(`${port}: ${await refused(port)}`).toBe(`${port}: 28`);
  expect(await site.on("node1", `curl -sk https://10.66.0.10:6443/readyz`)).toBe("ok");
});

test("without `web`, nothing of it is left, and plain HTTP is back", async () => {
  writeFileSync(inventory, before);
  await site.up();
  expect(await site.preview()).toEqual([]);
  const page = await site.output("page");
  await eventually("plain HTTP", 30, () => site.fetch(page));
  const left =
    "kubectl get ingress,ingressclass,secret,clusterrole -A -o name | grep -E 'page|croft-web'";
  expect(await site.on("workstation", `${left} || true`)).toBe("");
});
