package io.heliograph.receiver.prometheus;

import io.heliograph.receiver.prometheus.RemoteWriteTag.Labels;
import io.heliograph.receiver.prometheus.RemoteWriteTag.TimeSeries;
import io.heliograph.receiver.translation.DefectException;
import io.heliograph.receiver.translation.LabelSet;
import io.heliograph.receiver.translation.PushLabel;
import io.heliograph.wire.FastPathKeyValue;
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
 * short, sorted, non-empty ASCII labels with a metric name, followed only by samples. Such a series
 * cannot have invalid labels. Any other series is read into a LabelSet, with the same result.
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
    // The tags and lengths between the strings are below 128, as ASCII is.
    if (to == NONE || name.isEmpty() || !Utf8.isAscii(array, from, to - from)) {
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
    long lastPrefix = 0;
    int lastKey = from;
    int lastKeyEnd = from;
    while (at < end && array[at] == Labels.LABELS_1) {
      int label = at + HEAD_BYTES;
      at = endOfField(array, at, end);
      if (at == NONE || at - from > LABEL_BYTES_MAX) {
        return NONE;
      }
      // A Label has the tags of a KeyValue, with a string in place of the AnyValue.
      int keyLength = FastPathKeyValue.keyLength(array, label, at - label);
      int keyAt = FastPathKeyValue.keyOffset(label);
      int valueAt = FastPathKeyValue.valueOffset(label, keyLength);
      if (keyLength <= 0 || valueAt == at || keyAt > array.length - Long.BYTES) {
        return NONE;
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
    return at;
  }

  /** The end of the field at {@code at}; NONE unless its length takes one byte and fits. */
  private static int endOfField(byte[] array, int at, int end) {
    int available = end - at - HEAD_BYTES;
    return available >= 0 && array[at + 1] >= 0 && array[at + 1] <= available
        ? at + HEAD_BYTES + array[at + 1]
        : NONE;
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
