package io.heliograph.server.document;

import io.grpc.StatusRuntimeException;
import io.heliograph.alerting.rulefile.FilePattern;
import io.heliograph.base.file.FileErrors;
import io.heliograph.base.file.HumanUnits;
import io.heliograph.documentstore.ChangeResult;
import io.heliograph.documentstore.DocumentChange;
import io.heliograph.documentstore.DocumentKey;
import io.heliograph.documentstore.DocumentStore;
import io.heliograph.documentstore.DocumentVersion;
import io.heliograph.documentstore.JsonObject;
import io.heliograph.query.document.DocumentChanges;
import io.heliograph.receiver.ingest.Tenants;
import io.heliograph.syntax.file.FileSyntaxException;
import io.heliograph.syntax.file.TextFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Provisions dashboards from files: each new or changed file becomes the latest version of the
 * document with its name. Users' later edits remain until the file changes again. An invalid file
 * is logged and skipped. Thread-safe.
 */
public final class DashboardFiles implements AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger(DashboardFiles.class);

  private static final Duration INTERVAL = Duration.ofSeconds(5);
  private static final Duration UNREADY_INTERVAL = Duration.ofMillis(100);
  private static final String KIND = "dashboard";
  private static final String PRINCIPAL_PREFIX = "file:";
  private static final int PRINCIPAL_LENGTH_MAX = 200;

  private final List<String> patterns;
  private final DocumentStore documents;
  private final DocumentChanges changes;
  private final BooleanSupplier isReady;
  private final CountDownLatch closing = new CountDownLatch(1);
  private final Thread watcher;

  /** The files at the last check. Guarded by this. */
  private Map<Path, FileState> lastStates = Map.of();

  private record FileState(FileTime time, long sizeBytes, boolean isReadable) {}

  private DashboardFiles(
      List<String> patterns,
      DocumentStore documents,
      DocumentChanges changes,
      BooleanSupplier isReady) {
    this.patterns = List.copyOf(patterns);
    this.documents = documents;
    this.changes = changes;
    this.isReady = isReady;
    this.watcher = Thread.ofVirtual().name("dashboard-files").unstarted(this::watch);
  }

  /**
   * Starts watching the files.
   *
   * @param patterns paths, in which {@code *} is a wildcard
   * @param isReady whether to import files now: the store has applied all changes from before
   *     startup, and this server holds the lease
   */
  public static DashboardFiles open(
      List<String> patterns,
      DocumentStore documents,
      DocumentChanges changes,
      BooleanSupplier isReady) {
    DashboardFiles files = new DashboardFiles(patterns, documents, changes, isReady);
    if (!patterns.isEmpty()) {
      files.watcher.start();
    }
    return files;
  }

  private void watch() {
    try {
      Duration pause;
      do {
        if (isReady.getAsBoolean()) {
          poll();
          pause = INTERVAL;
        } else {
          pause = UNREADY_INTERVAL;
        }
      } while (!closing.await(pause.toMillis(), TimeUnit.MILLISECONDS));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Reads all files now, even if their times and sizes are unchanged. */
  public synchronized void reload() {
    lastStates = Map.of();
    try {
      if (isReady.getAsBoolean()) {
        poll();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private synchronized void poll() throws InterruptedException {
    Map<Path, FileState> found = new HashMap<>();
    Map<String, Path> names = new HashMap<>();
    for (String pattern : patterns) {
      try {
        for (Path file : files(pattern)) {
          FileState now =
              new FileState(
                  Files.getLastModifiedTime(file), Files.size(file), Files.isReadable(file));
          Path other = names.putIfAbsent(name(file), file);
          boolean isNew = found.putIfAbsent(file, now) == null && !now.equals(lastStates.get(file));
          if (isNew && other != null) {
            logProblem(file, "has the same name as " + other);
          } else if (isNew && !importFile(file)) {
            found.remove(file);
          }
        }
      } catch (IOException | UncheckedIOException e) {
        logProblem(Path.of(pattern), "can't be read: " + FileErrors.describe(e));
      }
    }
    lastStates = found;
  }

  private static List<Path> files(String pattern) {
    return FilePattern.isPattern(pattern) ? FilePattern.find(pattern) : List.of(Path.of(pattern));
  }

  /** The document name: the file name without its extension, with invalid characters replaced. */
  private static String name(Path file) {
    return String.valueOf(file.getFileName())
        .replaceFirst("\\.json$", "")
        .replaceAll("[^A-Za-z0-9_.-]+", "-")
        .replaceFirst("^[-_.]+", "");
  }

  private static void logProblem(Path file, String detail) {
    log.warn("dashboards.files: {} {}", file, detail);
  }

  /** Imports a file. Returns false if the import must be retried although the file is unchanged. */
  private boolean importFile(Path file) throws IOException, InterruptedException {
    DocumentKey key = new DocumentKey(KIND, name(file), "");
    if (!DocumentKey.isName(key.name())) {
      logProblem(file, "is not a valid document name (expected: " + DocumentKey.NAME_RULE + ")");
      return true;
    }
    if (Files.size(file) > DocumentChange.JSON_BYTES_MAX) {
      logProblem(
          file,
          "is too large (expected: <= " + HumanUnits.size(DocumentChange.JSON_BYTES_MAX) + ")");
      return true;
    }
    String json;
    try {
      json = TextFiles.decode(Files.readAllBytes(file));
    } catch (FileSyntaxException e) {
      logProblem(file, "can't be read: " + e.getMessage());
      return true;
    }
    var defect = JsonObject.defect(json);
    if (defect.isPresent()) {
      logProblem(file, "is not a JSON object: " + defect.get());
      return true;
    }
    return isDeletedSinceChange(key, file) || put(key, json, principal(file));
  }

  /** A deletion erases the versions that could show whether the file has changed. */
  private boolean isDeletedSinceChange(DocumentKey key, Path file) throws IOException {
    long changed = Files.getLastModifiedTime(file).to(TimeUnit.NANOSECONDS);
    return documents
        .newest(Tenants.DEFAULT, key)
        .filter(newest -> newest.isDeleted() && newest.changedUnixNanos() > changed)
        .isPresent();
  }

  private static String principal(Path file) {
    String path = file.toString();
    int max = PRINCIPAL_LENGTH_MAX - PRINCIPAL_PREFIX.length();
    return PRINCIPAL_PREFIX + path.substring(Math.max(0, path.length() - max));
  }

  private boolean put(DocumentKey key, String json, String principal) throws InterruptedException {
    List<DocumentVersion> versions = documents.versions(Tenants.DEFAULT, key);
    boolean isKnown =
        versions.stream()
            .filter(version -> version.principal().equals(principal))
            .findFirst()
            .or(() -> versions.stream().findFirst())
            .flatMap(version -> documents.read(Tenants.DEFAULT, key, version.version()))
            .filter(last -> last.json().equals(json))
            .isPresent();
    if (isKnown) {
      return true;
    }
    long base = versions.isEmpty() ? 0 : versions.getFirst().version();
    try {
      ChangeResult result =
          changes.change(
              Tenants.DEFAULT, new DocumentChange(key, base, principal, json), UUID.randomUUID());
      if (result instanceof ChangeResult.Done(DocumentVersion stored)) {
        log.info(
            "dashboards.files: stored version {} of {} from {}", stored.version(), key, principal);
        return true;
      }
      log.warn("dashboards.files: failed to store {}, will retry: {}", key, result);
      return false;
    } catch (StatusRuntimeException e) {
      log.warn("dashboards.files: failed to store {}, will retry: {}", key, e.getMessage());
      return false;
    }
  }

  /** Stops the thread after the current check of the files. Idempotent. */
  @Override
  public void close() {
    closing.countDown();
    try {
      watcher.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
