/** The user asked for something that cannot be done. The message says what to write instead. */
export class UsageError extends Error {}
