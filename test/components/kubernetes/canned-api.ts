import { KubernetesApi, type Request } from "#components/kubernetes/live/api/api";
import type { Answer, RunOptions, Script } from "#provider/kind";

/** The body for a request: an object, a text, or undefined for one that does not exist. */
type Responder = (request: Request) => unknown;

function responseOf(body: unknown) {
  if (body === undefined) return { status: 404, body: "" };
  return { status: 200, body: typeof body === "string" ? body : JSON.stringify(body) };
}

/** An API whose answers the test gives. */
export class CannedApi extends KubernetesApi {
  readonly server = "canned";

  constructor(private readonly respond: Responder) {
    super();
  }

  protected async send(request: Request) {
    return responseOf(await this.respond(request));
  }
}

/** What a control plane answers to a script of `SshApi`; undefined for any other script. */
export function answerOverSsh(
  respond: Responder,
  { vars = {} }: Script,
  { stdin }: RunOptions = {},
): Answer | undefined {
  const { method, path } = vars as Partial<Request>;
  if (method === undefined || path === undefined) return undefined;
  const { status, body } = responseOf(
    respond({ method, path, body: stdin && JSON.parse(String(stdin)) }),
  );
  return { code: 0, stdout: `${body}\n${status}`, stderr: "", facts: {} };
}
