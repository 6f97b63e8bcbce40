package io.heliograph.logql.pipeline;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.heliograph.logql.literal.IpRange;
import io.heliograph.logql.literal.TextPredicate;
import io.heliograph.logql.literal.TextRegex;
import io.heliograph.logql.syntax.Condition;
import io.heliograph.promql.syntax.LabelMatcher;
import io.heliograph.promql.syntax.LabelMatcher.Kind;
import io.heliograph.regex.Regex;
import io.heliograph.storage.budget.SearchBudget;
import java.util.List;
import java.util.OptionalDouble;
import java.util.function.Predicate;

/** A condition on labels that is ready to be tested. Confined to one thread. */
@FunctionalInterface
interface LabelPredicate {

  /** Tests the labels of a line; notes there if a value can't be tested. */
  boolean matches(LineLabels labels);

  static LabelPredicate of(Condition condition, SearchBudget budget) {
    return switch (condition) {
      case Condition.All(List<Condition> parts) -> {
        List<LabelPredicate> tests = parts.stream().map(part -> of(part, budget)).toList();
        yield labels -> tests.stream().allMatch(test -> test.matches(labels));
      }
      case Condition.Any(List<Condition> parts) -> {
        List<LabelPredicate> tests = parts.stream().map(part -> of(part, budget)).toList();
        yield labels -> tests.stream().anyMatch(test -> test.matches(labels));
      }
      case Condition.Text(LabelMatcher matcher) -> of(matcher, budget);
      case Condition.Quantity quantity -> of(quantity);
      case Condition.Address address -> of(address);
    };
  }

  static LabelPredicate of(LabelMatcher matcher, SearchBudget budget) {
    String name = matcher.name();
    Predicate<String> test = textTest(matcher, budget);
    return labels -> test.test(labels.get(name));
  }

  private static Predicate<String> textTest(LabelMatcher matcher, SearchBudget budget) {
    boolean isRegex = matcher.kind() == Kind.REGEX || matcher.kind() == Kind.NOT_REGEX;
    if (!isRegex || matcher.value().length() > Regex.LENGTH_MAX) {
      // A long expression is a list of texts, which are looked up.
      return matcher.condition();
    }
    TextPredicate test = TextRegex.whole(matcher.value()).test(budget);
    boolean isMeant = matcher.kind() == Kind.REGEX;
    return text -> {
      byte[] utf8 = text.getBytes(UTF_8);
      return test.matches(utf8, 0, utf8.length) == isMeant;
    };
  }

  /** Lines with errors pass, so that only conditions on texts leave them out. */
  private static LabelPredicate of(Condition.Quantity quantity) {
    return labels -> {
      String text = labels.get(quantity.label());
      if (text.isEmpty() || labels.hasError()) {
        return labels.hasError();
      }
      OptionalDouble value = quantity.unit().parse(text);
      if (value.isEmpty()) {
        labels.fail(
            "LabelFilterErr", "label " + quantity.label() + ": no " + quantity.unit().text());
      }
      return value.isEmpty() || quantity.comparison().isTrue(value.getAsDouble(), quantity.value());
    };
  }

  private static LabelPredicate of(Condition.Address address) {
    IpRange range = IpRange.parse(address.addresses());
    return labels -> {
      byte[] utf8 = labels.get(address.label()).getBytes(UTF_8);
      return labels.hasError()
          || (utf8.length > 0 && range.matches(utf8, 0, utf8.length) != address.isNegative());
    };
  }
}
