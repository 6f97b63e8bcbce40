package io.heliograph.receiver;

import io.heliograph.base.log.LogPosition;
import io.heliograph.ingestlog.AppendListener;
import io.heliograph.ingestlog.AppendResult;
import io.heliograph.ingestlog.FrameKind;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.IngestLog;
import io.heliograph.ingestlog.LogReader;
import io.heliograph.ingestlog.LogStatistics;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * An in-memory ingest log that acknowledges at once, rejects, or holds its responses until they are
 * released. Thread-safe.
 */
final class RecordingLog implements IngestLog {

  private final List<IngestFrame> frames = new ArrayList<>();
  private final List<Runnable> heldBack = new ArrayList<>();
  private Optional<AppendResult.Rejected> rejection = Optional.empty();
  private int framesBeforeRejection;
  private boolean isHoldingBack;
  private boolean isThrowing;
  private int payloadBytesMax = IngestFrame.PAYLOAD_BYTES_MAX;

  synchronized void reject(AppendResult.Rejected with) {
    rejectAfter(0, with);
  }

  /** Rejects frames once it has this many. */
  synchronized void rejectAfter(int frames, AppendResult.Rejected with) {
    rejection = Optional.of(with);
    framesBeforeRejection = frames;
  }

  synchronized void limitPayloads(int bytesMax) {
    payloadBytesMax = bytesMax;
  }

  /** Makes appends throw, as after a bug, until {@link #accept}. */
  synchronized void throwOnAppend() {
    isThrowing = true;
  }

  synchronized void accept() {
    isThrowing = false;
    rejection = Optional.empty();
  }

  synchronized void holdBack() {
    isHoldingBack = true;
  }

  void release() {
    List<Runnable> answers;
    synchronized (this) {
      isHoldingBack = false;
      answers = List.copyOf(heldBack);
      heldBack.clear();
    }
    answers.forEach(Runnable::run);
  }

  synchronized List<IngestFrame> frames() {
    return List.copyOf(frames);
  }

  /** Waits until a response is held. */
  synchronized void awaitHeldBack() throws InterruptedException {
    while (heldBack.isEmpty()) {
      wait();
    }
  }

  /** The payload of the only frame. */
  synchronized byte[] onlyPayload() {
    if (frames.size() != 1) {
      throw new AssertionError("frames: " + frames.size() + " (expected: 1)");
    }
    IngestFrame frame = frames.getFirst();
    return Arrays.copyOfRange(
        frame.payload(), frame.payloadOffset(), frame.payloadOffset() + frame.payloadLength());
  }

  @Override
  public void append(IngestFrame frame, AppendListener listener) {
    AppendResult result;
    synchronized (this) {
      if (isThrowing) {
        throw new IllegalStateException("injected failure of an append");
      }
      if (rejection.isPresent() && frames.size() >= framesBeforeRejection) {
        result = rejection.get();
      } else {
        result = new AppendResult.Appended(new LogPosition(0, frames.size()));
        frames.add(frame);
      }
      if (isHoldingBack) {
        heldBack.add(() -> listener.completed(result));
        notifyAll();
        return;
      }
    }
    listener.completed(result);
  }

  /** A rejection is known in advance only once it applies. */
  @Override
  public synchronized Optional<AppendResult.Rejected> rejection() {
    return rejection.filter(_ -> frames.size() >= framesBeforeRejection);
  }

  @Override
  public synchronized int payloadBytesMax() {
    return payloadBytesMax;
  }

  @Override
  public UUID incarnation() {
    return new UUID(0, 1);
  }

  @Override
  public int partitions() {
    return 1;
  }

  @Override
  public LogReader openReader(int partition, long fromOffset, Set<FrameKind> signals) {
    throw new UnsupportedOperationException("the receiver never reads");
  }

  @Override
  public long startOffset(int partition) {
    return 0;
  }

  @Override
  public synchronized long endOffset(int partition) {
    return frames.size();
  }

  @Override
  public void truncateBefore(int partition, long offset) {}

  @Override
  public LogStatistics statistics() {
    return new LogStatistics(0, 1, 0, 0, 0, 1, 0, false);
  }

  @Override
  public void close() {}
}
