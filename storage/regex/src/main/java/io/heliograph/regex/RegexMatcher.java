package io.heliograph.regex;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;

/**
 * Matches strings against a {@link Regex} in linear time. It caches automaton states, so it should
 * be reused for many strings. Confined to one thread.
 */
public final class RegexMatcher {

  private final Dfa dfa;

  RegexMatcher(Program program, MatchStartFinder startFinder) {
    dfa = new Dfa(program, startFinder);
  }

  /**
   * Charges time and memory to {@code budget} from now on. Without a budget there are no limits.
   */
  public void begin(MatchBudget budget) {
    dfa.begin(budget);
  }

  /**
   * Whether the UTF-8 text {@code data[offset, offset + length)} matches as a whole.
   *
   * <p>Exceptions of the {@linkplain #begin budget} propagate.
   */
  public boolean matches(byte[] data, int offset, int length) {
    int end = offset + length;
    if (dfa.matches(data, offset, end)) {
      return true;
    }
    // The automaton rejects invalid UTF-8, so retry such input with replacement characters.
    int stopped = dfa.stoppedAt();
    boolean maybeMalformed =
        stopped == end
            ? isTruncated(data, offset, end)
            : !ByteSearch.isAscii(data, offset, stopped + 1);
    if (!maybeMalformed) {
      return false;
    }
    byte[] read = new String(data, offset, length, UTF_8).getBytes(UTF_8);
    return !Arrays.equals(read, 0, read.length, data, offset, end)
        && dfa.matches(read, 0, read.length);
  }

  /** Whether otherwise valid UTF-8 ends in the middle of a code point. */
  private static boolean isTruncated(byte[] data, int from, int end) {
    int at = end - 1;
    while (at >= from && (data[at] & 0xc0) == 0x80) {
      at--;
    }
    return at >= from && data[at] < 0 && (data[at] & (0x80 >>> (end - at))) != 0;
  }
}
