import { useOpenIncidents } from "../services/useOpenIncidents";
import css from "../alerts/alerts.module.css";

/** A badge with the number of ongoing incidents that are not silenced, hidden at zero. */
export default function FiringCount() {
  const open = useOpenIncidents().data?.incidents ?? [];
  const count = open.filter((one) => one.silence === "" && one.state === "ongoing").length;
  return count === 0 ? null : (
    <span className={css.count} aria-label={`${count} open`}>
      {count > 99 ? "99+" : count}
    </span>
  );
}
