package io.heliograph.storage.filter;

import io.heliograph.base.encoding.Bytes;
import io.heliograph.base.text.Escapes;
import java.lang.Character.UnicodeScript;
import java.util.ArrayList;
import java.util.List;

/**
 * Splits UTF-8 text into lower-case words, identically for indexing and for queries. Reusable;
 * confined to one thread.
 */
public final class Tokenizer {

  /*
   * A word is a longest run of letters, digits, marks and underscores of any script, so identifiers,
   * hexadecimal numbers and camelCase names are one word each. In addition:
   *
   *   - a full stop between two ASCII digits joins them: 12.5, 10.0.0.1 and v1.2.3 are one word;
   *   - a UUID in its usual form is one word, hyphens included: as five words it would cost five
   *     times as much and find nothing better;
   *   - a character of a script that is written without spaces (Han, Kana, Thai, ...) is a word of
   *     its own; several of them in a row are found as a phrase.
   *
   * Everything else is a separator, so paths, URLs and key=value text split at their punctuation.
   * Lower-casing works per code point, independent of locale. Invalid UTF-8 bytes are also
   * separators. Invisible characters are removed first; see VisibleText.
   *
   * A string with escaped separators has a second reading, in which they are spaces; see Escapes.
   */

  /** An ASCII letter, digit or underscore. */
  private static final int WORD = 1;

  private static final int DIGIT = 2;

  /** A byte that lower-casing may change. */
  private static final int NOT_LOWER = 4;

  /**
   * The kind of each byte, as a combination of these flags. A table is used because branches on
   * text predict badly.
   */
  private static final byte[] KINDS = new byte[256];

  static {
    for (int letter = 0; letter < KINDS.length; letter++) {
      KINDS[letter] = (byte) kindOf(letter);
    }
  }

  private byte[] lowered = new byte[256];

  /** Receives the words of a string in order. */
  @FunctionalInterface
  public interface TokenSink {
    /** One lower-cased word; the array is valid during the call only. */
    void token(byte[] buffer, int offset, int length);
  }

  private static int kindOf(int letter) {
    if (letter >= '0' && letter <= '9') {
      return WORD | DIGIT;
    }
    if (letter >= 'A' && letter <= 'Z') {
      return WORD | NOT_LOWER;
    }
    if (letter >= 0x80) {
      return NOT_LOWER;
    }
    return (letter >= 'a' && letter <= 'z') || letter == '_' ? WORD : 0;
  }

  private static int kind(byte letter) {
    return KINDS[letter & 0xff];
  }

  /** Whether a byte is an ASCII letter, digit or underscore. */
  static boolean isAsciiWordPart(byte letter) {
    return (kind(letter) & WORD) != 0;
  }

  /** Passes the words of {@code text[offset, offset + length)} to {@code sink}. */
  public void tokenize(byte[] text, int offset, int length, TokenSink sink) {
    if (VisibleText.isPlain(text, offset, offset + length)) {
      tokenizeAsWritten(text, offset, length, sink);
    } else {
      byte[] visible = VisibleText.of(text, offset, offset + length);
      tokenizeAsWritten(visible, 0, visible.length, sink);
    }
  }

  /**
   * Passes the words of the string's second reading, in which {@linkplain Escapes escapes} are
   * separators. Passes nothing if it has no escapes.
   */
  void tokenizeUnescaped(byte[] text, int offset, int length, TokenSink sink) {
    if (VisibleText.isPlain(text, offset, offset + length)) {
      tokenizeBlanked(text, offset, offset + length, sink);
    } else {
      byte[] visible = VisibleText.of(text, offset, offset + length);
      tokenizeBlanked(visible, 0, visible.length, sink);
    }
  }

  private void tokenizeBlanked(byte[] text, int from, int to, TokenSink sink) {
    if (Escapes.next(text, from, to) < to) {
      tokenizeAsWritten(Escapes.blanked(text, from, to), 0, to - from, sink);
    }
  }

  /**
   * Passes each word of both readings at least once, in any order: for {@code a\nb}, a, nb and b.
   * Does the same for the string with its {@linkplain EscapedLetters escaped letters} decoded.
   */
  public void tokenizeForIndex(byte[] text, int offset, int length, TokenSink sink) {
    tokenizeVisible(text, offset, length, sink);
    EscapedLetters.decode(text, offset, offset + length)
        .ifPresent(decoded -> tokenizeVisible(decoded.unsafeArray(), 0, decoded.length(), sink));
  }

  private void tokenizeVisible(byte[] text, int offset, int length, TokenSink sink) {
    if (VisibleText.isPlain(text, offset, offset + length)) {
      tokenizeBothReadings(text, offset, offset + length, sink);
    } else {
      byte[] visible = VisibleText.of(text, offset, offset + length);
      tokenizeBothReadings(visible, 0, visible.length, sink);
    }
  }

  /** The readings differ only between an escape and the next space. */
  private void tokenizeBothReadings(byte[] text, int from, int to, TokenSink sink) {
    tokenizeAsWritten(text, from, to - from, sink);
    int escape = Escapes.next(text, from, to);
    while (escape < to) {
      int start = Escapes.end(text, escape, to);
      escape = Escapes.next(text, start, to);
      int end = start;
      while (end < escape && text[end] != ' ') {
        end++;
      }
      tokenizeAsWritten(text, start, end - start, sink);
    }
  }

  private void tokenizeAsWritten(byte[] text, int offset, int length, TokenSink sink) {
    int end = offset + length;
    int at = offset;
    while (at < end) {
      int stop = wordEnd(text, at, end);
      if (stop > at) {
        emit(text, at, stop, sink);
        at = stop;
      } else {
        at += separatorLength(text, at, end);
      }
    }
  }

  /** The words of a string. */
  public List<Bytes> words(Bytes text) {
    List<Bytes> words = new ArrayList<>();
    tokenize(text.unsafeArray(), 0, text.length(), collectingSink(words));
    return words;
  }

  private static TokenSink collectingSink(List<Bytes> words) {
    return (buffer, offset, length) -> words.add(Bytes.copyOf(buffer, offset, length));
  }

  private static int separatorLength(byte[] text, int at, int end) {
    return text[at] >= 0 ? 1 : Utf8Chars.length(Utf8Chars.codePoint(text, at, end));
  }

  /** The end of the word that starts at {@code from}, or {@code from} if no word starts there. */
  static int wordEnd(byte[] text, int from, int end) {
    if (isUuid(text, from, end)) {
      return from + UuidText.LENGTH;
    }
    int at = from;
    while (at < end) {
      if (isAsciiWordPart(text[at])) {
        at++;
      } else if (text[at] >= 0) {
        if (!joinsDigits(text, at, from, end)) {
          return at;
        }
        at++;
      } else {
        int codePoint = Utf8Chars.codePoint(text, at, end);
        if (!isWord(codePoint)) {
          return at;
        }
        if (standsAlone(codePoint)) {
          return at == from ? at + Utf8Chars.length(codePoint) : at;
        }
        at += Utf8Chars.length(codePoint);
      }
    }
    return at;
  }

  private static boolean joinsDigits(byte[] text, int at, int from, int end) {
    return text[at] == '.'
        && at > from
        && at + 1 < end
        && (kind(text[at - 1]) & kind(text[at + 1]) & DIGIT) != 0;
  }

  private static boolean isUuid(byte[] text, int from, int end) {
    if (!UuidText.isAt(text, from, end)) {
      return false;
    }
    int after = from + UuidText.LENGTH;
    return after == end || (kind(text[after]) == 0 && text[after] != '-');
  }

  private void emit(byte[] text, int from, int to, TokenSink sink) {
    int kinds = 0;
    for (int at = from; at < to; at++) {
      kinds |= kind(text[at]);
    }
    if ((kinds & NOT_LOWER) == 0) {
      sink.token(text, from, to - from);
    } else {
      int length = lower(text, from, to);
      sink.token(lowered, 0, length);
    }
  }

  private int lower(byte[] text, int from, int to) {
    if (lowered.length < 2 * (to - from)) {
      lowered = new byte[2 * (to - from)];
    }
    int length = 0;
    for (int at = from; at < to; ) {
      int codePoint = Utf8Chars.codePoint(text, at, to);
      at += Utf8Chars.length(codePoint);
      length = Utf8Chars.write(Character.toLowerCase(codePoint), lowered, length);
    }
    return length;
  }

  private static boolean isWord(int codePoint) {
    if (codePoint == Utf8Chars.INVALID) {
      return false;
    }
    return Character.isLetterOrDigit(codePoint)
        || switch (Character.getType(codePoint)) {
          case Character.NON_SPACING_MARK,
              Character.COMBINING_SPACING_MARK,
              Character.ENCLOSING_MARK ->
              true;
          default -> false;
        };
  }

  /** Whether a letter belongs to a script that puts no spaces between words. */
  static boolean standsAlone(int codePoint) {
    if (codePoint < 0x0e00) {
      return false;
    }
    if (Character.isIdeographic(codePoint)) {
      return true;
    }
    UnicodeScript script = UnicodeScript.of(codePoint);
    return switch (script) {
      case HIRAGANA, KATAKANA, THAI, LAO, KHMER, MYANMAR -> true;
      default -> false;
    };
  }
}
