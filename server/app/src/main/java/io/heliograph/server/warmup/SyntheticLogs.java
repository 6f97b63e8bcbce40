package io.heliograph.server.warmup;

import io.heliograph.wire.OtlpTag;
import io.heliograph.wire.OtlpTag.LogRecord;
import io.heliograph.wire.WireWriter;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Generates log records in the common line formats, with dense and sparse attributes of each type.
 */
final class SyntheticLogs {

  private static final List<String> LEVELS = List.of("DEBUG", "INFO", "WARN", "ERROR");
  private static final int ERROR = 3;

  private final ExportRequest request = new ExportRequest();
  private final WireWriter out = request.out;
  private final SplittableRandom random;

  private SyntheticLogs(TimeSlice time) {
    random = new SplittableRandom(time.startUnixNanos());
  }

  /** An export request with about {@code count} records. */
  static byte[] request(TimeSlice time, int count) {
    SyntheticLogs logs = new SyntheticLogs(time);
    for (int written = 0; written < count; ) {
      int batch = 1 + logs.random.nextInt(logs.random.nextBoolean() ? 8 : 200);
      logs.request.pod(
          logs.random.nextInt(ExportRequest.PODS),
          pod -> {
            for (int i = 0; i < batch; i++) {
              logs.record(pod, time.part(i, batch).randomTime(logs.random));
            }
          });
      written += batch;
    }
    return logs.out.toByteArray();
  }

  private void record(int pod, long unixNanos) {
    int level = random.nextInt(4) == 0 ? random.nextInt(LEVELS.size()) : 1;
    out.begin(OtlpTag.ScopeItems.ITEMS)
        .fixed64(LogRecord.TIME_UNIX_NANO, unixNanos)
        .fixed64(LogRecord.OBSERVED_TIME_UNIX_NANO, unixNanos + random.nextInt(50_000));
    if (pod % 11 > 0) {
      out.varint(LogRecord.SEVERITY_NUMBER, 5 + 4L * level)
          .string(LogRecord.SEVERITY_TEXT, LEVELS.get(level));
    }
    body(pod);
    attributes(pod, level);
    if (random.nextBoolean()) {
      out.bytes(LogRecord.TRACE_ID, SyntheticSpans.traceId(random.nextInt(2_000)));
      out.begin(LogRecord.SPAN_ID).fixed64Value(random.nextLong() | 1).end();
    }
    out.end();
  }

  private void body(int pod) {
    out.begin(LogRecord.BODY);
    if (pod % 12 == 11 && random.nextInt(4) == 0) {
      out.begin(OtlpTag.AnyValue.KVLIST_VALUE);
      request.attribute(OtlpTag.Values.VALUES, "event", "scored");
      request.attribute(OtlpTag.Values.VALUES, "score", random.nextLong(100));
      out.end();
    } else {
      out.string(OtlpTag.AnyValue.STRING_VALUE, line(pod));
    }
    out.end();
  }

  private String line(int pod) {
    int user = random.nextInt(3_000);
    String millis = random.nextInt(random.nextInt(8) == 0 ? 3_000 : 90) + "." + user % 10;
    String path = "/items/" + random.nextInt(40);
    int status = random.nextInt(20) == 0 ? 503 : 200;
    return switch (random.nextInt(3) == 0 ? 3 + random.nextInt(6) : pod % 3) {
      case 0 ->
          "msg=\"request done\" path="
              + path
              + " status="
              + status
              + " elapsed="
              + millis
              + "ms user="
              + user;
      case 1 ->
          "{\"msg\":\"request done\",\"path\":\""
              + path
              + "\",\"status\":"
              + status
              + ",\"elapsed\":"
              + millis
              + ",\"user\":{\"id\":"
              + user
              + "}}";
      case 2 -> "10.0.0." + user % 250 + " GET " + path + " " + status + " in " + millis + " ms";
      case 3 -> "Connection reset by peer, attempt " + random.nextInt(5) + " of 5";
      case 4 -> "cache refreshed";
      case 5 -> "session " + Long.toHexString(random.nextLong()) + " opened for user-" + user;
      case 6 -> user % 50 == 0 ? "paiement refusé: " + millis + " €" : "queue depth=" + user;
      case 7 -> "slow step [" + path + "]: " + "waiting for a lock; ".repeat(1 + user % 12);
      default -> user % 200 == 0 ? "" : "order " + random.nextInt(1 << 30) + " accepted";
    };
  }

  private void attributes(int pod, int level) {
    int tag = LogRecord.ATTRIBUTES;
    request.attribute(tag, "thread.name", "worker-" + random.nextInt(8));
    if (pod % 4 > 0 && random.nextInt(3) > 0) {
      request.attribute(tag, "user.id", "user-" + random.nextInt(1_500));
    }
    if (random.nextInt(3) == 0) {
      request.attribute(tag, "http.response.status_code", 200 + 100 * random.nextLong(4));
      request.attribute(tag, "request.id", Long.toHexString(random.nextLong()));
    }
    if (random.nextInt(10) == 0) {
      request.attribute(tag, "amount", random.nextInt(100_000) / 100.0);
      request.attribute(tag, "cached", random.nextBoolean());
    }
    if (level == ERROR && random.nextInt(4) == 0) {
      request.exception(tag, random);
    }
  }
}
