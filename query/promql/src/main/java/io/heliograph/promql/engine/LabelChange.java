package io.heliograph.promql.engine;

import com.google.re2j.Matcher;
import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import io.heliograph.promql.evaluation.EvaluationBudget;
import io.heliograph.promql.evaluation.EvaluationException;
import io.heliograph.promql.evaluation.SeriesValues;
import io.heliograph.promql.series.Labels;
import io.heliograph.promql.syntax.LabelMatcher;
import io.heliograph.syntax.RegexBudget;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * A function that sets a label.
 *
 * @param target the label's name
 * @param value computes the label's value; empty leaves the series unchanged
 * @param budget charged for the memory of the values
 */
record LabelChange(
    String target, Function<Labels, Optional<String>> value, EvaluationBudget budget) {

  /** Limits label length, because nested calls can double it: ten calls give a factor of 1,000. */
  private static final int LENGTH_MAX = 1 << 16;

  /** The change that {@code label_replace} or {@code label_join} makes. */
  static LabelChange of(Invocation call) {
    List<String> arguments = call.strings();
    boolean isJoin = call.name().equals("label_join");
    if (!Labels.isName(arguments.getFirst())) {
      throw new EvaluationException(
          "invalid destination label name in %s(): %s"
              .formatted(call.name(), arguments.getFirst()));
    }
    return new LabelChange(
        arguments.getFirst(),
        isJoin
            ? join(arguments.get(1), arguments.subList(2, arguments.size()))
            : replace(arguments.get(1), arguments.get(2), arguments.get(3)),
        call.context().budget());
  }

  private static Function<Labels, Optional<String>> join(String separator, List<String> sources) {
    for (String source : sources) {
      if (!Labels.isName(source)) {
        throw new EvaluationException("invalid source label name in label_join(): " + source);
      }
    }
    return labels -> {
      StringBuilder joined = new StringBuilder();
      for (int i = 0; i < sources.size(); i++) {
        append(joined, i == 0 ? "" : separator);
        append(joined, labels.get(sources.get(i)));
      }
      return Optional.of(joined.toString());
    };
  }

  private static void append(StringBuilder value, CharSequence part) {
    if (value.length() + part.length() > LENGTH_MAX) {
      throw new EvaluationException("label value is longer than " + LENGTH_MAX + " characters");
    }
    value.append(part);
  }

  private static Function<Labels, Optional<String>> replace(
      String template, String source, String regex) {
    Pattern pattern;
    try {
      pattern = RegexBudget.compile("^(?s:" + regex + ")$", 0);
    } catch (PatternSyntaxException e) {
      throw new EvaluationException("invalid regular expression in label_replace(): " + regex);
    } catch (IllegalArgumentException e) {
      throw new EvaluationException("label_replace(): " + e.getMessage());
    }
    return labels -> {
      Matcher matcher = pattern.matcher(labels.get(source));
      return matcher.matches() ? Optional.of(expand(template, matcher)) : Optional.empty();
    };
  }

  /** A reference to a group: {@code $1}, {@code $name}, or either in braces; {@code $$} is $. */
  private static final Pattern REFERENCE = Pattern.compile("\\$(?:\\$|(\\w+)|\\{(\\w+)\\})");

  private static String expand(String template, Matcher groups) {
    StringBuilder expanded = new StringBuilder();
    Matcher references = REFERENCE.matcher(template);
    int end = 0;
    while (references.find()) {
      append(expanded, template.substring(end, references.start()));
      String name = references.group(1) == null ? references.group(2) : references.group(1);
      append(expanded, name == null ? "$" : group(name, groups));
      end = references.end();
    }
    append(expanded, template.substring(end));
    return expanded.toString();
  }

  /** The text that a group matched; empty if there is no such group. */
  private static String group(String name, Matcher groups) {
    boolean isNumber = name.chars().allMatch(letter -> letter >= '0' && letter <= '9');
    String text = null;
    if (!isNumber) {
      text = groups.pattern().namedGroups().containsKey(name) ? groups.group(name) : null;
    } else if (name.length() < 4 && Integer.parseInt(name) <= groups.groupCount()) {
      text = groups.group(Integer.parseInt(name));
    }
    return text == null ? "" : text;
  }

  SeriesValues apply(SeriesValues series) {
    return value.apply(series.labels()).map(text -> with(text, series)).orElse(series);
  }

  private SeriesValues with(String text, SeriesValues series) {
    budget.reserve(text.length());
    return new SeriesValues(
        series.labels().with(target, text),
        series.losesName() && !target.equals(LabelMatcher.METRIC_NAME),
        series.values());
  }
}
