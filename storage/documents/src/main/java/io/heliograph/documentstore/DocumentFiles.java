package io.heliograph.documentstore;

import io.heliograph.base.file.CorruptFileException;
import io.heliograph.base.file.DurableFiles;
import io.heliograph.base.file.FileLinks;
import io.heliograph.base.file.StorageException;
import io.heliograph.base.file.StorageUnavailableException;
import io.heliograph.base.inventory.Inventory;
import io.heliograph.documentstore.DocumentFile.Span;
import io.heliograph.documentstore.FileCatalogue.Entry;
import io.heliograph.documentstore.FileCatalogue.Forgotten;
import io.heliograph.documentstore.Rejections.RejectedChange;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The store's directory. Each commit writes one file and merges in the preceding files that are not
 * much larger. There are therefore few files, and each document is rewritten only a few times. A
 * commit and its log position become durable when the file is renamed into place.
 *
 * <p>A missing or corrupt file is a {@link DocumentLoss}. Merges never cross it, so every startup
 * finds it again. Accepting it writes a file without documents for exactly its commits. For
 * example, with the files 1-4 and 10-12, the loss is 5-9. Once it is accepted, the directory is
 * complete, and so are its snapshots. If 1-4 is lost later, that is a new loss.
 *
 * <p>Guarded by the consumer's lock, except for {@link #losses} and {@link #precedesCorruption}.
 */
final class DocumentFiles {

  private static final Logger log = LoggerFactory.getLogger(DocumentFiles.class);

  /** Files smaller than this are merged by every commit. */
  private static final long SMALL_BYTES = 64 << 10;

  /** The maximum size of a merged file, because merges are built in memory. */
  private static final long LARGE_BYTES = 16 << 20;

  private final Path directory;
  private final Inventory inventory;

  /** Readable files in the order of their commits. */
  private final List<DocumentFile> files = new ArrayList<>();

  /** The losses that are not accepted, in the order of their commits. Immutable. */
  private volatile List<DocumentLoss> losses = List.of();

  /** The versions in the files before the last corrupt or missing one. Fixed after opening. */
  private final Set<DocumentVersion> beforeCorruption = new HashSet<>();

  private long nextCommit = 1;

  /** Files before this commit are not merged, because one of them was lost while the store ran. */
  private long firstMergedCommit;

  /** The file written last, if it is unknown whether it exists. */
  private @Nullable Path uncertainFile;

  private DocumentFiles(Path directory, Inventory inventory) {
    this.inventory = inventory;
    this.directory = directory;
  }

  /** The content that a commit adds. */
  record Commit(
      DocumentLogState log,
      Map<String, List<RejectedChange>> rejections,
      List<Forgotten> forgotten,
      List<StoredVersion> versions) {}

  /**
   * Opens a directory and removes the leftovers of an interrupted commit.
   *
   * @param documents receives the content of the files
   * @throws io.heliograph.base.file.UnknownVersionException if another version of the program wrote
   *     one of them
   */
  static DocumentFiles open(Path directory, DocumentState documents, Inventory inventory) {
    DocumentFiles opened = new DocumentFiles(directory, inventory);
    try {
      DurableFiles.createDirectories(directory);
      // The last file may not have been fsynced. Make it durable before relying on it.
      DurableFiles.forceDirectory(directory);
      List<Path> paths = list(directory, DocumentFile.SUFFIX);
      List<Path> merged = contained(paths);
      for (Path path : paths) {
        if (!merged.contains(path)) {
          opened.load(path, documents);
        }
      }
      long recorded = inventory.entry(directory).map(entry -> entry.revision().extent()).orElse(0L);
      opened.skipTo(
          Math.max(recorded, NewestCommit.read(directory)) + 1,
          "missing newest file in " + directory);
      opened.deleteLeftovers(merged);
      opened.record();
      inventory.afterOpening(inventory.beforeOpening());
      return opened;
    } catch (IOException e) {
      throw new StorageUnavailableException("cannot open document store: " + directory, e);
    }
  }

  /** The inputs of a merge are deleted only if its result is readable. */
  private void deleteLeftovers(List<Path> merged) throws IOException {
    for (Path path : merged) {
      if (files.stream().anyMatch(file -> file.span().contains(Span.of(path)))) {
        Files.delete(path);
      }
    }
    for (Path temporary : list(directory, DurableFiles.TEMPORARY_SUFFIX)) {
      Files.delete(temporary);
    }
  }

  private void record() {
    if (nextCommit > 1) {
      inventory.expect(DocumentProbe.entryOf(directory, nextCommit - 1));
    }
    inventory.save();
  }

  /** Lists the files with a suffix, sorted by name. */
  static List<Path> list(Path directory, String suffix) throws IOException {
    List<Path> found = new ArrayList<>();
    try (DirectoryStream<Path> paths = Files.newDirectoryStream(directory, "*" + suffix)) {
      paths.forEach(found::add);
    }
    found.sort(Comparator.comparing(path -> path.getFileName().toString()));
    return found;
  }

  /** The files whose commits another file also covers, left by an interrupted merge. */
  static List<Path> contained(List<Path> paths) {
    return paths.stream()
        .filter(path ->
            paths.stream()
                .anyMatch(other -> !other.equals(path) && Span.of(other).contains(Span.of(path))))
        .toList();
  }

  private void load(Path path, DocumentState documents) {
    Span span = Span.of(path);
    skipTo(span.first(), "missing file before " + path);
    nextCommit = span.last() + 1;
    read(path, documents, true);
  }

  /** Lets commits continue after a file was lost, by leaving all present files alone. */
  void continueAfterLoss() {
    firstMergedCommit = nextCommit;
    try {
      DurableFiles.createDirectories(directory);
    } catch (IOException e) {
      throw new StorageUnavailableException("cannot create document store: " + directory, e);
    }
    inventory.afterOpening(inventory.beforeOpening());
  }

  /** Records the commits before {@code commit} that no file has as lost. */
  private void skipTo(long commit, String detail) {
    if (commit > nextCommit) {
      lose(new Span(nextCommit, commit - 1), detail);
      nextCommit = commit;
    }
  }

  private void read(Path path, DocumentState documents, boolean mayRewrite) {
    byte[] bytes;
    try {
      bytes = catalogue(path);
    } catch (CorruptFileException e) {
      lose(Span.of(path), String.valueOf(e.getMessage()));
      return;
    }
    FileCatalogue catalogue = DocumentFile.decode(path, bytes);
    List<StoredVersion> written = DocumentFile.versions(path, catalogue, bytes.length);
    if (isTruncated(path, catalogue, bytes.length)) {
      // No merge could copy its versions, so every later commit would fail.
      lose(Span.of(path), "truncated file " + path);
      return;
    }
    List<StoredVersion> versions =
        written.stream().map(version -> version.filtered(documents.filter())).toList();
    if (mayRewrite && !versions.equals(written)) {
      rewrite(path, catalogue, versions);
      // After a failure, the path may have either content.
      read(path, documents, false);
      return;
    }
    documents.load(catalogue, versions);
    files.add(DocumentFile.of(path, catalogue, versions));
  }

  static boolean isTruncated(Path path, FileCatalogue catalogue, int catalogueBytes) {
    long contentBytes = catalogue.entries().stream().mapToLong(Entry::length).sum();
    try {
      return Files.size(path) < FileLayout.contentStart(catalogueBytes) + contentBytes;
    } catch (IOException e) {
      throw new StorageUnavailableException("cannot read document store file: " + path, e);
    }
  }

  private static FileCatalogue withVersions(FileCatalogue old, List<StoredVersion> versions) {
    return new FileCatalogue(
        old.log(), old.rejections(), old.forgotten(), versions.stream().map(Entry::of).toList());
  }

  private static void rewrite(Path path, FileCatalogue old, List<StoredVersion> versions) {
    FileCatalogue catalogue = withVersions(old, versions);
    try {
      DurableFiles.writeAtomically(path, FileLayout.encode(catalogue.encode(), versions));
    } catch (IOException | StorageException e) {
      log.warn(
          "cannot rewrite {}; its removed content is not served, but stays on disk until the next startup",
          path,
          e);
    }
  }

  private byte[] catalogue(Path path) {
    try {
      return FileLayout.catalogue(path, true);
    } catch (CorruptFileException e) {
      log.error("document file is corrupt; reading its copy instead: {}", e.getMessage());
      return FileLayout.catalogue(path, false);
    }
  }

  /** Adjacent losses are one, so deleting a corrupt file does not change the ID of its loss. */
  private void lose(Span span, String detail) {
    List<DocumentLoss> all = new ArrayList<>(losses);
    boolean isAdjacent = !all.isEmpty() && all.getLast().lastCommit() + 1 == span.first();
    all.add(
        new DocumentLoss(isAdjacent ? all.removeLast().firstCommit() : span.first(), span.last()));
    losses = List.copyOf(all);
    log.error("{}: {}", detail, all.getLast().blocker().message());
    files.forEach(
        file -> file.versions().forEach(stored -> beforeCorruption.add(stored.version())));
  }

  boolean precedesCorruption(DocumentVersion version) {
    return beforeCorruption.contains(version);
  }

  List<DocumentLoss> losses() {
    return losses;
  }

  /**
   * Replaces the lost commits with a file without documents.
   *
   * @return false if the directory does not have exactly this loss
   * @throws StorageException if the acceptance may not be durable; it can be retried
   */
  boolean accept(DocumentLoss loss) {
    if (!losses.contains(loss)) {
      return false;
    }
    Span span = new Span(loss.firstCommit(), loss.lastCommit());
    int index = (int) files.stream().filter(file -> file.span().last() < span.first()).count();
    // If the new file is the newest, a restart must find the same log position as without it.
    FileCatalogue empty = new FileCatalogue(logStateBefore(index), Map.of(), List.of(), List.of());
    Path path = directory.resolve(span.fileName());
    publish(path, empty.encode(), List.of());
    files.add(index, DocumentFile.of(path, empty, List.of()));
    losses = losses.stream().filter(other -> !other.equals(loss)).toList();
    inventory.afterOpening(inventory.beforeOpening());
    log.warn("accepted the document loss with ID {}", loss.id());
    return true;
  }

  private DocumentLogState logStateBefore(int index) {
    if (index == 0) {
      return new DocumentLogState();
    }
    Path previous = files.get(index - 1).path();
    return DocumentFile.decode(previous, catalogue(previous)).log();
  }

  /**
   * Adds the files to a snapshot.
   *
   * @throws CorruptFileException if there is a loss. No restore would use such a snapshot, and in
   *     time it would displace the last one that has the documents
   */
  void link(FileLinks links) throws IOException {
    if (!losses.isEmpty()) {
      throw new CorruptFileException(
          directory, 0, "document loss with ID " + losses.getFirst().id());
    }
    inventory.checkFitToCopy(directory);
    links.discard(directory);
    for (DocumentFile file : files) {
      links.link(file.path());
    }
  }

  /**
   * Makes a commit durable.
   *
   * @throws StorageUnavailableException if the commit may not be durable; it can be retried
   */
  void commit(Commit added) {
    int from = files.size();
    long bytes = added.versions().stream().mapToLong(version -> version.json().length()).sum();
    while (from > 0 && shouldMerge(files.get(from - 1), bytes) && isContiguous(from)) {
      from--;
      bytes += files.get(from).liveBytes();
    }
    write(from, files.size(), added);
    NewestCommit.write(directory, nextCommit - 1);
    record();
    try {
      compactSparseFile(added);
    } catch (StorageUnavailableException e) {
      log.warn(
          "reclaiming the space of old document versions failed; the next commit will retry: {}",
          e.getMessage());
    }
  }

  /**
   * Rewrites the files that have dropped versions of some documents. Call it after a commit, so
   * that the versions that replace them are durable.
   */
  void eraseDropped(Predicate<StoredVersion> isErased) throws IOException {
    for (int i = 0; i < files.size(); i++) {
      DocumentFile file = files.get(i);
      if (file.span().first() >= firstMergedCommit
          && file.versions().stream().anyMatch(it -> it.isDropped() && isErased.test(it))) {
        Path path = file.path();
        List<StoredVersion> kept = file.versions().stream().filter(it -> !it.isDropped()).toList();
        FileCatalogue catalogue = withVersions(DocumentFile.decode(path, catalogue(path)), kept);
        byte[] encoded = catalogue.encode();
        // The rename is a step of its own, so that a failure leaves no doubt about the content.
        Path staged = directory.resolve("erased" + DurableFiles.TEMPORARY_SUFFIX);
        DurableFiles.writeAtomically(staged, FileLayout.encode(encoded, kept));
        synchronized (StoredVersion.REWRITING) {
          Files.move(staged, path, StandardCopyOption.ATOMIC_MOVE);
          move(path, catalogue, encoded.length, kept);
        }
        files.set(i, DocumentFile.of(path, catalogue, kept));
        DurableFiles.forceDirectory(directory);
      }
    }
  }

  private static boolean shouldMerge(DocumentFile file, long bytes) {
    long fileBytes = file.liveBytes();
    return fileBytes <= Math.max(SMALL_BYTES, 2 * bytes) && fileBytes + bytes <= LARGE_BYTES;
  }

  /** Whether no corrupt or missing file follows the file before {@code index}. */
  private boolean isContiguous(int index) {
    long next = index == files.size() ? nextCommit : files.get(index).span().first();
    Span before = files.get(index - 1).span();
    return before.last() + 1 == next && before.first() >= firstMergedCommit;
  }

  /** Merges the first old file that consists mostly of dropped versions with its successor. */
  private void compactSparseFile(Commit last) {
    for (int i = 0; i + 1 < files.size(); i++) {
      DocumentFile file = files.get(i);
      long live = file.liveBytes();
      if (isContiguous(i + 1)
          && file.contentBytes() > SMALL_BYTES
          && live < file.contentBytes() / 2
          && live + files.get(i + 1).liveBytes() <= LARGE_BYTES) {
        write(i, i + 2, new Commit(last.log(), last.rejections(), List.of(), List.of()));
        return;
      }
    }
  }

  /** Replaces the files [from, to) with one file, which is the newest if no file follows them. */
  private void write(int from, int to, Commit added) {
    List<DocumentFile> replaced = List.copyOf(files.subList(from, to));
    boolean isNewest = to == files.size();
    long last = isNewest ? nextCommit : replaced.getLast().span().last();
    Span span = new Span(replaced.isEmpty() ? last : replaced.getFirst().span().first(), last);
    List<Forgotten> forgotten =
        span.first() == 1
            ? List.of()
            : join(replaced.stream().map(DocumentFile::forgotten), added.forgotten());
    List<StoredVersion> versions =
        join(replaced.stream().map(DocumentFile::versions), added.versions()).stream()
            .filter(version -> !version.isDropped())
            .toList();
    FileCatalogue catalogue =
        new FileCatalogue(
            added.log(), added.rejections(), forgotten, versions.stream().map(Entry::of).toList());
    Path path = directory.resolve(span.fileName());
    byte[] encoded = catalogue.encode();
    publish(path, encoded, versions);
    move(path, catalogue, encoded.length, versions);
    files.subList(from, to).clear();
    files.add(from, DocumentFile.of(path, catalogue, versions));
    nextCommit = Math.max(nextCommit, last + 1);
    replaced.forEach(file -> delete(file.path()));
  }

  private static <T> List<T> join(Stream<List<T>> lists, List<T> last) {
    return Stream.concat(lists, Stream.of(last)).flatMap(List::stream).toList();
  }

  private void publish(Path path, byte[] catalogue, List<StoredVersion> versions) {
    try {
      if (uncertainFile != null) {
        Files.deleteIfExists(uncertainFile);
        DurableFiles.forceDirectory(directory);
      }
      uncertainFile = path;
      // Delete any old temporary file, because a failed fsync must not be retried on it.
      Files.deleteIfExists(path.resolveSibling(path.getFileName() + DurableFiles.TEMPORARY_SUFFIX));
      DurableFiles.writeAtomically(path, FileLayout.encode(catalogue, versions));
      uncertainFile = null;
    } catch (IOException e) {
      throw new StorageUnavailableException("cannot write document store file: " + path, e);
    }
  }

  private static void move(
      Path path, FileCatalogue catalogue, int catalogueBytes, List<StoredVersion> versions) {
    List<StoredVersion> moved = DocumentFile.versions(path, catalogue, catalogueBytes);
    for (int i = 0; i < moved.size(); i++) {
      versions.get(i).moveTo(moved.get(i).json());
    }
  }

  /** Deletes a file. If that fails, the next startup deletes it. */
  private static void delete(Path path) {
    try {
      Files.deleteIfExists(path);
    } catch (IOException e) {
      log.warn("cannot delete {}; it will be deleted at the next startup", path, e);
    }
  }
}
