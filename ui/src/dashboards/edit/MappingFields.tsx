import { Plus, X } from "lucide-react";
import { Button } from "../../controls/Button";
import { Input, Select } from "../../controls/fields";
import { defined, type Mapping } from "../model";
import { LEVEL_OPTIONS } from "../names";
import css from "./edit.module.css";

interface MappingFieldsProps {
  readonly list: readonly Mapping[];
  readonly change: (list: readonly Mapping[], what?: string) => void;
}

/** Value mappings, such as "down" for 0. */
export function MappingFields({ list, change }: MappingFieldsProps) {
  const set = (index: number, part: Partial<Mapping>) =>
    change(
      list.map((one, at) => (at === index ? defined({ ...one, ...part }) : one)),
      `mapping ${index}`,
    );
  const bound = (index: number, end: "from" | "to") => (
    <Input
      type="number"
      step="any"
      aria-label={`Values ${end}`}
      placeholder={`${end} any`}
      defaultValue={list[index][end]}
      onChange={(event) =>
        set(index, {
          [end]: Number.isFinite(event.target.valueAsNumber)
            ? event.target.valueAsNumber
            : undefined,
        })
      }
    />
  );
  return (
    <fieldset className={css.thresholds}>
      <legend>Value mappings</legend>
      {list.flatMap((one, index) => [
        // The inputs are uncontrolled, so the key remounts them when an earlier row is removed.
        <div key={`${index} of ${list.length}`}>
          <span>Range</span>
          {bound(index, "from")}
          {bound(index, "to")}
          <Button
            variant="ghost"
            icon
            onClick={() => change(list.filter((_, at) => at !== index))}
            aria-label="Remove mapping"
          >
            <X size={13} aria-hidden="true" />
          </Button>
        </div>,
        <div key={index}>
          <span>Text</span>
          <Input
            aria-label="Display text"
            placeholder="Display text"
            value={one.text}
            change={(value) => set(index, { text: value })}
          />
          <Select
            aria-label="Mapping level"
            options={[[undefined, "Neutral"], ...LEVEL_OPTIONS]}
            value={one.level}
            change={(level) => set(index, { level })}
          />
        </div>,
      ])}
      <Button
        variant="ghost"
        onClick={() => change([...list, { from: list.length, to: list.length, text: "" }])}
      >
        <Plus size={13} aria-hidden="true" />
        Mapping
      </Button>
    </fieldset>
  );
}
