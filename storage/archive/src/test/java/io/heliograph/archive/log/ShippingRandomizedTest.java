package io.heliograph.archive.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.ingestlog.LogContents;
import io.heliograph.ingestlog.LogEntry;
import io.heliograph.objectstore.FaultyObjectStore.Fate;
import io.heliograph.objectstore.FaultyObjectStore.Plan;
import io.heliograph.testkit.Seeds;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ShippingRandomizedTest {

  private static final int RUNS = Integer.getInteger("heliograph.test.shippings", 3);
  private static final int STEPS = 60;
  private static final List<Fate> FAULTS = List.of(Fate.FAIL, Fate.LOSE_RESPONSE, Fate.LATE);

  @TempDir Path directory;

  @Test
  void shippedLog_afterFaultsAndRestarts_hasEachAcknowledgedFrameOnce() throws IOException {
    SplittableRandom random = Seeds.random("ShippingRandomizedTest");
    for (int run = 0; run < RUNS; run++) {
      try (Shipping shipping = new Shipping(directory.resolve("run-" + run))) {
        new Run(shipping, random.split()).play();
      }
    }
  }

  @Test
  void ship_eachCallFailsInEachWay_nextShipperCompletesIt() throws IOException {
    for (Fate fate : FAULTS) {
      boolean hasFailed = true;
      for (int call = 0; hasFailed; call++) {
        try (Shipping shipping = new Shipping(directory.resolve(fate + "-" + call))) {
          shipping.append(8);
          shipping.store.follow(Plan.at(call, fate));
          hasFailed = !ship(shipping);
          shipping.store.follow(Plan.NO_FAULTS);
          shipping.restart();
          shipping.truncate();
          shipping.append(1);
          assertThat(ship(shipping)).isTrue();
          shipping.store.deliverLate();

          assertWhole(shipping, 0);
          assertThat(shipping.shipper.wholeFromOffset()).isZero();
        }
      }
    }
  }

  private static boolean ship(Shipping shipping) {
    shipping.clock.advance(Duration.ofMinutes(1));
    try {
      shipping.shipper.ship();
      return true;
    } catch (IOException e) {
      assertThat(e).hasMessageContaining("injected");
      return false;
    }
  }

  private static void assertWhole(Shipping shipping, long fromOffset) throws IOException {
    LogContents contents = shipping.shipped(fromOffset);
    assertThat(contents.gaps()).isEmpty();
    assertThat(contents.ids()).isEqualTo(shipping.acknowledged.tailMap(fromOffset));
  }

  private static final class Run {

    private final Shipping shipping;
    private final SplittableRandom random;

    /** Every frame below this offset was reported as shipped. */
    private long promised;

    private long cleaned;

    Run(Shipping shipping, SplittableRandom random) {
      this.shipping = shipping;
      this.random = random;
    }

    void play() throws IOException {
      for (int step = 0; step < STEPS; step++) {
        step();
      }
      shipping.store.follow(Plan.NO_FAULTS);
      assertThat(ship(shipping)).isTrue();
      shipping.store.deliverLate();
      assertWhole(shipping, cleaned);
      assertThat(shipping.shipper.oldestWaitingUnixNanos()).isEmpty();
      assertThat(shipping.shipper.wholeFromOffset()).isLessThanOrEqualTo(cleaned);
    }

    private void step() throws IOException {
      switch (random.nextInt(14)) {
        case 0, 1, 2, 3 -> shipping.append(random.nextInt(25));
        case 4, 5, 6, 7 -> shipWithFaults();
        case 8, 9 -> shipping.truncate();
        case 10 -> shipping.restart("/log", shipping.log.endOffset(0) + random.nextInt(2) * 5L);
        case 11 -> shipping.store.deliverLate();
        case 12 -> clean();
        default -> loseDisk();
      }
    }

    /** Uploads run in parallel, so an upload's outcome depends on its key, not on their order. */
    private void shipWithFaults() {
      long seed = random.nextLong();
      shipping.store.follow((_, _, key) -> {
        int draw = new SplittableRandom(seed + key.hashCode()).nextInt(20);
        return draw < FAULTS.size() ? FAULTS.get(draw) : Fate.PASS;
      });
      boolean isShipped = ship(shipping);
      assertThat(shipping.shipper.wholeFromOffset()).isLessThanOrEqualTo(cleaned);
      promised = Math.max(promised, shipping.shipper.shippedOffset());
      if (isShipped) {
        assertThat(shipping.acknowledged.tailMap(shipping.shipper.shippedOffset())).isEmpty();
      }
    }

    private void clean() throws IOException {
      cleaned = random.nextLong(cleaned, promised + 1);
      for (String key : shipping.objects().keysBelow(cleaned)) {
        shipping.bucket.delete(key);
      }
    }

    /** Reads what a restore would get now, while some calls fail. */
    private void loseDisk() throws IOException {
      shipping.store.follow(Plan.at(shipping.store.calls() + random.nextInt(5), Fate.FAIL));
      LogContents contents = shipping.shipped(cleaned);
      assertThat(contents.ids().headMap(promised))
          .isEqualTo(shipping.acknowledged.subMap(cleaned, promised));
      assertThat(shipping.acknowledged).containsAllEntriesOf(contents.ids());
      long end = contents.ids().isEmpty() ? cleaned : contents.ids().lastKey();
      for (long offset : shipping.acknowledged.subMap(cleaned, end).keySet()) {
        assertThat(contents.gaps().stream().anyMatch(gap -> has(gap, offset)))
            .as("gap at %s", offset)
            .isEqualTo(!contents.ids().containsKey(offset));
      }
    }

    private static boolean has(LogEntry.Gap gap, long offset) {
      return gap.fromOffset() <= offset && offset < gap.toOffset();
    }
  }
}
