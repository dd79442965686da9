import { expect, test } from "vitest";
import { planParts } from "../../bench/library/plan";
import { figuresOf } from "../../bench/library/report";

test("a part runs alone if it is named, and numbers replace its sizes", () => {
  const planned = (...args: string[]) =>
    planParts(args).map(({ name, sizes }) => `${name} ${sizes.join()}`);
  expect(planned()).toEqual(["node 2000,20000,200000", "cephfs 2000,20000"]);
  expect(planned("cephfs")).toEqual(["cephfs 2000,20000"]);
  expect(planned("node", "1000", "200")).toEqual(["node 200,1000"]);
  expect(() => planned("ceph")).toThrow(
    "ceph is not a number of files; write library [node|cephfs] [FILES...]",
  );
});

test("each job stands in relation to its own baseline", () => {
  const took = (seconds: number, downtime = 0) => ({ seconds, downtime, memory: 0, space: [] });
  const size = {
    files: 2000,
    first: { croft: took(300, 19), hand: took(200) },
    nights: [{ croft: took(52, 12), hand: took(40) }],
    walk: took(30),
    status: took(3),
    upgrade: took(90, 44),
    rollback: { ...took(70, 25), space: [1_024_000, 7] },
    written: [512_000, 5],
  };
  const figures = figuresOf(size, [took(4, 8)], [took(20, 11)]);
  expect(figures.slice(0, 4).map(([, ...values]) => values.flat())).toEqual([
    [12, 8],
    [44, 11],
    [33, 30],
    [52, 40],
  ]);
});
