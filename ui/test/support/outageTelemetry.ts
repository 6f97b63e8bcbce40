/** The length of a batch, which is also the step of span metrics. */
export const STEP_MILLIS = 10_000;
const REQUESTS_PER_STEP = 20;

/** The injected truth. Each figure is exact in every step. */
export const TRUTH = {
  services: ["gateway", "ledger", "market-data", "notification", "risk-check"],
  /** The faulty service, and its caller. */
  affected: ["gateway", "ledger"],
  requestsPerSecond: 2,
  /** Of the affected services, while the faulty version runs. Otherwise they have no errors. */
  faultErrorRatio: 0.25,
  /** Of `notification`, at all times. */
  usualErrorRatio: 0.05,
  goodVersion: "4.2.0",
  faultyVersion: "4.2.1",
  message: "could not serialize access due to concurrent update",
} as const;

const KINDS = { server: 2, client: 3 };
const EXCEPTION = "java.sql.SQLTransactionRollbackException";
const STACK_TRACE = `${EXCEPTION}: ${TRUTH.message}
\tat org.postgresql.jdbc.PgStatement.execute(PgStatement.java:435)
\tat com.example.ledger.Balances.update(Balances.java:88)
\tat com.example.ledger.Postings.post(Postings.java:41)`;

/** A span and its children, which run one after the other. */
interface Call {
  readonly service: string;
  readonly name: string;
  readonly kind: keyof typeof KINDS;
  readonly selfMillis: number;
  /** The status message of a failed span. */
  readonly error?: string | false;
  readonly attributes?: Readonly<Record<string, string>>;
  readonly children?: readonly Call[];
}

function server(service: string, name: string, selfMillis: number, more?: Partial<Call>): Call {
  return { service, name, kind: "server", selfMillis, ...more };
}

function client(service: string, callee: Call): Call {
  const { name, error = false } = callee;
  return { service, name, kind: "client", selfMillis: 0.2, error, children: [callee] };
}

function order(fails: boolean): Call {
  const update: Call = {
    service: "ledger",
    name: "UPDATE balances",
    kind: "client",
    selfMillis: 2,
    error: fails && TRUTH.message,
    attributes: { "db.system.name": "postgresql", "server.address": "ledger-db" },
  };
  const error = fails && "posting failed";
  return server("gateway", "POST /orders", 1, {
    error,
    children: [
      client("gateway", server("risk-check", "CheckOrder", 1.5)),
      client("gateway", server("ledger", "PostExecution", 1, { error, children: [update] })),
    ],
  });
}

export const attributesOf = (all: Readonly<Record<string, string>> = {}) =>
  Object.entries(all).map(([key, stringValue]) => ({ key, value: { stringValue } }));

/** The spans and log records of one step, in OTLP/JSON. They depend only on the arguments. */
export function telemetryOf(startMillis: number, isFaulty: boolean) {
  const spans = new Map<string, object[]>(TRUTH.services.map((service) => [service, []]));
  const logRecords: object[] = [];
  let count = 0;
  const nextId = () => (BigInt(startMillis) * 1_000n + BigInt(++count)).toString(16);

  /** Returns the span's end. */
  function add(call: Call, traceId: string, parentSpanId: string, start: bigint): bigint {
    const spanId = nextId().padStart(16, "0");
    // Between 0.8 and 1.2, without a period that the charts would show.
    const jitter = 1 + 0.2 * Math.sin((startMillis / STEP_MILLIS) * 7 + count * count);
    const half = BigInt(Math.round(call.selfMillis * jitter * 500_000));
    const end =
      (call.children ?? []).reduce((at, child) => add(child, traceId, spanId, at), start + half) +
      half;
    const timeUnixNano = `${end}`;
    const exception = {
      name: "exception",
      timeUnixNano,
      attributes: attributesOf({
        "exception.type": EXCEPTION,
        "exception.message": TRUTH.message,
        "exception.stacktrace": STACK_TRACE,
      }),
    };
    const throws = call.error === TRUTH.message;
    spans
      .get(call.service)
      ?.push({
        traceId,
        spanId,
        parentSpanId,
        name: call.name,
        kind: KINDS[call.kind],
        startTimeUnixNano: `${start}`,
        endTimeUnixNano: timeUnixNano,
        attributes: attributesOf(call.attributes),
        status: call.error ? { code: 2, message: call.error } : {},
        events: throws ? [exception] : [],
      });
    if (call.name === "UPDATE balances") {
      const [severityNumber, stringValue] = throws
        ? [17, `posting ${count} failed: ${TRUTH.message}`]
        : [9, `posting ${count} committed`];
      logRecords.push({ timeUnixNano, traceId, spanId, severityNumber, body: { stringValue } });
    }
    return end;
  }

  for (let index = 0; index < REQUESTS_PER_STEP; index++) {
    const isAmong = (ratio: number) => index % Math.round(1 / ratio) === 0;
    const start = BigInt(startMillis + (index * STEP_MILLIS) / REQUESTS_PER_STEP) * 1_000_000n;
    for (const root of [
      order(isFaulty && isAmong(TRUTH.faultErrorRatio)),
      server("market-data", "GET /quotes", 0.5),
      server("notification", "POST /notifications", 40, {
        error: isAmong(TRUTH.usualErrorRatio) && "the recipient is unavailable",
      }),
    ]) {
      add(root, nextId().padStart(32, "0"), "", start);
    }
  }

  const ledgerVersion = isFaulty ? TRUTH.faultyVersion : TRUTH.goodVersion;
  const resourceOf = (service: string) => ({
    attributes: attributesOf({
      "service.name": service,
      "service.version": service === "ledger" ? ledgerVersion : "1.0.0",
    }),
  });
  return {
    resourceSpans: [...spans].map(([service, own]) => ({
      resource: resourceOf(service),
      scopeSpans: [{ spans: own }],
    })),
    resourceLogs: [{ resource: resourceOf("ledger"), scopeLogs: [{ logRecords }] }],
  };
}
