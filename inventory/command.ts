/** What a person types to call one of Croft's commands. @param words for the command, as one text */
export function command(name: string, words = ""): string {
  return `npx croft ${name} ${words}`.trimEnd();
}

/** What to say if a command line names no stack. `npm run` keeps an option before `--` for itself, and leaves a trace. */
export function missingStack(env: NodeJS.ProcessEnv = process.env): string {
  return env["npm_config_stack"] === undefined
    ? "--stack is missing; write it like --stack home"
    : "--stack is missing; it goes after `--`, so that npm passes it on";
}
