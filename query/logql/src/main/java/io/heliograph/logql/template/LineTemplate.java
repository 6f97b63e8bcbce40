package io.heliograph.logql.template;

import io.heliograph.templates.Dialect;
import io.heliograph.templates.GoTemplate;
import io.heliograph.templates.TemplateException;
import io.heliograph.templates.TemplateFunction;
import java.util.AbstractMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** A Go template that is expanded for each log line. Thread-safe. */
public final class LineTemplate {

  private static final List<TemplateFunction> FUNCTIONS =
      Stream.of(TextFunctions.ALL, NumberFunctions.ALL, TimeFunctions.ALL)
          .flatMap(List::stream)
          .toList();

  private static final Dialect DIALECT = Dialect.of(FUNCTIONS, Map.of(), true);

  /** A line's labels as a map with lazy lookup. */
  private static final class Labels extends AbstractMap<String, String> {
    private final TemplateData data;

    Labels(TemplateData data) {
      this.data = data;
    }

    /** Returns an empty string for a missing label. */
    @Override
    public String get(Object name) {
      return data.label((String) name);
    }

    @Override
    public Set<Map.Entry<String, String>> entrySet() {
      return data.labels().entrySet();
    }
  }

  private final GoTemplate template;

  private LineTemplate(GoTemplate template) {
    this.template = template;
  }

  /**
   * Parses a template.
   *
   * @throws TemplateException if it is malformed
   */
  public static LineTemplate parse(String text) {
    return new LineTemplate(GoTemplate.parse(text, DIALECT));
  }

  /**
   * Expands the template for a line.
   *
   * @throws TemplateException if a function fails, or the expansion exceeds its limits
   */
  public String apply(TemplateData data) {
    return template.expand(new Labels(data), data);
  }

  /** The labels that the template may read; empty if it may read any. */
  public Optional<Set<String>> labels() {
    return template.members();
  }

  /** Whether a template may read the text or the time of a line, besides its labels. */
  public static boolean readsLine(String text) {
    return text.contains("__line__") || text.contains("__timestamp__");
  }
}
