/** setup/first-site runs these commands on a cluster. */
import { expect, test } from "vitest";
import { chooseContainer, execCommand } from "#commands/containers/exec";
import { parseContainers } from "#commands/containers/list";

const node = (name: string, status: string) =>
  `Node||${name}|||||||||||${JSON.stringify({ conditions: [{ type: "Ready", status }] })}`;
const pod = (name: string, host: string, state: object) =>
  `Pod|apps|${name}||ReplicaSet|db-1||${host}||db|postgres:17|||${JSON.stringify({ containerStatuses: [{ name: "db", ready: true, restartCount: 3, state }] })}`;
const containers = parseContainers(
  [
    node("nuc", "True"),
    node("nas", "Unknown"),
    "Deployment|apps|db|wiki|||||3|db|postgres:17|||",
    "Deployment|apps|web|wiki|||||0|web|web:2|||",
    "CronJob|apps|sync|sync|||||false|job|sync:1|||",
    "ReplicaSet|apps|db-1||Deployment|db|||3|db|postgres:17|||",
    pod("a", "nas", { running: {} }),
    pod("b", "nuc", { waiting: { reason: "CrashLoopBackOff", message: "a|b" } }),
    pod("c", "nuc", { running: {} }),
  ].join("\n"),
  ["wiki", "sync"].map((name) => ({ name, namespace: "apps" })),
);

test("releases in one namespace have their own containers, also without a pod", () =>
  expect(
    containers.map(
      (container) =>
        `${container.release}/${container.container} ${container.version} ${container.host} ${container.state} ${container.restarts}`,
    ),
  ).toEqual([
    "sync/job 1 null scheduled 0",
    "wiki/db 17 nas host not ready 3",
    "wiki/db 17 nuc CrashLoopBackOff 3",
    "wiki/db 17 nuc running 3",
    "wiki/web 2 null stopped 0",
  ]));

test("exec takes an instance that runs, or says what to write", () => {
  expect(() => chooseContainer("wiki", containers)).toThrow("write one of wiki/db, wiki/web");
  expect(chooseContainer("wiki/db", containers).pod).toBe("c");
  expect(() => chooseContainer("wiki/web", containers)).toThrow("not running (stopped)");
});

test.each(["wiki --stack home -- psql -h db --stack", "--stack home wiki psql -h db --stack"])(
  "the command keeps its options: %s",
  (text) => {
    const line = text.split(" ");
    expect(execCommand.parse(line)).toEqual({
      stack: "home",
      target: "wiki",
      passed: ["psql", "-h", "db", "--stack"],
    });
    expect(execCommand.ownArguments!(line)).not.toContain("-h");
  },
);
