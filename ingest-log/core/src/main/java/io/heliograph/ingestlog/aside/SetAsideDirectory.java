package io.heliograph.ingestlog.aside;

import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.IngestLog;
import io.heliograph.ingestlog.LogConsumer;
import io.heliograph.ingestlog.SetAsideFrames;
import io.heliograph.storage.LogPosition;
import io.heliograph.storage.file.DurableFiles;
import io.heliograph.storage.file.StorageException;
import io.heliograph.storage.file.StorageUnavailableException;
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

/** A directory with a file for each frame that was set aside. Thread-safe. */
public final class SetAsideDirectory implements SetAsideFrames {

  /** More than these, and it is not the frames that are to blame. */
  public static final int FRAMES_MAX = 16;

  static final String SUFFIX = ".frame";

  private static final Logger LOG = LoggerFactory.getLogger(SetAsideDirectory.class);

  private final Path directory;
  private final UUID incarnation;
  private final String build;
  private final Map<Path, Label> labels = new ConcurrentHashMap<>();

  private SetAsideDirectory(Path directory, UUID incarnation, String build) {
    this.directory = directory;
    this.incarnation = incarnation;
    this.build = build;
  }

  /**
   * Reads what there is; the directory is made with the first frame.
   *
   * @param incarnation of the log that consumers read now
   * @param build of the program
   * @throws StorageUnavailableException if it can't be read
   */
  public static SetAsideDirectory open(Path directory, UUID incarnation, String build) {
    SetAsideDirectory opened = new SetAsideDirectory(directory, incarnation, build);
    List<Path> found = files(directory);
    if (!found.isEmpty()) {
      force(directory);
    }
    for (Path file : found) {
      try {
        opened.labels.put(file, SetAsideFile.readLabel(file));
      } catch (IOException | StorageException e) {
        LOG.error("cannot read a frame that was set aside: {}", file, e);
      }
    }
    return opened;
  }

  /** A frame that is not known to be durable is passed over from here on. */
  private static void force(Path directory) {
    try {
      DurableFiles.forceDirectory(directory);
    } catch (IOException e) {
      throw new StorageUnavailableException("cannot force: " + directory, e);
    }
  }

  private static List<Path> files(Path directory) {
    List<Path> files = new ArrayList<>();
    if (Files.isDirectory(directory)) {
      try (DirectoryStream<Path> found = Files.newDirectoryStream(directory, "*" + SUFFIX + "*")) {
        found.forEach(files::add);
      } catch (IOException e) {
        throw new StorageUnavailableException("cannot read: " + directory, e);
      }
    }
    files.removeIf(file -> file.toString().endsWith(DurableFiles.TEMPORARY_SUFFIX));
    files.sort(null);
    return files;
  }

  /**
   * Appends to the log again what another build of the program could not bear. To be called before
   * the consumers are given anything.
   *
   * @param consumers as they were opened
   */
  public void giveBack(IngestLog log, List<? extends LogConsumer> consumers) {
    for (LogConsumer consumer : consumers) {
      labels.entrySet().stream()
          .filter(entry -> entry.getValue().consumer().equals(consumer.name()))
          .sorted(Comparator.comparingLong(entry -> entry.getValue().position().offset()))
          .forEach(entry -> giveBack(entry.getKey(), entry.getValue(), consumer, log));
    }
  }

  private void giveBack(Path file, Label label, LogConsumer consumer, IngestLog log) {
    FrameReturn frameReturn = new FrameReturn(log, file);
    if (label.build().equals(build) && !frameReturn.hasBegun()) {
      return;
    }
    LogPosition position = label.position();
    boolean comesAnyway =
        label.incarnation().equals(incarnation)
            && consumer.checkpointedOffset(position.partition()) <= position.offset();
    try {
      if (comesAnyway || frameReturn.run()) {
        frameReturn.finish();
        labels.remove(file);
        LOG.info("frame is given to its store again: {}", label.summary());
      }
    } catch (IOException | StorageException e) {
      LOG.error("cannot give back a frame that was set aside: {}", file, e);
    }
  }

  @Override
  public Optional<String> find(String consumer, LogPosition position) {
    if (labels.isEmpty()) {
      return Optional.empty();
    }
    Path file = file(consumer, position);
    Label label = labels.get(file);
    return label != null && label.incarnation().equals(incarnation)
        ? Optional.of(file.toString())
        : Optional.empty();
  }

  private Path file(String consumer, LogPosition position) {
    return directory.resolve(
        consumer + "-" + position.partition() + "-" + position.offset() + SUFFIX);
  }

  @Override
  public boolean hasRoom(String consumer) {
    return labels.values().stream().filter(label -> label.consumer().equals(consumer)).count()
        < FRAMES_MAX;
  }

  @Override
  public void add(String consumer, LogPosition position, IngestFrame frame, Throwable error) {
    Path file = file(consumer, position);
    String summary =
        "%s of tenant %s at %s broke the store of %s: %s"
            .formatted(frame, frame.tenant(), position, consumer, error);
    Label label = new Label(consumer, incarnation, position, UUID.randomUUID(), build, summary);
    try {
      DurableFiles.createDirectories(directory);
      SetAsideFile.write(file, label, frame, error);
    } catch (IOException e) {
      throw new StorageUnavailableException("cannot write: " + file, e);
    }
    labels.put(file, label);
  }

  /** The frames that were set aside, by consumer: a line each for people, with the file. */
  public Map<String, List<String>> summaries() {
    Map<String, List<String>> summaries = new TreeMap<>();
    new TreeMap<>(labels)
        .forEach((file, label) ->
            summaries
                .computeIfAbsent(label.consumer(), consumer -> new ArrayList<>())
                .add(file + ": " + label.summary()));
    return summaries;
  }

  /**
   * Reads every byte of a directory that no process uses, and names each frame, damaged or not.
   *
   * @param lines takes a line for each
   */
  public static void verify(Path directory, Consumer<String> lines) throws IOException {
    for (Path file : files(directory)) {
      try {
        IngestFrame ignored = SetAsideFile.readFrame(file);
        lines.accept("set aside: " + file + ": " + SetAsideFile.readLabel(file).summary());
      } catch (StorageException e) {
        lines.accept(String.valueOf(e.getMessage()));
      }
    }
  }
}
