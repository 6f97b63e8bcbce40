package io.heliograph.cli.view;

import io.heliograph.api.v1.AnalyzeLatencyResponse;
import io.heliograph.api.v1.ClockOffset;
import io.heliograph.api.v1.LatencyBand;
import io.heliograph.api.v1.LatencyDistribution;
import io.heliograph.api.v1.LatencyHop;
import io.heliograph.api.v1.TailAttribute;
import io.heliograph.cli.text.Formats;
import io.heliograph.cli.text.Page;
import io.heliograph.cli.text.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Shows a latency analysis. */
public final class LatencyView {

  private static final List<Double> QUANTILES = List.of(0.5, 0.9, 0.99, 0.999, 0.9999, 0.99999);

  private LatencyView() {}

  public static void print(AnalyzeLatencyResponse response, Page page) {
    LatencyDistribution overall = response.getOverall();
    page.line(Formats.printable(response.getFinding()));
    response.getCaveatsList().forEach(text -> page.line("note: " + Formats.printable(text)));
    if (overall.getCount() > 0) {
      page.title(
          overall.getRelativeError() == 0
              ? "percentiles (exact; - for too few intervals)"
              : "percentiles (within %s; - for too few intervals)"
                  .formatted(percent(overall.getRelativeError())));
      page.table(percentiles(response));
      page.title(
          "hops (means of %s from p25 to p75, and of %s from %s)"
              .formatted(
                  sample(overall.getTypical()),
                  sample(overall.getTail()),
                  percentile(overall.getTail().getLowerQuantile())));
      page.table(hops(overall));
      printClocks(overall, page);
      printAttributes(response.getTailAttributesList(), page);
      page.title("query for the tail");
      page.line(Formats.printable(overall.getTail().getQuery()));
    }
    if (response.getIncomplete().getCount() > 0) {
      page.title(
          Formats.count(response.getIncomplete().getCount(), "first point") + " without a second");
      page.line(Formats.printable(response.getIncomplete().getQuery()));
    }
  }

  private static String sample(LatencyBand band) {
    return band.getSampleCount() == band.getCount()
        ? Formats.count(band.getCount(), "interval")
        : "a sample of %d among %d".formatted(band.getSampleCount(), band.getCount());
  }

  private static Table percentiles(AnalyzeLatencyResponse response) {
    Table table =
        new Table(
            "~INTERVALS",
            "+COUNT",
            ">P50",
            ">P90",
            ">P99",
            ">P99.9",
            ">P99.99",
            ">P99.999",
            ">MAX",
            "~TAIL FROM");
    table.row(cells("all", response.getOverall()));
    if (response.hasBaseline()) {
      table.row(cells("baseline", response.getBaseline()));
    }
    response.getGroupsList().forEach(group -> table.row(cells(group.getName(), group)));
    return table;
  }

  private static String[] cells(String name, LatencyDistribution set) {
    List<String> cells = new ArrayList<>(List.of(Formats.printable(name), "" + set.getCount()));
    for (double quantile : QUANTILES) {
      cells.add(
          set.getPercentilesList().stream()
              .filter(one -> one.getQuantile() == quantile && !one.getTooFew())
              .map(one -> duration(one.getNanos()))
              .findFirst()
              .orElse("-"));
    }
    cells.add(set.hasLongest() ? duration(set.getLongest().getNanos()) : "-");
    cells.add(tailHop(set).map(hop -> Formats.printable(hop.getName())).orElse("-"));
    return cells.toArray(String[]::new);
  }

  private static Optional<LatencyHop> tailHop(LatencyDistribution set) {
    return set.hasTailHop()
        ? set.getHopsList().stream().skip(Integer.toUnsignedLong(set.getTailHop())).findFirst()
        : Optional.empty();
  }

  private static Table hops(LatencyDistribution set) {
    Table table = new Table("~HOP", ">TYPICAL", ">TAIL", ">OF EXCESS", "SLOWEST TRACE");
    for (LatencyHop hop : set.getHopsList()) {
      table.row(
          Formats.printable(hop.getName()),
          duration(hop.getTypical().getMeanNanos()),
          duration(hop.getTail().getMeanNanos()),
          percent(hop.getExcessShare()),
          hop.getTail().getExamplesList().stream()
              .map(example -> Formats.printable(example.getTraceId()))
              .findFirst()
              .orElse(""));
    }
    table.row(
        "total",
        duration(set.getTypical().getMeanNanos()),
        duration(set.getTail().getMeanNanos()),
        "",
        "");
    return table;
  }

  private static void printClocks(LatencyDistribution set, Page page) {
    Table table = new Table("~HOP", "~FROM HOST", "~TO HOST", "OFFSET");
    set.getClockOffsetsList().forEach(offset -> addOffset("total", offset, table));
    for (LatencyHop hop : set.getHopsList()) {
      hop.getClockOffsetsList().forEach(offset -> addOffset(hop.getName(), offset, table));
    }
    if (!table.isEmpty()) {
      page.title("clock offsets that these times include");
      page.table(table);
    }
  }

  private static void addOffset(String hop, ClockOffset offset, Table table) {
    if (!offset.getHost().isEmpty() && !offset.getPeer().isEmpty()) {
      table.row(
          Formats.printable(hop),
          Formats.printable(offset.getHost()),
          Formats.printable(offset.getPeer()),
          offset.getBoundText().isEmpty() ? "unknown" : Formats.printable(offset.getBoundText()));
    }
  }

  private static void printAttributes(List<TailAttribute> attributes, Page page) {
    Table table = new Table("~VALUE", ">TAIL", ">TYPICAL", "~ON SPAN");
    for (TailAttribute attribute : attributes) {
      table.row(
          Formats.printable(attribute.getCondition()),
          percent(attribute.getTailShare()),
          percent(attribute.getTypicalShare()),
          Formats.printable(attribute.getService() + " " + attribute.getSpanName()));
    }
    if (!table.isEmpty()) {
      page.title("values that are more frequent in the tail");
      page.table(table);
    }
  }

  private static String percentile(double quantile) {
    return "p" + Formats.number(Math.round(quantile * 1e7) / 1e5);
  }

  private static String percent(double share) {
    return Math.round(100 * share) + "%";
  }

  private static String duration(double nanos) {
    return duration(Math.round(nanos));
  }

  private static String duration(long nanos) {
    return (nanos < 0 ? "-" : "") + Formats.duration(Math.abs(nanos));
  }
}
