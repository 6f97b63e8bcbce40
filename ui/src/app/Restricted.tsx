import { hashKey, QueryClient, QueryClientProvider, useQueryClient } from "@tanstack/react-query";
import { useMemo, useState } from "react";
import { EnvironmentClient } from "../api/environment";
import { SessionClient, useSession } from "./session";

interface RestrictedProps {
  /** Neither this nor the filter may change while the component is mounted. */
  readonly environment: string;
  /** See `HttpClient.filter`. */
  readonly filter: string;
  readonly children: React.ReactNode;
}

/** Restricts the requests of its children to an environment and a filter, and caches their results separately. */
export default function Restricted({ environment, filter, children }: RestrictedProps) {
  const { tenant, principal } = useSession().http;
  const outer = useQueryClient();
  const [queries] = useState(() => partition(outer, environment, filter));
  const http = useMemo(
    () => new EnvironmentClient(tenant, environment, principal, false, filter),
    [tenant, environment, principal, filter],
  );
  return (
    <QueryClientProvider client={queries}>
      <SessionClient http={http}>{children}</SessionClient>
    </QueryClientProvider>
  );
}

/** Lifts the filter by namespace or team, for a part of a page that shows the neighbours of its services. */
export function Unfiltered({ children }: Pick<RestrictedProps, "children">) {
  const { environment, filter } = useSession().http;
  return filter === "" ? (
    children
  ) : (
    <Restricted environment={environment} filter="">
      {children}
    </Restricted>
  );
}

/**
 * A client whose keys are hashed together with the restriction, so that no query key needs to name it. The cache is
 * shared, so invalidation reaches the results of all restrictions.
 */
function partition(outer: QueryClient, environment: string, filter: string): QueryClient {
  const defaults = outer.getDefaultOptions();
  return new QueryClient({
    queryCache: outer.getQueryCache(),
    mutationCache: outer.getMutationCache(),
    defaultOptions: {
      ...defaults,
      queries: {
        ...defaults.queries,
        queryKeyHashFn: (key) =>
          hashKey(environment || filter ? [{ environment, filter }, key] : key),
      },
    },
  });
}
