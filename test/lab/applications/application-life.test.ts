/**
 * A web app with MariaDB on the site that `init` writes, from its installation to its removal. Each
 * test continues where the one before has ended.
 */
import { afterAll, beforeAll, expect, test } from "vitest";
import { guestbook } from "../support/applications";
import { bookOn } from "../support/book";
import { labImage } from "../support/images";
import { declareInitSite } from "../support/init-site";
import { addressIn } from "../support/own-site";
import { LabSite } from "../support/site";

const stack = "life";
const book = { ...guestbook, page: { name: "book", service: "guestbook", port: 8080 } };
/** Another container is another version. */
const extra = {
  image: labImage("flannel"),
  entrypoint: ["sleep", "infinity"],
  memory: "64Mi",
  stopTimeout: "1s",
};
const upgraded = { ...book, programs: { ...book.programs, extra } };

const declare = (release: object | undefined) =>
  declareInitSite(stack, { edits: { "releases.book": release } });

let site: LabSite;
beforeAll(async () => {
  declare(book);
  site = await LabSite.raise(stack);
});
afterAll(() => LabSite.remove(stack));

const { must, kubectl, rows } = bookOn(() => site, stack);
const deployments = () => kubectl("get deployments -o jsonpath={.items[*].metadata.name}");

test("it is installed, and served over HTTPS", async () => {
  expect(await rows("first")).toEqual(["first"]);
  const curl = `curl -sf --noproxy '*' --retry 20 --retry-delay 1 --retry-all-errors --cacert <(pulumi stack output webAuthority)`;
  const page = await site.on(
    "workstation",
    `${curl} --connect-to ::${addressIn(stack, 11)}: https://book.life.internal/`,
  );
  expect(page).toContain("first");
  expect(await site.preview()).toEqual([]);
});

test("its backup passes a drill, and is restored", async () => {
  await must("backup", "--release", "book");
  expect(await rows("a mistake")).toEqual(["first", "a mistake"]);
  expect(await must("drill", "book")).toContain("the drill has passed");
  await must("restore", "--release", "book", "--yes");
  expect(await rows("second")).toEqual(["first", "second"]);
});

test("it is upgraded, and rolled back to the data from before", async () => {
  declare(upgraded);
  await site.up();
  expect(await deployments()).toBe("db extra guestbook");
  expect(await rows("converted")).toEqual(["first", "second", "converted"]);
  declare(book);
  await must("rollback", "book", "--yes");
  expect(await deployments()).toBe("db guestbook");
  expect(await rows()).toEqual(["first", "second"]);
  expect(await site.preview()).toEqual([]);
});

test("it is removed, and finds its data when it returns", async () => {
  declare(undefined);
  await site.up();
  expect(await deployments()).toBe("");
  declare(book);
  await site.up();
  expect(await rows()).toEqual(["first", "second"]);
  expect(await site.preview()).toEqual([]);
});
