import { row } from "../tampering";

/**
 * The check of the lab's release. It follows every new revision, and is repeated if the API did not
 * answer it through the balancer. Its fields are bookkeeping, so none is named.
 */
export const releaseCheck = row("croft:releases:ReleaseCheck", "releases-visits");
