package io.heliograph.analysis.errors;

import static io.heliograph.analysis.errors.SentException.nanos;
import static io.heliograph.query.QueryFixture.TENANT;
import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.analysis.AnalysisFixture;
import io.heliograph.api.v1.ErrorAlert;
import io.heliograph.api.v1.ErrorGroupState;
import io.heliograph.api.v1.ErrorNotifications;
import io.heliograph.api.v1.ErrorStatus;
import io.heliograph.base.process.MemoryBudget;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.query.QueryFixture;
import io.heliograph.query.call.Call;
import io.heliograph.storage.budget.SearchBudget;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ErrorWatchTest {

  private static final SentException DECLINED =
      SentException.of("shop.Declined", "card 17 declined", "charge", "place");

  private static final String ID = DECLINED.groupId();

  private QueryFixture server;
  private ErrorDocuments documents;
  private ErrorWatch watch;
  private boolean isLimited;

  @BeforeEach
  void open(@TempDir Path directory) {
    server = AnalysisFixture.server(directory);
    documents = new ErrorDocuments(server.documents(), server::change);
    watch = new ErrorWatch(server.shards(), documents);
  }

  @AfterEach
  void close() {
    server.close();
  }

  /** Returns the number of pages that the check considered. */
  private int check(double seconds) throws InterruptedException {
    server.tick();
    try (SearchBudget budget = SearchBudget.unlimited(new MemoryBudget(64 << 20), () -> 0)) {
      isLimited = watch.check(new Call(TenantScope.all(TENANT), budget), nanos(seconds));
      return budget.statistics().pagesCandidate();
    }
  }

  private void resolve(double seconds) throws InterruptedException {
    ErrorGroupState resolved =
        ErrorGroupState.newBuilder()
            .setStatus(ErrorStatus.ERROR_STATUS_RESOLVED)
            .setChangedUnixNano(nanos(seconds))
            .setResolvedUnixNano(nanos(seconds))
            .build();
    var _ = documents.change(TENANT, ID, "ann", _ -> resolved);
  }

  private void set(ErrorNotifications.Builder settings) throws InterruptedException {
    var _ = documents.change(TENANT, settings.build(), "ann", nanos(0));
  }

  @Test
  void byDefault_noTelemetryIsRead() throws InterruptedException {
    DECLINED.record(server, 10, 1);
    server.checkpoint();

    assertThat(check(30)).isZero();
    assertThat(documents.states(TENANT)).isEmpty();
  }

  @Test
  void regression_isStoredWithOneAlert_thatEndsAfterAQuietHour() throws InterruptedException {
    DECLINED.record(server, 10, 1);
    resolve(20);
    check(30);
    assertThat(documents.state(TENANT, ID).getStatus())
        .isEqualTo(ErrorStatus.ERROR_STATUS_RESOLVED);

    DECLINED.in("orders 2 prod").log(server, 40, 2);
    check(45);
    check(3_600);

    ErrorAlert.Builder alert =
        ErrorAlert.newBuilder()
            .setRegression(true)
            .setService("orders")
            .setVersion("2")
            .setEnvironment("prod")
            .setType("shop.Declined")
            .setMessage("card 17 declined")
            .setStartUnixNano(nanos(45));
    alert.getIdentityBuilder().setShownAs("orders").setName("orders");
    assertThat(documents.state(TENANT, ID).getAlert()).isEqualTo(alert.build());
    check(3_700);
    check(200_000);
    assertThat(documents.state(TENANT, ID).getAlert())
        .isEqualTo(alert.setEndUnixNano(nanos(3_700)).build());
    assertThat(documents.state(TENANT, ID).getStatus())
        .isEqualTo(ErrorStatus.ERROR_STATUS_REGRESSED);
  }

  @Test
  void regression_withoutNotifications_onlyReopensTheGroup() throws InterruptedException {
    set(ErrorNotifications.newBuilder().setOnRegression(false));
    resolve(20);
    DECLINED.log(server, 40, 2);

    check(45);

    assertThat(documents.state(TENANT, ID).getStatus())
        .isEqualTo(ErrorStatus.ERROR_STATUS_REGRESSED);
    assertThat(documents.state(TENANT, ID).hasAlert()).isFalse();
  }

  @Test
  void newGroup_alertsOnce_butNotAnOldGroupOrAShorterRecording() throws InterruptedException {
    set(ErrorNotifications.newBuilder().setOnNew(true));
    SentException old = SentException.of("shop.Timeout", "no quote", "quote");
    old.record(server, -50_000, 1);
    old.record(server, 10, 2);
    SentException.of("shop.Declined", "card 17 declined", "charge").log(server, 10, 3);
    check(12);
    DECLINED.record(server, 10, 3);

    check(27);
    check(42);

    Map<String, ErrorGroupState> states = documents.states(TENANT);
    assertThat(states).containsOnlyKeys(ID);
    assertThat(documents.state(TENANT, ID).getAlert().getStartUnixNano()).isEqualTo(nanos(27));
    check(4_000);
    DECLINED.record(server, 100_000, 4);
    check(100_020);
    check(100_035);
    assertThat(documents.states(TENANT)).isEmpty();
  }

  @Test
  void newGroups_areLimitedPerService() throws InterruptedException {
    set(ErrorNotifications.newBuilder().setOnNew(true));
    for (int type = 1; type <= 110; type++) {
      SentException.of("shop.E" + type, "failed", "place").log(server, 10, type);
    }

    check(30);
    check(45);

    assertThat(documents.states(TENANT)).hasSize(100);
    assertThat(isLimited).isTrue();

    SentException.of("bank.Declined", "failed", "pay").in("payments 1 prod").log(server, 50, 111);
    check(75);

    assertThat(documents.states(TENANT)).hasSize(101);

    check(4_000);
    assertThat(isLimited).isFalse();
  }
}
