package io.heliograph.cli.transfer;

import io.heliograph.api.message.TimeRanges;
import io.heliograph.api.v1.ExportSelection;
import io.heliograph.api.v1.ShardOffset;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.cli.query.LogQueryInput;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;

/**
 * Describes an export, and holds its progress. docs/format/export.md lists the members. Immutable.
 *
 * @param range the resolved time range
 * @param logOffsets the log position, by shard
 * @param plannedItems the count at the start
 * @param items the sum of the files' counts
 * @param pending the slices that must still be read, or be read again
 * @param missing why an incomplete export lacks data
 * @param notes other facts that a reader of the export should know
 */
record Manifest(
    int version,
    Status status,
    Request request,
    String startedAt,
    Range range,
    Map<Integer, Long> logOffsets,
    long plannedItems,
    long items,
    List<DataFile> files,
    List<Slice> pending,
    List<String> missing,
    List<String> notes) {

  static final String FILE_NAME = "manifest.json";
  static final int VERSION = 1;

  enum Status {
    UNFINISHED,
    INCOMPLETE,
    COMPLETE;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  enum Format {
    OTLP,
    PROTOBUF,
    FLAT;

    String extension() {
      return this == PROTOBUF ? "binpb" : "jsonl.gz";
    }

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** The command's arguments as they were typed; absent ones are empty. */
  record Request(
      Signal signal, Format format, String tenant, String query, String since, String until) {

    ExportSelection.Builder selection() {
      ExportSelection.Builder selection = ExportSelection.newBuilder().setSignal(signal.inApi());
      return signal == Signal.LOGS && LogQueryInput.isLogql(query)
          ? selection.setLogql(query)
          : selection.setQuery(query);
    }
  }

  /** A half-open time range; 0 means no bound. */
  record Range(long startUnixNano, long endUnixNano) {

    static Range of(TimeRange range) {
      return new Range(range.getStartUnixNano(), range.getEndUnixNano());
    }

    /** The smallest range with both times. */
    static Range closed(long firstUnixNano, long lastUnixNano) {
      return new Range(
          Math.max(0, firstUnixNano),
          lastUnixNano == Long.MAX_VALUE ? 0 : Math.max(0, lastUnixNano) + 1);
    }

    TimeRange inApi() {
      return TimeRanges.of(startUnixNano, endUnixNano);
    }
  }

  /** The time range of one file. */
  record Slice(String name, Range range) {}

  /**
   * A file with at least one item.
   *
   * @param firstUnixNano the time of its earliest item
   * @param lastUnixNano the time of its latest item
   */
  record DataFile(
      String name, long items, long bytes, String sha256, long firstUnixNano, long lastUnixNano) {}

  /** Reads the manifest in a directory; empty if there is none. */
  static Optional<Manifest> read(Path directory) throws IOException {
    Path file = directory.resolve(FILE_NAME);
    int version =
        StateFile.read(file, JsonNode.class)
            .map(json -> json.path("version").asInt(0))
            .orElse(VERSION);
    if (version != VERSION) {
      throw new TransferException(
          "%s: unknown version %d (expected: %d)".formatted(file, version, VERSION));
    }
    return StateFile.read(file, Manifest.class);
  }

  /** Selects the items in a range, at the export's log position. */
  ExportSelection selection(Range within) {
    ExportSelection.Builder selection = request.selection().setRange(within.inApi());
    new TreeMap<>(logOffsets)
        .forEach((shard, offset) ->
            selection.addPosition(ShardOffset.newBuilder().setShard(shard).setOffset(offset)));
    return selection.build();
  }

  Manifest withFiles(List<DataFile> written, List<Slice> remaining) {
    long sum = written.stream().mapToLong(DataFile::items).sum();
    return new Manifest(
        version,
        status,
        request,
        startedAt,
        range,
        logOffsets,
        plannedItems,
        sum,
        written,
        remaining,
        missing,
        notes);
  }

  Manifest withStatus(Status next, List<String> nowMissing, List<String> allNotes) {
    return new Manifest(
        version,
        next,
        request,
        startedAt,
        range,
        logOffsets,
        plannedItems,
        items,
        files,
        pending,
        nowMissing,
        allNotes);
  }
}
