import { grantsWith, type Identity, type Right } from "./identity";

const nameOf = (service: string) => service.slice(service.lastIndexOf("/") + 1);

function matches(pattern: string, text: string): boolean {
  const literals = pattern.split("*").map((one) => one.replace(/[\\^$.+?()[\]{}|]/g, "\\$&"));
  return new RegExp(`^${literals.join(".*")}$`, "s").test(text);
}

/**
 * Forms and buttons need the owners before any request, also of a name that is being typed, so the
 * patterns are matched here. The server decides, with `ServiceScope`. Only it knows the namespace of
 * a plain name, so this errs towards a match: `shop/*` may select `api`, but not `billing/api`.
 */
function maySelect(pattern: string, service: string): boolean {
  return (
    matches(pattern, service) ||
    (pattern.includes("/") !== service.includes("/") && matches(nameOf(pattern), nameOf(service)))
  );
}

/**
 * The user's teams that give a permission for a service, sorted. The empty owner is the whole
 * tenant, which alone has the empty service: it stands for all services.
 */
export function ownersOf(
  identity: Identity | undefined,
  right: Right,
  tenant: string,
  service: string,
): string[] {
  return grantsWith(identity, right, tenant)
    .flatMap(({ teams, services }) =>
      teams.length === 0
        ? [""]
        : service && services.some((one) => maySelect(one, service))
          ? teams
          : [],
    )
    .sort();
}
