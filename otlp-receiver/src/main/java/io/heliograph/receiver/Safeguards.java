package io.heliograph.receiver;

import io.heliograph.receiver.connection.PortGuard;
import io.heliograph.receiver.ha.HaTracker;
import io.heliograph.receiver.ingest.IngestPolicy;
import java.util.Optional;

/**
 * The receiver's protections: TLS and access control on each port, and the policy that data passes
 * before the log.
 *
 * @param haTracker deduplicates the samples of Prometheus replicas
 */
public record Safeguards(
    PortGuard grpc, PortGuard http, IngestPolicy policy, Optional<HaTracker> haTracker) {

  /** No protections. */
  public static final Safeguards NONE =
      new Safeguards(PortGuard.NONE, PortGuard.NONE, IngestPolicy.NONE, Optional.empty());
}
