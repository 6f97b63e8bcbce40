package io.heliograph.cli.deletion;

import io.heliograph.api.v1.Comparison;
import io.heliograph.api.v1.Condition;
import io.heliograph.api.v1.Filter;
import io.heliograph.api.v1.FilterList;
import io.heliograph.cli.query.TraceQueryInput;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The arguments that select spans or series. */
final class Conditions {

  /** A key has no operator characters, so that {@code a!=b} is an error and not the key a!. */
  private static final Pattern CONDITION = Pattern.compile("(?s)([^\\s=!<>{}]+)=(.+)");

  private final Set<String> intrinsics;

  @Spec(Spec.Target.MIXEE)
  private CommandSpec command = CommandSpec.create();

  @Parameters(
      paramLabel = "CONDITION",
      arity = "1..*",
      description =
          "KEY=VALUE, KEY=~REGEX for a whole string, or KEY=* for any value. KEY is an attribute, or a field such as service or name")
  private List<String> conditions = new ArrayList<>();

  /**
   * @param intrinsics the keys that name a built-in field
   */
  Conditions(String... intrinsics) {
    this.intrinsics = Set.of(intrinsics);
  }

  /** Matches the items that satisfy all conditions. */
  Filter filter() {
    FilterList.Builder all = FilterList.newBuilder();
    conditions.forEach(condition -> all.addFilters(filter(condition)));
    return Filter.newBuilder().setAllOf(all).build();
  }

  private Filter filter(String text) {
    Matcher parts = CONDITION.matcher(text);
    if (!parts.matches()) {
      throw new ParameterException(
          command.commandLine(),
          "condition: '" + text + "' (expected: KEY=VALUE, KEY=~REGEX or KEY=*)");
    }
    String key = parts.group(1);
    String value = parts.group(2);
    Condition.Builder condition = Condition.newBuilder();
    if (value.equals("*")) {
      condition.setComparison(Comparison.COMPARISON_EXISTS);
    } else if (value.startsWith("~")) {
      condition
          .setComparison(Comparison.COMPARISON_MATCHES)
          .getValueBuilder()
          .setStringValue(value.substring(1));
    } else {
      return TraceQueryInput.equal(key, value, intrinsics);
    }
    return Filter.newBuilder()
        .setCondition(
            intrinsics.contains(key) ? condition.setIntrinsic(key) : condition.setAttribute(key))
        .build();
  }
}
