package io.heliograph.cluster.snapshot;

import io.heliograph.base.file.FileLinks;
import io.heliograph.base.file.HumanUnits;
import io.heliograph.base.file.StorageException;
import io.heliograph.base.file.StorageUnavailableException;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The snapshots that other servers are fetching from this one. Each is a directory of hard links,
 * which keeps files on the disk that the stores have since deleted. Their number is therefore
 * limited, and idle ones are deleted. Thread-safe; the methods block.
 */
public final class Snapshots implements AutoCloseable {

  /** The subdirectory of the data directory that holds the snapshots. */
  public static final String DIRECTORY = "snapshots";

  /** Allows for two other servers, each with one snapshot abandoned in a crash. */
  public static final int COUNT_MAX = 4;

  /** A snapshot is deleted after this long without a request. */
  public static final Duration SILENCE_MAX = Duration.ofMinutes(5);

  private static final Duration EXPIRY_INTERVAL = Duration.ofSeconds(15);
  private static final Logger LOG = LoggerFactory.getLogger(Snapshots.class);

  /** The data that a snapshot is taken of. */
  public interface Source {

    /**
     * Links all files.
     *
     * @return for each store, the log offset below which it needs no frames
     * @throws IOException or a {@link StorageException} if no snapshot can be taken
     */
    Map<String, Long> link(FileLinks links) throws IOException, InterruptedException;
  }

  private record OpenSnapshot(SnapshotList list, AtomicLong lastUsedNanos) {}

  private final Path root;
  private final Source source;
  private final LongSupplier nanoTime;
  private final Map<UUID, OpenSnapshot> openSnapshots = new ConcurrentHashMap<>();
  private final ScheduledExecutorService expiry =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().name("snapshot-expiry").daemon().factory());

  /** Held while a snapshot is taken. */
  private final ReentrantLock taking = new ReentrantLock();

  private Snapshots(Path root, Source source, LongSupplier nanoTime) {
    this.root = root;
    this.source = source;
    this.nanoTime = nanoTime;
  }

  /**
   * Deletes the snapshots of an earlier process and starts the expiry task.
   *
   * @param root the data directory, which the caller has locked
   * @throws StorageUnavailableException if a disk operation fails
   */
  // The task never throws, and ends with the executor.
  @SuppressWarnings("FutureReturnValueIgnored")
  public static Snapshots open(Path root, Source source, LongSupplier nanoTime) {
    deleteLeftovers(root);
    Snapshots snapshots = new Snapshots(root, source, nanoTime);
    long interval = EXPIRY_INTERVAL.toNanos();
    snapshots.expiry.scheduleWithFixedDelay(
        snapshots::expire, interval, interval, TimeUnit.NANOSECONDS);
    return snapshots;
  }

  /**
   * Deletes all snapshots in a data directory in which none are open.
   *
   * @throws StorageUnavailableException if a disk operation fails
   */
  public static void deleteLeftovers(Path root) {
    try {
      FileLinks.deleteTree(root.resolve(DIRECTORY));
    } catch (IOException e) {
      throw new StorageUnavailableException(
          "cannot delete leftover snapshots: " + root.resolve(DIRECTORY), e);
    }
  }

  /**
   * Takes a snapshot, waiting for any that is in progress.
   *
   * @throws IOException if none can be taken now; the message is meant for the requesting server
   */
  public SnapshotList take() throws IOException, InterruptedException {
    if (taking.getQueueLength() >= COUNT_MAX) {
      throw new IOException(
          "too many servers are waiting for a snapshot (limit: " + COUNT_MAX + ")");
    }
    taking.lockInterruptibly();
    try {
      if (expiry.isShutdown()) {
        throw new IOException("server is stopping");
      }
      expire();
      if (openSnapshots.size() >= COUNT_MAX) {
        throw new IOException("too many snapshots are being fetched (limit: " + COUNT_MAX + ")");
      }
      return take(UUID.randomUUID());
    } finally {
      taking.unlock();
    }
  }

  private SnapshotList take(UUID id) throws IOException, InterruptedException {
    try {
      Path directory = Files.createDirectories(directory(id));
      FileLinks links = new FileLinks(root, directory);
      Map<String, Long> offsets = source.link(links);
      links.deleteDiscarded();
      List<String> directories = new ArrayList<>();
      List<SnapshotList.Entry> files = new ArrayList<>();
      list(directory, "", links, directories, files);
      SnapshotList list = new SnapshotList(id, offsets, directories, files);
      openSnapshots.put(id, new OpenSnapshot(list, new AtomicLong(nanoTime.getAsLong())));
      LOG.info(
          "snapshot taken: id={} files={} bytes={} offsets={}",
          id,
          files.size(),
          list.lengthBytes(),
          offsets);
      return list;
    } catch (StorageException | IllegalArgumentException e) {
      throw new IOException(e.getMessage(), e);
    } finally {
      if (!openSnapshots.containsKey(id)) {
        delete(id);
      }
    }
  }

  private static void list(
      Path directory,
      String prefix,
      FileLinks links,
      List<String> directories,
      List<SnapshotList.Entry> files)
      throws IOException {
    for (Path child : FileLinks.children(directory)) {
      String name = prefix + child.getFileName();
      if (Files.isDirectory(child)) {
        directories.add(name);
        list(child, name + "/", links, directories, files);
      } else {
        files.add(new SnapshotList.Entry(name, links.lengthBytes(child)));
      }
    }
  }

  /**
   * Reads a chunk of a file.
   *
   * @param file the file's index in the snapshot's list
   * @return empty if the snapshot does not exist or has expired
   * @throws IllegalArgumentException if the file or range does not exist, or the range is too large
   */
  public Optional<byte[]> read(UUID id, int file, long offset, int length) throws IOException {
    OpenSnapshot snapshot = openSnapshots.get(id);
    if (snapshot == null) {
      return Optional.empty();
    }
    snapshot.lastUsedNanos().set(nanoTime.getAsLong());
    Path path = directory(id).resolve(entry(snapshot.list(), file, offset, length).name());
    ByteBuffer chunk = ByteBuffer.allocate(length);
    try (FileChannel channel = FileChannel.open(path)) {
      while (chunk.hasRemaining()) {
        if (channel.read(chunk, offset + chunk.position()) < 0) {
          throw new EOFException("file is shorter than its listed length: " + path);
        }
      }
    } catch (NoSuchFileException e) {
      return Optional.empty();
    }
    return Optional.of(chunk.array());
  }

  private static SnapshotList.Entry entry(SnapshotList list, int file, long offset, int length) {
    if (file < 0 || file >= list.files().size()) {
      throw new IllegalArgumentException(
          "snapshot file index is out of range: "
              + file
              + " (expected: 0 to "
              + (list.files().size() - 1)
              + ")");
    }
    SnapshotList.Entry entry = list.files().get(file);
    if (offset < 0
        || length < 0
        || length > SnapshotProtocol.CHUNK_BYTES_MAX
        || offset > entry.lengthBytes() - length) {
      throw new IllegalArgumentException(
          "invalid read of %d bytes at offset %d (expected: at most %d of the file's %d)"
              .formatted(length, offset, SnapshotProtocol.CHUNK_BYTES_MAX, entry.lengthBytes()));
    }
    return entry;
  }

  /** Deletes a snapshot, if it exists. */
  public void release(UUID id) {
    if (openSnapshots.remove(id) != null) {
      delete(id);
    }
  }

  /** Deletes idle snapshots. Called periodically. */
  void expire() {
    openSnapshots.forEach((id, snapshot) -> {
      if (nanoTime.getAsLong() - snapshot.lastUsedNanos().get() > SILENCE_MAX.toNanos()) {
        LOG.warn(
            "snapshot expired after {} without a request: id={}",
            HumanUnits.duration(SILENCE_MAX),
            id);
        release(id);
      }
    });
  }

  private void delete(UUID id) {
    try {
      FileLinks.deleteTree(directory(id));
    } catch (IOException e) {
      LOG.warn(
          "cannot delete snapshot {}; it will be deleted at the next startup", directory(id), e);
    }
  }

  private Path directory(UUID id) {
    return root.resolve(DIRECTORY).resolve(id.toString());
  }

  /**
   * Deletes all snapshots, waiting for any in progress. Call before the stores stop. Idempotent.
   */
  @Override
  public void close() {
    expiry.close();
    taking.lock();
    try {
      openSnapshots.keySet().forEach(this::release);
    } finally {
      taking.unlock();
    }
  }
}
