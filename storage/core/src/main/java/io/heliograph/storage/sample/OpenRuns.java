package io.heliograph.storage.sample;

import com.google.common.collect.MapMaker;
import io.heliograph.base.file.CorruptFileException;
import io.heliograph.base.file.StorageException;
import io.heliograph.base.file.StorageUnavailableException;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.index.Candidates;
import io.heliograph.storage.index.PageSummary;
import io.heliograph.storage.page.PageReader;
import io.heliograph.storage.partition.format.PartitionState;
import io.heliograph.storage.rollup.Coverage;
import io.heliograph.storage.rollup.PartitionPages;
import io.heliograph.storage.search.SearchSnapshot;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.storage.view.LiveSource;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The runs that one query has chosen, with their files. Thread-safe after {@link #choose}. */
final class OpenRuns implements AutoCloseable {

  private record OpenRun(TenantSample owner, Run run, RunFile file) {}

  private final class StoredPage implements LiveSource {
    final OpenRun source;
    final RunFile.Page page;

    StoredPage(OpenRun source, RunFile.Page page) {
      this.source = source;
      this.page = page;
    }

    @Override
    public PageSummary summary() {
      return page.summary();
    }

    @Override
    public PageReader page() {
      PageReader reader = source.file.open(page, budget);
      readers.put(reader, this);
      return reader;
    }
  }

  private final SearchSnapshot snapshot;
  private final List<PartitionPages> partitions;
  private final TimeRange range;
  private final Sample.Unit unit;
  private final SearchBudget budget;
  private final List<OpenRun> opened = new ArrayList<>();
  private final List<StoredPage> pages = new ArrayList<>();
  private final List<long[]> omitted = new ArrayList<>();

  /** By the identity of the reader. */
  private final Map<PageReader, StoredPage> readers = new MapMaker().weakKeys().makeMap();

  private RunTree tree = RunTree.EMPTY;
  private long denserRows = Long.MAX_VALUE;

  OpenRuns(SearchSnapshot snapshot, TimeRange range, Sample.Unit unit, SearchBudget budget) {
    this.snapshot = snapshot;
    this.partitions = PartitionPages.of(snapshot);
    this.range = range;
    this.unit = unit;
    this.budget = budget;
  }

  /** Opens the densest runs that have at most a number of rows; see {@link RunChoice#of}. */
  void choose(TenantSample runs, long rows) {
    RunChoice choice;
    do {
      // A failure marks the run, so the next round takes its children or scans its pages.
      close();
      tree = runs.matching(partitions);
      choice = RunChoice.of(tree, range, rows, unit, runs.baseRows());
      denserRows = choice.denserRows();
    } while (!choice.runs().isEmpty()
        && !open(runs, RunChoice.at(tree, wider(), choice.shift()).runs()));
  }

  /** Returns whether all runs are readable. */
  private boolean open(TenantSample runs, List<Run> chosen) {
    boolean isReadable = true;
    for (Run run : chosen) {
      budget.checkTime();
      budget.reserve(run.header.rows() + (long) Long.BYTES * run.header.omitted());
      try {
        OpenRun source = new OpenRun(runs, run, runs.files().open(run));
        opened.add(source);
        source.file.pages().forEach(page -> pages.add(new StoredPage(source, page)));
        if (unit == Sample.Unit.TRACES) {
          omitted.add(source.file.omitted());
        }
      } catch (NoSuchFileException | StorageException e) {
        runs.reject(run, e);
        isReadable = false;
      } catch (IOException e) {
        // A lack of file descriptors would otherwise discard every run.
        throw new StorageUnavailableException("cannot open a file of the sample", e);
      }
    }
    return isReadable;
  }

  Sample.Unit unit() {
    return unit;
  }

  /** The range in which the query needs rows. */
  TimeRange wider() {
    return unit == Sample.Unit.TRACES ? range.withTraceMargin() : range;
  }

  /** All runs that match the snapshot. */
  RunTree tree() {
    return tree;
  }

  boolean isEmpty() {
    return opened.isEmpty();
  }

  /** The highest shift; 0 without runs. */
  int shift() {
    return opened.stream().mapToInt(each -> each.run.header.shift()).max().orElse(0);
  }

  List<? extends LiveSource> pages() {
    return pages;
  }

  /** See {@link Selection#omitted}. Read only for whole traces. */
  List<long[]> omitted() {
    return omitted;
  }

  /** One per row; empty unless the page is one of {@link #pages}. */
  Optional<byte[]> boosts(PageReader page) {
    return Optional.ofNullable(readers.get(page)).map(stored -> stored.page.boosts());
  }

  /** As {@link #boosts}. */
  Optional<long[]> weights(PageReader page) {
    return Optional.ofNullable(readers.get(page))
        .map(stored -> {
          byte[] boosts = stored.page.boosts();
          int shift = stored.source.run.header.shift();
          long[] weights = new long[boosts.length];
          Arrays.setAll(weights, row -> Inclusion.weight(boosts[row], shift));
          return weights;
        });
  }

  /** See {@link RunChoice#denserRows}. */
  long denserRows() {
    return denserRows;
  }

  long sampledRows() {
    return Math.round(
        opened.stream()
            .map(each -> each.run.header)
            .mapToDouble(
                run -> (double) run.rows() * run.extent().rowsIn(range) / run.extent().rows())
            .sum());
  }

  long representedRows() {
    return opened.stream().mapToLong(each -> each.run.header.extent().rowsIn(range)).sum();
  }

  /** About the rows of the range in written pages that no run covers. Downloads nothing. */
  long uncoveredRows() {
    return uncovered(range).mapToLong(this::uncoveredRows).sum();
  }

  /** The partitions that a scan of the sample would download. */
  List<PartitionPages> uncoveredEvicted() {
    return uncovered(wider()).filter(each -> each.partition().isEvicted()).toList();
  }

  private Stream<PartitionPages> uncovered(TimeRange times) {
    return partitions.stream()
        .filter(each -> each.meets(times) && tree.endOffset(each.directory()) != Coverage.WHOLE);
  }

  private long uncoveredRows(PartitionPages partition) {
    PartitionState state = partition.partition().state();
    long end = tree.endOffset(partition.directory());
    Run.Extent whole =
        new Run.Extent(state.rows(), state.minTimeUnixNanos(), state.maxTimeUnixNanos(), 0);
    if (end == 0 && state.isClosed()) {
      return whole.rowsIn(range);
    }
    try {
      return partition.pages(Candidates.ALL).stream()
          .filter(page -> page.offset() >= end)
          .mapToLong(page -> Run.Extent.of(page.summary()).rowsIn(range))
          .sum();
    } catch (CorruptFileException e) {
      // The scan reports the corrupt index.
      return whole.rowsIn(range);
    }
  }

  /** Closes the files, and marks those in which a scan found a corrupt page. */
  @Override
  public void close() {
    for (OpenRun each : opened) {
      snapshot.corruption(each.file.path()).ifPresent(why -> each.owner.reject(each.run, why));
      each.file.close();
    }
    opened.clear();
    pages.clear();
    omitted.clear();
  }
}
