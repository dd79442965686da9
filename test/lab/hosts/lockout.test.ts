/**
 * Changes that lock Croft out, on purpose. Each fails, and within 90 seconds the host accepts
 * logins again and has its old state, without help from outside. The test creates a site of one
 * host, and removes it. Not proved here: boot loaders.
 */
import { setTimeout as sleep } from "node:timers/promises";
import { beforeAll, expect, test } from "vitest";
import { kind as firewallKind } from "#components/host/kinds/firewall/kind";
import type { HostAccess } from "#provider/access";
import { guardOfLogin } from "#provider/guard/guard";
import { STORE } from "#provider/guard/revert";
import { kind as keyKind } from "#provider/kinds/authorized-key/kind";
import {
  BOOT_BREAKAGES,
  type Breakage,
  type Breaker,
  BREAKAGES,
  keyOf,
} from "../support/breakages";
import { type Engine, TestHost } from "../support/host";

let host: TestHost;
let access: HostAccess;
let byUser: HostAccess;
let workstation: string;

const breaker = ({ session }: Engine = host.engine()): Breaker => ({
  session,
  access,
  workstation,
});
const named = (list: readonly Breakage[]) =>
  list.map((breakage) => [breakage.what, breakage] as const);

/** Everything that a breakage may change, as the host has it. */
const STATE = `
cd /etc && find croft systemd/system wireguard /root/.ssh -type f -o -type l | sort | xargs sha256sum 2>/dev/null
for unit in ssh croft-firewall wg-quick@cut; do
  echo "$unit $(systemctl show -p ActiveState,UnitFileState --value $unit | tr '\\n' ' ')"
done
ip -o address show dev eth0 scope global | awk '{ print $4 }'
ip route show table main | sed 's/ *$//'
# The container runtime's own comes with each start.
nft list tables | grep -vx 'table ip nat'
# The guard's own program, and what it knows of the last time.
ls -A /var/lib/croft/guard 2>/dev/null | grep -vxE 'revert|reverted|lock'
`;

beforeAll(async () => {
  host = await TestHost.raise();
  ({ access } = host);
  byUser = { ...access, user: "croft" };
  workstation = await host.sh('set -- $SSH_CONNECTION; echo "$1"');
  // The breakages begin without a firewall, or bring their own.
  await firewallKind.delete(host.engine().session, { access, rules: "", atBoot: true });
  await host.engine().session.run(access, {
    text: `
      id croft >/dev/null 2>&1 || useradd --create-home --shell /bin/sh croft
      install -d -o croft -g croft -m 700 /home/croft/.ssh
      install -o croft -g croft -m 600 /root/.ssh/authorized_keys /home/croft/.ssh/authorized_keys
      echo 'croft ALL=(ALL:ALL) NOPASSWD: ALL' >/etc/sudoers.d/croft
      chmod 0440 /etc/sudoers.d/croft`,
  });
});

/** Seconds until the host lets a new engine in, which knows nothing of the one that broke it. */
async function back(began: number, by: HostAccess): Promise<number> {
  for (;;) {
    const { pool, session } = host.engine();
    try {
      if ((await session.run(by, { text: "id -u" })).stdout === "0\n") {
        return (Date.now() - began) / 1000;
      }
    } catch {
      await sleep(500);
    } finally {
      await pool.close();
    }
  }
}

test.each(named(BREAKAGES))("%s", async (_, { before, after, change, refused }) => {
  const sh = (text: string) => host.engine().session.run(access, { text });
  if (before !== undefined) await sh(before);
  try {
    const was = await host.sh(STATE);
    const began = Date.now();
    const failed = await change(breaker()).then(
      () => "it did not fail",
      (error: Error) => error.message,
    );
    expect(failed).toMatch(refused ?? /the host has restored the old state$/);
    if (refused !== undefined) expect(failed).toMatch(/the old state is back/);
    expect(await back(began, byUser)).toBeLessThan(90);
    expect(await back(began, access)).toBeLessThan(90);
    expect(await host.sh(STATE)).toBe(was);
  } finally {
    if (after !== undefined) await sh(after);
  }
});

// Broken by: a guard that is armed with half of the old state, and then restores that.
test.each([0, 4, 8, 16, 24, 32])(
  "with %i KiB left for the old state, nothing is changed",
  async (size) => {
    const sh = (text: string) => host.engine().session.run(access, { text });
    const was = await host.sh(STATE);
    await sh(`mkdir -p ${STORE} && mount -t tmpfs -o size=${size + 4}k full ${STORE} &&
      head -c 4096 /dev/zero >${STORE}/full`);
    try {
      await expect(
        keyKind.create(host.engine().session, keyOf({ access }, "croft-test")),
      ).rejects.toThrow("the old state could not be saved, so nothing was changed");
    } finally {
      await sh(`umount ${STORE}`);
    }
    expect(await host.sh(STATE)).toBe(was);
  },
);

// Broken by: a guard that exists in memory only. Nobody waits for a deadline here: the boot itself
// finds the guard.
test.each(named(BOOT_BREAKAGES))("a reboot into %s", async (_, { before, after, change }) => {
  const sh = (text: string) => host.engine().session.run(access, { text });
  if (before !== undefined) await sh(before);
  try {
    const was = await host.sh(STATE);
    const failed = change(breaker()).then(
      () => "it did not fail",
      (error: Error) => error.message,
    );
    // Long enough for the change, shorter than the deadline to confirm it.
    await sleep(8_000);
    await host.fault("crash");
    const began = Date.now();
    await host.fault("start");
    expect(await back(began, access)).toBeLessThan(90);
    expect(await failed).toMatch(/the host has restored the old state$/);
    expect(await host.sh(STATE)).toBe(was);
    expect(await host.sh("journalctl -b -t croft-guard -o cat")).toMatch(/the old state is back/);
  } finally {
    if (after !== undefined) await sh(after);
  }
});

test("a change that a new connection has confirmed stays, even after a reboot", async () => {
  const { session } = host.engine();
  const good = keyOf({ access }, "croft-test");
  await keyKind.create(session, good);
  await host.fault("crash");
  await host.fault("start");
  expect((await keyKind.read(host.engine().session, good))?.inputs).toEqual(good);
  expect(
    await host.sh("ls -A /etc/systemd/system | grep croft-guard; ls -d /var/lib/croft/guard/armed"),
  ).toBe("");
  await keyKind.delete(host.engine().session, good);
  expect(await keyKind.read(host.engine().session, good)).toBeUndefined();
});

// Broken by: a deadline that counts while the connection lives. A Raspberry Pi or an emulated
// machine may be that slow.
test("a change that takes a minute stays", async () => {
  const guard = guardOfLogin("/root/.ssh/slow");
  const text = "sleep 60; echo slow >/root/.ssh/slow";
  await host.engine().session.run(access, { text }, { guard });
  expect(await host.sh("cat /root/.ssh/slow; rm /root/.ssh/slow")).toBe("slow");
});

// Broken by: a waiting change that takes a guard for a leftover while it is confirmed, which is
// likelier the more changes wait.
test("six guarded changes at once wait for each other, and none reverts another", async () => {
  const { session } = host.engine();
  const all = Array.from({ length: 6 }, (_, n) => keyOf({ access }, `croft-test${n}`));
  await Promise.all(all.map((inputs) => keyKind.create(session, inputs)));
  for (const inputs of all) {
    expect((await keyKind.read(session, inputs))?.inputs).toEqual(inputs);
    await keyKind.delete(session, inputs);
  }
});

// Broken by: reading a state that is about to be reverted.
test("if an engine is killed before it confirms, the old state returns, and a read waits for that", async () => {
  const killed = host.engine();
  const inputs = keyOf({ access }, "croft-test");
  killed.pool.afresh = () => new Promise(() => undefined);
  keyKind.create(killed.session, inputs).catch(() => undefined);
  // Long enough for the change.
  await sleep(8_000);
  expect(await keyKind.read(host.engine().session, inputs)).toBeUndefined();
});
