package io.heliograph.receiver.redaction.words;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.util.HexFormat;

/**
 * Adjusts replacements so that JSON stays valid, including JSON within a string: a number that is
 * replaced becomes a string, and no escape sequence is cut in two. Other text is not affected.
 *
 * <p>Mutable and reusable. Confined to one thread.
 */
public final class JsonGuard extends TextView {

  /** The number of digits in a Unicode escape. */
  private static final int HEX_DIGITS = 4;

  private final QuoteContext context = new QuoteContext();
  private int start;
  private int end;

  /** The run of number characters around the last match. */
  private int numberStart;

  private int numberEnd;
  private boolean startsNumber;

  /** Starts on a new string. */
  public void reset(byte[] array, int from, int to) {
    view(array, from, to);
    context.reset(array, from, to);
    end = from;
    numberEnd = from;
  }

  /** Adjusts the range of the next match. */
  public void moveTo(int from, int to) {
    start = Math.max(from, end);
    int previousEnd = end;
    end = Math.max(to, start);
    context.advanceTo(start);
    startsNumber = false;
    if (context.isInJson() && start >= numberEnd && isNumberCharacter(at(start))) {
      numberStart = skipBack(start, JsonGuard::isNumberCharacter);
      numberEnd = skip(start, JsonGuard::isNumberCharacter);
      startsNumber = numberStart >= previousEnd && end <= numberEnd && isNumber();
    } else if (context.isInJsonString()) {
      avoidEscapes(previousEnd);
    }
  }

  private boolean isNumber() {
    int before = skipBack(numberStart, TextView::isBlank);
    while (isOneOf(at(before - 1), "nrt") && at(before - 2) == '\\') {
      before = skipBack(before - 1 - backslashesBefore(before - 1), TextView::isBlank);
    }
    int after = at(skip(numberEnd, TextView::isBlank));
    return (isDigit(at(numberStart)) || at(numberStart) == '-')
        && isOneOf(at(before - 1), ":[,")
        && isOneOf(after, ",]}\\");
  }

  private static boolean isNumberCharacter(int c) {
    return isDigit(c) || isOneOf(c, "+-.eE");
  }

  /** A pattern can match the n of an escaped line break, or the backslash of an escaped quote. */
  private void avoidEscapes(int previousEnd) {
    start = Math.min(end, afterEscape(start, previousEnd));
    int backslashes = escapingBackslashes(end, start);
    end = backslashes > 0 ? end - backslashes : afterEscape(end, start);
  }

  /** The end of the escape sequence that an index is within; the index itself if there is none. */
  private int afterEscape(int index, int floor) {
    if (isOneOf(at(index), "bfnrt/") && escapingBackslashes(index, floor) > 0) {
      return index + 1;
    }
    for (int letter = index; letter >= index - HEX_DIGITS; letter--) {
      if (at(letter) == 'u' && escapingBackslashes(letter, floor) > 0) {
        int end = letter + 1;
        while (end <= letter + HEX_DIGITS && HexFormat.isHexDigit(at(end))) {
          end++;
        }
        return Math.max(index, end);
      }
    }
    return index;
  }

  /** How many of the backslashes in {@code [floor, index)} escape the byte at the index. */
  private int escapingBackslashes(int index, int floor) {
    int first = index;
    while (first > floor && text[first - 1] == '\\') {
      first--;
    }
    return (index - first) % (1 << context.depth());
  }

  /** The start of the range to replace. The range may be empty. */
  public int start() {
    return start;
  }

  public int end() {
    return end;
  }

  /** Whether the match is the first in a JSON number, which then needs {@link #quote}s. */
  public boolean startsNumber() {
    return startsNumber;
  }

  public int numberStart() {
    return numberStart;
  }

  public int numberEnd() {
    return numberEnd;
  }

  /** A double quote, escaped for the nesting depth of the match. */
  public byte[] quote() {
    return ("\\".repeat(QuoteContext.backslashes(context.depth() + 1)) + '"').getBytes(US_ASCII);
  }
}
