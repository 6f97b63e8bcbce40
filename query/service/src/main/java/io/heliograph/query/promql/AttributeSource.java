package io.heliograph.query.promql;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.heliograph.metricstore.index.IndexCost;
import io.heliograph.metricstore.index.PartKind;
import io.heliograph.metricstore.index.SeriesIndex;
import io.heliograph.metricstore.index.SeriesTerm;
import io.heliograph.metricstore.index.TermExtractor;
import io.heliograph.metricstore.index.TermLookup;
import io.heliograph.wire.AttributesView;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The attributes that become one label. If a part has several, such as {@code a.b=1} and {@code
 * a_b=2}, the value is {@code 1;2}. Confined to one thread.
 *
 * <p>Reading a million parts is slow, and so is reading a million postings to test two series. So
 * it reads single parts until that has cost as much as the postings, and then inverts the postings
 * into an array.
 */
final class AttributeSource extends LabelSource {

  /** In {@link #inverted}: the part has several terms, and has to be read. */
  private static final int SEVERAL = -2;

  private final TermLookup terms;
  private final List<String> keys;
  private final List<byte[]> utf8Keys;
  private final LongConsumer memory;
  private final long valueCount;
  private final TermExtractor parts = new TermExtractor();
  private int @Nullable [] inverted;
  private long reads;
  private int lastOrdinal = -1;
  private int lastId;

  /**
   * @param keys sorted
   * @param memory reserves a number of bytes
   */
  AttributeSource(
      SeriesIndex index,
      PartKind kind,
      TermLookup terms,
      List<String> keys,
      ValueIds values,
      LongConsumer memory) {
    super(index, kind, values);
    this.terms = terms;
    this.keys = keys;
    this.utf8Keys = keys.stream().map(key -> key.getBytes(UTF_8)).toList();
    this.memory = memory;
    this.valueCount = keys.stream().mapToLong(terms::valueCount).sum();
  }

  /** Whether no part has one of the keys. */
  boolean isEmpty() {
    return valueCount == 0;
  }

  @Override
  void expect(int calls) {
    reads += calls;
  }

  @Override
  int id(int ordinal) {
    int[] ids = inverted;
    if (ids != null) {
      if (ids[ordinal] == SEVERAL) {
        ids[ordinal] = read(ordinal);
      }
      return ids[ordinal];
    }
    if (isEmpty()) {
      return ABSENT;
    }
    if (ordinal != lastOrdinal) {
      if (IndexCost.PART * reads++ > index.partCount(kind) + IndexCost.TERM * valueCount) {
        inverted = invert();
        return id(ordinal);
      }
      lastId = read(ordinal);
      lastOrdinal = ordinal;
    }
    return lastId;
  }

  private int read(int ordinal) {
    AttributesView attributes = parts.attributes(kind, index.part(kind, ordinal));
    String joined = null;
    for (byte[] key : utf8Keys) {
      int at = attributes.indexOf(key);
      if (at >= 0) {
        // Attributes are sorted by key, and the last value of a repeated key wins.
        while (at + 1 < attributes.size() && attributes.at(at + 1).key().contentEquals(key)) {
          at++;
        }
        String text = TermTexts.text(attributes.at(at).value());
        joined = joined == null ? text : joined + ";" + text;
      }
    }
    return joined == null ? ABSENT : values.id(joined);
  }

  private int[] invert() {
    memory.accept((long) Integer.BYTES * index.partCount(kind));
    int[] ids = new int[index.partCount(kind)];
    Arrays.fill(ids, ABSENT);
    for (String key : keys) {
      byte[] prefix = SeriesTerm.attributePrefix(key);
      terms.scan(
          prefix,
          (array, offset, length, postings) -> {
            int id = values.id(TermTexts.text(array, offset, length, prefix.length));
            postings.forEachRun((from, to) -> {
              for (int part = from; part < to; part++) {
                ids[part] = ids[part] == ABSENT ? id : SEVERAL;
              }
            });
          });
    }
    return ids;
  }

  @Override
  Optional<List<byte[]>> terms(Set<String> texts) {
    Optional<Set<String>> pieces =
        keys.size() == 1 ? Optional.of(texts) : ValueMatcher.withEnds(texts, ';');
    List<byte[]> all = new ArrayList<>();
    for (String key : keys) {
      Optional<List<byte[]>> ofKey = pieces.flatMap(known -> TermTexts.terms(terms, key, known));
      if (ofKey.isEmpty()) {
        return ofKey;
      }
      all.addAll(ofKey.get());
    }
    return Optional.of(all);
  }

  @Override
  long scanCost(String prefix) {
    if (keys.size() > 1) {
      return super.scanCost(prefix);
    }
    return prefix.isEmpty() ? IndexCost.TERM * valueCount : valueCount;
  }

  @Override
  boolean anyValue(String prefix, BiPredicate<String, TermLookup.Parts> test) {
    if (keys.size() > 1) {
      return super.anyValue(prefix, test);
    }
    byte[] key = SeriesTerm.attributePrefix(keys.getFirst());
    TermLookup.TermPredicate ofTerm =
        (array, offset, length, postings) ->
            test.test(TermTexts.text(array, offset, length, key.length), postings);
    return TermTexts.prefixes(key, prefix).stream().anyMatch(one -> terms.anyTerm(one, ofTerm));
  }
}
