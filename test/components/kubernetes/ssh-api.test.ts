/** The script in the real shell, with a stand-in for curl. A real API answers in the lab. */
import { expect, test } from "vitest";
import { NoClusterError, SshApi } from "#components/kubernetes/live/api/ssh";
import type { Reader } from "#provider/kind";
import { access } from "./fake-session";
import { StandInHost } from "./stand-in-host";

const joined = {
  "own/member": "digest",
  "etc/manifests/kube-apiserver.yaml": "    - --advertise-address=10.66.0.11\n",
  "etc/admin.conf": `    client-certificate-data: ${btoa("certificate ")}\n    client-key-data: ${btoa("key")}\n`,
};

/** It notes its client certificate's file and text, and its URL. */
const curl = `until [ "$1" = --cert ]; do shift; done
  for url; do :; done
  echo "$2,$(cat "$2"),$url" >>"$host/requests"
  printf '{}\\n200'`;

// Broken by: one file for all requests, which another one is just rewriting.
test("each request of a round trip has its own copy of the administrator's certificate", async () => {
  const host = new StandInHost({ curl }, joined);
  const twice: Reader = {
    probe: (where, script) =>
      host.probe(where, { ...script, text: `(\n${script.text}) >/dev/null\n${script.text}` }),
  };
  expect(await new SshApi(twice, access("one")).get("/api")).toEqual({});
  const [first, second] = host
    .text("requests")!
    .split("\n")
    .map((line) => line.split(","));
  expect(first!.slice(1)).toEqual(["certificate key", "https://10.66.0.11:6443/api"]);
  expect(second![0]).not.toBe(first![0]);
});

test("a host without a cluster says so", () =>
  expect(new SshApi(new StandInHost(), access("one")).get("/api")).rejects.toThrow(NoClusterError));
