/**
 * A file in this folder is a shell script that runs before Croft removes it, and stays if it fails.
 */
export const onRemoval = { folder: "/var/lib/croft/on-removal", timeoutSeconds: 3600 } as const;
