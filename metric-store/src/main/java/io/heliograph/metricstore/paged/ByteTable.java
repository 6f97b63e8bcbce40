package io.heliograph.metricstore.paged;

import io.heliograph.base.encoding.ByteInput;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;

/**
 * A table whose entries are a key and a value, either of which may be empty. The returned arrays
 * are shared, and must not be modified. Thread-safe.
 */
public final class ByteTable extends PagedTable<BytePage> {

  /** Reads the table's location from a root. */
  public ByteTable(ByteInput root, FrameSource file, PageCache cache) {
    super(root, file, cache);
  }

  @Override
  BytePage decode(ByteInput in, int page, int entries) {
    return new BytePage(in, entries);
  }

  public byte[] key(int entry) {
    int page = pageOf(entry);
    return slots().page(page).key(entry - directory().firstEntry(page));
  }

  /** The key's {@link io.heliograph.metricstore.series.SeriesParts#hash}, cached with its page. */
  public long[] keyHash(int entry) {
    int page = pageOf(entry);
    return slots().page(page).keyHash(entry - directory().firstEntry(page));
  }

  public ByteInput value(int entry) {
    int page = pageOf(entry);
    return slots().page(page).value(entry - directory().firstEntry(page));
  }

  private int pageOf(int entry) {
    int valid = checked(entry);
    return directory().pageOf(valid);
  }

  /** The value of a key in a searchable table. */
  public Optional<ByteInput> find(byte[] key) {
    if (size() == 0) {
      return Optional.empty();
    }
    BytePage page = slots().page(directory().pageOf(key));
    int position = page.search(key);
    return position < 0 ? Optional.empty() : Optional.of(page.value(position));
  }

  /**
   * Tests the entries of a searchable table that start with a prefix, in order, until one passes.
   */
  public boolean anyMatch(byte[] prefix, BiPredicate<byte[], ByteInput> test) {
    int first = size() == 0 ? 0 : directory().pageOf(prefix);
    for (int number = first; number < pageCount(); number++) {
      BytePage page = slots().page(number);
      int found = number == first ? page.search(prefix) : 0;
      for (int position = found < 0 ? -1 - found : found; position < page.size(); position++) {
        byte[] key = page.key(position);
        if (!Arrays.equals(key, 0, Math.min(key.length, prefix.length), prefix, 0, prefix.length)) {
          return false;
        }
        if (test.test(key, page.value(position))) {
          return true;
        }
      }
    }
    return false;
  }

  /** Visits the entries of a searchable table that start with a prefix, in order. */
  public void scan(byte[] prefix, BiConsumer<byte[], ByteInput> visitor) {
    var _ =
        anyMatch(
            prefix,
            (key, value) -> {
              visitor.accept(key, value);
              return false;
            });
  }
}
