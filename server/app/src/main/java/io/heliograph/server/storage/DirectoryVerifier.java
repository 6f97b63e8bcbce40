package io.heliograph.server.storage;

import io.heliograph.archive.layout.ArchiveLink;
import io.heliograph.base.file.StorageException;
import io.heliograph.cluster.MemberList;
import io.heliograph.cluster.StoredVersion;
import io.heliograph.documentstore.DocumentVerifier;
import io.heliograph.ingestlog.Signal;
import io.heliograph.ingestlog.aside.DeadLetterDirectory;
import io.heliograph.ingestlog.file.segment.LogVerifier;
import io.heliograph.kafkalog.KafkaIngestLog;
import io.heliograph.server.config.ConfigException;
import io.heliograph.upgrade.run.ConvertedCopy;
import io.heliograph.upgrade.run.Upgrade;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Reads all files of a data directory that no server is using, and reports the corrupt ones. */
public final class DirectoryVerifier {

  private DirectoryVerifier() {}

  /**
   * Verifies all files.
   *
   * @param lines receives one line per error, and a final summary
   * @return the number of errors
   * @throws ConfigException if a server uses the directory
   */
  public static int verify(Path root, Consumer<String> lines) throws IOException {
    int[] corrupt = new int[1];
    Consumer<String> corruption =
        line -> {
          corrupt[0]++;
          lines.accept(line);
        };
    try (DataDirectory directory = DataDirectory.openToRead(root)) {
      String read =
          Upgrade.of(root).isNeeded()
              ? verifyConverted(root, corruption)
              : verifyFiles(directory, corruption);
      lines.accept("read: %s; corrupt: %d".formatted(read, corrupt[0]));
    }
    return corrupt[0];
  }

  /** The verifiers know only the current formats, and the directory must not change. */
  private static String verifyConverted(Path root, Consumer<String> corruption) throws IOException {
    try (ConvertedCopy copy = ConvertedCopy.of(root)) {
      Consumer<String> inOriginal =
          line -> corruption.accept(line.replace(copy.root().toString(), root.toString()));
      copy.corruption().forEach(inOriginal);
      // The copy needs lock files of its own: closing the original's would release their locks.
      DataDirectory.deleteLock(copy.root());
      try (DataDirectory directory = DataDirectory.open(copy.root())) {
        return verifyFiles(directory, inOriginal);
      }
    }
  }

  /** Returns what was read, as text. */
  private static String verifyFiles(DataDirectory directory, Consumer<String> corruption)
      throws IOException {
    Path root = directory.root();
    Inventories.check(root).problems().forEach(finding -> corruption.accept(finding.message()));
    long frames = LogVerifier.verify(directory.ingestLog(), corruption);
    DeadLetterDirectory.verify(directory.setAside(), corruption, corruption);
    verify(directory.bookmark(), KafkaIngestLog::verify, corruption);
    verify(directory.members(), MemberList::verify, corruption);
    verify(directory.cluster(), files -> StoredVersion.open(files, 0), corruption);
    verify(root, ArchiveLink::read, corruption);
    String units = verifyStores(root, corruption);
    long documents = DocumentVerifier.verify(directory.documents(), corruption);
    return "%d frames of the ingest log, %s, %d versions of documents"
        .formatted(frames, units, documents);
  }

  /** Verifies the store of each signal, and returns how many units each has, as text. */
  private static String verifyStores(Path root, Consumer<String> corruption) throws IOException {
    List<String> counts = new ArrayList<>();
    for (Signal signal : Signal.values()) {
      int units = StoreFiles.of(signal).verifier().verify(root.resolve(signal.label()), corruption);
      counts.add(
          switch (signal) {
            case TRACES -> units + " partitions of traces";
            case LOGS -> units + " of logs";
            case METRICS -> units + " metric blocks";
            case PROFILES -> units + " partitions of profiles";
          });
    }
    return String.join(", ", counts);
  }

  private static void verify(Path file, Consumer<Path> reader, Consumer<String> corruption) {
    try {
      reader.accept(file);
    } catch (StorageException e) {
      corruption.accept(String.valueOf(e.getMessage()));
    }
  }

  /**
   * Converts a fetched snapshot to the current formats, and verifies it. A dead-lettered frame is
   * not an error in the copy, because it failed on all servers.
   *
   * @param corruption receives one line per error
   */
  public static void convertAndVerify(Path root, Consumer<String> corruption) throws IOException {
    Upgrade.of(root).run().forEach(corruption);
    DeadLetterDirectory.verify(root.resolve(DataDirectory.SET_ASIDE), _ -> {}, corruption);
    var _ = verifyStores(root, corruption);
    DocumentVerifier.verifySnapshot(root.resolve(DataSnapshots.DOCUMENTS), corruption);
  }
}
