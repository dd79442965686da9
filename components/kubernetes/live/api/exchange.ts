import { request as httpRequest } from "node:http";
import { request as httpsRequest, type RequestOptions } from "node:https";
import { text } from "node:stream/consumers";

export interface Answer {
  readonly status: number;
  readonly body: string;
}

/**
 * One HTTP request and its complete response.
 * @param url "https://192.0.2.1:6443/readyz"; "http:" too
 * @param milliseconds timeout for the entire response: if packets are dropped, a connection would
 * otherwise hang for minutes
 * @throws Error if the request failed or was not answered in time
 */
export function exchange(
  url: string,
  options: RequestOptions,
  milliseconds: number,
  body?: string,
): Promise<Answer> {
  const request = url.startsWith("https:") ? httpsRequest : httpRequest;
  return new Promise((resolve, reject) => {
    const sent = request(url, options, (response) => {
      const { statusCode: status = 0 } = response;
      text(response).then((body) => resolve({ status, body }), reject);
    });
    const late = () => sent.destroy(new Error(`no answer within ${milliseconds / 1000} s`));
    const timer = setTimeout(late, milliseconds);
    sent.on("close", () => clearTimeout(timer));
    sent.on("error", reject);
    sent.end(body);
  });
}
