package io.heliograph.analysis.state;

import com.google.common.collect.Maps;
import io.heliograph.analysis.state.WorkSlice.Content;
import io.heliograph.analysis.state.WorkSlice.SeriesKey;
import io.heliograph.analysis.state.WorkSlice.SliceId;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.base.warning.Warning;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.tracestore.catalogue.Listing;
import io.heliograph.tracestore.catalogue.ServiceBatch;
import io.heliograph.tracestore.catalogue.WorkSelection;
import io.heliograph.tracestore.catalogue.WorkSeries;
import io.heliograph.tracestore.read.ReadOutcome;
import io.heliograph.tracestore.red.Steps;
import io.heliograph.wire.trace.SpanWork;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Provides the same work as {@link StoredWork}, but sums it from slices.
 *
 * <p>The steps of a timeline move every 10 s, so they cannot be reused. Slices are aligned to the
 * clock. At 12:07:23, the last minute is the six slices from 12:06:20 to 12:07:20. If the previous
 * query ran at 12:07:11, and spans that started from 12:07:04 on have arrived since, only the 23 s
 * from 12:07:00 are read. A late span of 09:31 adds a read of 09:30 to 09:35.
 *
 * <p>Slices of the history have all services of the tenant. This class drops those outside the
 * call's scope before anything is derived from them. Confined to the call's thread.
 */
final class CachedWork implements WorkSource {

  private final StoredWork stored;
  private final Timeline timeline;
  private final SliceReads slices;

  CachedWork(StoredWork stored, Timeline timeline, SliceReads slices) {
    this.stored = stored;
    this.timeline = timeline;
    this.slices = slices;
  }

  boolean hasDay() {
    return slices.hasAll(ids(timeline.day, ServiceBatch.ALL));
  }

  /** Reads the missing slices of some periods. Their memory stays reserved. */
  void load(List<Steps> periods) {
    periods.forEach(steps -> slices.load(ids(steps, ServiceBatch.ALL)));
  }

  /** The slices for the next query. */
  Map<SliceId, WorkSlice> reusable() {
    Set<SliceId> current = new HashSet<>();
    for (Steps steps :
        List.of(timeline.recent, timeline.earlier, timeline.day, timeline.lastDays)) {
      current.addAll(ids(steps, ServiceBatch.ALL));
    }
    return Map.copyOf(
        Maps.filterKeys(
            slices.reusable(), id -> current.contains(id) || id.steps().equals(timeline.week)));
  }

  /** Few services need the week, so each has a slice of its own for it. */
  private List<SliceId> ids(Steps steps, ServiceBatch batch) {
    if (steps.equals(timeline.week)) {
      return batch.names().stream().map(name -> new SliceId(steps, Content.SERVICE, name)).toList();
    }
    if (steps.equals(timeline.lastDays)) {
      return List.of(new SliceId(steps, Content.RUNS, ""));
    }
    List<SliceId> ids = new ArrayList<>();
    long end = steps.range().endUnixNanos();
    for (long at = steps.range().startUnixNanos(); at < end; at = ids.getLast().end()) {
      boolean isFixed = !steps.equals(timeline.recent) && at + steps.stepNanos() <= end;
      ids.add(SliceId.of(at, Math.min(end, at + (isFixed ? steps.stepNanos() : Timeline.SLICE))));
    }
    return Collections.unmodifiableList(ids);
  }

  @Override
  public Listing<Completed> read(
      Optional<String> environment, ServiceBatch batch, WorkSelection selection, Steps steps) {
    List<SliceId> ids = ids(steps, batch);
    slices.load(ids);
    SliceSums sums = new SliceSums(timeline, steps, key -> isSelected(key, environment, selection));
    ids.forEach(id -> slices.slice(id).forEach(batch, sums));
    slices.used(ids);
    SearchBudget budget = stored.call().budget();
    List<Warning> warnings =
        ids.stream().flatMap(id -> slices.warnings(id).stream()).distinct().toList();
    return new Listing<>(sums.finish(budget), new ReadOutcome(warnings, budget.statistics()));
  }

  private boolean isSelected(SeriesKey key, Optional<String> environment, WorkSelection selection) {
    WorkSeries labels = key.labels();
    Set<SpanWork> unwanted = selection.skippedOf(key.plainName());
    TenantScope scope = stored.call().scope();
    return environment.orElse(labels.environment()).equals(labels.environment())
        && (!unwanted.contains(labels.work()) || selection.corrected().contains(labels.name()))
        && (scope.isAll() || scope.services().contains(stored.names().idOf(labels.service())));
  }
}
