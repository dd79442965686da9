/** Applications whose data or settings break between versions that share their first number. */

export interface UpgradeRule {
  /** Matches "image REPOSITORY" or "chart URL". */
  readonly subject: RegExp;
  /** How many numbers name a major version. */
  readonly majorLength: number;
  /** Matches the "MAJOR.MINOR" at which an upgrade need not stop. @default absent: none */
  readonly skippable?: RegExp;
  /** What a major upgrade requires. */
  readonly warning: string;
}

const rules: readonly UpgradeRule[] = [
  {
    subject: /\/(goauthentik\/(server|proxy|ldap|radius|rac)|authentik(\/server)?)$/,
    majorLength: 2,
    warning: "authentik refuses to skip a release, so run `npx croft up` for each one",
  },
  {
    subject: /^image .*\/meilisearch$/,
    // It compares the patch number of its data too.
    majorLength: 3,
    skippable: /./,
    warning:
      "Meilisearch refuses the data of another version; before `npx croft up`, follow its guide to updating, which migrates them",
  },
  {
    subject: /^image .*\/mongo(db|db-community-server)?$/,
    majorLength: 2,
    // Development versions.
    skippable: /^[2-4]\.[13579]$/,
    warning:
      "MongoDB cannot skip a major version; before `npx croft up`, run `setFeatureCompatibilityVersion` with the present one",
  },
  {
    subject: /^image .*\/mysql(-server)?$/,
    majorLength: 2,
    // The short-lived "innovation" releases between those with long-term support.
    skippable: /^(8\.[1-3]|9\.[0-6])$/,
    warning:
      "MySQL does not start with an option that it has removed, such as --default-authentication-plugin in 8.4; check its release notes",
  },
];

/** Undefined for all other applications. */
export const upgradeRuleOf = ({
  kind,
  source,
}: Record<"kind" | "source", string>): UpgradeRule | undefined =>
  rules.find(({ subject }) => subject.test(`${kind} ${source}`));
