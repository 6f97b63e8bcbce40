package io.heliograph.receiver.redaction.words;

import java.util.List;

/**
 * A view of a string without its terminal colour sequences (ECMA-48). The sequences may be raw, or
 * escaped as JSON, Python, shells and rsyslog write them.
 *
 * <p>Mutable and reusable. Confined to one thread.
 */
public final class Colours extends TextView {

  private static final int ESCAPE = 0x1B;
  private static final List<String> ESCAPED = List.of("u001b", "u001B", "x1b", "x1B", "033", "e");
  private static final String RSYSLOG_ESCAPE = "#033";

  private byte[] plain = new byte[0];
  private int plainLength;

  /** Whether this is the byte that every coloured string contains. */
  public static boolean isTrigger(int character) {
    return character == '[';
  }

  /** Copies {@code array[from, to)} without its colours; false if it has none. */
  public boolean strip(byte[] array, int from, int to) {
    view(array, from, to);
    int index = from;
    while (index < to && endOfSequence(index) == index) {
      index++;
    }
    if (index == to) {
      return false;
    }
    plain = plain.length < to - from ? new byte[to - from] : plain;
    plainLength = 0;
    for (index = afterSequences(from); index < to; index = afterSequences(index + 1)) {
      plain[plainLength++] = text[index];
    }
    return true;
  }

  private int afterSequences(int from) {
    int index = from;
    for (int end = endOfSequence(index); end > index; end = endOfSequence(index)) {
      index = end;
    }
    return index;
  }

  /** The end of the sequence that starts at an index; the index itself if there is none. */
  private int endOfSequence(int index) {
    int start = afterEscape(index);
    if (start == index) {
      return index;
    }
    // tput resets the character set together with the colour.
    if (has(start, "(B")) {
      return start + 2;
    }
    int last = at(start) == '[' ? skip(start + 1, c -> isDigit(c) || isOneOf(c, ";:?")) : -1;
    return isLetter(at(last)) ? last + 1 : index;
  }

  private int afterEscape(int index) {
    int c = at(index);
    if (c == '\\' && at(index - 1) != '\\') {
      int name = afterBackslashes(index);
      for (int i = 0; i < ESCAPED.size(); i++) {
        if (has(name, ESCAPED.get(i))) {
          return name + ESCAPED.get(i).length();
        }
      }
    }
    if (c == '#' && has(index, RSYSLOG_ESCAPE)) {
      return index + RSYSLOG_ESCAPE.length();
    }
    return c == ESCAPE ? index + 1 : index;
  }

  /**
   * A finder that searches the last {@linkplain #strip stripped} text, and reports indexes of the
   * original. Colours before and after a word stay.
   */
  public WordFinder ignoredBy(WordFinder finder) {
    return new WordFinder() {

      // The index in the stripped text that corresponds to the position.
      private int plainIndex;

      @Override
      public boolean isTrigger(int character) {
        return finder.isTrigger(character);
      }

      @Override
      public void reset(byte[] array, int from, int to) {
        super.reset(array, from, to);
        finder.reset(plain, 0, plainLength);
        plainIndex = 0;
      }

      @Override
      public boolean next() {
        return finder.next()
            && found(afterSequences(advanceTo(finder.start())), advanceTo(finder.end()));
      }

      private int advanceTo(int index) {
        for (; plainIndex < index; plainIndex++) {
          position = afterSequences(position) + 1;
        }
        return position;
      }
    };
  }
}
