package io.heliograph.tracestore.copy;

import io.heliograph.base.log.LogEnds;
import io.heliograph.base.warning.Warning;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.tracestore.span.TraceId;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.IntToLongFunction;

/**
 * The other homes of one tenant's traces, as one read on one shard sees them. The implementation
 * reports a source that does not respond, from which nothing is then copied. Thread-safe.
 */
public interface CopySources {

  /** For a read of all frames of a store that has all spans of its traces. */
  CopySources NONE = new NoCopySources(Optional.empty());

  /** The number of the shard that receives the copies. */
  int destination();

  /** The frames of the destination's own store that the read sees; empty for all. */
  Optional<LogEnds> pinned();

  /** Fetches the spans of traces from their other homes; one copy per home, by shard number. */
  List<SpanCopy> copy(Collection<TraceId> traceIds);

  /** Warnings for the ingest log gaps of a trace's other homes that overlap a range. */
  List<Warning> gapWarnings(TraceId traceId, TimeRange range);

  /** A value that is equal for all reads in which each trace has the same homes. */
  Object placement();

  /**
   * Fetches the next extents from each shard that can have spans of the destination's traces.
   *
   * @param fromOffset returns, for a shard number, the log offset below which that shard's extents
   *     are already known
   * @param rowsMax the maximum number of spans that the sources may have to read to catch up
   * @throws io.heliograph.storage.budget.SearchBudgetExceededException if catching up costs more
   */
  List<CopiedExtents> extents(IntToLongFunction fromOffset, long rowsMax);
}
