package io.heliograph.logindex.facet;

import com.google.common.collect.Iterables;
import io.heliograph.logindex.record.RecordFields;
import io.heliograph.logindex.record.RecordTally;
import io.heliograph.logindex.result.Aggregated;
import io.heliograph.logindex.result.ResultStatistics;
import io.heliograph.logindex.search.MatchedPage;
import io.heliograph.logindex.search.RecordQuery;
import io.heliograph.logindex.search.RecordSource;
import io.heliograph.logindex.search.SampledReads;
import io.heliograph.logindex.search.Sampling;
import io.heliograph.storage.aggregate.Accumulator;
import io.heliograph.storage.attribute.LevelItems;
import io.heliograph.storage.budget.Reservation;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.estimate.Estimation;
import io.heliograph.storage.estimate.SampledRows;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.index.RowCounts;
import io.heliograph.storage.search.ScanOrder;
import io.heliograph.storage.search.TimeRange;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** Counts the values of the fields of matching records. Confined to one thread at a time. */
public final class FacetCounts implements Accumulator<MatchedPage, FacetCounts> {

  private static final Field SERVICE = Field.intrinsic(RecordFields.SERVICE);

  /** Maximum number of fields to count, which bounds memory use. */
  private static final int FIELDS_MAX = 4_000;

  private static final int FIELD_OVERHEAD_BYTES = 4_096;

  private final List<Field> requestedFields;
  private final SearchBudget budget;
  private final Reservation memory;
  private final Map<Field, ValueCounts> fields = new HashMap<>();

  /** The counts of the pages of a sample; see {@link ValueCounts#ofSampledRow}. */
  private final Map<Field, ValueCounts> sampled = new HashMap<>();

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
      SampledReads reads, TimeRange range, Filter filter, List<Field> fields, Sampling sampling) {
    RecordQuery query = RecordQuery.of(filter, range, ScanOrder.NEWEST_FIRST);
    boolean hasTallies =
        filter.equals(Filter.ALL) && (fields.isEmpty() || fields.contains(SERVICE));
    Function<RecordSource, Optional<Aggregated<FacetCounts>>> tallies =
        source -> Optional.of(services(source, query));
    if (hasTallies && fields.size() == 1) {
      Optional<Aggregated<FacetCounts>> exact =
          sampling.equals(Sampling.NONE)
              ? tallies.apply(reads.source())
              : reads.attempt(Estimation.QUICK, tallies);
      if (exact.isPresent()) {
        return exact.get().merged().partial(0, exact.get().statistics());
      }
    }
    SearchBudget budget = reads.source().budget();
    Aggregated<FacetCounts> read =
        reads.aggregate(query, sampling, () -> new FacetCounts(fields, budget));
    FacetCounts counts = read.merged();
    counts.sampled.values().forEach(ValueCounts::endSample);
    counts.add(counts.fields, counts.sampled);
    if (hasTallies && fields.size() != 1 && read.statistics().sample().isPresent()) {
      reads
          .attempt(Estimation.BRIEF, tallies)
          .filter(exact -> exact.statistics().truncation().isEmpty())
          .ifPresent(exact -> {
            counts.fields.putAll(exact.merged().fields);
            counts.records = exact.merged().records;
          });
    }
    return counts.partial(read.statistics().sampledRecords(), read.statistics());
  }

  /** Adds the counts of several indexes. */
  public static PartialFacets sum(List<PartialFacets> parts, SearchBudget budget) {
    FacetCounts sum = new FacetCounts(List.of(), budget);
    parts.forEach(part -> sum.add(part.fields(), part.records(), part.hasMoreFields()));
    return sum.partial(
        SampledRows.recordsOf(parts, PartialFacets::sampledRecords, PartialFacets::records),
        ResultStatistics.merge(parts.stream().map(PartialFacets::statistics), budget.statistics()));
  }

  /** Counts all records of a range by service, mostly from the tallies of the index. */
  private static Aggregated<FacetCounts> services(RecordSource source, RecordQuery query) {
    Supplier<FacetCounts> empty = () -> new FacetCounts(List.of(SERVICE), source.budget());
    FacetCounts counts = empty.get();
    counts.merge(source.aggregateUntallied(query, empty, counts::addServices));
    return new Aggregated<>(counts, source.statistics());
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
    long[] ofRows = LevelItems.ones(matched.rows());
    Map<Field, ValueCounts> into = matched.weights().isPresent() ? sampled : fields;
    if (matched.weights().isPresent()) {
      Arrays.setAll(
          ofRows, row -> ofRows[row] == 0 ? 0 : ValueCounts.ofSampledRow(matched.weight(row)));
    }
    RecordTally tally =
        new RecordTally(
            matched.page(),
            ofRows,
            (field, values, weights) -> {
              budget.checkTime();
              additions.add(() -> update(into, field, counts -> counts.add(values, weights)));
            });
    if (requestedFields.isEmpty()) {
      tally.everyField();
    }
    requestedFields.forEach(tally::field);
    additions.forEach(Runnable::run);
    records += matched.records();
    reserve();
  }

  private void update(Map<Field, ValueCounts> into, Field field, Consumer<ValueCounts> change) {
    if (into.size() < FIELDS_MAX || into.containsKey(field)) {
      change.accept(into.computeIfAbsent(field, _ -> new ValueCounts()));
    } else {
      hasMoreFields = true;
    }
  }

  @Override
  public void merge(FacetCounts other) {
    other.memory.release();
    add(sampled, other.sampled);
    add(other.fields, other.records, other.hasMoreFields);
  }

  private void add(Map<Field, ValueCounts> others, long otherRecords, boolean hadMoreFields) {
    records += otherRecords;
    hasMoreFields |= hadMoreFields;
    add(fields, others);
    reserve();
  }

  private void add(Map<Field, ValueCounts> into, Map<Field, ValueCounts> others) {
    others.forEach((field, theirs) -> update(into, field, counts -> counts.merge(theirs)));
  }

  private void reserve() {
    long sizeBytes = 0;
    for (ValueCounts counts : Iterables.concat(fields.values(), sampled.values())) {
      sizeBytes += FIELD_OVERHEAD_BYTES + counts.sizeBytes();
    }
    memory.growTo(sizeBytes);
  }

  private PartialFacets partial(long sampledRecords, ResultStatistics statistics) {
    return new PartialFacets(fields, records, sampledRecords, hasMoreFields, statistics);
  }
}
