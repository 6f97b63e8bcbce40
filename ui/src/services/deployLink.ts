import { linkOptions } from "@tanstack/react-router";
import type { SharedSearch } from "../app/search";
import { formatIso } from "../time/format";
import type { UnixNanos } from "../time/units";

interface Version {
  readonly service: string;
  readonly version: string;
  /** The approximate time of the deploy. Without it, the latest deploy of the version is meant. */
  readonly time?: UnixNanos | undefined;
  readonly isRollout?: boolean;
}

/** The link that compares a version with its predecessor. A rollout links to its service. */
export function deployLink({ service, version, time, isRollout }: Version, shared: SharedSearch) {
  return linkOptions({
    to: "/services/$service",
    params: { service },
    search: isRollout ? shared : { ...shared, version, at: time ? formatIso(time) : undefined },
    title: isRollout
      ? "A Kubernetes rollout without a new version"
      : "Compare with the previous version",
  });
}
