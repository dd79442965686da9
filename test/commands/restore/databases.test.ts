import { expect, test } from "vitest";
import { refusePartOfDatabase } from "#commands/restore/databases";
import type { SiteContext } from "#commands/site";
import type { OpenBackup, Selection } from "#components/data/recovery/contents";
import { planContainers } from "#components/releases/containers/containers";

const volumes = {
  "/var/lib/mysql": { size: "1Gi", name: "rows" },
  "/data": { path: "/srv/mongo" },
};
const programs = planContainers({ app: { image: "x.invalid/app:1", host: "node1", volumes } });
const release = { name: "app", namespace: "app", values: {}, pages: [], programs };

const check = (name: string, selected: string) =>
  refusePartOfDatabase(
    release,
    {} as OpenBackup,
    { name, selected } as Selection,
    {} as SiteContext,
  );

test.each([
  ["rows", "/wiki", "MariaDB or MySQL"],
  ["rows", "/ibdata1", "MariaDB or MySQL"],
  ["/srv/mongo", "/db/WiredTiger", "MongoDB"],
])("%s%s is not restored in place", (name, selected, database) =>
  expect(check(name, selected)).rejects.toThrow(
    `${name}${selected} is a part of the data of ${database}, which it would corrupt; restore all of ${name}, or add --to FOLDER for a copy`,
  ),
);

test.each([
  ["rows", ""],
  ["/srv/mongo", "/db"],
  ["/srv/mongo", "/uploads/a.jpg"],
])("%s%s has all of a database or nothing of it", (name, selected) =>
  expect(check(name, selected)).resolves.toBeUndefined(),
);
