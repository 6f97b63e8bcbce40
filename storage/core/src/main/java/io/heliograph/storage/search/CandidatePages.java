package io.heliograph.storage.search;

import io.heliograph.storage.index.Candidates;
import io.heliograph.storage.index.PageAddress;
import io.heliograph.storage.index.UncommittedPage;
import io.heliograph.storage.partition.PartitionReader;
import io.heliograph.storage.summary.TermProbe;
import io.heliograph.storage.view.LiveSource;
import java.nio.file.Path;
import java.util.List;
import java.util.function.ToLongFunction;

/**
 * Selects the pages that can contain a match.
 *
 * @param firstOffsets returns, for a partition's directory, the offset below which it selects none
 */
public record CandidatePages(TermProbe probe, TimeRange range, ToLongFunction<Path> firstOffsets)
    implements PageSelector {

  public CandidatePages(TermProbe probe, TimeRange range) {
    this(probe, range, _ -> 0);
  }

  @Override
  public PageSelector among(Candidates other) {
    return new CandidatePages(
        new TermProbe(Candidates.allOf(List.of(probe.candidates(), other))), range, firstOffsets);
  }

  @Override
  public boolean canChoose(PartitionReader evicted) {
    return evicted.canMatch(probe);
  }

  @Override
  public boolean missesThinnedRows(PartitionReader thinned) {
    return !probe.candidates().equals(Candidates.NONE);
  }

  @Override
  public boolean isLookUp() {
    return probe.hasTerms();
  }

  @Override
  public List<PageAddress> pages(PartitionReader partition) {
    List<PageAddress> all =
        partition.candidates(probe.candidates(), range.startUnixNanos(), range.lastUnixNanos());
    long first = firstOffsets.applyAsLong(partition.directory());
    return first == 0 ? all : all.stream().filter(page -> page.offset() >= first).toList();
  }

  @Override
  public boolean choose(PartitionReader partition, UncommittedPage page) {
    return page.address().offset() >= firstOffsets.applyAsLong(partition.directory())
        && page.canMatch(probe.candidates());
  }

  @Override
  public boolean choose(LiveSource rows) {
    return rows.canMatch(probe.candidates());
  }
}
