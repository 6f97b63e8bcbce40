package io.heliograph.analysis.errors.scan;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import io.heliograph.storage.page.PageReader;
import io.heliograph.storage.rollup.PageSlices;
import java.util.List;
import java.util.function.BiConsumer;

/** Reads the exceptions of a page once for both kinds of rollups. Thread-safe. */
final class SummarizedPages {

  /**
   * The kinds get the same reader one after the other, so an entry need not survive a collection.
   */
  private static final Cache<PageReader, List<ExceptionRow>> LATEST =
      CacheBuilder.newBuilder().weakKeys().weakValues().build();

  private SummarizedPages() {}

  /** Adds each exception of a page to the summary of its row. */
  static <S> void summarize(
      ExceptionStore store,
      PageReader page,
      PageSlices<S> slices,
      BiConsumer<S, ExceptionRow> adder) {
    List<ExceptionRow> found = LATEST.asMap().computeIfAbsent(page, store::read);
    if (!found.isEmpty()) {
      slices.forEach((rows, summary) -> {
        for (ExceptionRow exception : found) {
          if (rows.contains(exception.row())) {
            adder.accept(summary, exception);
          }
        }
      });
    }
  }
}
