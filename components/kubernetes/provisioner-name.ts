/**
 * The name by which StorageClasses and volumes refer to Croft's volume provisioner, and not to one
 * that the user has installed.
 */
export const provisionerName = "croft.internal/volumes";
