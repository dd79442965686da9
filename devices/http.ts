const PATIENCE_SECONDS = 10;

/** One request to a device of the local network. @throws Error that names the device, unless it answers with success */
export async function ask(url: string, request: RequestInit = {}): Promise<Response> {
  return successful(await send(url, request));
}

/** One request with any answer. @throws Error that names the device if there is none */
export async function send(
  url: string,
  request: RequestInit = {},
  seconds = PATIENCE_SECONDS,
): Promise<Response> {
  const signal = AbortSignal.timeout(seconds * 1000);
  try {
    return await fetch(url, { ...request, signal });
  } catch (error) {
    const { name, cause } = error as Error;
    const reason =
      name === "TimeoutError"
        ? `does not answer within ${seconds} seconds`
        : `cannot be reached (${(cause as NodeJS.ErrnoException | undefined)?.code ?? name})`;
    throw new Error(`${new URL(url).host} ${reason}`, { cause: error });
  }
}

/** @throws Error that names the device, if this is no success */
export function successful(answer: Response): Response {
  if (answer.ok) return answer;
  throw new Error(`${new URL(answer.url).host} answers ${answer.status} ${answer.statusText}`);
}
