package io.heliograph.logql.pipeline;

import io.heliograph.logql.syntax.Stage.Format;
import io.heliograph.logql.template.LineTemplate;
import io.heliograph.templates.TemplateException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Implements the label_format stage, from left to right. All templates see the labels that the
 * first one sees.
 */
final class LabelFormatter implements Action {

  private record Formatted(Format format, Optional<LineTemplate> template) {
    /** The template's result; empty if there is none, or if it fails. */
    Optional<String> text(CurrentLine line) {
      try {
        return template.map(present -> present.apply(line));
      } catch (TemplateException e) {
        line.labels.fail("TemplateFormatErr", String.valueOf(e.getMessage()));
        return Optional.empty();
      }
    }
  }

  private final List<Formatted> formats = new ArrayList<>();

  /** The result of each format for the current line, computed at the first template. */
  private final List<Optional<String>> texts = new ArrayList<>();

  LabelFormatter(List<Format> formats) {
    for (Format format : formats) {
      Optional<LineTemplate> template =
          format.isRenamed() ? Optional.empty() : Optional.of(LineTemplate.parse(format.source()));
      this.formats.add(new Formatted(format, template));
    }
  }

  @Override
  public boolean apply(CurrentLine line) {
    texts.clear();
    for (int i = 0; i < formats.size(); i++) {
      Format format = formats.get(i).format;
      if (!format.isRenamed()) {
        for (int next = texts.size(); next < formats.size(); next++) {
          texts.add(formats.get(next).text(line));
        }
        texts.get(i).ifPresent(text -> line.labels.set(format.label(), text));
      } else if (!line.labels.value(format.source()).isEmpty()) {
        line.labels.set(format.label(), line.labels.get(format.source()));
        line.labels.remove(format.source());
      }
    }
    return true;
  }
}
