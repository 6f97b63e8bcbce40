package io.heliograph.analysis;

import com.google.common.collect.SetMultimap;
import com.google.common.collect.Sets;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * Compares the groups of a corpus with its labels, here called faults.
 *
 * @param groups the IDs of the groups of each fault, which is named {@code LANGUAGE/PROGRAM/NAME}
 */
public record GroupingScore(SetMultimap<String, String> groups) {

  /** The cases that are wrong, out of a total. */
  public record Share(List<String> wrong, int total) {

    static <T> Share of(List<T> cases, Predicate<T> isWrong) {
      return new Share(
          cases.stream().filter(isWrong).map(Object::toString).sorted().toList(), cases.size());
    }

    public double percent() {
      return 100.0 * wrong.size() / total;
    }

    @Override
    public String toString() {
      return String.format(
          Locale.ROOT, "%d of %d (%.2f %%) %s", wrong.size(), total, percent(), wrong);
    }
  }

  /** The faults whose exceptions are in more than one group. */
  public Share split() {
    return Share.of(List.copyOf(groups.keySet()), fault -> groups.get(fault).size() > 1);
  }

  /** The pairs of different faults that share any group. */
  public Share merged() {
    return mergedWithin(_ -> "");
  }

  public Share mergedWithinLanguages() {
    return mergedWithin(fault -> fault.substring(0, fault.indexOf('/')));
  }

  public Share mergedWithinPrograms() {
    return mergedWithin(GroupingScore::program);
  }

  public static String program(String fault) {
    return fault.substring(0, fault.lastIndexOf('/'));
  }

  private Share mergedWithin(UnaryOperator<String> key) {
    List<List<String>> pairs =
        Sets.combinations(groups.keySet(), 2).stream()
            .filter(pair -> pair.stream().map(key).distinct().count() == 1)
            .map(List::copyOf)
            .toList();
    return Share.of(
        pairs,
        pair -> !Collections.disjoint(groups.get(pair.getFirst()), groups.get(pair.getLast())));
  }

  @Override
  public String toString() {
    return """
    split faults: %s
    merged pairs: %s
    merged pairs within a language: %s
    merged pairs within a program: %s
    """
        .formatted(split(), merged(), mergedWithinLanguages(), mergedWithinPrograms());
  }
}
