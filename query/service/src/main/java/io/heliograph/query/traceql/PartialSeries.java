package io.heliograph.query.traceql;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.query.shard.codec.ShardCodecs;
import io.heliograph.traceql.metrics.SeriesAccumulator;
import io.heliograph.traceql.syntax.Printer;
import io.heliograph.traceql.syntax.Query;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * One shard's partial result of a TraceQL metrics query. The result of another server stays encoded
 * until it is merged. Confined to one thread at a time.
 */
final class PartialSeries {

  /** A query is sent as its text, so that the wire format does not depend on the syntax tree. */
  static final ShardCodecs CODECS =
      ShardCodecs.DEFAULT
          .via(Query.Metrics.class, String.class, Printer::print, Queries::metrics)
          .with(PartialSeries.class, PartialSeries::encode, PartialSeries::decode);

  private final Optional<SeriesAccumulator> own;
  private final byte[] encoded;

  PartialSeries(SeriesAccumulator own) {
    this(Optional.of(own), new byte[0]);
  }

  private PartialSeries(Optional<SeriesAccumulator> own, byte[] encoded) {
    this.own = own;
    this.encoded = encoded;
  }

  private void encode(ByteOutput out) {
    own.ifPresent(accumulator -> accumulator.encode(out));
    out.bytes(encoded);
  }

  private static PartialSeries decode(ByteInput in) {
    return new PartialSeries(Optional.empty(), in.bytes(in.remaining()));
  }

  /**
   * Merges the results of all shards.
   *
   * @param empty called if no result is this server's own
   */
  static SeriesAccumulator merge(List<PartialSeries> shards, Supplier<SeriesAccumulator> empty) {
    SeriesAccumulator total =
        shards.stream().flatMap(shard -> shard.own.stream()).findFirst().orElseGet(empty);
    for (PartialSeries shard : shards) {
      if (shard.own.isEmpty()) {
        total.merge(new ByteInput(shard.encoded));
      }
    }
    return total;
  }
}
