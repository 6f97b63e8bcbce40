package io.heliograph.analysis.state;

import io.heliograph.base.tenant.ServiceNames;
import io.heliograph.query.call.Call;
import io.heliograph.query.shard.Shards;
import io.heliograph.query.spans.Traces;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.tracestore.catalogue.Listing;
import io.heliograph.tracestore.catalogue.RedCatalogue;
import io.heliograph.tracestore.catalogue.ServiceBatch;
import io.heliograph.tracestore.catalogue.WorkSelection;
import io.heliograph.tracestore.catalogue.WorkSeries;
import io.heliograph.tracestore.red.Steps;
import io.heliograph.wire.trace.SpanWork;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Reads work from the rollups of all shards, within a call's scope. Confined to its thread. */
record StoredWork(Shards shards, Traces traces, Call call, ServiceNames names) {

  private static final int HOUR_PAGES_MAX = 64;

  /** A catalogue repeats the warnings of its earlier reads, so each read needs its own. */
  RedCatalogue catalogue() {
    return traces.red(call, names);
  }

  WorkSource in(Timeline timeline) {
    return (environment, batch, selection, steps) -> {
      Listing<WorkSeries> found = read(environment, batch, selection, steps);
      return new Listing<>(
          found.entries().stream()
              .map(one ->
                  new WorkSource.Completed(
                      one, Timeline.hasLateErrors(one), timeline.completed(one.steps(), false)))
              .toList(),
          found.outcome());
    };
  }

  Listing<WorkSeries> read(
      Optional<String> environment, ServiceBatch batch, WorkSelection selection, Steps steps) {
    Optional<String> only =
        batch.isRest() || batch.names().size() > 1
            ? Optional.empty()
            : batch.names().stream().findFirst();
    return catalogue().serviceWork(environment, only, batch, selection, steps);
  }

  /**
   * Whether the day's last hour has rollups. While they are rebuilt, a scan would take too long.
   */
  boolean canReadDay(Timeline timeline, ServiceBatch services) {
    long end = timeline.day.range().endUnixNanos();
    int before = call.budget().statistics().pagesDecoded();
    var _ =
        read(
            Optional.empty(),
            services,
            new WorkSelection(Set.of(), Map.of("", EnumSet.allOf(SpanWork.class))),
            new Steps(new TimeRange(end - Timeline.HOUR, end), 0));
    return call.budget().statistics().pagesDecoded() - before <= HOUR_PAGES_MAX;
  }

  /** The name by which shards select a service together with its namesakes. */
  String plainName(String name) {
    return names.idOf(name).name();
  }

  /** The services that some names select, and their namesakes. No name selects all. */
  ServiceBatch select(List<String> texts) {
    Set<String> plain = new HashSet<>();
    texts.forEach(text -> names.resolve(text).forEach(name -> plain.add(plainName(name))));
    return texts.isEmpty() ? ServiceBatch.ALL : new ServiceBatch(plain, false);
  }
}
