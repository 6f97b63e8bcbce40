package io.heliograph.tracestore.page;

import io.heliograph.storage.page.LongColumn;
import io.heliograph.storage.page.RowSet;
import io.heliograph.tracestore.red.RedKey;

/**
 * A page as service rollups, their queries and the join of calls read it: either {@link PageSums},
 * or the {@linkplain PageSums#summary summary} that was made when the page was written.
 */
public interface ServicePage {

  LongColumn starts();

  TraceRows traces();

  /** The spans by operation. Other rows than the given ones may be missing. */
  KeyedRows<RedKey.Spans> operations(RowSet rows);

  /** The calls among the page's own spans. A join corrects those of split traces. */
  KeyedRows<RedKey.Calls> calls();

  /** The input of a join. The rows of other traces than the given ones are undefined. */
  CallSpans callSpans(RowSet traces);
}
