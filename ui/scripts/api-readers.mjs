// Derives the UI's view of the API from the descriptors. For each message, `readers/FILE.ts` has a
// type and a function that reads it from JSON. `rpcs.ts` has the types of all RPCs and short forms.
import { getOption, ScalarType } from "@bufbuild/protobuf";

const PACKAGE = "heliograph.v1.";
const ROOT = "/api/heliograph/v1";

/**
 * Types that stay in their JSON form, because the UI sends them back, or because a reader would
 * enlarge the first load. OTLP's messages stay too.
 */
const JSON_TYPES = new Set(["AttributeLevel", "Filter", "Slo", "SloAlert", "WarningKind"]);

/** Messages whose absence means that all their fields are empty. Others are read as undefined. */
const NEVER_ABSENT = new Set([
  "Dependency",
  "DocumentInfo",
  "DocumentKey",
  "ErrorGroup",
  "ErrorNotifications",
  "ExampleSpan",
  "Grant",
  "GraphNode",
  "Host",
  "Incident",
  "KafkaStatus",
  "ModelScore",
  "MonthlyRequests",
  "QueryStatistics",
  "RetentionAmount",
  "RetentionRule",
  "SloReport",
  "SloStatus",
  "SpanMetrics",
  "TenantActivity",
  "TenantCalendar",
  "TimeRange",
  "Token",
  "UnreadMetrics",
]);

/** Returns the text of each generated file, by its path. */
export function readerFiles(registry) {
  const files = [...registry.files].filter((file) => file.proto.package + "." === PACKAGE);
  return new Map([
    ...files.map((file) => [`readers/${baseName(file)}.ts`, readers(file)]),
    ["rpcs.ts", rpcs(files, registry.getExtension(`${PACKAGE}http`))],
  ]);
}

const baseName = (file) => file.name.split("/").at(-1);
const nameOf = (type) => (type.parent ? `${nameOf(type.parent)}_` : "") + type.name;
const isOwn = (type) => type.typeName.startsWith(PACKAGE);
const nested = (parent) =>
  (parent.messages ?? parent.nestedMessages).flatMap((one) => [one, ...nested(one)]);

/** The imports of one generated file. Each method returns the name that it imports. */
class Imports {
  #lines = new Set();

  /** @param up the path from the file to `generated/` */
  constructor(up, file) {
    this.up = up;
    this.file = file;
  }

  from(path, name, kind = "") {
    this.#lines.add(`import ${kind}{ ${name} } from "${this.up}${path}";\n`);
    return name;
  }

  /** Inline, because OTLP and the API have messages of the same name. */
  json(type) {
    return `import("${this.up}${type.file.name}_pb").${nameOf(type)}Json`;
  }

  declared(type, name, kind) {
    return type.file === this.file ? name : this.from(`readers/${baseName(type.file)}`, name, kind);
  }

  toString() {
    return [...this.#lines].join("");
  }
}

function readers(file) {
  const imports = new Imports("../", file);
  const types = nested(file).map((message) => reader(message, imports));
  return `${imports}\n${types.join("\n")}`;
}

function reader(message, imports) {
  const name = nameOf(message);
  const fields = message.fields.map((field) => ({
    name: field.jsonName.replace(/UnixNano$/, ""),
    ...readField(field, `json.${field.jsonName}`, imports),
  }));
  return `export interface ${name} {
${fields.map((field) => `  readonly ${field.name}: ${field.type};\n`).join("")}}

export function read${name}(${fields.length > 0 ? "json" : "_"}: ${imports.json(message)} = {}): ${name} {
  return {
${fields.map((field) => `    ${field.name}: ${field.value},\n`).join("")}  };
}
`;
}

/** The type of a field, and the expression that reads it from `json`. */
function readField(field, json, imports) {
  if (field.fieldKind === "list" && field.message?.name === "KeyValue") {
    return {
      type: `readonly ${imports.from("../attribute", "Attribute", "type ")}[]`,
      value: `${imports.from("../attribute", "readAttributes")}(${json})`,
    };
  }
  const { type, read, empty } = element(field, imports);
  switch (field.fieldKind) {
    case "list": {
      // A reader with one parameter is passed directly, which makes the script smaller.
      const each =
        read && (/^(read\w+)\(one\)$/.exec(read("one"))?.[1] ?? `(one) => ${read("one")}`);
      return {
        type: `readonly (${type})[]`,
        value: each ? `(${json} ?? []).map(${each})` : `${json} ?? []`,
      };
    }
    case "map":
      return read
        ? {
            type: `Readonly<Partial<Record<string, ${type}>>>`,
            value: `Object.fromEntries(Object.entries(${json} ?? {}).map(([key, one]) => [key, ${read("one")}]))`,
          }
        : { type: `Readonly<Record<string, ${type}>>`, value: `${json} ?? {}` };
    default: {
      const mayBeAbsent =
        field.oneof ||
        field.proto.proto3Optional ||
        (field.message && !(isOwn(field.message) && NEVER_ABSENT.has(nameOf(field.message))));
      return mayBeAbsent
        ? {
            type: `${type} | undefined`,
            value: read ? `${json} === undefined ? undefined : ${read(json)}` : json,
          }
        : { type, value: read ? read(json) : `${json} ?? ${empty}` };
    }
  }
}

/** The type of one value, with the call that reads it, or else its default in JSON. */
function element(field, imports) {
  const call = (name) => (json) => `${imports.from("../wire", name)}(${json})`;
  const { message, enum: enumeration } = field;
  const declared = message ?? enumeration;
  if (declared && (isOwn(declared) ? JSON_TYPES.has(nameOf(declared)) : message)) {
    return { type: imports.json(declared), empty: JSON.stringify(enumeration?.values[0].name) };
  }
  if (message) {
    return {
      type: imports.declared(message, nameOf(message), "type "),
      read: (json) => `${imports.declared(message, `read${nameOf(message)}`)}(${json})`,
    };
  }
  if (enumeration) {
    // The common prefix ends with an underscore, as in TYPE_SERVICE.
    const prefix = enumeration.values[0].name.replace(/[^_]+$/, "");
    const names = [];
    for (const { name, number } of enumeration.values) {
      names[number] = JSON.stringify(name.replace(prefix, "").toLowerCase());
    }
    return {
      type: names.flat().join(" | "),
      read: (json) => call("readEnumName")(`${json}, "${prefix}", [${names.join(", ")}]`),
    };
  }
  switch (field.scalar) {
    case ScalarType.STRING:
    case ScalarType.BYTES:
      return /(trace|span)_ids?$/.test(field.name)
        ? { type: "string", read: call("readId") }
        : { type: "string", empty: '""' };
    case ScalarType.BOOL:
      return { type: "boolean", empty: "false" };
    default:
      if (field.name.endsWith("_unix_nano")) {
        return {
          type: imports.from("../../time/units", "UnixNanos", "type "),
          read: call("readTime"),
        };
      }
      // Offsets in the ingest log can exceed 2^53.
      return /(^|_)offset$/.test(field.name) && is64Bits(field)
        ? { type: "bigint", read: (json) => `BigInt(${json} ?? 0)` }
        : { type: "number", read: call("readCount") };
  }
}

const is64Bits = (field) => ScalarType[field.scalar].endsWith("64");

function rpcs(files, http) {
  const imports = new Imports("./");
  const methods = files.flatMap((file) => file.services).flatMap((service) => service.methods);
  const nameOfRpc = (method) => `"${method.parent.name}/${method.name}"`;
  const signatures = (kind) =>
    methods
      .filter((method) => method.methodKind === kind)
      .map(
        (method) =>
          `  ${nameOfRpc(method)}: { request: ${imports.json(method.input)}; response: ${imports.json(method.output)} };\n`,
      )
      .join("");
  const shortForms = methods
    .map((method) => ({ method, route: getOption(method, http) }))
    .filter(({ route }) => route.pattern.case === "get")
    .map(
      ({ method, route }) =>
        `  "${route.pattern.value.replace(ROOT, "")}": { parameter: ${parameters(method, route)}; response: ${imports.json(method.output)} };\n`,
    );
  const withField = (name) => methods.filter((method) => method.input.field[name]).map(nameOfRpc);
  return `export interface UnaryRpcs {
${signatures("unary")}}

export interface StreamingRpcs {
${signatures("server_streaming")}}

export interface ShortForms {
${shortForms.join("")}}

/** The RPCs whose request has the field \`environment\`. */
export const WITH_ENVIRONMENT: readonly string[] = [${withField("environment").join(", ")}];

/** The RPCs that can estimate. */
export const WITH_ACCURACY: readonly string[] = [${withField("accuracy").join(", ")}];
`;
}

/** The names of a short form's parameters for scalar fields; see `HttpRoute` in common.proto. */
function parameters(method, route) {
  const exceptions = new Set([...route.omitted, ...route.parameters.map((one) => one.field)]);
  const names = [
    ...method.input.fields
      .filter((field) => !field.message && !exceptions.has(field.name))
      .map((field) => field.name.replace(/_unix_nano$/, "")),
    ...route.parameters.map((one) => one.name).filter(Boolean),
  ];
  return names.map((name) => `"${name}"`).join(" | ") || "never";
}
