package io.heliograph.logindex.facet;

import io.heliograph.logindex.record.RecordFields;
import io.heliograph.logindex.record.RecordTally;
import io.heliograph.logindex.result.ResultStatistics;
import io.heliograph.logindex.search.MatchedPage;
import io.heliograph.logindex.search.RecordQuery;
import io.heliograph.logindex.search.RecordSource;
import io.heliograph.logindex.search.SampleWeight;
import io.heliograph.logindex.search.Sampled;
import io.heliograph.logindex.search.SampledAggregation;
import io.heliograph.logindex.search.Sampling;
import io.heliograph.logindex.search.ScalableCounts;
import io.heliograph.storage.budget.Reservation;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.index.RowCounts;
import io.heliograph.storage.search.ScanOrder;
import io.heliograph.storage.search.TimeRange;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Counts the values of the fields of matching records. Confined to one thread at a time. */
public final class FacetCounts implements ScalableCounts<FacetCounts> {

  private static final Field SERVICE = Field.intrinsic(RecordFields.SERVICE);

  /** Maximum number of fields to count, which bounds memory use. */
  private static final int FIELDS_MAX = 1_000;

  private static final int FIELD_OVERHEAD_BYTES = 4_096;

  private final List<Field> requestedFields;
  private final SearchBudget budget;
  private final Reservation memory;
  private final Map<Field, ValueCounts> fields = new HashMap<>();
  private long records;
  private boolean hasMoreFields;

  private FacetCounts(List<Field> requestedFields, SearchBudget budget) {
    this.requestedFields = requestedFields;
    this.budget = budget;
    this.memory = new Reservation(budget);
  }

  /**
   * Counts the values of matching records.
   *
   * @param fields the fields to count, or empty for all except bodies and IDs
   */
  public static PartialFacets count(
      RecordSource source, TimeRange range, Filter filter, List<Field> fields, Sampling sampling) {
    RecordQuery query = RecordQuery.of(filter, range, ScanOrder.NEWEST_FIRST);
    boolean hasTallies = filter.equals(Filter.ALL);
    if (hasTallies && fields.equals(List.of(SERVICE))) {
      return services(source, query).partial(0, source.statistics());
    }
    Sampled<FacetCounts> sampled =
        SampledAggregation.run(
            source, query, sampling, () -> new FacetCounts(fields, source.budget()));
    FacetCounts counts = sampled.counts();
    if (hasTallies
        && sampled.sampledRecords() > 0
        && (fields.isEmpty() || fields.contains(SERVICE))) {
      FacetCounts exact = services(source, query);
      counts.fields.putAll(exact.fields);
      counts.records = exact.records;
    }
    return counts.partial(sampled.sampledRecords(), source.statistics());
  }

  /** Adds the counts of several indexes. */
  public static PartialFacets sum(List<PartialFacets> parts, SearchBudget budget) {
    FacetCounts sum = new FacetCounts(List.of(), budget);
    parts.forEach(part -> sum.add(part.fields(), part.records(), part.hasMoreFields()));
    return sum.partial(
        Sampled.recordsOf(parts, PartialFacets::sampledRecords, PartialFacets::records),
        ResultStatistics.merge(parts.stream().map(PartialFacets::statistics), budget.statistics()));
  }

  /** Counts all records of a range by service, mostly from the tallies of the index. */
  private static FacetCounts services(RecordSource source, RecordQuery query) {
    Supplier<FacetCounts> empty = () -> new FacetCounts(List.of(SERVICE), source.budget());
    FacetCounts counts = empty.get();
    counts.merge(source.aggregateUntallied(query, empty, counts::addServices));
    return counts;
  }

  private void addServices(RowCounts services) {
    records += services.rowCount();
    budget.rowsMatched(services.rowCount());
    services.rowsByKey().forEach(fields.computeIfAbsent(SERVICE, _ -> new ValueCounts())::add);
    reserve();
  }

  @Override
  public void add(MatchedPage matched) {
    List<Runnable> additions = new ArrayList<>();
    RecordTally tally =
        new RecordTally(
            matched.page(),
            matched.rows(),
            (field, values, weights) -> {
              budget.checkTime();
              additions.add(() -> update(field, counts -> counts.add(values, weights)));
            });
    if (requestedFields.isEmpty()) {
      tally.everyField();
    }
    requestedFields.forEach(tally::field);
    additions.forEach(Runnable::run);
    records += matched.rows().count();
    reserve();
  }

  private void update(Field field, Consumer<ValueCounts> change) {
    if (fields.size() < FIELDS_MAX || fields.containsKey(field)) {
      change.accept(fields.computeIfAbsent(field, _ -> new ValueCounts()));
    } else {
      hasMoreFields = true;
    }
  }

  @Override
  public void merge(FacetCounts other) {
    other.memory.release();
    add(other.fields, other.records, other.hasMoreFields);
  }

  private void add(Map<Field, ValueCounts> others, long otherRecords, boolean hadMoreFields) {
    records += otherRecords;
    hasMoreFields |= hadMoreFields;
    others.forEach((field, theirs) -> update(field, counts -> counts.merge(theirs)));
    reserve();
  }

  @Override
  public void scale(SampleWeight weight) {
    records = weight.scale(records);
    fields.values().forEach(counts -> counts.scale(weight));
  }

  private void reserve() {
    long sizeBytes = 0;
    for (ValueCounts counts : fields.values()) {
      sizeBytes += FIELD_OVERHEAD_BYTES + counts.sizeBytes();
    }
    memory.growTo(sizeBytes);
  }

  private PartialFacets partial(long sampledRecords, ResultStatistics statistics) {
    return new PartialFacets(fields, records, sampledRecords, hasMoreFields, statistics);
  }
}
