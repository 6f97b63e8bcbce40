package io.heliograph.server.ingest;

import io.grpc.StatusRuntimeException;
import io.heliograph.documentstore.DocumentStore;
import io.heliograph.query.document.DocumentChanges;
import io.heliograph.query.document.StringDocuments;
import io.heliograph.receiver.ha.Election;
import io.heliograph.receiver.ha.Elections;
import io.heliograph.receiver.ha.ScrapeTimes;
import io.heliograph.receiver.ingest.RetryLaterException;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the elections of Prometheus replicas as documents, so that the ingest log orders them.
 * Thread-safe.
 */
public final class StoredElections implements Elections {

  private static final Logger LOG = LoggerFactory.getLogger(StoredElections.class);
  private static final String TENANT = "_replicas";
  private static final String FAILURE = "cannot elect a Prometheus replica: ";

  private interface Write {
    void run() throws InterruptedException;
  }

  private final StringDocuments documents;
  private final BooleanSupplier isReady;

  /** While the log is unavailable, only one of the receiver's workers waits for it. */
  private final ReentrantLock writing = new ReentrantLock(true);

  /**
   * @param isReady whether the store has caught up with the log
   */
  public StoredElections(DocumentStore store, DocumentChanges changes, BooleanSupplier isReady) {
    this.documents = new StringDocuments(TENANT, "election", store, changes);
    this.isReady = isReady;
  }

  @Override
  public Election read(String name) throws RetryLaterException {
    if (!isReady.getAsBoolean()) {
      throw new RetryLaterException(FAILURE + "the server is still reading the ingest log");
    }
    return decode(documents.read(name));
  }

  @Override
  public void update(String name, UnaryOperator<Election> change) throws RetryLaterException {
    write(() -> {
      String before = documents.read(name).getOrDefault("replica", "none");
      Election after =
          decode(documents.change(name, stored -> encode(change.apply(decode(stored)))));
      if (!after.equals(Election.NONE) && !after.replica().equals(before)) {
        LOG.info("elected Prometheus replica {}; before: {}", after.replica(), before);
      }
    });
  }

  @Override
  public void expire(long unixMillis) throws RetryLaterException {
    for (Map.Entry<String, Map<String, String>> each : documents.all().entrySet()) {
      if (isReady.getAsBoolean() && decode(each.getValue()).seenMillis() < unixMillis) {
        write(() -> documents.delete(each.getKey()));
      }
    }
  }

  private void write(Write write) throws RetryLaterException {
    try {
      if (!writing.tryLock(1, TimeUnit.SECONDS)) {
        throw new RetryLaterException(FAILURE + "an earlier write is waiting for the ingest log");
      }
      try {
        write.run();
      } finally {
        writing.unlock();
      }
    } catch (StatusRuntimeException e) {
      throw new RetryLaterException(FAILURE + e.getStatus().getDescription(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new RetryLaterException(FAILURE + "the server is stopping", e);
    }
  }

  private static Election decode(Map<String, String> members) {
    return new Election(
        members.getOrDefault("replica", ""),
        ScrapeTimes.decode(members.getOrDefault("from", "")),
        ScrapeTimes.decode(members.getOrDefault("stored", "")),
        Long.parseLong(members.getOrDefault("seen", "0")));
  }

  private static Map<String, String> encode(Election election) {
    return election.equals(Election.NONE)
        ? Map.of()
        : Map.of(
            "replica",
            election.replica(),
            "from",
            election.from().encode(),
            "stored",
            election.stored().encode(),
            "seen",
            Long.toString(election.seenMillis()));
  }
}
