package io.heliograph.analysis.explain;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.ArrayValue;
import io.opentelemetry.proto.common.v1.InstrumentationScope;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.common.v1.KeyValueList;
import io.opentelemetry.proto.logs.v1.LogRecord;
import io.opentelemetry.proto.logs.v1.LogsData;
import io.opentelemetry.proto.logs.v1.ResourceLogs;
import io.opentelemetry.proto.logs.v1.ScopeLogs;
import io.opentelemetry.proto.resource.v1.Resource;
import io.opentelemetry.proto.trace.v1.ResourceSpans;
import io.opentelemetry.proto.trace.v1.ScopeSpans;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.Status;
import io.opentelemetry.proto.trace.v1.TracesData;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Makes requests of spans and of log records: with fields of few values and of very many, some
 * frequent among them, with mixed types, and with keys that only some items have.
 */
final class RandomItems {

  private static final String[] TEXTS = {"a", "b", "c"};

  private final SplittableRandom random;
  private final long startUnixNanos;
  private final int spanNanos;
  private long made;

  /**
   * @param spanNanos the length of the period in which items occur
   */
  RandomItems(SplittableRandom random, long startUnixNanos, int spanNanos) {
    this.random = random;
    this.startUnixNanos = startUnixNanos;
    this.spanNanos = spanNanos;
  }

  /** A request with spans, which are added to {@code sent}. */
  Message spans(int count, List<SentItem> sent) {
    TracesData.Builder request = TracesData.newBuilder();
    for (int left = count; left > 0; ) {
      Resource resource = resource();
      InstrumentationScope scope = scope();
      ScopeSpans.Builder spans = ScopeSpans.newBuilder().setScope(scope);
      for (int i = Math.min(left, random.nextInt(1, 400)); i > 0; i--, left--) {
        Span span = span();
        spans.addSpans(span);
        sent.add(SentItem.of(resource, scope, span));
      }
      request.addResourceSpans(
          ResourceSpans.newBuilder().setResource(resource).addScopeSpans(spans));
    }
    return request.build();
  }

  /** The same with log records. */
  Message records(int count, List<SentItem> sent) {
    LogsData.Builder request = LogsData.newBuilder();
    for (int left = count; left > 0; ) {
      Resource resource = resource();
      InstrumentationScope scope = scope();
      ScopeLogs.Builder records = ScopeLogs.newBuilder().setScope(scope);
      for (int i = Math.min(left, random.nextInt(1, 400)); i > 0; i--, left--) {
        LogRecord logRecord = logRecord();
        records.addLogRecords(logRecord);
        sent.add(SentItem.of(resource, scope, logRecord));
      }
      request.addResourceLogs(
          ResourceLogs.newBuilder().setResource(resource).addScopeLogs(records));
    }
    return request.build();
  }

  private Resource resource() {
    return Resource.newBuilder()
        .addAttributes(text("service.name", "service-" + random.nextInt(4)))
        .addAttributes(text("host.name", "host-" + random.nextInt(300)))
        .addAllAttributes(odd())
        .build();
  }

  private InstrumentationScope scope() {
    return InstrumentationScope.newBuilder()
        .setName(random.nextBoolean() ? "" : "library")
        .setVersion("" + random.nextInt(3))
        .addAllAttributes(odd())
        .build();
  }

  private Span span() {
    long start = time();
    boolean isSlow = random.nextInt(10) == 0;
    Span.Builder span =
        Span.newBuilder()
            .setTraceId(ByteString.fromHex(String.format("%032x", ++made / 3 + 1)))
            .setSpanId(ByteString.fromHex(String.format("%016x", made)))
            .setName("operation-" + skewed(30))
            .setKindValue(random.nextInt(6))
            .setStartTimeUnixNano(start)
            .setEndTimeUnixNano(start + random.nextInt(isSlow ? 100_000 : 1_000))
            .setStatus(
                Status.newBuilder()
                    .setCodeValue(random.nextInt(3))
                    .setMessage(random.nextInt(4) == 0 ? "late" : ""))
            .addAllAttributes(attributes(isSlow));
    for (int i = random.nextInt(4); i > 0; i--) {
      span.addEvents(
          Span.Event.newBuilder().setName(one("tried", "", "failed")).addAllAttributes(odd()));
    }
    if (random.nextInt(20) == 0) {
      span.addLinks(Span.Link.newBuilder().addAllAttributes(odd()));
    }
    return span.build();
  }

  private LogRecord logRecord() {
    made++;
    boolean isSevere = random.nextInt(10) == 0;
    return LogRecord.newBuilder()
        .setTimeUnixNano(time())
        .setSeverityNumberValue(isSevere ? 17 : random.nextInt(10))
        .setSeverityText(isSevere ? "ERROR" : "")
        .setEventName(random.nextInt(3) == 0 ? "event" : "")
        .setBody(AnyValue.newBuilder().setStringValue("body " + made))
        .addAllAttributes(attributes(isSevere))
        .build();
  }

  private long time() {
    return startUnixNanos + random.nextInt(spanNanos);
  }

  private String one(String... choices) {
    return choices[random.nextInt(choices.length)];
  }

  /** Below {@code bound}, small ones most often: half of them is 0, a quarter is 1 ... */
  private int skewed(int bound) {
    return Math.min(bound - 1, Long.numberOfTrailingZeros(random.nextLong()));
  }

  /**
   * @param isOdd whether the item is one of those that have something in common
   */
  private List<KeyValue> attributes(boolean isOdd) {
    List<KeyValue> attributes = new ArrayList<>(odd());
    attributes.add(text("id", "id-" + made));
    attributes.add(text("id.of.three", "id-" + made / 3));
    // Some accounts have a thousandth of all items, others a hundredth.
    int account = random.nextInt(200 + random.nextInt(1, 2_000));
    attributes.add(text("account", "account-" + (isOdd && random.nextBoolean() ? 7 : account)));
    attributes.add(text("region", isOdd ? "ldn" : one("ldn", "nyc", "tok")));
    attributes.add(number("size", random.nextInt(-50, 100_000)));
    attributes.add(number("code", random.nextInt(isOdd ? 30 : 99)));
    if (random.nextInt(100) == 0) {
      attributes.add(text("rare." + random.nextInt(50), "x"));
    }
    return attributes;
  }

  /** Few keys with values of any type; a key may come twice. */
  private List<KeyValue> odd() {
    List<KeyValue> attributes = new ArrayList<>();
    for (int i = random.nextInt(3); i > 0; i--) {
      attributes.add(text("twice", one(TEXTS)));
    }
    if (random.nextBoolean()) {
      attributes.add(KeyValue.newBuilder().setKey("any").setValue(any()).build());
    }
    return attributes;
  }

  private AnyValue any() {
    AnyValue.Builder value = AnyValue.newBuilder();
    return switch (random.nextInt(9)) {
      case 0 -> value.setStringValue(one(TEXTS)).build();
      case 1 -> value.setIntValue(random.nextInt(2)).build();
      case 2 -> value.setDoubleValue(random.nextInt(2)).build();
      case 3 -> value.setDoubleValue(Double.NaN).build();
      case 4 -> value.setBoolValue(random.nextBoolean()).build();
      case 5 -> value.setBytesValue(ByteString.copyFromUtf8(one(TEXTS))).build();
      case 6 ->
          value
              .setArrayValue(
                  ArrayValue.newBuilder()
                      .addValues(AnyValue.newBuilder().setStringValue(one(TEXTS))))
              .build();
      case 7 ->
          value
              .setKvlistValue(KeyValueList.newBuilder().addValues(text("key", one(TEXTS))))
              .build();
      default -> value.build();
    };
  }

  private static KeyValue text(String key, String value) {
    return KeyValue.newBuilder()
        .setKey(key)
        .setValue(AnyValue.newBuilder().setStringValue(value))
        .build();
  }

  private static KeyValue number(String key, long value) {
    return KeyValue.newBuilder()
        .setKey(key)
        .setValue(AnyValue.newBuilder().setIntValue(value))
        .build();
  }
}
