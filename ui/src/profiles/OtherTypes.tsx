import { useQueries } from "@tanstack/react-query";
import { Fragment } from "react";
import type { Profile } from "../api/profiles";
import { BACKGROUND } from "../app/queries";
import { useSession } from "../app/session";
import { plainText } from "../controls/plainText";
import latency from "../latency/latency.module.css";
import { hasIncrease } from "./figures";
import { profileQuery, useProfiledServices, useProfilesUrl } from "./useProfile";

const TYPES_MAX = 4;

/**
 * The service's other types in which a function increased. A service that waits for a lock is slow
 * with unchanged CPU time, and "no change" alone would end the search there.
 */
export function OtherTypes({ profile }: { readonly profile: Profile }) {
  const session = useSession();
  const { change } = useProfilesUrl();
  const { selection, baseline } = profile.request;
  const { types = [] } =
    useProfiledServices().data?.find((one) => one.service === selection?.service) ?? {};
  // Counts of objects or waits repeat what their bytes and times show.
  const others = types
    .filter(
      ({ name, unit, aggregation }) =>
        name !== profile.type.name && unit !== "count" && aggregation === "sum",
    )
    .map(({ name }) => name);
  const results = useQueries({
    queries: others.slice(0, TYPES_MAX).map((type) => ({
      ...profileQuery(session, {
        selection: { ...selection, type },
        baseline: { ...baseline, type },
        nodeLimit: 1,
        functionLimit: 1,
      }),
      // Live mode would otherwise repeat these queries every 5 s, and their lines would flicker.
      enabled: !session.live,
      meta: BACKGROUND,
    })),
  });
  const link = (type: string) => (
    <button
      type="button"
      className={latency.link}
      onClick={() => change({ type, zoom: undefined, fn: undefined })}
    >
      {plainText(type)}
    </button>
  );
  const unchecked = others.filter((_, index) => results[index]?.isError ?? true);
  return (
    <>
      {results.map(
        ({ data }) =>
          data &&
          hasIncrease(data) && (
            <p key={data.type.name} className="text2">
              In {link(data.type.name)}: {plainText(data.summary)}
            </p>
          ),
      )}
      {unchecked.length > 0 && !session.live && (
        <p className="text2">
          Not checked:
          {unchecked.map((type) => (
            <Fragment key={type}> {link(type)}</Fragment>
          ))}
        </p>
      )}
    </>
  );
}
