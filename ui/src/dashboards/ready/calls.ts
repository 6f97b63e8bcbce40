import * as keys from "../../api/generated/conventions";
import { anyKey, every, some } from "./aggregation";
import { either, fraction, highest, level, observed, p95, rate, share } from "./measures";
import { chart, type Chart, type Template } from "./template";

const SERVICE = { job: "Service" };

const HTTP_SERVER = [
  "http_server_request_duration_seconds",
  "http_server_duration_seconds",
  "http_server_duration_milliseconds",
];
const HTTP_CLIENT = [
  "http_client_request_duration_seconds",
  "http_client_duration_seconds",
  "http_client_duration_milliseconds",
];

/** Python's instrumentations of the old conventions put the route into `http.target`. */
const ROUTE = "job http_route|http_target";
const SERVER = `job ${anyKey(keys.SERVER_ADDRESS)}`;

/** In current conventions a request without a status failed; in older ones it may not have. */
function httpFailures([today, ...older]: string[], codes: string) {
  return share(
    observed,
    today + every(keys.HTTP_STATUS, `=~"${codes}|"`),
    ...older.map((one) => one + some(keys.HTTP_STATUS, `=~"${codes}"`)),
  );
}

function byStatus(title: string, status: string, metrics: string[]): Chart {
  return { ...chart(title, "1/s", status, observed(...metrics)), isOfAllServices: true };
}

const HTTP: Template = {
  name: "http",
  title: "HTTP",
  variables: SERVICE,
  charts: [
    chart("Requests", "1/s", "job", observed(...HTTP_SERVER)),
    chart("Failed requests", "ratio", "job", httpFailures(HTTP_SERVER, "5..")),
    chart("Duration, p95", "s", "job", p95(...HTTP_SERVER)),
    chart("Requests by route", "1/s", ROUTE, observed(...HTTP_SERVER)),
    byStatus("Requests by status", anyKey(keys.HTTP_STATUS), HTTP_SERVER),
    chart("Duration by route, p95", "s", ROUTE, p95(...HTTP_SERVER)),
    chart("Outgoing requests", "1/s", SERVER, observed(...HTTP_CLIENT)),
    chart("Failed outgoing requests", "ratio", SERVER, httpFailures(HTTP_CLIENT, "[45]..")),
    chart("Outgoing request duration, p95", "s", SERVER, p95(...HTTP_CLIENT)),
    chart("Active requests", "", "job", level("http_server_active_requests")),
    chart(
      "Outgoing connections",
      "",
      "job http_connection_state",
      level("http_client_open_connections"),
    ),
  ],
};

const RPC_SERVER = ["rpc_server_call_duration_seconds", "rpc_server_duration_milliseconds"];
const RPC_CLIENT = ["rpc_client_call_duration_seconds", "rpc_client_duration_milliseconds"];

/** The statuses of gRPC that are the server's fault. Not every instrumentation sets `error.type` for them. */
const FAULTS = "UNKNOWN|DEADLINE_EXCEEDED|UNIMPLEMENTED|INTERNAL|UNAVAILABLE|DATA_LOSS";
const FAULT_NUMBERS = "2|4|12|13|14|15";

const METHOD = `job ${anyKey(keys.RPC_SERVICE)} rpc_method`;

function rpcFailures(metrics: string[], status: string): string[] {
  return metrics.map((one) => `${one}{error_type!=""}${some(keys.RPC_STATUS, status)}`);
}

const RPC: Template = {
  name: "rpc",
  title: "RPC",
  variables: SERVICE,
  charts: [
    chart("Calls", "1/s", "job", observed(...RPC_SERVER)),
    chart(
      "Failed calls",
      "ratio",
      "job",
      share(observed, ...rpcFailures(RPC_SERVER, `=~"(?i)${FAULTS}|${FAULT_NUMBERS}"`)),
    ),
    chart("Duration, p95", "s", "job", p95(...RPC_SERVER)),
    chart("Calls by method", "1/s", METHOD, observed(...RPC_SERVER)),
    byStatus("Calls by status", anyKey(keys.RPC_STATUS), RPC_SERVER),
    chart("Duration by method, p95", "s", METHOD, p95(...RPC_SERVER)),
    chart("Outgoing calls", "1/s", METHOD, observed(...RPC_CLIENT)),
    chart(
      "Failed outgoing calls",
      "ratio",
      METHOD,
      share(observed, ...rpcFailures(RPC_CLIENT, '!~"(?i)OK|0|"')),
    ),
    chart("Outgoing call duration, p95", "s", METHOD, p95(...RPC_CLIENT)),
  ],
};

/** As in the service graph, otelsql's steps around a query count only if they fail, and `ErrSkip` is no failure. */
const FAILED_OPERATIONS =
  'db_client_operation_duration_seconds{error_type!~"database/sql/driver.ErrSkip|", db_operation_name!="sql.conn.reset_session"}';
const OPERATIONS = `${FAILED_OPERATIONS}{error_type="", db_operation_name!~"sql.(connector.connect|conn.prepare|conn.reset_session|rows)"}`;
const SYSTEM = `job ${anyKey(keys.DB_SYSTEM)}`;
const POOL = `job ${anyKey(keys.DB_POOL)}`;
const USED = every(keys.DB_CONNECTION_STATE, '=~"used|"');

const DATABASES: Template = {
  name: "databases",
  title: "Databases",
  variables: SERVICE,
  charts: [
    chart("Operations", "1/s", SYSTEM, observed(OPERATIONS)),
    chart(
      "Failed operations",
      "ratio",
      SYSTEM,
      fraction(observed(FAILED_OPERATIONS), observed(OPERATIONS)),
    ),
    chart("Duration, p95", "s", SYSTEM, p95(OPERATIONS)),
    chart(
      "Duration by operation, p95",
      "s",
      `job ${anyKey(keys.DB_OPERATION)} ${anyKey(keys.DB_COLLECTION)}`,
      p95(OPERATIONS),
    ),
    chart("Pool connections", "", POOL, {
      used: level(`db_client_connection_count${USED}`, `db_client_connections_usage${USED}`),
      limit: level(
        "db_client_connection_limit",
        "db_client_connection_max",
        "db_client_connections_max",
      ),
    }),
    chart(
      "Connection wait time, p95",
      "s",
      POOL,
      p95("db_client_connection_wait_time_seconds", "db_client_connections_wait_time_milliseconds"),
    ),
    chart(
      "Requests waiting for a connection",
      "",
      POOL,
      level("db_client_connection_pending_requests", "db_client_connections_pending_requests"),
    ),
    chart(
      "Pool timeouts",
      "1/s",
      POOL,
      rate("db_client_connection_timeouts_total", "db_client_connections_timeouts_total"),
    ),
  ],
};

const DESTINATION = `job ${anyKey(keys.MESSAGING_DESTINATION)}`;
const PROCESSING = ["messaging_process_duration_seconds", "messaging_deliver_duration_seconds"];
const PUBLISHING = "messaging_publish_duration_seconds";

const MESSAGING: Template = {
  name: "messaging",
  title: "Messaging",
  variables: SERVICE,
  charts: [
    chart(
      "Messages sent",
      "1/s",
      DESTINATION,
      either(
        rate(
          "messaging_client_sent_messages_total",
          "messaging_client_published_messages_total",
          "messaging_publish_messages_total",
        ),
        observed(PUBLISHING),
      ),
    ),
    chart(
      "Messages consumed",
      "1/s",
      DESTINATION,
      rate(
        "messaging_client_consumed_messages_total",
        "messaging_receive_messages_total",
        "messaging_process_messages_total",
        "messaging_deliver_messages_total",
      ),
    ),
    chart("Processing duration, p95", "s", DESTINATION, p95(...PROCESSING)),
    chart(
      "Failed processing",
      "ratio",
      DESTINATION,
      share(observed, ...PROCESSING.map((one) => `${one}{error_type!=""}`)),
    ),
    chart(
      "Send and receive duration, p95",
      "s",
      `${DESTINATION} messaging_operation_name|${anyKey(keys.MESSAGING_OPERATION)}`,
      p95("messaging_client_operation_duration_seconds", PUBLISHING),
    ),
    // The Collector reads this from the brokers, so it belongs to no service.
    {
      ...chart(
        "Kafka consumer group lag",
        "",
        "group topic",
        highest("kafka_consumer_group_lag_sum_ratio"),
      ),
      isUnfiltered: true,
    },
  ],
};

/** Dashboards for incoming and outgoing calls. */
export const CALLS = [HTTP, RPC, DATABASES, MESSAGING];
