package io.heliograph.analysis.errors.scan;

import io.heliograph.analysis.errors.fingerprint.Fingerprinter;
import io.heliograph.query.call.Call;
import io.heliograph.query.shard.LocalShard;
import io.heliograph.storage.aggregate.Accumulator;
import io.heliograph.storage.search.ScannedPage;
import io.heliograph.storage.search.TimeRange;
import java.util.List;
import java.util.function.Supplier;

/**
 * A store that has exceptions.
 *
 * @param <T> a page as the store presents it to an aggregation
 */
interface ExceptionStore<T> {

  /** The merged accumulator, and one sentence for each reason that data is missing. */
  record Scanned<A>(A result, List<String> warnings) {}

  /** Adds at least the pages with an exception in the range to accumulators. */
  <A extends Accumulator<T, A>> Scanned<A> scan(
      LocalShard shard, Call call, TimeRange range, Supplier<A> accumulators);

  /** Opens a page and selects all its rows. */
  T whole(ScannedPage page);

  /** Reads the exceptions of the selected rows. */
  List<ExceptionRow> read(T page, Fingerprinter fingerprinter);
}
