import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { createServer } from "node:net";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { vi } from "vitest";
import { DIST } from "./browser";

const ROOT = resolve(import.meta.dirname, "../../..");
const JARS = join(ROOT, "target/launcher/lib");
const SERVER_JARS = join(JARS, "server.classpath");
const PROVIDER_CLASS_PATH = join(ROOT, "server/access/target/provider-classpath.txt");
const JAVA = join(process.env.JAVA_HOME ?? "", "bin/java");
const JAVA_OPTIONS = [
  "-XX:+UseSerialGC",
  "-XX:TieredStopAtLevel=1",
  "-Xmx512m",
  "--enable-native-access=ALL-UNNAMED",
];

export const START_MILLIS = 150_000;

/** `./heliograph test` has made all of it before it comes to the UI. */
export const hasPrograms = [JAVA, SERVER_JARS, PROVIDER_CLASS_PATH].every((path) =>
  existsSync(path),
);
if (!hasPrograms) {
  console.log(
    "skipped: no JAVA_HOME, or no Java build of ./heliograph test (logins with a provider)",
  );
}

/** A Java program on a free port of loopback, in an empty directory. */
export interface Program {
  readonly url: string;
  readonly directory: string;
  output(): string;
  ready(): Promise<void>;
  stop(): Promise<void>;
}

/** mock-oauth2-server, whose form takes any name and any claims. Its URL is the issuer. */
export async function startProvider(): Promise<Program> {
  const port = await freePort();
  const command = [
    "-cp",
    readFileSync(PROVIDER_CLASS_PATH, "utf8").trim(),
    "no.nav.security.mock.oauth2.StandaloneMockOAuth2ServerKt",
  ];
  return start(`http://127.0.0.1:${port}/default`, "/jwks", command, {
    SERVER_HOSTNAME: "127.0.0.1",
    SERVER_PORT: String(port),
  });
}

/** A server at localhost, which to a browser is another site than the provider's. */
export async function startServer(settings: Record<string, string>): Promise<Program> {
  const port = await freePort();
  const url = `http://localhost:${port}`;
  const classPath = readFileSync(SERVER_JARS, "utf8")
    .trim()
    .split("\n")
    .map((jar) => resolve(JARS, jar))
    .join(":");
  const all = {
    "data-dir": ".",
    "otlp-grpc-address": "127.0.0.1:0",
    "otlp-http-address": "127.0.0.1:0",
    "query-address": `127.0.0.1:${port}`,
    "external-url": url,
    "self-telemetry": "false",
    ...settings,
  };
  const options = Object.entries(all).flatMap(([key, value]) => ["--set", `${key}=${value}`]);
  return start(
    url,
    "/readyz/queries",
    [`-Dheliograph.ui=${DIST}`, "-cp", classPath, "io.heliograph.server.Heliograph", ...options],
    {},
  );
}

function start(
  url: string,
  readyPath: string,
  command: string[],
  env: Record<string, string>,
): Program {
  const directory = mkdtempSync(join(tmpdir(), "heliograph-login-"));
  const child = spawn(JAVA, [...JAVA_OPTIONS, ...command], { cwd: directory, env });
  const ended = once(child, "close");
  let output = "";
  for (const stream of [child.stdout, child.stderr]) {
    stream.on("data", (bytes: Buffer) => (output += bytes.toString()));
  }
  const isReady = () =>
    fetch(url + readyPath).then(
      (answer) => answer.ok,
      () => false,
    );
  return {
    url,
    directory,
    output: () => output,
    ready: async () => {
      await vi.waitUntil(async () => child.exitCode !== null || (await isReady()), {
        timeout: START_MILLIS,
        interval: 200,
      });
      if (child.exitCode !== null) {
        throw new Error(`${url} has ended: ${output}`);
      }
    },
    stop: async () => {
      child.kill("SIGKILL");
      await ended;
      rmSync(directory, { recursive: true, force: true });
    },
  };
}

/** Below those that the system hands out by itself, and for each worker its own. */
let nextPort = 20_000 + 100 * Number(process.env.VITEST_POOL_ID ?? 0) + 1_000 * (process.ppid % 12);

/** A server has to be told its address before it starts, and takes it only seconds later. */
async function freePort(): Promise<number> {
  const port = nextPort++;
  const server = createServer().listen(port, "127.0.0.1");
  try {
    await once(server, "listening");
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "EADDRINUSE") {
      return freePort();
    }
    throw error;
  }
  await once(server.close(), "close");
  return port;
}
