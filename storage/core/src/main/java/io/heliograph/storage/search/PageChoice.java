package io.heliograph.storage.search;

import io.heliograph.storage.index.PageAddress;
import io.heliograph.storage.index.UncommittedPage;
import io.heliograph.storage.partition.PartitionReader;
import io.heliograph.storage.view.LiveSource;
import java.util.List;

/** Which pages with rows in its range a scan walks. Confined to the thread that searches. */
public interface PageChoice {

  /** The committed pages of a partition that are chosen, in no order. */
  List<PageAddress> pages(PartitionReader partition);

  /**
   * Whether some page of an evicted partition can be chosen; true if in doubt. Makes no request.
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

  /** Whether a page is to be walked; asked once. */
  boolean choose(PartitionReader partition, UncommittedPage page);

  /** The same of live rows. */
  boolean choose(LiveSource rows);
}
