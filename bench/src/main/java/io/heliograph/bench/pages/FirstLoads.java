package io.heliograph.bench.pages;

import io.heliograph.bench.result.Figure;
import io.heliograph.bench.result.Section;
import io.heliograph.bench.result.Verdict;
import java.util.ArrayList;
import java.util.List;

/** The report on the loads in Chromium. */
public final class FirstLoads {

  private static final String PHASE = "in Chromium";

  private FirstLoads() {}

  /**
   * Judges a recording, and adds its counts of problems and a table of its pages to a verdict.
   *
   * @param conditions a sentence on the server's state and data
   */
  public static void report(Recording recording, Truth truth, String conditions, Verdict verdict) {
    PageLoads loads = PageLoads.of(recording, truth);
    verdict.atMost("wrong totals", loads.count(Problem.Kind.WRONG), "pages", 0);
    loads.addCounts(PHASE, verdict);
    verdict.add("not opened", recording.unreachedRoutes().size(), "routes");
    List<Figure> figures = new ArrayList<>();
    for (RecordedPage page : recording.pages()) {
      boolean hasProblem = Double.isNaN(loads.medianMillis(page.name()));
      double drawn = hasProblem ? Double.NaN : (double) page.millis();
      figures.add(Figure.of("until drawn", PageLoads.rowOf(page.name()), drawn, "ms"));
    }
    verdict.add("Traces page", loads.medianMillis("/traces") / 1e3, "s");
    verdict.add("Logs page", loads.medianMillis("/logs") / 1e3, "s");
    verdict.add("slowest page", loads.slowestMedianMillis(loads.pages()) / 1e3, "s");
    figures.addAll(loads.medians("requests"));
    List<String> notes = new ArrayList<>(loads.notes(PHASE));
    notes.add(conditions);
    notes.add(
        "Each page was opened once, in this order. *Until drawn* counts from the navigation, and *requests* from the first API request to the last response. A page that was partial, failed or wrong has no time.");
    notes.add(truth.note());
    notes.addAll(recording.notes());
    verdict.addDetails(new Section("First load in Chromium", figures, notes));
  }
}
