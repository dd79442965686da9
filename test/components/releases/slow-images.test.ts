/** When Helm gets another attempt. That the engine then makes one is shown on the lab. */
import { expect, onTestFinished, test, vi } from "vitest";
import { SlowImages } from "#components/releases/install/slow-images";
import { CannedApi } from "../kubernetes/canned-api";

/** Events of one container, each with the seconds since Helm began. */
type Events = Readonly<Record<string, number>>;

/**
 * Helm fails after 300 s, and each poll takes 100 more.
 * @returns whether it may try again, and when that is known
 */
async function verdict(events: Events): Promise<[boolean, number]> {
  vi.useFakeTimers({ now: 300_000, toFake: ["Date"] });
  onTestFinished(() => void vi.useRealTimers());
  const reported = () =>
    Object.entries(events)
      .filter(([, seconds]) => seconds * 1000 <= Date.now())
      .map(([reason, seconds]) => ({
        reason,
        lastTimestamp: new Date(seconds * 1000).toISOString(),
        involvedObject: { uid: "7", fieldPath: "spec.containers{web}" },
      }));
  const images = new SlowImages("web", 300, () => vi.setSystemTime(Date.now() + 100_000), 0);
  const again = await images.shouldRetry(
    new CannedApi(({ path }) => ({
      items: path.endsWith("/pods") ? [{ metadata: { name: "page", uid: "7" } }] : reported(),
    })),
  );
  return [again, Date.now() / 1000];
}

test.each<[string, Events, boolean, number]>([
  ["an image that takes a quarter of an hour", { Pulling: 5, Pulled: 900 }, true, 900],
  ["an image that came at the last moment", { Pulling: 5, Pulled: 295 }, true, 300],
  ["an image that never comes", { Pulling: 5 }, false, 1800],
  ["an image that does not exist", { Pulling: 299, Failed: 200 }, false, 300],
  ["a program that crashes", { Pulling: 5, Pulled: 20, BackOff: 280 }, false, 300],
  ["a slow image of an earlier attempt", { Pulling: -900, Pulled: -1 }, false, 300],
  ["a pod that no node takes", {}, false, 300],
])("%s", async (_, events, again, seconds) =>
  expect(await verdict(events)).toEqual([again, seconds]),
);
