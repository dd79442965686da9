import { expect } from "vitest";
import type { LabSite } from "./site";

/**
 * Writes a file after another, each of them to the disks, and notes its hash and how many
 * milliseconds it took.
 */
const WRITE = `
mkdir -p /srv/home/$0 && cd /srv/home/$0 || exit
for ((i = 0; SECONDS < 3600; i++)); do
  [ ! -e /run/$0/stop ] || exit 0
  begin=$(date +%s%3N)
  head -c 65536 /dev/urandom >/run/$0/next && dd if=/run/$0/next of=$i conv=fsync status=none || echo "$i failed" >>/run/$0/times
  sha256sum </run/$0/next | sed "s/-/$i/" >>/run/$0/sums
  echo $(($(date +%s%3N) - begin)) >>/run/$0/times
  sleep 0.3
done`;

/** Has a host write to the CephFS until it is told to stop. No write may fail. */
export async function startWriting(site: LabSite, host: string, occasion: string) {
  const name = `proof-${occasion}`;
  const notes = `/run/${name}`;
  await site.on(
    host,
    `mkdir ${notes} && systemd-run --quiet --unit=${name} bash -c '${WRITE}' ${name}`,
  );
  // A fault that came before the first file would not interrupt a writer.
  await site.on(host, `timeout 120 sh -c 'until [ -s ${notes}/times ]; do sleep 0.2; done'`);
  return {
    count: async () => Number(await site.on(host, `wc -l <${notes}/times`)),
    async stop() {
      const ended = `timeout 300 sh -c 'while systemctl -q is-active ${name}; do sleep 1; done'`;
      const output = await site.on(host, `touch ${notes}/stop; ${ended} && sort -n ${notes}/times`);
      const times = output.trim().split("\n").map(Number);
      expect(times, output).not.toContain(NaN);
      return { files: times.length, longestSeconds: times.at(-1)! / 1000 };
    },
    /** Another host reads all that was written. */
    async checkOn(reader: string) {
      const sum = await site.on(host, `sha256sum <${notes}/sums`);
      expect(
        await site.on(reader, `cd /srv/home/${name} && ls -v | xargs sha256sum | sha256sum`),
      ).toBe(sum);
    },
  };
}
