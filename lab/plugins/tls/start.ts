import { loadLate } from "#program/sdk-patches";

/**
 * Loads the X.509 library, most of this plugin's code, only when a certificate is made. Must be
 * imported first.
 */
loadLate("@peculiar/x509", __filename);
