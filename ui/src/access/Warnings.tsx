import { TriangleAlert } from "lucide-react";
import controls from "../controls/controls.module.css";
import { plainText } from "../controls/plainText";
import css from "./access.module.css";

/** Above every page: what others can reach without a credential, or read on its way. One line until it is opened. */
export default function Warnings({ warnings }: { readonly warnings: readonly string[] }) {
  const [first, ...others] = warnings.map(plainText);
  return (
    <section className={controls.strip} aria-label="Security warnings">
      <TriangleAlert size={14} aria-hidden="true" />
      {others.length === 0 ? (
        first
      ) : (
        <details className={css.warnings}>
          <summary>
            {first} ({others.length} more)
          </summary>
          {others.map((one) => (
            <p key={one}>{one}</p>
          ))}
        </details>
      )}
    </section>
  );
}
