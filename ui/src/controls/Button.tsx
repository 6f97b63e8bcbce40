import type { ComponentProps } from "react";
import css from "./controls.module.css";

type Variant = "plain" | "ghost" | "primary";

interface ButtonProps extends ComponentProps<"button"> {
  readonly variant?: Variant;
  /** Square, for a single icon; give it an aria-label. */
  readonly icon?: boolean;
}

const VARIANTS: Readonly<Record<Variant, string>> = {
  plain: "",
  ghost: css.ghost,
  primary: css.primary,
};

export function Button({ variant = "plain", icon = false, className = "", ...rest }: ButtonProps) {
  const classes = `${css.button} ${VARIANTS[variant]} ${icon ? css.icon : ""} ${className}`;
  return <button type="button" {...rest} className={classes} />;
}
