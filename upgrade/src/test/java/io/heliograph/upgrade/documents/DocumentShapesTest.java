package io.heliograph.upgrade.documents;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.util.JsonFormat;
import io.heliograph.api.v1.GetIncidentResponse;
import io.heliograph.api.v1.Incident;
import io.heliograph.api.v1.IncidentEvent;
import io.heliograph.api.v1.IncidentPart;
import io.heliograph.base.file.DiskSpace;
import io.heliograph.base.inventory.Inventory;
import io.heliograph.base.log.LogPosition;
import io.heliograph.documentstore.DocumentChange;
import io.heliograph.documentstore.DocumentFilter;
import io.heliograph.documentstore.DocumentKey;
import io.heliograph.documentstore.DocumentStore;
import java.nio.file.Path;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DocumentShapesTest {

  private static final DocumentKey INCIDENT = new DocumentKey("incident", "a", "");

  @TempDir private Path directory;

  private DocumentStore open() {
    return DocumentStore.open(
        directory,
        () -> 0,
        DiskSpace.UNLIMITED,
        DocumentFilter.NONE,
        new DocumentShapes(),
        _ -> DocumentFilter.NONE,
        Inventory.NONE);
  }

  /** Reads a document that has come from a frame, and again once it comes from a file. */
  private String read(DocumentKey key, String json) {
    String fromFrame;
    try (DocumentStore store = open()) {
      var frame = new DocumentChange(key, 0, "", json).toFrame("t", 1, new UUID(1, 1));
      store.consumer().apply(frame, new LogPosition(0, 0));
      fromFrame = store.read("t", key, 1).orElseThrow().json();
    }
    try (DocumentStore store = open()) {
      assertThat(store.read("t", key, 1).orElseThrow().json()).isEqualTo(fromFrame);
    }
    return fromFrame;
  }

  private GetIncidentResponse incident(String json) throws InvalidProtocolBufferException {
    GetIncidentResponse.Builder document = GetIncidentResponse.newBuilder();
    JsonFormat.parser().merge(read(INCIDENT, json), document);
    return document.build();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          detected: ledger: errors 4 %                  | KIND_SYMPTOM                   | ''
          ledger is anomalous again                     | KIND_SYMPTOM                   | ''
          ledger rolled back to 4.1                     | KIND_DEPLOY                    | ''
          Slow resolved                                 | KIND_ALERT                     | ''
          likely root cause: db; it was ledger          | KIND_VERDICT                   | ''
          incident b: incident c: acknowledged          | KIND_ACKNOWLEDGED              | ''
          acknowledgement withdrawn                     | KIND_ACKNOWLEDGEMENT_WITHDRAWN | ''
          labelled as noise: it has recovered           | KIND_LABEL                     | ''
          ledger recovered                              | KIND_RECOVERY                  | ''
          resolved, lasted 5 min                        | KIND_RESOLVED                  | ''
          resolved: no longer anomalous                 | KIND_CLOSED                    | ''
          resolved by a user                            | KIND_RESOLVED_BY_USER          | ''
          reopened: the fault continues                 | KIND_REOPENED                  | ''
          reopened by a user                            | KIND_REOPENED_BY_USER          | ''
          incident b is over, and was merged into this one | KIND_MERGED                 | ''
          detached from incident b                      | KIND_DETACHED                  | ''
          notified chat of the resolution               | KIND_NOTIFIED                  | chat
          failed to notify pager: it has recovered      | KIND_NOTIFICATION_FAILED       | pager
          something else                                | KIND_UNSPECIFIED               | ''
          """)
  void event_getsItsKindFromItsText(String text, IncidentEvent.Kind kind, String receiver)
      throws Exception {
    assertThat(incident("{\"events\": [{\"text\": \"" + text + "\"}]}").getEventsList())
        .containsExactly(
            IncidentEvent.newBuilder().setText(text).setKind(kind).setReceiver(receiver).build());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          a       | a      | 9 | ''
          state-a | states | 9 | ''
          a       | a      | 0 | , "resolution": {}
          a       | a      | 8 | , "reopening": {}, "reportedClosedUnixNano": "8"
          """)
  void incidentWithoutParts_getsOne(String id, String part, long closed, String decision)
      throws Exception {
    String json =
        """
        {"incident": {"id": "%s", "updatedUnixNano": "7", "endUnixNano": "6", "closedUnixNano": "9"%s}}
        """
            .formatted(id, decision);

    Incident incident = incident(json).getIncident();

    assertThat(incident.getWithoutPartsUnixNano()).isEqualTo(7);
    assertThat(incident.getPartsList())
        .containsExactly(
            IncidentPart.newBuilder()
                .setId(part)
                .setUpdatedUnixNano(7)
                .setEndUnixNano(6)
                .setClosedUnixNano(closed)
                .build());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{\"incident\": {\"id\": \"a\", \"parts\": [{\"id\": \"b\"}]}}",
        "{\"incident\": {\"id\": \"a\", \"rule\": {}}}",
        "{\"events\": [{\"text\": \"detected fired\", \"kind\": \"KIND_ALERT\"}]}",
        "{\"events\": 1, \"incident\": []}",
        "not JSON"
      })
  void currentOrInvalidIncident_staysAsItIs(String json) {
    assertThat(read(INCIDENT, json)).isEqualTo(json);
  }

  @Test
  void privateDocumentOfTheSameKind_staysAsItIs() {
    String json = "{\"events\": [{\"text\": \"acknowledged\"}]}";

    assertThat(read(new DocumentKey("incident", "a", "ann"), json)).isEqualTo(json);
  }

  @Test
  void credentialOfVersion1_keepsItsGrants_andHasNoTeams() {
    String old =
        """
        {"version":1,"kind":"TOKEN","principal":"token:ci","sha256":"00","created":"2026-01-01T00:00:00Z",\
        "origin":"token:admin","grants":[{"rights":["INGEST","READ"],"tenants":["a","b"]}]}\
        """;

    String json = read(new DocumentKey("credential", "id", ""), old);

    assertThat(json).isEqualTo(old.replace(":1,", ":2,").replace("}]}", "}],\"teams\":[]}"));
  }
}
