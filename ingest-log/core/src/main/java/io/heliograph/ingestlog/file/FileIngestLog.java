package io.heliograph.ingestlog.file;

import static java.util.Objects.requireNonNull;

import com.google.common.util.concurrent.Uninterruptibles;
import io.heliograph.base.file.DurableFiles;
import io.heliograph.base.file.StorageUnavailableException;
import io.heliograph.base.inventory.Entry;
import io.heliograph.base.inventory.Inventory;
import io.heliograph.ingestlog.AppendListener;
import io.heliograph.ingestlog.AppendResult;
import io.heliograph.ingestlog.AppendResult.Reason;
import io.heliograph.ingestlog.FrameKind;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.IngestLog;
import io.heliograph.ingestlog.LogReader;
import io.heliograph.ingestlog.LogStatistics;
import io.heliograph.ingestlog.file.chain.Segment;
import io.heliograph.ingestlog.file.chain.SegmentChain;
import io.heliograph.ingestlog.file.chain.SegmentProbe;
import io.heliograph.ingestlog.file.chain.SpareFiles;
import io.heliograph.ingestlog.file.excerpt.Excerpts;
import io.heliograph.ingestlog.file.segment.Quarantine;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

/**
 * An {@link IngestLog} with one partition, in local files. The caller must ensure that only one
 * instance is open per directory. Thread-safe.
 */
public final class FileIngestLog implements IngestLog {

  /** The only partition. */
  static final int PARTITION = 0;

  /** Size of the individual write calls for a group. */
  private static final int STAGING_BYTES = 128 << 10;

  private final FileIngestLogConfig config;
  private final SegmentChain chain;
  private final Inventory inventory;
  private final Quarantine quarantine;
  private final AppendQueue queue = new AppendQueue();
  private final PayloadEncoder encoder;
  private final LogWriter writer;
  private final ShippingRetention shippingRetention;
  private final Thread thread;
  private final UUID incarnation;
  private final long tornBytes;

  /** Whether frames are also uploaded in their stored form, which makes compression worthwhile. */
  private volatile boolean isShipped;

  private FileIngestLog(
      LogSetup setup,
      Recovery.Recovered recovered,
      Quarantine quarantine,
      ByteBuffer staging,
      FileStore store,
      Inventory inventory) {
    this.inventory = inventory;
    this.config = setup.config();
    this.quarantine = quarantine;
    this.chain =
        new SegmentChain(
            setup.directory(), recovered.segments(), new SpareFiles(setup.nanoTime()), inventory);
    this.encoder = new PayloadEncoder(config.compression());
    this.writer = new LogWriter(setup, chain, queue, recovered.writer(), staging, store);
    this.shippingRetention = new ShippingRetention(config, chain, writer::usableBytes);
    this.incarnation = chain.last().header().incarnation();
    this.tornBytes = recovered.tornBytes();
    this.thread = Thread.ofPlatform().name("ingest-log").unstarted(writer);
  }

  /**
   * Opens the log in {@code directory}, creating it if necessary, and runs crash recovery.
   *
   * @param nextOffsetMin the lowest offset for new frames. This is the highest offset that any
   *     consumer has checkpointed, so that no consumer skips new frames even if the disk has lost
   *     frames that it reported as durable
   * @param random source of the segment markers; must be unpredictable to clients
   * @param nanoTime monotonic clock
   * @throws io.heliograph.base.file.CorruptFileException if the newest segment cannot be identified
   * @throws StorageUnavailableException if the directory cannot be read or written
   */
  public static FileIngestLog open(
      FileIngestLogConfig config,
      Path directory,
      long nextOffsetMin,
      RandomGenerator random,
      LongSupplier nanoTime) {
    return open(config, directory, nextOffsetMin, random, nanoTime, Inventory.NONE);
  }

  /**
   * Opens a log that records its segments in an inventory. The caller has checked that no needed
   * frame is {@linkplain SegmentProbe#lostFrom lost}.
   */
  public static FileIngestLog open(
      FileIngestLogConfig config,
      Path directory,
      long nextOffsetMin,
      RandomGenerator random,
      LongSupplier nanoTime,
      Inventory inventory) {
    // Recovery replaces segments.
    inventory.forget(inventory.entries().stream().map(Entry::path).toList());
    LogSetup setup = new LogSetup(directory, config, random, nanoTime);
    Quarantine quarantine = new Quarantine(directory, config.segmentBytes());
    ByteBuffer staging = ByteBuffer.allocateDirect(Math.min(STAGING_BYTES, config.groupBytesMax()));
    try {
      DurableFiles.createDirectories(directory);
      FileStore store = Files.getFileStore(directory);
      Recovery.Recovered recovered = new Recovery(setup, staging, quarantine, nextOffsetMin).run();
      FileIngestLog log =
          new FileIngestLog(setup, recovered, quarantine, staging, store, inventory);
      log.chain.record();
      inventory.save();
      log.thread.start();
      return log;
    } catch (IOException e) {
      throw new StorageUnavailableException("cannot open ingest log: " + directory, e);
    }
  }

  @Override
  public UUID incarnation() {
    return incarnation;
  }

  @Override
  public int partitions() {
    return 1;
  }

  @Override
  public int payloadBytesMax() {
    return config.payloadBytesMax();
  }

  @Override
  public void append(IngestFrame frame, AppendListener listener) {
    requireNonNull(frame, "frame");
    requireNonNull(listener, "listener");
    frame.requirePayloadAtMost(config.payloadBytesMax());
    if (writer.isFailing()) {
      reject(listener, Reason.FAILING);
    } else if (!queue.offer(encoder.encode(frame, writer.hasHeadroom() && !isShipped, listener))) {
      reject(listener, Reason.CLOSED);
    }
  }

  private void reject(AppendListener listener, Reason reason) {
    listener.completed(new AppendResult.Rejected(reason, config.retryAfter()));
  }

  @Override
  public LogReader openReader(int partition, long fromOffset, Set<FrameKind> kinds) {
    requirePartition(partition);
    if (fromOffset < 0 || fromOffset > endOffset(partition)) {
      throw new IllegalArgumentException(
          "ingest log offset is out of range: "
              + fromOffset
              + " (expected: 0 to "
              + endOffset(partition)
              + ")");
    }
    return new FileLogReader(chain, quarantine, fromOffset, kinds);
  }

  @Override
  public long startOffset(int partition) {
    requirePartition(partition);
    return chain.startOffset();
  }

  @Override
  public long endOffset(int partition) {
    requirePartition(partition);
    return chain.endOffset();
  }

  @Override
  public void truncateBefore(int partition, long offset) {
    requirePartition(partition);
    // A lost segment cannot be shipped either.
    long lostEnd = chain.lastLost().map(Segment::endOffset).orElse(0L);
    chain.truncateBefore(
        Math.max(shippingRetention.dropsBefore(offset), Math.min(offset, lostEnd)));
  }

  /**
   * Checks the segments' files, and records their lengths. If the one being written is lost, the
   * next append starts a new one. Call this from one thread, about once per second.
   *
   * @return whether a segment is lost. Its frames are safe again once all consumers have
   *     checkpointed them
   */
  public boolean watch() {
    inventory.watch(Integer.MAX_VALUE);
    Optional<Segment> lost = chain.lastLost();
    lost.ifPresent(writer::abandon);
    chain.record();
    return lost.isPresent();
  }

  /**
   * Retains the frames from an offset on, even if all consumers have checkpointed them. They are
   * deleted anyway when they exceed half of the log's maximum size, or when the log or the disk is
   * nearly full. Must be called before the first {@link #truncateBefore}.
   *
   * @param offset called from any thread; must not block
   */
  public void keepFrom(LongSupplier offset) {
    shippingRetention.keepFrom(requireNonNull(offset, "offset"));
    isShipped = true;
  }

  /**
   * The frames below this offset may have deleted data. Their segments are closed, and leave the
   * disk once all consumers have checkpointed them.
   */
  public long erasedOffset() {
    return chain.erasedOffset();
  }

  /** Gives access to the durable frames in their stored form. */
  public Excerpts excerpts() {
    return new Excerpts(chain);
  }

  private static void requirePartition(int partition) {
    if (partition != PARTITION) {
      throw new IllegalArgumentException(
          "unknown log partition: " + partition + " (expected: " + PARTITION + ")");
    }
  }

  @Override
  public LogStatistics statistics() {
    return new LogStatistics(
        chain.bytes(),
        config.budgetBytes(),
        writer.forceLatency().quantileNanos(0.99),
        quarantine.frames(),
        tornBytes,
        writer.usableBytes(),
        config.freeBytesReserve(),
        writer.isFailing());
  }

  @Override
  public void close() {
    queue.close();
    Uninterruptibles.joinUninterruptibly(thread);
    chain.spares().deleteAll();
    chain.record();
    inventory.save();
    encoder.close();
  }
}
