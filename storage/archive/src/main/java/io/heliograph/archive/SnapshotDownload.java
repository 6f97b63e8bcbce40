package io.heliograph.archive;

import static java.util.Objects.requireNonNull;

import com.google.common.base.Throwables;
import io.heliograph.archive.layout.CheckedRange;
import io.heliograph.archive.layout.SnapshotCommit;
import io.heliograph.archive.layout.UnitObject;
import io.heliograph.base.file.DurableFiles;
import io.heliograph.base.file.HumanUnits;
import io.heliograph.cluster.snapshot.SnapshotList;
import io.heliograph.objectstore.ObjectStore;
import io.heliograph.storage.remote.RemoteObject;
import io.heliograph.storage.remote.UnitFormat;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * Restores a snapshot's files into an empty directory. Archived units become stubs, so the duration
 * depends on the amount of unsealed data and not on the length of the history.
 */
public final class SnapshotDownload {

  private static final int STUB_WRITER_THREADS = 16;

  private final ObjectStore store;
  private final Map<String, UnitFormat> formats;

  /**
   * @param formats the unit formats, by store name
   */
  public SnapshotDownload(ObjectStore store, Map<String, UnitFormat> formats) {
    this.store = store;
    this.formats = Map.copyOf(formats);
  }

  /**
   * Restores the snapshot. Fsyncs the files but not the directories.
   *
   * @throws CorruptFileException or a {@link NoSuchFileException} if the snapshot is corrupt
   */
  public void into(Path directory, SnapshotCommit commit) throws IOException, InterruptedException {
    long free = Files.getFileStore(directory).getUsableSpace();
    if (free < commit.data().sizeBytes()) {
      throw new IOException(
          "not enough free space in %s: %s available, %s needed"
              .formatted(
                  directory, HumanUnits.size(free), HumanUnits.size(commit.data().sizeBytes())));
    }
    for (String name : commit.list().directories()) {
      Files.createDirectory(directory.resolve(name));
    }
    List<Callable<Boolean>> stubs = new ArrayList<>();
    RemoteObject data = commit.data();
    try (CheckedRange bytes = CheckedRange.open(store, data.key(), 0, data.sizeBytes())) {
      for (SnapshotList.Entry entry : commit.list().files()) {
        RemoteObject unit = commit.units().get(entry.name());
        if (unit == null) {
          copy(bytes, entry.lengthBytes(), directory.resolve(entry.name()));
        } else {
          stubs.add(() -> writeStub(directory, entry.name(), unit));
        }
      }
      bytes.check(commit.dataCrc());
    }
    runAll(stubs);
  }

  private static void copy(CheckedRange bytes, long length, Path file) throws IOException {
    try (FileChannel channel =
        FileChannel.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
      bytes.copy(length, Channels.newOutputStream(channel));
      channel.force(true);
    }
  }

  private boolean writeStub(Path directory, String name, RemoteObject unit) throws IOException {
    UnitFormat format = formats.get(name.split("/", 2)[0]);
    if (format == null) {
      throw new IOException(
          "unknown snapshot unit: "
              + name
              + " (expected: a unit of one of the stores "
              + formats.keySet()
              + ")");
    }
    writeStub(store, format, unit, directory.resolve(name), directory);
    return true;
  }

  /**
   * @param scratch a directory for a temporary file
   */
  static void writeStub(
      ObjectStore store, UnitFormat format, RemoteObject unit, Path target, Path scratch)
      throws IOException {
    Path summary = Files.createTempFile(scratch, "summary", DurableFiles.TEMPORARY_SUFFIX);
    try {
      try (OutputStream out = Files.newOutputStream(summary)) {
        UnitObject.readSummary(store, unit, out);
      }
      try (InputStream in = Files.newInputStream(summary)) {
        format.writeStub(target, unit, in);
      }
    } finally {
      Files.delete(summary);
    }
  }

  private static void runAll(List<Callable<Boolean>> tasks)
      throws IOException, InterruptedException {
    try (ExecutorService threads = Executors.newFixedThreadPool(STUB_WRITER_THREADS)) {
      try {
        for (Future<Boolean> task : tasks.stream().map(threads::submit).toList()) {
          task.get();
        }
      } catch (ExecutionException e) {
        Throwable cause = requireNonNull(e.getCause());
        Throwables.throwIfInstanceOf(cause, IOException.class);
        Throwables.throwIfUnchecked(cause);
        throw new IOException(cause);
      } finally {
        threads.shutdownNow();
      }
    }
  }
}
