import { isOlder } from "#artifacts/newer";
import { parseImage } from "#inventory/image-reference";
import { isBuiltImage } from "../schema/build";
import { describeVersions, differingKeys, type Versions } from "./versions";

/** "app 3.0.0 -> 2.0.21" for each version that goes down. Tags of different repositories have no order, nor have hashes. */
export function describeDowngrades(from: Versions, to: Versions): string[] {
  const changed = differingKeys(from, to);
  return changed.flatMap((key) => {
    const [old, next] = [from[key], to[key]];
    if (old === undefined || next === undefined || isBuiltImage(next)) return [];
    const [oldImage, nextImage] = [parseImage(old), parseImage(next)];
    const isLower =
      oldImage && nextImage
        ? oldImage.repository === nextImage.repository && isOlder(nextImage.tag, oldImage.tag)
        : !changed.includes(key.replace(/\w+$/, "repository")) && isOlder(next, old);
    return isLower ? describeVersions({ [key]: old }, { [key]: next }) : [];
  });
}
