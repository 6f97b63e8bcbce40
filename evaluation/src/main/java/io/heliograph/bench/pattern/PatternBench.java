package io.heliograph.bench.pattern;

import io.heliograph.bench.result.Figure;
import io.heliograph.bench.result.Section;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Compares the grouping accuracy of log patterns with Drain's published figures. */
public final class PatternBench {

  private static final String HELIOGRAPH = "Heliograph";
  private static final String DRAIN = "Drain, published";
  private static final String MIXED = "in mixed patterns";

  private PatternBench() {}

  /**
   * Scores all samples.
   *
   * @param loghub a copy of logpai/loghub
   * @param work an empty directory
   */
  public static List<Section> run(Path loghub, Path work) throws IOException {
    return List.of(
        section("Held-out samples", LoghubSample.HELD_OUT, false, loghub, work),
        section("Tuning samples", LoghubSample.TUNING, false, loghub, work),
        section("Held-out samples, whole lines", LoghubSample.HELD_OUT, true, loghub, work),
        section("Tuning samples, whole lines", LoghubSample.TUNING, true, loghub, work),
        new Section(
            "Method",
            List.of(),
            List.of(
                "Grouping accuracy is the share of messages whose pattern contains exactly the messages with their label."
                    + " The labels are loghub's.",
                "Whole lines include their headers, such as the time, host and thread. Drain is given each header's format, so it has no such figure.",
                "A mixed pattern contains messages with different labels. All other errors split a label into several patterns.",
                "Heliograph uses the same rules for all samples. Drain's figures are from logpai/logparser at c82e548,"
                    + " with regular expressions and parameters chosen for each sample.")));
  }

  private static Section section(
      String title, List<LoghubSample> samples, boolean hasHeaders, Path loghub, Path work)
      throws IOException {
    List<Figure> figures = new ArrayList<>();
    int labels = 0;
    int patterns = 0;
    for (LoghubSample sample : samples) {
      List<List<String>> groups = sample.readGroups(loghub, hasHeaders);
      GroupingScore score =
          GroupingScore.measure(
              groups, work.resolve(sample.system() + (hasHeaders ? "-lines" : "")));
      figures.add(Figure.of(HELIOGRAPH, sample.system(), score.accuracyPercent(), "%"));
      figures.add(Figure.of(DRAIN, sample.system(), sample.drainPercent(), "%"));
      figures.add(Figure.of(MIXED, sample.system(), score.mixedPercent(), "%"));
      labels += groups.size();
      patterns += score.patterns();
    }
    figures.addAll(List.of(mean(HELIOGRAPH, figures), mean(DRAIN, figures), mean(MIXED, figures)));
    figures.removeIf(figure -> hasHeaders && figure.subject().equals(DRAIN));
    return new Section(title, figures, List.of(patterns + " patterns for " + labels + " labels."));
  }

  private static Figure mean(String subject, List<Figure> figures) {
    double mean =
        figures.stream()
            .filter(figure -> figure.subject().equals(subject))
            .mapToDouble(Figure::value)
            .average()
            .orElseThrow();
    return Figure.of(subject, "mean", mean, "%");
  }
}
