package io.heliograph.cli.view;

import static io.heliograph.cli.text.Formats.printable;

import io.heliograph.api.v1.LimitStatus;
import io.heliograph.api.v1.ListLimitsResponse;
import io.heliograph.cli.text.Page;
import io.heliograph.cli.text.Table;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Prints the use of limits, and the effect of those that are almost reached. */
public final class LimitTable {

  private static final int NEAR_PERCENT = 80;

  private LimitTable() {}

  public static void print(ListLimitsResponse limits, Page page) {
    Table table = new Table(">SHARE", ">USED", ">MAX", "LIMIT", "~USED BY");
    for (LimitStatus one : limits.getLimitsList()) {
      table.row(
          percent(one) + "%",
          amount(one, one.getUsed()),
          amount(one, one.getMax()),
          printable(one.getName()),
          printable(usedBy(one)));
    }
    page.table(table);
    for (LimitStatus one : limits.getLimitsList()) {
      if (percent(one) >= NEAR_PERCENT) {
        page.title(printable(one.getTitle()));
        page.line("At the limit: " + printable(one.getEffect()));
      }
    }
  }

  /** Rounded down, so that 100 means that the limit is reached. */
  private static long percent(LimitStatus limit) {
    return limit.getMax() == 0 ? 100 : 100 * limit.getUsed() / limit.getMax();
  }

  private static String amount(LimitStatus limit, long value) {
    return limit.getName().endsWith("_bytes") ? ClusterView.size(value) : Long.toString(value);
  }

  private static String usedBy(LimitStatus limit) {
    return Stream.of(
            limit.getSubject(),
            limit.getIsShared() ? "all tenants" : "",
            limit.hasShard() ? "shard " + limit.getShard() : "")
        .filter(part -> !part.isEmpty())
        .collect(Collectors.joining(", "));
  }
}
