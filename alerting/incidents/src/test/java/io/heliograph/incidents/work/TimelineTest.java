package io.heliograph.incidents.work;

import static io.heliograph.api.v1.IncidentEvent.Kind.KIND_ACKNOWLEDGED;
import static io.heliograph.api.v1.IncidentEvent.Kind.KIND_DEPLOY;
import static io.heliograph.api.v1.IncidentEvent.Kind.KIND_NOTIFIED;
import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.api.v1.DetectedSignal;
import io.heliograph.api.v1.Evidence;
import io.heliograph.api.v1.GetIncidentResponse;
import io.heliograph.api.v1.GetIncidentTimelineResponse;
import io.heliograph.api.v1.Incident;
import io.heliograph.api.v1.IncidentEvent;
import io.heliograph.api.v1.IncidentOrigin;
import io.heliograph.api.v1.ResponseTimes;
import io.heliograph.api.v1.TimelineEntry;
import io.heliograph.api.v1.TimelineEntry.Kind;
import io.heliograph.base.tenant.TenantScope;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TimelineTest {
  private static final long MINUTE = 60_000_000_000L;

  private final GetIncidentResponse.Builder stored = GetIncidentResponse.newBuilder();
  private final Incident.Builder incident =
      stored
          .getIncidentBuilder()
          .setId("a")
          .setStartUnixNano(100 * MINUTE)
          .setOpenedUnixNano(101 * MINUTE);
  private final List<GetIncidentResponse> alerts = new ArrayList<>();

  private final List<GetIncidentResponse> merged = new ArrayList<>();

  private GetIncidentTimelineResponse timeline() {
    Dossier dossier =
        new Dossier(
            TenantScope.all("default"),
            incident.build(),
            stored.build(),
            merged,
            alerts,
            List.of());
    return new Timeline(dossier, _ -> true).build(_ -> {}, List.of()).build();
  }

  private List<String> texts() {
    return timeline().getEntriesList().stream().map(TimelineEntry::getText).toList();
  }

  private void event(int minute, IncidentEvent.Kind kind, String text) {
    stored.addEventsBuilder().setTimeUnixNano(minute * MINUTE).setKind(kind).setText(text);
  }

  private void deploy(String service, String version, int minute) {
    incident
        .addFindingsBuilder()
        .setService(service)
        .setSignal(DetectedSignal.DETECTED_SIGNAL_ERRORS)
        .setVersion(version)
        .setVersionStartUnixNano(minute * MINUTE);
    event(minute, KIND_DEPLOY, service + " " + version + " deployed");
  }

  @Test
  void onlyTheDeployOfTheCause_andItsRollback_appear() {
    incident.getOriginBuilder().setKind(IncidentOrigin.Kind.KIND_SERVICE).setName("ledger");
    deploy("ledger", "4.2", 99);
    deploy("shop", "7", 99);
    event(105, KIND_DEPLOY, "shop rolled back to 6");
    event(110, KIND_DEPLOY, "ledger rolled back to 4.1");

    assertThat(texts()).containsExactly("ledger 4.2 deployed", "ledger rolled back to 4.1");
  }

  @Test
  void mergedIncidentsBeyondTheLimit_giveAWarning() {
    merged.addAll(Collections.nCopies(20, GetIncidentResponse.getDefaultInstance()));
    assertThat(timeline().getWarningsList()).isEmpty();

    merged.add(GetIncidentResponse.getDefaultInstance());
    assertThat(timeline().getWarningsList()).singleElement().asString().contains("first 20");
  }

  @Test
  void earlierDeploy_appearsOnlyIfTheAnalysisBlamesIt() {
    incident.getOriginBuilder().setKind(IncidentOrigin.Kind.KIND_SERVICE).setName("ledger");
    deploy("ledger", "4.2", 88);
    assertThat(texts()).isEmpty();

    incident
        .getRootCauseBuilder()
        .addSuspectsBuilder()
        .setService("ledger")
        .addDetailsBuilder()
        .setKind(Evidence.Kind.KIND_DEPLOY)
        .setVersion("4.2");

    assertThat(texts()).containsExactly("ledger 4.2 deployed");
  }

  @ParameterizedTest
  @CsvSource({
    "KIND_SYMPTOM, KIND_SYMPTOM",
    "KIND_VERDICT, KIND_VERDICT",
    "KIND_ACKNOWLEDGEMENT_WITHDRAWN, KIND_ACKNOWLEDGEMENT",
    "KIND_LABEL, KIND_UNSPECIFIED",
    "KIND_RECOVERY, KIND_RECOVERY",
    "KIND_CLOSED, KIND_RESOLVED",
    "KIND_REOPENED, KIND_REOPENED"
  })
  void entry_getsItsKindFromTheStoredOne_andNotFromTheText(IncidentEvent.Kind stored, Kind shown) {
    event(102, stored, "notified pager");

    assertThat(timeline().getEntriesList()).map(TimelineEntry::getKind).containsExactly(shown);
  }

  @Test
  void thousandAlertsOfOneMessage_takeTwoEntries_andCountAsTheDetection() {
    for (int i = 0; i < 1_000; i++) {
      GetIncidentResponse.Builder alert = GetIncidentResponse.newBuilder();
      long time = 100 * MINUTE + MINUTE / 2 + i;
      alert
          .getIncidentBuilder()
          .setId("r" + i)
          .setStartUnixNano(time)
          .setOpenedUnixNano(time)
          .getRuleBuilder()
          .setName("Slow");
      alert
          .addEventsBuilder()
          .setTimeUnixNano(time + 1)
          .setKind(KIND_NOTIFIED)
          .setReceiver("pager")
          .setText("notified pager");
      alerts.add(alert.build());
    }

    assertThat(texts()).containsExactly("1000 alerts of Slow fired", "notified pager (Slow)");
    assertThat(timeline().getTimes().getDetectNanos()).isEqualTo(MINUTE / 2);
  }

  @Test
  void times_areUnsetUntilMeasured_andUseTheFirstAcknowledgement() {
    incident.setClosedUnixNano(130 * MINUTE);
    assertThat(timeline().getTimes())
        .isEqualTo(ResponseTimes.newBuilder().setDetectNanos(MINUTE).build());

    event(104, KIND_ACKNOWLEDGED, "acknowledged");
    event(109, KIND_ACKNOWLEDGED, "acknowledged");
    incident.setEndUnixNano(120 * MINUTE);

    assertThat(timeline().getTimes().getAcknowledgeNanos()).isEqualTo(3 * MINUTE);
    assertThat(timeline().getTimes().getRecoverNanos()).isEqualTo(20 * MINUTE);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '¦',
      textBlock =
          """
          ![a](b) <img src=x> &amp; ¦ !\\[a\\](b) \\<img src=x\\> \\&amp;
          1. `a` | **b** ~c~        ¦ 1\\. \\`a\\` \\| \\*\\*b\\*\\* \\~c\\~
          --- www.x.example         ¦ \\--- www\\.x.example
          4.1 % in cart-api         ¦ 4.1 % in cart-api
          """)
  void text_staysTextInMarkdown(String text, String escaped) {
    assertThat(UserText.markdown(text)).isEqualTo(escaped);
  }
}
