import { Popover } from "radix-ui";
import { useRef, type ReactNode, type RefObject } from "react";
import css from "./controls.module.css";

interface PopoverPanelProps {
  readonly id: string;
  readonly label: string;
  readonly className?: string;
  readonly align: "start" | "end";
  readonly button: RefObject<HTMLButtonElement | null>;
  readonly close: () => void;
  readonly children: ReactNode;
}

/** The open panel of a `Popover`. */
export function PopoverPanel(properties: PopoverPanelProps) {
  const { id, label, className = "", align, button, close, children } = properties;
  const hasInteractedOutside = useRef(false);
  return (
    <Popover.Root open onOpenChange={close}>
      <Popover.Anchor virtualRef={button as RefObject<HTMLButtonElement>} />
      <Popover.Content
        id={id}
        className={`${css.float} ${className}`}
        align={align}
        sideOffset={4}
        collisionPadding={8}
        aria-label={label}
        onInteractOutside={(event) => {
          // The button's click closes the panel; closing it here would make that click reopen it.
          if (button.current?.contains(event.target as Node)) {
            event.preventDefault();
          } else {
            hasInteractedOutside.current = true;
          }
        }}
        onCloseAutoFocus={(event) => {
          event.preventDefault();
          // Radix calls this in a timer. On a busy page, a key can move the focus before it runs.
          if (!hasInteractedOutside.current && document.activeElement === document.body) {
            button.current?.focus();
          }
        }}
      >
        {children}
      </Popover.Content>
    </Popover.Root>
  );
}
