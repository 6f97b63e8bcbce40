package io.heliograph.cluster.snapshot;

import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.WRITE;

import io.heliograph.base.file.DurableFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Downloads the files of one snapshot. Confined to the fetching thread. */
final class Download {

  private static final Logger LOG = LoggerFactory.getLogger(Download.class);
  private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(10);

  /** A much larger fsync could stall the download until the snapshot expires. */
  private static final long UNSYNCED_BYTES_MAX = 256L << 20;

  private final Peer peer;
  private final SnapshotList list;
  private final int chunkBytes;
  private final LongSupplier nanoTime;
  private final long startNanos;
  private long loggedNanos;
  private long doneBytes;

  Download(Peer peer, SnapshotList list, int chunkBytes, LongSupplier nanoTime) {
    this.peer = peer;
    this.list = list;
    this.chunkBytes = chunkBytes;
    this.nanoTime = nanoTime;
    this.startNanos = nanoTime.getAsLong();
    this.loggedNanos = startNanos;
  }

  /** Writes the wanted files into an empty directory and fsyncs them. */
  void into(Path directory, Predicate<String> isWanted) throws IOException, InterruptedException {
    for (String name : list.only(isWanted).directories()) {
      Files.createDirectory(directory.resolve(name));
    }
    for (int file = 0; file < list.files().size(); file++) {
      String name = list.files().get(file).name();
      if (isWanted.test(name)) {
        try (FileChannel channel = FileChannel.open(directory.resolve(name), CREATE_NEW, WRITE)) {
          copy(file, channel);
          channel.force(true);
        }
      }
    }
  }

  private void copy(int file, FileChannel channel) throws IOException, InterruptedException {
    long lengthBytes = list.files().get(file).lengthBytes();
    long syncedOffset = 0;
    for (long offset = 0; offset < lengthBytes; offset += chunkBytes) {
      int length = (int) Math.min(chunkBytes, lengthBytes - offset);
      DurableFiles.writeFully(channel, ByteBuffer.wrap(peer.read(list, file, offset, length)));
      if (offset - syncedOffset >= UNSYNCED_BYTES_MAX) {
        channel.force(false);
        syncedOffset = offset;
      }
      doneBytes += length;
      logProgress(file);
    }
  }

  private void logProgress(int file) {
    long now = nanoTime.getAsLong();
    if (now - loggedNanos >= PROGRESS_INTERVAL.toNanos()) {
      loggedNanos = now;
      long totalBytes = list.lengthBytes();
      double bytesPerSecond = doneBytes * 1e9 / (now - startNanos);
      LOG.info(
          "fetching snapshot: file {} of {}, {} of {} MiB, {} MiB/s, about {} s left",
          file + 1,
          list.files().size(),
          doneBytes >> 20,
          totalBytes >> 20,
          Math.round(bytesPerSecond / (1 << 20)),
          Math.round((totalBytes - doneBytes) / bytesPerSecond));
    }
  }
}
