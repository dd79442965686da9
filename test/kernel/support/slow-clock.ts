/**
 * Preloaded into Node.js, it slows down the time and the timers like those of a virtual machine
 * with `slowdown`. Croft then agrees with that machine about the time, and its timeouts are as much
 * longer as the machine's.
 */
import timers from "node:timers/promises";

const { since, slowdown } = JSON.parse(process.env["CROFT_TEST_CLOCK"]!) as {
  since: number;
  slowdown: number;
};

const realNow = Date.now;
Date.now = () => Math.floor(since + (realNow() - since) / slowdown);
globalThis.Date = new Proxy(Date, {
  construct: (real, args, target) =>
    Reflect.construct(real, args.length === 0 ? [Date.now()] : args, target) as Date,
});

/** A longer timer would fire at once. */
const LONGEST_DELAY = 2 ** 31 - 1;

/** @param position that of the milliseconds among its arguments */
function lengthened<Timer extends (...args: never[]) => unknown>(
  timer: Timer,
  position: number,
): Timer {
  return new Proxy(timer, {
    apply(real, self, args: unknown[]): unknown {
      args[position] = Math.min(Number(args[position] ?? 0) * slowdown, LONGEST_DELAY);
      return Reflect.apply(real, self, args);
    },
  });
}

globalThis.setTimeout = lengthened(setTimeout, 1);
globalThis.setInterval = lengthened(setInterval, 1);
timers.setTimeout = lengthened(timers.setTimeout, 0);
AbortSignal.timeout = lengthened(AbortSignal.timeout.bind(AbortSignal), 0);
