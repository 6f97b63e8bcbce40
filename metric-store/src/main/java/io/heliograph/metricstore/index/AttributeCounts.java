package io.heliograph.metricstore.index;

import com.google.common.collect.Comparators;
import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** Counts series by their attributes, over several indexes. Confined to one thread. */
public final class AttributeCounts {

  private static final List<PartKind> KINDS =
      List.of(PartKind.RESOURCE, PartKind.SCOPE, PartKind.ATTRIBUTES);

  /**
   * An attribute key of one kind of part.
   *
   * @param kind the kind of part that has the attribute
   */
  public record Key(PartKind kind, String name) {}

  /**
   * The series count of an attribute.
   *
   * @param anyValue OTLP bytes of its value
   */
  // Passed to the response without a copy.
  @SuppressWarnings("ArrayRecordComponent")
  public record OfAttribute(Key key, byte[] anyValue, int series) {}

  /**
   * The counts of a key.
   *
   * @param values number of distinct values
   * @param valueBytes total size of the distinct values
   * @param series number of series with this key
   */
  public record OfKey(Key key, int values, long valueBytes, int series) {

    OfKey plus(OfKey other) {
      return new OfKey(
          key, values + other.values, valueBytes + other.valueBytes, series + other.series);
    }
  }

  /** Series counts, keyed by the kind's index (one byte) followed by the term. */
  private final ByteKeys series = new ByteKeys();

  private final ByteOutput scratch = new ByteOutput(128);

  /** The approximate memory used. */
  public long sizeBytes() {
    return series.sizeBytes();
  }

  /** The number of distinct attributes. */
  public int size() {
    return series.size();
  }

  /**
   * Adds the series of an index.
   *
   * @param seriesOfPart the number of series that have each part, by kind
   */
  public void add(SeriesIndex index, List<SeriesTotals> seriesOfPart) {
    byte[] attributes = {SeriesTerm.ATTRIBUTE};
    for (PartKind kind : KINDS) {
      SeriesTotals counts = seriesOfPart.get(kind.index());
      index
          .terms(kind)
          .scan(
              attributes,
              (array, offset, length, parts) -> {
                int sum = counts.of(parts);
                if (sum > 0) {
                  add(kind, array, offset, length, sum);
                }
              });
    }
  }

  private void add(PartKind kind, byte[] array, int offset, int length, int count) {
    scratch.clear();
    scratch.u8(kind.index());
    scratch.bytes(array, offset, length);
    add(scratch.array(), 0, scratch.length(), count);
  }

  private void add(byte[] key, int offset, int length, int count) {
    int hash = ByteKeys.hash(key, offset, length);
    int number = series.find(hash, key, offset, length);
    if (number < 0) {
      series.add(hash, key, offset, length, count);
    } else {
      series.setValue(number, series.value(number) + count);
    }
  }

  /** Adds the counts of other series. */
  public void add(AttributeCounts other) {
    ByteKeys keys = other.series;
    for (int number = 0; number < keys.size(); number++) {
      add(keys.array(number), keys.offset(number), keys.length(number), keys.value(number));
    }
  }

  /** Encodes the counts for another server. */
  public void writeTo(ByteOutput out) {
    out.varint(series.size());
    for (int number = 0; number < series.size(); number++) {
      out.byteString(series.array(number), series.offset(number), series.length(number));
      out.varint(series.value(number));
    }
  }

  /** Decodes the output of {@link #writeTo}. */
  public static AttributeCounts readFrom(ByteInput in) {
    AttributeCounts counts = new AttributeCounts();
    for (int remaining = in.count(); remaining > 0; remaining--) {
      byte[] key = in.byteString();
      counts.add(key, 0, key.length, in.size());
    }
    return counts;
  }

  /** The attributes with the most series, in descending order. */
  public List<OfAttribute> greatest(int limit) {
    Comparator<Integer> mostSeriesFirst =
        Comparator.comparingInt((Integer number) -> -series.value(number))
            .thenComparing(this::bytes, Arrays::compareUnsigned);
    return IntStream.range(0, series.size())
        .boxed()
        .collect(Comparators.least(limit, mostSeriesFirst))
        .stream()
        .map(this::ofAttribute)
        .toList();
  }

  private byte[] bytes(int number) {
    int offset = series.offset(number);
    return Arrays.copyOfRange(series.array(number), offset, offset + series.length(number));
  }

  private byte[] term(int number) {
    byte[] bytes = bytes(number);
    return Arrays.copyOfRange(bytes, 1, bytes.length);
  }

  private OfAttribute ofAttribute(int number) {
    byte[] term = term(number);
    return new OfAttribute(key(number, term), SeriesTerm.anyValue(term), series.value(number));
  }

  private Key key(int number, byte[] term) {
    int kind = series.array(number)[series.offset(number)];
    return new Key(PartKind.all().get(kind), SeriesTerm.key(term));
  }

  /** All keys, in no order. */
  public Collection<OfKey> keys() {
    Map<Key, OfKey> keys = new HashMap<>();
    // The terms of a key are mostly adjacent, so it is decoded once for each such run.
    for (int first = 0, end = 0; first < series.size(); first = end) {
      byte[] term = term(first);
      int keyLength = 1 + SeriesTerm.prefixLength(term);
      long valueBytes = 0;
      int count = 0;
      for (; end < series.size() && startEqually(first, end, keyLength); end++) {
        valueBytes += series.length(end) - keyLength - 1;
        count += series.value(end);
      }
      Key key = key(first, term);
      keys.merge(key, new OfKey(key, end - first, valueBytes, count), OfKey::plus);
    }
    return keys.values();
  }

  private boolean startEqually(int first, int second, int length) {
    int a = series.offset(first);
    int b = series.offset(second);
    return series.length(second) >= length
        && Arrays.equals(series.array(first), a, a + length, series.array(second), b, b + length);
  }
}
