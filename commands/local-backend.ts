/** A backend in the project's own folder, which needs no `pulumi login`. */
export const localBackend = {
  url: "file://./.state",
  /** The lines for Pulumi.yaml. */
  settings: "backend:\n  url: file://./.state\n",
  /** Of its folder. Whoever can read the state can guess its passphrase offline. */
  mode: 0o700,
  /** Git gets the folder, which Pulumi does not create, but not the state in it. */
  ignoreFile: ".state/.gitignore",
  ignored: "*\n!.gitignore\n",
} as const;
