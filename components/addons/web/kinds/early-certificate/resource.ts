import { kindResource } from "#provider/resource";
import type { WantedCertificate } from "../../live/acme/inputs";

/**
 * Gets a Certificate for new names before the DNS servers and the cluster change, so that the
 * former names keep working if the CA refuses. It does nothing on a site that serves no web apps
 * yet, or while the API does not answer. Delete does nothing.
 */
export class EarlyCertificate extends kindResource<WantedCertificate>(
  "croft:web:EarlyCertificate",
) {}
