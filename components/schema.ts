import type { Sections } from "../inventory/sections";
import { backupsSection } from "./data/backups/schema";
import { buildsSection } from "./addons/builds/schema";
import { dnsSection } from "./addons/dns/schema";
import { kubernetesSection } from "./kubernetes/schema";
import { maasSection } from "./addons/maas/schema";
import { meshSection } from "./mesh/schema";
import { monitoringSection } from "./addons/monitoring/schema";
import { nfsSection } from "./data/nfs/schema";
import { registriesSection } from "./addons/registries/schema";
import { releasesSection } from "./releases/schema";
import { scriptsSection } from "./scripts/schema";
import { storageSection } from "./storage/schema";
import { upsSection } from "./addons/ups/schema";
import { volumesSection } from "./data/volumes/schema";
import { webSection } from "./addons/web/schema";

/** The sections that layers add to the inventory, by name. No schema.ts may import `Site`, which is derived from this. */
export const sections = {
  maas: maasSection,
  mesh: meshSection,
  dns: dnsSection,
  kubernetes: kubernetesSection,
  storage: storageSection,
  nfs: nfsSection,
  volumes: volumesSection,
  registries: registriesSection,
  releases: releasesSection,
  builds: buildsSection,
  web: webSection,
  monitoring: monitoringSection,
  backups: backupsSection,
  scripts: scriptsSection,
  ups: upsSection,
} satisfies Sections;
