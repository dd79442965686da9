import * as pulumi from "@pulumi/pulumi";
import * as tls from "@pulumi/tls";
import { File } from "../../provider/kinds/file/resource";
import { MeshInterface } from "./kinds/mesh-interface/resource";
import { MeshPeer } from "./kinds/mesh-peer/resource";
import type { ManagedHost } from "../host/managed-host";
import { type CarrierMesh, type CarrierMeshArgs, peersOf } from "./carrier";
import { wireguardPrivateKey, wireguardPublicKey } from "./keys";
import { endpoint, interfaceOf, type MeshMember, type MeshPlan } from "./plan";
import { renderInterface, renderRoaming, renderSetupUnit } from "./render-wireguard";

/**
 * A WireGuard full mesh between all hosts and roaming members.
 *
 * Creates: a key per member; the interface and its configuration per host; a peer per member,
 * known to all hosts except itself.
 *
 * Delete of a host's part takes its interface down and removes it from the other hosts.
 */
export class WireguardMesh extends pulumi.ComponentResource implements CarrierMesh {
  static readonly type = "croft:mesh:WireguardMesh";
  readonly interfaces: Readonly<Record<string, MeshInterface>>;
  readonly peers: Readonly<Record<string, pulumi.Resource>>;
  /** Complete `wg-quick` configurations of the roaming members by name; secret. */
  readonly roaming: Readonly<Record<string, pulumi.Output<string>>>;

  constructor(name: string, args: CarrierMeshArgs, opts?: pulumi.ComponentResourceOptions) {
    super(WireguardMesh.type, name, {}, opts);
    const { plan, hosts } = args;
    const keys = this.keys(name, plan);

    this.interfaces = Object.fromEntries(
      plan.hosts.map((member) => [
        member.name,
        this.interfaceOf(name, plan, member, hosts[member.name]!, keys),
      ]),
    );
    this.peers = peersOf(
      plan,
      (member, pairs) =>
        new MeshPeer(
          `${name}-${member.name}`,
          {
            interface: interfaceOf("wireguard"),
            peer: member.name,
            hosts: Object.fromEntries(
              pairs.map((pair) => [
                pair.host,
                {
                  access: hosts[pair.host]!.access,
                  publicKey: keys[member.name]!.publicKey,
                  endpoint: endpoint(pair.connectTo, plan.port),
                  allowedIps: pair.routes,
                  keepaliveSeconds: pair.keepaliveSeconds,
                },
              ]),
            ),
          },
          {
            parent: this,
            dependsOn: [
              // Peers are added to running interfaces.
              ...pairs.map(({ host }) => this.interfaces[host]!),
              // Others send to the relay once they know it. It must forward by then, and forwarding
              // is enabled before its interface is created.
              ...(member.name === plan.relay ? [this.interfaces[member.name]!] : []),
            ],
          },
        ),
    );

    this.roaming = this.configurations(plan, keys);
    this.registerOutputs({ roaming: this.roaming });
  }

  /**
   * One key per member. Ed25519, since the `tls` provider has no X25519; both halves are converted.
   */
  private keys(name: string, plan: MeshPlan): KeysByMember {
    return Object.fromEntries(
      [...plan.hosts, ...plan.roaming].map((member) => {
        const key = new tls.PrivateKey(
          `${name}-${member.name}`,
          { algorithm: "ED25519" },
          { parent: this },
        );
        return [
          member.name,
          {
            privateKey: pulumi.secret(key.privateKeyPemPkcs8.apply(wireguardPrivateKey)),
            publicKey: key.publicKeyOpenssh.apply(wireguardPublicKey),
          },
        ];
      }),
    );
  }

  private interfaceOf(
    name: string,
    plan: MeshPlan,
    member: MeshMember,
    { access, ready }: ManagedHost,
    keys: KeysByMember,
  ): MeshInterface {
    const { privateKey, publicKey } = keys[member.name]!;
    const configuration = new File(
      `${name}-${member.name}`,
      {
        access,
        path: `/etc/wireguard/${interfaceOf("wireguard")}.conf`,
        content: privateKey.apply((key) => renderInterface(plan, key)),
        mode: "0600",
        sensitive: true,
      },
      { parent: this, dependsOn: [...ready] },
    );
    const others = Object.keys(keys).filter((other) => other !== member.name);
    return new MeshInterface(
      `${name}-${member.name}`,
      {
        access,
        interface: interfaceOf("wireguard"),
        address: member.address,
        port: plan.port,
        mtu: plan.mtu,
        setup: renderSetupUnit(plan, member),
        publicKey,
        peers: pulumi.all(others.map((other) => keys[other]!.publicKey)),
      },
      { parent: this, dependsOn: [configuration] },
    );
  }

  private configurations(plan: MeshPlan, keys: KeysByMember) {
    const publicKeys = pulumi.all(
      Object.fromEntries(plan.hosts.map((host) => [host.name, keys[host.name]!.publicKey])),
    );
    return Object.fromEntries(
      plan.roaming.map((member) => [
        member.name,
        pulumi
          .all([keys[member.name]!.privateKey, publicKeys])
          .apply(([own, others]) => renderRoaming(plan, member, own, others)),
      ]),
    );
  }
}

type KeysByMember = Readonly<
  Record<
    string,
    { readonly privateKey: pulumi.Output<string>; readonly publicKey: pulumi.Output<string> }
  >
>;
