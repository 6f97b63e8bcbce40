import { useNavigate } from "@tanstack/react-router";
import { Select } from "../controls/fields";
import { filterName, filtersOf, useServiceGroups } from "../app/useServiceGroups";
import css from "./environment.module.css";

/** Lists the teams and namespaces. Renders nothing if each of them has all services. */
export default function FilterSelect({ chosen }: { readonly chosen: string }) {
  const navigate = useNavigate();
  const groups = useServiceGroups().data;
  const narrower = groups
    ? [...filtersOf(groups)].filter(([, services]) => services.length < groups.services.length)
    : [];
  const filters = [...new Set(["", ...narrower.map(([filter]) => filter), chosen])];
  const choose = (filter: string) => {
    const { namespace: ns, team } = Object.fromEntries(new URLSearchParams(filter));
    void navigate({ to: ".", search: (before: object) => ({ ...before, ns, team }) });
  };
  return filters.length === 1 ? null : (
    <Select
      className={`${css.select} ${css.filter}`}
      aria-label="Namespace or team"
      title="Namespace or team"
      data-chosen={chosen !== "" || undefined}
      options={filters.map((one) => [one, filterName(one)] as const)}
      value={chosen}
      change={choose}
    />
  );
}
