package io.heliograph.server.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.ingestlog.Signal;
import io.heliograph.server.AcknowledgedItems;
import io.heliograph.server.QuickJava;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Runs successive processes on one data directory on disk, killing each with SIGKILL. After every
 * start, each acknowledged item and document must exist exactly once. After a clean shutdown,
 * acknowledged deletions must have been applied. Confined to one thread.
 */
final class KillHistory {

  private static final List<KillStage> STAGES = List.of(KillStage.values());

  private final AcknowledgedItems items = new AcknowledgedItems();
  private final Set<Long> documents = new HashSet<>();
  private final QuickJava java;
  private final Path data;
  private final Path errors;
  private final FastClock clock;
  private final SplittableRandom random;
  private final Consumer<Set<KillStage>> observer;

  /** Whether the last process ended all deletions. */
  private boolean areDeletionsDone;

  /**
   * @param directory the directory for the data and for the error output of the processes
   * @param observer receives the stages that the storage was in when it was killed
   */
  KillHistory(QuickJava java, Path directory, long seed, Consumer<Set<KillStage>> observer) {
    this.java = java;
    this.data = directory.resolve("data");
    this.errors = directory.resolve("errors");
    this.clock = new FastClock(Instant.now());
    this.random = new SplittableRandom(seed);
    this.observer = observer;
  }

  /** Lets the JVM learn from a process that finds something, and works. */
  void learn() throws IOException, InterruptedException {
    liveAndStop(java::command);
    liveAndStop(java::learning);
  }

  private void liveAndStop(Command command) throws IOException, InterruptedException {
    long enough = items.acknowledgedCount() + StorageLife.REQUESTS;
    try (StorageProcess process = start(command)) {
      Set<KillStage> ignored =
          follow(
              process,
              stages -> {
                if (items.acknowledgedCount() >= enough) {
                  process.stop();
                }
                return false;
              });
    }
  }

  /**
   * Goes through that many kills, aimed at every stage in turn, and checks what is left.
   *
   * @return requests acknowledged
   */
  long run(int kills) throws IOException, InterruptedException {
    for (int kill = 0; kill < kills; kill++) {
      KillAim aim = new KillAim(STAGES.get(kill % STAGES.size()), random);
      try (StorageProcess process = start(java::command)) {
        observer.accept(follow(process, aim::isReached));
      }
    }
    startAndStop();
    startAndStop();
    return items.acknowledgedCount();
  }

  private void startAndStop() throws IOException, InterruptedException {
    try (StorageProcess process = start(java::command)) {
      process.stop();
      Set<KillStage> ignored = follow(process, stages -> false);
    }
  }

  private interface Command {
    List<String> of(Class<?> program, String... arguments);
  }

  private StorageProcess start(Command command) throws IOException {
    long firstRequest = items.next(StorageLife.REQUESTS);
    Instant end = clock.instant().plus(SmallStorage.AGE);
    for (long request = firstRequest; request < firstRequest + StorageLife.REQUESTS; request++) {
      if (SmallStorage.isDropped(request)) {
        items.mayBeGone(request, end);
      }
    }
    return StorageProcess.start(
        command.of(
            StorageLife.class,
            data.toString(),
            Long.toString(firstRequest),
            clock.epoch().toString()),
        errors);
  }

  /**
   * Reads a process's reports until it exits, and kills it once {@code isTime} matches.
   *
   * @return the stages that it reported last
   */
  private Set<KillStage> follow(StorageProcess process, Predicate<Set<KillStage>> isTime)
      throws IOException, InterruptedException {
    Set<KillStage> last = Set.of();
    boolean isKilled = false;
    for (Optional<LifeSign> sign = process.next(); sign.isPresent(); sign = process.next()) {
      switch (sign.get()) {
        case LifeSign.Acknowledged(long request) -> items.acknowledge(request);
        case LifeSign.Deleting(long request) -> items.mayBeGone(request, clock.instant());
        case LifeSign.Deleted(long request) -> items.delete(request);
        case LifeSign.DocumentPut(long number) -> documents.add(number);
        case LifeSign.Found(Signal signal, Instant now, Map<Long, Integer> found) -> {
          items.check(signal, found, now);
          if (areDeletionsDone) {
            items.checkDeleted(found);
          }
        }
        case LifeSign.FoundDocuments(Set<Long> found) -> {
          assertThat(found).as("documents").containsAll(documents);
          documents.addAll(found);
        }
        case LifeSign.Doing(Set<KillStage> stages) -> {
          last = stages;
          if (!isKilled && isTime.test(stages)) {
            process.kill();
            isKilled = true;
          }
        }
      }
    }
    process.awaitEnd(isKilled);
    areDeletionsDone = !isKilled;
    return last;
  }
}
