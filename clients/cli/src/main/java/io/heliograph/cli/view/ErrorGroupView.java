package io.heliograph.cli.view;

import io.heliograph.api.v1.ErrorGroup;
import io.heliograph.api.v1.ErrorGrouping;
import io.heliograph.api.v1.ErrorOccurrence;
import io.heliograph.api.v1.ErrorStatus;
import io.heliograph.api.v1.ErrorVersion;
import io.heliograph.api.v1.GetErrorGroupResponse;
import io.heliograph.api.v1.ListErrorGroupsResponse;
import io.heliograph.cli.text.Chart;
import io.heliograph.cli.text.Formats;
import io.heliograph.cli.text.Listing;
import io.heliograph.cli.text.Page;
import io.heliograph.cli.text.Table;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/** Prints error groups. */
public final class ErrorGroupView {

  /** The steps of a trend that fits a table cell. */
  public static final int TREND_STEPS = 12;

  /** The largest limit of ListErrorGroups. */
  public static final int LIMIT_MAX = 1_000;

  private ErrorGroupView() {}

  /** Prints the new, regressed and rising groups, and then the others, each by count. */
  public static void list(ListErrorGroupsResponse found, Page page) {
    page.list(rows(found.getGroupsList(), page).withTotal(found.getTotal()));
  }

  private static boolean isAbnormal(ErrorGroup group) {
    ErrorStatus status = group.getState().getStatus();
    return status == ErrorStatus.ERROR_STATUS_REGRESSED
        || (status == ErrorStatus.ERROR_STATUS_OPEN
            && (group.hasNewSince() || group.getRisingSinceUnixNano() != 0));
  }

  private static Listing rows(List<ErrorGroup> groups, Page page) {
    Listing list =
        new Listing(
            "error groups",
            "ID",
            "+COUNT",
            "TREND",
            "LAST SEEN, UTC",
            "~STATUS",
            "~SERVICES",
            "~ERROR");
    for (ErrorGroup group : groups) {
      list.row(
          isAbnormal(group),
          Formats.printable(group.getId()),
          count(group, Math.max(group.getCount(), group.getWeightedCount())),
          Chart.trend(group.getTrendList(), TREND_STEPS),
          group.getVersionsCount() == 0 ? "" : Formats.timeSeconds(group.getLastSeenUnixNano()),
          status(group),
          Listing.names(
              group.getVersionsList().stream().map(ErrorVersion::getService).distinct().toList(),
              page),
          (group.getMemberIdsCount() == 0 ? "" : "(" + group.getMemberIdsCount() + " merged) ")
              + Formats.printable(heading(group)));
    }
    return list;
  }

  /** Explains an empty list. */
  public static String nothing(ListErrorGroupsResponse found, boolean isSinceDeploy) {
    if (!isSinceDeploy) {
      return "no matching error groups in the time range";
    }
    return found.getDeploysCount() == 0
        ? "no deploy is recorded; deploys are detected from the service.version of spans"
        : "no error group is new since the deploy";
  }

  /** Prints a group with its members, its versions, its stack trace and its examples. */
  public static void print(GetErrorGroupResponse found, Page page) {
    ErrorGroup group = found.getGroup();
    page.list(rows(List.of(group), page));
    if (found.getMembersCount() > 0) {
      page.title("members");
      page.list(rows(found.getMembersList(), page));
    }
    page.title("versions");
    Listing versions =
        new Listing(
            "versions", "~SERVICE", "~VERSION", "+COUNT", "FIRST SEEN, UTC", "LAST SEEN, UTC");
    Comparator<ErrorVersion> latestFirst =
        Comparator.comparingLong(ErrorVersion::getLastSeenUnixNano).reversed();
    for (ErrorVersion version : group.getVersionsList().stream().sorted(latestFirst).toList()) {
      versions.row(
          Formats.printable(version.getService()),
          Formats.printable(version.getVersion()),
          count(group, version.getCount()),
          Formats.timeSeconds(version.getFirstSeenUnixNano()),
          Formats.timeSeconds(version.getLastSeenUnixNano()));
    }
    page.list(versions);
    page.title("stack trace");
    ExceptionsView.lines(heading(group), found.getStackTrace(), page).forEach(page::line);
    if (found.getExamplesCount() > 0) {
      page.title("examples");
      page.table(examples(found.getExamplesList()));
    }
  }

  /** Prints the application's packages, one per line. */
  public static void print(ErrorGrouping grouping, Page page) {
    if (grouping.getApplicationPackagesCount() == 0) {
      page.line("no packages are set; application frames are inferred from each stack trace");
    }
    grouping.getApplicationPackagesList().forEach(name -> page.line(Formats.printable(name)));
  }

  private static Table examples(List<ErrorOccurrence> examples) {
    Table table = new Table("TIME, UTC", "TRACE", "~SERVICE", "~VERSION", "RECORDED IN");
    for (ErrorOccurrence one : examples) {
      table.row(
          Formats.timeMillis(one.getTimeUnixNano()),
          Formats.printable(one.getTraceId()),
          Formats.printable(one.getService()),
          Formats.printable(one.getVersion()),
          !one.getInSpan() ? "log" : one.getInLog() ? "span and log" : "span");
    }
    return table;
  }

  /** The name of a status on the command line. */
  public static String name(ErrorStatus status) {
    return status.name().replace("ERROR_STATUS_", "").toLowerCase(Locale.ROOT);
  }

  /** The inverse of {@link #name}. */
  public static ErrorStatus status(String name) {
    return ErrorStatus.valueOf("ERROR_STATUS_" + name.toUpperCase(Locale.ROOT));
  }

  private static String status(ErrorGroup group) {
    ErrorStatus status = group.getState().getStatus();
    if (status != ErrorStatus.ERROR_STATUS_OPEN) {
      return name(status);
    }
    if (group.hasNewSince()) {
      return "new since " + Formats.printable(group.getNewSince().getVersion());
    }
    return group.getRisingSinceUnixNano() == 0 ? name(status) : "rising";
  }

  private static String count(ErrorGroup group, long count) {
    return (group.getEstimated() ? "~" : "") + count;
  }

  private static String heading(ErrorGroup group) {
    boolean hasBoth = !group.getType().isEmpty() && !group.getMessage().isEmpty();
    return group.getType() + (hasBoth ? ": " : "") + group.getMessage();
  }
}
