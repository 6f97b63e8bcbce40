package io.heliograph.logql.syntax;

import io.heliograph.promql.syntax.LabelMatcher;
import io.heliograph.syntax.Place;
import java.util.List;
import java.util.Optional;

/** A step of a pipeline: it filters, parses or changes a line. Immutable. */
public sealed interface Stage {

  /** The label that names what went wrong with a line. */
  String ERROR = "__error__";

  /** The label that says more about it. */
  String ERROR_DETAILS = "__error_details__";

  /** Where it is in the text. */
  Place place();

  /** How a line is compared with a text. */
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

    /** As it is written. */
    public String text() {
      return text;
    }

    /** Whether lines are left out that have the text. */
    public boolean isNegative() {
      return isNegative;
    }
  }

  /**
   * A text to search a line for.
   *
   * @param isAddress whether the text describes IP addresses
   */
  record Sought(String text, boolean isAddress) {}

  /**
   * Keeps lines that have one of some texts, or lines that have none.
   *
   * @param sought at least one
   */
  record LineFilter(LineMatch match, List<Sought> sought, Place place) implements Stage {
    public LineFilter {
      sought = List.copyOf(sought);
    }
  }

  /** Keeps lines whose labels meet a condition. */
  record LabelFilter(Condition condition, Place place) implements Stage {}

  /**
   * A label that a parser takes from a line.
   *
   * @param expression where it is: a path in JSON, a key in logfmt
   */
  record Extraction(String label, String expression) {}

  /**
   * Reads JSON.
   *
   * @param extractions what is taken; everything if empty
   */
  record Json(List<Extraction> extractions, Place place) implements Stage {
    public Json {
      extractions = List.copyOf(extractions);
    }
  }

  /**
   * Reads keys and values with equals signs between.
   *
   * @param isStrict whether a line with a malformed pair is an error
   * @param keepsEmpty whether a key without a value becomes a label
   * @param extractions what is taken; everything if empty
   */
  record Logfmt(boolean isStrict, boolean keepsEmpty, List<Extraction> extractions, Place place)
      implements Stage {
    public Logfmt {
      extractions = List.copyOf(extractions);
    }
  }

  /** Reads lines that are made up as a pattern says. */
  record Pattern(String pattern, Place place) implements Stage {}

  /** Makes labels of the named groups of a regular expression. */
  record Regexp(String expression, Place place) implements Stage {}

  /** Undoes Promtail's {@code pack}: JSON with labels and the line. */
  record Unpack(Place place) implements Stage {}

  /** Takes the colours of terminals out of the line. */
  record Decolorize(Place place) implements Stage {}

  /** Writes the line anew. */
  record LineFormat(String template, Place place) implements Stage {}

  /**
   * A label with a new value.
   *
   * @param isRenamed whether {@code source} is the label that it was; otherwise it is a template
   */
  record Format(String label, boolean isRenamed, String source) {}

  /** Gives labels new values, all made of the old ones. */
  record LabelFormat(List<Format> formats, Place place) implements Stage {
    public LabelFormat {
      formats = List.copyOf(formats);
    }
  }

  /**
   * A label that is meant.
   *
   * @param condition that its value must meet, if there is one
   */
  record Choice(String label, Optional<LabelMatcher> condition) {}

  /** Leaves no labels but some. */
  record Keep(List<Choice> choices, Place place) implements Stage {
    public Keep {
      choices = List.copyOf(choices);
    }
  }

  /** Removes labels. */
  record Drop(List<Choice> choices, Place place) implements Stage {
    public Drop {
      choices = List.copyOf(choices);
    }
  }

  /** Keeps the first line for each combination of some labels' values. */
  record Distinct(List<String> labels, Place place) implements Stage {
    public Distinct {
      labels = List.copyOf(labels);
    }
  }

  /** Makes the value of a label the one that counts, instead of the line; durations in seconds. */
  record Unwrap(String label, Condition.Unit unit, Place place) implements Stage {

    /** The value of {@code __error__} for a line whose label is not a number. */
    public static final String FAILURE = "SampleExtractionErr";
  }
}
