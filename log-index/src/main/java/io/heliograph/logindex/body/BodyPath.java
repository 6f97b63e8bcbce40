package io.heliograph.logindex.body;

import io.heliograph.storage.page.Bytes;
import java.util.Arrays;

/**
 * The path to a value, as keys joined by dots. {@code http.status} matches both {@code status}
 * nested in {@code http} and the flat key {@code http.status}. Immutable.
 */
final class BodyPath {

  /** Returned by {@link #after} for a key that isn't on the path. */
  static final int ELSEWHERE = -1;

  private final byte[] keys;

  BodyPath(String path) {
    this.keys = Bytes.utf8(path).toArray();
  }

  /**
   * Matches a key against the path and returns the position after it.
   *
   * @param before the position in the path reached by the enclosing keys
   */
  int after(int before, byte[] text, int from, int to) {
    int end = before + to - from;
    if (end > keys.length || !Arrays.equals(keys, before, end, text, from, to)) {
      return ELSEWHERE;
    }
    if (end == keys.length) {
      return end;
    }
    return keys[end] == '.' ? end + 1 : ELSEWHERE;
  }

  /** Whether the whole path has been matched at this position. */
  boolean endsAt(int position) {
    return position == keys.length;
  }
}
