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
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Slows functions of random programs, and counts how often exactly those are named. A program has
 * 400 stacks, with recursion, shared functions and library calls. A slowed function also calls the
 * shared helpers more often. In each run, the cost of every function varies by 3 %.
 */
final class SuspectsRandomizedTest {
  private static final int FUNCTIONS = 120;
  private static final int HELPERS = 3;

  private final SplittableRandom random = Seeds.random("suspects");
  private final SearchBudget budget = SearchBudget.unlimited(new MemoryBudget(1L << 40), () -> 0);

  /**
   * @param owners the functions that decide its cost: the innermost one of the application, and the
   *     caller if that is a helper
   */
  private record Work(List<String> stack, List<String> owners, double cost) {}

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
      List<String> owners = new ArrayList<>(List.of(stack.getLast()));
      if (random.nextInt(3) == 0) {
        owners.add("App.helper" + random.nextInt(HELPERS));
        stack.add(owners.getLast());
      }
      random
          .ints(random.nextInt(3), 0, 30)
          .forEach(library -> stack.add("java/util/Library.f" + library));
      all.add(new Work(stack, owners, Math.exp(1.5 * random.nextGaussian())));
    }
    double total = all.stream().mapToDouble(Work::cost).sum();
    return Lists.transform(all, work -> new Work(work.stack, work.owners, work.cost / total));
  }

  private MergedStacks run(List<Work> program, double samples, Set<String> slowed, double factor) {
    StackTree tree = new StackTree(budget);
    Map<String, Double> noise = new HashMap<>();
    for (Work work : program) {
      int node = StackTree.ROOT;
      for (String function : work.stack) {
        node = tree.child(node, tree.function(function, ""));
      }
      double mean = samples * work.cost * (Collections.disjoint(slowed, work.owners) ? 1 : factor);
      tree.add(
          node,
          poisson(
              mean
                  * noise.computeIfAbsent(
                      work.owners.getLast(), _ -> 1 + 0.03 * random.nextGaussian())));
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
    Map<String, Double> shares = new TreeMap<>();
    program.forEach(
        work -> work.owners.forEach(name -> shares.merge(name, work.cost, Double::sum)));
    List<String> names =
        new ArrayList<>(Maps.filterValues(shares, share -> share > 0.03 && share < 0.1).keySet());
    Collections.shuffle(names, random);
    return Set.copyOf(names.subList(0, Math.min(count, names.size())));
  }

  private Set<String> named(MergedStacks current, MergedStacks baseline, double traffic) {
    StackPair pair = StackPair.of(current, baseline, budget);
    return new Suspects(
            pair.graph(),
            pair.current(),
            pair.baseline(),
            new Suspects.Ratios(traffic, 1, 0),
            new boolean[pair.current().size()])
        .find(budget).stream().map(pair.current().names()::get).collect(Collectors.toSet());
  }

  @ParameterizedTest
  @ValueSource(ints = {1_000, 30_000, 5_000_000})
  void callerThatUsesAHelperMoreOften_isNamedWithAnyAmountOfData(int samples) {
    List<Work> program = new ArrayList<>();
    for (String caller : List.of("App.valueAtRisk", "App.stressLoss")) {
      List<String> owners = List.of(caller, "App.value");
      program.add(new Work(List.of("App.margin", caller, "App.value"), owners, 0.2));
      program.add(
          new Work(List.of("App.margin", caller, "App.value", "java/lang/Math.exp"), owners, 0.3));
    }
    MergedStacks baseline = run(program, samples, Set.of(), 1);

    for (String slowed : List.of("App.stressLoss", "App.value")) {
      assertThat(named(run(program, samples, Set.of(slowed), 19), baseline, 1))
          .containsExactly(slowed);
    }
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
      Set<String> named =
          named(
              run(program, samples * traffic * machine, slowed, factor),
              run(program, samples, Set.of(), 1),
              traffic);
      exact += named.equals(slowed) ? 1 : 0;
      wrong += slowed.containsAll(named) ? 0 : 1;
    }
    System.out.printf(
        "%s samples, traffic %s, machine %s, %d functions x%s: %d of %d exact, %d with a wrong function%n",
        samples, traffic, machine, count, factor, exact, rounds, wrong);
    assertThat((double) exact / rounds).isGreaterThanOrEqualTo(shareMin);
  }
}
