package io.heliograph.logql.syntax;

import io.heliograph.promql.syntax.LabelMatcher;
import io.heliograph.syntax.SourceRange;
import java.util.List;
import java.util.Optional;

/** A pipeline stage, which filters, parses or modifies a line. Immutable. */
public sealed interface Stage {

  /** The label that holds the type of a line's pipeline error. */
  String ERROR = "__error__";

  /** The label that holds the error's details. */
  String ERROR_DETAILS = "__error_details__";

  /** The suffix for a name that conflicts with a stored label. */
  String SUFFIX = "_extracted";

  /** Whether a name is {@link #ERROR} or {@link #ERROR_DETAILS}. */
  static boolean isErrorLabel(String name) {
    return name.equals(ERROR) || name.equals(ERROR_DETAILS);
  }

  /** The stage's location in the query. */
  SourceRange location();

  /** The operator of a line filter. */
  enum LineMatch {
    CONTAINS("|=", false),
    NOT_CONTAINS("!=", true),
    REGEX("|~", false),
    NOT_REGEX("!~", true),
    PATTERN("|>", false),
    NOT_PATTERN("!>", true);

    private final String text;
    private final boolean isNegative;

    LineMatch(String text, boolean isNegative) {
      this.text = text;
      this.isNegative = isNegative;
    }

    /** The operator's symbol. */
    public String text() {
      return text;
    }

    /** Whether matching lines are dropped. */
    public boolean isNegative() {
      return isNegative;
    }

    public boolean isPattern() {
      return this == PATTERN || this == NOT_PATTERN;
    }
  }

  /**
   * An operand of a line filter.
   *
   * @param isAddress whether the string is an IP address or range
   */
  record Operand(String text, boolean isAddress) {}

  /**
   * Keeps lines that match any operand or, if negated, none.
   *
   * @param operands the operands to search for; must not be empty
   */
  record LineFilter(LineMatch match, List<Operand> operands, SourceRange location)
      implements Stage {
    public LineFilter {
      operands = List.copyOf(operands);
    }

    /** A filter for any of some strings that is not part of a query's text. */
    public static LineFilter containing(List<String> texts) {
      List<Operand> operands = texts.stream().map(text -> new Operand(text, false)).toList();
      return new LineFilter(LineMatch.CONTAINS, operands, SourceRange.NONE);
    }
  }

  /** Keeps lines whose labels meet a condition. */
  record LabelFilter(LabelCondition condition, SourceRange location) implements Stage {}

  /**
   * A label that a parser extracts from a line.
   *
   * @param expression a JSON path or a logfmt key
   */
  record Extraction(String label, String expression) {

    /**
     * Whether the label also stands for the other keys that a parser gives this name, as {@code
     * http_route} does for {@code http.route}. A label with its own expression does not.
     */
    public boolean mayBeRenamedKey() {
      return label.equals(expression) && label.contains("_");
    }
  }

  /**
   * Parses the line as JSON.
   *
   * @param extractions the labels to extract; all if empty
   */
  record Json(List<Extraction> extractions, SourceRange location) implements Stage {
    public Json {
      extractions = List.copyOf(extractions);
    }
  }

  /**
   * Parses the line as logfmt.
   *
   * @param isStrict whether a line with a malformed pair is an error
   * @param keepsEmpty whether a key without a value becomes a label
   * @param extractions the labels to extract; all if empty
   */
  record Logfmt(
      boolean isStrict, boolean keepsEmpty, List<Extraction> extractions, SourceRange location)
      implements Stage {
    public Logfmt {
      extractions = List.copyOf(extractions);
    }
  }

  /** Extracts labels with a line pattern. */
  record Pattern(String pattern, SourceRange location) implements Stage {}

  /** Extracts labels from the named groups of a regular expression. */
  record Regexp(String expression, SourceRange location) implements Stage {}

  /** Undoes Promtail's {@code pack}: JSON with labels and the line. */
  record Unpack(SourceRange location) implements Stage {}

  /** Removes ANSI colour codes from the line. */
  record Decolorize(SourceRange location) implements Stage {}

  /** Rewrites the line with a template. */
  record LineFormat(String template, SourceRange location) implements Stage {}

  /**
   * A label with a new value.
   *
   * @param isRenamed whether {@code source} is a label to rename or an {@link AttributeLabel};
   *     otherwise it is a template
   */
  record Format(String label, boolean isRenamed, String source) {}

  /** Sets labels to new values, all computed from the old values. */
  record LabelFormat(List<Format> formats, SourceRange location) implements Stage {
    public LabelFormat {
      formats = List.copyOf(formats);
    }
  }

  /**
   * A label selected by a keep or drop stage.
   *
   * @param condition an optional condition on its value
   */
  record Choice(String label, Optional<LabelMatcher> condition) {}

  /** Removes all labels except the selected ones. */
  record Keep(List<Choice> choices, SourceRange location) implements Stage {
    public Keep {
      choices = List.copyOf(choices);
    }
  }

  /** Removes labels. */
  record Drop(List<Choice> choices, SourceRange location) implements Stage {
    public Drop {
      choices = List.copyOf(choices);
    }
  }

  /** Keeps the first line for each combination of the given labels' values. */
  record Distinct(List<String> labels, SourceRange location) implements Stage {
    public Distinct {
      labels = List.copyOf(labels);
    }
  }

  /** Uses a label's value as the line's sample value. Durations are converted to seconds. */
  record Unwrap(String label, LabelCondition.Unit unit, SourceRange location) implements Stage {}
}
