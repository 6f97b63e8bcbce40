package io.heliograph.storage.search;

import io.heliograph.storage.index.Candidates;
import io.heliograph.storage.index.PageAddress;
import io.heliograph.storage.index.UncommittedPage;
import io.heliograph.storage.partition.PartitionReader;
import io.heliograph.storage.view.LiveSource;
import java.util.List;

/** Selects the pages that a scan visits within its time range. Confined to the searching thread. */
public interface PageSelector {

  /** The selected committed pages of a partition, in no particular order. */
  List<PageAddress> pages(PartitionReader partition);

  /**
   * Whether any page of an evicted partition may be selected; true if in doubt. Makes no object
   * store request.
   */
  default boolean canChoose(PartitionReader evicted) {
    return true;
  }

  /**
   * Whether {@link #pages} of an evicted partition mostly waits for the network; any thread may
   * call it then.
   */
  default boolean isLookUp() {
    return false;
  }

  /** Whether the scan's result lacks the rows that retention rules removed from a partition. */
  default boolean missesThinnedRows(PartitionReader thinned) {
    return true;
  }

  /** A selector that may skip the pages that are not among some candidates. */
  default PageSelector among(Candidates other) {
    return this;
  }

  /** Whether to visit an uncommitted page. Called once per page. */
  boolean choose(PartitionReader partition, UncommittedPage page);

  /** Whether to visit live rows. */
  boolean choose(LiveSource rows);
}
