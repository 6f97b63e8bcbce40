package io.heliograph.server.storage;

import java.util.Set;
import java.util.SplittableRandom;

/**
 * Chooses when to kill a process: during startup, during a later stage, or after a timeout if that
 * stage is not reached. Confined to one thread.
 */
final class KillAim {

  /** Looks that find the process in a stage until it is killed, at most: a start takes longer. */
  private static final int LOOKS_MAX = 4;

  private static final int LOOKS_AT_START_MAX = 150;

  /** Looks at a process that has started, after which any moment will do. */
  private static final int TIMEOUT = 250;

  private final KillStage stage;
  private int looksLeft;
  private int timeout = TIMEOUT;

  KillAim(KillStage stage, SplittableRandom random) {
    this.stage = stage;
    this.looksLeft = 1 + random.nextInt(stage == KillStage.START ? LOOKS_AT_START_MAX : LOOKS_MAX);
  }

  /**
   * Takes one more look.
   *
   * @param stages the stages that the process is currently in
   * @return whether it is time
   */
  boolean isReached(Set<KillStage> stages) {
    boolean isStarting = stages.contains(KillStage.START);
    if (isStarting ? stage == KillStage.START : stages.contains(stage)) {
      looksLeft--;
    }
    if (!isStarting) {
      timeout--;
    }
    return looksLeft <= 0 || timeout <= 0;
  }
}
