import type { Sections } from "../inventory/sections";
import { backupsSection } from "./backups/schema";
import { buildsSection } from "./builds/schema";
import { dnsSection } from "./dns/schema";
import { kubernetesSection } from "./kubernetes/schema";
import { maasSection } from "./maas/schema";
import { meshSection } from "./mesh/schema";
import { monitoringSection } from "./monitoring/schema";
import { nfsSection } from "./nfs/schema";
import { registriesSection } from "./registries/schema";
import { releasesSection } from "./releases/schema";
import { scriptsSection } from "./scripts/schema";
import { storageSection } from "./storage/schema";
import { upsSection } from "./ups/schema";
import { volumesSection } from "./volumes/schema";
import { webSection } from "./web/schema";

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
