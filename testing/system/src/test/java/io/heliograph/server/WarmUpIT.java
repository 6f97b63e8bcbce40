package io.heliograph.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.heliograph.server.config.Settings;
import io.heliograph.server.warmup.WarmUp;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

class WarmUpIT {

  @TempDir Path directory;

  /* The warm-up fails at a rejected request, so this also checks its data and its queries. */
  @Test
  void warmUp_leavesNoTraceInTheRealServer() throws Exception {
    Settings settings = RunningServer.settings(directory, Map.of("query.slow-time", "1ms"));
    ListAppender<ILoggingEvent> logged = new ListAppender<>();
    Logger root = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
    try (HeliographServer server = HeliographServer.start(settings);
        ServerClient client = ServerClient.of(server);
        WarmUp warmUp = server.newWarmUp(settings)) {
      logged.start();
      root.addAppender(logged);
      try {
        warmUp.run(1);
      } finally {
        root.detachAppender(logged);
      }

      assertThat(logged.list)
          .extracting(ILoggingEvent::getMessage)
          .doesNotContain("ready", "slow query");
      assertThat(directory.resolve("warm-up")).doesNotExist();
      assertThat(client.get("/metrics").body().lines())
          .filteredOn(line -> line.startsWith("heliograph_query_cache_lookups_total"))
          .isNotEmpty()
          .allMatch(line -> line.matches(".* 0(\\.0)?"));
      assertThat(client.get("/api/heliograph/v1/slow-queries").body()).doesNotContain("Service/");
      assertThat(client.get("/api/heliograph/v1/services").body()).doesNotContain("checkout");
    }
  }

  @Test
  void scratchServer_needsItsToken_andStopsWhenTheWarmUpIsClosed() {
    StoppingServer server = new StoppingServer();

    assertThatThrownBy(() -> server.warmUp.run(1)).isInstanceOf(CancellationException.class);

    assertThat(server.scratchStatuses).containsExactly(401);
    assertThat(directory).isEmptyDirectory();
  }

  /** A server that is stopped just after the scratch server has started. */
  private final class StoppingServer implements WarmUp.Subject {

    final List<Integer> scratchStatuses = new ArrayList<>();
    final WarmUp warmUp =
        new WarmUp(
            RunningServer.settings(directory, Map.of()),
            this,
            (settings, _) -> {
              HeliographServer scratch = HeliographServer.start(settings);
              scratchStatuses.add(statusWithoutToken(scratch));
              return scratch;
            });

    @Override
    public boolean hasData() {
      return true;
    }

    @Override
    public boolean isBusy() {
      if (!scratchStatuses.isEmpty()) {
        warmUp.close();
      }
      return !scratchStatuses.isEmpty();
    }

    @Override
    public void loadIndexes() {
      throw new AssertionError("the warm-up continued after it was closed");
    }
  }

  private static int statusWithoutToken(HeliographServer server) {
    try (ServerClient client = ServerClient.of(server)) {
      return client.get("/api/heliograph/v1/services").statusCode();
    } catch (IOException | InterruptedException e) {
      throw new AssertionError(e);
    }
  }
}
