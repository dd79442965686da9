/**
 * What the lab refuses before it builds anything. Not proved here: that the facts are read from the
 * workstation.
 */
import { expect, test } from "vitest";
import { type Kernel, kernelFaults, workstationFault } from "../../lab/twin/requirements";

const debian = { platform: "linux", architecture: "x64", isRoot: true, distribution: "debian" };

test.each([
  [{ platform: "darwin", architecture: "arm64" }, "this is darwin on arm64; run it in a virtual"],
  [{ distribution: "ubuntu", isRoot: false }, "this is ubuntu; run it in a virtual machine"],
  [{ isRoot: false }, "run the lab as root"],
])("a workstation with %j is refused", (change, advice) =>
  expect(workstationFault({ ...debian, ...change })).toContain(advice),
);

const standard: Kernel = {
  controllers: ["cpuset", "cpu", "io", "memory", "hugetlb", "pids", "rdma", "misc"],
  hasConfig: true,
  missingModules: [],
  missingDevices: [],
  freeGiB: 10,
  cpus: 2,
};

test("a standard Debian is accepted, and cgroup v1 without the kernel's configuration too", () => {
  expect(workstationFault(debian)).toBeUndefined();
  expect(kernelFaults(standard, true)).toEqual([]);
  expect(kernelFaults({ ...standard, controllers: undefined, hasConfig: false }, true)).toEqual([]);
});

test("all that a cluster lacks is named at once, and a site without one needs only the devices", () => {
  const kernel = {
    controllers: ["cpu", "cpuset", "pids"],
    hasConfig: false,
    missingModules: ["br_netfilter"],
    missingDevices: ["/dev/fuse"],
    freeGiB: 9.9,
    cpus: 1,
  };
  const beginnings = [
    /^\/dev\/fuse is missing/,
    /^the kernel module br_netfilter cannot be loaded/,
    /^the kernel lacks the cgroup controllers memory;/,
    /^kubeadm needs the kernel's configuration/,
    /^kubeadm needs 2 CPUs/,
    /has 9.9 GiB free, and the lab needs at least 10;/,
  ].map((pattern): unknown => expect.stringMatching(pattern));
  expect(kernelFaults(kernel, true)).toEqual(beginnings);
  expect(kernelFaults(kernel, false)).toEqual(beginnings.slice(0, 1));
});
