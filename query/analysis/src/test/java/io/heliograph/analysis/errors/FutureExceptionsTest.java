package io.heliograph.analysis.errors;

import static io.heliograph.analysis.errors.SentException.nanos;
import static io.heliograph.api.v1.ErrorStatus.ERROR_STATUS_REGRESSED;
import static io.heliograph.api.v1.ErrorStatus.ERROR_STATUS_RESOLVED;
import static io.heliograph.query.QueryFixture.TENANT;
import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.analysis.AnalysisFixture;
import io.heliograph.api.v1.ErrorGroupState;
import io.heliograph.api.v1.ErrorServiceGrpc.ErrorServiceBlockingStub;
import io.heliograph.api.v1.ErrorStatus;
import io.heliograph.api.v1.GetErrorGroupRequest;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.api.v1.UpdateErrorGroupRequest;
import io.heliograph.base.process.MemoryBudget;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.query.QueryFixture;
import io.heliograph.query.call.Call;
import io.heliograph.storage.budget.SearchBudget;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FutureExceptionsTest {

  private static final SentException CRASH = SentException.of("app.Crash", "signed out", "open");
  private static final String ID = CRASH.groupId();
  private static final int YEAR = 365 * 86_400;

  /** The API takes the time of a change from the system clock. */
  private final double now =
      (double) (System.currentTimeMillis() / 1_000 - nanos(0) / 1_000_000_000);

  private QueryFixture server;
  private ErrorDocuments documents;

  @BeforeEach
  void open(@TempDir Path directory) {
    server = AnalysisFixture.server(directory);
    server.clock.advance(Duration.ofSeconds((long) now));
    documents = new ErrorDocuments(server.documents(), server::change);
  }

  @AfterEach
  void close() {
    server.close();
  }

  private ErrorStatus shownStatus() {
    server.tick();
    TimeRange range =
        TimeRange.newBuilder()
            .setStartUnixNano(nanos(now - 3_600))
            .setEndUnixNano(nanos(now + 2 * YEAR))
            .build();
    return server
        .stub(ErrorServiceBlockingStub.class)
        .getErrorGroup(GetErrorGroupRequest.newBuilder().setId(ID).setRange(range).build())
        .getGroup()
        .getState()
        .getStatus();
  }

  private ErrorGroupState check(double seconds) throws InterruptedException {
    server.tick();
    try (SearchBudget budget = SearchBudget.unlimited(new MemoryBudget(64 << 20), () -> 0)) {
      new ErrorWatch(server.shards(), documents)
          .check(new Call(TenantScope.all(TENANT), budget), nanos(now + seconds));
    }
    return documents.state(TENANT, ID);
  }

  @ParameterizedTest
  @ValueSource(ints = {1_800, YEAR})
  void clocksThatAreAhead_neitherReopenAGroup_norHideItsRegression(int aheadSeconds)
      throws InterruptedException {
    CRASH.log(server, now - 10, 1);
    CRASH.log(server, now + 300, 2);
    CRASH.log(server, now + aheadSeconds, 3);
    server.tick();
    var _ =
        server
            .stub(ErrorServiceBlockingStub.class)
            .updateErrorGroup(
                UpdateErrorGroupRequest.newBuilder()
                    .setId(ID)
                    .setStatus(ERROR_STATUS_RESOLVED)
                    .build());
    assertThat(check(500).getStatus()).isEqualTo(ERROR_STATUS_RESOLVED);
    assertThat(shownStatus()).isEqualTo(ERROR_STATUS_RESOLVED);

    CRASH.log(server, now + 600, 4);

    assertThat(shownStatus()).isEqualTo(ERROR_STATUS_REGRESSED);
    assertThat(check(610).getAlert().getRegression()).isTrue();
    assertThat(check(12_000).getAlert().getEndUnixNano()).isPositive();
  }

  @Test
  void groupThatAReleaseResolvedUntilNextYear_canRegress() throws InterruptedException {
    CRASH.log(server, now + YEAR - 60, 1);
    CRASH.log(server, now + YEAR, 2);
    var _ =
        documents.change(
            TENANT,
            ID,
            "ann",
            open ->
                open.toBuilder()
                    .setStatus(ERROR_STATUS_RESOLVED)
                    .setChangedUnixNano(nanos(now))
                    .setResolvedUnixNano(nanos(now + YEAR))
                    .build());
    assertThat(check(10).getStatus()).isEqualTo(ERROR_STATUS_RESOLVED);

    CRASH.log(server, now + 20, 3);

    assertThat(check(30).getStatus()).isEqualTo(ERROR_STATUS_REGRESSED);
  }

  @Test
  void manyTimes_areJoinedAcrossTheirShortestGaps() {
    LongStream minutes = LongStream.range(0, 500).map(minute -> nanos(60.0 * minute));

    List<TimeRange> periods =
        FutureExceptions.periods(LongStream.concat(minutes, LongStream.of(nanos(YEAR))));

    assertThat(periods)
        .containsExactly(
            FutureExceptions.period(nanos(0), nanos(60 * 499)),
            FutureExceptions.period(nanos(YEAR), nanos(YEAR)));
  }
}
