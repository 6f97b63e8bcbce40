package io.heliograph.storage.search;

import io.heliograph.storage.index.Candidates;
import io.heliograph.storage.index.PageAddress;
import io.heliograph.storage.index.UncommittedPage;
import io.heliograph.storage.partition.PartitionReader;
import io.heliograph.storage.summary.TermProbe;
import io.heliograph.storage.view.LiveSource;
import java.util.List;

/** Selects the pages that can contain a match. */
public record CandidatePages(TermProbe probe, TimeRange range) implements PageSelector {
  @Override
  public PageSelector among(Candidates other) {
    return new CandidatePages(
        new TermProbe(Candidates.allOf(List.of(probe.candidates(), other))), range);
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
    return partition.candidates(probe.candidates(), range.startUnixNanos(), range.lastUnixNanos());
  }

  @Override
  public boolean choose(PartitionReader partition, UncommittedPage page) {
    return page.canMatch(probe.candidates());
  }

  @Override
  public boolean choose(LiveSource rows) {
    return rows.canMatch(probe.candidates());
  }
}
