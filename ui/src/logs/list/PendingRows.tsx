import css from "./list.module.css";

const ROWS = 60;

/** Stands where records will be, while the first ones are on their way. */
export function PendingRows() {
  return (
    <div className={css.pendingRows} aria-hidden="true">
      {Array.from({ length: ROWS }, (_, index) => (
        <div key={index} className={css.pending} />
      ))}
    </div>
  );
}
