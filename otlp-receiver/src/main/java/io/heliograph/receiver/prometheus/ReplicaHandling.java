package io.heliograph.receiver.prometheus;

import io.heliograph.receiver.ingest.IngestOutcome;
import io.heliograph.wire.Slice;
import java.io.IOException;

/** Treats the series of Prometheus replicas in one request. Used by one thread at a time. */
interface ReplicaHandling extends SampleFilter {

  /** Adds other messages to the request. */
  interface Output {
    boolean hasRoom();

    void add(RemoteWriteVersion version, Slice message, SampleFilter filter) throws IOException;
  }

  /** Runs after the request's own message is translated. */
  default void finish(RemoteWriteVersion version, Slice message, Output output)
      throws IOException {}

  /** Runs once the request has an outcome. */
  default void complete(IngestOutcome outcome) {}

  /** For the ingest feed; may be empty. It quotes nothing from the request. */
  String notice();
}
