import { useOpenIncidents } from "../services/useOpenIncidents";
import css from "../alerts/alerts.module.css";

/** A badge with the number of ongoing incidents that are not silenced, hidden at zero. */
export default function FiringCount() {
  const { incidents: open = [], total = 0 } = useOpenIncidents().data ?? {};
  const count = open.filter((one) => one.silence === "" && one.state === "ongoing").length;
  const text = count > 99 || total > open.length ? `${Math.min(count, 99)}+` : count;
  return count === 0 ? null : (
    <span className={css.count} aria-label={`${text} open`}>
      {text}
    </span>
  );
}
