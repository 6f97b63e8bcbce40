package io.heliograph.upgrade.documents;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.base.file.DiskSpace;
import io.heliograph.base.log.LogPosition;
import io.heliograph.documentstore.DocumentChange;
import io.heliograph.documentstore.DocumentFilter;
import io.heliograph.documentstore.DocumentKey;
import io.heliograph.documentstore.DocumentStore;
import io.heliograph.query.alert.AlertDocuments;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ManifestSecretsTest {

  private static final DocumentKey KEY = new DocumentKey("rule-file", "shop", "");
  private static final String RULES = "groups:\n- name: g\n";
  private static final String CLEAN = AlertDocuments.withText("{}", RULES);
  private static final String MIXED =
      AlertDocuments.withText(
          "{}", RULES + "---\n{apiVersion: v1, \"kind\": Secret, data: {key: swordfish}}");

  private static void change(DocumentStore store, int base, @Nullable String json) {
    store
        .consumer()
        .apply(
            new DocumentChange(KEY, base, "ann", json).toFrame("t", base + 1, new UUID(1, base)),
            new LogPosition(0, base));
  }

  private static List<String> history(DocumentStore store) {
    return store.versions("t", KEY).reversed().stream()
        .map(one -> store.read("t", KEY, one.version()).orElseThrow().json())
        .toList();
  }

  @Test
  void earlierVersions_areCleanedOnDisk(@TempDir Path directory) {
    try (DocumentStore release = DocumentStore.open(directory, () -> 0)) {
      change(release, 0, MIXED);
      change(release, 1, "not JSON");
      change(release, 2, "{}");
    }

    DocumentStore.open(
            directory,
            () -> 0,
            DiskSpace.UNLIMITED,
            new ManifestSecrets(),
            _ -> DocumentFilter.NONE)
        .close();

    try (DocumentStore unfiltered = DocumentStore.open(directory, () -> 0)) {
      assertThat(history(unfiltered)).containsExactly(CLEAN, "not JSON", "{}");
      assertThat(unfiltered.versions("t", KEY))
          .allMatch(one -> one.changedUnixNanos() == one.version());
    }
  }

  @Test
  void changes_areCleaned_whenAReleaseHasLoggedThem(@TempDir Path directory) {
    try (DocumentStore store =
        DocumentStore.open(
            directory,
            () -> 0,
            DiskSpace.UNLIMITED,
            new ManifestSecrets(),
            _ -> DocumentFilter.NONE)) {
      change(store, 0, MIXED);
      assertThat(history(store)).containsExactly(CLEAN);
    }
  }
}
