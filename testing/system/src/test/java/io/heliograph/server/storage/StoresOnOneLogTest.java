package io.heliograph.server.storage;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import io.heliograph.consumer.RowDeletion;
import io.heliograph.ingestlog.FrameKind;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.Signal;
import io.heliograph.server.NumberedRequests;
import io.heliograph.storage.filter.Filter;
import io.heliograph.testkit.Rounds;
import io.heliograph.testkit.Seeds;
import io.heliograph.testkit.VirtualClock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/**
 * Two stores that are given the same frames have the same partitions and rows, though one of them
 * is killed again and again, and is short of memory.
 */
class StoresOnOneLogTest {

  private static final int FRAMES = 2_000;
  private static final int KILLS = Rounds.of(10, 100);

  /** Requests after which rows are deleted. */
  private static final long DELETION_INTERVAL = 25L * NumberedRequests.ROUND;

  private final SplittableRandom random = Seeds.random("StoresOnOneLogTest");
  private final VirtualClock clock = new VirtualClock(Instant.parse("2026-03-01T12:00:00Z"));
  private final NumberedRequests requests = new NumberedRequests(clock);
  private final List<IngestFrame> log = new ArrayList<>();
  private final Logger root = (Logger) LoggerFactory.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME);
  private final Level level = root.getLevel();

  /** A machine that stops is an error to all that runs on it. */
  @BeforeEach
  void silence() {
    root.setLevel(Level.OFF);
  }

  @AfterEach
  void restore() {
    root.setLevel(level);
  }

  @Test
  @Tag("slow")
  void spans() {
    fillLog(Signal.TRACES);
    check(LoneStore.Spans::open);
  }

  @Test
  @Tag("slow")
  void log_records() {
    fillLog(Signal.LOGS);
    check(LoneStore.Records::open);
  }

  private void check(LoneStore.Opening opening) {
    KilledStore calm = new KilledStore(opening, log, random.split(), 64 << 20);
    KilledStore killed = new KilledStore(opening, log, random.split(), 20_000);
    calm.finish();
    for (int kill = 1; kill <= KILLS; kill++) {
      killed.liveUntil((int) ((long) FRAMES * kill / KILLS));
      killed.kill();
    }
    killed.finish();
    assertThat(calm.partitions()).hasSizeGreaterThan(20);
    assertThat(killed.partitions()).isEqualTo(calm.partitions());
    long rows = calm.partitions().stream().mapToLong(KilledStore.Partition::rows).sum();
    long exports = log.stream().filter(frame -> frame.kind().isExport()).count();
    assertThat(rows).as("rows that deletions left").isLessThan(exports * NumberedRequests.ITEMS);
    for (String tenant : SmallStorage.TENANTS) {
      assertThat(calm.rows(tenant)).hasSizeGreaterThan(100);
      assertThat(killed.rows(tenant)).isEqualTo(calm.rows(tenant));
    }
  }

  /** Exports, time frames and deletions, with received times that are a little out of order. */
  private void fillLog(Signal signal) {
    long request = 0;
    while (log.size() < FRAMES) {
      clock.advance(Duration.ofMillis(random.nextInt(300) == 0 ? 200_000 : random.nextInt(1_500)));
      if (request % DELETION_INTERVAL == 0) {
        log.add(deletion(signal, null));
      }
      if (NumberedRequests.signal(request) == signal) {
        log.add(late(requests.frame(request, SmallStorage.tenant(request))));
      } else if (random.nextInt(10) == 0) {
        log.add(
            new IngestFrame(
                FrameKind.TIME, "_time", clock.unixNanos(), 1, new byte[0], 0, 0, null));
      }
      request++;
    }
    log.add(deletion(signal, KilledStore.LAST));
  }

  private IngestFrame late(IngestFrame frame) {
    return new IngestFrame(
        frame.kind(),
        frame.tenant(),
        frame.receivedUnixNanos() - random.nextLong(2_000_000_000L),
        frame.formatVersion(),
        frame.payload(),
        frame.payloadOffset(),
        frame.payloadLength(),
        null);
  }

  /** Of the rows of some time, which may be that of the live partition. */
  private IngestFrame deletion(Signal signal, @Nullable UUID id) {
    long start = clock.unixNanos() - random.nextLong(Duration.ofMinutes(5).toNanos());
    long end = start + random.nextLong(Duration.ofMinutes(1).toNanos());
    byte[] payload = new RowDeletion(signal, Filter.ALL, start, end).toPayload();
    return new IngestFrame(
        FrameKind.DELETION,
        SmallStorage.TENANTS.get(random.nextInt(SmallStorage.TENANTS.size())),
        clock.unixNanos(),
        RowDeletion.FORMAT,
        payload,
        0,
        payload.length,
        id);
  }
}
