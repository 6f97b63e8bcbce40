package io.heliograph.tracestore.red;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The sums of one group of spans, by step number. Sums from another shard stay encoded until they
 * are merged, because that form is a tenth of the size. Confined to one thread.
 */
public final class StepSums {

  private final SortedMap<Integer, Red> steps;
  private final byte[] encoded;

  /** Takes ownership of the sums. */
  public StepSums(SortedMap<Integer, Red> steps) {
    this(steps, new byte[0]);
  }

  private StepSums(SortedMap<Integer, Red> steps, byte[] encoded) {
    this.steps = steps;
    this.encoded = encoded;
  }

  /** Takes the rest of the input, which {@link #encode} wrote. */
  public static StepSums decode(ByteInput in) {
    return new StepSums(new TreeMap<>(), in.bytes(in.remaining()));
  }

  public void encode(ByteOutput out) {
    steps.forEach((step, red) -> {
      out.varint(step);
      red.encode(out);
    });
    out.bytes(encoded);
  }

  /**
   * Adds these sums to others, and must not be used afterwards.
   *
   * @param others null for none
   * @param memory called with the number of bytes before each allocation
   * @return the total
   */
  public SortedMap<Integer, Red> addTo(
      @Nullable SortedMap<Integer, Red> others, LongConsumer memory) {
    SortedMap<Integer, Red> total = others == null ? steps : sum(others, steps);
    for (ByteInput in = new ByteInput(encoded); in.remaining() > 0; ) {
      total.computeIfAbsent(in.size("step", Steps.COUNT_MAX), _ -> new Red(memory)).include(in);
    }
    return total;
  }

  /** Adds {@code other}, which must not be used afterwards, to {@code into} and returns that. */
  public static SortedMap<Integer, Red> sum(
      SortedMap<Integer, Red> into, SortedMap<Integer, Red> other) {
    other.forEach((step, red) -> {
      Red known = into.putIfAbsent(step, red);
      if (known != null) {
        known.include(red);
      }
    });
    return into;
  }
}
