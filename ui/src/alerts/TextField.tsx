import { Input } from "../controls/fields";

interface TextFieldProps {
  readonly label: string;
  readonly value: string;
  readonly change: (text: string) => void;
  readonly example?: string;
  readonly type?: "text" | "password" | "time";
  readonly isWide?: boolean;
  readonly isWrong?: boolean;
}

/** A labelled field of the receiver form, with browser autofill disabled. */
export function TextField({
  label,
  value,
  change,
  example,
  type = "text",
  isWide,
  isWrong,
}: TextFieldProps) {
  return (
    <label data-wide={isWide}>
      {label}
      <Input
        type={type}
        value={value}
        change={change}
        placeholder={example}
        aria-invalid={isWrong}
        autoComplete={type === "password" ? "new-password" : "off"}
        spellCheck={false}
      />
    </label>
  );
}
