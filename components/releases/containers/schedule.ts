/**
 * Cron schedules in UTC, as Kubernetes' CronJob controller reads them.
 * @see github.com/robfig/cron/v3, ParseStandard
 */
import { quoted } from "#inventory/one-line";

/** The values that each field of a schedule allows, in ascending order. */
export interface Schedule {
  readonly minutes: readonly number[];
  readonly hours: readonly number[];
  readonly days: readonly number[];
  readonly months: readonly number[];
  /** 0 is Sunday. */
  readonly weekdays: readonly number[];
  /** If both `days` and `weekdays` are restricted, a day has to match only one of them. */
  readonly eitherDay: boolean;
}

/**
 * How late a run may start before it counts as missed. A backup or a reboot delays it by a few
 * minutes.
 */
export const graceSeconds = 900;

interface Field {
  readonly what: string;
  readonly least: number;
  readonly most: number;
  /** Of the values from `least` on. */
  readonly names?: string;
}

const fields: readonly Field[] = [
  { what: "minutes", least: 0, most: 59 },
  { what: "hours", least: 0, most: 23 },
  { what: "days of the month", least: 1, most: 31 },
  { what: "months", least: 1, most: 12, names: "jan feb mar apr may jun jul aug sep oct nov dec" },
  { what: "days of the week", least: 0, most: 6, names: "sun mon tue wed thu fri sat" },
];

const macros = new Map([
  ["@hourly", "0 * * * *"],
  ["@daily", "0 0 * * *"],
  ["@weekly", "0 0 * * 0"],
  ["@monthly", "0 0 1 * *"],
  ["@yearly", "0 0 1 1 *"],
]);

/** The values of one item of a field's list, like `1-5` or `10/15`; none if it is invalid. */
function valuesOf(item: string, { least, most, names }: Field): number[] {
  const [matched, from, to, step] = /^(?:\*|(\w+)(?:-(\w+))?)(?:\/([1-9]\d?))?$/.exec(item) ?? [];
  const numberOf = (word: string) =>
    /^\d+$/.test(word)
      ? Number(word)
      : least + (names?.split(" ") ?? []).indexOf(word.toLowerCase());
  const first = from === undefined ? least : numberOf(from);
  const last = to !== undefined ? numberOf(to) : from === undefined || step ? most : first;
  if (matched === undefined || first < least || last > most) return [];
  const values = [];
  for (let value = first; value <= last; value += Number(step ?? 1)) values.push(value);
  return values;
}

/** @returns what is wrong with the text, if it is not a schedule */
export function parseSchedule(text: string): Schedule | string {
  const parts = (macros.get(text) ?? text).trim().split(/ +/);
  if (parts.length !== fields.length)
    return "does not have the five fields minute, hour, day, month and day of the week";
  const lists: number[][] = [];
  for (const [index, field] of fields.entries()) {
    const items = parts[index]!.split(",");
    const invalid = items.find((item) => valuesOf(item, field).length === 0);
    if (invalid !== undefined)
      return `has ${quoted(invalid)} among the ${field.what}, which go from ${field.least} to ${field.most}`;
    lists.push([...new Set(items.flatMap((item) => valuesOf(item, field)))].sort((a, b) => a - b));
  }
  const [minutes = [], hours = [], days = [], months = [], weekdays = []] = lists;
  const isRestricted = (part = "") => !part.split(",").some((item) => /^\*(\/1)?$/.test(item));
  const eitherDay = isRestricted(parts[2]) && isRestricted(parts[4]);
  const schedule = { minutes, hours, days, months, weekdays, eitherDay };
  return nextRun(schedule, new Date(0)) ? schedule : "names a day that does not exist";
}

/**
 * The first time of the schedule after a moment. Undefined if there is none in eight years, the
 * longest gap between leap days.
 */
export function nextRun(schedule: Schedule, after: Date): Date | undefined {
  const { minutes, hours, days, months, weekdays, eitherDay } = schedule;
  const day = new Date(after);
  day.setUTCHours(0, 0, 0, 0);
  for (let n = 0; n <= 8 * 366; n++, day.setUTCDate(day.getUTCDate() + 1)) {
    const matches = [days.includes(day.getUTCDate()), weekdays.includes(day.getUTCDay())];
    const isDue = eitherDay ? matches.includes(true) : !matches.includes(false);
    if (!isDue || !months.includes(day.getUTCMonth() + 1)) continue;
    const next = hours
      .flatMap((hour) => minutes.map((minute) => day.getTime() + (hour * 60 + minute) * 60_000))
      .find((time) => time > after.getTime());
    if (next !== undefined) return new Date(next);
  }
  return undefined;
}
