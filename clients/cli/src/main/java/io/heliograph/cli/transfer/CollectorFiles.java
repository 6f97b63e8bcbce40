package io.heliograph.cli.transfer;

import com.google.common.hash.Hashing;
import com.google.common.io.MoreFiles;
import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.heliograph.cli.transfer.Manifest.DataFile;
import io.opentelemetry.proto.logs.v1.LogRecord;
import io.opentelemetry.proto.trace.v1.Span;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Validates and counts the files of the Collector's file exporter, which writes no manifest. */
final class CollectorFiles {

  /** Hidden files, and the state files of imports. */
  private static final String IGNORED = "\\..*|import-\\p{XDigit}{12}\\.json.*";

  private final LongSummaryStatistics times = new LongSummaryStatistics();
  private long untimedItems;

  private CollectorFiles() {}

  /** Returns a manifest for each signal in a file or a directory tree. */
  static List<Manifest> scan(Path location, Consumer<String> bad) throws IOException {
    Map<Signal, List<DataFile>> found = new EnumMap<>(Signal.class);
    for (Path file : Files.exists(location) ? files(location) : List.<Path>of()) {
      String sha256 = MoreFiles.asByteSource(file).hash(Hashing.sha256()).toString();
      long bytes = Files.size(file);
      count(file, bad)
          .forEach((signal, tally) -> {
            DataFile data = tally.describe(location.relativize(file).toString(), bytes, sha256);
            if (data.items() > 0) {
              found.computeIfAbsent(signal, _ -> new ArrayList<>()).add(data);
            }
          });
    }
    if (found.isEmpty()) {
      throw new TransferException(
          location + " is not an export: it has no " + Manifest.FILE_NAME + " and no OTLP data");
    }
    return found.entrySet().stream().map(one -> manifest(one.getKey(), one.getValue())).toList();
  }

  private static List<Path> files(Path path) throws IOException {
    if (!Files.isDirectory(path)) {
      return List.of(path);
    }
    List<Path> files = new ArrayList<>();
    for (Path entry : MoreFiles.listFiles(path).stream().sorted().toList()) {
      if (!String.valueOf(entry.getFileName()).matches(IGNORED)) {
        files.addAll(files(entry));
      }
    }
    return Collections.unmodifiableList(files);
  }

  private static Map<Signal, CollectorFiles> count(Path file, Consumer<String> bad)
      throws IOException {
    Map<Signal, CollectorFiles> tallies = new EnumMap<>(Signal.class);
    try (OtlpFile messages = new OtlpFile(file, Optional.empty(), bad)) {
      for (var next = messages.next(); next.isPresent(); next = messages.next()) {
        Signal signal = next.get().signal();
        if (signal == Signal.PROFILES) {
          // The target merges and drops their samples, so the counts could not be compared.
          bad.accept(
              "%s, message %d: skipped profiles, which can be imported only from an export"
                  .formatted(file, messages.messageCount()));
          continue;
        }
        tallies
            .computeIfAbsent(signal, _ -> new CollectorFiles())
            .add(signal.parse(ByteString.copyFrom(next.get().bytes())));
      }
    }
    return tallies;
  }

  /** Descends to the items in a value of a protobuf field. */
  private void add(Object value) {
    switch (value) {
      case Span span -> times.accept(span.getStartTimeUnixNano());
      case LogRecord line when line.getTimeUnixNano() != 0 -> times.accept(line.getTimeUnixNano());
      case LogRecord line when line.getObservedTimeUnixNano() != 0 ->
          times.accept(line.getObservedTimeUnixNano());
      case LogRecord _ -> untimedItems++;
      case List<?> values -> values.forEach(this::add);
      case Message message -> {
        FieldDescriptor time = message.getDescriptorForType().findFieldByName("time_unix_nano");
        if (time == null) {
          message.getAllFields().values().forEach(this::add);
        } else {
          times.accept((Long) message.getField(time));
        }
      }
      default -> {}
    }
  }

  /** A record without a time gets that of its import, so the range is then open. */
  private DataFile describe(String name, long bytes, String sha256) {
    return untimedItems > 0
        ? new DataFile(name, times.getCount() + untimedItems, bytes, sha256, 0, Long.MAX_VALUE)
        : new DataFile(name, times.getCount(), bytes, sha256, times.getMin(), times.getMax());
  }

  private static Manifest manifest(Signal signal, List<DataFile> files) {
    long items = files.stream().mapToLong(DataFile::items).sum();
    return new Manifest(
        Manifest.VERSION,
        Manifest.Status.COMPLETE,
        new Manifest.Request(signal, Manifest.Format.OTLP, "", "", "", ""),
        "",
        new Manifest.Range(0, 0),
        Map.of(),
        items,
        items,
        files,
        List.of(),
        List.of(),
        List.of());
  }
}
