package io.heliograph.ingestlog.aside;

import io.heliograph.base.file.DurableFiles;
import io.heliograph.base.file.StorageException;
import io.heliograph.base.file.StorageUnavailableException;
import io.heliograph.base.log.LogPosition;
import io.heliograph.ingestlog.DeadLetterStore;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.IngestLog;
import io.heliograph.ingestlog.LogConsumer;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A directory with one file per dead-lettered frame. Thread-safe. */
public final class DeadLetterDirectory implements DeadLetterStore {

  /** The limit per consumer. More failures suggest a faulty consumer rather than bad frames. */
  public static final int FRAMES_MAX = 16;

  static final String SUFFIX = ".frame";

  private static final Logger LOG = LoggerFactory.getLogger(DeadLetterDirectory.class);

  private final Path directory;
  private final UUID incarnation;
  private final String build;
  private final Map<Path, DeadLetterMetadata> metadataByFile = new ConcurrentHashMap<>();

  private DeadLetterDirectory(Path directory, UUID incarnation, String build) {
    this.directory = directory;
    this.incarnation = incarnation;
    this.build = build;
  }

  /**
   * Reads the existing files. The directory is created when the first frame is added.
   *
   * @param incarnation the log that consumers currently read
   * @param build the build of this server
   * @throws StorageUnavailableException if the directory cannot be read
   */
  public static DeadLetterDirectory open(Path directory, UUID incarnation, String build) {
    DeadLetterDirectory opened = new DeadLetterDirectory(directory, incarnation, build);
    List<Path> found = files(directory);
    if (!found.isEmpty()) {
      force(directory);
    }
    for (Path file : found) {
      try {
        opened.metadataByFile.put(file, DeadLetterFile.readLabel(file));
      } catch (IOException | StorageException e) {
        LOG.error("cannot read dead-lettered frame: {}", file, e);
      }
    }
    return opened;
  }

  /** Makes the files found durable, because consumers skip their frames from now on. */
  private static void force(Path directory) {
    try {
      DurableFiles.forceDirectory(directory);
    } catch (IOException e) {
      throw new StorageUnavailableException(
          "cannot fsync the dead-letter directory: " + directory, e);
    }
  }

  private static List<Path> files(Path directory) {
    List<Path> files = new ArrayList<>();
    if (Files.isDirectory(directory)) {
      try (DirectoryStream<Path> found = Files.newDirectoryStream(directory, "*" + SUFFIX + "*")) {
        found.forEach(files::add);
      } catch (IOException e) {
        throw new StorageUnavailableException("cannot read dead-lettered frames: " + directory, e);
      }
    }
    files.removeIf(file -> file.toString().endsWith(DurableFiles.TEMPORARY_SUFFIX));
    files.sort(null);
    return files;
  }

  /**
   * Appends to the log again the frames on which a different build failed. Must be called before
   * the consumers receive any frame.
   *
   * @param consumers the consumers, freshly opened
   */
  public void replay(IngestLog log, List<? extends LogConsumer> consumers) {
    for (LogConsumer consumer : consumers) {
      metadataByFile.entrySet().stream()
          .filter(entry -> entry.getValue().consumer().equals(consumer.name()))
          .sorted(Comparator.comparingLong(entry -> entry.getValue().position().offset()))
          .forEach(entry -> replay(entry.getKey(), entry.getValue(), consumer, log));
    }
  }

  private void replay(Path file, DeadLetterMetadata metadata, LogConsumer consumer, IngestLog log) {
    DeadLetterReplay attempt = new DeadLetterReplay(log, file);
    if (metadata.build().equals(build) && !attempt.hasStarted()) {
      return;
    }
    LogPosition position = metadata.position();
    boolean isReplayedFromLog =
        metadata.incarnation().equals(incarnation)
            && consumer.checkpointedOffset(position.partition()) <= position.offset();
    try {
      if (isReplayedFromLog || attempt.run()) {
        attempt.finish();
        metadataByFile.remove(file);
        LOG.info("retrying dead-lettered frame: {}", metadata.summary());
      }
    } catch (IOException | StorageException e) {
      LOG.error("cannot retry dead-lettered frame: {}", file, e);
    }
  }

  @Override
  public Optional<String> find(String consumer, LogPosition position) {
    if (metadataByFile.isEmpty()) {
      return Optional.empty();
    }
    Path file = file(consumer, position);
    DeadLetterMetadata metadata = metadataByFile.get(file);
    return metadata != null && metadata.incarnation().equals(incarnation)
        ? Optional.of(file.toString())
        : Optional.empty();
  }

  private Path file(String consumer, LogPosition position) {
    return directory.resolve(
        consumer + "-" + position.partition() + "-" + position.offset() + SUFFIX);
  }

  @Override
  public boolean hasRoom(String consumer) {
    return metadataByFile.values().stream()
            .filter(metadata -> metadata.consumer().equals(consumer))
            .count()
        < FRAMES_MAX;
  }

  @Override
  public void add(String consumer, LogPosition position, IngestFrame frame, Throwable error) {
    Path file = file(consumer, position);
    String summary =
        "%s of tenant %s at %s was dead-lettered after an error in the %s store: %s"
            .formatted(frame, frame.tenant(), position, consumer, error);
    DeadLetterMetadata metadata =
        new DeadLetterMetadata(consumer, incarnation, position, UUID.randomUUID(), build, summary);
    try {
      DurableFiles.createDirectories(directory);
      DeadLetterFile.write(file, metadata, frame, error);
    } catch (IOException e) {
      throw new StorageUnavailableException("cannot write dead-lettered frame: " + file, e);
    }
    metadataByFile.put(file, metadata);
  }

  /** The dead-lettered frames by consumer, as one line each with the file and a summary. */
  public Map<String, List<String>> summaries() {
    Map<String, List<String>> summaries = new TreeMap<>();
    new TreeMap<>(metadataByFile)
        .forEach((file, metadata) ->
            summaries
                .computeIfAbsent(metadata.consumer(), consumer -> new ArrayList<>())
                .add(file + ": " + metadata.summary()));
    return summaries;
  }

  /**
   * Reads every byte of a directory that no process is using, and reports each frame, corrupt or
   * not.
   *
   * @param intact receives one line per readable frame
   * @param corrupt receives one line per other frame
   */
  public static void verify(Path directory, Consumer<String> intact, Consumer<String> corrupt)
      throws IOException {
    for (Path file : files(directory)) {
      try {
        IngestFrame ignored = DeadLetterFile.readFrame(file);
        intact.accept("set aside: " + file + ": " + DeadLetterFile.readLabel(file).summary());
      } catch (StorageException e) {
        corrupt.accept(String.valueOf(e.getMessage()));
      }
    }
  }
}
