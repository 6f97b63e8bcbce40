import css from "./incidents.module.css";

/** The legend for the baseline band and the incident's start line. */
export function BaselineLegend({ began = false }: { readonly began?: boolean }) {
  return (
    <small className={css.legend}>
      <i /> baseline
      {began && (
        <>
          <i data-began="" /> incident start
        </>
      )}
    </small>
  );
}
