package io.heliograph.cli;

import io.heliograph.cli.alert.AlertsCommand;
import io.heliograph.cli.alert.SilenceCommand;
import io.heliograph.cli.log.LogsCommand;
import io.heliograph.cli.retention.RetentionCommand;
import io.heliograph.cli.retention.StatusCommand;
import io.heliograph.cli.slo.SlosCommand;
import io.heliograph.cli.tool.Tool;
import java.util.List;
import java.util.stream.Stream;

/**
 * The commands and options that MCP offers. A model can reach nothing else.
 *
 * <p>Every conversation pays for the list of tools, so a test keeps it within 15 kB. Arguments
 * therefore have no descriptions of their own.
 */
public final class McpTools {

  private McpTools() {}

  /**
   * @param allowsChanges adds the tools that make changes. Text in telemetry could talk a model
   *     into using them
   */
  public static List<Tool> all(boolean allowsChanges) {
    return Stream.of(causes(), traces(), logsAndMetrics(), services(), incidents(), changes())
        .flatMap(List::stream)
        .filter(tool -> allowsChanges || tool.isReadOnly())
        .toList();
  }

  private static List<Tool> causes() {
    return List.of(
        new Tool(
                "find_root_cause",
                ChangesCommand::new,
                "Start here for a problem: names up to three likely causes, with evidence"
                    + " (default: last 15m). service: the one with the symptom. In all tools, since"
                    + " and until are a time ago such as 2h, or RFC 3339.")
            .preset("--root-cause", true)
            .optional("service", "SERVICE")
            .range(),
        new Tool(
                "get_changes",
                ChangesCommand::new,
                "Compares rates, errors, durations, logs and metrics (default: 15m) with the last"
                    + " healthy period, or with the range `against` earlier, such as 1d.")
            .optional("service", "SERVICE")
            .optional("operation", "OPERATION")
            .options("against")
            .range()
            .filter()
            .limit(10, 100),
        new Tool(
                "explain_difference",
                ExplainCommand::new,
                "Finds the attributes that set items apart from the rest, or from the query"
                    + " `against`. query: TraceQL such as { status = error }, or a log search.")
            .required("query", "QUERY")
            .options("against")
            .range()
            .filter()
            .limit(10, 100),
        new Tool(
                "correlate",
                CorrelateCommand::new,
                "Finds the traces, logs and metrics related to `what`: a trace ID, an id from"
                    + " search_logs, or a PromQL selector.")
            .required("what", "WHAT")
            .range(),
        new Tool(
                "analyze",
                AnalyzeCommand::new,
                "Aggregates by any fields (default: last 1h). Spans, in TraceQL and seconds:"
                    + " {} | quantile_over_time(duration, 0.95) by (name). Logs, in LogQL: sum by"
                    + " (service_name) (count_over_time({__search__=\"a OR b\"} [1h])). step: such as"
                    + " 5m. exact: exact percentiles. accuracy: estimate samples a long range.")
            .required("query", "QUERY")
            .options("step", "exact")
            .choice("accuracy", "--estimate", "--refine")
            .range(),
        new Tool(
                "analyze_latency",
                LatencyCommand::new,
                "Finds the hop and attributes behind the latency tail of an operation, or"
                    + " between the spans `from` and `to` (names or TraceQL). filter: TraceQL. by: a"
                    + " field whose values to compare. against: an offset such as 1d. tail_quantile:"
                    + " default 0.99.")
            .optional("operation", "FROM")
            .optional("from", "FROM")
            .optional("to", "TO")
            .options("filter", "by")
            .repeated("values", "--value")
            .optional("tail_quantile", "--tail")
            .options("against", "exact", "environment")
            .range(),
        new Tool(
                "list_profiles",
                ProfileCommand::new,
                "Lists the services that have profiles, and their types.")
            .preset("--types", true)
            .optional("service", "SERVICE")
            .range()
            .limit(100, 1_000),
        new Tool(
                "read_profile",
                ProfileCommand::new,
                "Lists a service's costliest functions. type: default cpu. where: KEY=VALUE."
                    + " spans: a name or TraceQL. search: part of a name. function: shows its"
                    + " callers and callees. To compare, give versus (KEY=VALUE), against (such as"
                    + " 1d) or speed (slow spans with normal ones).")
            .required("service", "SERVICE")
            .options("type", "unit", "spans", "against", "search", "function")
            .repeated("where", "--where")
            .repeated("versus", "--versus")
            .choice("speed", "--slow")
            .range()
            .limit(20, 1_000));
  }

  private static List<Tool> traces() {
    return List.of(
        new Tool(
                "search_traces",
                TracesCommand::new,
                "Finds traces. query: TraceQL such as { resource.service.name = \"a\" && status"
                    + " = error && duration > 1s } or { name = \"a\" } >> { span.key >= 500 }; or"
                    + " words and KEY=VALUE. cursor: from the previous page.")
            .optional("query", "QUERY")
            .choice("order", "newest", "--longest")
            .options("cursor")
            .range()
            .filter()
            .limit(20, 100),
        new Tool(
                "read_trace",
                TraceCommand::new,
                "Summarizes a trace: critical path, errors and calls. With span_ids: those spans in"
                    + " full.")
            .preset("--summary", true)
            .required("trace_id", "ID")
            .repeated("span_ids", "--span"),
        new Tool(
                "compare_traces",
                CompareCommand::new,
                "Shows why a trace was slow: compares it with similar traces, another one, or the"
                    + " TraceQL query `against`.")
            .required("trace_id", "ID")
            .optional("other_trace_id", "OTHER")
            .options("against"),
        new Tool(
                "list_attributes",
                AttributesCommand::new,
                "Lists attribute keys to use in queries, or the frequent values of key.")
            .choice("of", "spans", "--logs")
            .optional("key", "KEY")
            .range()
            .filter()
            .limit(50, 1_000));
  }

  private static List<Tool> logsAndMetrics() {
    return List.of(
        new Tool(
                "search_logs",
                LogsCommand::new,
                "Finds log records. query: words, \"a phrase\", service:NAME, severity:>=warn,"
                    + " trace:ID, KEY:VALUE, body.PATH:VALUE, -not, OR; or LogQL. cursor: from the"
                    + " previous page.")
            .preset("--ids", true)
            .optional("query", "QUERY")
            .choice("order", "newest", "--oldest")
            .options("cursor")
            .range()
            .filter()
            .limit(50, 1_000),
        new Tool(
                "find_log_patterns",
                PatternsCommand::new,
                "Counts log records by message pattern: the quickest overview of logs. query:"
                    + " as in search_logs.")
            .optional("query", "QUERY")
            .range()
            .filter()
            .limit(30, 200),
        new Tool(
                "list_metrics",
                MetricsCommand::new,
                "Lists metric names, types and units. Use it before PromQL.")
            .options("contains")
            .range()
            .limit(100, 1_000),
        new Tool(
                "query_metrics",
                MetricsCommand::new,
                "Evaluates PromQL at one time or, with since, in about 30 steps. Use"
                    + " Prometheus names, or {\"otel.name\"}. Labels have _ for dots, and job is the"
                    + " service.")
            .preset("--promql", true)
            .required("promql", "QUERY")
            .options("step")
            .range());
  }

  private static List<Tool> services() {
    return List.of(
        new Tool(
                "list_services",
                ServicesCommand::new,
                "Lists services and their calls, with states, rates, errors and durations. With"
                    + " service: its operations.")
            .then("calls between services", ServicesCommand::new)
            .preset("--calls", true)
            .optional("service", "NAME")
            .range()
            .filter()
            .limit(30, 10_000),
        new Tool(
                "get_dependencies",
                DependenciesCommand::new,
                "Lists databases, queues and external hosts. With name: its callers, statements, N+1"
                    + " patterns and queue delay.")
            .optional("name", "NAME")
            .options("type", "environment")
            .range()
            .filter()
            .limit(15, 1_000),
        new Tool(
                "list_hosts",
                HostsCommand::new,
                "Lists hosts or pods with CPU, memory, disk and network usage at `until`; ?"
                    + " marks an uncertain value. With name (host.name or k8s.pod.name): one in"
                    + " detail. namespace: a pod's. sort: such as memory_bytes.")
            .choice("of", "hosts", "--pods")
            .optional("name", "NAME")
            .optional("namespace", "--pod-namespace")
            .options("cluster", "service", "sort", "environment")
            .range()
            .filter()
            .limit(50, 1_000),
        new Tool(
                "list_pods",
                PodsCommand::new,
                "Shows why a Kubernetes service is down: pod status, restarts and events.")
            .required("service", "SERVICE")
            .options("environment", "until")
            .limit(20, 1_000),
        new Tool(
                "list_clock_offsets",
                ClocksCommand::new,
                "Bounds the clock offsets (peer minus host) that distort times across hosts.")
            .optional("host", "HOST")
            .optional("peer", "PEER")
            .options("environment")
            .range()
            .limit(50, 1_000),
        new Tool(
                "get_retention",
                RetentionCommand::new,
                "Shows retention rules and the data that they have removed. Use it if old"
                    + " data is missing.")
            .then("Thinning", StatusCommand::new));
  }

  private static List<Tool> incidents() {
    return List.of(
        new Tool(
                "list_incidents",
                IncidentsCommand::new,
                "Lists incidents from anomalies and alerts, open ones first by impact, with"
                    + " IDs for read_incident.")
            .options("service")
            .choice("state", "--open", "all")
            .range()
            .filter()
            .limit(20, 1_000),
        new Tool(
                "read_incident",
                IncidentCommand::new,
                "Shows an incident's cause, evidence, impact and timeline.")
            .required("id", "ID")
            .limit(50, 1_000),
        new Tool(
                "export_incident",
                IncidentCommand::new,
                "Drafts the post-mortem of an incident, as Markdown.")
            .preset("--export", true)
            .required("id", "ID"),
        new Tool(
                "list_alerts",
                AlertsCommand::new,
                "Lists the alerts that fire now, with IDs for read_incident.")
            .limit(20, 1_000),
        new Tool(
                "list_errors",
                ErrorsCommand::new,
                "Lists groups of exceptions (default: 1d), new ones first. text: in the type,"
                    + " message or frames. since_deploy: latest, or a version.")
            .options("service", "environment", "text", "status")
            .optional("since_deploy", "--deploy")
            .range()
            .filter()
            .limit(20, 1_000),
        new Tool(
                "read_error",
                ErrorsCommand::new,
                "Shows an error group's versions, stack trace and trace IDs.")
            .required("id", "ID")
            .options("environment")
            .range()
            .limit(20, 100),
        new Tool(
                "list_slos",
                SlosCommand::new,
                "Lists SLOs with their remaining error budgets and burn rates.")
            .options("service", "environment")
            .filter()
            .limit(50, 1_000),
        new Tool(
                "read_slo",
                SlosCommand::new,
                "Shows an SLO's history, and what its bad requests have in common.")
            .then("", SlosCommand::new)
            .preset("--explain", true)
            .required("name", "NAME")
            .range());
  }

  private static List<Tool> changes() {
    return List.of(
        incidentChange(
                "acknowledge_incident",
                "Records that the user is working on an incident. Notifications continue.")
            .preset("--acknowledge", true)
            .optional("withdraw", "--no-acknowledge"),
        incidentChange(
                "assign_incident",
                "Sets the user who is responsible for an incident, or removes the assignee. It"
                    + " notifies nobody.")
            .preset("--assign", "")
            .optional("assignee", "--assign"),
        incidentChange(
                "comment_on_incident",
                "Adds up to 4,000 characters to an incident's timeline, under the user's name."
                    + " all_teams shows them to all affected teams.")
            .required("text", "--comment")
            .options("all_teams"),
        new Tool(
                "silence_alerts",
                SilenceCommand::new,
                "Suppresses notifications. Use it only when the user asks for it. matchers are"
                    + " required, and all must match: alertname=DiskFull, host=~db-.* or"
                    + " incident_id=ID. start and end: a duration from now such as 2h, or a time."
                    + " owner: a team.")
            .repeated("matchers", "MATCHER")
            .required("end", "--for")
            .options("start", "reason")
            .optional("owner", "--team")
            .changing());
  }

  private static Tool incidentChange(String name, String description) {
    return new Tool(name, IncidentCommand::new, description)
        .preset("--quiet", true)
        .required("id", "ID")
        .changing();
  }
}
