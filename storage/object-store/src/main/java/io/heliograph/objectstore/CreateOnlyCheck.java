package io.heliograph.objectstore;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.google.common.base.Throwables;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;

/**
 * Tests whether {@link ObjectStore#create} has exactly one winner. Some servers ignore the
 * condition, and some check and write non-atomically, which only a race reveals. The test can show
 * that a store is unsafe, but cannot prove it safe. Confined to the caller's thread, which waits
 * for virtual threads.
 */
public final class CreateOnlyCheck {

  /**
   * The key prefix of the probe objects. Probes left by a crash or an outage may be deleted when
   * old.
   */
  public static final String PREFIX = "probes/";

  /** A store that fails in every second round passes once in 16 million checks. */
  static final int ROUNDS = 24;

  static final int WRITERS = 8;

  /**
   * The number of rounds without a confirmed winner after which the store counts as unavailable.
   */
  private static final int UNDECIDED_ROUNDS_MAX = 4;

  /**
   * Retries for the two uncontended writes, because the store never retries a conditional write.
   */
  private static final Retries RETRIES = Retries.within(Duration.ofSeconds(3));

  private record Winner(String key, int writer) {}

  /** The result or failure of one of several concurrent calls. */
  private record Outcome<T>(Optional<T> value, Optional<IOException> failure) {}

  private final ObjectStore store;
  private final ExecutorService threads;
  private final String run = PREFIX + UUID.randomUUID() + "-";
  private final List<String> probes = new ArrayList<>();

  private CreateOnlyCheck(ObjectStore store, ExecutorService threads) {
    this.store = store;
    this.threads = threads;
  }

  /**
   * Runs the check: about 200 writes, 25 reads and 25 deletions, in the time of 30 requests.
   *
   * @throws IOException if the store fails too often for a conclusion; the check may be retried
   */
  public static void run(ObjectStore store) throws IOException, UnsafeStoreException {
    var names = Thread.ofVirtual().name("object-store-check-", 0);
    try (ExecutorService threads = Executors.newThreadPerTaskExecutor(names.factory())) {
      CreateOnlyCheck check = new CreateOnlyCheck(store, threads);
      try {
        check.verify(check.race(check.createTwice()));
      } catch (NotImplementedException e) {
        throw new UnsafeStoreException(store.url(), e.getMessage() + " (expected: 200 or 412)");
      } finally {
        check.deleteProbes();
      }
    }
  }

  private Winner createTwice() throws IOException, UnsafeStoreException {
    // A write that failed may have been stored, so each attempt takes a new key.
    boolean isCreated = RETRIES.run(this::createProbe);
    String key = probes.getLast();
    if (!isCreated) {
      throw unsafe("first write of " + key + " was rejected although the key is new");
    } else if (RETRIES.run(() -> store.create(key, bytesOf(key, 1)))) {
      throw unsafe("second write of " + key + ": accepted (expected: rejected)");
    }
    return new Winner(key, 0);
  }

  private boolean createProbe() throws IOException {
    String key = newProbe();
    return store.create(key, bytesOf(key, 0));
  }

  private List<Winner> race(Winner first) throws IOException, UnsafeStoreException {
    List<Winner> won = new ArrayList<>(List.of(first));
    for (int undecided = 0; won.size() <= ROUNDS; ) {
      String key = newProbe();
      List<Outcome<Boolean>> outcomes = createConcurrently(key);
      int[] winners =
          IntStream.range(0, WRITERS).filter(i -> outcomes.get(i).value().orElse(false)).toArray();
      Optional<IOException> failure = firstFailure(outcomes);
      if (winners.length == 1) {
        won.add(new Winner(key, winners[0]));
      } else if (winners.length > 1 || failure.isEmpty()) {
        throw unsafe(
            "successful writes among %d concurrent writes of %s: %d (expected: 1)"
                .formatted(WRITERS, key, winners.length));
      } else if (++undecided > UNDECIDED_ROUNDS_MAX) {
        throw failure.get();
      }
    }
    return won;
  }

  private List<Outcome<Boolean>> createConcurrently(String key) throws IOException {
    CyclicBarrier start = new CyclicBarrier(WRITERS);
    List<Callable<Boolean>> writers = new ArrayList<>();
    for (int writer = 0; writer < WRITERS; writer++) {
      byte[] bytes = bytesOf(key, writer);
      writers.add(() -> {
        start.await();
        return store.create(key, bytes);
      });
    }
    return runConcurrently(writers);
  }

  private void verify(List<Winner> won) throws IOException, UnsafeStoreException {
    List<Outcome<Boolean>> outcomes =
        runConcurrently(
            won.stream().<Callable<Boolean>>map(probe -> () -> hasWinnersContent(probe)).toList());
    for (int i = 0; i < won.size(); i++) {
      if (!outcomes.get(i).value().orElse(true)) {
        throw unsafe("content of " + won.get(i).key() + " does not match the successful write");
      }
    }
    Optional<IOException> failure = firstFailure(outcomes);
    if (failure.isPresent()) {
      throw failure.get();
    }
  }

  private boolean hasWinnersContent(Winner probe) throws IOException {
    byte[] written = bytesOf(probe.key(), probe.writer());
    return store.get(probe.key()).filter(stored -> Arrays.equals(stored, written)).isPresent();
  }

  /** Deletes the probes. Failed deletions do not affect the result of the check. */
  private void deleteProbes() throws IOException {
    List<Callable<Boolean>> deletions = new ArrayList<>();
    for (String key : probes) {
      deletions.add(() -> {
        store.delete(key);
        return true;
      });
    }
    var _ = runConcurrently(deletions);
  }

  private <T> List<Outcome<T>> runConcurrently(List<Callable<T>> calls) throws IOException {
    try {
      List<Outcome<T>> outcomes = new ArrayList<>();
      for (Future<T> call : threads.invokeAll(calls)) {
        outcomes.add(outcomeOf(call));
      }
      return outcomes;
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("check of " + store.url() + ": interrupted");
    }
  }

  private static <T> Outcome<T> outcomeOf(Future<T> call) throws InterruptedException {
    try {
      return new Outcome<>(Optional.of(call.get()), Optional.empty());
    } catch (ExecutionException e) {
      if (e.getCause() instanceof IOException failure) {
        return new Outcome<>(Optional.empty(), Optional.of(failure));
      }
      Throwables.throwIfUnchecked(call.exceptionNow());
      throw new IllegalStateException(e);
    }
  }

  private static <T> Optional<IOException> firstFailure(List<Outcome<T>> outcomes) {
    return outcomes.stream().flatMap(outcome -> outcome.failure().stream()).findFirst();
  }

  private String newProbe() {
    probes.add(run + probes.size());
    return probes.getLast();
  }

  private static byte[] bytesOf(String key, int writer) {
    return (key + " of writer " + writer + "\n").getBytes(US_ASCII);
  }

  private UnsafeStoreException unsafe(String finding) {
    return new UnsafeStoreException(store.url(), finding);
  }
}
