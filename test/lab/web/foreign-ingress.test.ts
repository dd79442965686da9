/**
 * `from` and `login` hold against a chart's own Ingresses. The workstation is a neighbour of the
 * rented load balancer.
 */
import { afterAll, beforeAll, expect, test } from "vitest";
import { parseDocument } from "yaml";
import { labImage } from "../support/images";
import { addressIn, inventoryOf, kubernetes } from "../support/own-site";
import { LabSite } from "../support/site";
import { statusOf } from "../support/status";

const stack = "ingress";
const [edge, node] = [addressIn(stack, 11), addressIn(stack, 12)];
const me = "-u me:lab-webPassword.me";
const patiently = { timeout: 90_000, interval: 1000 };

/** For each host name: a tie, a longer path, and the highest priority that fits 32 bits. */
const paths = ["/", "/livez", "/readyz"];
const ingresses = [
  ...["cloud", "photos", "nas"].flatMap((name) =>
    paths.map((path) => ({
      host: `${name}.apps.test`,
      path,
      ...(path === "/readyz" && { priority: "2147483647" }),
    })),
  ),
  { host: "open.apps.test", path: "/livez" },
];

function declare(...routes: readonly object[]): void {
  // Nothing listens there, so Traefik answers 502 where Croft's route admits a request.
  const nowhere = `http://${node}:9`;
  const document = parseDocument(
    inventoryOf(
      stack,
      { edge: ["load-balancer"], node: ["control-plane", "worker"] },
      {
        kubernetes,
        web: {
          domain: "apps.test",
          certificates: "own",
          from: "internet",
          users: ["me"],
          pages: { nas: nowhere, open: nowhere },
          fromInternet: ["open"],
        },
        releases: {
          cloud: {
            namespace: "cloud",
            chart: "test/lab/support/own-ingress",
            values: { image: labImage("visits"), ingresses },
            page: routes.map((route) => ({ service: "cloud", port: 8080, ...route })),
          },
        },
      },
    ),
  );
  document.setIn(["hosts", "edge", "facing"], "internet");
  LabSite.declare(stack, String(document));
}

let site: LabSite;
beforeAll(async () => {
  declare({ name: "cloud", login: {} });
  site = await LabSite.raise(stack);
});
afterAll(() => LabSite.remove(stack));

/** The HTTP status of each of the paths. */
async function statuses(name: string, options = "", through = edge): Promise<string> {
  const urls = paths.map((path) => `-o /dev/null https://${name}.apps.test${path}`).join(" ");
  const curl = `curl -sk -m 10 --noproxy '*' -w '%{http_code} ' --connect-to ::${through}: ${options} ${urls} || :`;
  return (await site.on("workstation", curl)).trim();
}
const kubectl = (args: string) =>
  site.on("node", `kubectl --kubeconfig /etc/kubernetes/admin.conf ${args}`);

test("a login holds on every path", async () => {
  await expect.poll(() => statuses("cloud", me), patiently).toBe("200 200 200");
  expect(await statuses("cloud")).toBe("401 401 401");
});

test("a private app outside the cluster is closed to the rented server's neighbours, though all releases are public", async () => {
  expect(await statuses("nas")).toBe("403 403 403");
  expect(await statuses("nas", "", node)).toBe("502 502 502");
});

test("an open route leaves a longer path to the chart, whose Ingress is private", async () => {
  expect(await statuses("open")).toBe("502 403 502");
  expect(await statuses("open", me, node)).toBe("502 200 502");
});

test("while Croft's route is disabled or missing, the chart's does not take over", async () => {
  const middlewares = "traefik.ingress.kubernetes.io/router.middlewares";
  await kubectl(`-n cloud annotate --overwrite ingress cloud-page ${middlewares}=missing@file`);
  await expect.poll(() => statuses("cloud"), patiently).not.toContain("401");
  expect(await statuses("cloud")).toBe("503 503 503");
  await kubectl("-n cloud delete ingress cloud-page");
  expect(await statuses("cloud")).toBe("503 503 503");
});

test("`from` holds too, and exempt paths and open routes below stay open", async () => {
  declare(
    { name: "cloud", login: { except: ["/livez"] } },
    { name: "photos", from: "home" },
    { name: "photos", path: "/livez" },
  );
  await site.up();
  await expect.poll(() => statuses("cloud"), patiently).toBe("401 200 401");
  await expect.poll(() => statuses("photos"), patiently).toBe("403 200 403");
  expect(await statuses("photos", "", node)).toBe("200 200 200");
  expect(await site.preview()).toEqual([]);
});

const createIngress = (name: string) =>
  kubectl(
    `-n cloud create ingress ${name} --class croft-web --rule '${name}.apps.test/*=cloud:8080'`,
  );

/** Runs a command that a text names. @param index of that command among all */
const follow = (text: string, index: number) =>
  kubectl([...text.matchAll(/`npx croft kubectl -- ([^`]*)`/g)][index]![1]!);

test("an Ingress from kubectl is private, and `status` says how to open it", async () => {
  await createIngress("diary");
  await expect.poll(() => statuses("diary", "", node), patiently).toBe("200 200 200");
  expect(await statuses("diary")).toBe("403 403 403");
  const note = (await statusOf(site)).notes.find(
    ({ subject }) => subject === "ingress cloud/diary",
  )!;
  expect(note.problem).toBe("serves diary.apps.test outside the inventory, and is private");
  await follow(note.advice, 0);
  await expect.poll(() => statuses("diary"), patiently).toBe("200 200 200");
  expect(await site.preview()).toEqual([]);
});

test("an Ingress that was made while the policy was missing is a problem in `status`, and the policy is drift", async () => {
  await kubectl("delete mutatingadmissionpolicybinding croft-private-ingresses");
  const tried = () =>
    kubectl(
      "-n cloud create ingress trial --class croft-web --default-backend cloud:8080 --dry-run=server -o json",
    );
  await expect.poll(tried, patiently).not.toContain("private@file");
  await createIngress("older");
  await expect.poll(() => statuses("older"), patiently).toBe("200 200 200");
  const { attention } = await statusOf(site);
  const problem = attention.find(({ subject }) => subject === "ingress cloud/older")!;
  expect(problem.problem).toContain("is open to everybody, and does not say so");
  await follow(problem.advice, 0);
  await expect.poll(() => statuses("older"), patiently).toBe("403 403 403");
  await site.up();
  expect(await site.preview()).toEqual([]);
});
