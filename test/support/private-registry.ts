import { type ChildProcess, spawn } from "node:child_process";
import { createHash, randomUUID, sign, X509Certificate } from "node:crypto";
import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { createServer, type Server } from "node:http";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { vi } from "vitest";
import { stderrProgress } from "../../lab/progress";
import { ensurePackages } from "../run/setup";
import { type Certified, certifiedFor } from "./certificate";
import { freePorts } from "./free-ports";

/**
 * The registry's only user. The password has characters that need quoting in a shell, in JSON and
 * in a URL.
 */
export const login = { username: "owner", password: 'Open:"Se$ame" & more' };

/** One platform of an image. */
export interface PushedImage {
  /** "amd64", or "unknown" for an attestation. */
  readonly architecture: string;
  /** The `config` of its image configuration. */
  readonly config?: object;
  /** When it was built. */
  readonly created?: string;
  /** Uncompressed tar files. */
  readonly layers?: readonly Buffer[];
}

const oci = "application/vnd.oci.image";
const digestOf = (bytes: Buffer) => `sha256:${createHash("sha256").update(bytes).digest("hex")}`;
const json = (value: object) => Buffer.from(JSON.stringify(value));

/** @see distribution, "Token Authentication Implementation" */
function tokenFor({ certificate, key }: Certified, repository: string, actions: string[]): string {
  const x5c = [new X509Certificate(certificate).raw.toString("base64")];
  const now = Math.floor(Date.now() / 1000);
  const access = [{ type: "repository", name: repository, actions }];
  const claims = { iss: "test", aud: "registry", nbf: now - 60, exp: now + 600, access };
  const text = [
    { typ: "JWT", alg: "ES256", x5c },
    { ...claims, jti: randomUUID() },
  ]
    .map((part) => json(part).toString("base64url"))
    .join(".");
  const signature = sign("sha256", Buffer.from(text), { key, dsaEncoding: "ieee-p1363" });
  return `${text}.${signature.toString("base64url")}`;
}

/**
 * Debian's docker-registry with token authentication. The token server is simulated, by its
 * specification: everybody may pull from `public/`, and only `login` from elsewhere.
 */
export class PrivateRegistry {
  private constructor(
    /** With its port. */
    readonly host: string,
    private readonly signer: Certified,
    private readonly tokens: Server,
    private readonly daemon: ChildProcess,
    private readonly folder: string,
  ) {}

  /** @param isOpen whether it asks for no token at all */
  static async start(address = "127.0.0.1", isOpen = false): Promise<PrivateRegistry> {
    await ensurePackages({ "docker-registry": "docker-registry" }, stderrProgress());
    const [port, tokenPort] = await freePorts(2);
    const signer = certifiedFor("tokens", -1, 1);
    const tokens = createServer(({ url = "", headers: { authorization } }, response) => {
      // containerd tries OAuth's POST first, and falls back to this.
      if (!url.includes("?")) return void response.writeHead(404).end();
      const isOwner = authorization === `Basic ${btoa(`${login.username}:${login.password}`)}`;
      if (authorization !== undefined && !isOwner) return void response.writeHead(401).end();
      const name = new URLSearchParams(url.split("?")[1]).get("scope")?.split(":")[1] ?? "";
      const actions = isOwner || name.startsWith("public/") ? ["pull"] : [];
      response.end(json({ token: tokenFor(signer, name, actions) }));
    }).listen(tokenPort, address);
    const folder = mkdtempSync(join(tmpdir(), "croft-registry-"));
    const rootcertbundle = join(folder, "root.pem");
    writeFileSync(rootcertbundle, signer.certificate);
    const realm = `http://${address}:${tokenPort}/token`;
    const configuration = {
      version: "0.1",
      storage: { filesystem: { rootdirectory: folder } },
      http: { addr: `${address}:${port}` },
      ...(!isOpen && {
        auth: { token: { realm, service: "registry", issuer: "test", rootcertbundle } },
      }),
    };
    writeFileSync(join(folder, "config.yml"), json(configuration));
    const daemon = spawn("docker-registry", ["serve", join(folder, "config.yml")], {
      stdio: "ignore",
    });
    const host = `${address}:${port}`;
    await vi.waitFor(() => fetch(`http://${host}/v2/`), { timeout: 60_000 });
    return new PrivateRegistry(host, signer, tokens, daemon, folder);
  }

  async stop(): Promise<void> {
    this.tokens.close();
    if (this.daemon.kill()) await once(this.daemon, "exit");
    rmSync(this.folder, { recursive: true, force: true });
  }

  /** Pushes one manifest, or an index for a list. @returns its digest without "sha256:" */
  async pushImage(name: string, tag: string, image: PushedImage | PushedImage[]): Promise<string> {
    if (!Array.isArray(image)) return (await this.pushPlatform(name, image, tag)).digest.slice(7);
    const manifests = [];
    for (const platform of image) manifests.push(await this.pushPlatform(name, platform));
    return (await this.pushManifest(name, "index", { manifests }, tag)).digest.slice(7);
  }

  /** @see helm.sh, "Use OCI-based registries" */
  async pushChart(name: string, version: string, archive: Buffer): Promise<void> {
    const helm = "application/vnd.cncf.helm";
    const config = await this.pushBlob(name, `${helm}.config.v1+json`, json({ name, version }));
    const layers = [await this.pushBlob(name, `${helm}.chart.content.v1.tar+gzip`, archive)];
    await this.pushManifest(name, "manifest", { config, layers }, version);
  }

  private async pushPlatform(name: string, image: PushedImage, tag?: string) {
    const { architecture, layers: tars = [Buffer.alloc(1024)] } = image;
    const platform = { architecture, os: architecture === "unknown" ? "unknown" : "linux" };
    const layers = [];
    for (const tar of tars) layers.push(await this.pushBlob(name, `${oci}.layer.v1.tar`, tar));
    const rootfs = { type: "layers", diff_ids: tars.map(digestOf) };
    const configuration = json({
      ...platform,
      created: image.created,
      config: image.config ?? {},
      rootfs,
    });
    const config = await this.pushBlob(name, `${oci}.config.v1+json`, configuration);
    return { ...(await this.pushManifest(name, "manifest", { config, layers }, tag)), platform };
  }

  private async pushManifest(name: string, kind: string, fields: object, tag?: string) {
    const mediaType = `${oci}.${kind}.v1+json`;
    const bytes = json({ schemaVersion: 2, mediaType, ...fields });
    const digest = digestOf(bytes);
    await this.send(name, "PUT", `/v2/${name}/manifests/${tag ?? digest}`, bytes, mediaType);
    return { mediaType, digest, size: bytes.length };
  }

  private async pushBlob(name: string, mediaType: string, bytes: Buffer) {
    const digest = digestOf(bytes);
    const { headers } = await this.send(name, "POST", `/v2/${name}/blobs/uploads/`);
    await this.send(name, "PUT", `${headers.get("location")}&digest=${digest}`, bytes);
    return { mediaType, digest, size: bytes.length };
  }

  private async send(name: string, method: string, path: string, body?: Buffer, type?: string) {
    const authorization = `Bearer ${tokenFor(this.signer, name, ["pull", "push"])}`;
    const headers = { authorization, "content-type": type ?? "application/octet-stream" };
    const url = new URL(path, `http://${this.host}`);
    const response = await fetch(url, { method, headers, body: body ?? null });
    const text = await response.text();
    if (!response.ok) throw new Error(`${method} ${path}: HTTP ${response.status} ${text}`);
    return response;
  }
}
