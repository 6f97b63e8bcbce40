import { keepPreviousData, useQuery } from "@tanstack/react-query";
import { useNavigate, useParams } from "@tanstack/react-router";
import { Select } from "../controls/fields";
import { listEnvironments } from "../api/red";
import { sharing } from "../api/sharing";
import { useSession } from "../app/session";
import { MINUTE, unixNanos } from "../time/units";
import css from "./environment.module.css";

/** The server reads a range of whole steps from its rollups alone. */
const STEP = BigInt(5 * MINUTE);

function useEnvironments() {
  const { http, range, listKey } = useSession();
  const { service } = useParams({ strict: false });
  const [start, end] = [range.start, range.end + STEP - 1n].map((time) =>
    unixNanos(time - (time % STEP)),
  );
  return useQuery({
    queryKey: ["environments", service, ...listKey],
    queryFn: ({ signal }) => listEnvironments(sharing(http), { start, end }, service, signal),
    placeholderData: keepPreviousData,
  });
}

/** Lists the environments that have spans in the time range, on a service's page only its own. Renders nothing if there are none. */
export default function EnvironmentSelect({ chosen }: { readonly chosen: string }) {
  const navigate = useNavigate();
  const known = useEnvironments().data ?? [];
  const names = [...new Set([...known, chosen])].filter((name) => name !== "");
  const choose = (env: string) =>
    void navigate({ to: ".", search: (before: object) => ({ ...before, env: env || undefined }) });
  return names.length === 0 ? null : (
    <Select
      className={css.select}
      aria-label="Environment"
      title="Environment"
      data-chosen={chosen !== "" || undefined}
      options={[["", "All environments"], ...names]}
      value={chosen}
      change={choose}
    />
  );
}
