package io.heliograph.bench.result;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The summary of a run, whose figures are checked against bounds. Confined to one thread. */
public final class Verdict {

  private final List<Figure> figures = new ArrayList<>();
  private final List<String> missed = new ArrayList<>();
  private final List<Section> details = new ArrayList<>();

  /** Adds a figure that has no bound. */
  public void add(String measure, double value, String unit) {
    add(measure, value, unit, "", true);
  }

  /** Adds a figure with an upper bound. NaN, a figure that was not measured, misses it. */
  public void atMost(String measure, double value, String unit, long bound) {
    add(measure, value, unit, "≤ " + bound, value <= bound);
  }

  public void atLeast(String measure, double value, String unit, long bound) {
    add(measure, value, unit, "≥ " + bound, value >= bound);
  }

  private void add(String measure, double value, String unit, String target, boolean isMet) {
    figures.add(Figure.of("Heliograph", measure, value, unit).withTarget(target));
    if (!isMet) {
      missed.add(measure);
    }
  }

  public void addDetails(Section section) {
    details.add(section);
  }

  public boolean isMet() {
    return missed.isEmpty();
  }

  /** The summary, then the details. */
  public List<Section> sections() {
    String note =
        isMet() ? "All bounds were met." : "**Missed:** " + String.join("; ", missed) + ".";
    return Stream.concat(Stream.of(new Section("Bounds", figures, List.of(note))), details.stream())
        .toList();
  }
}
