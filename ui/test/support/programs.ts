import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { promisify } from "node:util";
import { vi } from "vitest";
import { DIST } from "./browser";
import { serverLogs } from "./failures";
import { startRelay } from "./relay";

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

/** Limits each wait for a JVM. */
const START_MILLIS = 150_000;
/** For hooks that start programs. A hook that timed out first would leave its JVM running. */
export const NO_HOOK_TIMEOUT = 0;

/** `./heliograph test` has made all of it before it comes to the UI. */
export const hasServer = existsSync(JAVA) && existsSync(SERVER_JARS);
export const hasPrograms = hasServer && existsSync(PROVIDER_CLASS_PATH);
if (!hasPrograms) {
  console.log(
    "skipped: no JAVA_HOME, or no Java build of ./heliograph test (logins with a provider)",
  );
}

/** A running Java program on loopback, in an empty directory. */
export interface Program {
  readonly url: string;
  readonly directory: string;
  output(): string;
  stop(): Promise<void>;
}

/** mock-oauth2-server, whose form takes any name and any claims. Its URL is the issuer. */
export async function startProvider(): Promise<Program> {
  const classPath = readFileSync(PROVIDER_CLASS_PATH, "utf8").trim();
  const source = join(import.meta.dirname, "OidcProvider.java");
  const provider = await start(["-cp", classPath, source], /ready port=(\d+)\n/);
  const url = `http://127.0.0.1:${provider.port}/default`;
  // The provider's first responses are slow. The server would time out on them, so they go here.
  await Promise.allSettled([
    fetch(`${url}/.well-known/openid-configuration`),
    fetch(`${url}/jwks`),
  ]);
  return { ...provider, url };
}

/** A server at localhost, which to a browser is another site than the provider's. */
export function startServer(settings: Record<string, string> = {}): Promise<Program> {
  return launchServer(["io.heliograph.server.Heliograph"], settings);
}

/** A server whose wall clock stands still between calls of `setClock`. */
export async function startServerAt(millis: number) {
  const source = join(import.meta.dirname, "ManualClockServer.java");
  const server = await launchServer([source, `${millis}`], {});
  const setClock = async (to: number) => {
    server.input.write(`${to}\n`);
    await vi.waitUntil(() => server.output().includes(`clock=${to}\n`), {
      timeout: START_MILLIS,
      interval: 2,
    });
  };
  return { ...server, setClock };
}

/** Sends the demo's tick-to-trade traces of a past range to a server's default tenant. */
export async function sendDemoTicks(url: string, startMillis: number, endMillis: number) {
  const source = join(import.meta.dirname, "DemoTicks.java");
  const classPath = classPathOf(join(JARS, "demo.classpath"));
  const command = [
    ...JAVA_OPTIONS,
    "-cp",
    classPath,
    source,
    url,
    `${startMillis}`,
    `${endMillis}`,
  ];
  await promisify(execFile)(JAVA, command, { env: {}, timeout: START_MILLIS });
}

/** Runs the command line against a server, and returns its standard output. */
export async function runCli(url: string, ...command: string[]): Promise<string> {
  const main = ["-cp", classPathOf(join(JARS, "cli.classpath")), "io.heliograph.cli.HeliographCli"];
  const options = { env: { HELIOGRAPH_URL: url }, timeout: START_MILLIS };
  return (await promisify(execFile)(JAVA, [...JAVA_OPTIONS, ...main, ...command], options)).stdout;
}

/** @param list a file that names one jar per line */
function classPathOf(list: string): string {
  return readFileSync(list, "utf8")
    .trim()
    .split("\n")
    .map((jar) => resolve(JARS, jar))
    .join(":");
}

/** @param main the main class or source file, with its first arguments */
async function launchServer(main: readonly string[], settings: Record<string, string>) {
  const relay = await startRelay();
  const url = `http://localhost:${relay.port}`;
  const all = {
    "data-dir": ".",
    "otlp-grpc-address": "127.0.0.1:0",
    "otlp-http-address": "127.0.0.1:0",
    "query-address": "127.0.0.1:0",
    "external-url": url,
    "self-telemetry": "false",
    "warm-up": "false",
    // The first query of a new JVM is slow, and must not return a partial result or an estimate.
    "query.estimate-after": "1m",
    "query.timeout": "2m",
    "query.strong-read-timeout": "2m",
    ...settings,
  };
  const options = Object.entries(all).flatMap(([key, value]) => ["--set", `${key}=${value}`]);
  const server = await start(
    [`-Dheliograph.ui=${DIST}`, "-cp", classPathOf(SERVER_JARS), ...main, ...options],
    / ready.* query="(\d+)"/,
  );
  relay.forwardTo(server.port);
  const stop = () => server.stop().finally(relay.close);
  const isReady = async () => (await fetch(`${url}/readyz/queries`)).ok;
  try {
    await vi.waitUntil(isReady, { timeout: START_MILLIS, interval: 200 });
  } catch (cause) {
    await stop();
    throw new Error(`the server did not accept queries; its output:\n${server.output()}`, {
      cause,
    });
  }
  return { ...server, url, stop };
}

/** Starts a JVM and waits for the line that names its port, the first group of `readyLine`. */
async function start(command: string[], readyLine: RegExp) {
  const directory = mkdtempSync(join(tmpdir(), "heliograph-login-"));
  const child = spawn(JAVA, [...JAVA_OPTIONS, ...command], { cwd: directory, env: {} });
  const ended = once(child, "close");
  let output = "";
  for (const stream of [child.stdout, child.stderr]) {
    stream.on("data", (bytes: Buffer) => (output += bytes.toString()));
  }
  const stop = async () => {
    child.kill("SIGKILL");
    await ended;
    rmSync(directory, { recursive: true, force: true });
  };
  try {
    await vi.waitUntil(() => child.exitCode !== null || readyLine.test(output), {
      timeout: START_MILLIS,
    });
    const port = Number(readyLine.exec(output)![1]);
    serverLogs.set(port, () => output);
    return {
      port,
      directory,
      input: child.stdin,
      output: () => output,
      stop: () => stop().finally(() => serverLogs.delete(port)),
    };
  } catch (cause) {
    await stop();
    throw new Error(`the JVM did not become ready; its output:\n${output}`, { cause });
  }
}
