import { once } from "node:events";
import { readFileSync } from "node:fs";
import { createServer } from "node:https";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { json } from "node:stream/consumers";
import type { ControlPlane } from "./control-plane";

/** A write of a Secret, a ConfigMap or a Deployment, as an admission webhook gets it. */
export interface Write {
  readonly uid: string;
  readonly dryRun: boolean;
  readonly object: {
    readonly metadata: {
      readonly name: string;
      readonly labels?: Readonly<Record<string, string>>;
      readonly annotations?: Readonly<Record<string, string>>;
    };
  };
}

/** An admission webhook, with which a test stops a client of the API at a certain write. */
export class WriteGate {
  /** Decides whether a write is allowed. The API waits up to 30 seconds for that. */
  judge: (write: Write) => Promise<boolean> = () => Promise.resolve(true);

  private constructor(readonly close: () => void) {}

  static async start(plane: ControlPlane): Promise<WriteGate> {
    // The API server's own certificate is valid for this address.
    const cert = readFileSync(join(plane.folder, "certs/apiserver.crt"));
    const key = readFileSync(join(plane.folder, "certs/apiserver.key"));
    const server = createServer({ cert, key }, (request, response) => {
      void json(request).then(async (review) => {
        const { request: write, ...envelope } = review as { request: Write };
        const allowed = write.dryRun || (await gate.judge(write));
        response.setHeader("content-type", "application/json");
        response.end(JSON.stringify({ ...envelope, response: { uid: write.uid, allowed } }));
      });
    });
    const gate = new WriteGate(() => server.close());
    await once(server.listen(0, "127.0.0.1"), "listening");
    const { port } = server.address() as AddressInfo;
    const rule = {
      apiGroups: ["", "apps"],
      apiVersions: ["v1"],
      operations: ["CREATE", "UPDATE"],
      resources: ["secrets", "configmaps", "deployments"],
    };
    const webhook = {
      name: "gate.example.test",
      clientConfig: { url: `https://127.0.0.1:${port}`, caBundle: cert.toString("base64") },
      rules: [rule],
      sideEffects: "None",
      admissionReviewVersions: ["v1"],
      timeoutSeconds: 30,
    };
    const path = "/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations";
    await plane.request("POST", path, { metadata: { name: "gate" }, webhooks: [webhook] });
    return gate;
  }
}
