/** The secrets of a stack, for the reference. A name that ends in capitals stands for many. */
export const stackSecrets = {
  backupPassphrase: "Encrypts the [backups](backups.md). Keep a copy outside the site.",
  bucketKeyId:
    "Key ID for the bucket with the [copy of the backups](backup-copy.md). Keep a copy outside the site.",
  bucketSecretKey: "The secret key that belongs to `bucketKeyId`. Keep a copy outside the site.",
  secretSeed:
    "The seed of all [`generated` secrets](applications.md#secrets) of releases. Never change it.",
  stateKey:
    "Authenticates the [backups of the state](operating.md#the-state) after a `pulumi up` at whose prompt the passphrase was typed.",
  "RELEASE.NAME": "The value of a release's [`given` secret](applications.md#secrets).",
  "registryPassword.HOST":
    "Password or access token of a [private registry](applications.md#private-registries).",
  "webPassword.USER": "Password of one of [`web.users`](web.md#a-login).",
  dynamicDnsPassword: "Password or token for [dynamic DNS](web.md#dynamic-dns).",
  alertWebhookUrl: "URL of the [alerts' webhook](monitoring.md#receivers), with `webhook: secret`.",
  alertMailPassword: "Password of the SMTP account that [sends alerts](monitoring.md#receivers).",
  alertTelegramToken: "Token of the Telegram bot that [sends alerts](monitoring.md#receivers).",
  alertDiscordUrl: "URL of the Discord webhook that [receives alerts](monitoring.md#receivers).",
  alertHeartbeatUrl:
    "URL of the [heartbeat](monitoring.md#the-heartbeat), with `heartbeat: secret`.",
  grafanaPassword: "Password of the user `admin` in [Grafana](monitoring.md).",
  "lego:VARIABLE":
    "A credential of the [DNS provider](web.md#wildcard-certificates-with-dns-01) for ACME's DNS-01 challenge.",
  upsPassword: "Password of the NUT server of the [UPS](power.md#ups).",
  maasKey: "API key of [MaaS](maas.md).",
  ipmiPassword: "Password of all [IPMI controllers](power.md#passwords).",
  digitalLoggersPassword: "Password of all [Digital Loggers power switches](power.md#passwords).",
};
