import { z } from "zod";
import { shown } from "#inventory/one-line";

/** A number, or a string that adds a suffix to one. */
export function numberOrText(isValid: (value: string) => boolean, error: string) {
  return z
    .union([z.number(), z.string()], { error })
    .refine((value) => isValid(String(value)), { error });
}

/** "90s" or "5m" in seconds; NaN for any other string. */
export function secondsOf(duration: string): number {
  const [, number, unit] = /^([1-9]\d*)([sm])$/.exec(duration) ?? [];
  return Number(number) * (unit === "m" ? 60 : 1);
}

/** Why a text is not a size, if it is not. */
export function sizeReason(value: string): string | undefined {
  if (/^[1-9]\d{0,5}[MGT]i$/.test(value)) return undefined;
  const [, number, unit] = /^([1-9]\d{0,5}) ?([mgt])i?b?$/i.exec(value) ?? [];
  const advice = unit ? `${number}${unit.toUpperCase()}i` : "one like 512Mi or 2Gi";
  return `${shown(value)} is not a size; write ${advice}`;
}

/** A valid size, such as "2Gi", in mebibytes. */
export const mebibytesOf = (size: string): number =>
  parseInt(size) * 1024 ** "MGT".indexOf(size.at(-2)!);
