package io.heliograph.ingestlog.file;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class FreeSpaceTest {

  private static final long RESERVE = 1_000;

  private final AtomicLong usable = new AtomicLong();
  private final AtomicLong nanos = new AtomicLong(-5_000_000_000L);
  private final FreeSpace space = new FreeSpace(usable::get, RESERVE, nanos::get);

  @Test
  void plentyOfSpace_isCachedBriefly() {
    usable.set(RESERVE + FreeSpace.SAFE_MARGIN_BYTES);
    assertThat(space.availableBytes()).isEqualTo(FreeSpace.SAFE_MARGIN_BYTES);

    usable.set(0);
    nanos.addAndGet(FreeSpace.CACHE_NANOS - 1);
    assertThat(space.availableBytes()).isEqualTo(FreeSpace.SAFE_MARGIN_BYTES);
    nanos.incrementAndGet();
    assertThat(space.availableBytes()).isEqualTo(-RESERVE);
  }

  @Test
  void lowSpace_isQueriedEveryTime() {
    usable.set(RESERVE + FreeSpace.SAFE_MARGIN_BYTES - 1);
    assertThat(space.availableBytes()).isEqualTo(FreeSpace.SAFE_MARGIN_BYTES - 1);

    usable.set(RESERVE + 5);
    assertThat(space.availableBytes()).isEqualTo(5);
  }
}
