package io.heliograph.receiver;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;

/**
 * The receiver's addresses and limits.
 *
 * @param grpcAddress the OTLP/gRPC address; port 0 picks a free port
 * @param httpAddress the OTLP/HTTP address; port 0 picks a free port
 * @param maxRequestBytes maximum size of one request after decompression
 * @param maxInFlightBytes maximum total size of the requests in flight, including their copies
 * @param requestTimeout the time in which a request must arrive completely
 * @param allowedOrigins the CORS origins that browsers may send from; {@code *} for any
 * @param workerThreads the number of threads that decompress and validate
 */
public record ReceiverConfig(
    InetSocketAddress grpcAddress,
    InetSocketAddress httpAddress,
    int maxRequestBytes,
    long maxInFlightBytes,
    Duration requestTimeout,
    List<String> allowedOrigins,
    int workerThreads) {

  public ReceiverConfig {
    if (maxRequestBytes < 1) {
      throw new IllegalArgumentException(
          "otlp.max-request-size: " + maxRequestBytes + " bytes (expected: at least 1)");
    }
    if (maxInFlightBytes < maxRequestBytes) {
      throw new IllegalArgumentException(
          "otlp.max-in-flight-size: %d bytes (expected: at least otlp.max-request-size, %d bytes)"
              .formatted(maxInFlightBytes, maxRequestBytes));
    }
    if (requestTimeout.isNegative() || requestTimeout.isZero()) {
      throw new IllegalArgumentException(
          "otlp.request-timeout: " + requestTimeout.toMillis() + " ms (expected: more than zero)");
    }
    if (workerThreads < 1) {
      throw new IllegalArgumentException(
          "invalid number of worker threads: " + workerThreads + " (expected: at least 1)");
    }
    allowedOrigins = List.copyOf(allowedOrigins);
  }
}
