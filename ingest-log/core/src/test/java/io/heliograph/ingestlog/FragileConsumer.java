package io.heliograph.ingestlog;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.base.log.LogPosition;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Accepts all frame kinds, checkpoints only on request, and fails on selected frames. Confined to
 * one thread.
 */
public final class FragileConsumer implements LogConsumer {

  final Set<Long> breaking = new HashSet<>();
  final List<Long> taken = new ArrayList<>();
  final List<LogEntry.Gap> gaps = new ArrayList<>();
  long checkpointed;
  boolean needsRollBack;
  boolean canRollBack = true;

  private final String name;

  /**
   * @param checkpointed the offset of the first frame after its checkpoint
   */
  public FragileConsumer(String name, long checkpointed) {
    this.name = name;
    this.checkpointed = checkpointed;
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public Set<FrameKind> kinds() {
    return Set.of(FrameKind.values());
  }

  @Override
  public long checkpointedOffset(int partition) {
    return checkpointed;
  }

  @Override
  public long passedOffset(int partition) {
    return checkpointed;
  }

  @Override
  public void apply(IngestFrame frame, LogPosition position) {
    if (needsRollBack) {
      throw new RollBackException("broken (expected: whole)", new IllegalStateException());
    }
    if (breaking.contains(position.offset())) {
      needsRollBack = true;
      throw new IllegalStateException("bug at " + position);
    }
    taken.add(position.offset());
  }

  @Override
  public void missing(LogEntry.Gap gap) {
    gaps.add(gap);
  }

  @Override
  public void checkpoint(int partition, long appliedOffset) {
    assertThat(needsRollBack).isFalse();
    checkpointed = appliedOffset;
  }

  @Override
  public void rollBack() {
    if (!canRollBack) {
      throw new UnsupportedOperationException();
    }
    needsRollBack = false;
    taken.removeIf(offset -> offset >= checkpointed);
  }
}
