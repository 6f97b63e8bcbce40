package io.heliograph.query.team;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.heliograph.base.log.LogPosition;
import io.heliograph.documentstore.DocumentChange;
import io.heliograph.documentstore.DocumentKey;
import io.heliograph.documentstore.DocumentStore;
import io.heliograph.documentstore.DocumentVersion;
import io.heliograph.testkit.AllocatedBytes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A team that is not known with certainty grants nothing. */
class TeamsTest {
  private static final String TENANT = "default";
  private static final DocumentKey SHOP = DocumentKey.ofTeam("shop");
  private static final String ALL = "{\"services\": [\"*\"]}";

  @TempDir Path directory;

  private DocumentStore open() {
    return DocumentStore.open(directory, () -> 0);
  }

  private static void put(DocumentStore store, DocumentKey key, String json) {
    long base = store.newest(TENANT, key).map(DocumentVersion::version).orElse(0L);
    long offset = store.consumer().passedOffset(0);
    store
        .consumer()
        .apply(
            new DocumentChange(key, base, "", json)
                .toFrame(TENANT, 1 + offset, new UUID(1, offset)),
            new LogPosition(0, offset));
  }

  @Test
  void team_with_a_field_of_a_later_release_is_absent() {
    try (DocumentStore store = open()) {
      Teams teams = new Teams(store);
      put(store, SHOP, ALL);
      assertThat(teams.scope(TENANT, "shop").services().contains("ledger")).isTrue();

      put(store, SHOP, "{\"services\": [\"*\"], \"except\": [\"ledger\"]}");

      assertThatThrownBy(() -> teams.scope(TENANT, "shop")).hasMessageContaining("unreadable");
    }
  }

  @Test
  void status_does_not_look_up_teams_for_each_document() {
    try (DocumentStore store = open()) {
      put(store, SHOP, ALL);
      for (int i = 0; i < 1_000; i++) {
        put(store, new DocumentKey("alert-rule", "r" + i, ""), "{\"team\": \"shop\"}");
      }
      DocumentOwners owners = new DocumentOwners(store);
      Teams teams = new Teams(store);

      long status = AllocatedBytes.ofSecondRun(() -> owners.warning(TENANT));
      long lookup = AllocatedBytes.ofSecondRun(() -> teams.areUsedBy(TENANT));

      assertThat(status).isLessThan(100 * lookup);
    }
  }

  @Test
  void a_team_can_own_an_attribute_link() {
    DocumentKey link = new DocumentKey("attribute-link", "orders", "");
    try (DocumentStore store = open()) {
      put(store, link, "{\"team\": \"shop\"}");

      assertThat(new DocumentOwners(store).ownedBy(TENANT, "shop"))
          .singleElement()
          .satisfies(owned -> assertThat(owned.key()).isEqualTo(link));
    }
  }

  @Test
  void saving_an_unreadable_team_does_not_give_it_a_namespace() {
    String json = "{\"services\": [\"shop/*\"]}";
    try (DocumentStore store = open()) {
      Teams teams = new Teams(store);
      assertThat(teams.withNamespaced(TENANT, "shop", json)).contains("namespaced");
      assertThat(warnings(store, json)).isEmpty();

      put(store, SHOP, "{\"services\": [\"shop/*\"], \"unknown\": 1}");

      assertThat(teams.withNamespaced(TENANT, "shop", json)).isEqualTo(json);
      assertThat(warnings(store, json)).singleElement().asString().contains("shop/*");
      String explicit = "{\"services\": [\"shop/*\"], \"namespaced\": [\"shop/*\"]}";
      assertThat(teams.withNamespaced(TENANT, "shop", explicit)).isEqualTo(explicit);
    }
  }

  private static List<String> warnings(DocumentStore store, String json) {
    List<String> warnings = new ArrayList<>();
    String stored = new Teams(store).withNamespaced(TENANT, "shop", json);
    new TeamChanges(store).warn(TENANT, SHOP, Optional.of(stored), warnings::add);
    return warnings;
  }

  @Test
  void shared_document_that_an_editor_saved_on_an_older_server_is_no_team() {
    try (DocumentStore store = open()) {
      put(store, new DocumentKey("access-team", "shop", ""), ALL);
      assertThat(new Teams(store).all(TENANT)).isEmpty();
    }
  }

  @Test
  void lost_file_does_not_bring_back_an_earlier_version() throws IOException {
    try (DocumentStore store = open()) {
      put(store, SHOP, ALL);
      // A large file is not merged with the next one.
      put(
          store,
          new DocumentKey("dashboard", "large", ""),
          "{\"a\":" + new SplittableRandom(1).longs(12_000).boxed().toList() + "}");
    }
    try (DocumentStore store = open()) {
      put(store, SHOP, "{}");
    }
    try (Stream<Path> files = Files.list(directory)) {
      Files.write(
          files
              .filter(file -> file.toString().endsWith(".documents"))
              .max(Comparator.naturalOrder())
              .orElseThrow(),
          new byte[200]);
    }

    try (DocumentStore store = open()) {
      assertThat(store.newest(TENANT, SHOP).orElseThrow().version()).isOne();
      assertThat(new Teams(store).all(TENANT)).isEmpty();
      put(store, SHOP, "{}");
    }
    try (DocumentStore store = open()) {
      assertThat(new Teams(store).all(TENANT)).containsKey("shop");
    }
  }
}
