import { send, successful } from "../http";
import { digestAuthorization } from "./digest";
import type { Password, Switch } from "./switch";

/**
 * One outlet of a switch whose REST interface is allowed, on its page "External APIs".
 * @param device "http://192.168.1.70" @param outlet from 1, as on the switch; the interface counts from 0
 * @see digital-loggers.com/rest.html
 */
export function digitalLoggers(
  device: string,
  outlet: number,
  user: string,
  password: Password,
): Switch {
  const path = `/restapi/relay/outlets/${outlet - 1}/state/`;
  const request = async (method: "GET" | "PUT", value?: boolean) => {
    const body = value === undefined ? {} : { body: new URLSearchParams({ value: String(value) }) };
    // The switch refuses changes without the first header, which no foreign page can make a browser send.
    const headers = { "X-CSRF": "x", Accept: "application/json" };
    const first = await send(device + path, { method, headers, ...body });
    if (first.status !== 401) return successful(first);
    const challenge = first.headers.get("WWW-Authenticate") ?? "";
    const login = { user, password: await password() };
    const Authorization = digestAuthorization(challenge, login, method, path);
    const answer = await send(device + path, {
      method,
      headers: { ...headers, Authorization },
      ...body,
    });
    if (answer.status === 401)
      throw new Error(`${new URL(device).host} refuses the password of ${user}`);
    return successful(answer);
  };
  return {
    on: async () => void (await request("PUT", true)),
    off: async () => void (await request("PUT", false)),
    state: async () => ((await (await request("GET")).json()) === true ? "on" : "off"),
  };
}
