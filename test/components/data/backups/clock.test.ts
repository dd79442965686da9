/**
 * Backups after a clock was wrong, with the real Borg. `timedatectl` is a stand-in, and archives
 * are dated by hand.
 */
import { describe, expect, test } from "vitest";
import { clockScriptPath } from "#components/data/backups/live/places";
import { oldestFirst } from "#components/data/recovery/repositories";
import { has } from "#test/support/prerequisites";
import { borgSite } from "../lifecycle/support/borg-site";

/** Two good backups of 2020, and two by a clock that was decades ahead. */
async function afterWrongClock(isSynchronised: boolean) {
  const all = await borgSite();
  all.host.write("bin/timedatectl", `#!/bin/sh\necho ${isSynchronised ? "yes" : "no"}`, 0o755);
  await all.sh(`sed -i 's/^CLOCK_SECONDS=.*/CLOCK_SECONDS=1/' ${clockScriptPath}
    cd volumes/web; for day in 2020-01-01 2020-01-02 2090-01-01 2090-01-02; do
      echo $day >db/data/table
      borg create --comment "version db x.invalid/db:1" --timestamp \${day}T12:00:00 ../../node1::release@page@\${day}Z db/data files/data
    done; echo today >db/data/table`);
  const days = async () =>
    (await all.sh("borg list --short node1")).match(/(?<=page@)\d{4}-[\d-]+(?=Z)/g);
  return { ...all, days };
}

test("a backup from the future in the repository of a former host is older than those of its successor", () => {
  const named = (...days: string[]) =>
    days.map((day) => ({ name: `release@page@${day}T01:00:00.000Z` }));
  const repositories = [named("2027-01-05"), named("2027-01-01", "2090-01-01")];
  expect(oldestFirst(repositories, Date.parse("2027-01-06"))).toEqual(
    named("2027-01-01", "2090-01-01", "2027-01-05"),
  );
});

describe.runIf(has("borg", "python"))("with Borg", { timeout: 240_000 }, () => {
  // Broken by: Borg's own order, in which the backup of 2090 stays the newest, and takes the place
  // of today's.
  test("a backup that is dated in the future does not count as newer than the next one", async () => {
    const { sh, backUp, bringBack, days } = await afterWrongClock(true);
    await backUp();
    await sh("echo damaged >volumes/web/db/data/table");
    await bringBack();
    expect(await sh("cat volumes/web/db/data/table")).toBe("today\nclosed\n");
    expect(await days()).toEqual(["2020-01-02", "2090-01-01", "2090-01-02"]);
    expect(await sh("borg list --format '{comment}' --glob-archives '*2090-01-02Z*' node1")).toBe(
      "version db x.invalid/db:1",
    );
  });

  test("a clock that may be behind makes no backup and removes none, until the owner vouches for it", async () => {
    const { sh, night, backUp, days } = await afterWrongClock(false);
    const refusal = /the clock of .* is before the backup of 2090-01-02 .* run `(sh .*)` there/;
    await expect(backUp()).rejects.toThrow(refusal);
    await sh("echo $PWD/node1 >backups/repository");
    const error = await night().then(String, ({ message }: Error) => message);
    expect(await days()).toHaveLength(4);
    await sh(refusal.exec(error)![1]!);
    expect(await backUp()).toBe(true);
  });
});
