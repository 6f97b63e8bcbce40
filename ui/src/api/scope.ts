import type { StreamingRpc, UnaryRpc } from "./http";
import { grantsWith, type Identity, type Right } from "./identity";

/* What a member of teams may see and change. The server enforces it; this only decides what to offer. */

export type Rpc = UnaryRpc | StreamingRpc;

/** Whether the user has a permission only for the services of some teams. */
export function isScoped(identity: Identity | undefined, right: Right, tenant: string): boolean {
  const grants = grantsWith(identity, right, tenant);
  return grants.length > 0 && grants.every(({ teams }) => teams.length > 0);
}

export function isDenied(
  identity: Identity | undefined,
  rpc: Rpc,
  right: Right,
  tenant: string,
): boolean {
  return isScoped(identity, right, tenant) && identity?.rpcsDeniedToTeams.includes(rpc) === true;
}

/** The owners whose documents a permission covers, sorted. The empty owner is no team. */
export function ownersWith(identity: Identity | undefined, right: Right, tenant: string): string[] {
  const owners = grantsWith(identity, right, tenant).flatMap(({ teams }) =>
    teams.length > 0 ? teams : [""],
  );
  return [...new Set(owners)].sort();
}

export function mayChange(
  identity: Identity | undefined,
  owner: string,
  right: Right,
  tenant: string,
): boolean {
  return (
    !identity?.requiresAuthentication ||
    ownersWith(identity, "administer", tenant).includes("") ||
    ownersWith(identity, right, tenant).includes(owner)
  );
}

let chosenOwner: string | undefined;

/** Lasts until the page is reloaded. */
export function chooseOwner(owner: string): void {
  chosenOwner = owner;
}

/** The team that gets the user's new documents; empty for none. */
export function newOwner(identity: Identity | undefined, tenant: string): string {
  const owners = ownersWith(identity, "write", tenant);
  return owners.find((owner) => owner === chosenOwner) ?? owners[0] ?? "";
}
