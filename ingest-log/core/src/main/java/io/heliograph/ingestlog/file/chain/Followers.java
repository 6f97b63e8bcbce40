package io.heliograph.ingestlog.file.chain;

import io.heliograph.ingestlog.FrameKind;
import io.heliograph.ingestlog.Watermark;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * The readers that are open, and what each wants. None is woken by exports that it does not read:
 * to wake a thread costs as much as several items. Thread-safe.
 */
public final class Followers {

  /**
   * One reader.
   *
   * @param end of the log when its last frames came: what it waits for when it has read all there
   *     is
   */
  public record Follower(Set<FrameKind> kinds, Watermark end) {}

  private final List<Follower> all = new CopyOnWriteArrayList<>();

  /** Tells of the frames that become durable from now on; earlier ones are there to be read. */
  public Follower add(Set<FrameKind> kinds) {
    Follower follower = new Follower(kinds, new Watermark(0));
    all.add(follower);
    return follower;
  }

  public void remove(Follower follower) {
    all.remove(follower);
  }

  /** How many read frames of a kind. */
  public int count(FrameKind kind) {
    int count = 0;
    for (Follower follower : all) {
      count += follower.kinds().contains(kind) ? 1 : 0;
    }
    return count;
  }

  /** Frames of these kinds are durable, the last one below the offset. The writer's thread. */
  void tell(long endOffset, Set<FrameKind> kinds) {
    // Frames that are no exports are few, and most readers want them.
    boolean isForAll = false;
    for (FrameKind kind : kinds) {
      isForAll |= !kind.isExport();
    }
    for (Follower follower : all) {
      if (isForAll || !Collections.disjoint(follower.kinds(), kinds)) {
        follower.end().advance(endOffset);
      }
    }
  }
}
