package io.heliograph.analysis.schedule;

import io.heliograph.base.tenant.ServiceId;
import io.heliograph.documentstore.Document;
import io.heliograph.documentstore.DocumentFilter;
import io.heliograph.documentstore.DocumentKey;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.filter.Value;
import io.heliograph.storage.rollup.EntryFilter;
import io.heliograph.storage.rollup.SummaryEntry;
import io.heliograph.tracestore.span.SpanField;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Applies a deletion of spans to the stored activities, by the rules for thinned data. A filter
 * that selects all spans of an entry, or its span name, removes its periods in the range.
 * Thread-safe.
 */
public final class DeletedActivity implements DocumentFilter {

  private final Filter spans;
  private final long startUnixNanos;
  private final long endUnixNanos;
  private final DocumentFilter others;

  /**
   * @param others applies the deletion to the other kinds of documents
   */
  public DeletedActivity(
      Filter spans, long startUnixNanos, long endUnixNanos, DocumentFilter others) {
    this.spans = spans;
    this.startUnixNanos = startUnixNanos;
    this.endUnixNanos = endUnixNanos;
    this.others = others;
  }

  @Override
  public boolean appliesTo(DocumentKey key) {
    return others.appliesTo(key) || key.kind().equals(ActivityDocument.KIND);
  }

  @Override
  public String filter(String tenant, Document document) {
    if (others.appliesTo(document.version().key())) {
      return others.filter(tenant, document);
    }
    ActivityDocument before;
    try {
      before = ActivityDocument.parse(document.json());
    } catch (IllegalArgumentException e) {
      return document.json();
    }
    EntryFilter filter = new EntryFilter(spans);
    ActivityDocument after =
        before.map((key, all) ->
            selects(filter, key)
                ? Activity.of(all.periods().stream().flatMap(this::outsideRange))
                : all);
    return after.equals(before) ? document.json() : after.json();
  }

  /** A period of traffic can last weeks, so it loses only the slots that the range overlaps. */
  private Stream<Period> outsideRange(Period period) {
    long from = Math.clamp(startUnixNanos, period.start(), period.end());
    long until = Math.clamp(endUnixNanos, period.start(), period.end());
    return from >= until
        ? Stream.of(period)
        : Stream.of(
                period.part(period.start(), from - from % Activity.SLOT),
                period.part(Math.ceilDiv(until, Activity.SLOT) * Activity.SLOT, period.end()))
            .filter(one -> one.count() > 0);
  }

  private static boolean selects(EntryFilter filter, ActivityKey key) {
    SummaryEntry entry =
        new SummaryEntry()
            .withService(key.service().name())
            .withResource(ServiceId.NAMESPACE, key.service().namespace())
            .withEnvironment(key.environment());
    if (key.isTraffic()) {
      return filter.matchesAll(entry);
    }
    entry.with(SpanField.NAME.field(), Value.of(key.operation()));
    return filter.matchesAll(entry)
        || filter.finds(entry, Set.of(SpanField.NAME.label()), key.operation());
  }
}
