import { expect, test } from "vitest";
import { renderFloor } from "../../bench/floor/report";

test("the ratio is that of the medians, for each kind of time", () => {
  const pair = (croft: number, floor: number, cpu: number) => ({
    croft: { wall: croft, cpu: 3 * cpu, hosts: cpu },
    floor: { wall: floor, cpu: 2 * cpu },
  });
  const costs = [pair(9, 4, 1), pair(6, 5, 2), pair(30, 3, 3)];
  const allLayers = { resources: 221, costs: [{ wall: 12, cpu: 11, hosts: 7 }] };
  const text = renderFloor({ machine: "a machine", resources: 147, costs, allLayers });
  expect(text).toContain("| seconds | 9.0 (6.0 to 30.0) | 4.0 (3.0 to 5.0) | **2.25** |");
  expect(text).toContain("| 6.0 (3.0 to 9.0) | 4.0 (2.0 to 6.0) | **1.50** | 11.0");
  expect(text).toContain("on all hosts | 2.0 (1.0 to 3.0) | | | 7.0");
});
