import { MoveRight } from "lucide-react";
import { DEPENDENCY_TYPES } from "./dependencyTypes";
import { CONDENSED, GRID, type MapVariant } from "./mapVariant";
import css from "./map.module.css";

/** Explains the service map's numbers, colours and icons. */
export function MapLegend({ variant }: { readonly variant: MapVariant }) {
  return (
    <ul className={css.key} aria-label="Legend">
      <li>Numbers: rate, errors and p99 of the time range; now if abnormal</li>
      <li>
        <MoveRight size={14} aria-hidden="true" /> Calls, thicker at higher rates
      </li>
      <li>
        <i data-mark="failing" /> Failing, or has an incident
      </li>
      <li>
        <i data-mark="slow" /> Slow or silent
      </li>
      <li>
        <i data-mark="unknown" /> Unknown or idle
      </li>
      {DEPENDENCY_TYPES.map(({ name, icon: Icon }) => (
        <li key={name}>
          <Icon size={12} aria-hidden="true" /> {name}
        </li>
      ))}
      {variant === CONDENSED && (
        <li>Point at a card to see all its calls. Click to expand it, or to see its neighbours</li>
      )}
      {variant === GRID && <li>Callers come first. Point at a node to see its calls</li>}
    </ul>
  );
}
