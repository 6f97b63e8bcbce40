package io.heliograph.bench.race;

import static io.heliograph.bench.race.RaceQuery.INSTANT;

import io.heliograph.ingestlog.Signal;
import java.util.List;

/**
 * Queries of the same kinds as {@link RaceQueries}, which show whether a gain is general. Do not
 * profile them: replace a query that has guided a change.
 */
final class HeldOutQueries {
  private static final List<RaceQuery> LOGS =
      List.of(
          new RaceQuery(
              "a part of a checksum",
              "{service_name=~\".+\"} |= \"checksum=0x8bd\"",
              "*\"checksum=0x8bd\"* | limit 100",
              "SELECT time, body, attributes FROM logs WHERE body LIKE '%checksum=0x8bd%' ORDER BY time DESC LIMIT 100",
              60),
          new RaceQuery(
              "newest 100 warnings of a service",
              "{service_name=\"web-bff\"} | detected_level=\"warn\"",
              "service.name:=\"web-bff\" severity_text:=\"WARN\" | sort by (_time desc) limit 100",
              "SELECT time, body, attributes FROM logs WHERE service = 'web-bff' AND severity = 'WARN' ORDER BY time DESC LIMIT 100",
              60),
          new RaceQuery(
              "errors by pod",
              "sum by (k8s_pod_name) (count_over_time({service_name=~\".+\"} | detected_level=\"error\" [1m]))",
              "severity_text:=\"ERROR\" | stats by (_time:1m, k8s.pod.name) count()",
              "SELECT toStartOfMinute(time) t, pod, count() FROM logs WHERE severity = 'ERROR' GROUP BY ALL",
              60),
          new RaceQuery(
              "lines with one text and without another",
              "sum by (service_name) (count_over_time({service_name=~\".+\"} |= \"state changed\" != \"CLOSED\" [1m]))",
              "*\"state changed\"* -*CLOSED* | stats by (_time:1m, service.name) count()",
              "SELECT toStartOfMinute(time) t, service, count() FROM logs WHERE body LIKE '%state changed%' AND body NOT LIKE '%CLOSED%' GROUP BY ALL",
              60),
          new RaceQuery(
              "lines with a text in one service",
              "sum(count_over_time({service_name=\"auth-service\"} |= \"expired\" [1m]))",
              "service.name:=\"auth-service\" *expired* | stats by (_time:1m) count()",
              "SELECT toStartOfMinute(time) t, count() FROM logs WHERE service = 'auth-service' AND body LIKE '%expired%' GROUP BY ALL",
              60),
          new RaceQuery(
              "later attempts, by an expression",
              "sum by (service_name) (count_over_time({service_name=~\".+\"} |~ \"attempt=[2-9] after\" [$range]))",
              "~\"attempt=[2-9] after\" | stats by (service.name) count()",
              "SELECT service, count() FROM logs WHERE match(body, 'attempt=[2-9] after') GROUP BY ALL",
              INSTANT),
          new RaceQuery(
              "five busiest accounts of a service",
              "topk(5, sum by (app_account_id) (count_over_time({service_name=\"position-service\"} | app_account_id!=\"\" [$range])))",
              "service.name:=\"position-service\" app.account.id:* | top 5 by (app.account.id)",
              "SELECT attributes['app.account.id'] a, count() c FROM logs WHERE service = 'position-service' AND a != '' GROUP BY a ORDER BY c DESC LIMIT 5",
              INSTANT),
          new RaceQuery(
              "mean of a number in the line, by service",
              "avg_over_time({service_name=~\".+\"} |= \"rtt=\" | regexp \"rtt=(?P<rtt>[0-9]+)us\" | unwrap rtt | __error__=\"\" [1m]) by (service_name)",
              "*\"rtt=\"* | extract_regexp \"rtt=(?P<rtt>[0-9]+)us\" | stats by (_time:1m, service.name) avg(rtt)",
              "SELECT toStartOfMinute(time) t, service, avg(toFloat64OrNull(extract(body, 'rtt=([0-9]+)us'))) FROM logs WHERE body LIKE '%rtt=%' GROUP BY ALL",
              60),
          new RaceQuery(
              "logfmt over another service",
              "sum by (venue) (count_over_time({service_name=\"fix-gateway\"} | logfmt | drop __error__, __error_details__ [$range]))",
              "service.name:=\"fix-gateway\" | unpack_logfmt | stats by (venue) count()",
              "SELECT extractKeyValuePairs(body, '=', ' ')['venue'] venue, count() FROM logs WHERE service = 'fix-gateway' GROUP BY ALL",
              INSTANT));

  private static final List<RaceQuery> TRACES =
      List.of(
          new RaceQuery(
              "rate of calls by service",
              "{ kind = client } | rate() by (resource.service.name)",
              "kind:=3 | stats by (_time:1m, \"resource_attr:service.name\") count()",
              "SELECT toStartOfMinute(time) t, service, count() FROM traces WHERE kind = 3 GROUP BY ALL",
              60),
          new RaceQuery(
              "errors by pod",
              "{ status = error } | rate() by (resource.k8s.pod.name)",
              "status_code:=2 | stats by (_time:1m, \"resource_attr:k8s.pod.name\") count()",
              "SELECT toStartOfMinute(time) t, pod, count() FROM traces WHERE status = 2 GROUP BY ALL",
              60),
          new RaceQuery(
              "p95 of requests by operation",
              "{ kind = server } | quantile_over_time(duration, .95) by (name)",
              "kind:=2 | stats by (_time:1m, name) quantile(0.95, duration)",
              "SELECT toStartOfMinute(time) t, name, quantile(0.95)(duration) FROM traces WHERE kind = 2 GROUP BY ALL",
              60),
          new RaceQuery(
              "longest duration by side in one service",
              "{ resource.service.name = \"matching-engine\" } | max_over_time(duration) by (span.app.side)",
              "\"resource_attr:service.name\":=\"matching-engine\" | stats by (_time:1m, \"span_attr:app.side\") max(duration)",
              "SELECT toStartOfMinute(time) t, attributes['app.side'] s, max(duration) FROM traces WHERE service = 'matching-engine' GROUP BY ALL",
              60),
          new RaceQuery(
              "inserts by service",
              "{ span.db.query.text =~ \"INSERT.*\" } | count_over_time() by (resource.service.name)",
              "\"span_attr:db.query.text\":=INSERT* | stats by (_time:1m, \"resource_attr:service.name\") count()",
              "SELECT toStartOfMinute(time) t, service, count() FROM traces WHERE attributes['db.query.text'] LIKE 'INSERT%' GROUP BY ALL",
              60),
          new RaceQuery(
              "ten symbols that take the most time",
              "{ span.app.symbol != nil } | sum_over_time(duration) by (span.app.symbol) | topk(10)",
              "\"span_attr:app.symbol\":* | stats by (\"span_attr:app.symbol\") sum(duration) total | sort by (total desc) limit 10",
              "SELECT attributes['app.symbol'] s, sum(duration) d FROM traces WHERE s != '' GROUP BY s ORDER BY d DESC LIMIT 10",
              INSTANT),
          new RaceQuery(
              "slow successful requests by service",
              "{ span.http.response.status_code = 200 && duration > 50ms } | rate() by (resource.service.name)",
              "\"span_attr:http.response.status_code\":=200 duration:>50000000 | stats by (_time:1m, \"resource_attr:service.name\") count()",
              "SELECT toStartOfMinute(time) t, service, count() FROM traces WHERE attributes['http.response.status_code'] = '200' AND duration > 50000000 GROUP BY ALL",
              60));

  private static final List<RaceQuery> METRICS =
      List.of(
          new RaceQuery(
              "traffic of ten hosts",
              "sum by (instance) (rate(node_network_receive_bytes_total{instance=~\"host-1.\"}[2m]))",
              15),
          new RaceQuery(
              "CPU by zone and mode",
              "avg by (zone, mode) (irate(node_cpu_seconds_total[2m]))",
              60),
          new RaceQuery(
              "median latency by service",
              "histogram_quantile(0.5, sum by (job, le) (increase(http_request_duration_seconds_bucket[10m])))",
              120),
          new RaceQuery(
              "mean latency by route",
              "sum by (route) (rate(http_request_duration_seconds_sum[5m])) / sum by (route) (rate(http_request_duration_seconds_count[5m]))",
              60),
          new RaceQuery(
              "three hosts with the least memory",
              "bottomk(3, min_over_time(node_memory_MemAvailable_bytes[15m]))",
              60),
          new RaceQuery(
              "a forecast of memory, now",
              "predict_linear(node_memory_MemAvailable_bytes[1h], 3600) < node_memory_MemTotal_bytes",
              INSTANT),
          new RaceQuery("series by service, now", "count by (job) ({zone=~\".+\"})", INSTANT));

  private HeldOutQueries() {}

  static List<RaceQuery> of(Signal signal) {
    return switch (signal) {
      case LOGS -> LOGS;
      case TRACES -> TRACES;
      case METRICS -> METRICS;
    };
  }
}
