package io.heliograph.bench.micro;

import org.openjdk.jmh.annotations.AuxCounters;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;

/**
 * Counts the items and bytes that a benchmark processed. JMH reports each field as a rate next to
 * the operation rate, which gives the cost per item or byte. Confined to one thread.
 */
@AuxCounters(AuxCounters.Type.OPERATIONS)
@State(Scope.Thread)
public class Handled {

  /** Spans, log records, points or values. */
  public long items;

  /** Input bytes, or output bytes for a benchmark that encodes data. */
  public long bytes;
}
