package io.heliograph.receiver.ingest;

import io.heliograph.base.limit.SeriesVerdict;
import java.time.Duration;

/** The outcome of a request. Each protocol maps it to its own response. */
public sealed interface IngestOutcome {

  /**
   * The valid items are durable.
   *
   * @param accepted the number of stored items
   * @param rejected the number of permanently rejected items
   * @param message why items were rejected, or a warning; empty on full success
   * @param limited the part of these that is due to series limits
   */
  record Accepted(long accepted, long rejected, String message, SeriesVerdict limited)
      implements IngestOutcome {
    public Accepted(long accepted, long rejected, String message) {
      this(accepted, rejected, message, SeriesVerdict.STORED);
    }

    Accepted with(SeriesVerdict verdict) {
      return new Accepted(
          accepted - verdict.rejected(),
          rejected + verdict.rejected(),
          RequestCheck.join(message, verdict.message()),
          verdict);
    }
  }

  /** The request is invalid for this server. Nothing was stored, and a retry would fail again. */
  record Malformed(String field, String description) implements IngestOutcome {}

  /**
   * The request is too large after decompression. Nothing was stored, and a retry would fail again.
   */
  record TooLarge(long limitBytes) implements IngestOutcome {}

  /** The request was not accepted, but a retry may succeed after {@code retryAfter}. */
  record Rejected(String reason, Duration retryAfter) implements IngestOutcome {}

  /** The tenant is over its rate limit. Nothing was stored; retry after {@code retryAfter}. */
  record Limited(String reason, Duration retryAfter) implements IngestOutcome {}
}
