package io.heliograph.receiver.profile;

import io.heliograph.base.profile.wire.Message;
import io.heliograph.base.profile.wire.ProfileException;
import io.opentelemetry.proto.common.v1.KeyValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The labels that Pyroscope's Java agent sends beside a recording. An event has only their numbers.
 * Immutable.
 *
 * @param contexts the labels of each value of the event field contextId
 * @param strings also has the values of the event field spanName
 */
record JfrLabels(Map<Long, List<KeyValue>> contexts, Map<Long, String> strings) {
  static final JfrLabels NONE = new JfrLabels(Map.of(), Map.of());

  // LabelsSnapshot, Context, and the entries of their maps
  private static final int CONTEXTS = 1;
  private static final int STRINGS = 2;
  private static final int LABELS = 1;
  private static final int KEY = 1;
  private static final int VALUE = 2;

  static JfrLabels read(Translation translation, byte[] part) {
    return ProfileException.reading(
        "the labels of the recording",
        "",
        () -> read(translation.message(translation.unpack(part))));
  }

  private static JfrLabels read(Message snapshot) {
    Map<Long, String> strings = new HashMap<>();
    snapshot
        .messages(STRINGS)
        .forEach(each -> strings.put(each.number(KEY), each.message(VALUE).text()));
    Map<Long, List<KeyValue>> contexts = new HashMap<>();
    for (Message context : snapshot.messages(CONTEXTS)) {
      contexts.put(
          context.number(KEY),
          context.message(VALUE).messages(LABELS).stream()
              .map(label ->
                  SampleLabels.text(
                      strings.getOrDefault(label.number(KEY), ""),
                      strings.getOrDefault(label.number(VALUE), "")))
              .toList());
    }
    return new JfrLabels(contexts, strings);
  }

  List<KeyValue> of(long contextId, long spanName) {
    List<KeyValue> labels = new ArrayList<>(contexts.getOrDefault(contextId, List.of()));
    String name = strings.get(spanName);
    if (name != null) {
      labels.add(SampleLabels.text("span_name", name));
    }
    return labels;
  }
}
