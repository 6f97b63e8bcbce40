package io.heliograph.logindex.record;

import io.heliograph.consumer.RowDeletion;
import io.heliograph.storage.filter.ErrorWords;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.filter.WordMatcher;
import io.heliograph.storage.index.Candidates;
import io.heliograph.storage.thinning.Thinning;
import java.util.ServiceLoader;

/**
 * Answers for the text rules that this store no longer has. Thread-safe.
 *
 * <p>Two things depend on such rules and cannot be converted. A replayed deletion or thinning
 * decision names a filter, not records, and must remove what it removed when it was written. And
 * the terms of an evicted partition cannot be rebuilt without downloading its pages.
 *
 * <p>The upgrade module has the implementation, which the server registers as a service. Without
 * it, such frames are rejected, and a search reads all stale pages.
 */
public interface FormerRules {

  /** The implementation on the class path. */
  static FormerRules installed() {
    final class Installed {
      static final FormerRules RULES =
          ServiceLoader.load(FormerRules.class, FormerRules.class.getClassLoader())
              .findFirst()
              .orElseGet(() -> new FormerRules() {});
    }
    return Installed.RULES;
  }

  /** Finds the words of a deletion that is not {@linkplain RowDeletion#isCurrent current}. */
  default WordMatcher words(RowDeletion deletion) {
    throw new IllegalArgumentException("unknown deletion version: " + deletion.formatVersion());
  }

  /** The records that such a deletion removes. The current candidates must include their pages. */
  default PageRows deletedBy(RowDeletion deletion) {
    throw new IllegalArgumentException("unknown deletion version: " + deletion.formatVersion());
  }

  /** The records that a decision removes that is not {@linkplain Thinning#isCurrent current}. */
  default PageRows removedBy(Thinning decision) {
    throw new IllegalArgumentException("unknown text rules in a thinning decision");
  }

  /** The {@linkplain ErrorWords#STALE_PAGES stale pages} that may match without the terms. */
  default Candidates stalePages(Filter.Leaf leaf) {
    return ErrorWords.STALE_PAGES;
  }

  /** Narrows a query's candidates for a stale page, once its list of columns is known. */
  default Candidates narrow(Candidates candidates, RecordPage page) {
    return candidates;
  }
}
