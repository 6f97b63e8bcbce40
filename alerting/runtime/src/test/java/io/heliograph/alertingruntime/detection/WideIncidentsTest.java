package io.heliograph.alertingruntime.detection;

import static io.heliograph.alertingruntime.detection.DetectedIncidents.START;
import static io.heliograph.alertingruntime.detection.DetectedIncidents.closed;
import static io.heliograph.alertingruntime.detection.DetectedIncidents.open;
import static io.heliograph.alertingruntime.detection.DetectionFixture.TENANT;
import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import io.heliograph.api.v1.Incident;
import io.heliograph.api.v1.IncidentLabel;
import io.heliograph.api.v1.IncidentOrigin;
import io.heliograph.base.tenant.ServiceNames;
import io.heliograph.base.tenant.ServiceScope;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.incidents.source.Anomalies;
import io.heliograph.incidents.source.WorkFindings;
import io.heliograph.incidents.store.Incidents;
import io.heliograph.incidents.tracking.Trackers;
import io.heliograph.query.document.DocumentChanges;
import io.heliograph.storage.RetentionGuard;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The detector's wide and merging incidents, from their documents to the API. */
@Tag("slow")
class WideIncidentsTest {

  private static final TenantScope ALL = TenantScope.all(TENANT);

  @AutoClose private DetectionFixture server;
  private Anomalies first;
  private Anomalies second;
  private int leader = 1;
  private int writesLeft = Integer.MAX_VALUE;
  private final List<Integer> writtenBytes = new ArrayList<>();

  @BeforeEach
  void start(@TempDir Path directory) {
    server = new DetectionFixture(directory);
    first = writer(1);
    second = writer(2);
  }

  private Anomalies writer(int number) {
    DocumentChanges changes =
        (tenant, change, id) -> {
          if (writesLeft-- <= 0) {
            throw Status.UNAVAILABLE.asRuntimeException();
          }
          writtenBytes.add(String.valueOf(change.json()).length());
          return server.change(tenant, change, id);
        };
    return new Anomalies(
        TENANT,
        new Trackers(
            new Incidents(
                server.documents(), changes, RetentionGuard.none(), _ -> ServiceNames.NONE)),
        true,
        () -> leader == number);
  }

  @SuppressWarnings("NullAway") // Only findings about polls need the detector.
  private boolean step(Anomalies writer, long seconds, io.heliograph.detection.Incident... changed)
      throws InterruptedException {
    writer.enqueue(
        List.of(changed),
        new Anomalies.Step(
            START + seconds,
            new WorkFindings(List.of(), ServiceNames.NONE, null, _ -> false),
            _ -> List.of()));
    boolean areStored = writer.flush();
    server.poll();
    return areStored;
  }

  private Incident get(TenantScope scope, String id) {
    return server.queries.incident(scope, id).orElseThrow().getIncident();
  }

  private static TenantScope team(String... services) {
    return new TenantScope(TENANT, ServiceScope.of(List.of("team"), List.of(services)));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2, 3})
  void leaderThatFailsAtAnyWriteOfAMerge_losesAndRepeatsNothing(int writes) throws Exception {
    for (Anomalies writer : List.of(first, second)) {
      step(writer, 0, open("a", 0, 1), open("b", 1, 1));
    }
    var _ = server.queries.acknowledge(TENANT, "b", false, "ann");
    writtenBytes.clear();

    writesLeft = writes;
    for (Anomalies writer : List.of(first, second)) {
      step(writer, 10, open("a", 0, 2), closed(open("b", 1, 1), 10, "a"));
    }
    assertThat(get(ALL, "a").getServicesCount())
        .as("a service joins together with its incident")
        .isEqualTo(1 + get(ALL, "a").getMergedIdsCount());
    writesLeft = Integer.MAX_VALUE;
    leader = 2;
    assertThat(second.flush()).isTrue();
    second.closeUnknown(List.of(open("a", 0, 2)), START + 10);

    assertThat(first.flush()).isTrue();
    assertThat(writtenBytes).hasSize(3);
    assertThat(server.queries.incidents(ALL)).hasSize(1);
    assertThat(get(ALL, "b")).isEqualTo(get(ALL, "a"));
    assertThat(get(ALL, "a").getMergedIdsList()).containsExactly("b");
    assertThat(get(ALL, "a").getAcknowledgement().getPrincipal()).isEqualTo("ann");
    assertThat(server.notified).allMatch(one -> one.getClosedUnixNano() == 0);
  }

  @Test
  void nextLeaderThatMergedTheOtherWay_stillResolvesTheIncident() throws Exception {
    for (Anomalies writer : List.of(first, second)) {
      step(writer, 0, open("a", 0, 1), open("b", 1, 1));
    }
    step(first, 10, open("a", 0, 2), closed(open("b", 1, 1), 10, "a"));
    leader = 2;

    step(second, 20, open("b", 0, 2), closed(open("a", 0, 1), 20, "b"));
    assertThat(get(ALL, "a").getClosedUnixNano()).isZero();
    step(second, 400, closed(open("b", 0, 2), 400, ""));

    assertThat(get(ALL, "a").getClosedUnixNano()).isPositive();
  }

  @Test
  void linkAndLabels_followAChainOfMerges() throws Exception {
    step(first, 0, open("a", 0, 1), open("b", 1, 1), open("c", 2, 1));
    IncidentLabel.Builder label = IncidentLabel.newBuilder().setReason("load test");
    var _ =
        server.queries.label(
            TENANT, "c", label.setVerdict(IncidentLabel.Verdict.VERDICT_NOISE).build());
    step(first, 10, open("b", 1, 2), closed(open("c", 2, 1), 10, "b"));
    step(first, 20, open("a", 0, 3), closed(open("b", 1, 2), 20, "a"));
    step(first, 30, open("a", 0, 4));

    assertThat(get(ALL, "c").getMergedIdsList()).containsExactly("b", "c");
    assertThat(get(ALL, "c").hasLabel()).isFalse();
    assertThat(server.queries.incident(ALL, "c").toString())
        .contains("incident c: labelled as noise: load test");
    var _ =
        server.queries.label(
            TENANT, "c", label.setVerdict(IncidentLabel.Verdict.VERDICT_PROBLEM).build());
    assertThat(get(ALL, "a").hasLabel()).isTrue();
    assertThat(server.incidents.find(TENANT, "c").orElseThrow().getIncident().hasLabel()).isFalse();
  }

  @Test
  void eachOf550Services_showsTheIncidentToItsTeam_andNothingOfOthers() throws Exception {
    step(first, 0, open("a", 0, 550));

    assertThat(writtenBytes.getFirst()).isLessThan(200_000);
    assertThat(get(ALL, "a").getTitle())
        .isEqualTo(
            "customer-db is slow: 550 services and at least 31 % of entry requests affected");
    assertThat(get(team("s54*"), "a").getTitle())
        .isEqualTo("customer-db is slow: 11 services affected");
    Incident last = get(team("s549"), "a");
    assertThat(last.getTitle()).isEqualTo("Fault outside your scope: s549 affected");
    assertThat(last.getFindingsCount()).isOne();
    assertThat(last.toString()).doesNotContain("customer-db", "550", "more", "0.31", "s0");
  }

  @Test
  void serviceBeyondTheStoredFindings_stillShowsTheIncident() throws Exception {
    step(first, 0, open("a", 0, 1_100));

    assertThat(get(team("s1099"), "a").getFindingsList()).isEmpty();
    assertThat(get(team("s1099"), "a").getServicesList()).containsExactly("s1099");
  }

  @Test
  void wideIncident_isNotWrittenAtEachStep() throws Exception {
    step(first, 60, open("a", 0, 60));
    for (int seconds = 70; seconds < 180; seconds += 10) {
      step(first, seconds, open("a", 0, 60));
    }
    assertThat(writtenBytes).hasSize(1);

    step(first, 175, open("a", 0, 61));
    step(first, 180, closed(open("a", 0, 61), 180, ""));

    assertThat(writtenBytes).hasSize(3);
  }

  @Test
  void serviceThatOnlyTheAnalysisNames_joinsTheSurvivor() throws Exception {
    step(first, 0, open("a", 0, 1), open("b", 1, 1));
    edit(
        "b",
        one -> {
          one.getOriginBuilder().setKind(IncidentOrigin.Kind.KIND_SERVICE).setName("s1");
          one.getRootCauseBuilder().addSuspectsBuilder().setService("ledger");
        });

    step(first, 10, open("a", 0, 2), closed(open("b", 1, 1), 10, "a"));

    assertThat(get(ALL, "a").getServicesList()).contains("ledger");
  }

  @ParameterizedTest
  @ValueSource(strings = {"a", "a2"})
  void nextLeaderWithOtherIdsAndNoMerge_resolvesWithTheLastPart(String part) throws Exception {
    step(first, 0, open("a", 0, 1), open("b", 1, 1));
    step(second, 0, open(part, 0, 1), open("b2", 1, 1));
    step(first, 10, open("b", 0, 2), closed(open("a", 0, 1), 10, "b"));
    leader = 2;

    step(second, 400, closed(open(part, 0, 1), 400, ""));
    assertThat(get(ALL, "b").getClosedUnixNano()).isZero();

    step(second, 500, closed(open("b2", 1, 1), 500, ""));
    assertThat(get(ALL, "b").getClosedUnixNano()).isPositive();
  }

  private void edit(String id, Consumer<Incident.Builder> change) throws InterruptedException {
    var document = server.incidents.find(TENANT, id).orElseThrow().toBuilder();
    change.accept(document.getIncidentBuilder());
    var _ = server.incidents.change(TENANT, id, "", _ -> document.build());
  }
}
