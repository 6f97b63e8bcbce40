package io.heliograph.logindex.body;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.wire.log.LogRecordView;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.KeyValueList;
import io.opentelemetry.proto.logs.v1.LogRecord;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterEventTest {

  private static final Map<String, String> POD =
      Map.of("kind", "Pod", "namespace", "shop", "name", "cart-0");

  @ParameterizedTest
  @CsvSource({
    "v1, message, involvedObject, Normal, 9",
    "events.k8s.io/v1, note, regarding, Warning, 13"
  })
  void watchedAndPulledEvents_haveASummaryAndASeverity(
      String version, String messageKey, String subjectKey, String type, int severity) {
    Map<String, ?> event =
        Map.of(
            "apiVersion",
            version,
            "kind",
            "Event",
            "type",
            type,
            "reason",
            "Failed",
            messageKey,
            "No image",
            subjectKey,
            POD);

    for (byte[] sent :
        new byte[][] {record(event), record(Map.of("type", "ADDED", "object", event))}) {
      assertThat(summary(sent)).hasValue("Pod shop/cart-0 Failed: No image");
      assertThat(RecordLevel.found(new LogRecordView().wrap(sent, 0, sent.length)))
          .isEqualTo(severity);
    }
  }

  @Test
  void otherObjects_areNotEvents() {
    assertThat(
            summary(
                record(Map.of("apiVersion", "audit.k8s.io/v1", "kind", "Event", "regarding", POD))))
        .isEmpty();
    assertThat(summary(record(Map.of("apiVersion", "v1", "kind", "Pod", "involvedObject", POD))))
        .isEmpty();
    assertThat(summary(record(Map.of("apiVersion", "v1", "kind", "Event", "involvedObject", "x"))))
        .isEmpty();
    assertThat(summary(record(Map.of("type", "Warning", "object", "door")))).isEmpty();
    assertThat(summary(new byte[0])).isEmpty();
  }

  static Optional<String> summary(byte[] logRecord) {
    return ClusterEvent.of(logRecord, new byte[0]).map(ClusterEvent::summary);
  }

  /** Encodes a record whose body consists of maps, strings and integers. */
  static byte[] record(Object body) {
    return LogRecord.newBuilder().setBody(value(body)).build().toByteArray();
  }

  private static AnyValue.Builder value(Object value) {
    if (value instanceof Map<?, ?> map) {
      KeyValueList.Builder entries = KeyValueList.newBuilder();
      new TreeMap<Object, Object>(map)
          .forEach((key, item) ->
              entries.addValuesBuilder().setKey(key.toString()).setValue(value(item)));
      return AnyValue.newBuilder().setKvlistValue(entries);
    }
    return value instanceof Integer number
        ? AnyValue.newBuilder().setIntValue(number)
        : AnyValue.newBuilder().setStringValue(value.toString());
  }
}
