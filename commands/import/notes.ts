/** Something that the report tells the user. */
export interface Note {
  /** The service's name in the Compose file. Undefined if the note is about the whole file. */
  readonly service?: string;
  readonly text: string;
  /** Whether the application is expected to fail until the user acts. */
  readonly breaks: boolean;
}

const maxListed = 10;

/** "a, b and 200 more". Each name appears once. */
export function shortList(names: Iterable<string | number>): string {
  const all = [...new Set(names)];
  return all.length > maxListed + 1
    ? `${all.slice(0, maxListed).join(", ")} and ${all.length - maxListed} more`
    : all.join(", ");
}

/**
 * One line for each text, with all the services that it applies to. Notes about the whole file come
 * first.
 */
export function renderNotes(notes: readonly Note[]): string[] {
  const services = new Map<string, string[]>();
  const general = notes.filter(({ service }) => service === undefined);
  for (const { service, text } of notes)
    if (service !== undefined) services.set(text, [...(services.get(text) ?? []), service]);
  return [
    ...general.map(({ text }) => text),
    ...[...services].map(([text, names]) => `${shortList(names)}: ${text}`),
  ];
}
