package io.heliograph.query.usage;

import static io.heliograph.syntax.Literals.quoted;

import io.heliograph.ingestlog.Signal;
import io.heliograph.storage.usage.PageUsage;
import io.heliograph.wire.trace.OtherNames;
import java.util.List;

/**
 * The filters of retention rules that select the rows of a usage report. A filter is empty if no
 * rule can select the row.
 */
final class RuleFilters {

  /** A pattern that covers more other patterns is too general for a rule. */
  private static final int EXCLUDED_PATTERNS_MAX = 10;

  private RuleFilters() {}

  static String service(Signal signal, String service) {
    if (signal == Signal.PROFILES) {
      return "";
    }
    boolean isUnknown = service.equals(PageUsage.UNKNOWN_SERVICE);
    if (signal == Signal.TRACES) {
      return "{ " + spansOf(service) + " }";
    }
    // In PromQL, a missing label is empty, and one matcher must require a value.
    return isUnknown && signal == Signal.METRICS
        ? "{__name__=~\".+\", service_name=~\"|" + service + "\"}"
        : "{service_name=" + quoted(service) + "}";
  }

  static String operation(String service, String name) {
    return name.equals(OtherNames.NAME)
        ? ""
        : "{ " + spansOf(service) + " && name = " + quoted(name) + " }";
  }

  private static String spansOf(String service) {
    String equal = "resource.service.name = ";
    return service.equals(PageUsage.UNKNOWN_SERVICE) || service.isEmpty()
        ? "(%1$snil || %1$s\"\" || %1$s\"%2$s\")".formatted(equal, PageUsage.UNKNOWN_SERVICE)
        : equal + quoted(service);
  }

  /**
   * @param all the other patterns, whose records the filter must not select
   */
  static String pattern(TemplateRegex pattern, boolean mayHaveDate, List<TemplateRegex> all) {
    List<TemplateRegex> narrower =
        all.stream().filter(pattern::isWiderThan).limit(EXCLUDED_PATTERNS_MAX + 1).toList();
    if (narrower.size() > EXCLUDED_PATTERNS_MAX) {
      return "";
    }
    StringBuilder filter = new StringBuilder("{service_name=~\".+\"} |~ ");
    filter.append(regexLiteral(pattern.expression(mayHaveDate)));
    if (pattern.isPrefix()) {
      // Spares short messages that start with the same words.
      filter.append(" |~ `\\n|.{100}`");
    }
    narrower.forEach(other -> filter.append(" !~ ").append(regexLiteral(other.expression(false))));
    return filter.toString();
  }

  /**
   * @param hasParts whether PromQL shows the metric as several, with suffixes
   */
  static String metric(String name, boolean hasParts) {
    if (name.startsWith("traces_spanmetrics_") || name.startsWith("traces_service_graph_")) {
      // Rules never remove span metrics.
      return "";
    }
    return hasParts
        ? "{__name__=~" + regexLiteral(TemplateRegex.escaped(name) + "(_bucket|_count|_sum)?") + "}"
        : "{__name__=" + quoted(name) + "}";
  }

  /** Backticks spare the reader a second level of backslashes. */
  private static String regexLiteral(String regex) {
    return regex.contains("`") ? quoted(regex) : "`" + regex + "`";
  }
}
