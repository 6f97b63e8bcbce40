package io.heliograph.regex;

import static com.google.common.base.Preconditions.checkArgument;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * Substring search in bytes, testing eight positions at a time.
 *
 * <p>It scans for the two pattern bytes that are rarest in typical text, and compares the whole
 * pattern only where both match. Immutable.
 */
public final class ByteSearch {

  private static final VarHandle LONGS =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

  private static final long LOW_BITS = 0x0101010101010101L;
  private static final long HIGH_BITS = 0x8080808080808080L;

  /** The bit in which the cases of an ASCII letter differ. */
  private static final int CASE_BIT = 0x20;

  /** The common bytes of text and logs, most frequent first. */
  private static final String FREQUENT =
      " etaonirs0lc1d2p34u5m69=78g-.fhbv_y/wk:\",TEASIRCOND[](){}xzqjPLMFGHBUVWYKXJQZ";

  private final byte[] wanted;

  /** For each byte of {@link #wanted}, the bits to ignore. */
  private final byte[] ignored;

  /** The positions of the two bytes that are tested first. */
  private final int first;

  private final int second;

  /* These two bytes and their ignored bits, each repeated eight times. */
  private final long firstBytes;
  private final long secondBytes;
  private final long firstIgnored;
  private final long secondIgnored;

  private ByteSearch(byte[] wanted, byte[] ignored) {
    this.wanted = wanted;
    this.ignored = ignored;
    this.first = rarest(wanted, wanted.length);
    this.second = rarest(wanted, first);
    this.firstBytes = LOW_BITS * (wanted[first] & 0xff);
    this.secondBytes = LOW_BITS * (wanted[second] & 0xff);
    this.firstIgnored = LOW_BITS * ignored[first];
    this.secondIgnored = LOW_BITS * ignored[second];
  }

  /**
   * @param ignoreCase whether ASCII letters match in either case
   */
  public static ByteSearch of(String text, boolean ignoreCase) {
    return of(text.getBytes(UTF_8), ignoreCase);
  }

  /** Creates a search for bytes, which need not be UTF-8. */
  public static ByteSearch of(byte[] text, boolean ignoreCase) {
    checkArgument(text.length > 0, "search text must not be empty");
    byte[] wanted = text.clone();
    byte[] ignored = new byte[wanted.length];
    for (int i = 0; i < wanted.length; i++) {
      int lower = wanted[i] | CASE_BIT;
      if (ignoreCase && lower >= 'a' && lower <= 'z') {
        wanted[i] = (byte) lower;
        ignored[i] = CASE_BIT;
      }
    }
    return new ByteSearch(wanted, ignored);
  }

  /** The position of the rarest byte, other than {@code except} if possible. */
  private static int rarest(byte[] wanted, int except) {
    int rarest = except == 0 ? wanted.length - 1 : 0;
    for (int i = 0; i < wanted.length; i++) {
      if (i != except && rank(wanted[i]) > rank(wanted[rarest])) {
        rarest = i;
      }
    }
    return rarest;
  }

  private static int rank(byte value) {
    int rank = FREQUENT.indexOf(value);
    return rank < 0 ? FREQUENT.length() : rank;
  }

  /** The length of the pattern in bytes. */
  public int length() {
    return wanted.length;
  }

  /** A byte of the pattern; in lower case if its case is ignored. */
  public byte at(int index) {
    return wanted[index];
  }

  /** Whether a byte matches the pattern at an index. */
  public boolean matchesAt(int index, byte value) {
    return (value | ignored[index]) == wanted[index];
  }

  /** A search for the bytes {@code [from, to)} of the pattern, at least one. */
  public ByteSearch part(int from, int to) {
    return new ByteSearch(
        Arrays.copyOfRange(wanted, from, to), Arrays.copyOfRange(ignored, from, to));
  }

  /** The index of the first occurrence in {@code data[from, to)}, or -1. */
  public int find(byte[] data, int from, int to) {
    int at = from;
    int last = to - wanted.length;
    // Words may reach past the range, which is cheaper than testing its last bytes one by one.
    int end = Math.min(last, data.length - Long.BYTES - Math.max(first, second));
    for (at = nextWord(data, at, end); at <= end; at = nextWord(data, at + Long.BYTES, end)) {
      for (long hits = hits(data, at); hits != 0; hits &= hits - 1) {
        int hit = at + (Long.numberOfTrailingZeros(hits) >>> 3);
        if (hit <= last && isAt(data, hit)) {
          return hit;
        }
      }
    }
    while (at <= last) {
      if (isAt(data, at)) {
        return at;
      }
      at++;
    }
    return -1;
  }

  /**
   * The first word with a candidate, or the first that begins after {@code end}. The compiler
   * unrolls this loop only if it contains no other.
   */
  private int nextWord(byte[] data, int from, int end) {
    int at = from;
    while (at <= end && hits(data, at) == 0) {
      at += Long.BYTES;
    }
    return at;
  }

  /** Sets the high bit for each of eight positions at which the pattern may begin. */
  private long hits(byte[] data, int at) {
    long other =
        (((long) LONGS.get(data, at + first) | firstIgnored) ^ firstBytes)
            | (((long) LONGS.get(data, at + second) | secondIgnored) ^ secondBytes);
    // The lowest zero byte has its high bit set here. Higher bytes may be false positives.
    return (other - LOW_BITS) & ~other & HIGH_BITS;
  }

  private boolean isAt(byte[] data, int at) {
    for (int i = 0; i < wanted.length; i++) {
      if (!matchesAt(i, data[at + i])) {
        return false;
      }
    }
    return true;
  }

  /** Whether {@code data[from, to)} has only ASCII bytes. */
  static boolean isAscii(byte[] data, int from, int to) {
    long found = 0;
    int at = from;
    while (at + Long.BYTES <= to) {
      found |= (long) LONGS.get(data, at);
      at += Long.BYTES;
    }
    while (at < to) {
      found |= data[at++];
    }
    return (found & HIGH_BITS) == 0;
  }
}
