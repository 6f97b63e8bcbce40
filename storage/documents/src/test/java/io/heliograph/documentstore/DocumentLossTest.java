package io.heliograph.documentstore;

import static io.heliograph.documentstore.FedStore.TENANT;
import static io.heliograph.documentstore.FedStore.dashboard;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.heliograph.base.file.FileLinks;
import io.heliograph.base.file.StoreSnapshot;
import io.heliograph.documentstore.DocumentFile.Span;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DocumentLossTest {

  private final SplittableRandom random = new SplittableRandom(1);

  @TempDir Path directory;

  /** Each file is less than half as large as the one before, so none is merged. */
  @BeforeEach
  void writeThreeFiles() {
    try (FedStore fed = new FedStore(directory)) {
      for (int file = 1; file <= 3; file++) {
        byte[] noise = new byte[List.of(400_000, 100_000, 100).get(file - 1)];
        random.nextBytes(noise);
        fed.put(dashboard("d" + file), 0, "{\"a\": \"" + HexFormat.of().formatHex(noise) + "\"}");
        fed.commit();
      }
    }
    assertThat(file(2)).exists();
  }

  private Path file(int commit) {
    return directory.resolve(new Span(commit, commit).fileName());
  }

  private List<String> losses() {
    try (FedStore fed = new FedStore(directory)) {
      return fed.store.losses().stream().map(DocumentLoss::id).toList();
    }
  }

  private boolean accept(long first, long last) {
    try (FedStore fed = new FedStore(directory)) {
      return fed.store.accept(new DocumentLoss(first, last));
    }
  }

  private List<String> verify() throws IOException {
    List<String> corruption = new ArrayList<>();
    var _ = DocumentVerifier.verify(directory, corruption::add);
    return corruption;
  }

  @Test
  void corruptVersion_preventsSnapshots_untilItsDocumentIsSavedAgain(@TempDir Path snapshot)
      throws IOException {
    byte[] bytes = Files.readAllBytes(file(1));
    bytes[bytes.length / 2] ^= 1;
    Files.write(file(1), bytes);

    try (FedStore fed = new FedStore(directory)) {
      FileLinks links = new FileLinks(directory.resolve("..").normalize(), snapshot);
      StoreSnapshot taken = fed.store.consumer().snapshot(links);
      taken.capture();
      assertThatThrownBy(taken::finish).hasMessageEndingWith("a document is corrupt");
      assertThat(errorsAtRestore(snapshot)).singleElement().asString().contains("d1", TENANT);

      fed.put(dashboard("d1"), 1, "{}");
      fed.commit();
      taken.capture();
      taken.finish();
    }
    assertThat(errorsAtRestore(snapshot)).isEmpty();
    assertThat(verify()).as("the old version is still corrupt").hasSize(1);
  }

  private List<String> errorsAtRestore(Path snapshot) throws IOException {
    List<String> corruption = new ArrayList<>();
    DocumentVerifier.verifySnapshot(snapshot.resolve(directory.getFileName()), corruption::add);
    return corruption;
  }

  @ParameterizedTest
  @CsvSource({"1,missing", "2,missing", "3,missing", "1,zeroed", "3,zeroed", "2,truncated"})
  void loss_isReportedUntilItIsAccepted(int lost, String damage) throws IOException {
    byte[] bytes = Files.readAllBytes(file(lost));
    switch (damage) {
      case "missing" -> Files.delete(file(lost));
      case "zeroed" -> Files.write(file(lost), new byte[bytes.length]);
      default -> Files.write(file(lost), Arrays.copyOf(bytes, bytes.length / 2));
    }
    assertThat(losses()).containsExactly(lost + "-" + lost);
    assertThat(verify()).isNotEmpty();

    assertThat(accept(lost, lost)).isTrue();

    assertThat(verify()).isEmpty();
    try (FedStore fed = new FedStore(directory)) {
      assertThat(fed.store.warnings()).isEmpty();
      assertThat(fed.store.consumer().checkpointedOffset(0)).isEqualTo(lost == 3 ? 2 : 3);
      assertThat(fed.store.all(TENANT)).hasSize(2);
      assertThat(fed.json(dashboard("d" + lost))).isNull();
      fed.put(dashboard("later"), 0, "{}");
    }
    assertThat(losses()).isEmpty();
  }

  @Test
  void lossOfAllFiles_outlastsLaterCommits() throws IOException {
    for (int commit = 1; commit <= 3; commit++) {
      Files.delete(file(commit));
    }
    try (FedStore fed = new FedStore(directory)) {
      fed.put(dashboard("later"), 0, "{}");
    }

    assertThat(losses()).containsExactly("1-3");
  }

  @Test
  void acceptance_coversOnlyTheReportedLoss() throws IOException {
    Files.delete(file(1));
    Files.write(file(2), new byte[1]);
    assertThat(accept(1, 1)).isFalse();
    assertThat(accept(1, 3)).isFalse();
    assertThat(accept(1, 2)).isTrue();
    assertThat(accept(1, 2)).isFalse();
    assertThat(losses()).isEmpty();
    assertThat(file(2)).doesNotExist();

    Files.delete(file(3));

    assertThat(losses()).containsExactly("3-3");
  }
}
