package io.heliograph.base.profile;

import java.util.Comparator;

/**
 * A place in the code.
 *
 * @param function the name; for native code without symbols, its file and offset, such as {@code
 *     libc.so.6+0x1a2b}
 * @param file the source file or library; empty if unknown
 * @param line 0 if unknown
 */
public record Frame(String function, String file, int line) implements Comparable<Frame> {
  private static final Comparator<Frame> ORDER =
      Comparator.comparing(Frame::function)
          .thenComparing(Frame::file)
          .thenComparingInt(Frame::line);

  /** With an order, hash maps stay fast even if a sender's names collide. */
  @Override
  public int compareTo(Frame other) {
    return ORDER.compare(this, other);
  }
}
