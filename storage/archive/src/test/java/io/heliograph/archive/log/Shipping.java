package io.heliograph.archive.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.ingestlog.AppendResult;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.LogContents;
import io.heliograph.ingestlog.TestFrames;
import io.heliograph.ingestlog.file.FileIngestLog;
import io.heliograph.ingestlog.file.FileIngestLogConfig;
import io.heliograph.ingestlog.file.PayloadCompression;
import io.heliograph.objectstore.Content;
import io.heliograph.objectstore.DirectoryObjectStore;
import io.heliograph.objectstore.FaultyObjectStore;
import io.heliograph.objectstore.ObjectStore;
import io.heliograph.testkit.VirtualClock;
import io.heliograph.testkit.fs.FaultFileSystem;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.SplittableRandom;
import java.util.TreeMap;

/** A log on a disk in memory, its shipper, and a store whose faults the test decides. */
public final class Shipping implements AutoCloseable {

  static final String PREFIX = "0001/log/";

  /** A few frames each. */
  static final long OBJECT_BYTES = 3_000;

  static final long SEGMENT_BYTES = 32 << 10;

  /** Room for a few objects; hardly a pause. */
  static final ShippedLog.Limits LIMITS = new ShippedLog.Limits(20_000, Duration.ofNanos(1));

  final VirtualClock clock = new VirtualClock(Instant.EPOCH);
  final FaultFileSystem disk = FaultFileSystem.create();
  final Path scratch;

  /** The store that {@link #store} wraps. */
  final ObjectStore bucket;

  final FaultyObjectStore store;

  /** Numbers of the {@link TestFrames} by offset. */
  final NavigableMap<Long, Long> acknowledged = new TreeMap<>();

  FileIngestLog log;
  LocalLogShipper shipper;

  private final FileIngestLogConfig config;
  private final SplittableRandom random = new SplittableRandom(1);
  private long nextId = TestFrames.SINGLE_SERVER_KINDS;

  Shipping(Path directory) throws IOException {
    this(directory, 1 << 30);
  }

  Shipping(Path directory, long budgetBytes) throws IOException {
    this.scratch = directory.resolve("scratch");
    this.bucket = DirectoryObjectStore.open(directory.resolve("bucket"));
    this.store = FaultyObjectStore.of(bucket);
    this.config = config(budgetBytes);
    this.log = openLog("/log", 0);
    this.shipper = newShipper();
  }

  /** Small segments, and short waits. */
  public static FileIngestLogConfig config(long budgetBytes) {
    return new FileIngestLogConfig(
        SEGMENT_BYTES,
        budgetBytes,
        0,
        16 << 10,
        PayloadCompression.ZSTD,
        Duration.ofSeconds(1),
        Duration.ofMillis(1));
  }

  FileIngestLog openLog(String directory, long nextOffsetMin) {
    return FileIngestLog.open(config, disk.path(directory), nextOffsetMin, random, clock::nanoTime);
  }

  private LocalLogShipper newShipper() {
    return new LocalLogShipper(store, PREFIX, log, clock::nanoTime, OBJECT_BYTES);
  }

  void restart() {
    restart("/log", 0);
  }

  void restart(String directory, long nextOffsetMin) {
    log.close();
    log = openLog(directory, nextOffsetMin);
    shipper = newShipper();
  }

  /** Appends frames of all kinds, each received later than the one before. */
  void append(int count) {
    for (int i = 0; i < count; i++) {
      appendNumber(nextId++);
    }
  }

  void appendNumber(long id) {
    acknowledged.put(append(TestFrames.frame(id)), id);
  }

  /** Returns the offset. */
  long append(IngestFrame frame) {
    AppendResult result = log.append(frame).join();
    assertThat(result).isInstanceOf(AppendResult.Appended.class);
    return ((AppendResult.Appended) result).position().offset();
  }

  /** When the frame at an offset was received. */
  long received(long offset) {
    return TestFrames.frame(acknowledged.getOrDefault(offset, 0L)).receivedUnixNanos();
  }

  /** As if all consumers had checkpointed all frames. */
  void truncate() {
    log.truncateBefore(0, log.endOffset(0));
  }

  ShippedLog open(long fromOffset, long untilUnixNanos) throws IOException {
    return ShippedLog.open(
        store, PREFIX, log.incarnation(), fromOffset, untilUnixNanos, scratch, LIMITS);
  }

  LogContents shipped() throws IOException {
    return shipped(0);
  }

  LogContents shipped(long fromOffset) throws IOException {
    try (ShippedLog shipped = open(fromOffset, Long.MAX_VALUE)) {
      return LogContents.read(shipped, fromOffset);
    }
  }

  ShippedObjects objects() throws IOException {
    return ShippedObjects.list(bucket, PREFIX);
  }

  byte[] bytesOf(ShippedObject object) throws IOException {
    return bucket.get(object.key()).orElseThrow();
  }

  void replace(ShippedObject object, byte[] bytes) throws IOException {
    bucket.delete(object.key());
    bucket.put(object.key(), Content.of(bytes));
  }

  /** The findings of {@code verify}. */
  record Verdict(long frames, List<String> corruption) {}

  Verdict verify() throws IOException {
    List<String> corruption = new ArrayList<>();
    return new Verdict(ShippedObjects.verify(bucket, PREFIX, scratch, corruption::add), corruption);
  }

  @Override
  public void close() {
    log.close();
    bucket.close();
  }
}
