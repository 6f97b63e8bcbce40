package io.heliograph.server.ingest;

import io.grpc.StatusRuntimeException;
import io.heliograph.documentstore.DocumentStore;
import io.heliograph.query.document.DocumentChanges;
import io.heliograph.query.document.StringDocuments;
import io.heliograph.receiver.ha.Election;
import io.heliograph.receiver.ha.Elections;
import io.heliograph.receiver.ha.ScrapeTimes;
import io.heliograph.receiver.ingest.RetryLaterException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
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
  private static final int WRITES_MAX = 128;

  private interface Write {
    void run() throws InterruptedException, RetryLaterException;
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
      if (!writing.tryLock(1, TimeUnit.SECONDS)) {
        throw new RetryLaterException(FAILURE + "an earlier write is waiting for the ingest log");
      }
      try {
        String before = documents.read(name).getOrDefault("replica", "none");
        Election after = change(name, change);
        if (!after.equals(Election.NONE) && !after.replica().equals(before)) {
          LOG.info("elected Prometheus replica {}; before: {}", after.replica(), before);
        }
      } finally {
        writing.unlock();
      }
    });
  }

  @Override
  public void updateAll(Map<String, UnaryOperator<Election>> changes) throws RetryLaterException {
    List<Write> writes = new ArrayList<>();
    changes.forEach((name, change) -> writes.add(() -> change(name, change)));
    writeAll(writes);
  }

  @Override
  public void expire(long unixMillis) throws RetryLaterException {
    List<Write> writes = new ArrayList<>();
    documents
        .all()
        .forEach((name, members) -> {
          if (isReady.getAsBoolean() && decode(members).seenMillis() < unixMillis) {
            writes.add(() -> documents.delete(name));
          }
        });
    writeAll(writes);
  }

  private Election change(String name, UnaryOperator<Election> change) throws InterruptedException {
    return decode(documents.change(name, stored -> encode(change.apply(decode(stored)))));
  }

  /** Concurrent writes share the log's round trips. A failed one does not stop the others. */
  private static void writeAll(List<Write> writes) throws RetryLaterException {
    Queue<Exception> failures = new ConcurrentLinkedQueue<>();
    try (ExecutorService threads =
        Executors.newFixedThreadPool(WRITES_MAX, Thread.ofVirtual().factory())) {
      for (Write write : writes) {
        threads.execute(() -> {
          try {
            // While the log is unavailable, each further write would wait for its timeout.
            if (failures.size() < WRITES_MAX) {
              write(write);
            }
          } catch (RetryLaterException | RuntimeException e) {
            failures.add(e);
          }
        });
      }
    }
    Exception first = failures.peek();
    if (first != null) {
      throw new RetryLaterException(failures.size() + " writes failed, such as: " + first, first);
    }
  }

  private static void write(Write write) throws RetryLaterException {
    try {
      write.run();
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
