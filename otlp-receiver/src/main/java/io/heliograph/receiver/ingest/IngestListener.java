package io.heliograph.receiver.ingest;

/**
 * Notified of every request just before the receiver responds. Called on many threads; must not
 * block.
 */
@FunctionalInterface
public interface IngestListener {

  void onRequest(IngestEvent event);
}
