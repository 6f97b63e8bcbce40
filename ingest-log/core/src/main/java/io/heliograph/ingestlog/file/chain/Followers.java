package io.heliograph.ingestlog.file.chain;

import io.heliograph.ingestlog.FrameKind;
import io.heliograph.ingestlog.Watermark;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * The open readers and the frame kinds that each reads. A reader is not woken for export requests
 * of other signals, because waking a thread costs as much as ingesting several items. Thread-safe.
 */
public final class Followers {

  /**
   * One reader.
   *
   * @param end the log's end offset when the last frames for this reader arrived; the reader waits
   *     on it after reading all available frames
   */
  public record Follower(Set<FrameKind> kinds, Watermark end) {}

  private final List<Follower> all = new CopyOnWriteArrayList<>();

  /** Registers a reader for notifications about frames that become durable from now on. */
  public Follower add(Set<FrameKind> kinds) {
    Follower follower = new Follower(kinds, new Watermark(0));
    all.add(follower);
    return follower;
  }

  public void remove(Follower follower) {
    all.remove(follower);
  }

  /** The number of readers of a frame kind. */
  public int count(FrameKind kind) {
    int count = 0;
    for (Follower follower : all) {
      count += follower.kinds().contains(kind) ? 1 : 0;
    }
    return count;
  }

  /**
   * Notifies readers of new durable frames of these kinds below the offset. Called on the writer's
   * thread.
   */
  void notifyDurable(long endOffset, Set<FrameKind> kinds) {
    // Frames other than export requests are rare, and most readers need them.
    boolean wakesAll = false;
    for (FrameKind kind : kinds) {
      wakesAll |= !kind.isExport();
    }
    for (Follower follower : all) {
      if (wakesAll || !Collections.disjoint(follower.kinds(), kinds)) {
        follower.end().advance(endOffset);
      }
    }
  }
}
