/** Finds what describes the changes of a resource. */
import type { Describer, Describers, Description } from "../../provider/description";
import type { Properties } from "../../provider/kind";
import { type AnyKind, loadKinds } from "../../provider/kinds/registry";
import { typesIn } from "../../provider/urn";
import { layers } from "../layers";
import type { DatacentreOutputs, Opening } from "../outputs";
import { pluginDescriber } from "../common/plugin-descriptions";
import { describePublication } from "../addons/web/describe-access";

/** By the type of the component. */
const ofLayers = new Map(layers.flatMap(({ describers = {} }) => Object.entries(describers)));

/** The site itself has its outputs in place of inputs. */
const datacentre: Describer<DatacentreOutputs> = {
  describe: ({ inputs, live }) =>
    Object.entries(inputs.exposure ?? {})
      .filter(([address]) => live?.exposure?.[address] === undefined)
      .map(([address, opening]) => describeOpening(address, opening)),
};

function describeOpening(address: string, { purpose, login }: Opening): Description {
  const release = /^releases\.(.*)/.exec(purpose)?.[1];
  const subject = release === undefined ? undefined : { release };
  if (address.startsWith("https://")) return { ...describePublication(address, login), subject };
  const object = `${address} to the internet${subject ? "" : `, for ${purpose}`}`;
  return { subject, verb: "open", object, effect: "exposes" };
}

export function describersOf(kinds: ReadonlyMap<string, AnyKind>): Describers {
  return (urn) => {
    const [type = "", parent = ""] = typesIn(urn).reverse();
    const own = type === "croft:index:Datacentre" ? datacentre : ofLayers.get(parent)?.[type];
    return (own as Describer<Properties> | undefined) ?? kinds.get(type) ?? pluginDescriber(type);
  };
}

export const loadDescribers = async (): Promise<Describers> => describersOf(await loadKinds());
