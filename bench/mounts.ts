import { fuseArguments, invalidateCallback } from "../components/storage/live/fuse-options";
import { LabSite } from "../test/lab/support/site";
import { type Figure, printFigures, say } from "./figures";

const ROUNDS = 3;
const host = "node1";
const mount = "/mnt/croft-bench";

/** Options of ceph-fuse that might keep it from serving stale data. The first is Ceph's default. */
const candidates = [
  "--client_oc=true",
  "--client_oc=false",
  fuseArguments,
  "--client_oc_size=0",
  "--client_debug_force_sync_read=true",
];

/** Overrides the monitors' value. A later argument overrides this one. */
const cephDefault = `--${invalidateCallback}=true`;

/** Makes the next read of `file` ask ceph-fuse, and not the kernel's page cache. */
const uncached = "dd if=file iflag=nocache count=0 status=none";

/** Each prints "new" on a mount that is correct. */
const checks = {
  "after `O_DIRECT`": `echo old | dd of=file bs=64k conv=sync,fsync status=none; cat file >/dev/null
    echo new | dd of=file bs=16k oflag=direct conv=sync,notrunc,fsync status=none; ${uncached}; head -c 3 file`,
  // With one descriptor, since closing any would flush the write.
  "after a plain write": `echo old | dd of=file conv=fsync status=none
    python3 -c 'import os; f = os.open("file", os.O_RDWR); os.pwrite(f, b"new", 0)
os.posix_fadvise(f, 0, 0, os.POSIX_FADV_DONTNEED); os.write(1, os.pread(f, 3, 0))'`,
  "after another client's write": `echo old >shared; cat shared >/dev/null
    echo new | dd of=/srv/home/bench/shared conv=notrunc,fsync status=none; head -c 3 shared`,
};

const jobs = {
  "32 MB": "dd if=/dev/zero of=large bs=1M count=32 conv=fsync status=none",
  "100 files": "for n in $(seq 100); do head -c 8192 /dev/zero >small$n; done; sync small*",
  "100 commits": "dd if=/dev/zero of=journal bs=4k count=100 oflag=dsync status=none",
  "500 appends": "dd if=/dev/zero of=log bs=4k count=500 conv=fsync status=none",
  "500 rereads": "for n in $(seq 5); do cat small* >/dev/null; done",
};

/**
 * `npm run bench -- mounts`: which options of ceph-fuse read what was written, and what they cost.
 * The lab must be up.
 */
export async function mounts(): Promise<void> {
  const site = await LabSite.open();
  const lines = new Map(candidates.map((option) => [option, [] as string[][]]));
  for (let round = 1; round <= ROUNDS; round++)
    for (const option of candidates) {
      const line = (await site.on(host, script(option))).trim().split("\n");
      say(`${option}: ${line.join(", ")}`);
      lines.get(option)!.push(line);
    }
  const first = Object.keys(checks).length;
  const seconds = (option: string, job: number) =>
    lines.get(option)!.map((line) => Number(line[first + job]));
  for (const [option, runs] of lines)
    printFigures(`ceph-fuse ${option}, against Ceph's default`, [
      ...Object.keys(checks).map((name, at): Figure => [
        `stale reads ${name}`,
        runs.filter((line) => line[at] !== "new").length,
      ]),
      ...Object.keys(jobs).map((name, job): Figure => [
        `seconds for ${name}`,
        seconds(option, job),
        seconds(candidates[0]!, job),
      ]),
    ]);
}

/** Prints a line for each check, and then the seconds of each job. */
function script(option: string): string {
  const own = "/etc/croft/ceph/home";
  const timed = (job: string) =>
    `begun=$(date +%s.%N); ${job}; date +%s.%N | awk -v begun="$begun" '{ print $1 - begun }'`;
  return `set -e
    mkdir -p ${mount} /srv/home/bench
    ceph-fuse --conf ${own}/ceph.conf --keyring ${own}/keyring --id home --client_fs home -r /bench ${cephDefault} ${option} ${mount} >/dev/null 2>&1
    trap 'cd /; umount ${mount}; rm -rf /srv/home/bench; rmdir ${mount}' EXIT
    cd ${mount}
    ${Object.values(checks)
      .map((check) => `(${check}); echo`)
      .join("\n")}
    ${Object.values(jobs).map(timed).join("\n")}`;
}
