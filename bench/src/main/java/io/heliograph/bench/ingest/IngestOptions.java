package io.heliograph.bench.ingest;

import io.heliograph.bench.load.OtlpTarget;
import io.heliograph.bench.server.ServerUnderTest;
import java.time.Duration;

/**
 * The settings of an ingest benchmark.
 *
 * @param connections the number of gRPC connections
 * @param senders the number of concurrent requests
 * @param isHttp whether to send to Heliograph over HTTP instead of gRPC
 * @param settle how long CPU time is still counted after the last acknowledgement
 * @param freshness the duration of the load at 80% of the maximum rate
 * @param reads the number of reads of each kind
 */
public record IngestOptions(
    int connections, int senders, boolean isHttp, Duration settle, Duration freshness, int reads) {

  /** The settle time that was used to measure the peers. */
  public static final Duration SETTLE = Duration.ofSeconds(10);

  /** Opens connections to the server, over HTTP or gRPC. */
  OtlpTarget target(ServerUnderTest server) {
    return isHttp ? server.httpTarget() : server.grpcTarget(connections);
  }
}
