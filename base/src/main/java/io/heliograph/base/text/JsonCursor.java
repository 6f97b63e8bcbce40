package io.heliograph.base.text;

/**
 * Reads JSON without allocating, and reports where each key and value lies. A malformed document
 * ends at the first error: no further keys, elements or values are returned. Confined to one
 * thread.
 *
 * <p>The cursor is positioned before a value. Consume the value with {@link #scalar} or {@link
 * #skip}, or call {@link #enter} and then {@link #nextKey} or {@link #nextElement} until it returns
 * false.
 *
 * <p>Loggers also write near-JSON, such as {@code NaN}. A tolerant reader uses {@link #key}, {@link
 * #skipUnchecked} and {@link #accept} instead, and decides itself what may separate members.
 */
public final class JsonCursor {

  /** The type of a value. */
  public enum Kind {
    OBJECT,
    ARRAY,
    STRING,
    NUMBER,
    /** True or false. */
    BOOLEAN,
    NULL,
    /** Malformed JSON. */
    MALFORMED
  }

  /** Maximum nesting depth. A deeper document counts as malformed. */
  private static final int DEPTH_MAX = 100;

  private byte[] text = new byte[0];
  private int at;
  private int end;
  private int depth;
  private boolean isMalformed;

  /** Whether the cursor is before the first member of the innermost object or array. */
  private boolean isFirst;

  private int start;
  private int stop;

  /** Starts reading {@code source[from, to)}. */
  public void begin(byte[] source, int from, int to) {
    text = source;
    at = from;
    end = to;
    depth = 0;
    isMalformed = false;
    isFirst = false;
  }

  /** Whether the document was read to its end and is well formed. Trailing text is an error. */
  public boolean isComplete() {
    toNext();
    return !isMalformed && at == end;
  }

  /** Whether the part that was read so far has an error. */
  public boolean isMalformed() {
    return isMalformed;
  }

  /** The start of the last key or consumed value, after its opening quote if it has one. */
  public int start() {
    return start;
  }

  /** The end of the last key or consumed value, exclusive. */
  public int stop() {
    return stop;
  }

  /** The last key or string, with its escapes decoded. */
  public String decoded() {
    return EscapedText.decode(text, start, stop);
  }

  /** The index of the next byte. */
  public int position() {
    return at;
  }

  /** The type of the next value. */
  public Kind kind() {
    int next = toNext();
    return switch (next) {
      case '{' -> Kind.OBJECT;
      case '[' -> Kind.ARRAY;
      case '"' -> Kind.STRING;
      case 't', 'f' -> Kind.BOOLEAN;
      case 'n' -> Kind.NULL;
      default -> next == '-' || isDigit(next) ? Kind.NUMBER : Kind.MALFORMED;
    };
  }

  private static boolean isDigit(int letter) {
    return letter >= '0' && letter <= '9';
  }

  /** Skips whitespace and returns the next byte, or -1 at the end. */
  private int toNext() {
    at = afterSpace(text, at, end);
    return at < end ? text[at] : -1;
  }

  /** Whether a byte is a space or a control character. */
  public static boolean isSpace(byte letter) {
    return letter >= 0 && letter <= ' ';
  }

  /** The first index from {@code from} on that has no space, or {@code to}. */
  public static int afterSpace(byte[] text, int from, int to) {
    int index = from;
    while (index < to && isSpace(text[index])) {
      index++;
    }
    return index;
  }

  /** Consumes a bracket or a separator, if it is next. */
  public boolean accept(char letter) {
    boolean isNext = toNext() == letter;
    at += isNext ? 1 : 0;
    return isNext;
  }

  /** Ends the document with an error. */
  public void markMalformed() {
    isMalformed = true;
    at = end;
  }

  /** Enters the object or array at the cursor. */
  public void enter() {
    at++;
    isFirst = true;
    if (++depth > DEPTH_MAX) {
      markMalformed();
    }
  }

  /**
   * Advances to the value of the next key. At the end of the object, leaves it and returns false.
   */
  public boolean nextKey() {
    return next('}') && key();
  }

  /** Consumes a key and its colon. Returns false if they are malformed. */
  public boolean key() {
    if (toNext() != '"' || !string() || !accept(':')) {
      markMalformed();
    }
    return !isMalformed;
  }

  /** Advances to the next element. At the end of the array, leaves it and returns false. */
  public boolean nextElement() {
    return next(']');
  }

  private boolean next(char closing) {
    if (accept(closing)) {
      depth--;
      isFirst = false;
      return false;
    }
    if (isFirst ? at == end : !accept(',')) {
      markMalformed();
    }
    isFirst = false;
    return !isMalformed;
  }

  /** Consumes a string, number, boolean or null. Returns false if it is malformed. */
  public boolean scalar() {
    boolean isValid =
        switch (kind()) {
          case STRING -> string();
          case NUMBER -> number();
          case BOOLEAN -> literal("true") || literal("false");
          case NULL -> literal("null");
          default -> false;
        };
    if (!isValid) {
      markMalformed();
    }
    return isValid;
  }

  private boolean string() {
    start = at + 1;
    stop = EscapedText.closingQuote(text, start, end);
    at = stop + 1;
    return stop >= 0;
  }

  private boolean literal(String word) {
    start = at;
    for (int i = 0; i < word.length(); i++) {
      if (start + i >= end || text[start + i] != word.charAt(i)) {
        return false;
      }
    }
    stop = start + word.length();
    at = stop;
    return true;
  }

  private boolean number() {
    start = at;
    at += text[at] == '-' ? 1 : 0;
    boolean isValid = digits();
    if (isValid && at < end && text[at] == '.') {
      at++;
      isValid = digits();
    }
    if (isValid && at < end && (text[at] | 0x20) == 'e') {
      at++;
      at += at < end && (text[at] == '-' || text[at] == '+') ? 1 : 0;
      isValid = digits();
    }
    stop = at;
    return isValid;
  }

  private boolean digits() {
    int first = at;
    while (at < end && isDigit(text[at])) {
      at++;
    }
    return at > first;
  }

  /** Consumes a value of any type. */
  public void skip() {
    Kind kind = kind();
    if (kind != Kind.OBJECT && kind != Kind.ARRAY) {
      var _ = scalar();
      return;
    }
    int from = at;
    enter();
    while (kind == Kind.OBJECT ? nextKey() : nextElement()) {
      skip();
    }
    start = from;
    stop = at;
  }

  /** Consumes a value by counting brackets. Any word passes as a scalar. */
  public void skipUnchecked() {
    if (kind() == Kind.STRING) {
      var _ = scalar();
      return;
    }
    int from = at;
    int nesting = 0;
    do {
      switch (at < end ? text[at++] : ']') {
        case '"' -> {
          int close = EscapedText.closingQuote(text, at, end);
          nesting = close < 0 ? -1 : nesting;
          at = close + 1;
        }
        case '{', '[' -> nesting++;
        case '}', ']' -> nesting--;
        default -> at = nesting > 0 ? at : Math.max(at, wordEnd(from));
      }
    } while (nesting > 0 && at < end);
    start = from;
    stop = at;
    if (nesting != 0) {
      markMalformed();
    }
  }

  /** Consumes the word before the next space or separator, without checking it. */
  public void word() {
    toNext();
    start = at;
    stop = wordEnd(at);
    at = stop;
  }

  private int wordEnd(int from) {
    int to = from;
    while (to < end && text[to] > ' ' && ",]}:\"".indexOf(text[to]) < 0) {
      to++;
    }
    return to;
  }
}
