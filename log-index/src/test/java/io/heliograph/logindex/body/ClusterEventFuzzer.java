package io.heliograph.logindex.body;

import static io.heliograph.logindex.body.ClusterEventTest.record;
import static io.heliograph.logindex.body.ClusterEventTest.summary;
import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.api.FuzzedDataProvider;
import com.code_intelligence.jazzer.junit.FuzzTest;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Reads events whose fields are missing or have the wrong type. */
final class ClusterEventFuzzer {

  private static final List<String> WORDS =
      List.of(
          "apiVersion",
          "v1",
          "events.k8s.io/v1",
          "kind",
          "Event",
          "type",
          "Warning",
          "reason",
          "note",
          "message",
          "regarding",
          "involvedObject",
          "name",
          "namespace",
          "");

  @FuzzTest(maxDuration = "1m")
  void anyObject_readsTheSameInWatchAndPullMode(FuzzedDataProvider data) {
    Map<String, Object> event = map(data, 2);
    assertThat(summary(record(Map.of("type", "ADDED", "object", event))))
        .isEqualTo(summary(record(event)));
  }

  private static Map<String, Object> map(FuzzedDataProvider data, int depth) {
    Map<String, Object> map = new HashMap<>();
    for (int i = data.consumeInt(0, 8); i > 0; i--) {
      map.put(
          data.pickValue(WORDS),
          switch (data.consumeInt(0, depth > 0 ? 2 : 1)) {
            case 0 -> data.pickValue(WORDS);
            case 1 -> i;
            default -> map(data, depth - 1);
          });
    }
    return map;
  }
}
