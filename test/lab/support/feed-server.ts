import { once } from "node:events";
import { createServer, type Server } from "node:http";
import type { AddressInfo } from "node:net";

/** Serves one RSS feed from the workstation, for a feed reader in the lab. */
export class FeedServer {
  private readonly titles: string[] = [];
  private readonly server: Server = createServer(({ url }, response) => {
    if (url !== "/feed.xml") return void response.writeHead(404).end();
    response.writeHead(200, { "Content-Type": "application/rss+xml" }).end(this.render());
  });

  private constructor(private readonly title: string) {}

  /** @param address the workstation's address in the lab's network */
  static async start(address: string, title: string): Promise<FeedServer> {
    const feed = new FeedServer(title);
    await once(feed.server.listen(0, address), "listening");
    return feed;
  }

  get url(): string {
    return `${this.origin}/feed.xml`;
  }

  /**
   * Adds entries, each newer than those before it. @param titles without XML's special characters
   */
  publish(...titles: readonly string[]): void {
    this.titles.push(...titles);
  }

  stop(): void {
    this.server.close().closeAllConnections();
  }

  private get origin(): string {
    const { address, port } = this.server.address() as AddressInfo;
    return `http://${address}:${port}`;
  }

  private render(): string {
    const items = this.titles.map(
      (title, index) =>
        `<item><title>${title}</title><link>${this.origin}/${index}</link><description>About ${title}</description>` +
        `<pubDate>${new Date(Date.UTC(2026, 0, 1 + index)).toUTCString()}</pubDate></item>`,
    );
    const channel = `<title>${this.title}</title><link>${this.origin}/</link>${items.join("")}`;
    return `<?xml version="1.0" encoding="UTF-8"?><rss version="2.0"><channel>${channel}</channel></rss>`;
  }
}
