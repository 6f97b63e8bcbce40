package io.heliograph.analysis.profile;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import io.heliograph.base.process.MemoryBudget;
import io.heliograph.profilestore.query.MergedStacks;
import io.heliograph.profilestore.query.StackTree;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.testkit.Rounds;
import io.heliograph.testkit.Seeds;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Slows functions of random programs, and counts how often exactly those are named. A program has
 * 400 stacks, with recursion, shared functions and library calls. In each run, the cost of every
 * function varies by 3 %.
 */
final class SuspectsRandomizedTest {
  private static final int FUNCTIONS = 120;

  private final SplittableRandom random = Seeds.random("suspects");
  private final SearchBudget budget = SearchBudget.unlimited(new MemoryBudget(1L << 40), () -> 0);

  /**
   * @param owner its innermost function of the application
   */
  private record Work(List<String> stack, String owner, double cost) {}

  private List<Work> program() {
    List<List<String>> paths =
        new ArrayList<>(List.of(List.of("java/lang/Thread.run", "App.main")));
    List<Work> all = new ArrayList<>();
    for (int i = 0; i < 400; i++) {
      List<String> stack = new ArrayList<>(paths.get(random.nextInt(paths.size())));
      if (i < FUNCTIONS || random.nextInt(4) == 0) {
        stack.add("App.f" + (i < FUNCTIONS ? i : random.nextInt(FUNCTIONS / 2, FUNCTIONS)));
        paths.add(List.copyOf(stack));
      }
      String owner = stack.getLast();
      random
          .ints(random.nextInt(3), 0, 30)
          .forEach(library -> stack.add("java/util/Library.f" + library));
      all.add(new Work(stack, owner, Math.exp(1.5 * random.nextGaussian())));
    }
    double total = all.stream().mapToDouble(Work::cost).sum();
    return Lists.transform(all, work -> new Work(work.stack, work.owner, work.cost / total));
  }

  private MergedStacks run(List<Work> program, double samples, Set<String> slowed, double factor) {
    StackTree tree = new StackTree(budget);
    Map<String, Double> noise = new HashMap<>();
    for (Work work : program) {
      int node = StackTree.ROOT;
      for (String function : work.stack) {
        node = tree.child(node, tree.function(function, ""));
      }
      double mean = samples * work.cost * (slowed.contains(work.owner) ? factor : 1);
      tree.add(
          node,
          poisson(mean * noise.computeIfAbsent(work.owner, _ -> 1 + 0.03 * random.nextGaussian())));
    }
    MergedStacks stacks = tree.build();
    return stacks.with(stacks.values(), stacks.values(), stacks.linked());
  }

  private double poisson(double mean) {
    if (mean > 100) {
      return Math.rint(mean + Math.sqrt(mean) * random.nextGaussian());
    }
    int count = 0;
    for (double time = random.nextExponential(); time < mean; time += random.nextExponential()) {
      count++;
    }
    return count;
  }

  /** Functions that take 3 to 10 % of the time with their library calls. */
  private Set<String> choose(List<Work> program, int count) {
    Map<String, Double> shares =
        program.stream()
            .collect(
                Collectors.groupingBy(
                    Work::owner, TreeMap::new, Collectors.summingDouble(Work::cost)));
    List<String> names =
        new ArrayList<>(Maps.filterValues(shares, share -> share > 0.03 && share < 0.1).keySet());
    Collections.shuffle(names, random);
    return Set.copyOf(names.subList(0, Math.min(count, names.size())));
  }

  @ParameterizedTest
  @CsvSource({
    // samples, traffic, slowness of the machine, slowed functions, their factor, the least share of
    // exact results
    "100,    1, 1,   0, 1,   1",
    "1000,   2, 1,   0, 1,   1",
    "500000, 1, 1,   0, 1,   1",
    "1000,   1, 1.5, 0, 1,   1",
    "500000, 1, 1.5, 0, 1,   1",
    "1000,   1, 1,   1, 4,   0.8",
    "10000,  2, 1,   1, 2,   0.8",
    "500000, 1, 1,   1, 2,   0.8",
    "10000,  1, 1,   2, 3,   0.8",
    "10000,  1, 1.5, 1, 3,   0.8",
  })
  void exactlyTheSlowedFunctions_areNamed(
      double samples, double traffic, double machine, int count, double factor, double shareMin) {
    int rounds = Rounds.of(20, 500);
    int exact = 0;
    int wrong = 0;
    for (int round = 0; round < rounds; round++) {
      List<Work> program;
      Set<String> slowed;
      do {
        program = program();
        slowed = choose(program, count);
      } while (slowed.size() < count);
      StackPair pair =
          StackPair.of(
              run(program, samples * traffic * machine, slowed, factor),
              run(program, samples, Set.of(), 1),
              budget);
      Set<String> named =
          new Suspects(
                  pair.graph(),
                  pair.current(),
                  pair.baseline(),
                  new Suspects.Ratios(traffic, 1, 0),
                  new boolean[pair.current().size()])
              .find(budget).stream().map(pair.current().names()::get).collect(Collectors.toSet());
      exact += named.equals(slowed) ? 1 : 0;
      wrong += slowed.containsAll(named) ? 0 : 1;
    }
    System.out.printf(
        "%s samples, traffic %s, machine %s, %d functions x%s: %d of %d exact, %d with a wrong function%n",
        samples, traffic, machine, count, factor, exact, rounds, wrong);
    assertThat((double) exact / rounds).isGreaterThanOrEqualTo(shareMin);
  }
}
