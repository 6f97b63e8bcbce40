package io.heliograph.documentstore;

import static io.heliograph.documentstore.FedStore.TENANT;
import static io.heliograph.documentstore.FedStore.dashboard;
import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.base.log.LogPosition;
import io.heliograph.ingestlog.FrameKind;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.TimeFrames;
import io.heliograph.testkit.AllocatedBytes;
import io.heliograph.testkit.fs.FaultFileSystem;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class DocumentStoreTest {

  private static final DocumentKey KEY = dashboard("orders");

  private final Path directory = FaultFileSystem.create().path("/documents");
  private FedStore fed = new FedStore(directory);

  @AfterEach
  void close() {
    fed.close();
  }

  private void reopen() {
    fed.close();
    fed = new FedStore(directory);
  }

  private static long made(ChangeResult verdict) {
    assertThat(verdict).isInstanceOf(ChangeResult.Done.class);
    return ((ChangeResult.Done) verdict).version().version();
  }

  @Test
  void document_round_trips() {
    String json =
        "{ \"title\": \"Örders\", \"folder\": \"Shop\",\n \"panels\": [{\"title\": \"no\"}] }";
    assertThat(made(fed.put(KEY, 0, json))).isEqualTo(1);

    for (int open = 0; open < 2; open++) {
      assertThat(fed.json(KEY)).isEqualTo(json);
      assertThat(fed.store.newest(TENANT, KEY))
          .hasValueSatisfying(version -> {
            assertThat(version.title()).isEqualTo("Örders");
            assertThat(version.folder()).isEqualTo("Shop");
            assertThat(version.principal()).isEqualTo("ann");
            assertThat(version.sizeBytes()).isEqualTo(json.length() + 1);
          });
      reopen();
    }
  }

  @Test
  void change_of_an_old_version_names_the_author_of_the_newest() {
    assertThat(made(fed.put(KEY, 0, "{\"a\": 1}"))).isEqualTo(1);
    assertThat(made(fed.put(KEY, 1, "{\"a\": 2}"))).isEqualTo(2);

    assertThat(fed.put(KEY, 1, "{\"a\": 3}"))
        .isEqualTo(new ChangeResult.Conflict(fed.store.newest(TENANT, KEY).orElseThrow()));
    assertThat(fed.put(KEY, 0, "{\"a\": 3}")).isInstanceOf(ChangeResult.Conflict.class);
    assertThat(fed.delete(KEY, 1)).isInstanceOf(ChangeResult.Conflict.class);
    assertThat(fed.json(KEY)).isEqualTo("{\"a\": 2}");
  }

  @Test
  void deleted_document_loses_its_history_and_can_be_created_again() {
    assertThat(fed.delete(KEY, 0)).isEqualTo(new ChangeResult.Unknown());
    assertThat(fed.put(KEY, 3, "{}")).isEqualTo(new ChangeResult.Unknown());
    fed.put(KEY, 0, "{\"a\": 1}");

    assertThat(made(fed.delete(KEY, 1))).isEqualTo(2);
    assertThat(fed.json(KEY)).isNull();
    assertThat(fed.store.all(TENANT)).isEmpty();
    assertThat(fed.versions(KEY)).containsExactly(2L);
    assertThat(fed.delete(KEY, 2)).isInstanceOf(ChangeResult.Conflict.class);
    assertThat(fed.put(KEY, 1, "{}")).isInstanceOf(ChangeResult.Conflict.class);

    assertThat(made(fed.put(KEY, 0, "{\"a\": 1}"))).isEqualTo(3);
    assertThat(fed.versions(KEY)).containsExactly(3L, 2L);
  }

  @Test
  void deletion_erases_the_versions_in_a_file_that_no_commit_merges() throws IOException {
    fed.put(KEY, 0, "{\"title\": \"swordfish\", \"team\": \"shop\"}");
    byte[] noise = new byte[200_000];
    new Random(1).nextBytes(noise);
    String large = "{\"a\": \"" + HexFormat.of().formatHex(noise) + "\"}";
    fed.put(dashboard("large"), 0, large);
    reopen();
    assertThat(filesHave("swordfish")).isTrue();
    fed.put(dashboard("small"), 0, "{}");
    fed.store.consumer().checkpoint(0, 0);

    fed.delete(KEY, 1);
    fed.store.consumer().checkpoint(0, 0);

    for (int open = 0; open < 2; open++) {
      assertThat(filesHave("swordfish")).isFalse();
      assertThat(fed.store.read(TENANT, KEY, 1))
          .map(Document::json)
          .hasValue("{\"team\":\"shop\"}");
      assertThat(fed.json(dashboard("large"))).isEqualTo(large);
      reopen();
    }
  }

  private boolean filesHave(String text) throws IOException {
    for (Path file : DocumentFiles.list(directory, "")) {
      if (new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1).contains(text)) {
        return true;
      }
    }
    return false;
  }

  @Test
  void deleted_silence_keeps_its_versions_for_30_days() {
    DocumentKey silence = new DocumentKey("alert-silence", "night", "");
    fed.put(silence, 0, "{\"a\": 1}");
    fed.delete(silence, 1);
    reopen();
    assertThat(fed.versions(silence)).containsExactly(2L, 1L);

    Instant later = Instant.EPOCH.plusNanos(fed.store.logUnixNanos()).plus(Duration.ofDays(30));
    fed.store.consumer().apply(TimeFrames.frame(later), new LogPosition(0, 2));
    reopen();

    assertThat(fed.versions(silence)).containsExactly(2L);
    assertThat(fed.store.read(TENANT, silence, 1)).map(Document::json).hasValue("{}");
  }

  @Test
  void repeated_request_gets_the_same_result_and_changes_nothing() {
    UUID first = UUID.randomUUID();
    UUID rejected = UUID.randomUUID();
    DocumentChange change = new DocumentChange(KEY, 0, "ann", "{}");
    ChangeResult done = fed.change(change, first);
    ChangeResult conflict = fed.change(change, rejected);
    fed.put(KEY, 1, "{\"a\": 1}");
    fed.delete(KEY, 2);

    for (int open = 0; open < 2; open++) {
      assertThat(fed.change(change, first)).isEqualTo(done);
      assertThat(fed.change(change, rejected)).isEqualTo(conflict);
      assertThat(fed.versions(KEY)).containsExactly(3L);
      reopen();
    }
  }

  @Test
  void statistics_follow_each_change_without_visiting_the_documents() {
    for (int version = 0; version < 60; version++) {
      fed.put(KEY, version, "{}");
    }
    for (int i = 0; i < 1_000; i++) {
      fed.put(dashboard("d" + i), 0, "{}");
    }
    fed.delete(dashboard("d0"), 1);
    fed.put(DocumentKey.ofNote("n"), 0, "{}");
    long bytesEach = StoredJson.of(new byte[] {'{', '}'}).length();

    for (int open = 0; open < 2; open++) {
      assertThat(fed.store.statistics(TENANT))
          .isEqualTo(new DocumentStatistics(1_000, 1_051, 1_051 * bytesEach));
      assertThat(AllocatedBytes.ofSecondRun(() -> fed.store.statistics(TENANT))).isLessThan(1_000);
      reopen();
    }
  }

  @Test
  void last_fifty_versions_are_kept() {
    for (int version = 0; version < 120; version++) {
      fed.put(KEY, version, "{\"a\": " + version + "}");
      if (version % 7 == 0) {
        fed.commit();
      }
    }
    for (int open = 0; open < 2; open++) {
      assertThat(fed.versions(KEY)).hasSize(50).startsWith(120L).endsWith(71L);
      assertThat(fed.store.read(TENANT, KEY, 71)).map(Document::json).hasValue("{\"a\": 70}");
      assertThat(fed.store.read(TENANT, KEY, 70)).isEmpty();
      reopen();
    }
  }

  @Test
  @Tag("slow")
  void document_above_the_limit_is_rejected_and_deleted_ones_expire() {
    int most = TenantDocuments.DOCUMENTS_MAX;
    for (int i = 0; i < most; i++) {
      fed.put(dashboard("d" + i), 0, "{}");
    }
    assertThat(fed.put(KEY, 0, "{}")).isEqualTo(new ChangeResult.Full("documents", most));
    assertThat(fed.change(new DocumentChange(KEY, 0, "", "{}").withQuotas(), UUID.randomUUID()))
        .isEqualTo(new ChangeResult.Full("documents", most));
    assertThat(fed.put(DocumentKey.ofNote("n"), 0, "{}")).isInstanceOf(ChangeResult.Done.class);
    for (int i = 0; i <= most; i++) {
      fed.delete(dashboard("d" + i), 1);
      fed.put(dashboard("d" + (most + i)), 0, "{}");
    }
    for (int open = 0; open < 2; open++) {
      assertThat(fed.versions(dashboard("d0"))).isEmpty();
      assertThat(fed.versions(dashboard("d1"))).containsExactly(2L);
      assertThat(fed.store.all(TENANT)).hasSize(most);
      reopen();
    }
  }

  @Test
  void notes_do_not_count_as_documents_and_the_least_recently_changed_is_evicted() {
    int most = TenantDocuments.NOTES_MAX;
    for (int i = 0; i < most; i++) {
      fed.put(DocumentKey.ofNote("n" + i), 0, "{}");
    }
    fed.put(DocumentKey.ofNote("n0"), 1, "{}");
    fed.commit();
    assertThat(fed.put(DocumentKey.ofNote("new"), 0, "{}")).isInstanceOf(ChangeResult.Done.class);
    assertThat(fed.put(KEY, 0, "{}")).isInstanceOf(ChangeResult.Done.class);
    for (int open = 0; open < 2; open++) {
      assertThat(fed.versions(DocumentKey.ofNote("n0"))).containsExactly(2L, 1L);
      assertThat(fed.versions(DocumentKey.ofNote("n1"))).isEmpty();
      assertThat(fed.store.notes(TENANT)).hasSize(most);
      assertThat(fed.store.all(TENANT)).hasSize(1);
      assertThat(fed.store.limitUses())
          .filteredOn(use -> use.ratio() >= 1)
          .map(use -> use.limit().name())
          .containsExactly("notes");
      reopen();
    }
  }

  @Test
  void subscriber_is_notified_of_the_newest_version_of_each_document() throws InterruptedException {
    fed.put(KEY, 0, "{}");
    try (DocumentSubscription changes = fed.store.subscribe(TENANT);
        DocumentSubscription others = fed.store.subscribe("other")) {
      fed.put(KEY, 1, "{}");
      fed.put(dashboard("b"), 0, "{}");
      fed.put(KEY, 2, "{}");
      assertThat(changes.next(Duration.ZERO))
          .extracting(version -> version.key().name() + " " + version.version())
          .containsExactly("b 1", "orders 3");
      assertThat(changes.next(Duration.ZERO)).isEmpty();
      assertThat(others.next(Duration.ZERO)).isEmpty();
    }
  }

  @Test
  void invalid_frame_is_counted_and_does_not_stop_the_store() {
    byte[] payload = {9, 9, 9};
    UUID id = UUID.randomUUID();
    var verdict = fed.store.outcomes().await(id);
    fed.apply(new IngestFrame(FrameKind.DOCUMENT, TENANT, 1, 1, payload, 0, 3, id), 0);

    assertThat(verdict.join()).isInstanceOf(ChangeResult.Malformed.class);
    assertThat(fed.store.consumer().omitted()).containsExactly(Map.entry("malformed", 1L));
    assertThat(made(fed.put(KEY, 0, "{}"))).isEqualTo(1);
  }

  @Test
  void only_accepted_changes_count_towards_the_tenant_limit() {
    int most = DocumentState.TENANTS_MAX;
    for (int i = 0; i <= most; i++) {
      assertThat(fed.change("typo-" + i, new DocumentChange(KEY, 1, "ann", null), new UUID(1, i)))
          .isEqualTo(new ChangeResult.Unknown());
    }
    assertThat(fed.store.tenants()).isEmpty();
    reopen();
    assertThat(fed.store.tenants()).isEmpty();

    DocumentChange create = new DocumentChange(KEY, 0, "ann", "{}");
    for (int i = 0; i < most; i++) {
      assertThat(made(fed.change("team-" + i, create, new UUID(2, i)))).isEqualTo(1);
    }
    assertThat(fed.change("typo-0", create, new UUID(3, 0)))
        .isEqualTo(new ChangeResult.Full("tenants with documents", most));
  }

  @Test
  void change_rejected_before_the_first_document_is_rejected_again() {
    DocumentChange delete = new DocumentChange(KEY, 1, "ann", null);
    UUID request = new UUID(1, 1);
    assertThat(fed.change(delete, request)).isEqualTo(new ChangeResult.Unknown());
    reopen();
    fed.put(KEY, 0, "{}");

    assertThat(fed.change(delete, request)).isEqualTo(new ChangeResult.Unknown());
  }

  @Test
  @Tag("slow")
  void receipts_leave_room_for_users_only_in_changes_with_quotas() {
    for (int i = 0; i < TenantDocuments.DOCUMENTS_MAX; i++) {
      fed.put(new DocumentKey("alert-receipt", "r" + i, ""), 0, "{}");
    }
    DocumentChange change = new DocumentChange(KEY, 0, "ann", "{}");

    assertThat(fed.change(change, UUID.randomUUID())).isInstanceOf(ChangeResult.Full.class);
    assertThat(fed.change(change.withQuotas(), UUID.randomUUID()))
        .isInstanceOf(ChangeResult.Done.class);
    reopen();
    assertThat(fed.store.limitUses())
        .map(use -> use.limit().name() + " " + use.used())
        .containsExactly("documents 1", "notification_receipts 10000");
  }

  @Test
  void list_of_a_kind_is_rebuilt_only_when_that_kind_changes() {
    fed.put(KEY, 0, "{}");
    List<DocumentVersion> list = fed.store.ofKind(TENANT, KEY.kind());
    fed.put(new DocumentKey("incident", "i", ""), 0, "{}");
    assertThat(fed.store.ofKind(TENANT, KEY.kind())).hasSize(1).isSameAs(list);
    fed.delete(KEY, 1);
    assertThat(fed.store.ofKind(TENANT, KEY.kind())).isEmpty();
  }
}
