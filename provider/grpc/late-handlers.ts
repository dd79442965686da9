import type { ProviderHandlers, ResourceHandlers } from "./handlers";

/**
 * Loads the handlers only in the process that needs them. The engine starts a provider twice per
 * run, once to read and once to ask about its configuration, and waits both times. The second
 * process gets no request about a resource.
 */
export function lateHandlers(
  version: string,
  load: () => Promise<ResourceHandlers>,
): ProviderHandlers {
  let loading: Promise<ResourceHandlers> | undefined;
  const handlers = (): Promise<ResourceHandlers> => (loading ??= load());
  let isSecond = false;
  return {
    version,
    checkConfig(inputs) {
      isSecond = true;
      return { inputs };
    },
    // Meanwhile, the engine starts the other plugins. The first request reports a failure.
    configure() {
      if (!isSecond) handlers().catch(() => undefined);
    },
    check: async (call) => (await handlers()).check(call),
    diff: async (call) => (await handlers()).diff(call),
    create: async (call) => (await handlers()).create(call),
    read: async (call) => (await handlers()).read(call),
    update: async (call) => (await handlers()).update(call),
    delete: async (call) => (await handlers()).delete(call),
    invoke: async (call) => (await handlers()).invoke?.(call) ?? {},
    close: async () => (await loading)?.close(),
  };
}
