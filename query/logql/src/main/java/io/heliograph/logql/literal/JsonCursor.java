package io.heliograph.logql.literal;

import io.heliograph.storage.filter.EscapedText;

/**
 * Reads a JSON document from its begin to its end without making objects of it. A document that is
 * damaged ends where the damage is: then there are no more keys, elements or values. Confined to
 * one thread.
 *
 * <p>The cursor stands before a value, which is taken by one of {@link #scalar}, {@link #skip}, or
 * {@link #enter} with a loop over {@link #nextKey} or {@link #nextElement} until that is false.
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
    /** Nothing that JSON knows. */
    DAMAGED
  }

  /** Values within each other beyond which a document counts as damaged. */
  private static final int DEPTH_MAX = 100;

  private byte[] text = new byte[0];
  private int at;
  private int end;
  private int depth;
  private boolean isDamaged;

  /** Whether nothing of the innermost object or array was read yet. */
  private boolean isFirst;

  private int start;
  private int stop;

  /** Goes to the begin of {@code source[from, to)}. */
  public void begin(byte[] source, int from, int to) {
    text = source;
    at = from;
    end = to;
    depth = 0;
    isDamaged = false;
    isFirst = false;
  }

  /** Whether the document was read to its end and is right; trailing text is an error. */
  public boolean isComplete() {
    toNext();
    return !isDamaged && at == end;
  }

  /** Where the last key or scalar begins, behind its quotation mark if it has one. */
  public int start() {
    return start;
  }

  /** Where the last key or scalar ends. */
  public int stop() {
    return stop;
  }

  /** The last key or string, with its escapes decoded. */
  public String decoded() {
    return EscapedText.decode(text, start, stop);
  }

  /** The byte that comes next. */
  public int position() {
    return at;
  }

  /** The type of the value that begins here. */
  public Kind kind() {
    int next = toNext();
    return switch (next) {
      case '{' -> Kind.OBJECT;
      case '[' -> Kind.ARRAY;
      case '"' -> Kind.STRING;
      case 't', 'f' -> Kind.BOOLEAN;
      case 'n' -> Kind.NULL;
      default -> next == '-' || isDigit(next) ? Kind.NUMBER : Kind.DAMAGED;
    };
  }

  private static boolean isDigit(int letter) {
    return letter >= '0' && letter <= '9';
  }

  /** Goes over white space; returns what is behind it, -1 at the end. */
  private int toNext() {
    while (at < end && text[at] <= ' ' && text[at] >= 0) {
      at++;
    }
    return at < end ? text[at] : -1;
  }

  private void damage() {
    isDamaged = true;
    at = end;
  }

  /** Goes into the object or array that begins here. */
  public void enter() {
    at++;
    isFirst = true;
    if (++depth > DEPTH_MAX) {
      damage();
    }
  }

  /** Goes to the value of the next key; false at the end of the object, which is left then. */
  public boolean nextKey() {
    if (!next('}')) {
      return false;
    }
    if (toNext() != '"' || !string()) {
      damage();
      return false;
    }
    if (toNext() != ':') {
      damage();
      return false;
    }
    at++;
    return true;
  }

  /** Goes to the next element; false at the end of the array, which is left then. */
  public boolean nextElement() {
    return next(']');
  }

  private boolean next(char closing) {
    int next = toNext();
    if (next == closing) {
      at++;
      depth--;
      isFirst = false;
      return false;
    }
    if (!isFirst && next == ',') {
      at++;
    } else if (!isFirst || next < 0) {
      damage();
    }
    isFirst = false;
    return !isDamaged;
  }

  /** Takes a string, number or word; false if it is damaged. */
  public boolean scalar() {
    boolean isRight =
        switch (kind()) {
          case STRING -> string();
          case NUMBER -> number();
          case BOOLEAN -> word("true") || word("false");
          case NULL -> word("null");
          default -> false;
        };
    if (!isRight) {
      damage();
    }
    return isRight;
  }

  private boolean string() {
    start = at + 1;
    stop = EscapedText.closingQuote(text, start, end);
    at = stop + 1;
    return stop >= 0;
  }

  private boolean word(String word) {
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
    boolean isRight = digits();
    if (isRight && at < end && text[at] == '.') {
      at++;
      isRight = digits();
    }
    if (isRight && at < end && (text[at] | 0x20) == 'e') {
      at++;
      at += at < end && (text[at] == '-' || text[at] == '+') ? 1 : 0;
      isRight = digits();
    }
    stop = at;
    return isRight;
  }

  private boolean digits() {
    int first = at;
    while (at < end && isDigit(text[at])) {
      at++;
    }
    return at > first;
  }

  /** Takes any value. */
  public void skip() {
    switch (kind()) {
      case OBJECT -> {
        enter();
        while (nextKey()) {
          skip();
        }
      }
      case ARRAY -> {
        enter();
        while (nextElement()) {
          skip();
        }
      }
      default -> {
        var _ = scalar();
      }
    }
  }
}
