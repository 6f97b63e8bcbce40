package io.heliograph.profilestore;

import io.heliograph.base.tenant.TenantScope;
import io.heliograph.base.warning.Warning;
import io.heliograph.consumer.PageStoreConsumer;
import io.heliograph.consumer.PagedSignalStore;
import io.heliograph.ingestlog.Signal;
import io.heliograph.profilestore.page.OpenProfiles;
import io.heliograph.profilestore.page.SampleFields;
import io.heliograph.profilestore.page.SampleRows;
import io.heliograph.storage.aggregate.Accumulator;
import io.heliograph.storage.aggregate.Aggregation;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.budget.SearchBudgetExceededException;
import io.heliograph.storage.budget.Truncation;
import io.heliograph.storage.engine.PageStore;
import io.heliograph.storage.engine.deletion.DeletionScan;
import io.heliograph.storage.engine.directory.StoreManifest;
import io.heliograph.storage.engine.stripe.PageStoreEnvironment;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.page.PageReader;
import io.heliograph.storage.page.RowSet;
import io.heliograph.storage.partition.maintenance.PageEdit;
import io.heliograph.storage.rollup.FrozenRollups;
import io.heliograph.storage.rollup.Rollups;
import io.heliograph.storage.search.PageScan;
import io.heliograph.storage.search.ScanOrder;
import io.heliograph.storage.search.SearchSnapshot;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.storage.usage.PageUsage;
import io.heliograph.storage.usage.PageUsageReader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/**
 * Stores the profiles of all tenants. {@link #consumer} ingests them from the ingest log; the other
 * methods read them.
 *
 * <p>{@link #close} is confined to the consumer's thread. All other methods are thread-safe. A read
 * sees the data that was searchable when it began.
 */
public final class ProfileStore extends PagedSignalStore<OpenProfiles> {

  private final PageStore<OpenProfiles> store;

  /**
   * The result of a scan.
   *
   * @param warnings the reasons why samples may be missing: a query limit, a gap in the log, or a
   *     corrupt page. The result is complete only if there are none
   * @param truncation present if a query limit has stopped the scan
   */
  public record Scanned<A>(A merged, List<Warning> warnings, Optional<Truncation> truncation) {}

  private ProfileStore(PageStoreConsumer<OpenProfiles> consumer, Rollups rollups) {
    super(consumer, rollups);
    this.store = consumer.store();
  }

  /**
   * Creates the store in a data directory that has other stores, but has never had this one. Does
   * nothing if {@code directory} has any file.
   *
   * <p>Such data is older than the store, or comes from a snapshot that omitted the unused store.
   * Either way, no frame that another store has passed has profiles. Starting at the log's first
   * frame instead could mean days of replay.
   *
   * @param offset the position of another store
   */
  public static void createAt(Path directory, long offset) {
    StoreManifest.writeFirst(directory, offset);
  }

  /** Opens the store at its last checkpoint, creating {@code directory} if it is missing. */
  public static ProfileStore open(
      ProfileStoreConfig config, Path directory, PageStoreEnvironment environment) {
    // Profiles stay in memory for longest, so many tenants could otherwise leave none for spans.
    PageStoreEnvironment limited = environment.limitedTo(config.pages().liveBytes());
    PageStoreConsumer<OpenProfiles> consumer =
        PageStoreConsumer.open(
            Signal.PROFILES, directory, config.pages(), limited, new ProfileIntake(config));
    Rollups rollups =
        new Rollups(
            consumer.store(),
            directory,
            SampleFields::times,
            environment.clock(),
            new FrozenRollups(directory),
            List.of());
    return new ProfileStore(consumer, rollups);
  }

  /**
   * Adds the matching samples to accumulators, page by page, on all cores and roughly newest first.
   * Samples that are still in memory arrive as pages too. Each page has one service name.
   *
   * @param range selects a sample by its time, or else by the start of its profile
   * @param filter on attributes and the {@link SampleFields}. The index selects pages by attributes
   *     and by type
   * @throws IllegalArgumentException if a regular expression is malformed, or a field is unknown
   */
  public <A extends Accumulator<MatchedSamples, A>> Scanned<A> aggregate(
      TenantScope scope,
      TimeRange range,
      Filter filter,
      SearchBudget budget,
      Supplier<A> accumulators) {
    SampleSelection selection = SampleSelection.of(filter, range);
    Aggregation<MatchedSamples, A> aggregation = new Aggregation<>(accumulators);
    try (SearchSnapshot snapshot = store.snapshot(scope)) {
      PageScan pages = snapshot.scan(selection.candidates(), range, ScanOrder.NEWEST_FIRST, budget);
      List<Warning> warnings = new ArrayList<>();
      Optional<Truncation> truncation = Optional.empty();
      try {
        aggregation.run(snapshot, pages, selection.input(budget));
      } catch (SearchBudgetExceededException e) {
        warnings.add(Warning.of(e).prefixed("the search ended early: "));
        truncation = Optional.of(pages.truncation());
      }
      warnings.addAll(snapshot.missing());
      return new Scanned<>(aggregation.merged(), List.copyOf(warnings), truncation);
    }
  }

  /** Visits the samples that a deletion would remove; see {@link DeletionScan#run}. */
  public List<Warning> scanDeletion(
      String tenant,
      Filter filter,
      TimeRange range,
      SearchBudget budget,
      BiConsumer<PageReader, RowSet> visitor) {
    PageEdit deletion = new SampleDeletion(SampleSelection.of(filter, range));
    try (SearchSnapshot snapshot = store.snapshot(TenantScope.all(tenant))) {
      return DeletionScan.run(snapshot, () -> deletion, budget, visitor);
    }
  }

  /** The storage used by the tenant's samples in a range; see {@link PageUsageReader#read}. */
  public PageUsage usage(TenantScope scope, TimeRange range, SearchBudget budget) {
    try (SearchSnapshot snapshot = store.snapshot(scope)) {
      return PageUsageReader.read(
          snapshot, range, SampleRows.INSTANCE, PageUsageReader.SAMPLED_PAGES, budget);
    }
  }
}
