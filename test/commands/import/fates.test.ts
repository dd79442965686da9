import { expect, test } from "vitest";
import { alone, imported } from "../../support/compose";

const from = (host: string, ...mounts: string[]) =>
  imported(
    `shop: { image: a:1, volumes: ${JSON.stringify(mounts)} }`,
    { "a.conf": "text" },
    { volumes: { defaultHost: "pi2" } },
    host,
  );

test("on a worker, folders outside the project stay, and each mount has a row", () => {
  const { fates, release, said } = from(
    "me@pi3",
    "./state:/state",
    "/srv/shop/db:/db",
    "/home:/input",
    "../usb:/output",
    "./a.conf:/a.conf",
    "/var/run/docker.sock:/sock",
  );
  expect(fates.slice(1)).toEqual([
    "./state | shop:/state | volume on pi3 | are copied once",
    "/srv/shop/db | shop:/db | volume on pi3 | are copied once",
    "/home | shop:/input | `path` on pi3 | stay where they are",
    "../usb | shop:/output | `path` on pi3 | stay where they are",
    "./a.conf | shop:/a.conf | `files` | are in the inventory",
    "/var/run/docker.sock | shop:/sock | nothing | are left out",
    expect.stringContaining("stop the old container first"),
  ]);
  expect(release).toMatchObject({ host: "pi3", volumes: { "/output": { path: "/srv/usb" } } });
  expect(said).not.toContain("pi3:/home");
});

test("data that change their machine, or freeze, are announced", () => {
  expect(from("pi3", "./state:/state").fates[1]).toContain(
    "volume on pi2 | are copied once, and leave pi3",
  );
  expect(from("old", "/home:/input").fates[2]).toContain("gets none of its later changes");
});

test("a guessed port is named with the others, and a new domain with its risk", () => {
  const { different, said } = alone("ports: [31000:31000, 8311:8311]");
  expect(different.join()).toContain(
    "port 8311 is a guess for the web app; if it is another (31000 of shop)",
  );
  expect(said).toContain("A new domain can invalidate logins");
  expect(alone("ports: [8311:8311]").said).not.toContain("guess");
});
