package io.heliograph.cli.shard;

import io.heliograph.api.v1.ListShardsResponse;
import io.heliograph.api.v1.ShardEntry;
import io.heliograph.api.v1.ShardPeriod;
import io.heliograph.cli.option.OutputOptions;
import io.heliograph.cli.text.Formats;
import io.heliograph.cli.text.Page;
import io.heliograph.cli.text.Table;
import java.util.List;
import java.util.stream.Collectors;

/** Prints a shard map. Immutable. */
record ShardMapView(ListShardsResponse map) {

  /** Prints the map, and a notice for each shard that cannot be written. */
  void print(OutputOptions output) {
    output.print(List.of(map), this::show);
    for (ShardEntry shard : map.getShardsList()) {
      if (!shard.getWriteError().isEmpty()) {
        output.notices().print("shard " + shard.getNumber() + ": " + shard.getWriteError());
      }
    }
  }

  private void show(Page page) {
    Table shards = new Table(">SHARD", "STATE", "~TOPIC", "~ADDRESSES");
    for (ShardEntry shard : map.getShardsList()) {
      shards.row(
          Integer.toString(shard.getNumber()),
          state(shard),
          Formats.printable(shard.getTopic()),
          Formats.printable(String.join(", ", shard.getAddressesList())));
    }
    page.table(shards);
    Table periods = new Table("SIGNAL", "FROM, UTC", "~SHARDS");
    addRows(periods, "spans", map.getSpanPeriodsList());
    addRows(periods, "log records", map.getLogPeriodsList());
    addRows(periods, "data points", map.getPointPeriodsList());
    page.title("Periods");
    page.table(periods);
  }

  private static String state(ShardEntry shard) {
    return switch (shard.getState()) {
      case STATE_JOINING -> "joining";
      case STATE_ACTIVE -> "active";
      case STATE_LEAVING -> "leaving";
      case STATE_DRAINING -> "draining";
      case STATE_UNSPECIFIED, UNRECOGNIZED -> "unknown";
    };
  }

  private static void addRows(Table table, String signal, List<ShardPeriod> periods) {
    for (ShardPeriod period : periods) {
      table.row(
          signal,
          period.getStartUnixNano() == 0
              ? "the start"
              : Formats.timeSeconds(period.getStartUnixNano()),
          period.getShardsList().stream()
              .distinct()
              .sorted()
              .map(String::valueOf)
              .collect(Collectors.joining(", ")));
    }
  }
}
