import { credentials } from "@grpc/grpc-js";
import * as engineGrpc from "@pulumi/pulumi/proto/engine_grpc_pb";
import * as engineProto from "@pulumi/pulumi/proto/engine_pb";
import type { Severity } from "./handlers";

/** The engine allows messages of 400 MB; the default of 4 MB is too small for a big resource. */
const MESSAGE_BYTES = 400 * 1024 * 1024;

export const GRPC_OPTIONS = {
  "grpc.max_receive_message_length": MESSAGE_BYTES,
  "grpc.max_send_message_length": MESSAGE_BYTES,
};

const SEVERITIES: Record<Severity, engineProto.LogSeverity> = {
  debug: engineProto.LogSeverity.DEBUG,
  info: engineProto.LogSeverity.INFO,
  warning: engineProto.LogSeverity.WARNING,
  error: engineProto.LogSeverity.ERROR,
};

/** The engine's log. Without an address (a test drives the server itself) lines are dropped. */
export class EngineLog {
  private client: engineGrpc.EngineClient | undefined;
  /** By URN: settles when the engine has all lasting lines about that resource. */
  private readonly deliveries = new Map<string, Promise<unknown>>();

  connect(address: string): void {
    this.client?.close();
    this.client = new engineGrpc.EngineClient(address, credentials.createInsecure(), GRPC_OPTIONS);
  }

  /**
   * Never fails: a lost line must not fail a step. Ephemeral lines only appear on the resource's
   * row.
   */
  log(severity: Severity, text: string, urn = "", ephemeral = false): void {
    const request = new engineProto.LogRequest();
    request.setSeverity(SEVERITIES[severity]);
    request.setMessage(text);
    request.setUrn(urn);
    request.setEphemeral(ephemeral);
    const { client } = this;
    if (client === undefined) return;
    const delivery = new Promise((resolve) => client.log(request, resolve));
    if (!ephemeral) this.deliveries.set(urn, Promise.all([this.deliveries.get(urn), delivery]));
  }

  /** Lines travel on another connection than answers, which may overtake them. */
  async delivered(urn: string): Promise<void> {
    await this.deliveries.get(urn);
  }

  close(): void {
    this.client?.close();
    this.client = undefined;
  }
}
