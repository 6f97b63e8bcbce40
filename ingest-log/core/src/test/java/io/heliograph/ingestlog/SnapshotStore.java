package io.heliograph.ingestlog;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.base.file.DurableFiles;
import io.heliograph.base.file.StorageUnavailableException;
import io.heliograph.base.log.LogPosition;
import io.heliograph.base.warning.Warning;
import io.heliograph.ingestlog.LogConsumerContractTest.OpenStore;
import io.heliograph.ingestlog.retry.JoinedRequests;
import io.heliograph.ingestlog.retry.RetryFilter;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;

/**
 * A minimal store that meets the contract. It counts deliveries per frame in memory, and writes the
 * counts to one file at each checkpoint. A frame's payload is its number.
 */
public final class SnapshotStore implements LogConsumer, OpenStore {

  /** The number of frames between automatic checkpoints. */
  private static final int CHECKPOINT_FRAMES = 7;

  private final Path directory;
  private final Path file;
  private final Map<Long, Integer> counts = new TreeMap<>();
  private final RetryFilter retries;
  private ConsumerLogState log = new ConsumerLogState();
  private long passed;
  private long checkpointed;

  public SnapshotStore(Path directory) {
    this.directory = directory;
    this.retries = new RetryFilter(directory);
    this.file = directory.resolve("snapshot");
    rollBack();
  }

  @Override
  public String name() {
    return "snapshot";
  }

  @Override
  public Set<FrameKind> kinds() {
    return EnumSet.allOf(FrameKind.class);
  }

  @Override
  public long checkpointedOffset(int partition) {
    return checkpointed;
  }

  @Override
  public long passedOffset(int partition) {
    return passed;
  }

  @Override
  public void follow(UUID incarnation, int partition, long startOffset) {
    if (log.incarnation().isEmpty()) {
      passed = startOffset;
      checkpointed = startOffset;
    }
    log.follow(incarnation);
  }

  @Override
  public void missing(LogEntry.Gap gap) {
    log.missing(gap);
  }

  @Override
  public void apply(IngestFrame frame, LogPosition position) {
    log.given(position.partition(), frame.receivedUnixNanos());
    passed = position.offset() + 1;
    IngestFrame fresh = retries.filter(frame, position);
    if (fresh != null && fresh.kind().isExport()) {
      for (IngestFrame request : JoinedRequests.separate(fresh)) {
        long id = new ByteInput(request.payload(), request.payloadOffset()).u64();
        counts.merge(id, 1, Integer::sum);
      }
    }
  }

  @Override
  public void tick(int partition, long appliedOffset) {
    if (appliedOffset - checkpointed >= CHECKPOINT_FRAMES) {
      checkpoint(partition, appliedOffset);
    }
  }

  @Override
  public void checkpoint(int partition, long appliedOffset) {
    passed = appliedOffset;
    ByteOutput out = new ByteOutput(1024);
    out.u64(passed);
    log.encode(out);
    out.byteString(retries.encode());
    out.varint(counts.size());
    counts.forEach((id, count) -> {
      out.varint(id);
      out.varint(count);
    });
    try {
      DurableFiles.createDirectories(directory);
      DurableFiles.writeAtomically(file, ByteBuffer.wrap(out.toByteArray()));
    } catch (IOException e) {
      throw new StorageUnavailableException("cannot write snapshot: " + file, e);
    }
    checkpointed = passed;
  }

  @Override
  public void rollBack() {
    counts.clear();
    retries.restore(new byte[0]);
    log = new ConsumerLogState();
    passed = 0;
    if (Files.exists(file)) {
      read();
    }
    checkpointed = passed;
  }

  private void read() {
    try {
      ByteInput in = new ByteInput(Files.readAllBytes(file));
      passed = in.u64();
      log = ConsumerLogState.decode(in);
      retries.restore(in.byteString());
      for (int left = in.count(); left > 0; left--) {
        counts.put(in.varint(), in.size());
      }
    } catch (IOException e) {
      throw new StorageUnavailableException("cannot read snapshot: " + file, e);
    }
  }

  @Override
  public LogConsumer consumer() {
    return this;
  }

  @Override
  public Object content() {
    return Map.copyOf(counts);
  }

  @Override
  public List<String> missing(long startUnixNanos, long endUnixNanos) {
    return Warning.texts(log.missing(startUnixNanos, endUnixNanos));
  }

  @Override
  public void close() {
    checkpoint(0, passed);
  }
}
