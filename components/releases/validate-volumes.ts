import type { Draft } from "../../inventory/draft";
import { type Finding, type Path, pathText } from "../../inventory/fault";
import { absolutePath } from "../../inventory/schema/texts";
import { type DraftContainer, found } from "./drafts";
import { claimName, isWithin } from "./containers";

/** Helm keeps a release in one Secret of at most 1 MiB, with each file twice, and encoded. */
const mostKibibytes = 200;

interface Claim {
  readonly program: DraftContainer;
  readonly path: Path;
  readonly name: string;
  /** Whether the inventory gives that name. */
  readonly named: boolean;
  readonly size: string;
}

/** Faults of the programs' `volumes` and `files`. */
export function mountFindings(
  { isRefused }: Draft,
  programs: readonly DraftContainer[],
): Finding[] {
  const findings = programs.flatMap(placeFindings);
  const claims: Claim[] = [];
  for (const program of programs) {
    for (const [mountPath, written = {}] of Object.entries(program.words.volumes ?? {})) {
      const path = [...program.path, "volumes", mountPath];
      const volume = typeof written === "string" ? { size: written } : written;
      if (volume.path !== undefined) {
        const reason = "is for a volume that Croft makes, not for a `path`; remove this";
        findings.push(
          ...["size", "name"].flatMap((field) =>
            found([...path, field], field in volume && reason),
          ),
        );
      } else if (volume.size !== undefined) {
        const { size, name = claimName(program.name, mountPath) } = volume;
        const claim = { program, path, name, named: "name" in volume, size };
        findings.push(...claims.flatMap((other) => clash(claim, other)).slice(0, 1));
        claims.push(claim);
      } else if (!isRefused([...path, "size"]) && !isRefused([...path, "path"]))
        findings.push({ path, reason: "lacks `size` or `path`; add it like `size: 10Gi`" });
    }
  }
  return findings;
}

function clash(claim: Claim, other: Claim): Finding[] {
  if (claim.name !== other.name) return [];
  const { name, path, program } = claim;
  // Whoever writes one name twice means one volume. In two namespaces, they would silently get two.
  const meant = claim.named && other.named;
  if (meant && program.release === other.program.release)
    return found(
      [...path, "size"],
      claim.size !== other.size &&
        `${name} has another size in ${pathText(other.program.path)}; write ${other.size}`,
    );
  if (meant)
    return found(
      [...path, "name"],
      `${name} is already claimed by releases.${other.program.release}, and releases can share only a \`path\`; write another`,
    );
  return found(
    path,
    program.namespace === other.program.namespace &&
      `would be the volume ${name}, as ${pathText(other.path)} is; write { size: ${claim.size}, name: ${name.slice(0, 61)}-2 }`,
  );
}

function placeFindings({ path, words }: DraftContainer): Finding[] {
  const { volumes = {}, files = {}, tmpfs = {} } = words;
  const places = Object.entries({ volumes, files, tmpfs }).flatMap(([field, entries]) =>
    Object.keys(entries).map((place) => ({ field, place })),
  );
  const size = Math.ceil(Buffer.byteLength(Object.values(files).join("")) / 1024);
  return [
    ...places.flatMap((one) => {
      const at = [...path, one.field, one.place];
      if (!absolutePath.safeParse(one.place).success || one.place.includes(":"))
        return found(
          at,
          "is not a plain absolute path; rename it to where the program sees it, like /data",
        );
      if (one.field === "tmpfs")
        return found(at, one.place in volumes && "is one of the `volumes` too; remove this");
      const covers =
        one.field === "files" &&
        places.some((other) => other !== one && isWithin(other.place, one.place));
      return found(
        at,
        covers && "is a folder by the program's other `files` and `volumes`; remove this",
      );
    }),
    ...found(
      [...path, "files"],
      size > mostKibibytes &&
        `have ${size} KiB, but only ${mostKibibytes} fit; remove them here, and keep them in a volume`,
    ),
  ];
}
