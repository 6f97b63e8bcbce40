package io.heliograph.storage.thinning;

import static com.google.common.base.Preconditions.checkArgument;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.base.encoding.Checksum;
import io.heliograph.base.encoding.CorruptBytesException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A piece of an encoded {@link Thinning}, which may be larger than a frame. Immutable.
 *
 * @param checksum of the whole encoded decision, which tells the parts of two decisions apart
 * @param index from 0 to {@code count - 1}
 */
@SuppressWarnings("ArrayRecordComponent") // The bytes are never compared or changed.
public record DecisionPart(int checksum, int index, int count, byte[] bytes) {

  private static final int BYTES_MAX = 1 << 20;

  /** Two full sets of traces, and room for filters. */
  private static final int COUNT_MAX = 80;

  /** Divides a decision. */
  public static List<DecisionPart> of(Thinning decision) {
    ByteOutput out = new ByteOutput(1 << 10);
    decision.encode(out);
    int checksum = Checksum.of(out.array(), 0, out.length());
    int count = Math.ceilDiv(out.length(), BYTES_MAX);
    checkArgument(count <= COUNT_MAX, "thinning decision is too large: %s bytes", out.length());
    List<DecisionPart> parts = new ArrayList<>();
    for (int from = 0; from < out.length(); from += BYTES_MAX) {
      byte[] bytes =
          Arrays.copyOfRange(out.array(), from, Math.min(out.length(), from + BYTES_MAX));
      parts.add(new DecisionPart(checksum, parts.size(), count, bytes));
    }
    return parts;
  }

  /**
   * Reverses {@link #of}.
   *
   * @throws CorruptBytesException if they are not all parts of one decision, in order
   */
  public static Thinning join(List<DecisionPart> parts) {
    ByteOutput out = new ByteOutput(parts.stream().mapToInt(part -> part.bytes.length).sum());
    parts.forEach(part -> out.bytes(part.bytes));
    if (Checksum.of(out.array(), 0, out.length()) != parts.getLast().checksum) {
      throw new CorruptBytesException("checksum mismatch in a thinning decision");
    }
    return Thinning.decode(new ByteInput(out.array(), 0, out.length()));
  }

  public boolean isLast() {
    return index == count - 1;
  }

  public void encode(ByteOutput out) {
    out.u32(checksum);
    out.varint(index);
    out.varint(count);
    out.byteString(bytes);
  }

  public static DecisionPart decode(ByteInput in) {
    return new DecisionPart(
        in.u32(), in.size("part", COUNT_MAX), in.size("parts", COUNT_MAX), in.byteString());
  }
}
