package io.heliograph.logql.metric;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import java.util.List;

/**
 * One store's result of a {@link RangeScan}. A result from another server stays encoded until it is
 * merged, so that only the sum of all results takes the memory of objects. Confined to one thread
 * at a time.
 */
public final class ScanResult {

  /** One per aggregation of the scan; empty if the result is encoded. */
  private final List<RangePartial> partials;

  private final byte[] encoded;

  ScanResult(List<RangePartial> partials) {
    this(partials, new byte[0]);
  }

  private ScanResult(List<RangePartial> partials, byte[] encoded) {
    this.partials = partials;
    this.encoded = encoded;
  }

  /** Takes the output of {@link #writeTo}, which must fill the rest of the input. */
  public static ScanResult readFrom(ByteInput in) {
    return new ScanResult(List.of(), in.bytes(in.remaining()));
  }

  /** Encodes the result for another server. */
  public void writeTo(ByteOutput out) {
    partials.forEach(partial -> partial.writeTo(out));
    out.bytes(encoded);
  }

  boolean isEncoded() {
    return partials.isEmpty();
  }

  List<RangePartial> partials() {
    return partials;
  }

  /** Adds this result, which must not be used afterwards, to that of each aggregation. */
  void addTo(List<RangePartial> sums) {
    ByteInput in = new ByteInput(encoded);
    for (int i = 0; i < sums.size(); i++) {
      if (isEncoded()) {
        sums.get(i).mergeFrom(in);
      } else {
        sums.get(i).merge(partials.get(i));
      }
    }
  }
}
