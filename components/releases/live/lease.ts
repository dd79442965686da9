/** The label of the Leases by which a running backup, restore or import announces itself. Its value is the release's name. */
export const leaseLabel = "croft.internal/busy-release";

/** Several renewals, so that one slow request on a busy host does not let a Lease expire. */
const leaseSeconds = 90;
export const renewSeconds = 15;

/** Constants of hold.sh. */
export const leaseConstants = {
  LEASE_LABEL: leaseLabel,
  LEASE_SECONDS: leaseSeconds,
  RENEW_SECONDS: renewSeconds,
};
