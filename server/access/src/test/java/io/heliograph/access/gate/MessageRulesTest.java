package io.heliograph.access.gate;

import static io.heliograph.access.Permission.ADMINISTER;
import static io.heliograph.access.Permission.READ;
import static io.heliograph.access.Permission.WRITE;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Maps;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import io.grpc.Status;
import io.heliograph.api.v1.AlertReceiver;
import io.heliograph.api.v1.CheckDocumentRequest;
import io.heliograph.api.v1.DeleteDocumentRequest;
import io.heliograph.api.v1.DeleteLogRecordsRequest;
import io.heliograph.api.v1.DocumentInfo;
import io.heliograph.api.v1.DocumentKey;
import io.heliograph.api.v1.GetDocumentRequest;
import io.heliograph.api.v1.GetDocumentResponse;
import io.heliograph.api.v1.GetStatusResponse;
import io.heliograph.api.v1.ListDocumentVersionsRequest;
import io.heliograph.api.v1.ListDocumentsRequest;
import io.heliograph.api.v1.ListDocumentsResponse;
import io.heliograph.api.v1.ListLimitsResponse;
import io.heliograph.api.v1.PreviewDeletionRequest;
import io.heliograph.api.v1.PutDocumentRequest;
import io.heliograph.api.v1.PutSecretRequest;
import io.heliograph.api.v1.RevokeTokenRequest;
import io.heliograph.api.v1.TestReceiverRequest;
import io.heliograph.api.v1.WatchDocumentsRequest;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The decisions that depend on a call's request or response. */
class MessageRulesTest {
  private static final String PUT = "DocumentService/PutDocument";
  private static final String HIDDEN = "error: details require read permission for all tenants";

  private final GateFixture fixture = new GateFixture();

  private TestCall call(String method, String caller) {
    return TestCall.start(fixture.gate().grpc(), method, caller);
  }

  private static DocumentKey key(String kind, String owner) {
    return DocumentKey.newBuilder().setKind(kind).setName("n").setOwner(owner).build();
  }

  private static Map<String, Message> changes(DocumentKey key) {
    return Map.of(
        "PutDocument", PutDocumentRequest.newBuilder().setKey(key).build(),
        "CheckDocument", CheckDocumentRequest.newBuilder().setKey(key).build(),
        "DeleteDocument", DeleteDocumentRequest.newBuilder().setKey(key).build());
  }

  private static Map<String, Message> reads(DocumentKey key) {
    return Map.of(
        "GetDocument", GetDocumentRequest.newBuilder().setKey(key).build(),
        "ListDocumentVersions", ListDocumentVersionsRequest.newBuilder().setKey(key).build(),
        "ListDocuments", ListDocumentsRequest.newBuilder().setOwner(key.getOwner()).build(),
        "WatchDocuments", WatchDocumentsRequest.newBuilder().setOwner(key.getOwner()).build());
  }

  /** Each caller is ada. The lead administers a team, and the administrator the tenant. */
  private void assertAdmitted(Map<String, Message> requests, String expected) throws Exception {
    Map<String, String> callers = new LinkedHashMap<>();
    callers.put("editor", fixture.user("ada", WRITE));
    callers.put("lead", fixture.member("leads"));
    callers.put("administrator", fixture.user("ada", ADMINISTER));
    requests.forEach((method, request) -> {
      Map<String, String> admitted =
          Maps.filterValues(
              callers,
              caller -> call("DocumentService/" + method, caller).send(request).isAdmitted());
      assertThat(String.join(" ", admitted.keySet())).as(method).isEqualTo(expected);
    });
  }

  @ParameterizedTest
  @CsvSource({
    "dashboard, '', editor lead administrator",
    "dashboard, ada, editor lead administrator",
    "dashboard, bob, administrator",
    "alert-receiver, '', lead administrator",
    "alert-receiver, ada, administrator",
    "retention-rule, '', administrator",
    "access-team, '', administrator"
  })
  void document_is_changed_only_by_these_callers(String kind, String owner, String expected)
      throws Exception {
    assertAdmitted(changes(key(kind, owner)), expected);
  }

  @ParameterizedTest
  @CsvSource({
    "'', editor lead administrator",
    "ada, editor lead administrator",
    "bob, administrator"
  })
  void private_document_is_read_only_by_its_owner_and_administrators(String owner, String expected)
      throws Exception {
    assertAdmitted(reads(key("dashboard", owner)), expected);
  }

  @Test
  void denied_request_does_not_reach_the_service_and_is_audited_once() throws Exception {
    TestCall put = call(PUT, fixture.user("ada", WRITE));

    put.send(PutDocumentRequest.newBuilder().setKey(key("access-team", "")).build());
    put.send(PutDocumentRequest.newBuilder().setKey(key("dashboard", "")).build());
    put.cancel();

    assertThat(put.error()).startsWith("PERMISSION_DENIED: ada may not administer in the tenant");
    assertThat(put.received).containsExactly("cancel");
    assertThat(fixture.audited()).containsExactly("REFUSAL " + PUT + " " + put.error());
  }

  /** The request as the audit log has it. */
  private String audited(Message.Builder request) throws InterruptedException {
    call(PUT, fixture.token(ADMINISTER)).send(request.build()).end(Status.OK);
    return fixture.events.getLast().request();
  }

  @Test
  void audit_log_has_no_secrets() throws Exception {
    DocumentKey receiver = key("alert-receiver", "");
    String shown = "key { kind: \"alert-receiver\" name: \"n\" }";

    assertThat(audited(PutSecretRequest.newBuilder().setName("n").setValue("T0KEN")))
        .isEqualTo("name: \"n\"");
    assertThat(audited(PutDocumentRequest.newBuilder().setKey(receiver).setJson("T0KEN")))
        .isEqualTo(shown);
    assertThat(audited(CheckDocumentRequest.newBuilder().setKey(receiver).setJson("T0KEN")))
        .isEqualTo(shown);
    assertThat(
            audited(
                TestReceiverRequest.newBuilder()
                    .setUnsaved(AlertReceiver.newBuilder().setUrl("T0KEN"))))
        .isEmpty();
    assertThat(audited(RevokeTokenRequest.newBuilder().setId("hg_0123456789abcdef_T0KEN")))
        .isEmpty();
  }

  @Test
  void audit_log_has_revoked_ids_and_the_content_of_teams_and_retention_rules() throws Exception {
    assertThat(audited(RevokeTokenRequest.newBuilder().setId("0123456789abcdef")))
        .contains("0123456789abcdef");
    for (String kind : List.of("access-team", "retention-rule")) {
      assertThat(audited(PutDocumentRequest.newBuilder().setKey(key(kind, "")).setJson("{}")))
          .endsWith("json: \"{}\"");
    }
  }

  /** The SHA-256 of "abc" begins with ba78, and that of "1" with 6b86. */
  @Test
  void audit_log_has_the_fields_of_a_deletion_but_only_checksums_of_its_values() throws Exception {
    String deletion =
        """
        filter { all_of { \
        filters { condition { attribute: "user" value { string_value: "abc" } } } \
        filters { condition { intrinsic: "body" value { array_value { \
        values { bytes_value: "abc" } values { int_value: 1 } } } } } } } \
        query: "abc" range { end_unix_nano: 5 }\
        """;

    assertThat(audited(TextFormat.parse(deletion, DeleteLogRecordsRequest.class).toBuilder()))
        .isEqualTo(
            deletion
                .replace("bytes_value", "string_value")
                .replace("abc", "sha256:ba78")
                .replace("int_value: 1", "string_value: \"sha256:6b86\""));
    assertThat(
            audited(
                TextFormat.parse("log_records { query: 'abc' }", PreviewDeletionRequest.class)
                    .toBuilder()))
        .isEqualTo("log_records { query: \"sha256:ba78\" }");
  }

  @ParameterizedTest
  @CsvSource({
    "alert-receiver, shop, editors, ***",
    "alert-receiver, shop, leads, T0KEN",
    "alert-receiver, '', leads, ***",
    "dashboard, shop, viewers, T0KEN"
  })
  void credentials_of_a_receiver_are_shown_only_to_the_administrators_of_its_team(
      String kind, String team, String group, String shown) throws Exception {
    GetDocumentResponse document =
        GetDocumentResponse.newBuilder()
            .setInfo(DocumentInfo.newBuilder().setKey(key(kind, "")).setTeam(team))
            .setJson("{\"password\":\"T0KEN\"}")
            .build();

    assertThat(call("DocumentService/GetDocument", fixture.member(group)).respond(document))
        .isEqualTo(document.toBuilder().setJson("{\"password\":\"" + shown + "\"}").build());
    var list =
        ListDocumentsResponse.newBuilder()
            .addDocuments(document.getInfo().toBuilder().setJson(document.getJson()));
    assertThat(call("DocumentService/ListDocuments", fixture.member(group)).respond(list.build()))
        .asString()
        .contains(shown);
  }

  @Test
  void status_shows_paths_and_errors_only_to_readers_of_all_tenants() throws Exception {
    String method = "AdminService/GetStatus";
    Message whole = status("/data", "tenant b is corrupt", "set_aside_frames: 'b/7'");

    assertThat(call(method, fixture.token(READ)).respond(whole)).isEqualTo(whole);
    assertThat(call(method, fixture.token(ADMINISTER, "firm")).respond(whole))
        .isEqualTo(status("", HIDDEN, ""));
  }

  @Test
  void status_of_a_healthy_single_server_gains_no_error_and_no_cluster() throws Exception {
    Message healthy = TextFormat.parse("stores {} documents {}", GetStatusResponse.class);

    assertThat(call("AdminService/GetStatus", fixture.token(READ, "firm")).respond(healthy))
        .isEqualTo(healthy);
  }

  @Test
  void shared_limits_are_shown_only_to_readers_of_all_tenants() throws Exception {
    String method = "AdminService/ListLimits";
    ListLimitsResponse all =
        TextFormat.parse(
            "limits { name: 'series' } limits { is_shared: true }", ListLimitsResponse.class);

    assertThat(call(method, fixture.token(READ)).respond(all)).isEqualTo(all);
    assertThat(call(method, fixture.token(ADMINISTER, "firm")).respond(all))
        .isEqualTo(all.toBuilder().removeLimits(1).build());
  }

  private static Message status(String directory, String error, String frames) throws IOException {
    String shard =
        "stores { failure: '%1$s' %2$s } cluster { servers { trouble: '%1$s' } }"
            .formatted(error, frames);
    return TextFormat.parse(
        "data_directory: '%1$s' documents { failure: '%2$s' } %3$s shards { %3$s }"
            .formatted(directory, error, shard),
        GetStatusResponse.class);
  }
}
