export interface FixField {
  readonly tag: number;
  readonly value: string;
}

/** A message shows its separator between its version and the next tag. The server's `FixFields` has the same rule. */
const BEGINNING =
  /8=FIXT?\.\d\.\d((?:\\(?:u[\da-fA-F]{4}|x[\da-fA-F]{2}|[01][0-7]{2}|[nrt])|#0[0-7]{2}|%[\da-fA-F]{2}|\^A|<SOH>|\[SOH]|[^\w.-]){1,6})(?=[1-9]\d*=)/g;
/** A truncated string matches too. Otherwise, the search would start again at each of its escaped quotes. */
const JSON_STRING = /"((?:\\.|[^"\\])*)"?/g;
const CHECKSUM = 10;

/** The FIX messages in a line, or in the strings of a JSON text. */
export function fixMessages(text: string): FixField[][] {
  if (!text.includes("FIX")) {
    return [];
  }
  const inStrings = /^\s*[[{]/.test(text) ? stringsOf(text).flatMap(fixMessages) : [];
  if (inStrings.length > 0) {
    return inStrings;
  }
  const beginnings = [...text.matchAll(BEGINNING)];
  return beginnings.map((one, index) =>
    fieldsOf(text.slice(one.index, beginnings[index + 1]?.index), one[1]),
  );
}

function stringsOf(json: string): string[] {
  try {
    return [...json.matchAll(JSON_STRING)].map((one) => JSON.parse(`"${one[1]}"`) as string);
  } catch {
    return [];
  }
}

/** A separator without a tag after it is part of a value, as in `58=a|b|10=007`. */
function fieldsOf(message: string, separator: string): FixField[] {
  const fields: { tag: number; value: string }[] = [];
  const parts = message.split(separator);
  for (const [index, part] of parts.entries()) {
    const field = /^([1-9]\d{0,5})=([^]*)$/.exec(part);
    if (field && Number(field[1]) === CHECKSUM) {
      return [...fields, { tag: CHECKSUM, value: field[2].replace(/\D[^]*/, "") }];
    }
    if (field) {
      fields.push({ tag: Number(field[1]), value: field[2] });
    } else if (index < parts.length - 1 && fields.length > 0) {
      fields[fields.length - 1].value += separator + part;
    }
  }
  return fields;
}
