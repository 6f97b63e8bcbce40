package io.heliograph.base.inventory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.ImmutableRangeSet;
import com.google.common.collect.Range;
import io.heliograph.base.file.FileLinks;
import io.heliograph.base.warning.WarningKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each file holds its revision as text. */
class InventoryTest {

  @TempDir Path root;

  private Inventory open() {
    Inventory inventory =
        Inventory.open(
            root.resolve("inventory"),
            root.resolve("store"),
            entry -> Revision.of(Long.parseLong(Files.readString(entry.path()))));
    inventory.checkAll();
    return inventory;
  }

  private Path write(String name, long revision) throws IOException {
    return Files.writeString(
        Files.createDirectories(root.resolve("store")).resolve(name), Long.toString(revision));
  }

  private Path record(Inventory inventory, String name, long revision) throws IOException {
    Path file = write(name, revision);
    inventory.expect(
        Entry.data(
            file, Revision.of(revision), revision, new Content("shop", 100, 200, 300, "", 1)));
    assertThat(inventory.save()).isTrue();
    return file;
  }

  @Test
  void file_that_is_ahead_of_the_inventory_is_no_finding() throws IOException {
    record(open(), "a", 450);
    write("a", 500);
    write("unrecorded", 1);

    assertThat(open().findings()).isEmpty();
  }

  @Test
  void older_copy_warns_only_its_tenant_and_its_times() throws IOException {
    record(open(), "a", 450);
    write("a", 300);
    Inventory inventory = open();

    assertThat(inventory.problems())
        .map(Finding::defect)
        .containsExactly(Finding.Defect.LACKS_DATA);
    assertThat(inventory.warnings("shop", 200, 201)).hasSize(1);
    assertThat(inventory.warnings("shop", 201, 900)).isEmpty();
    assertThat(inventory.warnings("shop", 0, 100)).isEmpty();
    assertThat(inventory.warnings("other", 0, 900)).isEmpty();
  }

  @Test
  void forgotten_file_may_be_deleted() throws IOException {
    Inventory inventory = open();
    Path file = record(inventory, "a", 1);

    inventory.forget(List.of(file));
    Files.delete(file);

    assertThat(open().findings()).isEmpty();
  }

  @Test
  void returned_file_is_reported_until_its_owner_has_opened_it() throws IOException {
    Path file = record(open(), "a", 1);
    Files.delete(file);
    Inventory inventory = open();
    inventory.afterOpening(inventory.beforeOpening());
    assertThat(inventory.hasChanged()).isFalse();

    write("a", 1);
    inventory.watch(0);

    assertThat(inventory.hasChanged()).isTrue();
    assertThat(inventory.lacksDataOf("shop")).isTrue();
    inventory.afterOpening(inventory.beforeOpening());
    assertThat(inventory.findings()).isEmpty();
  }

  @Test
  void running_server_writes_its_manifest_and_its_inventory_again() throws IOException {
    Inventory inventory = open();
    Path manifest = write("manifest", 7);
    inventory.expectManifest(Entry.manifest(manifest, Revision.of(7), 7, 0), () -> {});
    inventory.save();
    FileLinks.deleteTree(root);

    inventory.watch(1);

    assertThat(manifest).hasContent("7");
    assertThat(open().entries()).map(Entry::path).containsExactly(manifest);
  }

  @Test
  void lost_inventory_stops_its_owner() throws IOException {
    record(open(), "a", 1);
    Files.delete(root.resolve("inventory"));

    assertThatThrownBy(open()::beforeOpening)
        .hasMessageContaining("missing file " + root.resolve("inventory"));
  }

  @Test
  void accepted_loss_warns_until_it_expires() throws IOException {
    Files.delete(record(open(), "a", 1));
    Inventory repairing = open();
    repairing.accept(repairing.findings().getFirst());
    repairing.save();
    Inventory inventory = open();
    inventory.afterOpening(inventory.beforeOpening());

    assertThat(inventory.problems()).isEmpty();
    inventory.dropExpired(lost -> lost.agedFromUnixNanos() < 300);
    assertThat(inventory.warnings("shop", 0, 900))
        .singleElement()
        .matches(WarningKind.DATA_LOST::matches);
    inventory.dropExpired(lost -> lost.agedFromUnixNanos() <= 300);
    assertThat(open().findings()).isEmpty();
  }

  @Test
  void inventory_that_cannot_be_written_does_not_report_what_retention_drops() throws IOException {
    Inventory inventory = open();
    Path file = record(inventory, "a", 1);
    Files.createDirectory(root.resolve("inventory.tmp"));

    inventory.forget(List.of(file));
    Files.delete(file);

    assertThat(open().findings()).isEmpty();
  }

  @Test
  void damaged_inventory_is_a_finding_and_never_a_crash() throws IOException {
    record(open(), "a", 1);
    Path file = root.resolve("inventory");
    byte[] intact = Files.readAllBytes(file);

    for (int length = 0; length < intact.length; length++) {
      Files.write(file, Arrays.copyOf(intact, length));
      assertThat(open().problems()).singleElement().matches(Finding::isOfManifest);
    }
  }

  @Test
  void loss_does_not_warn_queries_within_a_gap() throws IOException {
    Inventory before = open();
    Path file = write("a", 1);
    Content content =
        new Content(
            "shop", 100, 900, 300, "", 2, ImmutableRangeSet.of(Range.closedOpen(101L, 900L)));
    before.expect(Entry.data(file, Revision.of(1), 1, content));
    assertThat(before.save()).isTrue();
    Files.delete(file);

    Inventory inventory = open();
    assertThat(inventory.warnings("shop", 101, 900)).isEmpty();
    assertThat(inventory.warnings("shop", 100, 900)).hasSize(1);
    assertThat(inventory.warnings("shop", 101, 901)).hasSize(1);
  }

  @Test
  void file_that_is_dropped_on_a_full_disk_is_no_loss_beside_a_real_one() throws IOException {
    Inventory before = open();
    Path lost = record(before, "lost", 1);
    Path expired = record(before, "expired", 1);
    Files.delete(lost);
    Inventory inventory = open();
    // A directory in the place of the temporary file makes each save fail.
    Files.createDirectories(root.resolve("inventory.tmp").resolve("obstacle"));

    inventory.forget(List.of(expired));
    Files.delete(expired);

    assertThat(inventory.save()).isFalse();
    assertThat(open().findings()).map(Finding::path).containsExactly(lost);
  }
}
