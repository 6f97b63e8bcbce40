package io.heliograph.storage.search;

import io.heliograph.storage.index.Candidates;
import io.heliograph.storage.index.PageSummary;
import io.heliograph.storage.index.RowCounts;
import io.heliograph.storage.page.PageReader;

/** A page of a scan that must not show all rows. Thread-safe. */
record MaskedPage(PageScan.PageStep stored, RowMask mask) implements PageScan.PageStep {
  @Override
  public PageSummary summary() {
    return stored.summary();
  }

  @Override
  public RowCounts tally() {
    return stored.tally();
  }

  @Override
  public boolean canMatch(Candidates candidates) {
    return stored.canMatch(candidates);
  }

  @Override
  public PageKey key() {
    return stored.key();
  }

  @Override
  public int logPartition() {
    return stored.logPartition();
  }

  @Override
  public boolean isEvicted() {
    return stored.isEvicted();
  }

  @Override
  public boolean isSampled() {
    return stored.isSampled() || mask.sampled().isPresent();
  }

  @Override
  public PageReader open() {
    throw new IllegalStateException(
        "this read does not support scopes: it must use openMasked() and apply the page's mask");
  }

  @Override
  public PageReader openMasked() {
    return stored.open();
  }
}
