package io.heliograph.metricstore.span;

import static java.util.Objects.requireNonNull;

import io.heliograph.storage.encoding.ByteInput;
import io.heliograph.storage.encoding.ByteOutput;
import io.heliograph.storage.page.Bytes;
import io.heliograph.storage.page.BytesDictionary;
import io.heliograph.wire.Slice;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The sums of one kind in one step, by {@link StepKey}. Keys beyond the cardinality limit are
 * combined under the empty key. Confined to one thread.
 */
final class KeyedSums<T> {

  private static final byte[] OVERFLOW = new byte[0];

  private final Supplier<T> begin;
  private final BytesDictionary keys = new BytesDictionary();
  private final List<T> sums = new ArrayList<>();

  KeyedSums(Supplier<T> begin) {
    this.begin = begin;
  }

  /**
   * Returns the sums for a key, creating them if necessary.
   *
   * @param room decides whether a key that is new in this step is within the limit
   */
  T of(StepKey key, KnownKeys room) {
    int number = keys.find(key.bytes(), 0, key.length());
    if (number < 0) {
      number =
          room.admits(key)
              ? keys.add(key.bytes(), 0, key.length())
              : keys.add(OVERFLOW, 0, OVERFLOW.length);
      if (number == sums.size()) {
        sums.add(begin.get());
      }
    }
    return sums.get(number);
  }

  /** Removes the sums whose key strings match the predicate. */
  void removeIf(BiPredicate<Bytes, Bytes> matches) {
    Map<Bytes, T> kept = new LinkedHashMap<>();
    Slice text = new Slice();
    for (int i = 0; i < sums.size(); i++) {
      if (isOverflow(i)
          || !matches.test(StepKey.kept(first(i, text)), StepKey.kept(second(i, text)))) {
        kept.put(keys.entry(i), at(i));
      }
    }
    keys.clear();
    sums.clear();
    kept.forEach((key, sum) -> {
      var _ = keys.add(key);
      sums.add(sum);
    });
  }

  int size() {
    return sums.size();
  }

  T at(int number) {
    return requireNonNull(sums.get(number));
  }

  boolean isOverflow(int number) {
    return keys.length(number) == 0;
  }

  int number(int entry) {
    return StepKey.number(keys.data(), keys.start(entry));
  }

  Slice first(int number, Slice into) {
    return StepKey.first(keys.data(), keys.start(number), into);
  }

  Slice second(int number, Slice into) {
    return StepKey.second(keys.data(), keys.start(number), keys.length(number), into);
  }

  void encode(ByteOutput out, BiConsumer<T, ByteOutput> encoding) {
    out.varint(sums.size());
    for (int i = 0; i < sums.size(); i++) {
      out.byteString(keys.data(), keys.start(i), keys.length(i));
      encoding.accept(sums.get(i), out);
    }
  }

  void decode(ByteInput in, Function<ByteInput, T> decoding) {
    for (int left = in.count(); left > 0; left--) {
      byte[] key = in.byteString();
      var _ = keys.add(key, 0, key.length);
      sums.add(decoding.apply(in));
    }
  }
}
