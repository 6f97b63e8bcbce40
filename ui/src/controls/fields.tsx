import type { ComponentProps } from "react";
import { plainText } from "./plainText";
import css from "./controls.module.css";

type Value = string | number | boolean | undefined;

/** A value with its name and tooltip, or a string that is its own name. */
type Option<T> = readonly [value: T, name: string, title?: string] | (T & string);

interface ChoiceProps<T> {
  readonly options: readonly Option<NoInfer<T>>[];
  readonly value: T;
  readonly change: (value: NoInfer<T>) => void;
}

function named<T>(option: Option<T>): readonly [T, string, string?] {
  return typeof option === "string" ? [option, option] : option;
}

interface InputProps extends ComponentProps<"input"> {
  /** Receives the new text. Use `onChange` instead to get the event. */
  readonly change?: (text: string) => void;
}

export function Input({ change, className = "", ...rest }: InputProps) {
  return (
    <input
      className={`${css.input} ${className}`}
      onChange={(event) => change?.(event.target.value)}
      {...rest}
    />
  );
}

type SelectProps<T> = ChoiceProps<T> & Omit<ComponentProps<"select">, "value" | "onChange">;

/** A drop-down list whose values keep their type. */
export function Select<T extends Value>(props: SelectProps<T>) {
  const { options, value, change, className = "", ...rest } = props;
  const all = options.map(named<T>);
  return (
    <select
      {...rest}
      className={`${css.input} ${className}`}
      value={String(value ?? "")}
      onChange={(event) => change(all[event.target.selectedIndex][0])}
    >
      {all.map(([one, name, title]) => (
        <option key={String(one)} value={String(one ?? "")} title={title}>
          {plainText(name)}
        </option>
      ))}
    </select>
  );
}

type SegmentsProps<T> = ChoiceProps<T> & { readonly label: string };

/** A row of buttons, of which one is pressed. */
export function Segments<T extends Value>({ label, options, value, change }: SegmentsProps<T>) {
  return (
    <div className={css.segments} role="group" aria-label={label}>
      {options.map(named<T>).map(([one, name, title]) => (
        <button
          key={String(one)}
          type="button"
          aria-pressed={one === value}
          title={title}
          onClick={() => change(one)}
        >
          {name}
        </button>
      ))}
    </div>
  );
}
