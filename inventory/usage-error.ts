/** The user asked for something that cannot be done. The message says what to write instead. */
export class UsageError extends Error {
  /**
   * By this, Pulumi knows a `RunError`, and prints it without a stack trace. That class itself
   * would load gRPC into every command.
   */
  get __pulumiRunError(): true {
    return true;
  }
}
