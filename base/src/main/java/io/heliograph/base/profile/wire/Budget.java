package io.heliograph.base.profile.wire;

import java.util.function.LongConsumer;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** The part of each {@link Limit} that a request has left. Confined to one thread. */
public final class Budget {
  private static final int RESERVATION_BYTES = 256 << 10;

  private final long[] left;
  private final LongConsumer memory;
  private long unreservedBytes;

  private Budget(ToLongFunction<Limit> max, LongConsumer memory) {
    this.memory = memory;
    this.left = Stream.of(Limit.values()).mapToLong(max).toArray();
  }

  public static Budget ofRequest() {
    return ofRequest(_ -> {});
  }

  /**
   * @param memory reserves the estimated bytes of the translation as it grows, and may throw to end
   *     it
   */
  public static Budget ofRequest(LongConsumer memory) {
    return new Budget(Limit::max, memory);
  }

  /** For acknowledged data, which must stay readable if a limit is lowered. */
  public static Budget unlimited() {
    return new Budget(_ -> Long.MAX_VALUE, _ -> {});
  }

  /**
   * Call this before the work or the allocation.
   *
   * @throws ProfileException if the limit is exceeded
   */
  @SuppressWarnings("EnumOrdinal") // A map would box a number for each frame.
  public void spend(Limit limit, long amount) {
    left[limit.ordinal()] -= amount;
    if (left[limit.ordinal()] < 0) {
      throw limit.exceeded();
    }
    unreservedBytes += amount * limit.heapBytes();
    if (unreservedBytes >= RESERVATION_BYTES) {
      memory.accept(unreservedBytes);
      unreservedBytes = 0;
    }
  }
}
