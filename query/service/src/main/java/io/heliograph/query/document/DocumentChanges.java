package io.heliograph.query.document;

import io.heliograph.documentstore.DocumentChange;
import io.heliograph.documentstore.Verdict;
import java.util.UUID;

/** Has documents changed. Thread-safe. */
@FunctionalInterface
public interface DocumentChanges {

  /**
   * Asks for a change and waits until readers see it, or it is refused.
   *
   * @param requestId of the change; one that comes again gets the same answer and changes nothing
   * @throws io.grpc.StatusRuntimeException UNAVAILABLE if nobody can tell yet; the change may have
   *     been made, or may still be
   */
  Verdict change(String tenant, DocumentChange change, UUID requestId) throws InterruptedException;
}
