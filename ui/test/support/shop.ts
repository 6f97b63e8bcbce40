import { expect } from "vitest";

/**
 * Telemetry of a small shop, sent to a real server over OTLP.
 *
 * In the 20 minutes before `endMillis`, storefront takes an order every 2 s. It calls payments,
 * which writes to PostgreSQL and calls a bank, and publishes to Kafka for mailer. Every tenth order
 * is in the environment staging. payments 2.0 is deployed 6 minutes before the end, and then fails
 * every fifth order. Each order has a log record in storefront and one in payments.
 */
const ORDERS = 600;
const ORDER_MILLIS = 2_000;
const DEPLOY_ORDER = 420;

export const STACK_TRACE = `shop.PaymentException: could not charge the card
\tat shop.Payments.charge(Payments.java:41)
\tat org.springframework.web.Dispatcher.invoke(Dispatcher.java:10)
\tat org.springframework.web.Dispatcher.dispatch(Dispatcher.java:20)
\tat org.springframework.web.Dispatcher.service(Dispatcher.java:30)
Caused by: java.sql.SQLException: deadlock detected
\tat shop.Accounts.debit(Accounts.java:17)
\t... 4 more`;

const KINDS = { server: 2, client: 3, producer: 4, consumer: 5 };

type Attributes = Readonly<Record<string, string>>;

const keyValues = (attributes: Attributes) =>
  Object.entries(attributes).map(([key, stringValue]) => ({ key, value: { stringValue } }));
const nanos = (millis: number) => `${millis}000000`;
const spanId = (number: number) => String(number).padStart(16, "0");
const fails = (order: number) => order >= DEPLOY_ORDER && order % 5 === 1;

export const traceIdOf = (order: number) => `5${(order + 1).toString(16).padStart(31, "0")}`;

function resource(service: string, order: number) {
  return {
    attributes: keyValues({
      "service.name": service,
      "service.version": service === "payments" && order >= DEPLOY_ORDER ? "2.0" : "1.0",
      "service.instance.id": `${service}-0`,
      "deployment.environment.name": order % 10 === 0 ? "staging" : "production",
      "host.name": service === "payments" ? "host-b" : "host-a",
    }),
  };
}

function spansOf(order: number, start: number) {
  const exception = {
    name: "exception",
    timeUnixNano: nanos(start + 8),
    attributes: keyValues({
      "exception.type": "shop.PaymentException",
      "exception.message": `could not charge the card of C-${order % 7}00`,
      "exception.stacktrace": STACK_TRACE,
    }),
  };
  const customer = { "order.id": `ORD-${order}`, "customer.id": `C-${order % 7}00` };
  const query = { "db.system.name": "postgresql", "db.query.text": "UPDATE accounts SET n = ?" };
  const bank = { "http.request.method": "POST", "server.address": "bank.example" };
  const topic = { "messaging.system": "kafka", "messaging.destination.name": "orders" };
  const extra = order % 13;
  const rows: [string, string, keyof typeof KINDS, number, number, number, Attributes][] = [
    // Service, name, kind, parent, start and duration in milliseconds, attributes.
    ["storefront", "POST /orders", "server", 0, 0, 30 + extra, customer],
    ["storefront", "Charge", "client", 1, 1, 24 + extra, {}],
    ["payments", "Charge", "server", 2, 2, 22 + extra, {}],
    ["payments", "UPDATE accounts", "client", 3, 3, 4 + extra, query],
    ["payments", "POST", "client", 3, 8 + extra, 12, bank],
    ["storefront", "send orders", "producer", 1, 26 + extra, 2, topic],
    ["mailer", "process orders", "consumer", 6, 60, 9, topic],
  ];
  return rows.map(([service, name, kind, parent, offset, duration, attributes], index) => ({
    resource: resource(service, order),
    scopeSpans: [
      {
        spans: [
          {
            traceId: traceIdOf(order),
            spanId: spanId(index + 1),
            parentSpanId: parent === 0 ? "" : spanId(parent),
            name,
            kind: KINDS[kind],
            startTimeUnixNano: nanos(start + offset),
            endTimeUnixNano: nanos(start + offset + duration),
            attributes: keyValues(attributes),
            status: { code: fails(order) && index < 3 ? 2 : 0 },
            events: fails(order) && index === 2 ? [exception] : [],
          },
        ],
      },
    ],
  }));
}

function logsOf(order: number, start: number) {
  const record = (service: string, span: number, severityNumber: number, body: string) => ({
    resource: resource(service, order),
    scopeLogs: [
      {
        logRecords: [
          {
            timeUnixNano: nanos(start + 3 * span),
            traceId: traceIdOf(order),
            spanId: spanId(span),
            severityNumber,
            body: { stringValue: body },
            attributes: keyValues({ "order.id": `ORD-${order}` }),
          },
        ],
      },
    ],
  });
  return [
    record("storefront", 1, 9, `order ${order} accepted`),
    fails(order)
      ? record("payments", 3, 17, STACK_TRACE)
      : record("payments", 3, 9, JSON.stringify({ event: "charged", cents: 100 + order })),
  ];
}

/** A gauge, a counter and a histogram with an exemplar, and the host's CPU and memory. */
function metricsOf(order: number, time: number, startMillis: number) {
  const point = (fields: object, attributes: Attributes = {}) => ({
    dataPoints: [
      {
        startTimeUnixNano: nanos(startMillis),
        timeUnixNano: nanos(time),
        attributes: keyValues(attributes),
        ...fields,
      },
    ],
  });
  const cumulative = { aggregationTemporality: 2, isMonotonic: true };
  const exemplar = { timeUnixNano: nanos(time), asDouble: 0.03, traceId: traceIdOf(order) };
  const histogram = point({
    count: 3 * order,
    sum: 0.1 * order,
    explicitBounds: [0.01, 0.05],
    bucketCounts: [order, 2 * order, 0],
    exemplars: [{ ...exemplar, spanId: spanId(1) }],
  });
  const metrics = [
    { name: "orders.accepted", sum: { ...cumulative, ...point({ asInt: order }) } },
    {
      name: "http.server.request.duration",
      unit: "s",
      histogram: { aggregationTemporality: 2, ...histogram },
    },
    {
      name: "jvm.memory.used",
      unit: "By",
      gauge: point({ asInt: 1e8 + 1e5 * (order % 50) }, { "jvm.memory.type": "heap" }),
    },
    ...["user", "idle"].map((state) => ({
      name: "system.cpu.time",
      unit: "s",
      sum: { ...cumulative, ...point({ asDouble: order }, { cpu: "cpu0", state }) },
    })),
    ...["used", "free"].map((state) => ({
      name: "system.memory.usage",
      unit: "By",
      gauge: point({ asInt: 2e9 }, { state }),
    })),
  ];
  return { resource: resource("storefront", order), scopeMetrics: [{ metrics }] };
}

/** Sends a request to a server, which must accept it. */
export async function sendJson(
  url: string,
  tenant: string,
  body: object,
  method = "POST",
  headers: Attributes = {},
) {
  const response = await fetch(url, {
    method,
    headers: {
      "content-type": "application/json",
      "x-scope-orgid": tenant,
      "x-heliograph-consistency": "strong",
      "if-none-match": "*",
      ...headers,
    },
    body: JSON.stringify(body),
  });
  const text = await response.text();
  expect(response.ok && !text.includes("partialSuccess"), text).toBe(true);
}

/** Returns once all of it can be queried. */
export async function sendShop(
  url: string,
  tenant: string,
  endMillis: number,
  headers: Attributes = {},
): Promise<void> {
  const send = (path: string, body: object) => sendJson(url + path, tenant, body, "POST", headers);
  const startMillis = endMillis - ORDERS * ORDER_MILLIS;
  const orders = Array.from({ length: ORDERS }, (_, order) => ({
    order,
    time: startMillis + order * ORDER_MILLIS + 500,
  }));
  await send("/v1/traces", {
    resourceSpans: orders.flatMap(({ order, time }) => spansOf(order, time)),
  });
  await send("/v1/logs", {
    resourceLogs: orders.flatMap(({ order, time }) => logsOf(order, time)),
  });
  await send("/v1/metrics", {
    resourceMetrics: orders
      .filter(({ order }) => order % 5 === 4)
      .map(({ order, time }) => metricsOf(order, time, startMillis)),
  });
  await send("/api/heliograph/v1/CorrelationService/FindText", { text: "ORD-1" });
}
