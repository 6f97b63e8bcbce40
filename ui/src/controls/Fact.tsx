import controls from "./controls.module.css";

interface FactProps {
  readonly name: string;
  readonly value: string | undefined;
  readonly note?: string;
  readonly tone?: "ok" | "warn";
}

/** A name above its value, in a list of facts. */
export function Fact({ name, value, note, tone }: FactProps) {
  return (
    <div>
      <dt>{name}</dt>
      <dd>
        {tone && (
          <i className={`${controls.dot} ${tone === "ok" ? controls.dotOk : controls.dotWarn}`} />
        )}
        {value ?? "…"} {note && <small>{note}</small>}
      </dd>
    </div>
  );
}
