// Generates src/api/generated from ../proto unless it is up to date. The npm scripts that need the
// code run this first.
import { createFileRegistry, fromBinary } from "@bufbuild/protobuf";
import { FileDescriptorSetSchema } from "@bufbuild/protobuf/wkt";
import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import {
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { delimiter, join, resolve } from "node:path";
import { readerFiles } from "./api-readers.mjs";

// All paths are relative to the repository.
process.chdir(resolve(import.meta.dirname, "../.."));
const API = "proto/heliograph";
const CONVENTIONS = "otlp/src/main/java/io/heliograph/wire/Convention.java";
const OUTPUT = "ui/src/api/generated";
const STAMP = join(OUTPUT, "inputs.sha256");

const [, otlpVersion] = /<opentelemetry-proto\.version>([^<]+)</.exec(
  readFileSync("pom.xml", "utf8"),
);
const inputs = hashInputs();
if (!existsSync(STAMP) || readFileSync(STAMP, "utf8") !== inputs) {
  rmSync(OUTPUT, { recursive: true, force: true });
  generate(unpackOtlpProtos());
  generateConventions();
  writeFileSync(STAMP, inputs);
}

function hashInputs() {
  const protos = readdirSync(API, { recursive: true })
    .filter((name) => name.endsWith(".proto"))
    .sort()
    .map((name) => join(API, name));
  const hash = createHash("sha256").update(otlpVersion);
  for (const file of [
    ...protos,
    CONVENTIONS,
    "ui/package.json",
    "ui/scripts/generate-api.mjs",
    "ui/scripts/api-readers.mjs",
  ]) {
    hash.update(file).update(readFileSync(file));
  }
  return hash.digest("hex");
}

/**
 * The API imports OpenTelemetry's .proto files. They come from the jar that the server is built
 * with, so Maven runs once per version. Returns their directory.
 */
function unpackOtlpProtos() {
  const directory = `target/otlp-proto/${otlpVersion}`;
  if (!existsSync(directory)) {
    // The rename keeps an interrupted run from leaving an incomplete directory.
    const partial = resolve(`${directory}.partial`);
    rmSync(partial, { recursive: true, force: true });
    run(
      "./mvnw",
      [
        "--quiet",
        "--batch-mode",
        "--non-recursive",
        "dependency:unpack",
        `-Dartifact=io.opentelemetry.proto:opentelemetry-proto:${otlpVersion}`,
        "-Dmdep.unpack.includes=**/*.proto",
        `-DoutputDirectory=${partial}`,
        `-DmarkersDirectory=${partial}`,
      ],
      "Maven fetches OpenTelemetry's .proto files and needs a JDK: set JAVA_HOME.",
    );
    renameSync(partial, directory);
  }
  return directory;
}

function generate(otlpProtos) {
  const config = {
    version: "v2",
    modules: [{ path: "proto", includes: [API] }, { path: otlpProtos }],
  };
  const template = {
    version: "v2",
    plugins: [
      {
        local: "protoc-gen-es",
        out: OUTPUT,
        opt: ["target=ts", "json_types=true"],
        include_imports: true,
      },
    ],
  };
  const buf = (...args) =>
    run(
      "buf",
      [...args, `--path=${API}`, `--config=${JSON.stringify(config)}`],
      "Check the .proto files, or run npm ci if buf is missing.",
    );
  buf("generate", `--template=${JSON.stringify(template)}`);
  const descriptors = join(OUTPUT, "descriptors.binpb");
  buf("build", "--as-file-descriptor-set", "--exclude-source-info", `--output=${descriptors}`);
  const registry = createFileRegistry(
    fromBinary(FileDescriptorSetSchema, readFileSync(descriptors)),
  );
  mkdirSync(join(OUTPUT, "readers"));
  for (const [path, text] of readerFiles(registry)) {
    writeFileSync(join(OUTPUT, path), text);
  }
}

/** Exports each constant of the server's enum as an array of its keys. */
function generateConventions() {
  const constants = readFileSync(CONVENTIONS, "utf8").matchAll(/^ {2}([A-Z\d_]+)\(([^)]+)\)/gm);
  const lines = [...constants].map(
    ([, name, keys]) => `export const ${name}: readonly string[] = [${keys}];\n`,
  );
  writeFileSync(join(OUTPUT, "conventions.ts"), lines.join(""));
}

function run(program, args, advice) {
  const PATH = resolve("ui/node_modules/.bin") + delimiter + process.env.PATH;
  try {
    execFileSync(program, args, { stdio: "inherit", env: { ...process.env, PATH } });
  } catch (error) {
    const reason = error.code ?? `exit status ${error.status}`;
    console.error(`Could not generate the API code: ${program} failed (${reason}). ${advice}`);
    process.exit(1);
  }
}
