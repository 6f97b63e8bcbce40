package io.heliograph.upgrade.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.base.encoding.CheckedFile;
import io.heliograph.base.file.CorruptFileException;
import io.heliograph.base.inventory.Content;
import io.heliograph.base.inventory.Entry;
import io.heliograph.base.inventory.Inventory;
import io.heliograph.base.inventory.Revision;
import io.heliograph.testkit.fs.FaultFileSystem;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class InventoryConversionTest {

  private final FaultFileSystem disk = FaultFileSystem.create();
  private final Path root = disk.path("/data");
  private final Path file = root.resolve("inventory/logs");

  @BeforeEach
  void writeVersion1() {
    ByteOutput out = new ByteOutput(256);
    out.varint(2);
    for (String name : List.of("a", "b")) {
      out.string("shop/" + name);
      out.u8(0);
      LongStream.of(1, 2, 3).forEach(out::u64);
      out.string("shop");
      LongStream.of(4, 5, 6).forEach(out::u64);
      out.string("unit-" + name);
      out.varint(7_000);
    }
    new CheckedFile("HGIV", 1).write(file, out);
  }

  private Entry entry(String name) {
    return Entry.data(
        root.resolve("logs/shop/" + name),
        new Revision(1, 2),
        3,
        new Content("shop", 4, 5, 6, "unit-" + name, 7_000));
  }

  @Test
  void entries_are_kept() throws IOException {
    Steps.run(new InventoryConversion(), root, 1);
    assertThat(Inventory.open(file, root.resolve("logs"), Entry::revision).entries())
        .containsExactlyInAnyOrder(entry("a"), entry("b"));
  }

  /** If it were skipped, the server would report its version, and no repair could rebuild it. */
  @Test
  void corrupt_inventory_is_reported_as_corrupt() {
    disk.flipBit(file, 8 * 20);
    assertThatThrownBy(() -> Steps.run(new InventoryConversion(), root, 1))
        .isInstanceOf(CorruptFileException.class);
  }
}
