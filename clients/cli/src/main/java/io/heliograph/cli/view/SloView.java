package io.heliograph.cli.view;

import static io.heliograph.cli.text.Formats.printable;
import static io.heliograph.cli.text.Formats.words;

import io.heliograph.api.v1.ExplainRequest;
import io.heliograph.api.v1.ImportedSlo;
import io.heliograph.api.v1.Slo;
import io.heliograph.api.v1.SloAlertStatus;
import io.heliograph.api.v1.SloBurn;
import io.heliograph.api.v1.SloFiring;
import io.heliograph.api.v1.SloPoint;
import io.heliograph.api.v1.SloReport;
import io.heliograph.api.v1.SloStatus;
import io.heliograph.api.v1.SloWindow;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.cli.text.Formats;
import io.heliograph.cli.text.Listing;
import io.heliograph.cli.text.Page;
import io.heliograph.cli.text.Table;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.List;
import java.util.Locale;

/** Prints service level objectives. */
public final class SloView {

  private static final int HISTORY_ROWS = 10;
  private static final int FIRINGS_MAX = 10;

  private SloView() {}

  /** Prints one row per SLO, followed by their problems and notices. */
  public static void list(List<SloStatus> slos, Page page) {
    Listing list =
        new Listing(
            "SLOs",
            "NAME",
            "STATE",
            ">TARGET",
            ">ACTUAL",
            ">BUDGET LEFT",
            ">BURN 1H",
            "WINDOW",
            "~TITLE",
            "TEAM");
    for (SloStatus status : slos) {
      list.row(
          isAbnormal(status),
          printable(status.getName()),
          state(status),
          percent(status.getSlo().getTargetPercent()),
          status.hasSliPercent() ? percent(status.getSliPercent()) : "",
          share(status.hasBudgetRemaining(), status.getBudgetRemaining()),
          rate(status.hasBurnRate(), status.getBurnRate()),
          window(status.getSlo()),
          printable(status.getSlo().getTitle()),
          printable(status.getSlo().getTeam()));
    }
    page.list(list.withOptionalLastColumn());
    for (SloStatus status : slos) {
      String prefix = status.getName().isEmpty() ? "" : status.getName() + ": ";
      if (!status.getProblem().isEmpty()) {
        page.line(printable(prefix + status.getProblem()));
      }
      if (!status.getBurnReason().isEmpty()) {
        page.line(printable(prefix + status.getBurnReason()));
      }
      status.getNoticesList().forEach(notice -> page.line(printable(prefix + notice)));
    }
  }

  private static boolean isAbnormal(SloStatus status) {
    return status.getAtRisk()
        || status.getBurn() == SloStatus.Burn.BURN_BURNING
        || status.getState() == SloStatus.State.STATE_BREACHED
        || status.getState() == SloStatus.State.STATE_FAILED;
  }

  /** Prints one SLO with its burn rates and history. */
  public static void print(SloReport report, Page page) {
    SloStatus status = report.getStatus();
    list(List.of(status), page);
    if (status.getSlo().hasRequests()) {
      page.line("any sampled requests are weighted");
    }
    if (status.hasSliPercent()) {
      page.line(
          String.format(
              Locale.ROOT,
              "%.0f of %.0f events since %s UTC were bad; the target allows %.1f",
              status.getBadCount(),
              status.getTotalCount(),
              Formats.timeSeconds(status.getFirstEventUnixNano()),
              status.getAllowedBadCount()));
    }
    String alerts = status.getSlo().getAlertsPaused() ? "burn rates (alerts paused)" : "burn rates";
    section(page, alerts, alerts(status.getAlertsList()));
    section(page, "history", history(report.getHistoryList()));
    section(page, "largest burns", burns(report.getBurnsList()));
    section(page, "latest alerts, simulated on past data", firings(report.getFiringsList()));
  }

  private static void section(Page page, String title, Table table) {
    if (!table.isEmpty()) {
      page.title(title);
      page.table(table);
    }
  }

  private static Table alerts(List<SloAlertStatus> alerts) {
    Table table = new Table("SEVERITY", ">ABOVE", "LONG", ">RATE", "SHORT", ">RATE", "EXCEEDED");
    for (SloAlertStatus status : alerts) {
      table.row(
          printable(status.getAlert().getSeverity()),
          Formats.number(status.getAlert().getBurnRate()),
          printable(status.getAlert().getLongWindow()),
          rate(status.hasLongBurnRate(), status.getLongBurnRate()),
          printable(status.getAlert().getShortWindow()),
          rate(status.hasShortBurnRate(), status.getShortBurnRate()),
          status.getExceeded() ? "yes" : "no");
    }
    return table;
  }

  /** Shows evenly spaced points that have a budget, ending with the last. */
  private static Table history(List<SloPoint> all) {
    List<SloPoint> points = all.stream().filter(SloPoint::hasBudgetRemaining).toList();
    int stride = Math.max(1, Math.ceilDiv(points.size(), HISTORY_ROWS));
    Table table = new Table("TIME, UTC", ">BUDGET LEFT");
    for (int i = Math.floorMod(points.size() - 1, stride); i < points.size(); i += stride) {
      SloPoint point = points.get(i);
      table.row(
          Formats.timeSeconds(point.getTimeUnixNano()), share(true, point.getBudgetRemaining()));
    }
    return table;
  }

  private static Table burns(List<SloBurn> burns) {
    Table table = new Table("FROM, UTC", "TO", ">BAD EVENTS", ">BURN RATE", ">OF BUDGET");
    for (SloBurn burn : burns) {
      table.row(
          Formats.timeSeconds(burn.getRange().getStartUnixNano()),
          Formats.timeSeconds(burn.getRange().getEndUnixNano()),
          String.format(Locale.ROOT, "%.0f", burn.getBadCount()),
          rate(true, burn.getBurnRate()),
          share(true, burn.getBudgetSpent()));
    }
    return table;
  }

  private static Table firings(List<SloFiring> firings) {
    Table table = new Table("FROM, UTC", "TO", "SEVERITY");
    for (SloFiring firing :
        firings.subList(Math.max(0, firings.size() - FIRINGS_MAX), firings.size())) {
      table.row(
          Formats.timeSeconds(firing.getRange().getStartUnixNano()),
          Formats.timeSeconds(firing.getRange().getEndUnixNano()),
          printable(firing.getSeverity()));
    }
    return table;
  }

  /** The result of an import. */
  public static Table imports(List<ImportedSlo> imports) {
    Table table = new Table("NAME", "CHANGE", ">TARGET", "WINDOW", "~TITLE");
    for (ImportedSlo imported : imports) {
      table.row(
          printable(imported.getName()),
          words(imported.getChange()),
          percent(imported.getSlo().getTargetPercent()),
          window(imported.getSlo()),
          printable(imported.getSlo().getTitle()));
    }
    return table;
  }

  /** Describes the spans that a report's explanation compares. */
  public static String explained(SloReport report, ExplainRequest request) {
    TimeRange range = request.getSpans().getSelection().getRange();
    return "compared the %s requests with the others from %s to %s UTC"
        .formatted(
            report.getSpans().getApproximate() ? "service's failed" : "bad",
            Formats.timeSeconds(range.getStartUnixNano()),
            Formats.timeSeconds(range.getEndUnixNano()));
  }

  private static String state(SloStatus status) {
    return (status.getAtRisk() ? "at risk" : words(status.getState()))
        + (status.getBurnValue() == 0 ? "" : ", " + words(status.getBurn()))
        + (status.getUncertain() ? ", uncertain" : "");
  }

  private static String window(Slo slo) {
    SloWindow window = slo.getWindow();
    String defaultDuration = window.getCalendar() ? "1M" : "30d";
    return printable(window.getDuration().isEmpty() ? defaultDuration : window.getDuration())
        + (window.getCalendar() ? " calendar" : " rolling");
  }

  /** Rounds down, so that a missed target never looks met. */
  private static String percent(double percent) {
    if (!Double.isFinite(percent)) {
      return "";
    }
    BigDecimal digits = BigDecimal.valueOf(percent).round(new MathContext(6, RoundingMode.DOWN));
    return digits.stripTrailingZeros().toPlainString() + "%";
  }

  private static String share(boolean isPresent, double fraction) {
    return isPresent ? String.format(Locale.ROOT, "%.1f%%", 100 * fraction) : "";
  }

  private static String rate(boolean isPresent, double burnRate) {
    return isPresent ? String.format(Locale.ROOT, "%.2f", burnRate) : "";
  }
}
