package io.heliograph.bench.result;

import static java.util.Objects.requireNonNull;

import java.util.List;

/**
 * A table of related figures, with measures as rows and subjects as columns. Immutable.
 *
 * @param title the table's title
 * @param figures the figures; their order determines the order of rows and columns
 * @param notes explanatory notes, one sentence each
 */
public record Section(String title, List<Figure> figures, List<String> notes) {

  public Section {
    requireNonNull(title, "title");
    figures = List.copyOf(figures);
    notes = List.copyOf(notes);
  }
}
