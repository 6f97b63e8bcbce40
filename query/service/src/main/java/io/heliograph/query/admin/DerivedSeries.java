package io.heliograph.query.admin;

import io.heliograph.base.warning.Warning;
import io.heliograph.metricstore.span.SpanSeriesFilter;
import io.heliograph.query.call.Call;
import io.heliograph.query.call.ReadWatermark;
import io.heliograph.query.shard.LocalShard;
import io.heliograph.query.shard.ShardCall;
import io.heliograph.query.shard.Shards;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.tracestore.TraceStore;
import io.heliograph.tracestore.catalogue.Listing;
import io.heliograph.tracestore.search.ExclusiveLabels;
import io.heliograph.wire.trace.SpanLabel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Decides which span metrics are deleted with some spans: the series with a label value that no
 * other span has. Series that other spans share stay, with their counts.
 */
public final class DerivedSeries {

  private static final List<Warning> BEHIND =
      List.of(Warning.other("the stores are behind the ingest log"));

  /**
   * @param filter selects the series to delete; empty if there are none
   * @param warnings about names that may remain
   */
  record Plan(Optional<Filter> filter, List<Warning> warnings) {}

  /**
   * @param among the label values to check; empty for those of the shard's matching spans
   */
  record Request(
      Filter spans, TimeRange range, Optional<List<SpanLabel>> among, Duration timeout) {}

  /** The label values that no remaining span of a shard has. */
  record Exclusive(List<SpanLabel> labels, List<Warning> warnings) {}

  final ShardCall<Request, Exclusive> exclusiveLabels =
      ShardCall.of("traces.exclusiveLabels", Request.class, Exclusive.class, this::exclusive);

  private final Shards shards;
  private final ReadWatermark watermark;
  private final Duration timeout;

  /**
   * @param timeout how long to wait for the stores to apply all acknowledged spans
   */
  public DerivedSeries(Shards shards, ReadWatermark watermark, Duration timeout) {
    this.shards = shards;
    this.watermark = watermark;
    this.timeout = timeout;
  }

  /** Must be called before the spans are deleted. */
  Plan plan(Call call, Filter spans, TimeRange range) {
    Set<Warning> reasons = new LinkedHashSet<>();
    List<Exclusive> found =
        shards
            .all(call, exclusiveLabels, new Request(spans, range, Optional.empty(), timeout))
            .values();
    found.forEach(shard -> reasons.addAll(shard.warnings()));
    List<SpanLabel> labels =
        ExclusiveLabels.merge(
            found.stream().flatMap(shard -> shard.labels().stream()), reasons::add);
    if (found.size() > 1 && !labels.isEmpty()) {
      Request check = new Request(spans, range, Optional.of(List.copyOf(labels)), timeout);
      for (Exclusive shard : shards.all(call, exclusiveLabels, check).values()) {
        labels.retainAll(new HashSet<>(shard.labels()));
        reasons.addAll(shard.warnings());
      }
    }
    List<Warning> warnings = new ArrayList<>(reasons);
    warnings.replaceAll(DerivedSeries::remains);
    if (labels.isEmpty()) {
      return new Plan(Optional.empty(), warnings);
    }
    warnings.add(
        Warning.other(
            "span metrics for names that occur only in these spans are also deleted; later incidents and"
                + " the state of anomaly detection may still contain those names"));
    return new Plan(Optional.of(SpanSeriesFilter.ofLabels(labels)), warnings);
  }

  /** Waits until this server's stores have all acknowledged data, or returns why they do not. */
  List<Warning> awaitStores() throws InterruptedException {
    return watermark.awaitApplied(timeout) ? List.of() : BEHIND;
  }

  private Exclusive exclusive(LocalShard shard, Call call, Request request)
      throws InterruptedException {
    if (!watermark.awaitApplied(request.timeout())) {
      return new Exclusive(List.of(), BEHIND);
    }
    TraceStore store = shard.traces();
    Listing<SpanLabel> labels =
        store.exclusiveLabels(
            call.scope(), request.spans(), request.range(), request.among(), call.budget());
    List<Warning> warnings = new ArrayList<>(labels.outcome().warnings());
    warnings.removeAll(store.gapWarnings(TimeRange.ALL));
    return new Exclusive(labels.entries(), warnings);
  }

  static Warning remains(Warning reason) {
    return reason.prefixed(
        "span metrics may still contain text of the deleted items; delete them with"
            + " DeleteDataPoints: ");
  }
}
