package io.heliograph.receiver.prometheus;

import io.heliograph.receiver.prometheus.RemoteWriteTag.Labels;
import io.heliograph.receiver.prometheus.RemoteWriteTag.TimeSeries;
import io.heliograph.receiver.translation.DefectException;
import io.heliograph.receiver.translation.LabelSet;
import io.heliograph.receiver.translation.PushLabel;
import io.heliograph.wire.OtlpTag;
import io.heliograph.wire.Slice;
import io.heliograph.wire.Utf8;
import io.heliograph.wire.WireWriter;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The fast path for remote write 1.0. Reads a series in one pass if it has the most common form:
 * sorted, non-empty ASCII labels with short names, with a metric name, followed only by samples.
 * Such a series cannot have invalid labels. Any other series is read into a LabelSet, with the same
 * result.
 *
 * <p>Mutable and reused. Confined to one thread.
 */
final class FastPathSeries {

  /** Far below the limits of a LabelSet. */
  private static final int LABEL_BYTES_MAX = 1 << 14;

  /** A tag and a length of one byte each. */
  private static final int HEAD_BYTES = 2;

  private static final int NONE = -1;

  private static final VarHandle BIG_ENDIAN =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

  // None of these names is longer than a prefix.
  private static final long METRIC_NAME = prefix(SeriesWriter.METRIC_NAME);
  private static final long JOB = prefix(SeriesWriter.JOB);
  private static final long INSTANCE = prefix(SeriesWriter.INSTANCE);

  private final Slice name = new Slice();
  private final Slice job = new Slice();
  private final Slice instance = new Slice();
  private final Slice samples = new Slice();
  private final WireWriter attributes = new WireWriter();
  private final Slice key = new Slice();
  private final Slice value = new Slice();

  private @Nullable LabelSet labels;

  /**
   * Makes {@link #read} add the labels to a set, in place of encoding them; null to encode them.
   */
  void collectInto(@Nullable LabelSet target) {
    labels = target;
  }

  /** Reads a TimeSeries; false if it has another form. */
  boolean read(Slice series) throws DefectException {
    name.clear();
    job.clear();
    instance.clear();
    attributes.reset();
    byte[] array = series.array();
    int from = series.offset();
    int to = readLabels(array, from, series.end());
    if (to == NONE || name.isEmpty()) {
      return false;
    }
    samples.wrap(array, to, series.end() - to);
    int at = to;
    while (at != NONE && at < series.end()) {
      at = array[at] == TimeSeries.SAMPLES ? endOfField(array, at, series.end()) : NONE;
    }
    return at != NONE;
  }

  /** Returns where the labels end, or NONE. */
  private int readLabels(byte[] array, int from, int end) throws DefectException {
    int at = from;
    int unchecked = from;
    long lastPrefix = 0;
    int lastKey = from;
    int lastKeyEnd = from;
    while (at < end && array[at] == Labels.LABELS_1) {
      int field = at;
      at = endOfField(array, field, end);
      if (at == NONE || at - from > LABEL_BYTES_MAX) {
        return NONE;
      }
      int label = contentOf(array, field);
      int valueAt = valueOffset(array, label, at);
      int keyAt = label + HEAD_BYTES;
      if (valueAt == NONE || valueAt == at || keyAt > array.length - Long.BYTES) {
        return NONE;
      }
      int keyLength = array[label + 1];
      if (label > field + HEAD_BYTES) {
        // Tags and short lengths pass as ASCII. The lengths of a long label, such as a cgroup, do
        // not.
        if (!Utf8.isAscii(array, unchecked, field - unchecked)
            || !Utf8.isAscii(array, keyAt, keyLength)) {
          return NONE;
        }
        unchecked = valueAt;
      }
      long prefix = prefix(array, keyAt, keyLength);
      if (prefix <= lastPrefix
          && Arrays.compare(array, lastKey, lastKeyEnd, array, keyAt, keyAt + keyLength) >= 0) {
        return NONE;
      }
      lastPrefix = prefix;
      lastKey = keyAt;
      lastKeyEnd = keyAt + keyLength;
      if (labels != null) {
        PushLabel added = labels.add();
        added.name().wrap(array, keyAt, keyLength);
        added.value().wrap(array, valueAt, at - valueAt);
      }
      if (prefix == METRIC_NAME && keyLength == SeriesWriter.METRIC_NAME.length) {
        name.wrap(array, valueAt, at - valueAt);
      } else if (prefix == JOB && keyLength == SeriesWriter.JOB.length) {
        job.wrap(array, valueAt, at - valueAt);
      } else if (prefix == INSTANCE && keyLength == SeriesWriter.INSTANCE.length) {
        instance.wrap(array, valueAt, at - valueAt);
      } else if (labels == null) {
        attributes.stringAttribute(
            OtlpTag.NumberPoint.ATTRIBUTES,
            key.wrap(array, keyAt, keyLength),
            value.wrap(array, valueAt, at - valueAt));
      }
    }
    return Utf8.isAscii(array, unchecked, at - unchecked) ? at : NONE;
  }

  /** Where a Label's value begins; NONE unless it has only a short name and then a value. */
  private static int valueOffset(byte[] array, int label, int end) {
    if (end - label < HEAD_BYTES
        || array[label] != RemoteWriteTag.Label.NAME
        || array[label + 1] <= 0) {
      return NONE;
    }
    int field = label + HEAD_BYTES + array[label + 1];
    return endOfField(array, field, end) == end && array[field] == RemoteWriteTag.Label.VALUE
        ? contentOf(array, field)
        : NONE;
  }

  /** The end of the field at {@code at}; NONE unless its length takes one or two bytes and fits. */
  private static int endOfField(byte[] array, int at, int end) {
    if (end - at < HEAD_BYTES || contentOf(array, at) > end) {
      return NONE;
    }
    int length = array[at + 1] >= 0 ? array[at + 1] : (array[at + 1] & 0x7F) | array[at + 2] << 7;
    int content = contentOf(array, at);
    return length >= 0 && length <= end - content ? content + length : NONE;
  }

  private static int contentOf(byte[] array, int field) {
    return field + HEAD_BYTES + (array[field + 1] < 0 ? 1 : 0);
  }

  /** The first eight bytes of a name, padded with zeros. ASCII names sort as these numbers do. */
  private static long prefix(byte[] array, int offset, int length) {
    long word = (long) BIG_ENDIAN.get(array, offset);
    return length >= Long.BYTES ? word : word & ~(-1L >>> (Byte.SIZE * length));
  }

  private static long prefix(byte[] name) {
    return prefix(Arrays.copyOf(name, Long.BYTES), 0, name.length);
  }

  Slice name() {
    return name;
  }

  /** Empty if the series has no such label. */
  Slice job() {
    return job;
  }

  /** Empty if the series has no such label. */
  Slice instance() {
    return instance;
  }

  /** Writes the other labels as the attributes of a NumberDataPoint. */
  void writeAttributes(WireWriter out) {
    out.raw(attributes.array(), 0, attributes.size());
  }

  /** The fields of the series after its labels. */
  Slice samples() {
    return samples;
  }
}
