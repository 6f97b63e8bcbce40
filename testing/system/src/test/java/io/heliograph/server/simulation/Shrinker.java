package io.heliograph.server.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Shortens a failing sequence by delta debugging. */
final class Shrinker {

  private Shrinker() {}

  /**
   * Removes steps while the sequence still fails: first all of one class, which is cheap and often
   * succeeds, and then ever shorter runs of steps.
   */
  static <T> List<T> shrink(List<T> failing, Predicate<List<T>> fails) {
    List<T> steps = failing;
    for (Object type : failing.stream().map(Object::getClass).distinct().toList()) {
      List<T> rest = steps.stream().filter(step -> !step.getClass().equals(type)).toList();
      steps = fails.test(rest) ? rest : steps;
    }
    for (int length = Math.max(1, steps.size() / 3); length > 0; length /= 2) {
      for (int end = steps.size(); end > 0; end -= length) {
        List<T> rest = new ArrayList<>(steps);
        rest.subList(Math.max(0, end - length), end).clear();
        steps = fails.test(rest) ? rest : steps;
      }
    }
    return steps;
  }
}
