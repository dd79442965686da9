import type { Session } from "#provider/kind";
import { shellScripts } from "#provider/shell-file";
import { bracketed } from "#provider/text";
import { departureFault } from "../../live/etcd/etcd";
import { joinFile, joinFiles, joinLines, withToken } from "../../live/membership/joining";
import { etcdMembers } from "../../live/membership/leaving";
import { readyControlPlane } from "../../live/membership/members";
import { nodeConstants } from "../../live/shell";
import type { ControlPlaneInputs } from "./resource";

const script = shellScripts(__dirname, "kind.sh", {
  ...nodeConstants,
  JOIN_FILE: joinFile,
  JOIN_FILES: joinFiles,
});
const READ_FATAL_ERROR = script("read_fatal_error");
const forget = { text: script("forget_member") };
const rejoin = { text: script("rejoin_etcd") };
const promote = { text: script("promote_learner") };

/**
 * Replaces the etcd member of this control plane if etcd exited because of its data and the others have a quorum
 * without it: they have every write that it ever acknowledged, and waiting would not repair it. Promotes a learner that
 * such a run has left behind. Otherwise does nothing.
 */
export async function rejoinEtcd(session: Session, inputs: ControlPlaneInputs): Promise<void> {
  const { access, node, address, peers } = inputs;
  const through = await readyControlPlane(session, peers, 0).catch(() => undefined);
  if (through === undefined) return;
  const members = await etcdMembers(session, through);
  const learner = members.find((member) => member.name === node && member.learner);
  if (learner !== undefined) await session.run(through, { ...promote, vars: { id: learner.id } });
  const fatalError = (await session.probe(access, { text: READ_FATAL_ERROR })).facts[
    "fatal_error"
  ]?.trim();
  if (!fatalError || departureFault(members, node) !== undefined) return;
  session.progress(`replacing the etcd member, which failed with: ${fatalError}`);
  const vars = { host: bracketed(address) };
  await withToken(session, through, { ...forget, vars }, (token) =>
    session.run(access, rejoin, { timeoutSeconds: 300, stdin: joinLines(inputs, token, inputs) }),
  );
}
