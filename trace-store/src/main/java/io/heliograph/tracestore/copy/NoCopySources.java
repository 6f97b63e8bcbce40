package io.heliograph.tracestore.copy;

import io.heliograph.base.log.LogEnds;
import io.heliograph.base.warning.Warning;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.tracestore.span.TraceId;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.IntToLongFunction;

/** For a store that has all spans of its traces. A read of it may still be pinned. */
public record NoCopySources(Optional<LogEnds> pinned) implements CopySources {

  @Override
  public List<SpanCopy> copy(Collection<TraceId> traceIds) {
    return List.of();
  }

  @Override
  public List<Warning> gapWarnings(TraceId traceId, TimeRange range) {
    return List.of();
  }

  @Override
  public int destination() {
    return 0;
  }

  @Override
  public Object placement() {
    return NoCopySources.class;
  }

  @Override
  public List<CopiedExtents> extents(IntToLongFunction fromOffset, long rowsMax) {
    return List.of();
  }
}
