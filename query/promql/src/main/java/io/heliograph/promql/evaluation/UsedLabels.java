package io.heliograph.promql.evaluation;

import com.google.common.collect.Sets;
import io.heliograph.promql.syntax.Expr;
import io.heliograph.promql.syntax.Expr.Aggregation;
import io.heliograph.promql.syntax.Expr.Binary;
import io.heliograph.promql.syntax.Expr.Call;
import io.heliograph.promql.syntax.Expr.VectorSelector;
import io.heliograph.promql.syntax.VectorMatching;
import io.heliograph.promql.syntax.VectorMatching.Cardinality;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * The label names that a query uses from each selector, for grouping, vector matching or deriving
 * another label. A source may supply these labels even if it normally hides them: see {@link
 * io.heliograph.promql.series.SampleRange#labels}. Immutable.
 */
final class UsedLabels {

  private final IdentityHashMap<VectorSelector, Set<String>> ofSelectors = new IdentityHashMap<>();

  UsedLabels(Expr expression) {
    collect(expression, Set.of());
  }

  /** The labels that the query uses from a selector. */
  Set<String> of(VectorSelector selector) {
    return ofSelectors.getOrDefault(selector, Set.of());
  }

  /** The used labels of all selectors in an expression, as a string; empty if there are none. */
  String text(Expr expression) {
    StringBuilder text = new StringBuilder();
    append(expression, text);
    return text.chars().allMatch(character -> character == ';') ? "" : text.toString();
  }

  private void append(Expr expression, StringBuilder text) {
    if (expression instanceof VectorSelector selector) {
      text.append(';').append(String.join(",", new TreeSet<>(of(selector))));
    }
    expression.parts().forEach(part -> append(part, text));
  }

  /**
   * @param names the labels that are needed from the expression's series
   */
  private void collect(Expr expression, Set<String> names) {
    switch (expression) {
      case VectorSelector selector -> ofSelectors.put(selector, names);
      case Aggregation aggregation -> {
        aggregation.parameter().ifPresent(parameter -> collect(parameter, Set.of()));
        collect(aggregation.expression(), grouped(aggregation, names));
      }
      case Binary binary when binary.matching().isPresent() ->
          match(binary, binary.matching().get(), names);
      case Call call -> call(call, names);
      default -> expression.parts().forEach(part -> collect(part, names));
    }
  }

  private static Set<String> grouped(Aggregation aggregation, Set<String> names) {
    Set<String> own = Set.copyOf(aggregation.labels());
    if (aggregation.isWithout()) {
      return Sets.difference(names, own).immutableCopy();
    }
    return switch (aggregation.aggregator()) {
      case TOPK, BOTTOMK, LIMITK, LIMIT_RATIO -> Sets.union(own, names).immutableCopy();
      default -> own;
    };
  }

  private void match(Binary binary, VectorMatching matching, Set<String> names) {
    boolean isManyRight = matching.cardinality() == Cardinality.ONE_TO_MANY;
    Expr many = isManyRight ? binary.right() : binary.left();
    Expr one = isManyRight ? binary.left() : binary.right();
    Set<String> own = Set.copyOf(matching.labels());
    Set<String> included = Set.copyOf(matching.include());
    if (!matching.isOn()) {
      // All other labels must match, so request a label from both sides or from neither.
      Set<String> ofBoth = new HashSet<>(Sets.difference(names, own));
      ofBoth.removeIf(name -> !canHave(many, name) || !canHave(one, name));
      collect(many, ofBoth);
      collect(one, Sets.union(ofBoth, Sets.intersection(included, own)).immutableCopy());
      return;
    }
    switch (matching.cardinality()) {
      case ONE_TO_ONE -> {
        collect(many, own);
        collect(one, own);
      }
      case MANY_TO_ONE, ONE_TO_MANY -> {
        collect(many, Sets.union(own, Sets.difference(names, included)).immutableCopy());
        collect(one, Sets.union(own, included).immutableCopy());
      }
      case MANY_TO_MANY -> {
        Set<String> all = Sets.union(own, names).immutableCopy();
        collect(many, all);
        collect(one, all);
      }
    }
  }

  /** Whether an expression's series can retain a label that is requested from its selectors. */
  private static boolean canHave(Expr expression, String name) {
    return switch (expression) {
      case VectorSelector selector -> true;
      case Aggregation aggregation ->
          aggregation.labels().contains(name) != aggregation.isWithout()
              && canHave(aggregation.expression(), name);
      default -> expression.parts().stream().anyMatch(part -> canHave(part, name));
    };
  }

  private void call(Call call, Set<String> names) {
    List<String> stringArguments =
        switch (call.function().name()) {
          case "label_replace", "label_join" ->
              call.arguments().stream().skip(1).map(Expr::string).toList();
          default -> List.of();
        };
    if (stringArguments.isEmpty()) {
      call.arguments().forEach(argument -> collect(argument, names));
      return;
    }
    Set<String> needed = new HashSet<>(names);
    needed.remove(stringArguments.getFirst());
    needed.addAll(
        call.function().name().equals("label_join")
            ? stringArguments.subList(2, stringArguments.size())
            : stringArguments.subList(2, 3));
    collect(call.arguments().getFirst(), needed);
  }
}
