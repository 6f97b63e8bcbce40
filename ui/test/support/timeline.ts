import { vi } from "vitest";
import { Random } from "../../bench/random";
import { OPEN_MILLIS, request, WAIT } from "./outage";
import { attributesOf, STEP_MILLIS } from "./outageTelemetry";
import { startServerAt } from "./programs";

export const MINUTE = 60_000;
export const SERVICES = ["billing", "cart", "catalog", "login", "search", "shipping"];
export const PHASE_MINUTES = 6;
export const FAULT_ERROR_RATIO = 0.25;
const TRAINING_MINUTES = 40;
const REQUESTS_PER_STEP = 20;
const FAULTS = ["failing", "slow", "silent", "alerting"] as const;

/** The injected truth about a service. */
export interface Truth {
  readonly condition: (typeof FAULTS)[number] | "healthy";
  readonly sinceMillis: number;
  readonly version: number;
}

export interface OpenIncident {
  readonly id: string;
  readonly state: string;
  readonly services?: readonly string[];
  readonly rule?: object;
}

export type Timeline = Awaited<ReturnType<typeof startTimeline>>;

const nanos = (millis: number) => String(BigInt(Math.floor(millis)) * 1_000_000n);

/** A real server with a manual clock, whose services get random faults, deploys and recoveries. */
export async function startTimeline(seed: number) {
  const random = new Random(seed);
  // Midnight of yesterday: some queries use the system's clock.
  const startMillis = new Date().setUTCHours(-24, 0, 0, 0);
  const server = await startServerAt(startMillis);
  const api = `${server.url}/api/heliograph/v1`;
  const truths = new Map<string, Truth>(
    SERVICES.map((one) => [one, { condition: "healthy", sinceMillis: startMillis, version: 1 }]),
  );
  // A fault that keeps returning becomes the baseline, so each occurs once per service.
  const unused = new Map(SERVICES.map((one) => [one, [...FAULTS]]));
  let nowMillis = startMillis;

  function spanOf({ condition }: Truth, index: number) {
    const start = nowMillis + (index * STEP_MILLIS) / REQUESTS_PER_STEP;
    const millis = (condition === "slow" ? 200 : 20) * (0.8 + 0.4 * random.next());
    const fails = condition === "failing" && index % (1 / FAULT_ERROR_RATIO) === 0;
    return {
      traceId: random.hex(16),
      spanId: random.hex(8),
      name: "serve",
      kind: 2,
      startTimeUnixNano: nanos(start),
      endTimeUnixNano: nanos(start + millis),
      status: { code: fails ? 2 : 0 },
    };
  }

  async function send(steps: number) {
    const all = [...truths].map(([service, truth]) => ({
      truth,
      resource: {
        attributes: attributesOf({
          "service.name": service,
          "service.version": `${truth.version}.0`,
        }),
      },
    }));
    const resourceSpans = all
      .filter(({ truth }) => truth.condition !== "silent")
      .map(({ truth, resource }) => ({
        resource,
        scopeSpans: [
          {
            spans: Array.from({ length: steps * REQUESTS_PER_STEP }, (_, index) =>
              spanOf(truth, index),
            ),
          },
        ],
      }));
    nowMillis += steps * STEP_MILLIS;
    const dataPoints = [...truths].map(([service, { condition }]) => ({
      attributes: attributesOf({ service }),
      timeUnixNano: nanos(nowMillis),
      asDouble: Number(condition === "alerting"),
    }));
    await server.setClock(nowMillis);
    await request("POST", `${server.url}/v1/traces`, { resourceSpans });
    await request("POST", `${server.url}/v1/metrics`, {
      resourceMetrics: [
        { scopeMetrics: [{ metrics: [{ name: "backlog", gauge: { dataPoints } }] }] },
      ],
    });
  }

  const get = <T>(path: string) => request<T>("GET", api + path);
  const incidents = async () =>
    (await get<{ incidents?: OpenIncident[] }>("/incidents?open=true")).incidents ?? [];

  async function hasCurrentAlerts() {
    const firing = new Set((await incidents()).flatMap((one) => (one.rule && one.services) ?? []));
    return [...truths].every(
      ([service, { condition }]) => firing.has(service) === (condition === "alerting"),
    );
  }

  async function isScored() {
    const { scoredUnixNano = "0" } = await get<{ scoredUnixNano?: string }>("/detection");
    return BigInt(scoredUnixNano) >= BigInt(nanos(nowMillis - OPEN_MILLIS));
  }

  /** Sends a minute of telemetry, and waits for the rule and for anomaly detection. */
  async function advance() {
    for (let step = 0; step < MINUTE / STEP_MILLIS; step++) {
      await send(1);
      if (step === 0) {
        await vi.waitUntil(hasCurrentAlerts, WAIT);
      }
    }
    await vi.waitUntil(isScored, WAIT);
  }

  /** Draws each service's next condition, unless one is given for all. A third are deployed. */
  function change(forAll?: Truth["condition"]) {
    for (const [service, truth] of truths) {
      const faults = unused.get(service)!;
      const condition =
        forAll ?? faults.splice(random.below(2 * faults.length), 1).at(0) ?? "healthy";
      truths.set(service, {
        condition,
        sinceMillis: condition === truth.condition ? truth.sinceMillis : nowMillis,
        version: truth.version + Number(random.below(3) === 0),
      });
    }
  }

  async function train() {
    await send((TRAINING_MINUTES * MINUTE) / STEP_MILLIS);
    const rule = { title: "Backlog", expression: "backlog > 0", intervalNanos: nanos(1_000) };
    await request("PUT", `${api}/documents/alert-rule/backlog`, rule, { "if-none-match": "*" });
  }

  return {
    url: server.url,
    truths,
    now: () => nowMillis,
    get,
    incidents,
    train,
    change,
    advance,
    stop: server.stop,
  };
}
