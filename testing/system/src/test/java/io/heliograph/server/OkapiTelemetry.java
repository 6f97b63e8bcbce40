package io.heliograph.server;

import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import io.opentelemetry.proto.collector.logs.v1.ExportLogsServiceRequest;
import io.opentelemetry.proto.collector.metrics.v1.ExportMetricsServiceRequest;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceRequest;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The telemetry of hidden services, with {@code okapi} in every field, name and message. It shares
 * a trace, a host, a queue, an error group, metrics and words with {@link ZebraTelemetry}, so that
 * the same requests find both. zebra-bank calls {@code neighbour}, which calls okapi-shop.
 */
record OkapiTelemetry(Instant time) {
  private static final String ORIGIN =
      """
      resource { attributes [<service.name=$service>, <host.name=$host>, <service.version=okapi-1>, <k8s.pod.name=okapi-pod>,
        <service.instance.id=okapi-1>, <deployment.environment.name=okapi>, <okapi.resource=okapi>] } schema_url: 'okapi'
      """;
  private static final String SCOPE =
      "scope { name: 'okapi' version: 'okapi' attributes <okapi.scope=okapi> } schema_url: 'okapi'";
  private static final String SPAN =
      """
      spans { trace_id: '$trace' span_id: '$id%d' parent_span_id: '%s' kind: %d name: 'okapi zebra' trace_state: 'okapi=1'
        start_time_unix_nano: $start end_time_unix_nano: $end attributes [<okapi.span=zebra okapi>%s]
        status { code: 2 message: 'okapi' } links { trace_id: '$trace' span_id: '$id1' attributes <okapi.link=okapi> }
        events { name: 'okapi' } events { name: 'exception' time_unix_nano: $end attributes [<exception.type=OkapiError>,
          <exception.message=okapi>, <exception.stacktrace=OkapiError\\n\\tat okapi.Okapi.run(Okapi.java:1)>] } }
      """;
  private static final String QUEUE = ", <messaging.destination.name=zebra>";
  private static final String RECORD =
      """
      log_records { time_unix_nano: $end trace_id: '$trace' span_id: '$id1' severity_number: 17 severity_text: 'okapi'
        event_name: 'okapi' body { string_value: 'zebra okapi failed okapi_field=okapi' }
        attributes [<host=okapi>, <okapi.record=okapi>, <exception.type=ZebraError>] }
      """;
  private static final String METRIC =
      """
      metrics { name: '%s' description: 'okapi' metadata <okapi=okapi> gauge { data_points { time_unix_nano: $end as_double: 7
        attributes <okapi.point=okapi> exemplars { time_unix_nano: $end as_double: 7 trace_id: '$trace' span_id: '$id1'
          filtered_attributes <okapi.exemplar=okapi> } } } }
      """;

  /** Export requests. Further services have their own traces, which spread over the shards. */
  List<Message> requests(int furtherServices) throws IOException {
    String shared = "Zebra" + "\\0".repeat(10) + "\\1";
    List<Message> all =
        new ArrayList<>(requests("neighbour", "zebra-host", shared, "1111111", "Zebra\\0\\0\\2"));
    all.addAll(requests("okapi-shop", "zebra-host", shared, "2222222", "11111111"));
    for (int i = 0; i < furtherServices; i++) {
      all.addAll(requests("okapi-" + i, "okapi-host", "okapi-trace-000" + i, "3333333", ""));
    }
    return all;
  }

  private List<Message> requests(
      String service, String host, String trace, String id, String parent) throws IOException {
    String spans =
        SPAN.formatted(1, parent, 2, "")
            + SPAN.formatted(
                2,
                "$id1",
                3,
                ", <db.system=okapi>, <peer.service=okapi>, <db.query.text=SELECT * FROM okapi>")
            + SPAN.formatted(3, "$id1", 4, QUEUE)
            + SPAN.formatted(4, "$id3", 5, QUEUE);
    String metrics =
        Stream.of("zebra.depth", "zebra.wait", "okapi.depth", "okapi.wait")
            .map(METRIC::formatted)
            .collect(Collectors.joining());
    long start = time.getEpochSecond() * 1_000_000_000 + 30_000_000;
    UnaryOperator<String> fill =
        text ->
            text.replace("$service", service)
                .replace("$host", host)
                .replace("$trace", trace)
                .replace("$id", id)
                .replace("$start", "" + start)
                .replace("$end", "" + (start + 40_000_000))
                .replaceAll("<(.*?)=(.*?)>", "{ key: '$1' value { string_value: '$2' } }");
    return List.of(
        TextFormat.parse(fill.apply(request("spans", spans)), ExportTraceServiceRequest.class),
        TextFormat.parse(fill.apply(request("logs", RECORD)), ExportLogsServiceRequest.class),
        TextFormat.parse(
            fill.apply(request("metrics", metrics)), ExportMetricsServiceRequest.class));
  }

  private static String request(String signal, String items) {
    return "resource_%s { %s scope_%s { %s %s } }".formatted(signal, ORIGIN, signal, SCOPE, items);
  }
}
