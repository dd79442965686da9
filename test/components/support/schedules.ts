/**
 * A schedule, and its first run after `lastRun`. The times are those of `Next` in
 * github.com/robfig/cron/v3, which Kubernetes uses.
 */
export const nextRuns = [
  ["0 3 * * *", "2026-12-27T03:00"],
  ["*/20 * * * *", "2026-12-26T10:40"],
  ["5/10 9-17/4 * * *", "2026-12-26T13:05"],
  ["30 10 * * *", "2026-12-27T10:30"],
  ["45,15 6 * * MON-fri", "2026-12-28T06:15"],
  ["0 0 13 * tue", "2026-12-29T00:00"],
  ["0 0 */10 * 3", "2026-12-30T00:00"],
  ["0 0 */1 * 4", "2026-12-31T00:00"],
  ["0 0 29 feb *", "2028-02-29T00:00"],
  ["@hourly", "2026-12-26T11:00"],
  ["@daily", "2026-12-27T00:00"],
  ["@weekly", "2026-12-27T00:00"],
  ["@monthly", "2027-01-01T00:00"],
  ["@yearly", "2027-01-01T00:00"],
] as const;

/** A Saturday. */
export const lastRun = "2026-12-26T10:30:00Z";
