import { shellScripts } from "../shell-file";
import { CHANGE_SECONDS, CONFIRM_SECONDS, PROOF_SECONDS, REVERT, STORE } from "./revert";

/** Longer than one guard can last: its change, its proof and its rollback. */
const QUEUE_SECONDS = 150;

/** Exit code of {@link CONFIRM} if the old state is back. */
export const REVERTED = 3;

/** Exit code of {@link CONFIRM} while the host is restoring it. */
export const REVERTING = 4;

/** Longer than an unconfirmed guard lasts, and shorter than a probe may take. */
const UNDECIDED_SECONDS = CHANGE_SECONDS + PROOF_SECONDS + 15;

/**
 * Runs before every probe. The change of a killed run stays in place until its deadline. A read
 * meanwhile would mistake it for the host's state and see nothing to do, and a moment later it
 * would be rolled back, perhaps in the middle of a run.
 */
export const DECIDED = `
n=0
while [ -e "${STORE}/armed" ] && [ "$n" -lt ${UNDECIDED_SECONDS * 5} ]; do n=$((n + 1)); sleep 0.2; done
`;

const script = shellScripts(__dirname, "guard.sh", {
  STORE,
  REVERT,
  QUEUE_SECONDS,
  CHANGE_SECONDS,
  PROOF_SECONDS,
  CONFIRM_SECONDS,
  REVERTED,
  REVERTING,
});
export const GUARDED = script("change_guarded");
export const CONFIRM = script("confirm_change");
