package io.heliograph.query.document;

import io.grpc.Status;
import io.heliograph.documentstore.ChangeResult;
import io.heliograph.documentstore.DocumentChange;
import io.heliograph.documentstore.DocumentVersion;
import io.heliograph.query.call.ApiErrors;
import java.time.Instant;
import java.util.UUID;

/** Submits document changes and maps rejections to gRPC statuses. Thread-safe. */
final class DocumentWriter {

  private static final long NANOS_PER_SECOND = 1_000_000_000;

  private final DocumentChanges changes;

  DocumentWriter(DocumentChanges changes) {
    this.changes = changes;
  }

  /**
   * Applies a change.
   *
   * @throws io.grpc.StatusRuntimeException ABORTED on a version conflict
   */
  DocumentVersion make(String tenant, DocumentChange change, UUID requestId)
      throws InterruptedException {
    return switch (changes.change(tenant, change, requestId)) {
      case ChangeResult.Done(DocumentVersion saved) -> saved;
      case ChangeResult.Conflict(DocumentVersion newest) ->
          throw Status.ABORTED
              .withDescription(conflict(newest, change.baseVersion()))
              .asRuntimeException();
      case ChangeResult.Unknown() -> throw ApiErrors.notFound("no document " + change.key());
      case ChangeResult.Full(String resource, int max) ->
          throw Status.RESOURCE_EXHAUSTED
              .withDescription("too many " + resource + " (expected: at most " + max + ")")
              .asRuntimeException();
      case ChangeResult.Malformed(String reason) -> throw ApiErrors.invalid("request", reason);
    };
  }

  private static String conflict(DocumentVersion newest, long baseVersion) {
    return "%s was %s by %s at %s: it has version %d (expected: %d)"
        .formatted(
            newest.key(),
            newest.isDeleted() ? "deleted" : "changed",
            newest.principal().isEmpty() ? "somebody" : newest.principal(),
            time(newest.changedUnixNanos()),
            newest.version(),
            baseVersion);
  }

  private static Instant time(long unixNanos) {
    return Instant.ofEpochSecond(unixNanos / NANOS_PER_SECOND, unixNanos % NANOS_PER_SECOND);
  }
}
