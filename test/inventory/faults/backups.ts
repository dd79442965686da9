import { hostKey } from "../support/base";
import { faultCases } from "../support/cases";

const section = (text: string) => [["\nreleases:\n", `\nbackups: ${text}\nreleases:\n`]] as const;

const bucket = "endpoint: https://s3.example.com, bucket: vault";

const urlOf = (user: string) => `ssh://${user}@${user}.repo.borgbase.com/./repo`;
const entry = (host: string, user = host) =>
  `\n    ${host}: { url: ${urlOf(user)}, hostKey: ${hostKey("Z")} }`;
/** With one for each host but nas, after these. */
const repositories = (first: string) =>
  `\n  repositories:${first}${["gw", "den", "attic"].map((host) => entry(host)).join("")}`;

/** These `backups.releases`, and a release from an image with this volume. */
const ofReleases = (text: string, volume = "1Gi") =>
  [
    [
      "\nreleases:\n",
      `\nbackups:\n  to: nas:/srv/backups\n  releases: { ${text} }\nreleases:\n  diary: { image: "diary:1", volumes: { /data: ${volume} } }\n`,
    ],
  ] as const;

export const cases = faultCases("backups", [
  {
    title: "a folder of a host",
    edits: section("{ to: nas:/srv/backups, folders: [/etc, /srv/own], keep: { daily: 3 } }"),
    faults: [],
  },
  {
    title: "a folder of the shared filesystem, and one beside it",
    edits: section("{ to: /srv/home/backups, folders: [/srv/home/wiki] }"),
    faults: [],
  },
  {
    title: "a folder that no other host has",
    edits: section("{ to: /srv/backups }"),
    faults: [
      "site.yaml:61:12 backups.to: /srv/backups is not on a shared filesystem; write which host has it, like nas:/srv/backups, or a folder below /srv/home",
    ],
  },
  {
    title: "an external server",
    edits: section(`{ to: "ssh://u1@box.example.com:23/./home", hostKey: ${hostKey("Z")} }`),
    faults: [],
  },
  {
    title: "an external server without its key",
    edits: section("{ to: ssh://u1@box.example.com/./home }"),
    faults: [
      "site.yaml:61:1 backups: is missing `hostKey`, the server's public key; add it as its provider publishes it",
    ],
  },
  {
    title: "a copy in a bucket",
    edits: section(`{ to: nas:/srv/backups, copyTo: { ${bucket}, region: eu-central-003 } }`),
    faults: [],
  },
  {
    title: "a copy of an external server",
    edits: section(
      `\n  copyTo: { ${bucket} }\n  to: ssh://u1@box.example.com/./home\n  hostKey: ${hostKey("Z")}`,
    ),
    faults: [
      "site.yaml:62:3 backups.copyTo: copies only repositories in this site, and these are on an external server already; remove this",
    ],
  },
  {
    title: "a copy of a provider's repositories",
    edits: section(`\n  copyTo: { ${bucket} }${repositories(entry("nas"))}`),
    faults: [
      "site.yaml:62:3 backups.copyTo: copies only repositories in this site, and these are on an external server already; remove this",
    ],
  },
  {
    title: "a bucket in the endpoint, and a folder in the bucket",
    edits: section(
      "\n  to: nas:/srv/backups\n  copyTo:\n    endpoint: https://s3.example.com/vault\n    bucket: vault/home",
    ),
    faults: [
      "site.yaml:64:5 backups.copyTo.endpoint: https://s3.example.com/vault has a path, but the bucket has a field of its own; write https://s3.example.com",
      "site.yaml:65:5 backups.copyTo.bucket: vault/home is not a bucket's name; write one like my-backups",
    ],
  },
  { title: "whole machines", edits: section("{ to: nas:/srv/backups, folders: [/] }"), faults: [] },
  {
    title: "no destination",
    edits: section("{ folders: [/etc] }"),
    faults: ["site.yaml:61:1 backups: is missing `to`; add it like `to: nas:/srv/backups`"],
  },
  { title: "a repository for each host", edits: section(repositories(entry("nas"))), faults: [] },
  {
    title: "one repository at BorgBase for all hosts",
    edits: section(`{ to: ${urlOf("a1")} }`),
    faults: [
      "site.yaml:61:12 backups.to: is one repository at BorgBase, and every host needs its own; in place of `to` and `hostKey`, write `repositories: { attic: { url: ssh://a1@a1.repo.borgbase.com/./repo, hostKey: ... } }`, with an entry for each host",
    ],
  },
  {
    title: "a host without a repository",
    edits: section(repositories("")),
    faults: [
      "site.yaml:62:3 backups.repositories: has none for nas; add one for each host, like `nas: { url: ssh://..., hostKey: ... }`",
    ],
  },
  {
    title: "the repository of a misspelt host",
    edits: section(repositories(entry("nsa"))),
    faults: ["site.yaml:63:5 backups.repositories.nsa: there is no host nsa; did you mean nas?"],
  },
  {
    title: "a repository of two hosts, and another destination besides",
    edits: section(`\n  to: nas:/srv/backups${repositories(entry("nas", "gw"))}`),
    faults: [
      "site.yaml:62:3 backups.to: cannot be combined with `repositories`; remove this",
      "site.yaml:65:11 backups.repositories.gw.url: is already the repository of nas; create another one at the provider, and write its URL",
    ],
  },
  {
    title: "a key without a server",
    edits: section(`{ to: nas:/srv/backups, hostKey: ${hostKey("Z")} }`),
    faults: [
      "site.yaml:61:34 backups.hostKey: is only for a server in `to: ssh://...`; remove this",
    ],
  },
  {
    title: "a server with a password",
    edits: section('{ to: "ssh://u1:secret@box.example.com/./home" }'),
    faults: [
      "site.yaml:61:12 backups.to: has a password, but an inventory holds no secrets; remove the password: hosts log in with their own SSH keys, and need only the server's public key as `hostKey`",
    ],
  },
  {
    title: "a host that does not exist",
    edits: section("{ to: nsa:/srv/backups }"),
    faults: ["site.yaml:61:12 backups.to: there is no host nsa; did you mean nas:/srv/backups?"],
  },
  {
    title: "a destination without a host, and a relative folder",
    edits: section("{ to: backups, folders: [etc] }"),
    faults: [
      "site.yaml:61:12 backups.to: backups is not a backup destination; write a host and a folder, like nas:/srv/backups",
      'site.yaml:61:35 backups.folders[0]: etc is not a plain absolute path; write one like /srv/home, without "..", "//" or a final slash',
    ],
  },
  {
    title: "a destination inside what is backed up",
    edits: section("{ to: nas:/srv/backups, folders: [/srv] }"),
    faults: [
      "site.yaml:61:12 backups.to: /srv/backups and /srv, which is backed up, overlap: each backup would contain the earlier ones; choose another folder",
    ],
  },
  {
    title: "a destination among Croft's records",
    edits: section("{ to: nas:/var/lib/croft/backups }"),
    faults: [
      "site.yaml:61:12 backups.to: /var/lib/croft/backups is in Croft's own folder, which is deleted when a host is removed; choose another one",
    ],
  },
  {
    title: "backups of releases: from an image and a chart",
    edits: ofReleases("diary: { before: { diary: dump } }, wiki: { before: { any: dump } }"),
    faults: [],
  },
  {
    title: "backups of releases: a misspelt one",
    edits: ofReleases("dairy: {}"),
    faults: [
      "site.yaml:63:15 backups.releases.dairy: there is no release dairy; did you mean diary?",
    ],
  },
  {
    title: "backups of releases: one that is gone",
    edits: ofReleases("photos: {}"),
    faults: [
      "site.yaml:63:15 backups.releases.photos: there is no release photos, only diary, visits, wiki; remove this",
    ],
  },
  {
    title: "backups of releases: an unknown container",
    edits: ofReleases("diary: { before: { db: dump } }"),
    faults: [
      "site.yaml:63:34 backups.releases.diary.before.db: diary has no container db, only diary; remove this",
    ],
  },
  {
    title: "backups of releases: a check in an unknown container",
    edits: ofReleases("diary: { check: { db: count } }"),
    faults: [
      "site.yaml:63:33 backups.releases.diary.check.db: diary has no container db, only diary; remove this",
    ],
  },
  {
    title: "backups of releases: a check of a chart",
    edits: ofReleases("wiki: { check: { db: count } }"),
    faults: [
      "site.yaml:63:23 backups.releases.wiki.check: is for a drill, which a chart cannot have; remove this",
    ],
  },
  {
    title: "backups of releases: only a read-only path",
    edits: ofReleases("diary: {}", "{ path: /srv/home/diary, readOnly: true }"),
    faults: [
      "site.yaml:63:15 backups.releases.diary: has only paths of the system or that it does not write to, which are backed up only if they are named; write { volumes: { /srv/home/diary: paused } }",
    ],
  },
  {
    title: "backups of releases: a site without volumes",
    edits: ofReleases("wiki: {}", "{ path: /srv/home/diary }"),
    faults: [
      "site.yaml:63:15 backups.releases.wiki: has no volumes to back up, since there is no `volumes` section; remove this",
    ],
  },
  {
    title: "backups of releases: a secret in a command",
    edits: ofReleases("diary: { before: { diary: dump -p$(secret:root) } }"),
    faults: [
      "site.yaml:63:34 backups.releases.diary.before.diary: would expose a secret in the process list; use one of the container's environment variables instead, like $MARIADB_ROOT_PASSWORD",
    ],
  },
  {
    title: "volumes in a backup: a library, a cache and a database",
    edits: ofReleases(
      "diary: { volumes: { diary-data: live, cache: none, diary-data-db: stopped } }",
      "1Gi, /cache: { size: 1Gi, name: cache }, /data/db: 1Gi",
    ),
    faults: [],
  },
  {
    title: "volumes in a backup: only a path",
    edits: ofReleases("diary: { volumes: { /srv/home/diary: live } }", "{ path: /srv/home/diary }"),
    faults: [],
  },
  {
    title: "volumes in a backup: a misspelt name",
    edits: ofReleases("diary: { volumes: { diary-dta: live } }"),
    faults: [
      "site.yaml:63:35 backups.releases.diary.volumes.diary-dta: diary has no volume diary-dta; did you mean diary-data?",
    ],
  },
  {
    title: "volumes in a backup: an unknown name",
    edits: ofReleases("diary: { volumes: { library: live } }"),
    faults: [
      "site.yaml:63:35 backups.releases.diary.volumes.library: diary has no volume library, only diary-data; rename it to one of these, like diary-data",
    ],
  },
  {
    title: "volumes in a backup: a mount path",
    edits: ofReleases("diary: { volumes: { /data: live } }"),
    faults: [
      "site.yaml:63:35 backups.releases.diary.volumes./data: is a path in a container, but a volume goes by its name or its `path` on the host; rename it to diary-data",
    ],
  },
  {
    title: "volumes in a backup: a live database",
    edits: ofReleases(
      "diary: { volumes: { db: live } }",
      "1Gi, /var/lib/postgresql/data: { size: 1Gi, name: db }",
    ),
    faults: [
      "site.yaml:63:35 backups.releases.diary.volumes.db: is mounted at /var/lib/postgresql/data, where PostgreSQL keeps its data, and a copy of a running database may not start; write paused",
    ],
  },
  {
    title: "volumes in a backup: a live database in a path",
    edits: ofReleases(
      "diary: { volumes: { /srv/home/db: live } }",
      "1Gi, /var/lib/mysql: { path: /srv/home/db }",
    ),
    faults: [
      "site.yaml:63:35 backups.releases.diary.volumes./srv/home/db: is mounted at /var/lib/mysql, where MariaDB or MySQL keeps its data, and a copy of a running database may not start; write paused",
    ],
  },
  {
    title: "volumes in a backup: a folder whose name begins like a database's",
    edits: ofReleases(
      "diary: { volumes: { diary-var-lib-mysql-files: live } }",
      "1Gi, /var/lib/mysql-files: 1Gi",
    ),
    faults: [],
  },
  {
    title: "volumes in a backup: none at all",
    edits: ofReleases("diary: { volumes: { diary-data: none } }"),
    faults: [
      "site.yaml:63:15 backups.releases.diary: leaves out every volume, so its backups would be empty; remove this, and give the release `allow: [no-backup]`",
    ],
  },
  {
    title: "volumes in a backup: a volume that the schema refuses",
    edits: ofReleases("diary: { volumes: { diary-data: live } }", "1GB, /more: 1Gi"),
    faults: ["site.yaml:65:41 releases.diary.volumes./data: 1GB is not a size; write 1Gi"],
  },
  {
    title: "volumes in a backup: the namespace of a chart's claim",
    edits: ofReleases("wiki: { volumes: { wiki/data: live, any: none } }"),
    faults: [
      "site.yaml:63:34 backups.releases.wiki.volumes.wiki/data: has a slash, but the volumes of a chart go by the names of their claims; rename it to a name from `npx croft kubectl -- get pvc -A`, like data",
    ],
  },
  {
    title: "exclusions: a folder",
    edits: section("{ to: nas:/srv/backups, exclude: [/home/me/My films] }"),
    faults: [],
  },
  {
    title: "exclusions: a wildcard",
    edits: section("{ to: nas:/srv/backups, exclude: [/home/*/tmp] }"),
    faults: [
      "site.yaml:61:44 backups.exclude[0]: /home/*/tmp has a wildcard or ends in a blank; write the plain path of a file or folder, like /home/me/Downloads",
    ],
  },
  {
    title: "exclusions: one of the folders",
    edits: section("{ to: nas:/srv/backups, exclude: [/home] }"),
    faults: [
      "site.yaml:61:44 backups.exclude[0]: /home would leave out all of /home, which is one of `folders`; remove this",
    ],
  },
  {
    title: "exclusions: the cluster's keys",
    edits: section("{ to: nas:/srv/backups, exclude: [/etc/kubernetes/pki] }"),
    faults: [
      "site.yaml:61:44 backups.exclude[0]: /etc/kubernetes/pki overlaps /etc/kubernetes, which a restore needs; remove this",
    ],
  },
  {
    title: "exclusions: outside the folders",
    edits: section("{ to: nas:/srv/backups, exclude: [/opt] }"),
    faults: [
      "site.yaml:61:44 backups.exclude[0]: /opt is not in /etc or /home, so it is not backed up anyway; remove this",
    ],
  },
  {
    title: "nothing to keep",
    edits: section("{ to: nas:/srv/backups, folders: [], keep: { daily: 0 } }"),
    faults: [
      "site.yaml:61:34 backups.folders: is empty; name a folder, or remove it to use the default",
      "site.yaml:61:55 backups.keep.daily: must be from 1 to 1000",
    ],
  },
]);
