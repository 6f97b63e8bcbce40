package io.heliograph.tracestore.rollup;

import io.heliograph.storage.engine.stripe.NewPage;
import io.heliograph.storage.page.RowSet;
import io.heliograph.storage.rollup.PendingSummaries;
import io.heliograph.storage.search.ScannedPage;
import io.heliograph.tracestore.join.PageSource;
import io.heliograph.tracestore.page.PageSums;
import io.heliograph.tracestore.page.ServicePage;
import io.heliograph.tracestore.page.SpanPage;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The summaries of the pages that no service rollup covers yet. Updates and queries use them
 * instead of the pages. Thread-safe.
 */
final class NewPages {

  /** The memory of a key besides its names. */
  private static final long KEY_BYTES = 64;

  private final PendingSummaries<ServicePage> pending = new PendingSummaries<>();

  final SharedCalls calls = new SharedCalls();

  void add(NewPage page) {
    pending.add(
        page, () -> new PageSums(new SpanPage(page.columns())).summary(), NewPages::keyBytes);
  }

  /**
   * A page can have a key for each span, and a name can have megabytes. Call sites repeat names.
   */
  private static long keyBytes(ServicePage page) {
    return Stream.concat(
            page.operations(RowSet.all(page.starts().count())).keys().stream(),
            page.calls().keys().stream())
        .mapToLong(key -> KEY_BYTES + 2L * key.textBytes())
        .sum();
  }

  long sizeBytes() {
    return pending.sizeBytes();
  }

  /** See {@link PageSource#open}. */
  ServicePage open(ScannedPage page) {
    return page.location()
        .flatMap(at -> pending.get(at.partition(), at.address()))
        .orElseGet(() -> new PageSums(new SpanPage(page.open())));
  }

  /** Removes the summaries of a partition's pages that begin below an offset. */
  void removeBelow(Path partition, long offset) {
    pending.removeThrough(partition, offset - 1);
  }

  void retain(Set<Path> partitions) {
    pending.retain(partitions);
  }
}
