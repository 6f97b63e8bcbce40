package io.heliograph.metricstore.span;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;

/** The durations of spans that succeeded and of spans that failed. Confined to one thread. */
record OutcomeSums(LogSums succeeded, LogSums failed) {

  OutcomeSums() {
    this(new LogSums(), new LogSums());
  }

  void add(double weight, boolean isError, double logMillis) {
    (isError ? failed : succeeded).add(weight, logMillis);
  }

  void encode(ByteOutput out) {
    succeeded.encode(out);
    failed.encode(out);
  }

  static OutcomeSums decode(ByteInput in) {
    OutcomeSums sums = new OutcomeSums();
    sums.succeeded.decode(in);
    sums.failed.decode(in);
    return sums;
  }
}
