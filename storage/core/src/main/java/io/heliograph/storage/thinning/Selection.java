package io.heliograph.storage.thinning;

import static com.google.common.base.Preconditions.checkArgument;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.filter.FilterCodec;
import java.util.List;

/**
 * The spans or log records that any of the components selects. Immutable.
 *
 * @param traces selects the spans and log records of these traces
 * @param traceSampleRate selects those of a {@linkplain TraceSet#isSampled sample} of all traces
 * @param records selects log records only
 */
public record Selection(TraceSet traces, double traceSampleRate, List<Records> records) {

  public static final Selection ALL =
      new Selection(TraceSet.EMPTY, 1, List.of(new Records(Filter.ALL, 1)));

  /** A sample of the matching log records: by trace ID, and without one by log position. */
  public record Records(Filter filter, double sampleRate) {

    public Records {
      checkRate(sampleRate);
    }
  }

  public Selection {
    checkRate(traceSampleRate);
    records = List.copyOf(records);
  }

  private static void checkRate(double rate) {
    checkArgument(rate >= 0 && rate <= 1, "invalid sample rate: %s (expected: 0 to 1)", rate);
  }

  /** Whether any trace may be selected. */
  public boolean hasTraces() {
    return traceSampleRate > 0 || traces.size() > 0;
  }

  /** Whether the trace with a {@link TraceSet#hash} is selected. */
  public boolean hasTrace(long hash) {
    return TraceSet.isSampled(hash, traceSampleRate) || traces.contains(hash);
  }

  void encode(ByteOutput out) {
    traces.encode(out);
    out.u64(Double.doubleToLongBits(traceSampleRate));
    out.list(
        records,
        some -> {
          FilterCodec.encode(some.filter(), out);
          out.u64(Double.doubleToLongBits(some.sampleRate()));
        });
  }

  static Selection decode(ByteInput in) {
    TraceSet traces = TraceSet.decode(in);
    double traceSampleRate = Double.longBitsToDouble(in.u64());
    List<Records> records =
        in.list(() -> new Records(FilterCodec.decode(in), Double.longBitsToDouble(in.u64())));
    return new Selection(traces, traceSampleRate, records);
  }
}
