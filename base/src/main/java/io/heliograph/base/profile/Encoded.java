package io.heliograph.base.profile;

import java.util.Arrays;
import java.util.HexFormat;

/**
 * The content of a protobuf field, such as the attributes of a sample. Compared by its unsigned
 * bytes. Immutable.
 */
public final class Encoded implements Comparable<Encoded> {

  public static final Encoded EMPTY = new Encoded(new byte[0]);

  private final byte[] content;

  private Encoded(byte[] content) {
    this.content = content;
  }

  public static Encoded copyOf(byte[] source, int offset, int length) {
    return new Encoded(Arrays.copyOfRange(source, offset, offset + length));
  }

  public static Encoded copyOf(byte[] source) {
    return new Encoded(source.clone());
  }

  public int length() {
    return content.length;
  }

  /** The backing array. Callers must not modify it. */
  public byte[] unsafeArray() {
    return content;
  }

  @Override
  public int compareTo(Encoded other) {
    return Arrays.compareUnsigned(content, other.content);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Encoded that && Arrays.equals(content, that.content);
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(content);
  }

  @Override
  public String toString() {
    return HexFormat.of().formatHex(content);
  }
}
