package io.heliograph.receiver.redaction.words;

import com.google.re2j.Matcher;
import com.google.re2j.Pattern;
import io.heliograph.wire.Utf8;

/** Finds the matches of a regular expression, or of its group named {@value #GROUP}. */
public final class PatternFinder extends WordFinder {

  /*
   * A single RE2 search takes linear time, but finding all matches does not: `a*b|a` reads a string
   * of a's to its end for each match. Reads are therefore counted, and when they exceed a linear
   * budget, the rest of the string is treated as one match. This may redact too much, but never too
   * little.
   */

  private static final String GROUP = "secret";

  /** A search reads a character a few times, and again for the group. */
  private static final int READS_PER_CHARACTER = 64;

  private final Pattern pattern;
  private final int group;
  private final Characters characters = new Characters();
  private final Matcher matcher;

  /** The index of the character that starts at {@link #position}. */
  private int character;

  private long readsLeft;

  public PatternFinder(Pattern pattern) {
    this.pattern = pattern;
    this.group = pattern.namedGroups().getOrDefault(GROUP, 0);
    this.matcher = pattern.matcher("");
  }

  @Override
  public boolean isTrigger(int character) {
    return true;
  }

  @Override
  public void reset(byte[] array, int from, int to) {
    super.reset(array, from, to);
    character = 0;
    // A literal prefix is compared again at each position.
    readsLeft = (to - from + 1L) * (READS_PER_CHARACTER + pattern.pattern().length());
    characters.decode();
    matcher.reset(characters);
  }

  @Override
  public boolean next() {
    while (position < limit) {
      if (readsLeft < 0) {
        return found(position, limit);
      }
      if (!matcher.find()) {
        return false;
      }
      if (matcher.start(group) < matcher.end(group)) {
        int from = advanceTo(matcher.start(group));
        return found(from, advanceTo(matcher.end(group)));
      }
    }
    return false;
  }

  /** Moves to a character, and returns the index of its first byte. */
  private int advanceTo(int index) {
    while (character < index) {
      int bytes = Math.max(1, Utf8.sequenceLength(text, position, limit));
      position += bytes;
      character += bytes == 4 ? 2 : 1;
    }
    return position;
  }

  /**
   * The text as UTF-16. Each invalid UTF-8 byte becomes one U+FFFD. On raw bytes, the matcher would
   * treat the following bytes as part of the invalid sequence.
   */
  private final class Characters implements CharSequence {

    private char[] decoded = new char[0];
    private boolean isAscii;
    private int length;

    void decode() {
      isAscii = Utf8.isAscii(text, begin, limit - begin);
      length = isAscii ? limit - begin : 0;
      if (!isAscii && decoded.length < limit - begin) {
        decoded = new char[limit - begin];
      }
      for (int index = begin; !isAscii && index < limit; ) {
        int bytes = Utf8.sequenceLength(text, index, limit);
        length += Character.toChars(bytes == 0 ? 0xFFFD : codePoint(index, bytes), decoded, length);
        index += Math.max(1, bytes);
      }
    }

    private int codePoint(int index, int bytes) {
      int codePoint = bytes == 1 ? text[index] : text[index] & (0x7F >> bytes);
      for (int i = 1; i < bytes; i++) {
        codePoint = codePoint << 6 | (text[index + i] & 0x3F);
      }
      return codePoint;
    }

    @Override
    public int length() {
      return length;
    }

    @Override
    public char charAt(int index) {
      readsLeft--;
      return isAscii ? (char) text[begin + index] : decoded[index];
    }

    @Override
    public CharSequence subSequence(int from, int to) {
      return new StringBuilder().append(this, from, to);
    }

    @Override
    public String toString() {
      return subSequence(0, length).toString();
    }
  }
}
