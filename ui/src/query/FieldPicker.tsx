import { useId, useState, type KeyboardEvent } from "react";
import { Button } from "../controls/Button";
import { Input } from "../controls/fields";
import { Popover } from "../controls/Popover";
import { plainText } from "../controls/plainText";
import { rank, type Suggestion } from "./completion";
import css from "./query.module.css";

const SHOWN_MAX = 40;

interface FieldPickerProps {
  readonly label: string;
  /** The kind of name that the user types. Default: a field or an attribute. */
  readonly subject?: string;
  readonly fields: readonly Suggestion[];
  /** Receives a suggestion's `insert`. */
  readonly choose: (field: string) => void;
  /** Converts typed text to a field. If present, fields that are not listed can be chosen. */
  readonly typed?: (text: string) => string;
  /** The content of the button. */
  readonly children: React.ReactNode;
}

/** Chooses a field, which is found by a part of its name. */
export function FieldPicker({
  label,
  subject = "Field or attribute",
  fields,
  choose,
  typed,
  children,
}: FieldPickerProps) {
  const [open, setOpen] = useState(false);
  const [text, setText] = useState("");
  const [active, setActive] = useState(0);
  const listId = useId();
  const name = text.trim();
  const found = open ? rank(fields, name).slice(0, SHOWN_MAX) : [];
  if (typed && name !== "" && !found.some((one) => one.text === name)) {
    found.push({ text: name, insert: typed(name), type: "", detail: "as typed" });
  }
  const take = (index: number) => {
    if (found[index]) {
      setOpen(false);
      choose(found[index].insert);
    }
  };
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key === "ArrowDown" || event.key === "ArrowUp") {
      event.preventDefault();
      setActive(
        (active + (event.key === "ArrowDown" ? 1 : found.length - 1)) % Math.max(1, found.length),
      );
    } else if (event.key === "Enter") {
      event.preventDefault();
      take(active);
    }
  };
  return (
    <Popover
      label={label}
      className={css.picker}
      align="start"
      open={open}
      setOpen={(next) => {
        setOpen(next);
        setText("");
        setActive(0);
      }}
      renderTrigger={(button) => <Button {...button}>{children}</Button>}
    >
      <Input
        value={text}
        change={(value) => {
          setText(value);
          setActive(0);
        }}
        onKeyDown={onKeyDown}
        placeholder={subject}
        role="combobox"
        aria-label={subject}
        aria-expanded="true"
        aria-controls={listId}
        aria-activedescendant={found.length > 0 ? `${listId}-${active}` : undefined}
        autoFocus
        spellCheck={false}
      />
      <div id={listId} role="listbox" aria-label="Fields and attributes" className={css.pickerList}>
        {found.map((one, index) => (
          <div
            key={`${one.insert} ${one.detail}`}
            id={`${listId}-${index}`}
            className={css.option}
            role="option"
            aria-selected={index === active}
            ref={
              index === active ? (row) => row?.scrollIntoView?.({ block: "nearest" }) : undefined
            }
            onPointerMove={() => setActive(index)}
            onClick={() => take(index)}
          >
            <small>{one.type}</small>
            <span className="mono cut">{plainText(one.text)}</span>
            <small>{one.detail}</small>
          </div>
        ))}
      </div>
    </Popover>
  );
}
