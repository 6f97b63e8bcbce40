package io.heliograph.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.api.v1.CorrelationServiceGrpc;
import io.heliograph.api.v1.DocumentServiceGrpc;
import io.heliograph.api.v1.ExplainRequest;
import io.heliograph.api.v1.ExplainResponse;
import io.heliograph.api.v1.GetSloResponse;
import io.heliograph.api.v1.ImportSlosRequest;
import io.heliograph.api.v1.ImportSlosResponse;
import io.heliograph.api.v1.ImportedSlo;
import io.heliograph.api.v1.ListServiceGroupsResponse;
import io.heliograph.api.v1.ListSlosResponse;
import io.heliograph.api.v1.PreviewSloRequest;
import io.heliograph.api.v1.PreviewSloResponse;
import io.heliograph.api.v1.PutDocumentRequest;
import io.heliograph.api.v1.PutDocumentResponse;
import io.heliograph.api.v1.ServiceGroup;
import io.heliograph.api.v1.ServiceGroupServiceGrpc;
import io.heliograph.api.v1.Slo;
import io.heliograph.api.v1.SloAlertStatus;
import io.heliograph.api.v1.SloInterval;
import io.heliograph.api.v1.SloPoint;
import io.heliograph.api.v1.SloReport;
import io.heliograph.api.v1.SloServiceGrpc;
import io.heliograph.api.v1.SloSpans;
import io.heliograph.api.v1.SloStatus;
import io.heliograph.api.v1.SpanSets;
import io.heliograph.api.v1.TimeRange;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SlosCommandTest {

  private static final SloStatus STATUS =
      SloStatus.newBuilder()
          .setName("shop")
          .setSlo(Slo.newBuilder().setTitle("Shop").setTargetPercent(99.9))
          .setState(SloStatus.State.STATE_BREACHED)
          .setSliPercent(99.8999996)
          .setBudgetRemaining(-0.004)
          .setBurnRate(20)
          .setBurn(SloStatus.Burn.BURN_BURNING)
          .addAlerts(SloAlertStatus.newBuilder().setExceeded(true))
          .addNotices("Metrics are kept for 7d.")
          .build();

  private final Console console = new Console();

  @AfterEach
  void close() {
    console.close();
  }

  @Test
  void create_takes_an_interval_with_its_threshold() throws InterruptedException {
    console.api.answer(
        SloServiceGrpc.getPreviewSloMethod(),
        PreviewSloResponse.newBuilder()
            .setReport(SloReport.newBuilder().setStatus(STATUS))
            .build());
    String create = "slos create t --target 99 --preview --from-point end({}) --to-point start({})";

    assertThat(console.run((create + " --latency 50us").split(" "))).isZero();
    assertThat(((PreviewSloRequest) console.api.takeRequest()).getSlo().getInterval())
        .returns("end({})", SloInterval::getFrom)
        .returns("start({})", SloInterval::getTo)
        .returns(50_000L, SloInterval::getThresholdNanos);
    assertThat(console.run(create.split(" "))).isNotZero();
    assertThat(console.err()).contains("an interval requires");
  }

  @Test
  void list_never_rounds_a_missed_target_up() {
    console.api.answer(
        SloServiceGrpc.getListSlosMethod(), ListSlosResponse.newBuilder().addSlos(STATUS).build());

    assertThat(console.run("slos")).isZero();

    assertThat(console.outLines())
        .containsExactly(
            "NAME  STATE              TARGET    ACTUAL  BUDGET LEFT  BURN 1H  WINDOW       TITLE",
            "shop  breached, burning   99.9%  99.8999%        -0.4%    20.00  30d rolling  Shop",
            "shop: Metrics are kept for 7d.");
  }

  @Test
  void list_qualifies_a_met_slo_that_is_at_risk_or_uncertain() {
    SloStatus.Builder met = STATUS.toBuilder().setState(SloStatus.State.STATE_MET).clearBurn();
    console.api.answer(
        SloServiceGrpc.getListSlosMethod(),
        ListSlosResponse.newBuilder().addSlos(met.setAtRisk(true).setUncertain(true)).build());

    assertThat(console.run("slos")).isZero();

    assertThat(console.outLines().get(1)).startsWith("shop  at risk, uncertain  ");
  }

  @Test
  void explain_compares_bad_with_good_requests_while_traces_are_kept() throws InterruptedException {
    SloReport report =
        SloReport.newBuilder()
            .setStatus(STATUS)
            .setRange(TimeRange.newBuilder().setStartUnixNano(100).setEndUnixNano(900))
            .addHistory(SloPoint.newBuilder().setTimeUnixNano(900).setBadCount(1))
            .setSpans(
                SloSpans.newBuilder()
                    .setBadQuery("{ status = error }")
                    .setGoodQuery("{ status != error }")
                    .setRetainedSinceUnixNano(700))
            .build();
    console.api.answer(
        SloServiceGrpc.getGetSloMethod(), GetSloResponse.newBuilder().setReport(report).build());
    console.api.answer(
        CorrelationServiceGrpc.getExplainMethod(), ExplainResponse.getDefaultInstance());

    var _ = console.run("slos", "shop", "--explain");

    var _ = console.api.takeRequest();
    SpanSets sets = ((ExplainRequest) console.api.takeRequest()).getSpans();
    assertThat(sets.getSelection().getQuery()).isEqualTo("{ status = error }");
    assertThat(sets.getBaseline().getQuery()).isEqualTo("{ status != error }");
    assertThat(sets.getSelection().getRange())
        .isEqualTo(TimeRange.newBuilder().setStartUnixNano(700).setEndUnixNano(900).build());
  }

  @Test
  void create_previews_and_saves_the_slo() throws InterruptedException {
    console.api.answer(
        ServiceGroupServiceGrpc.getListServiceGroupsMethod(),
        ListServiceGroupsResponse.getDefaultInstance());
    console.api.answer(
        SloServiceGrpc.getPreviewSloMethod(), PreviewSloResponse.getDefaultInstance());
    console.api.answer(
        DocumentServiceGrpc.getPutDocumentMethod(), PutDocumentResponse.getDefaultInstance());

    assertThat(console.run("slos create pay --service shop --latency 256ms --target 99".split(" ")))
        .isZero();

    var _ = console.api.takeRequest();
    Slo slo = ((PreviewSloRequest) console.api.takeRequest()).getSlo();
    assertThat(slo.getRequests().getLatencyThresholdNanos()).isEqualTo(256_000_000);
    PutDocumentRequest put = (PutDocumentRequest) console.api.takeRequest();
    assertThat(put.getKey().getName()).isEqualTo("pay");
    assertThat(put.getJson()).contains("\"service\":\"shop\"", "\"targetPercent\":99");
    assertThat(console.run("slos create a --target 99 --good a --bad b --total c".split(" ")))
        .isEqualTo(2);
  }

  @Test
  void import_fails_if_it_skips_an_slo(@TempDir Path directory)
      throws IOException, InterruptedException {
    Path file = Files.writeString(directory.resolve("slos.yaml"), "kind: SLO");
    console.api.answer(
        SloServiceGrpc.getImportSlosMethod(),
        ImportSlosResponse.newBuilder()
            .addSlos(ImportedSlo.newBuilder().setName("shop"))
            .addErrors("slos.yaml:9:1: no objectives")
            .build());

    assertThat(console.run("slos", "import", file.toString(), "--dry-run")).isOne();

    ImportSlosRequest request = (ImportSlosRequest) console.api.takeRequest();
    assertThat(request.getValidateOnly()).isTrue();
    assertThat(request.getFiles(0).getContent().toStringUtf8()).isEqualTo("kind: SLO");
    assertThat(console.err()).contains("not imported: slos.yaml:9:1: no objectives");
  }

  @Test
  void create_ties_the_slo_to_the_namespace_of_its_service() throws InterruptedException {
    console.api.answer(
        ServiceGroupServiceGrpc.getListServiceGroupsMethod(),
        ListServiceGroupsResponse.newBuilder()
            .addNamespaces(ServiceGroup.newBuilder().setName("shop").addServices("api"))
            .build());
    console.api.answer(
        SloServiceGrpc.getPreviewSloMethod(),
        PreviewSloResponse.newBuilder()
            .setReport(SloReport.newBuilder().setStatus(STATUS))
            .build());

    assertThat(console.run("slos create t --target 99 --preview --service api".split(" ")))
        .isZero();

    var _ = console.api.takeRequest();
    assertThat(((PreviewSloRequest) console.api.takeRequest()).getSlo())
        .returns("shop/api", Slo::getService)
        .returns(Map.of("service_namespace", "shop"), Slo::getLabelsMap);
  }
}
