import css from "./traces.module.css";

/** Where the first rows will be, while there is nothing older to show. */
export function SkeletonRows({ count = 12 }: { readonly count?: number }) {
  return (
    <div className={css.skeleton} aria-hidden="true">
      {Array.from({ length: count }, (_, index) => (
        <i key={index} />
      ))}
    </div>
  );
}
