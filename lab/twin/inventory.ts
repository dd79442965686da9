import { declaredInventory } from "../../inventory/include/files";
import { isMapping } from "../../inventory/is-mapping";
import { inventoryData } from "../../inventory/parse";
import type { HostFacts } from "./plan";

/**
 * A stack's inventory and its includes as one text.
 * @param file another one than the stack's own, relative to the project
 */
export function flatInventory(project: string, stack: string, file?: string): string {
  const inventory = declaredInventory(project, stack, file);
  return isMapping(inventory) ? JSON.stringify({ ...inventory, include: undefined }) : "";
}

interface Shape {
  readonly hosts?: Record<string, HostShape | null>;
  readonly kubernetes?: { readonly address?: unknown } | null;
}
interface HostShape {
  readonly address?: unknown;
  readonly state?: unknown;
  readonly disks?: unknown;
}

/**
 * The hosts of an inventory that are not declared offline. The text cannot be validated yet, since
 * it may lack what only the twin adds (host keys). The engine reports all faults a moment later,
 * with line and column.
 * @param text the inventory, YAML
 */
export function hostFacts(text: string): HostFacts[] {
  const parsed = inventoryData(text) as Shape | null;
  return Object.entries(parsed?.hosts ?? {})
    .map(([name, own]) => ({ name, own: own ?? {} }))
    .filter(({ own }) => own.state !== "offline")
    .map(({ name, own }) => ({
      name,
      ...(isText(own.address) ? { address: own.address } : {}),
      disks: Array.isArray(own.disks) ? own.disks.filter(isText) : [],
    }));
}

/** The virtual IP, if the inventory has one. @param text the inventory, YAML */
export function virtualIpIn(text: string): string | undefined {
  const address = (inventoryData(text) as Shape | null)?.kubernetes?.address;
  return isText(address) ? address : undefined;
}

function isText(value: unknown): value is string {
  return typeof value === "string";
}
