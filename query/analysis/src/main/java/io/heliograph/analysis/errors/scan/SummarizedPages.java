package io.heliograph.analysis.errors.scan;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import io.heliograph.analysis.errors.fingerprint.ParsedException;
import io.heliograph.base.encoding.Bytes;
import io.heliograph.storage.page.PageReader;
import io.heliograph.storage.rollup.PageSlices;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;

/** Reads the exceptions of a page once for both kinds of rollups. Thread-safe. */
final class SummarizedPages {

  /**
   * The kinds get the same reader one after the other, so an entry need not survive a collection.
   */
  private static final Cache<PageReader, List<ExceptionRow>> LATEST =
      CacheBuilder.newBuilder().weakKeys().weakValues().build();

  private SummarizedPages() {}

  /** Copies the stack traces out of the page. Summaries keep one for each hash. */
  private static List<ExceptionRow> detached(ExceptionStore store, PageReader page) {
    Map<Long, Bytes> stacks = new HashMap<>(Map.of(ParsedException.NO_STACK, Bytes.EMPTY));
    List<ExceptionRow> copies = new ArrayList<>();
    store.read(
        page,
        row -> {
          Bytes stack =
              stacks.computeIfAbsent(row.exception().stackHash(), _ -> row.stackTrace().get());
          copies.add(row.withStackTrace(stack));
        });
    return copies;
  }

  /** The encoding of each variant repeats its names, which can have 1,280 bytes. */
  private static long sizeBytes(List<ExceptionRow> rows) {
    Set<Long> stacks = new HashSet<>();
    Set<Long> variants = new HashSet<>();
    long bytes = ExceptionRow.BYTES * rows.size();
    for (ExceptionRow row : rows) {
      bytes += stacks.add(row.exception().stackHash()) ? row.stackTrace().get().length() : 0;
      bytes += variants.add(row.variantId()) ? row.origin().origin().length() : 0;
    }
    return bytes;
  }

  /** Adds each exception of a page to the summary of its row. */
  static <S> void summarize(
      ExceptionStore store,
      PageReader page,
      PageSlices<S> slices,
      BiConsumer<S, ExceptionRow> adder) {
    // Not computeIfAbsent: a query must not wait for a lock that a lane holds while it parses.
    List<ExceptionRow> found =
        Objects.requireNonNullElseGet(LATEST.getIfPresent(page), () -> detached(store, page));
    LATEST.put(page, found);
    if (!found.isEmpty()) {
      slices.holds(sizeBytes(found));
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
