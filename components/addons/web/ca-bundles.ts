import type * as pulumi from "@pulumi/pulumi";
import { posix } from "node:path";
import { File } from "#provider/kinds/file/resource";
import { Service } from "#provider/kinds/service/resource";
import { sha256 } from "#provider/text";
import type { ManagedHost } from "../../host/managed-host";
import { caBundle } from "../../releases/containers/site-ca";

const path = "/etc/croft/site-ca.crt";

/**
 * The bundle is made at every boot, so it follows the distribution's CAs. The host itself does not
 * trust the site's.
 */
const unitText = `[Unit]
Description=CA bundle for containers that trust the site's CA
Before=kubelet.service

[Service]
Type=oneshot
RemainAfterExit=yes
RuntimeDirectory=${posix.basename(posix.dirname(caBundle.onHost))}
ExecStart=/bin/sh -c 'cat /etc/ssl/certs/ca-certificates.crt ${path} >${caBundle.onHost}'

[Install]
WantedBy=multi-user.target
`;

/**
 * Gives each worker the file that containers with `trustSiteCa` mount.
 * @param content the root certificate, PEM
 */
export function caBundles(
  name: string,
  workers: readonly ManagedHost[],
  content: pulumi.Output<string>,
  parent: pulumi.Resource,
): pulumi.Resource[] {
  return workers.map(({ host, access, ready }) => {
    const own = `${name}-${host.name}-ca`;
    const file = new File(own, { access, path, content }, { parent, dependsOn: [...ready] });
    const restartOn = content.apply((text) => ({ [path]: sha256(text) }));
    const inputs = {
      access,
      unit: "croft-site-ca.service",
      unitText,
      restartOn,
      files: { [path]: path },
    };
    return new Service(own, inputs, { parent, dependsOn: [file] });
  });
}
