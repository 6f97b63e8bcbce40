import { useNavigate } from "@tanstack/react-router";
import { Select } from "../controls/fields";
import { useServiceFigures } from "../services/useServiceFigures";
import css from "./environment.module.css";

/** Lists the environments that have spans in the time range. Renders nothing if there are none. */
export default function EnvironmentSelect({ chosen }: { readonly chosen: string }) {
  const navigate = useNavigate();
  const known = useServiceFigures().data?.environments ?? [];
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
