package io.heliograph.ingestlog.file;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class FreeSpaceTest {

  private static final long RESERVE = 1_000;

  private final AtomicLong usable = new AtomicLong();
  private final AtomicLong nanos = new AtomicLong();
  private final FreeSpace space = new FreeSpace(usable::get, RESERVE, nanos::get);

  @Test
  void plenty_isBelievedForAMoment() {
    usable.set(RESERVE + FreeSpace.PLENTY_BYTES);
    assertThat(space.roomBytes()).isEqualTo(FreeSpace.PLENTY_BYTES);

    usable.set(0);
    nanos.set(FreeSpace.BELIEVED_NANOS - 1);
    assertThat(space.roomBytes()).isEqualTo(FreeSpace.PLENTY_BYTES);
    nanos.incrementAndGet();
    assertThat(space.roomBytes()).isEqualTo(-RESERVE);
  }

  @Test
  void lessThanPlenty_isAskedForEachTime() {
    usable.set(RESERVE + FreeSpace.PLENTY_BYTES - 1);
    assertThat(space.roomBytes()).isEqualTo(FreeSpace.PLENTY_BYTES - 1);

    usable.set(RESERVE + 5);
    assertThat(space.roomBytes()).isEqualTo(5);
  }
}
