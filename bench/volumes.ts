import { catalogue } from "../artifacts/catalogue";
import { eventually, LabSite } from "../test/lab/support/site";
import { machine, reportFigures, say } from "./figures";
import { renderVolumes } from "./volumes-report";

const node = "node2";
const rounds = 5;
const megabytes = 100;
const shared = "/srv/home/bench";
const kubectl = "kubectl -n croft-bench";

const claim = (name: string) => `
apiVersion: v1
kind: PersistentVolumeClaim
metadata: { name: ${name} }
spec:
  accessModes: [ReadWriteMany]
  resources: { requests: { storage: 1Gi } }`;

/** A pod that waits, with the first claim's volume at /own. Its image has a shell, and the lab has the image. */
const writer = () => `
apiVersion: v1
kind: Pod
metadata: { name: writer }
spec:
  nodeName: ${node}
  terminationGracePeriodSeconds: 0
  containers:
    - name: writer
      image: ${catalogue().find(({ name }) => name === "flannel")!.source}
      command: [sleep, "3600"]
      volumeMounts: [{ name: own, mountPath: /own }]
  volumes: [{ name: own, persistentVolumeClaim: { claimName: claim1 } }]`;

/** `npm run bench -- volumes`: how long a claim waits for its volume, and what writing to it costs. The lab must be up. */
export async function volumes(): Promise<void> {
  const site = await LabSite.open();
  await site.on("workstation", "kubectl create namespace croft-bench");
  try {
    const claims: number[] = [];
    for (let round = 1; round <= rounds; round++) {
      const name = `claim${round}`;
      const wait = `${kubectl} wait pvc/${name} --for=jsonpath={.status.phase}=Bound --timeout=120s`;
      const made = `${kubectl} create -f - <<'EOF'${claim(name)}\nEOF`;
      claims.push(await seconds(site, "workstation", `${made}\n${wait}`));
      say(`claim ${round}: ${claims.at(-1)!.toFixed(1)} s`);
    }

    await site.on("workstation", `${kubectl} create -f - <<'EOF'${writer()}\nEOF`);
    await site.on("workstation", `${kubectl} wait pod/writer --for=condition=Ready --timeout=120s`);
    await site.on(node, `mkdir -p ${shared}`);
    const writes: Record<"volume" | "mount", number[]> = { volume: [], mount: [] };
    for (let round = 1; round <= rounds; round++) {
      const inPod = `${kubectl} exec writer -- sh -c '${timed(write("/own"))}'`;
      writes.volume.push(difference(await site.on("workstation", inPod)));
      writes.mount.push(await seconds(site, node, write(shared)));
    }
    reportFigures("Volumes", renderVolumes(machine(), { claims, megabytes, ...writes }));
  } finally {
    await site.on("workstation", "kubectl delete namespace croft-bench --timeout=170s");
    // The provisioner still looks into the folders until then.
    const left = "kubectl get pv -o jsonpath={.items[*].spec.claimRef.namespace}";
    await eventually("no volume of the benchmark", 300, async () =>
      (await site.on("workstation", left)).includes("croft-bench") ? undefined : true,
    );
    await site.on(node, `rm -rf ${shared} /srv/home/volumes/croft-bench`);
  }
}

const write = (folder: string) =>
  `dd if=/dev/zero of=${folder}/file bs=1M count=${megabytes} conv=fsync status=none`;

/** Prints the time before and after. */
const timed = (text: string) => `date +%s.%N; { ${text}\n} >/dev/null || exit; date +%s.%N`;

function difference(output: string): number {
  const [begin, end] = output.trim().split("\n").map(Number);
  return end! - begin!;
}

/** How many seconds a shell script takes, by the clock of the host that runs it. */
const seconds = async (site: LabSite, host: string, text: string) =>
  difference(await site.on(host, timed(text)));
