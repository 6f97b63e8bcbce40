package io.heliograph.bench.load;

import io.heliograph.ingestlog.Signal;
import java.io.IOException;

/** The destination of export requests. Thread-safe; the creator must close it. */
public interface OtlpTarget extends AutoCloseable {

  /** The outcome of a request. */
  enum Outcome {
    ACKNOWLEDGED,
    /** The server applied backpressure, so the request must be retried later. */
    THROTTLED
  }

  /**
   * Sends a request and waits for the response.
   *
   * @param senderIndex selects the connection; requests with the same value use the same connection
   * @throws IOException if the request failed or was rejected permanently
   */
  Outcome send(Signal signal, byte[] request, int senderIndex)
      throws IOException, InterruptedException;

  @Override
  void close();
}
