import { useQueries } from "@tanstack/react-query";
import { useState } from "react";
import { useIdentity, type Right } from "../api/identity";
import { ownersOf } from "../api/owners";
import { isScoped, newOwner, ownersWith } from "../api/scope";
import { BACKGROUND } from "./queries";
import { usePermissionError } from "./rights";
import { useSession } from "./session";

export function useServiceAccess() {
  const { tenant } = useSession().http;
  const identity = useIdentity();
  const owners = (right: Right, service: string) => ownersOf(identity, right, tenant, service);
  return {
    isHidden: (service: string) =>
      isScoped(identity, "read", tenant) && owners("read", service).length === 0,
    /** The `owner` for a `GuardedButton` that changes these services; undefined if the user may. */
    missingOwner: (services: readonly string[]) => {
      const denied = services.find((one) => owners("write", one).length === 0);
      return denied === undefined ? undefined : (owners("read", denied)[0] ?? "");
    },
  };
}

interface Subject {
  /** The services that the document needs. */
  readonly services?: readonly string[];
  /** The owner of the saved document. */
  readonly stored?: string | undefined;
  /** Identifies the query that `hasData` runs; empty if there is none yet. */
  readonly key?: string;
  readonly hasData?: (team: string, signal: AbortSignal) => Promise<boolean>;
}

/**
 * The team that will own the document of a form.
 *
 * A rule or SLO reads only its owner's services, so it never fires for the wrong one. Until the
 * user chooses, the owner is therefore a team that has the services, and preferably data. For a
 * member of equities and rates, `calls{service_name="pricing"}` goes to the team of pricing.
 * `sum(queue_depth)` names no service, so it runs for both teams, and goes to the one with a result.
 */
export function useOwner(right: Right, { services = [], stored, key = "", hasData }: Subject) {
  const { tenant } = useSession().http;
  const identity = useIdentity();
  const [chosen, choose] = useState(stored);
  const all = ownersWith(identity, right, tenant);
  const lacking = (team: string) =>
    services.find((one) => one && !ownersOf(identity, right, tenant, one).includes(team));
  const fitting = all.filter((team) => !lacking(team));
  const probes = useQueries({
    queries: (hasData && key && fitting.length > 1 && !all.includes("") ? fitting : []).map(
      (team) => ({
        queryKey: ["team has data", tenant, team, key],
        queryFn: ({ signal }: { signal: AbortSignal }) => hasData?.(team, signal),
        meta: BACKGROUND,
        retry: false,
      }),
    ),
  });
  const withData = fitting.filter((_, index) => probes[index]?.data);
  const best = [withData, fitting, all].find((teams) => teams.length > 0) ?? [""];
  const team = chosen ?? best.find((one) => one === newOwner(identity, tenant)) ?? best[0];
  const isOwn = all.includes(team);
  const missing = isOwn && lacking(team);
  return {
    team,
    options: isOwn ? all : [team],
    choose,
    /** To spread into the document. Empty if there is no team to choose. */
    member: team || all.length > 1 ? { team } : {},
    /** Why the document cannot be saved. */
    error:
      usePermissionError(right, team) ??
      (missing ? `Team ${team} does not have the service ${missing}.` : undefined),
    otherData: isOwn && !withData.includes(team) ? withData.join(", ") : "",
    isLoading: probes.some((one) => one.isPending),
  };
}
