import { writeFileSync } from "node:fs";
import { layers } from "../../components/layers";
import { examine, siteWithoutHostKeys } from "../../inventory/read";
import { command } from "../../inventory/suggest";
import { parseStackLine, UsageError } from "../command-line";
import type { Command } from "../run";
import { ownTextsOf } from "../stack-site";
import { type Card, type Picture, planPicture } from "./plan";

const usage = `${command("picture", "[--stack STACK] [--to FILE]")}

Draws a diagram of the stack's site as SVG. It reads only the inventory, and contacts no host.

  --to FILE  the file to write; STACK.svg by default`;

interface PictureArgs {
  readonly stack: string;
  /** The file to write. */
  readonly to: string;
}

function parsePicture(line: readonly string[]): PictureArgs {
  const { stack, values, positionals } = parseStackLine(line, { to: { type: "string" } });
  const [extra] = positionals;
  if (extra !== undefined) throw new UsageError(`${extra} is unknown; name the file with --to`);
  return { stack, to: values.to ?? `${stack}.svg` };
}

export const pictureCommand: Command<PictureArgs> = {
  usage,
  unattended: true,
  parse: parsePicture,
  async work({ stack, to }, { project, say }) {
    writeFileSync(
      to,
      renderPicture(
        planPicture(siteWithoutHostKeys(examine(layers, ownTextsOf(stack, { project })))),
      ),
    );
    say(to);
    return true;
  },
};

/** Sizes in pixels. */
const [width, line, gap, columns] = [230, 18, 16, 4];

interface Box {
  readonly x: number;
  readonly y: number;
  readonly w: number;
  readonly h: number;
}

/** An SVG whose height follows from its content. */
export function renderPicture({ title, places, mesh, peers }: Picture): string {
  const full = columns * (width + gap) + gap;
  const parts: string[] = [];
  let y = 48;
  for (const { title, cards } of places) {
    const top = y;
    const inside: string[] = [];
    y += 32;
    for (let first = 0; first < cards.length; first += columns) {
      const row = cards.slice(first, first + columns);
      const h = Math.max(...row.map(heightOf));
      inside.push(
        ...row.map((card, n) => renderCard(card, { x: gap + n * (width + gap), y, w: width, h })),
      );
      y += h + gap;
    }
    parts.push(
      rect({ x: 4, y: top, w: full - 8, h: y - top }, "place"),
      text(gap, top + 21, title, "title"),
      ...inside,
    );
    y += gap;
  }
  const members = peers.length === 0 ? "" : `, and ${peers.join(", ")}`;
  parts.push(
    rect({ x: 4, y, w: full - 8, h: 32 }, "mesh"),
    text(gap, y + 21, `Mesh between all hosts${members}: ${mesh}`),
  );
  const height = y + 36;
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${full} ${height}" width="${full}" height="${height}">`,
    `<title>The site ${escaped(title)}</title>`,
    `<style>${style}</style>`,
    rect({ x: 0, y: 0, w: full, h: height }, "page"),
    text(gap, 32, title, "site"),
    ...parts,
    "</svg>",
    "",
  ].join("\n");
}

const style = [
  "text{font:13px sans-serif;fill:#222}",
  ".site{font-size:20px;font-weight:bold}.title,.name{font-weight:bold}",
  ".page{fill:#fff}.place{fill:#f3f4f6;stroke:#9ca3af}.mesh{fill:#dbeafe;stroke:#3b82f6}",
  ".host{fill:#fff;stroke:#4b5563}.offline{fill:#e5e7eb;stroke-dasharray:4}.open{fill:#b91c1c}",
].join("");

function heightOf({ lines, open }: Card): number {
  return (lines.length + (open === undefined ? 1 : 2)) * line + 14;
}

function renderCard({ name, offline, lines, open }: Card, box: Box): string {
  const at = (n: number) => box.y + 20 + n * line;
  const facing = open === undefined ? [] : [`open to everybody: ${open.join(", ")}`];
  return [
    rect(box, offline ? "host offline" : "host"),
    text(box.x + 10, at(0), offline ? `${name} (offline)` : name, "name"),
    ...lines.map((content, n) => text(box.x + 10, at(n + 1), content)),
    ...facing.map((content) => text(box.x + 10, at(lines.length + 1), content, "open")),
  ].join("\n");
}

function rect({ x, y, w, h }: Box, name: string): string {
  return `<rect class="${name}" x="${x}" y="${y}" width="${w}" height="${h}" rx="6"/>`;
}

function text(x: number, y: number, content: string, name?: string): string {
  const kind = name === undefined ? "" : ` class="${name}"`;
  return `<text${kind} x="${x}" y="${y}">${escaped(content)}</text>`;
}

function escaped(content: string): string {
  return content.replaceAll("&", "&amp;").replaceAll("<", "&lt;");
}
