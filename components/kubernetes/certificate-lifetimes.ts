import * as pulumi from "@pulumi/pulumi";
import { authorityAdvice, renewalDays, validityDays } from "./live/node/certificates";

/**
 * Inputs of the tls plugin. The periods are those of kubeadm's certificates, so that one run renews
 * all of a site's.
 */
export const leafLifetime = {
  validityPeriodHours: validityDays * 24,
  earlyRenewalHours: renewalDays * 24,
};

/** Ten years. A change would replace the CAs of existing sites. */
export const authorityLifetime = { validityPeriodHours: 87_600 };

interface Expiring {
  /** RFC 3339. */
  readonly validityEndTime: pulumi.Output<string>;
}

/**
 * Warns once a CA expires before a certificate that it has issued. Each of those has `renewalDays`
 * left after a run, so the warning comes at least that early, and needs no clock.
 * @param purpose "the cluster"
 */
export function warnOfExpiry(
  purpose: string,
  authority: pulumi.Resource & Expiring,
  issued: readonly Expiring[],
): void {
  const ends = pulumi.all(issued.map(({ validityEndTime }) => validityEndTime));
  pulumi.all([authority.validityEndTime, ends]).apply(async ([end, others]) => {
    if (!others.some((other) => Date.parse(other) > Date.parse(end))) return;
    await pulumi.log.warn(
      `the CA of ${purpose} expires on ${end.slice(0, 10)}, and all its certificates stop working then. ${authorityAdvice}`,
      authority,
    );
  });
}
