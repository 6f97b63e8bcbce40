package io.heliograph.templates;

/**
 * A string builder with a length limit far above any useful annotation or log line. Confined to one
 * thread.
 */
public final class BoundedStringBuilder {

  /** The maximum length, in UTF-16 code units. */
  static final int LENGTH_MAX = 1 << 20;

  /** The initial capacity, about the length of a typical line. */
  private static final int CAPACITY = 100;

  private final StringBuilder text = new StringBuilder(CAPACITY);

  /** Throws if the length exceeds the limit. */
  static void require(long length) {
    if (length > LENGTH_MAX) {
      throw new TemplateException("template output is longer than " + LENGTH_MAX + " characters");
    }
  }

  public BoundedStringBuilder append(String part) {
    require((long) text.length() + part.length());
    text.append(part);
    return this;
  }

  /** Appends {@code source[from, to)}. */
  public BoundedStringBuilder append(String source, int from, int to) {
    require((long) text.length() + to - from);
    text.append(source, from, to);
    return this;
  }

  /** Appends a string repeatedly. A negative count appends nothing. */
  public BoundedStringBuilder repeat(String part, long times) {
    int count = Math.clamp(times, 0, LENGTH_MAX + 1);
    require(text.length() + (long) count * part.length());
    text.repeat(part, count);
    return this;
  }

  @Override
  public String toString() {
    return text.toString();
  }
}
