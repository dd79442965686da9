import type { HostAccess } from "#provider/access";
import type { Reader } from "#provider/kind";
import { shellScripts } from "#provider/shell-file";
import { rows } from "#provider/text";
import { buildConstants } from "./places";

const READ_TAGS = shellScripts(__dirname, "builder.sh", buildConstants)("read_tags");

/** The builds that a builder has, the newest first. @param name "RELEASE/CONTAINER" */
export async function tagsOn(reader: Reader, access: HostAccess, name: string): Promise<string[]> {
  const { code, stdout, stderr } = await reader.probe(access, { text: READ_TAGS, vars: { name } });
  if (code !== 0) throw new Error(`listing the builds on ${access.host}: ${stderr.trim()}`);
  return rows(stdout);
}
