package io.heliograph.metricstore.read;

import io.heliograph.base.file.CorruptFileException;
import io.heliograph.base.inventory.Inventory;
import io.heliograph.base.tenant.ServiceScope;
import io.heliograph.base.warning.Warning;
import io.heliograph.metricstore.copy.SeriesCopies;
import io.heliograph.metricstore.index.SeriesIndex;
import io.heliograph.metricstore.index.SeriesSelector;
import io.heliograph.metricstore.paged.PageCache;
import io.heliograph.metricstore.series.SeriesParts;
import io.heliograph.metricstore.series.SeriesPoints;
import io.heliograph.metricstore.state.Tenant;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.budget.SearchBudgetExceededException;
import io.heliograph.storage.filter.Filter;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The data that one read may see: its sources, time range and scope. {@link SelectedRows} selects
 * series in it, and {@link SeriesPointReader} reads them. Confined to the query thread.
 */
public final class ReadSession implements AutoCloseable {

  /**
   * The state that reads share, and the series that they include.
   *
   * @param corruption notified of corrupt blocks
   * @param gapWarnings reports why points of any tenant may be missing
   * @param inventory knows the blocks that are missing
   * @param ownership selects among the store's own series
   * @param copies series of other shards, which are read in addition
   * @param condition further restricts the store's own series
   */
  public record Environment(
      PageCache cache,
      SelectionCache selections,
      Consumer<CorruptFileException> corruption,
      GapWarnings gapWarnings,
      Inventory inventory,
      SeriesOwnership ownership,
      Optional<SeriesCopies> copies,
      Optional<Predicate<SeriesParts>> condition) {

    public Environment with(GapWarnings other) {
      return new Environment(
          cache, selections, corruption, other, inventory, ownership, copies, condition);
    }

    public Environment with(SeriesOwnership own, Optional<SeriesCopies> others) {
      return new Environment(
          cache, selections, corruption, gapWarnings, inventory, own, others, condition);
    }

    public Environment matching(Predicate<SeriesParts> other) {
      return new Environment(
          cache,
          selections,
          corruption,
          gapWarnings,
          inventory,
          ownership,
          copies,
          Optional.of(other));
    }
  }

  /** Reports why results for {@code [startUnixNanos, endUnixNanos)} may be incomplete. */
  @FunctionalInterface
  public interface GapWarnings {
    List<Warning> in(long startUnixNanos, long endUnixNanos);
  }

  private final ServiceScope scope;
  private final IdentityHashMap<SeriesIndex, MaskedIndex> maskedIndexes = new IdentityHashMap<>(2);
  private final long startUnixNanos;
  private final long endUnixNanos;
  private final SearchBudget budget;
  private final Environment environment;
  private final ReadWarnings warnings;
  private final HeldBlocks blocks;
  private final RowReader rows;
  private final SeriesPointReader points = new SeriesPointReader(this);
  private final List<ReadSource> sources = new ArrayList<>();

  /** Null if the read includes all of the store's series. */
  private final @Nullable IncludedSeries included;

  /** Records which metrics are read; null for a survey. */
  private @Nullable ReadMetricNames reads;

  private final DetectionSeries ofDetection = new DetectionSeries();
  private boolean isForDetection;

  private ReadSession(
      ServiceScope scope,
      long startUnixNanos,
      long endUnixNanos,
      SearchBudget budget,
      Environment environment,
      ReadWarnings warnings) {
    this.scope = scope;
    this.startUnixNanos = startUnixNanos;
    this.endUnixNanos = endUnixNanos;
    this.budget = budget;
    this.environment = environment;
    this.warnings = warnings;
    rows = new RowReader(startUnixNanos, endUnixNanos, budget, warnings);
    blocks = new HeldBlocks(this, environment.cache(), budget);
    SeriesOwnership ownership = environment.ownership();
    included = ownership.equals(SeriesOwnership.ALL) ? null : new IncludedSeries(ownership);
  }

  /** Begins a read of the tenant's current data. */
  public static ReadSession open(
      Optional<Tenant> tenant,
      ServiceScope scope,
      long startUnixNanos,
      long endUnixNanos,
      SearchBudget budget,
      Environment environment) {
    ReadWarnings warnings = new ReadWarnings(environment.corruption());
    return new ReadSession(scope, startUnixNanos, endUnixNanos, budget, environment, warnings)
        .begin(tenant, true);
  }

  /** Begins a read of series and their time ranges only. It does not open increments. */
  public static ReadSession openWithoutPoints(
      Optional<Tenant> tenant,
      ServiceScope scope,
      long startUnixNanos,
      long endUnixNanos,
      SearchBudget budget,
      Environment environment) {
    ReadWarnings warnings = new ReadWarnings(environment.corruption());
    return new ReadSession(scope, startUnixNanos, endUnixNanos, budget, environment, warnings)
        .begin(tenant, false);
  }

  private ReadSession begin(Optional<Tenant> tenant, boolean withPoints) {
    environment.gapWarnings().in(startUnixNanos, endUnixNanos).forEach(warnings::add);
    tenant.ifPresent(known ->
        environment
            .inventory()
            .warnings(known.name(), startUnixNanos, endUnixNanos)
            .forEach(warnings::add));
    try {
      tenant.ifPresent(known -> sources.addAll(blocks.sources(known, withPoints)));
      environment.copies().ifPresent(this::begin);
      return this;
    } catch (RuntimeException e) {
      close();
      throw e;
    }
  }

  /** Copies come last, so that shares are added after the store's duplicates are resolved. */
  private void begin(SeriesCopies copies) {
    copies.warnings().forEach(warnings::add);
    if (copies.seriesCount() > 0) {
      sources.add(new CopiedSource(this, copies));
    }
  }

  /** Whether no series can occur twice in the sources. */
  public boolean hasUniqueSeries() {
    return sources.size() == 1 && !(sources.getFirst() instanceof CopiedSource);
  }

  ServiceScope scope() {
    return scope;
  }

  /** An index of the store as this read may see it. Other shards mask their own copies. */
  SeriesIndex masked(SeriesIndex index) {
    return scope.isAll()
        ? index
        : maskedIndexes
            .computeIfAbsent(index, _ -> new MaskedIndex(index, scope, budget))
            .refreshed();
  }

  /** Whether no scope, ownership or condition hides series of the store. */
  public boolean includesAll() {
    return scope.isAll() && included == null && environment.condition().isEmpty();
  }

  /** Whether the read includes a series of the store. */
  boolean includes(SeriesIndex index, int series) {
    Optional<Predicate<SeriesParts>> condition = environment.condition();
    return (isForDetection || !ofDetection.contains(index, series))
        && (included == null || included.includes(index, series))
        && (condition.isEmpty() || condition.get().test(index.parts(series)));
  }

  /** Enables recording of the metrics whose points are read. */
  public ReadSession recordingReads(ReadMetricNames used) {
    reads = used;
    return this;
  }

  /** Records a metric as used, whether or not its points are read. */
  void note(String metricName) {
    if (reads != null) {
      reads.add(metricName);
    }
  }

  public long startUnixNanos() {
    return startUnixNanos;
  }

  public long endUnixNanos() {
    return endUnixNanos;
  }

  List<ReadSource> sources() {
    return sources;
  }

  /** Visits the sources, oldest first, until the budget runs out. */
  public void forEachSource(Consumer<ReadSource> visitor) {
    for (ReadSource source : sources) {
      try {
        visitor.accept(source);
      } catch (CorruptFileException e) {
        warnings.corrupt(e);
      }
      budget.checkTime();
    }
  }

  /** Runs part of the read. If the budget runs out, the partial result is kept and flagged. */
  public void untilBudgetEnds(Runnable part) {
    try {
      part.run();
    } catch (SearchBudgetExceededException e) {
      warn(Warning.of(e));
    } catch (CorruptFileException e) {
      warnings.corrupt(e);
    }
  }

  public SearchBudget budget() {
    return budget;
  }

  ReadWarnings warnings() {
    return warnings;
  }

  HeldBlocks blocks() {
    return blocks;
  }

  RowReader rows() {
    return rows;
  }

  SeriesPointReader points() {
    return points;
  }

  SelectionCache selections() {
    return environment.selections();
  }

  /** Flags the result as incomplete. */
  void warn(Warning reason) {
    warnings.add(reason);
  }

  /** See {@link SeriesScan#readForDetection}. */
  void readForDetection() {
    isForDetection = true;
  }

  boolean isForDetection() {
    return isForDetection;
  }

  /** The distinct matching series. */
  public Selection select(Filter filter) {
    return SelectedRows.of(this, SeriesSelector.of(filter)).toSelection();
  }

  /** The points of a series in the range, in time order; possibly empty. */
  public SeriesPoints read(SelectedSeries series, boolean withExemplars) {
    return points.read(series, withExemplars);
  }

  /**
   * Forks the read for another thread. The fork must be closed before this session.
   *
   * @param withLists whether the lists of points are needed
   */
  ReadSession fork(boolean withLists) {
    ReadSession other =
        new ReadSession(scope, startUnixNanos, endUnixNanos, budget, environment, warnings);
    if (!withLists) {
      other.rows.skipLists();
    }
    other.reads = reads;
    other.isForDetection = isForDetection;
    sources.forEach(source -> other.sources.add(source.fork(other)));
    other.rows.shareCache();
    return other;
  }

  public ReadStatistics statistics() {
    List<Warning> reasons = warnings.all();
    return new ReadStatistics(
        reasons.isEmpty(),
        reasons,
        blocks.count(),
        rows.pointsRead(),
        rows.pagesRead(),
        rows.bytesRead(),
        budget.statistics().nanos());
  }

  @Override
  public void close() {
    maskedIndexes.values().forEach(MaskedIndex::release);
    rows.release();
    blocks.release();
  }
}
