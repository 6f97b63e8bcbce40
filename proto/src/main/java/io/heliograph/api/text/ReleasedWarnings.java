package io.heliograph.api.text;

import io.heliograph.api.v1.WarningKind;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * The adapter for servers up to release 064b7a6, which send warnings without kinds. No other class
 * interprets a warning's text. The patterns describe those releases, so they stay the same when a
 * message is reworded.
 */
public final class ReleasedWarnings {
  private record Wording(WarningKind kind, Pattern pattern) {
    Wording(WarningKind kind, String regex) {
      this(kind, Pattern.compile(regex));
    }
  }

  /** The first match decides. A text may have a prefix, such as "the search ended early: ". */
  private static final List<Wording> WORDINGS =
      List.of(
          new Wording(WarningKind.WARNING_KIND_ANNOTATION, "^PromQL warning: "),
          new Wording(
              WarningKind.WARNING_KIND_OUTSIDE_SCOPE,
              " is outside your scope, so its data is hidden$"),
          new Wording(WarningKind.WARNING_KIND_ATTEMPT_ENDED, "search attempt limit exceeded \\("),
          new Wording(
              WarningKind.WARNING_KIND_QUERY_LIMIT,
              "search [a-z ]+ limit exceeded \\(|search was cancelled|not enough memory for search"),
          new Wording(WarningKind.WARNING_KIND_ITEM_TOO_LARGE, "exceed the search memory limit$"),
          new Wording(WarningKind.WARNING_KIND_DISTANT_SPANS, "traces lack any spans that start "),
          new Wording(
              WarningKind.WARNING_KIND_SAMPLED, "counts [a-z ]*are estimated from a sample"),
          new Wording(WarningKind.WARNING_KIND_SAMPLE_REDUCED, "the sample was reduced"),
          new Wording(
              WarningKind.WARNING_KIND_DATA_LOST, "(corrupt|no longer in the) ingest log: "),
          new Wording(WarningKind.WARNING_KIND_DEAD_LETTERED, "dead-lettered: "),
          new Wording(
              WarningKind.WARNING_KIND_INGEST_LIMIT,
              "cardinality limit reached: |held samples of Prometheus replicas were dropped"),
          new Wording(WarningKind.WARNING_KIND_THINNED, "^retention rules have removed "));

  private ReleasedWarnings() {}

  /**
   * The kind of a warning from a server of any release.
   *
   * @param sent the response's {@code warning_kinds}. The text is read only if they lack it.
   */
  public static WarningKind kind(String text, Map<String, WarningKind> sent) {
    WarningKind kind = sent.get(text);
    if (kind != null) {
      return kind;
    }
    return WORDINGS.stream()
        .filter(wording -> wording.pattern.matcher(text).find())
        .map(Wording::kind)
        .findFirst()
        .orElse(WarningKind.WARNING_KIND_OTHER);
  }

  /** The {@link #kind} of each of a response's warnings. */
  public static List<WarningKind> kinds(List<String> texts, Map<String, WarningKind> sent) {
    return texts.stream().map(text -> kind(text, sent)).toList();
  }
}
