package io.heliograph.base.inventory;

import static java.util.Objects.requireNonNullElse;

import io.heliograph.base.file.CorruptFileException;
import io.heliograph.base.file.FileLinks;
import io.heliograph.base.file.StorageException;
import io.heliograph.base.file.StorageUnavailableException;
import io.heliograph.base.warning.Warning;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The files that a store or the ingest log should have, and how the disk differs from that.
 *
 * <p>A listing of a directory cannot tell a lost file from one that never existed. So the owner
 * records its files here, by one rule: <b>the inventory may lag behind the disk, but never
 * leads</b>. The owner calls {@link #expect} after a file is durable, and {@link #forget} before it
 * deletes one. No crash can then cause a {@link Finding}.
 *
 * <p>Example: a partition commits up to offset 500, and the server is killed while the inventory
 * still has 450. The next start finds 500, which is no finding. If it finds 300 or nothing, the
 * store opens without the partition and leaves its files alone. Queries over the partition's times
 * warn. When an operator puts it back, {@link #watch} notices, and the store opens its files again.
 *
 * <p>Thread-safe. Methods that only read findings never block.
 */
public final class Inventory {

  /** The empty file in a directory that has an inventory. No tenant's directory has this name. */
  public static final String MARKER = ".inventoried";

  /** Records nothing, for a store that is opened on its own. */
  public static final Inventory NONE = new Inventory(null, Entry::revision);

  private static final Logger LOG = LoggerFactory.getLogger(Inventory.class);

  /** A lost directory can have thousands of files, and each response has its warnings. */
  private static final int WARNINGS_MAX = 8;

  private final @Nullable StoredEntries entries;
  private final Probe probe;

  /** The result of the last check of each entry, and the unknown files. */
  private final Map<Path, Finding> found = new ConcurrentHashMap<>();

  /** The findings when the owner last opened its files. It does not use those files. */
  private final Map<Path, Finding> withheld = new ConcurrentHashMap<>();

  /** The files in which the owner has found more than a probe sees, as they were then. */
  private final Map<Path, Stamp> corrupt = new ConcurrentHashMap<>();

  /** The files that {@link #watch} checks next. Confined to the thread that calls it. */
  private final Queue<Path> unchecked = new ArrayDeque<>();

  private Inventory(@Nullable StoredEntries entries, Probe probe) {
    this.entries = entries;
    this.probe = probe;
  }

  /**
   * Reads an inventory, and checks its manifests. Changes nothing. A missing or corrupt inventory
   * is a finding about a manifest.
   *
   * @param directory contains the files that it lists, but not the inventory's own {@code file}
   * @throws StorageException if a file cannot be read, or has an unknown version
   */
  public static Inventory open(Path file, Path directory, Probe probe) {
    StoredEntries entries = new StoredEntries(new InventoryFile(file, directory));
    Inventory inventory = new Inventory(entries, probe);
    try {
      entries.read();
    } catch (NoSuchFileException | CorruptFileException e) {
      String message = e instanceof NoSuchFileException ? "missing file " + file : e.getMessage();
      Entry own = Entry.manifest(file, Revision.of(0), 0, 0);
      inventory.report(new Finding(own, Finding.Defect.MISSING, requireNonNullElse(message, "")));
    }
    entries.all().stream()
        .filter(entry -> entry.role() == Entry.Role.MANIFEST)
        .forEach(inventory::check);
    return inventory;
  }

  /** Compares all entries with the disk. */
  public void checkAll() {
    entries().forEach(this::check);
  }

  /** Records a durable file, or its new revision. {@link #save} makes the record durable. */
  public void expect(Entry entry) {
    if (entries != null) {
      entries.put(entry);
    }
  }

  /**
   * Writes a manifest and records it. While the server runs, the manifest is written again if it is
   * removed or replaced.
   *
   * @param write replaces the file durably; it does nothing for a manifest that was just read
   */
  public void expectManifest(Entry entry, Runnable write) {
    if (entries == null) {
      write.run();
    } else {
      entries.replaceManifest(entry, write);
      found.remove(entry.path());
    }
  }

  /**
   * Durably removes the entries of files that the owner is about to delete.
   *
   * <p>Retention must be able to free a full disk. If the inventory cannot be written, it is
   * therefore deleted until the next save, unless it is the only evidence of a loss. Empty files
   * then name the forgotten entries.
   */
  public void forget(Collection<Path> paths) {
    if (entries == null || paths.stream().filter(entries::remove).toList().isEmpty()) {
      return;
    }
    paths.forEach(found::remove);
    paths.forEach(withheld::remove);
    paths.forEach(corrupt::remove);
    if (save()) {
      return;
    }
    if (findings().isEmpty()) {
      entries.deleteFile();
      return;
    }
    try {
      entries.withdraw(paths);
    } catch (StorageUnavailableException e) {
      LOG.warn(
          "cannot update the inventory; after a crash, it would report deleted files as missing: {}",
          paths,
          e);
    }
  }

  /** Forgets the lost data that retention would have dropped, and deletes its remaining files. */
  public void dropExpired(Predicate<Content> isExpired) {
    List<Path> expired =
        withheld.values().stream()
            .filter(finding -> !finding.entry().content().tenant().isEmpty())
            .filter(finding -> isExpired.test(finding.entry().content()))
            .map(Finding::path)
            .toList();
    // The files go first: without its entry, a store would open the remains of a partition.
    for (Path path : expired) {
      try {
        FileLinks.deleteTree(path);
      } catch (IOException e) {
        throw new StorageUnavailableException("cannot delete expired data: " + path, e);
      }
      LOG.info("missing data has expired: {}", path);
    }
    forget(expired);
  }

  /** Writes the inventory if it has changed. Returns false if that failed; lagging is safe. */
  public boolean save() {
    try {
      if (entries != null) {
        entries.save();
      }
      return true;
    } catch (StorageUnavailableException e) {
      LOG.debug("cannot write the inventory; the next change retries", e);
      return false;
    }
  }

  /**
   * Withholds a file that the owner cannot open, until it changes.
   *
   * @return false if the inventory does not list it
   */
  public boolean withholdCorrupt(Path path, String message) throws IOException {
    Optional<Entry> entry = entry(path);
    if (entry.isPresent()) {
      Finding finding =
          new Finding(entry.get().as(Entry.Role.CORRUPT, path), Finding.Defect.MISSING, message);
      expect(finding.entry());
      corrupt.put(path, Stamp.of(path));
      found.put(path, finding);
      withheld.put(path, finding);
    }
    return entry.isPresent();
  }

  /** Adds a finding that only the owner can make. */
  public void report(Finding finding) {
    if (entries != null) {
      found.put(finding.path(), finding);
    }
  }

  /**
   * Returns the files that the owner must neither open nor change. It calls this before it opens
   * its files, also after a rollback.
   *
   * @throws StorageUnavailableException if a manifest is missing and cannot be written again
   */
  public Set<Path> beforeOpening() {
    if (entries == null) {
      return Set.of();
    }
    entries.restoreFiles();
    checkAll();
    Set<Path> paths = new HashSet<>();
    for (Finding finding : found.values()) {
      if (finding.isOfManifest()) {
        throw new StorageUnavailableException(
            "cannot open the store without its manifest", new IOException(finding.message()));
      } else if (finding.defect() != Finding.Defect.UNKNOWN) {
        withheld.put(finding.path(), finding);
        paths.add(finding.path());
      }
    }
    return Collections.unmodifiableSet(paths);
  }

  /**
   * Ends the warnings about files that have returned. Readers must see their data by now.
   *
   * @param skipped the result of {@link #beforeOpening}
   */
  public void afterOpening(Set<Path> skipped) {
    withheld.keySet().retainAll(skipped);
    save();
  }

  /** Whether a file has returned since the owner opened its files. */
  public boolean isRestored() {
    return !found.keySet().containsAll(withheld.keySet());
  }

  /** Whether a file was lost or has returned since the owner opened its files. */
  public boolean hasChanged() {
    return isRestored()
        || found.values().stream()
            .filter(finding -> !finding.isOfManifest())
            .filter(finding -> finding.defect() != Finding.Defect.UNKNOWN)
            .anyMatch(finding -> !withheld.containsKey(finding.path()));
  }

  /**
   * Checks the files that have a finding and the next few others, and writes lost manifests again.
   *
   * @param files the number of other files; a call checks none twice
   * @throws StorageException if a file cannot be read or written
   */
  public void watch(int files) {
    if (entries == null) {
      return;
    }
    if (unchecked.isEmpty()) {
      entries.all().forEach(entry -> unchecked.add(entry.path()));
    }
    found
        .values()
        .removeIf(
            finding -> finding.defect() == Finding.Defect.UNKNOWN && !Files.exists(finding.path()));
    List.copyOf(found.keySet()).forEach(path -> entry(path).ifPresent(this::check));
    for (int i = 0; i < files && !unchecked.isEmpty(); i++) {
      entry(unchecked.remove()).ifPresent(this::check);
    }
    entries.restoreFiles();
  }

  private void check(Entry entry) {
    if (entries == null || (entry.role() == Entry.Role.MANIFEST && entries.isHeld(entry.path()))) {
      return;
    }
    Optional<Finding> finding;
    try {
      Stamp stamp = corrupt.get(entry.path());
      if (stamp != null && stamp.equals(Stamp.of(entry.path()))) {
        return;
      }
      corrupt.remove(entry.path());
      finding = Finding.of(entry, probe);
    } catch (IOException e) {
      throw new StorageUnavailableException("cannot read " + entry.path(), e);
    }
    // The owner may have changed or dropped the file meanwhile.
    found.compute(
        entry.path(), (path, old) -> entry.equals(entries.at(path)) ? finding.orElse(null) : old);
  }

  public Optional<Entry> entry(Path path) {
    return Optional.ofNullable(entries == null ? null : entries.at(path));
  }

  public List<Entry> entries() {
    return entries == null ? List.of() : List.copyOf(entries.all());
  }

  /** The findings by path, with the files that have returned but are not open yet. */
  public List<Finding> findings() {
    Map<Path, Finding> all = new TreeMap<>(withheld);
    all.putAll(found);
    return List.copyOf(all.values());
  }

  /** The lost files that the owner does not use, so that something else may replace them. */
  public List<Finding> withheld() {
    return withheld.values().stream().filter(each -> found.containsKey(each.path())).toList();
  }

  /** Whether a file is missing or replaced, and its loss is not accepted. */
  public boolean lacksFiles() {
    return problems().stream().anyMatch(each -> each.defect() != Finding.Defect.UNKNOWN);
  }

  /** The findings that need an operator. */
  public List<Finding> problems() {
    return findings().stream().filter(Finding::isProblem).toList();
  }

  /** Whether some of a tenant's data is missing, and may return. */
  public boolean lacksDataOf(String tenant) {
    return !warnings(tenant, Long.MIN_VALUE, Long.MAX_VALUE).isEmpty();
  }

  /** The warnings for a query of a tenant over a time range, whose end is exclusive. */
  public List<Warning> warnings(String tenant, long startUnixNanos, long endUnixNanos) {
    if (found.isEmpty() && withheld.isEmpty()) {
      return List.of();
    }
    return findings().stream()
        .filter(each -> each.entry().content().overlaps(tenant, startUnixNanos, endUnixNanos))
        .limit(WARNINGS_MAX)
        .map(Finding::warning)
        .toList();
  }

  /**
   * Fails if data is missing. A copy would lack it without a warning, and in time would displace
   * the backups that have it.
   */
  public void checkFitToCopy(Path directory) {
    if (lacksFiles()) {
      // All tenants see this message, so it names no file.
      throw new CorruptFileException(directory, 0, "files are missing or replaced");
    }
  }

  /**
   * Accepts a loss. The owner then uses an older copy, or the file that has replaced a manifest.
   * Queries continue to warn about missing data until it expires.
   */
  public void accept(Finding finding) {
    if (entries == null) {
      return;
    }
    Path path = finding.path();
    entries.remove(path);
    found.remove(path);
    if (finding.isOfManifest() || finding.defect() == Finding.Defect.UNKNOWN) {
      return;
    }
    if (finding.defect() == Finding.Defect.MISSING) {
      entries.put(finding.entry().as(Entry.Role.LOST, path));
    } else if (finding.defect() == Finding.Defect.LACKS_DATA) {
      entries.put(
          finding.entry().as(Entry.Role.LOST, path.resolveSibling(path.getFileName() + ".newer")));
    }
  }

  /** Deletes the inventory, for a directory whose content is replaced as a whole. */
  public static void delete(Path file, Path directory) {
    new StoredEntries(new InventoryFile(file, directory)).deleteFile();
  }
}
