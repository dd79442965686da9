/** The picture of a site: what it shows, and that the README's is up to date. */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { planPicture } from "#commands/picture/plan";
import { renderPicture } from "#commands/picture/command";
import { host, smallSite } from "../../support/site";
import { siteOf, stackDocument } from "../../support/stacks";

test("hosts stand where they are, with what runs on them and what everybody can reach", () => {
  const edge = { ...host("edge", 31, ["load-balancer"]), facing: "internet" as const };
  const nas = { ...host("nas", 32, ["storage"]), behind: "den", disks: ["/dev/disk/by-id/a"] };
  const away = { ...host("pi", 33, ["monitoring"]), state: "offline" as const };
  const { places, mesh, peers } = planPicture(smallSite({ hosts: [edge, nas, away] }));
  expect(places).toEqual([
    {
      title: "On the internet",
      cards: [
        {
          name: "edge",
          offline: false,
          lines: ["10.9.8.31, amd64", "load balancer"],
          open: [80, 2231],
        },
      ],
    },
    {
      title: "Behind the router den",
      cards: [{ name: "nas", offline: false, lines: ["10.9.8.32, amd64", "Ceph on 1 disk"] }],
    },
    {
      title: "At home",
      cards: [{ name: "pi", offline: true, lines: ["10.9.8.33, amd64", "Prometheus"] }],
    },
  ]);
  expect([mesh, peers]).toEqual(["WireGuard, 10.9.8.0/24", ["laptop"]]);
});

// `npx croft picture --stack optiplex --to docs/optiplex.svg` writes it.
test("the README's picture shows the inventory as it is", () =>
  expect(renderPicture(planPicture(siteOf(stackDocument("optiplex"))))).toBe(
    readFileSync("docs/optiplex.svg", "utf8"),
  ));
