import type { Container } from "../containers/containers";
import { checkSeconds } from "../schema/probes";
import { literally, type RenderContext, type Values } from "./values";

/**
 * The largest `failureThreshold`. No limit is right for every migration, and one that is killed may
 * damage the data.
 */
const neverFails = 2 ** 31 - 1;

/**
 * The probes of a container, by their fields. The kubelet runs the other two only once the startup
 * probe has passed.
 */
export function renderProbes(container: Container, context: RenderContext): Values {
  const { healthcheck, livenessSeconds, sidecar, ports } = container;
  if (healthcheck === "none") return {};
  const port = ports.find(({ protocol }) => protocol === "TCP")?.port;
  const handler =
    "path" in healthcheck
      ? { httpGet: { path: healthcheck.path, port: healthcheck.port ?? port } }
      : execOf(healthcheck);
  // A command or a request costs more than a connection, so it runs less often.
  const check = handler && { ...handler, periodSeconds: 10, timeoutSeconds: checkSeconds };
  return {
    readinessProbe: check ?? (port && { tcpSocket: { port }, periodSeconds: 3, timeoutSeconds: 3 }),
    ...(livenessSeconds && {
      startupProbe: { ...check, failureThreshold: neverFails },
      // With the timeout as the period, a check that hangs counts as often as one that fails at
      // once. The time starts at the first failure.
      livenessProbe: {
        ...check,
        periodSeconds: checkSeconds,
        failureThreshold: Math.ceil(livenessSeconds / checkSeconds) + 1,
      },
    }),
    ...(sidecar && {
      startupProbe: sidecarProbe(handler ?? execOf(context.imageHealthcheckOf(container))),
    }),
  };
}

function execOf(command: readonly string[]): Values | undefined {
  return command.length === 0 ? undefined : { exec: { command: command.map(literally) } };
}

/**
 * What the other containers of a sidecar's pod wait for. It is never a port, since one of them may
 * be serving that. The sidecar is restarted if it has not passed after about five minutes.
 */
function sidecarProbe(handler: Values | undefined): Values | undefined {
  return (
    handler && { ...handler, periodSeconds: 2, timeoutSeconds: checkSeconds, failureThreshold: 150 }
  );
}
