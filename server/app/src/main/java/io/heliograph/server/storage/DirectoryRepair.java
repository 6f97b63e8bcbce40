package io.heliograph.server.storage;

import static java.util.stream.Collectors.toSet;

import io.heliograph.base.inventory.Entry;
import io.heliograph.base.inventory.Finding;
import io.heliograph.base.inventory.Finding.Defect;
import io.heliograph.base.inventory.Inventory;
import io.heliograph.ingestlog.Signal;
import io.heliograph.metricstore.state.BlockFormat;
import io.heliograph.metricstore.state.ManifestRepair;
import io.heliograph.query.promql.SeriesThinner;
import io.heliograph.server.config.ConfigException;
import io.heliograph.storage.TenantDirectory;
import io.heliograph.storage.engine.directory.PartitionFormat;
import io.heliograph.storage.partition.PartitionVerifier;
import io.heliograph.upgrade.run.Upgrade;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Lets a server continue without files that are lost: rebuilds manifests, and accepts the loss of
 * data. It deletes nothing, and opens no store, so it needs no settings. Confined to one thread.
 */
public final class DirectoryRepair {

  private final DataDirectory directory;
  private final Inventories inventories;
  private final Instant now;
  private final Consumer<String> lines;

  private DirectoryRepair(DataDirectory directory, Instant now, Consumer<String> lines) {
    this.now = now;
    this.directory = directory;
    this.inventories = Inventories.check(directory.root());
    this.lines = lines;
  }

  /**
   * @param lines receives each finding, followed by what was done and what follows from it
   * @return the number of findings that remain
   * @throws ConfigException if a server uses the directory, or none ever has
   */
  public static int run(Path root, Instant now, Consumer<String> lines) throws IOException {
    DataDirectory.openToRead(root).close();
    try (DataDirectory directory = DataDirectory.open(root)) {
      Upgrade.of(root).run().forEach(lines);
      DirectoryRepair repair = new DirectoryRepair(directory, now, lines);
      repair.findCorruptPartitions();
      int found = repair.inventories.problems().size();
      for (String part : repair.inventories.parts().keySet()) {
        repair.repair(part);
      }
      List<Finding> left = Inventories.check(root).problems();
      left.forEach(each ->
          lines.accept(
              each.message() + "; start the server, and run heliograph documents accept-loss"));
      lines.accept("findings: %d; remaining: %d".formatted(found, left.size()));
      return left.size();
    }
  }

  /**
   * Only partitions that a server could not open are read: one corrupt page is no reason to give
   * one up.
   */
  private void findCorruptPartitions() {
    for (Inventory inventory : inventories.parts().values()) {
      for (Entry entry : inventory.entries()) {
        if (entry.role() == Entry.Role.CORRUPT) {
          PartitionVerifier.verify(entry.path()).stream()
              .findFirst()
              .ifPresent(message -> inventory.report(new Finding(entry, Defect.MISSING, message)));
        }
      }
    }
  }

  private void repair(String part) throws IOException {
    Inventory inventory = inventories.of(part);
    List<Finding> problems = inventory.problems();
    if (problems.isEmpty()) {
      return;
    }
    for (Finding finding : problems) {
      if (finding.isOfManifest()) {
        rebuild(part, finding);
      }
    }
    for (Finding finding : problems) {
      if (!finding.isOfManifest()
          && finding.defect() != Defect.UNKNOWN
          && !part.equals(DataSnapshots.DOCUMENTS)) {
        accept(part, finding);
      }
    }
    if (part.equals(DataSnapshots.METRICS)) {
      settleBlocks(inventory);
    }
    if (!inventory.save()) {
      throw new IOException("cannot write the inventory of " + part + "; check the disk");
    }
  }

  private void rebuild(String part, Finding finding) throws IOException {
    lines.accept(finding.message());
    moveAside(finding.path());
    Inventory inventory = inventories.of(part);
    inventory.accept(finding);
    if (!finding.path().startsWith(directory.root().resolve(part))) {
      note(
          "rebuilt: the inventory begins again with the files that exist. Any file that was lost with it goes unnoticed");
    } else if (part.equals(DataSnapshots.METRICS)) {
      boolean hadSpans =
          Files.isDirectory(directory.store(Signal.TRACES))
              && !TenantDirectory.all(directory.store(Signal.TRACES)).isEmpty();
      int blocks =
          ManifestRepair.rebuild(
              directory.store(Signal.METRICS), inventory, finding.entry(), hadSpans, now);
      note(
          "rebuilt from "
              + blocks
              + " blocks. Deleted points may have returned if their blocks were not rewritten yet, or are older copies: repeat recent deletions. Warnings about earlier gaps and cardinality limits are lost");
    } else {
      note("rebuilt: " + PartitionFormat.INSTANCE.rebuild(finding.path()));
    }
  }

  private void accept(String part, Finding finding) throws IOException {
    lines.accept(finding.message());
    // A block never changes, so another one under its name is no older copy of it.
    boolean isUsable = finding.defect() != Defect.MISSING && !part.equals(DataSnapshots.METRICS);
    if (isUsable) {
      note(
          "accepted: the server uses these files. If they are an older copy, data that was deleted since has returned: repeat those deletions");
      inventories.of(part).accept(finding);
    } else {
      moveAside(finding.path());
      note("accepted: the data is lost");
      inventories.of(part).accept(new Finding(finding.entry(), Defect.MISSING, finding.message()));
    }
    if (finding.defect() != Defect.LACKS_EDITS) {
      note("queries over the period of the missing data warn until it expires");
    }
  }

  private void settleBlocks(Inventory inventory) throws IOException {
    Set<Path> lost =
        inventory.entries().stream()
            .filter(each -> each.role() == Entry.Role.LOST)
            .map(Entry::path)
            .collect(toSet());
    ManifestRepair.remove(directory.store(Signal.METRICS), lost, SeriesThinner.COMPILER);
    for (Path block : BlockFormat.INSTANCE.unknownBlocks(directory.store(Signal.METRICS))) {
      lines.accept(Finding.unknown(block).message());
      moveAside(block);
    }
  }

  private void moveAside(Path path) throws IOException {
    directory.moveAside(path).ifPresent(target -> note("moved to " + target));
  }

  private void note(String text) {
    lines.accept("  " + text);
  }
}
