import { shellScripts } from "#provider/shell-file";
import { buildConstants } from "../../live/places";

const script = shellScripts(__dirname, "kind.sh", buildConstants);

export const READ_PINNED = script("read_pinned");
export const RECEIVE = script("receive_piece");
export const BUILD = script("build_image");
export const PULL = script("pull_built");
export const UNPIN = script("unpin_others");
