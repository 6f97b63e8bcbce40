package io.heliograph.storage.remote;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/** Checks that a store returns the same results after eviction, or reports that it cannot. */
public final class EvictedResults {

  /**
   * @param content a value that is equal for equal responses
   * @param warnings why it is incomplete
   */
  public record Answer(Object content, List<String> warnings) {}

  private final MemoryObjects objects;
  private final SplittableRandom random;
  private final Map<String, Supplier<Answer>> queries = new LinkedHashMap<>();
  private final Map<String, Answer> local = new HashMap<>();

  public EvictedResults(MemoryObjects objects, SplittableRandom random) {
    this.objects = objects;
    this.random = random;
  }

  /** Runs a query now, and again in each check. */
  public void addQuery(String description, Supplier<Answer> question) {
    String name = queries.size() + ": " + description;
    Answer answer = question.get();
    assertThat(answer.warnings()).as(name).isEmpty();
    queries.put(name, question);
    local.put(name, answer);
  }

  /** Evicts each partition to its own copy or to that of another store of the same frames. */
  public void evict(SealedStore own, SealedStore other, Runnable work) throws IOException {
    List<SealedUnit> units = own.sealed();
    List<SealedUnit> others = other.sealed();
    assertThat(units.stream().map(unit -> unit.name() + " " + unit.items()))
        .hasSizeGreaterThan(1)
        .containsExactlyElementsOf(
            others.stream().map(unit -> unit.name() + " " + unit.items()).toList());
    for (int i = 0; i < units.size(); i++) {
      MemoryObjects.Upload copy =
          i % 2 == 0 ? objects.upload(other, others.get(i)) : objects.upload(own, units.get(i));
      assertThat(MemoryObjects.evict(own, units.get(i), copy, work)).isTrue();
    }
  }

  /**
   * Runs each query while reads fail, from the first read or a later one, and then without faults.
   */
  public void check() {
    int incomplete = 0;
    for (Map.Entry<String, Supplier<Answer>> question : queries.entrySet()) {
      String name = question.getKey();
      for (int sound : List.of(0, random.nextInt(8), random.nextInt(64))) {
        AtomicInteger left = new AtomicInteger(sound);
        objects.unavailableWhen(() -> left.decrementAndGet() < 0);
        Answer answer = question.getValue().get();
        if (!answer.equals(local.get(name))) {
          assertThat(answer.warnings())
              .as(name)
              .anyMatch(why -> why.endsWith("can't be read: away"));
          incomplete++;
        }
      }
      objects.unavailableWhen(() -> false);
      assertThat(question.getValue().get()).as(name).isEqualTo(local.get(name));
    }
    assertThat(incomplete).isPositive();
  }
}
