/** test/lab/web/access.test.ts compares the list with what a client outside finds. */
import { expect, test } from "vitest";
import { forwardingAdvice, planExposure } from "../../components/site/exposure";
import { siteOf, stackDocument } from "../support/stacks";

const web = { domain: "example.org", certificates: "own", from: "home", users: ["me"] };
const app = (name: string, page: object) => ({ image: "a:1", page: { name, port: 80, ...page } });
const releases = {
  photos: app("photos", {}),
  notes: app("notes", { from: "internet", login: { except: ["/api"] } }),
  git: {
    image: "a:1",
    ports: [22, 25],
    expose: [{ port: 2222, servicePort: 22, from: "internet" }, { port: 25 }],
  },
};
const mesh = { kind: "wireguard", network: "10.66.0.0/24", endpoint: "home.example.org" };

test("a site that is only at home opens nothing", () =>
  expect(planExposure(siteOf(stackDocument("pi")))).toEqual({}));

test("a rented server's ports are listed, with the public web apps and their exempt paths", () =>
  expect(
    planExposure(siteOf({ ...stackDocument("towers"), web, releases, backups: undefined })),
  ).toEqual({
    "edge:22/tcp": { purpose: "SSH", login: true },
    "edge:80/tcp": { purpose: "web apps", login: false },
    "edge:443/tcp": { purpose: "web apps", login: false },
    "edge:655/tcp": { purpose: "tinc", login: true },
    "edge:2222/tcp": { purpose: "releases.git", login: false },
    "edge:68/udp": { purpose: "DHCP replies", login: false },
    "edge:546/udp": { purpose: "DHCP replies", login: false },
    "edge:655/udp": { purpose: "tinc", login: true },
    "https://notes.example.org/": { purpose: "releases.notes", login: true },
    "https://notes.example.org/api": { purpose: "releases.notes", login: false },
  }));

test("the router forwards the mesh's port, and others only for what is public", () => {
  const advice = (some: object) =>
    forwardingAdvice(siteOf({ ...stackDocument("lab"), mesh, web, releases: some }));
  const line = (port: string, purpose: string) =>
    `The router at home.example.org must forward ${port} to gate (10.77.0.10), for ${purpose}.`;
  expect(advice({ photos: releases.photos })).toEqual([line("UDP port 51820", "WireGuard")]);
  expect(advice(releases)).toEqual([
    line("UDP port 51820", "WireGuard"),
    line("TCP port 80", "web apps"),
    line("TCP port 443", "web apps"),
    line("TCP port 2222", "releases.git"),
  ]);
});
