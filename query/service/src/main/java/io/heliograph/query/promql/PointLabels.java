package io.heliograph.query.promql;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.heliograph.promql.series.Labels;
import io.heliograph.query.call.StoredOtlp;
import io.heliograph.wire.AnyValueType;
import io.heliograph.wire.KeyValueView;
import io.heliograph.wire.Slice;
import io.heliograph.wire.WireCursor;
import io.heliograph.wire.metric.PrometheusReplica;
import io.opentelemetry.proto.common.v1.AnyValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Reads labels from the bytes of data point attributes. It hashes all of them, but creates strings
 * only for those that the query keeps. Confined to one thread.
 */
final class PointLabels {

  /**
   * The labels of one list of attributes.
   *
   * @param hash the {@link LabelHash} of all labels that the list shows
   * @param isRegular false if the rules of {@link SeriesNaming} are needed instead: if two keys
   *     become one label, or if the resource or scope competes for a label
   * @param hasReplica whether the list has a {@link PrometheusReplica} label, which is not in the
   *     hash
   */
  record Decoded(Labels kept, long hash, boolean isRegular, boolean hasReplica) {}

  private static final Decoded IRREGULAR = new Decoded(Labels.EMPTY, 0, false, false);
  private static final Set<String> RESERVED = Set.of(Labels.METRIC_NAME, "job", "instance");

  /** The treatment of one attribute key. */
  private final class Key {
    final String name;
    final byte[] utf8;
    final String label;
    final long hash;
    final boolean isKept;
    final boolean isKeptByOriginalName;
    final boolean isReserved;
    final boolean isReplica;

    /** The number of the last list that had the label. The keys of one label share it. */
    final int[] lastList;

    /** The key that last followed this one. Most lists have the same keys as the previous one. */
    Key successor = this;

    Key(String name) {
      this.name = name;
      utf8 = name.getBytes(UTF_8);
      label = areLabels ? name : AttributeNaming.label(name);
      hash = LabelHash.ofName(label);
      isReplica = areLabels && PrometheusReplica.NAMES.contains(label);
      isKept = request.kept().contains(label) && (!isReplica || isRequested());
      isKeptByOriginalName =
          !name.equals(label)
              && request.requested().contains(name)
              && request.kept().contains(name);
      isReserved = RESERVED.contains(label);
      lastList = lastListOfLabel.computeIfAbsent(label, _ -> new int[1]);
    }

    Key next(Slice key) {
      if (!key.contentEquals(successor.utf8)) {
        successor = keys.of(key);
      }
      return successor;
    }

    boolean isRequested() {
      return request.requested().contains(label) || request.requested().contains(name);
    }
  }

  private final LabelRequest request;
  private final boolean areLabels;
  private final Map<String, int[]> lastListOfLabel = new HashMap<>();
  private final DecodedStrings<Key> keys;
  private final DecodedStrings<String> values;
  private final WireCursor cursor = new WireCursor();
  private final KeyValueView attribute = new KeyValueView();
  private final List<String> pairs = new ArrayList<>();
  private final Key beforeFirst;
  private int listCount;

  /**
   * @param areLabels whether the keys came from Prometheus, and need no translation
   * @param onGrowth runs when {@link #sizeBytes} has grown
   */
  PointLabels(LabelRequest request, boolean areLabels, Runnable onGrowth) {
    this.keys = new DecodedStrings<>(Key::new, onGrowth);
    this.values = new DecodedStrings<>(text -> text, onGrowth);
    this.request = request;
    this.areLabels = areLabels;
    this.beforeFirst = new Key("");
  }

  /** Decodes an OTLP KeyValueList. */
  Decoded of(byte[] list) {
    listCount++;
    pairs.clear();
    long hash = 0;
    boolean hasReplica = false;
    Key key = beforeFirst;
    for (cursor.reset(list, 0, list.length); cursor.nextField(); ) {
      attribute.wrap(list, cursor.offset(), cursor.length());
      key = key.next(attribute.key());
      Slice value = text();
      if (key.isReserved
          || key.lastList[0] == listCount
          || (value.isEmpty() && key.isRequested())) {
        return IRREGULAR;
      }
      key.lastList[0] = listCount;
      if (!value.isEmpty()) {
        hash += key.isReplica ? 0 : LabelHash.ofLabel(key.hash, value);
        hasReplica |= key.isReplica;
        keep(key, value);
      }
    }
    return new Decoded(Labels.ofPairs(pairs), hash, true, hasReplica);
  }

  private void keep(Key key, Slice value) {
    if (key.isKeptByOriginalName) {
      pairs.add(key.name);
      pairs.add(values.of(value));
    }
    if (key.isKept) {
      pairs.add(key.label);
      pairs.add(values.of(value));
    }
  }

  /** The current attribute's value as a label value, in UTF-8. */
  private Slice text() {
    if (attribute.value().type() == AnyValueType.STRING) {
      return attribute.value().content();
    }
    byte[] text =
        StoredOtlp.read(
                AnyValue.parser(), attribute.valueMessage().toByteArray(), AttributeNaming::text)
            .getBytes(UTF_8);
    return new Slice().wrap(text, 0, text.length);
  }

  /** The approximate memory of the names and values so far. */
  long sizeBytes() {
    return 3 * keys.sizeBytes() + values.sizeBytes();
  }
}
