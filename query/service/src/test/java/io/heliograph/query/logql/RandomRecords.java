package io.heliograph.query.logql;

import com.google.protobuf.ByteString;
import io.heliograph.query.Telemetry;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.ArrayValue;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.common.v1.KeyValueList;
import io.opentelemetry.proto.logs.v1.LogRecord;
import io.opentelemetry.proto.logs.v1.LogsData;
import io.opentelemetry.proto.logs.v1.ResourceLogs;
import io.opentelemetry.proto.logs.v1.ScopeLogs;
import io.opentelemetry.proto.resource.v1.Resource;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Log records whose attributes collide in their label names, on all levels and with all types.
 *
 * @param hasPlainServices whether {@code service_name} comes from one string attribute only
 */
public record RandomRecords(SplittableRandom random, boolean hasPlainServices) {

  private static final String[] KEYS = {
    "http.method",
    "http_method",
    "a-b",
    "a",
    "x",
    "x",
    "severity_text",
    "service.name",
    "service_name"
  };
  private static final String[] TEXTS = {
    "GET",
    "1",
    "1.5",
    "2s",
    "true",
    "",
    "[\"GET\"]",
    "connection reset",
    "x=2 took=5ms",
    "{\"x\":\"é\\n\"}"
  };

  /** A request whose records are within a few seconds after a time; some have equal times. */
  public LogsData request(long unixNanos) {
    LogsData.Builder request = LogsData.newBuilder();
    for (int i = random.nextInt(1, 4); i > 0; i--) {
      ScopeLogs.Builder scope = ScopeLogs.newBuilder();
      if (random.nextBoolean()) {
        scope.getScopeBuilder().setName(one("", "GET")).addAllAttributes(attributes(KEYS.length));
      }
      for (int j = random.nextInt(1, 12); j > 0; j--) {
        scope.addLogRecords(record(unixNanos + random.nextInt(12) * 500_000_000L));
      }
      request.addResourceLogs(
          ResourceLogs.newBuilder().setResource(resource()).addScopeLogs(scope));
    }
    return request.build();
  }

  /** A request with enough similar bodies for a page with templates, and with a few maps. */
  LogsData repetitive(long unixNanos) {
    ScopeLogs.Builder scope = ScopeLogs.newBuilder();
    for (int i = 0; i < 300; i++) {
      AnyValue.Builder body =
          scope.addLogRecordsBuilder().setTimeUnixNano(unixNanos).getBodyBuilder();
      if (i % 20 == 0) {
        KeyValueList.Builder map = body.getKvlistValueBuilder();
        map.addValuesBuilder().setKey("event").getValueBuilder().setStringValue("filled");
        map.addValuesBuilder().setKey("x").getValueBuilder().setBoolValue(random.nextBoolean());
      } else {
        String text =
            one("order %d failed took=%dms", "order %dfailed x=%d", "{\"id\":%d,\"x\":%d}");
        body.setStringValue(text.formatted(i, random.nextInt(20)) + " ".repeat(300));
      }
    }
    return LogsData.newBuilder()
        .addResourceLogs(ResourceLogs.newBuilder().addScopeLogs(scope))
        .build();
  }

  /** One request for each way to give the label x a value, most of them {@code order/1 filled}. */
  List<LogsData> spellings(long unixNanos) {
    List<LogRecord.Builder> records = new ArrayList<>();
    for (String line :
        List.of(
            "{\"x\":\"order/1 filled\"}",
            "{\"x\":\"order\\/1\ufffdfilled\"}",
            "{\"x\":\"\\u006frder/1 fi\\u006Cled\",\"cut",
            "{\"x\":\"rejected\",\"x\":\"order/1 filled\"}",
            "{\"x\":\"tab\\tquote\\\"Börse\",\"a\":0012345678}",
            "{\"a\":12345678901234567890123,\"x\":\"tab\\tquote\\\"B\\u00f6rse\"}",
            "{\"x\":\"\",\"a\":\"rejected\",\"_entry\":\"x=rejected\"}",
            "{\"_entry\":\"x=\\\"re\\\\u006aected\\\"\"}",
            "x=\"order/1 filled\" a=0012345678",
            "x=\"order/1\\u0020fille\\u0064\"",
            "x=re\u001b[0mjected",
            "x=\"it\\'s\"",
            "a=1 x=rejected")) {
      records.add(LogRecord.newBuilder().setBody(AnyValue.newBuilder().setStringValue(line)));
    }
    KeyValue.Builder x = KeyValue.newBuilder().setKey("x");
    x.getValueBuilder().setStringValue("order/1 filled");
    records.add(records.getLast().clone().addAttributes(x));
    AnyValue.Builder body = AnyValue.newBuilder();
    records.add(
        LogRecord.newBuilder()
            .setBody(body.setKvlistValue(KeyValueList.newBuilder().addValues(x))));
    records.add(
        LogRecord.newBuilder().setBody(body.setBytesValue(ByteString.copyFromUtf8("x=rejected"))));
    List<LogsData> requests = new ArrayList<>();
    for (LogRecord.Builder record : records) {
      LogsData.Builder request = LogsData.newBuilder();
      request
          .addResourceLogsBuilder()
          .addScopeLogsBuilder()
          .addLogRecords(record.setTimeUnixNano(unixNanos + requests.size()));
      requests.add(request.build());
    }
    return requests;
  }

  private Resource resource() {
    Resource.Builder resource =
        Resource.newBuilder()
            .addAllAttributes(attributes(KEYS.length - (hasPlainServices ? 2 : 0)));
    if (random.nextInt(4) > 0) {
      AnyValue name = AnyValue.newBuilder().setStringValue(one("GET", "1", "", "error")).build();
      resource.addAttributes(KeyValue.newBuilder().setKey("service.name").setValue(name));
    }
    return resource.build();
  }

  private LogRecord record(long unixNanos) {
    LogRecord.Builder record =
        LogRecord.newBuilder()
            .setTimeUnixNano(unixNanos)
            .setSeverityNumberValue(random.nextBoolean() ? 0 : random.nextInt(27))
            .setSeverityText(one("", "ERROR", "odd"))
            .setEventName(one("", "", "GET"))
            .addAllAttributes(attributes(KEYS.length));
    if (random.nextInt(10) > 0) {
      record.setBody(value(2));
    }
    if (random.nextBoolean()) {
      record.setTraceId(Telemetry.traceId(random.nextInt(3)));
    }
    return record.build();
  }

  private List<KeyValue> attributes(int keyCount) {
    List<KeyValue> attributes = new ArrayList<>();
    for (int i = 0; i < keyCount; i++) {
      if (random.nextInt(4) == 0) {
        // Labels with one key and one type have a path of their own.
        AnyValue value =
            hasPlainServices && KEYS[i].equals("a")
                ? AnyValue.newBuilder().setDoubleValue(random.nextInt(-4, 5) / 2.0).build()
                : value(1);
        KeyValue attribute = KeyValue.newBuilder().setKey(KEYS[i]).setValue(value).build();
        attributes.add(random.nextInt(attributes.size() + 1), attribute);
      }
    }
    return attributes;
  }

  public AnyValue value(int depth) {
    AnyValue.Builder value = AnyValue.newBuilder();
    switch (random.nextInt(depth > 0 ? 11 : 9)) {
      case 0 -> value.setIntValue(random.nextInt(-1, 3));
      case 1 -> value.setDoubleValue(random.nextInt(4) / 2.0);
      case 2 -> value.setBoolValue(random.nextBoolean());
      case 3 -> value.setBytesValue(ByteString.copyFromUtf8(one("GET", "")));
      case 4 -> value.clearValue();
      case 9 -> {
        ArrayValue.Builder array = value.getArrayValueBuilder();
        for (int i = random.nextInt(3); i > 0; i--) {
          array.addValues(value(depth - 1));
        }
      }
      case 10 -> {
        KeyValueList.Builder map = value.getKvlistValueBuilder();
        for (int i = random.nextInt(3); i > 0; i--) {
          map.addValuesBuilder().setKey(one("x", "b", "", "\"")).setValue(value(depth - 1));
        }
      }
      default -> value.setStringValue(one(TEXTS));
    }
    return value.build();
  }

  private String one(String... choices) {
    return choices[random.nextInt(choices.length)];
  }
}
