import { Minus, Plus } from "lucide-react";
import { useMemo } from "react";
import { CopyButton } from "../../controls/CopyButton";
import { plainText } from "../../controls/plainText";
import css from "./fix.module.css";
import { fixMessages, type FixField } from "./fixMessages";
import { tagName, valueName } from "./fixNames";

type Filter = (field: string, value: string, isNegated: boolean) => void;

interface FixTablesProps {
  readonly body: string;
  readonly className: string;
  readonly filter: Filter;
}

const MESSAGE_TYPE = 35;

/** A table for each FIX message in a body. */
export function FixTables({ body, className, filter }: FixTablesProps) {
  const messages = useMemo(() => fixMessages(body), [body]);
  return messages.map((fields, index) => {
    const type = fields.find((one) => one.tag === MESSAGE_TYPE);
    return (
      <div key={index} className={className}>
        <h3>
          {(type && valueName(type)) ?? "Message"} <small>{fields[0]?.value}</small>
        </h3>
        <div className={css.fields}>
          <table aria-label="FIX message">
            <thead>
              <tr>
                <th scope="col">Tag</th>
                <th scope="col">Name</th>
                <th scope="col" colSpan={2}>
                  Value
                </th>
              </tr>
            </thead>
            <tbody>
              {fields.map((field, row) => (
                <FixRow key={row} field={field} filter={filter} />
              ))}
            </tbody>
          </table>
        </div>
      </div>
    );
  });
}

function FixRow({ field, filter }: { readonly field: FixField; readonly filter: Filter }) {
  const name = tagName(field.tag) ?? `tag ${field.tag}`;
  const path = `body.${field.tag}`;
  return (
    <tr>
      <td className={css.tag}>{field.tag}</td>
      <td className={css.name}>{tagName(field.tag)}</td>
      <td className={css.value}>
        <code>{plainText(field.value)}</code> <span>{valueName(field)}</span>
      </td>
      <td>
        <span className={css.actions}>
          <button
            type="button"
            onClick={() => filter(path, field.value, false)}
            aria-label={`Filter for this ${name}`}
            title="Filter for"
          >
            <Plus size={12} aria-hidden="true" />
          </button>
          <button
            type="button"
            onClick={() => filter(path, field.value, true)}
            aria-label={`Filter out this ${name}`}
            title="Filter out"
          >
            <Minus size={12} aria-hidden="true" />
          </button>
          <CopyButton text={field.value} what={name} />
        </span>
      </td>
    </tr>
  );
}
