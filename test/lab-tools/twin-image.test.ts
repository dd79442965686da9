import { execFileSync } from "node:child_process";
import { expect, test } from "vitest";
import { forAnyPython } from "../../lab/mirror/images/ceph";
import {
  expiryHooks,
  FILES,
  hostRelease,
  mmdebstrapArguments,
  oneLineSourcesFor,
  PACKAGES,
  recipeHash,
  sourcesFor,
  withMirrorListsResolved,
  withoutCompanions,
} from "../../lab/twin/recipe";
import { resolverText } from "../../lab/twin/resolver";

const recipe = {
  release: "bookworm",
  packages: PACKAGES,
  sources: "deb x bookworm main\n",
  files: ["a", "b"],
} as const;

test("every part of a recipe changes its hash", () => {
  const variants = [
    recipe,
    { ...recipe, packages: ["systemd"] },
    { ...recipe, sources: "deb y bookworm main\n" },
    { ...recipe, files: ["a", "c"] },
  ];
  expect(new Set(variants.map(recipeHash)).size).toBe(variants.length);
  expect(recipeHash({ ...recipe })).toBe(recipeHash(recipe));
});

test("hosts have Debian 12 or, if asked for, 13", () => {
  expect(hostRelease({})).toBe("bookworm");
  expect(hostRelease({ CROFT_LAB_DEBIAN: "trixie" })).toBe("trixie");
  expect(() => hostRelease({ CROFT_LAB_DEBIAN: "13" })).toThrow(
    'CROFT_LAB_DEBIAN is "13"; write bookworm or trixie',
  );
});

test("the image has no packages that Croft installs", () => {
  const ours = ["wireguard", "wireguard-tools", "haproxy", "podman", "containerd", "ceph-common"];
  expect(PACKAGES.filter((name) => ours.includes(name))).toEqual([]);
});

test("the image has no host key of its own, and contains the twin's files", () => {
  const args = mmdebstrapArguments(recipe, "/src", "/out.tar");
  expect(args).toContain('--customize-hook=rm -f "$1"/etc/ssh/ssh_host_*');
  for (const { source, target } of FILES) {
    expect(args).toContain(`--customize-hook=upload "/src/${source}" ${target}`);
  }
  expect(args.slice(-3)).toEqual(["bookworm", "/out.tar", "-"]);
});

test("the script of the first process has valid syntax", () => {
  execFileSync("sh", ["-n", "lab/twin/image/init.sh"]);
});

test("of deb822 sources, only Debian's own paragraphs for the release are used", () => {
  const debian =
    "Types: deb\n# a note\nURIs: http://mirror.example/debian\nSuites: bookworm bookworm-updates\n";
  const security =
    "Types: deb\nURIs: http://mirror.example/security\nSuites: bookworm-security\n" +
    "Signed-By: /usr/share/keyrings/debian-archive-keyring.gpg\n";
  const vendor = "Types: deb\nURIs: http://vendor.example/\nSuites: nodistro\n";
  const docker =
    "Types: deb\nURIs: https://download.docker.com/linux/debian\nSuites: bookworm\n" +
    "Components: stable\nSigned-By: /etc/apt/keyrings/docker.asc\n";
  const other = "Types: deb\nURIs: http://mirror.example/debian\nSuites: trixie\n";
  expect(sourcesFor("bookworm", [`${debian}\n${other}\n${security}`, vendor, docker])).toBe(
    "Types: deb\nURIs: http://mirror.example/debian\nSuites: bookworm bookworm-updates\n\n" +
      "Types: deb\nURIs: http://mirror.example/security\nSuites: bookworm-security\n" +
      "Signed-By: /usr/share/keyrings/debian-archive-keyring.gpg\n",
  );
  expect(sourcesFor("bookworm", [vendor])).toBe("");
});

test("one-line sources are selected by suite, with or without options", () => {
  const lines = [
    "deb http://m.example/debian bookworm main",
    "deb [arch=amd64 signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] http://m.example/debian bookworm-updates main",
    "deb cdrom:[Debian GNU/Linux 12.7.0 _Bookworm_ - Official amd64 DVD Binary-1]/ bookworm main",
    "deb-src http://m.example/debian bookworm main",
    "# deb http://m.example/debian bookworm main",
    "deb https://vendor.example cloud-sdk-bookworm main",
    "deb [signed-by=/etc/apt/keyrings/docker.asc] https://download.docker.com/linux/debian bookworm stable",
  ];
  expect(oneLineSourcesFor("bookworm", lines)).toBe(`${lines[0]}\n${lines[1]}\n`);
});

test("a cloud image's list of mirrors is replaced by its first URL", () => {
  const lists: Record<string, string> = {
    "/etc/apt/mirrors/debian.list":
      "# near\nhttps://a.example/debian\tpriority:1\nhttps://b.example/debian\n",
  };
  const resolved = (sources: string) =>
    withMirrorListsResolved(sources, (path) => lists[path] ?? "");
  expect(resolved("URIs: mirror+file:///etc/apt/mirrors/debian.list\nSuites: trixie\n")).toBe(
    "URIs: https://a.example/debian\nSuites: trixie\n",
  );
  expect(resolved("deb mirror+file:/etc/apt/mirrors/debian.list trixie main\n")).toBe(
    "deb https://a.example/debian trixie main\n",
  );
  expect(() => resolved("URIs: mirror+file:///gone.list")).toThrow("/gone.list has no HTTP URL");
});

test("a host gets the workstation's resolvers that it can reach, or else those behind its stub", () => {
  const own =
    "search x\nnameserver 127.0.0.53\nnameserver 192.0.2.1\n# nameserver 192.0.2.2\nnameserver ::1\nnameserver 2001:db8::1\n";
  const [stub, behind] = ["nameserver 127.0.0.53\n", "nameserver 192.0.2.3\n"];
  expect(resolverText([own, behind])).toBe("nameserver 192.0.2.1\n");
  expect(resolverText([stub, behind])).toBe(behind);
  expect(() => resolverText([stub])).toThrow('such as "nameserver 192.168.1.1"');
  expect(resolverText([`${stub}nameserver 192.168.1.1`])).toBe("nameserver 192.168.1.1\n");
});

// Broken by: accepting expired lists on every workstation.
test("a build takes over what the workstation says about expired lists, and sets nothing itself", () => {
  expect(expiryHooks("")).toEqual([]);
  for (const value of ["true", "false"])
    expect(expiryHooks(`Acquire::Check-Valid-Until "${value}";\n`)).toEqual([
      `--setup-hook=echo 'Acquire::Check-Valid-Until "${value}";' > "$1/etc/apt/apt.conf.d/99workstation"`,
      '--customize-hook=rm "$1/etc/apt/apt.conf.d/99workstation"',
    ]);
});

test.each([
  ["deb x forky main\ndeb x forky-updates main\n", "deb x forky main\n"],
  [
    "Suites: forky forky-updates\nSigned-By: /k\n\nSuites: forky-security\nSigned-By: /k\n",
    "Suites: forky\nSigned-By: /k\n",
  ],
])("sources lose their companions, and keep their key: %j", (sources, kept) =>
  expect(withoutCompanions("forky", sources)).toBe(kept),
);

test("cephadm names the hosts' Python, and its archive stays in place", () => {
  const program = (line: string) => Buffer.from(`${line}\nPK\xff`, "latin1");
  expect(forAnyPython(program("#!/usr/bin/python3.14"))).toEqual(program("#!/usr/bin/python3   "));
  expect(forAnyPython(program("#!/usr/bin/python3"))).toEqual(program("#!/usr/bin/python3"));
});
