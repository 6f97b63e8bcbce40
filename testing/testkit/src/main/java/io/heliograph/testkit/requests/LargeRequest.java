package io.heliograph.testkit.requests;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.heliograph.testkit.prometheus.ProtobufMessage;
import io.heliograph.testkit.prometheus.RemoteWrite;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * A valid request as large as those from exporters with a backlog. Its size comes from long,
 * incompressible strings rather than from many items.
 *
 * @param path the path on the query port; paths that begin with {@code /v1/} also exist on the OTLP
 *     port
 * @param contentType the body's content type
 */
@SuppressWarnings("ArrayRecordComponent") // Instances are never compared.
public record LargeRequest(String path, String contentType, byte[] body) {

  /**
   * Returns one request for each ingest path.
   *
   * @param bytes the minimum size of each request
   * @param unixSeconds the timestamp of all items
   */
  public static List<LargeRequest> toEachPath(int bytes, long unixSeconds, RandomGenerator random) {
    LargeItems items = new LargeItems(bytes, unixSeconds, random);
    return List.of(
        json(
            "/v1/traces",
            "{\"resourceSpans\":[{\"scopeSpans\":[{\"spans\":[%s]}]}]}",
            items.json(
                "{\"traceId\":\"0000000000000001ID\",\"spanId\":\"ID\",\"name\":\"TEXT\","
                    + "\"startTimeUnixNano\":\"NANOS\",\"endTimeUnixNano\":\"NANOS\"}")),
        json(
            "/v1/logs",
            "{\"resourceLogs\":[{\"scopeLogs\":[{\"logRecords\":[%s]}]}]}",
            items.json("{\"timeUnixNano\":\"NANOS\",\"body\":{\"stringValue\":\"TEXT\"}}")),
        json(
            "/v1/metrics",
            "{\"resourceMetrics\":[{\"scopeMetrics\":[{\"metrics\":[%s]}]}]}",
            items.json(
                "{\"name\":\"large.ID\",\"description\":\"TEXT\",\"gauge\":{\"dataPoints\":["
                    + "{\"timeUnixNano\":\"NANOS\",\"asInt\":1}]}}")),
        json(
            "/zipkin/api/v2/spans",
            "[%s]",
            items.json(
                "{\"traceId\":\"0000000000000002ID\",\"id\":\"ID\",\"name\":\"TEXT\","
                    + "\"timestamp\":MICROS}")),
        json(
            "/loki/loki/api/v1/push",
            "{\"streams\":[{\"stream\":{\"job\":\"large\"},\"values\":[%s]}]}",
            items.json("[\"NANOS\",\"TEXT\"]")),
        new LargeRequest(
            "/prometheus/api/v1/write",
            "application/x-protobuf",
            RemoteWrite.snappy(series(items, unixSeconds * 1_000))));
  }

  private static LargeRequest json(String path, String envelope, String items) {
    return new LargeRequest(path, "application/json", envelope.formatted(items).getBytes(UTF_8));
  }

  private static byte[] series(LargeItems items, long unixMillis) {
    ProtobufMessage request = new ProtobufMessage();
    for (int i = 0; i < LargeItems.COUNT; i++) {
      request.message(
          1,
          new ProtobufMessage()
              .message(1, new ProtobufMessage().text(1, "__name__").text(2, "large"))
              .message(1, new ProtobufMessage().text(1, "text").text(2, items.text()))
              .message(2, new ProtobufMessage().number(1, i).varint(2, unixMillis)));
    }
    return request.toByteArray();
  }
}
