package io.heliograph.templates;

/**
 * A text that grows, but not beyond what anybody reads in an annotation or a line. Confined to one
 * thread.
 */
public final class BoundedText {

  /** In UTF-16 code units. */
  static final int LENGTH_MAX = 1 << 20;

  /** Most lines are so long, or not much longer. */
  private static final int CAPACITY = 100;

  private final StringBuilder text = new StringBuilder(CAPACITY);

  /** Throws if a text of this length would be too long. */
  static void require(long length) {
    if (length > LENGTH_MAX) {
      throw new TemplateException("text: more than " + LENGTH_MAX + " characters");
    }
  }

  public BoundedText append(String part) {
    require((long) text.length() + part.length());
    text.append(part);
    return this;
  }

  /** Appends {@code whole[from, to)}. */
  public BoundedText append(String whole, int from, int to) {
    require((long) text.length() + to - from);
    text.append(whole, from, to);
    return this;
  }

  /** Appends a text several times; not at all if the number is negative. */
  public BoundedText repeat(String part, long times) {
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
