package io.heliograph.exceptions;

import io.heliograph.wire.Slice;

/**
 * Reduces an error message to its first constant words, so that its occurrences can be counted.
 * Quoted text, values after {@code =}, and words with a digit, {@code @} or {@code /} become {@code
 * *}. Unlike the patterns of log search, the result depends on no other message, so all shards
 * agree on it. Confined to one thread.
 */
public final class ErrorPattern {

  /** The longest pattern, in bytes. */
  public static final int BYTES_MAX = 160;

  private static final int WORDS_MAX = 16;

  /** Only the start of a long message is read. */
  private static final int READ_BYTES_MAX = 1_024;

  /** A longer word is a value, such as a token. */
  private static final int WORD_BYTES_MAX = 80;

  private static final String SEPARATORS = "[](){}<>,;:=#|\"";
  private static final byte WILDCARD = '*';

  private final byte[] pattern = new byte[BYTES_MAX];
  private final Slice result = new Slice();
  private int length;

  /** The end of the last wildcard if no word has followed it, otherwise -1. */
  private int wildcardEnd;

  /** Returns the pattern of the first line of a UTF-8 message. It is valid until the next call. */
  public Slice of(Slice message) {
    byte[] text = message.array();
    int end = message.offset() + Math.min(message.length(), READ_BYTES_MAX);
    int words = 0;
    length = 0;
    wildcardEnd = -1;
    for (int at = message.offset(); at < end && words < WORDS_MAX && length < BYTES_MAX; ) {
      byte first = text[at];
      if (first == '\n' && length > 0) {
        break;
      }
      if (first == '"' || first == '\'') {
        at = quoteEnd(text, at, end);
        appendWildcard();
      } else if (isSeparator(first)) {
        appendSeparator(first);
        at++;
      } else {
        int wordEnd = wordEnd(text, at, end);
        boolean isCut = wordEnd == end && end < message.end();
        if (isCut || isValue(text, at, wordEnd)) {
          appendWildcard();
        } else if (appendWord(text, at, wordEnd)) {
          words++;
        } else {
          break;
        }
        at = wordEnd;
      }
    }
    return result.wrap(pattern, 0, length > 0 && pattern[length - 1] == ' ' ? length - 1 : length);
  }

  private static boolean isSeparator(byte letter) {
    return (letter >= 0 && letter <= ' ') || SEPARATORS.indexOf(letter) >= 0;
  }

  private static int quoteEnd(byte[] text, int start, int end) {
    int at = start + 1;
    while (at < end && text[at] != text[start]) {
      at += text[at] == '\\' ? 2 : 1;
    }
    return at + 1;
  }

  private static int wordEnd(byte[] text, int start, int end) {
    int at = start;
    while (at < end && !isSeparator(text[at])) {
      at++;
    }
    return at;
  }

  private boolean isValue(byte[] text, int start, int end) {
    for (int at = start; at < end; at++) {
      if ((text[at] >= '0' && text[at] <= '9') || text[at] == '@' || text[at] == '/') {
        return true;
      }
    }
    return end - start > WORD_BYTES_MAX || (length > 0 && pattern[length - 1] == '=');
  }

  /** Consecutive values, such as the parts of a timestamp, share one wildcard. */
  private void appendWildcard() {
    if (wildcardEnd < 0) {
      pattern[length++] = WILDCARD;
      wildcardEnd = length;
    }
    length = wildcardEnd;
  }

  private void appendSeparator(byte separator) {
    if (separator > ' ') {
      pattern[length++] = separator;
    } else if (length > 0 && pattern[length - 1] != ' ') {
      pattern[length++] = ' ';
    }
  }

  private boolean appendWord(byte[] text, int start, int end) {
    if (length + end - start > BYTES_MAX) {
      return false;
    }
    System.arraycopy(text, start, pattern, length, end - start);
    length += end - start;
    wildcardEnd = -1;
    return true;
  }
}
