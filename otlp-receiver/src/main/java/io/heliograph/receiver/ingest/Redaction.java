package io.heliograph.receiver.ingest;

import io.heliograph.ingestlog.Signal;
import io.heliograph.wire.MalformedOtlpException;
import java.util.List;

/** Removes data that must not be stored from requests. Implementations are thread-safe. */
public interface Redaction {

  /** Redacts nothing. */
  Redaction NONE =
      new Redaction() {
        @Override
        public boolean appliesTo(String tenant, Signal signal) {
          return false;
        }

        @Override
        public Redacted redact(IngestRequest request) {
          return new Redacted(request.buffer(), () -> {});
        }

        @Override
        public List<RedactionCount> counts(String tenant) {
          return List.of();
        }
      };

  /**
   * A redacted request.
   *
   * @param buffer the request's own buffer if nothing changed; otherwise a new one, and the
   *     original is closed
   * @param count updates the redaction counters; run only once the request is stored, so that
   *     retries are not counted twice
   */
  record Redacted(RequestBuffer buffer, Runnable count) {}

  /** Whether there is a rule for such requests. */
  boolean appliesTo(String tenant, Signal signal);

  /**
   * Applies the rules. After an exception, only the request's own buffer is still open.
   *
   * @throws FullException if the redacted request is too large, or no memory is available for it
   * @throws MalformedOtlpException if the bytes are not protobuf
   */
  Redacted redact(IngestRequest request) throws FullException;

  /** The nonzero counts of redactions in a tenant's data, in the order of the rules. */
  List<RedactionCount> counts(String tenant);
}
