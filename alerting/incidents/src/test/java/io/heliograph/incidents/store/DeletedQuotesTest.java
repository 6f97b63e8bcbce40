package io.heliograph.incidents.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.api.v1.FiredRule;
import io.heliograph.api.v1.GraphNode;
import io.heliograph.api.v1.Incident;
import io.heliograph.api.v1.IncidentFinding;
import io.heliograph.api.v1.IncidentOrigin;
import io.heliograph.api.v1.SharedCause;
import io.heliograph.base.file.DiskSpace;
import io.heliograph.base.log.LogPosition;
import io.heliograph.base.tenant.ServiceNames;
import io.heliograph.base.time.UnixNanos;
import io.heliograph.consumer.RowDeletion;
import io.heliograph.documentstore.ChangeResult;
import io.heliograph.documentstore.DocumentFilter;
import io.heliograph.documentstore.DocumentKey;
import io.heliograph.documentstore.DocumentStore;
import io.heliograph.incidents.tracking.Report;
import io.heliograph.incidents.tracking.Trackers;
import io.heliograph.ingestlog.FrameKind;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.Signal;
import io.heliograph.logindex.searchbox.SearchBox;
import io.heliograph.storage.RetentionGuard;
import io.heliograph.storage.attribute.Level;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.filter.Value;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DeletedQuotesTest {

  private static final String TENANT = "default";
  private static final String MESSAGE = "login with the password \"swordfish\" failed";
  private static final Field BODY = Field.intrinsic("body");

  @TempDir private Path directory;
  private DocumentStore store;
  private Incidents incidents;
  private long offset;

  @BeforeEach
  void open() {
    store =
        DocumentStore.open(
            directory, () -> 0, DiskSpace.UNLIMITED, DocumentFilter.NONE, DeletedQuotes::new);
    incidents =
        new Incidents(
            store,
            (tenant, change, id) -> {
              CompletableFuture<ChangeResult> result = store.outcomes().await(id);
              apply(change.toFrame(tenant, 1, id));
              return result.join();
            },
            RetentionGuard.none(),
            _ -> ServiceNames.NONE);
  }

  @AfterEach
  void close() {
    store.close();
  }

  @Test
  void deletedMessage_leavesAllVersions_andTheRestStays() throws InterruptedException {
    write(detected());
    store.consumer().checkpoint(0, offset);
    write(detected().setClosedUnixNano(7));
    assertThat(read().toString()).contains("swordfish");

    delete(Signal.LOGS, new Filter.Word(BODY, "swordfish"));

    Incident.Builder expected =
        detected()
            .setClosedUnixNano(7)
            .setTitle("checkout: error \"(deleted)\"")
            .setSummary("error pattern '(deleted)' is new");
    expected.getFindingsBuilder(0).setSubject("(deleted)");
    assertThat(read()).isEqualTo(expected.build());
    close();
    open();
    assertThat(read()).isEqualTo(expected.build());
    assertThat(versions()).hasSize(2).noneMatch(json -> json.contains("sword"));
  }

  @Test
  void deletedProfiles_takeOnlyTheirServicesFunctionOutOfTheEvidence() throws InterruptedException {
    Incident.Builder incident = detected();
    incident
        .getRootCauseBuilder()
        .addSuspectsBuilder()
        .addDetailsBuilder()
        .setService("checkout")
        .setFunction("Risk.stressLoss")
        .setText("Risk.stressLoss takes more CPU");
    write(incident);

    delete(Signal.PROFILES, Filter.equal(Field.intrinsic("service"), Value.of("cart")));
    assertThat(read()).isEqualTo(incident.build());

    delete(Signal.PROFILES, Filter.equal(Field.intrinsic("service"), Value.of("checkout")));
    assertThat(read().toString())
        .contains("(deleted) takes more CPU", "swordfish")
        .doesNotContain("stressLoss");
  }

  @Test
  void deletedSpans_takeTheirErrorAndTheirAttributeOutOfASharedCause() throws InterruptedException {
    for (SharedCause.Kind kind :
        List.of(SharedCause.Kind.KIND_ERROR, SharedCause.Kind.KIND_ATTRIBUTE)) {
      boolean isError = kind == SharedCause.Kind.KIND_ERROR;
      String value = isError ? "no key * for alice" : "alice";
      Incident.Builder incident = detected();
      incident
          .getRootCauseBuilder()
          .getSharedBuilder()
          .setKind(kind)
          .setAttribute("user.name")
          .setValue(value)
          .setSubject("it is \"" + value + "\"");
      write(incident.setTitle("Requests with user.name=" + value + " are slow"));

      delete(
          Signal.TRACES,
          isError
              ? new Filter.Word(Field.intrinsic("status_message"), "alice")
              : Filter.equal(Field.attribute(Level.ITEM, "user.name"), Value.of("alice")));

      assertThat(read().toString()).as(kind.name()).doesNotContain("alice");
    }
  }

  @Test
  void deletionWithEscaped_masksAWordAfterAnEscape() throws InterruptedException {
    Incident.Builder incident = detected();
    incident.getFindingsBuilder(0).setSubject("failed\\nTimeout");
    write(incident);

    delete(Signal.LOGS, new Filter.Word(BODY, "timeout"));

    assertThat(read().getFindings(0).getSubject()).isEqualTo("(deleted)");
  }

  @Test
  void deletionAsWritten_keepsAQuoteWithTheWordAfterAnEscape() throws Exception {
    Incident.Builder incident = detected();
    incident.getFindingsBuilder(0).setSubject("login of CORP\\tsmithson failed");
    write(incident);

    delete(Signal.LOGS, SearchBox.filter("smithson"), 7);
    delete(Signal.LOGS, SearchBox.filter("corp -smithson"), 7);
    assertThat(read()).isEqualTo(incident.build());

    delete(Signal.LOGS, SearchBox.filter("tsmithson"), 7);
    assertThat(read().getFindings(0).getSubject()).isEqualTo("(deleted)");
  }

  @Test
  void deletionByService_findsTheQuotesOfOneNamesake() throws InterruptedException {
    Incident.Builder incident = detected();
    for (String namespace : List.of("shop", "billing")) {
      incident
          .addFindingsBuilder()
          .setService(namespace + "/api")
          .setSubject("marlin of " + namespace);
      incident
          .addIdentitiesBuilder()
          .setShownAs(namespace + "/api")
          .setNamespace(namespace)
          .setName("api");
    }
    write(incident);

    delete(
        Signal.LOGS,
        Filter.and(
            Filter.ofServices(List.of("api")),
            Filter.ofServices(List.of("shop/api")),
            new Filter.Word(BODY, "marlin")));

    assertThat(read().getFindingsList())
        .extracting(IncidentFinding::getSubject)
        .containsExactly(MESSAGE, "(deleted)", "marlin of billing");
  }

  @Test
  void deletionOfOtherText_changesNothing() throws InterruptedException {
    write(detected());

    delete(Signal.LOGS, new Filter.Word(BODY, "error"));
    delete(Signal.LOGS, Filter.equal(Field.anyAttribute("service.name"), Value.of("checkout")));
    delete(Signal.LOGS, new Filter.Regex(BODY, "("));
    delete(Signal.METRICS, Filter.equal(Field.anyAttribute("job"), Value.of("checkout")));

    assertThat(read()).isEqualTo(detected().build());
  }

  @Test
  void alertThatResolvesAfterTheDeletion_doesNotWriteItsLabelAgain() throws InterruptedException {
    FiredRule rule =
        FiredRule.newBuilder()
            .setName("Locked")
            .setLanguage("promql")
            .putLabels("user_name", "kim")
            .putLabels("job", "shop")
            .putAnnotations("summary", "kim is locked out of shop")
            .build();
    Instant start = Instant.ofEpochSecond(1);
    report(incidents, rule, start, 0);

    delete(Signal.METRICS, Filter.equal(Field.anyAttribute("user.name"), Value.of("kim")));
    report(incidents, rule, start, 0);
    report(incidents, rule, start, UnixNanos.of(start.plusSeconds(1)));

    assertThat(read().getSummary()).isEqualTo("Locked: (deleted) is locked out of shop");
    assertThat(versions()).hasSize(2).noneMatch(json -> json.contains("kim"));
  }

  @Test
  void deletedHost_leavesTheOriginAndTheSuspects() throws InterruptedException {
    Incident.Builder incident = detected();
    incident.getOriginBuilder().setKind(IncidentOrigin.Kind.KIND_DEPENDENCY).setName("kim.example");
    incident
        .getRootCauseBuilder()
        .addSuspectsBuilder()
        .setType(GraphNode.Type.TYPE_DATABASE)
        .setService("kim.example");
    write(incident);

    delete(
        Signal.TRACES, Filter.equal(Field.anyAttribute("server.address"), Value.of("kim.example")));

    assertThat(read().getOrigin().getName()).isEqualTo("(deleted)");
    assertThat(versions()).noneMatch(json -> json.contains("kim"));
  }

  private static Incident.Builder detected() {
    return Incident.newBuilder()
        .setId("one")
        .setTitle("checkout: error \"" + MESSAGE.substring(0, 31) + "…\"")
        .setSummary("error pattern '" + MESSAGE + "' is new")
        .addFindings(
            IncidentFinding.newBuilder().setService("checkout").setSubject(MESSAGE).setSeen(0.25));
  }

  private void write(Incident.Builder incident) throws InterruptedException {
    var _ =
        incidents.change(
            TENANT, "one", "", known -> known.toBuilder().setIncident(incident).build());
  }

  private Incident read() {
    return incidents.find(TENANT, "one").orElseThrow().getIncident();
  }

  private List<String> versions() {
    DocumentKey key = new DocumentKey(Incidents.KIND, "one", "");
    return store.versions(TENANT, key).stream()
        .map(it -> store.read(TENANT, key, it.version()).orElseThrow().json())
        .toList();
  }

  private void delete(Signal signal, Filter filter) {
    delete(signal, filter, RowDeletion.FORMAT);
  }

  private void delete(Signal signal, Filter filter, int version) {
    byte[] payload = new RowDeletion(signal, filter, 0, Long.MAX_VALUE).toPayload();
    apply(
        new IngestFrame(FrameKind.DELETION, TENANT, 1, version, payload, 0, payload.length, null));
  }

  private void apply(IngestFrame frame) {
    store.consumer().apply(frame, new LogPosition(0, offset++));
  }

  private static void report(
      Incidents incidents, FiredRule rule, Instant start, long closedUnixNanos)
      throws InterruptedException {
    Incident alert =
        Incident.newBuilder()
            .setId("one")
            .setRule(rule)
            .setSummary(rule.getName() + ": " + rule.getAnnotationsOrThrow("summary"))
            .setStartUnixNano(UnixNanos.of(start))
            .setClosedUnixNano(closedUnixNanos)
            .build();
    new Trackers(incidents).of(TENANT).reportAlert(new Report(alert, Report.Weight.OPENS));
  }
}
