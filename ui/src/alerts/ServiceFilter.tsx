import { useServiceAccess } from "../app/useOwner";
import { Select } from "../controls/fields";

interface ServiceFilterProps {
  /** In any order, and with repetitions. */
  readonly services: readonly string[];
  readonly chosen: string | undefined;
  readonly choose: (service: string | undefined) => void;
}

/** Narrows a list to one service. */
export function ServiceFilter({ services, chosen, choose }: ServiceFilterProps) {
  const names = [...new Set([...services, ...(chosen ? [chosen] : [])])].sort();
  const { isHidden } = useServiceAccess();
  return (
    <Select
      aria-label="Service"
      options={[
        ["", "All services"],
        ...names.map((one) => [one, isHidden(one) ? `${one} (outside your scope)` : one] as const),
      ]}
      value={chosen ?? ""}
      change={(name) => choose(name || undefined)}
    />
  );
}
