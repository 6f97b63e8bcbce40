package io.heliograph.server;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.slf4j.LoggerFactory;

@Timeout(60)
class PauseLogTest {

  @Test
  void long_pause_is_logged_but_not_a_short_one_or_a_concurrent_cycle() {
    ListAppender<ILoggingEvent> lines = new ListAppender<>();
    lines.start();
    ((Logger) LoggerFactory.getLogger(PauseLog.class)).addAppender(lines);

    report("G1 Young Generation", "end of minor GC", 499);
    report("ZGC Major Cycles", "end of GC cycle", 9_000);
    report("G1 Old Generation", "end of major GC", 2_800);

    assertThat(lines.list).hasSize(1);
    assertThat(lines.list.getFirst().getKeyValuePairs())
        .extracting(pair -> pair.value)
        .contains(2_800L, "G1 Old Generation");
  }

  @Test
  void collection_of_this_jvm_is_reported_as_a_pause() throws Exception {
    CompletableFuture<GarbageCollection> first = new CompletableFuture<>();
    GarbageCollection.listen(first::complete);

    System.gc();

    assertThat(first.get().isPause()).isTrue();
  }

  private static void report(String collector, String action, long millis) {
    PauseLog.report(
        new GarbageCollection(collector, action, "Allocation Failure", Duration.ofMillis(millis)));
  }
}
