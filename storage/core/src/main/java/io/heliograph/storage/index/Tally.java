package io.heliograph.storage.index;

import io.heliograph.storage.page.Bytes;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * How many rows have which key, such as the name of a service. The index keeps a tally of each
 * page, so that its rows can be counted without reading them. Immutable.
 *
 * @param rowCount rows that were looked at, whether they have a key or not
 * @param rowsByKey rows of each key, at least one, in the order of the keys; what keys are is up to
 *     the store
 */
public record Tally(long rowCount, Map<Bytes, Long> rowsByKey) {

  /** The tally of no rows. In the place of a page's tally it says that the page has to be read. */
  public static final Tally NONE = new Tally(0, Map.of());

  /** Memory of a key's objects. */
  private static final int KEY_BYTES = 100;

  /** Allows about a thousand keys: pages of more are rare, and their tallies a burden. */
  private static final int PAGE_BYTES_MAX = 128 << 10;

  public Tally {
    rowsByKey = Collections.unmodifiableMap(new TreeMap<>(rowsByKey));
  }

  /** This tally of a page, or {@link #NONE} if it is too large to be kept. */
  Tally ofPage() {
    return sizeBytes() <= PAGE_BYTES_MAX ? this : NONE;
  }

  /** Memory that it takes, roughly. */
  long sizeBytes() {
    return rowsByKey.keySet().stream().mapToLong(key -> KEY_BYTES + key.length()).sum();
  }
}
