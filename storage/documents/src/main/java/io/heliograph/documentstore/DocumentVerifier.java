package io.heliograph.documentstore;

import io.heliograph.base.file.StorageException;
import io.heliograph.documentstore.DocumentFile.Span;
import io.heliograph.documentstore.FileCatalogue.Forgotten;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Reads every byte of a store that no process has open. Changes nothing. */
public final class DocumentVerifier {

  private final Consumer<String> corruption;

  /** Whether corruption counts even if a server can work without those bytes. */
  private final boolean isStrict;

  private final Map<Forgotten, StoredVersion> newest = new LinkedHashMap<>();
  private long versions;

  private DocumentVerifier(Consumer<String> corruption, boolean isStrict) {
    this.corruption = corruption;
    this.isStrict = isStrict;
  }

  /**
   * Verifies a store.
   *
   * @param directory the store's directory; skipped if it does not exist
   * @param corruption receives a description of each corruption, with file and offset
   * @return the number of versions whose JSON is intact
   * @throws IOException if the directory cannot be listed
   */
  public static long verify(Path directory, Consumer<String> corruption) throws IOException {
    DocumentVerifier verifier = new DocumentVerifier(corruption, true);
    verifier.verifyFiles(directory);
    return verifier.versions;
  }

  /**
   * Verifies that a snapshot has the newest version of every document. Older versions may be
   * corrupt, because a user can replace a corrupt version but cannot remove it. So may one of the
   * two copies of a file's catalogue.
   */
  public static void verifySnapshot(Path directory, Consumer<String> corruption)
      throws IOException {
    DocumentVerifier verifier = new DocumentVerifier(corruption, false);
    verifier.verifyFiles(directory);
    verifier.newest.values().forEach(verifier::verify);
  }

  private void verifyFiles(Path directory) throws IOException {
    if (Files.isDirectory(directory)) {
      List<Path> paths = DocumentFiles.list(directory, DocumentFile.SUFFIX);
      long next = 1;
      for (Path path : paths) {
        if (!DocumentFiles.contained(paths).contains(path)) {
          Span span = Span.of(path);
          if (span.first() > next) {
            corruption.accept("missing file before " + path);
          }
          next = span.last() + 1;
          verify(path);
        }
      }
      if (NewestCommit.read(directory) >= next) {
        corruption.accept("missing newest file in " + directory);
      }
    }
  }

  private void verify(Path path) {
    byte[] first = catalogue(path, true, isStrict);
    byte[] last = catalogue(path, false, isStrict || first.length == 0);
    byte[] intact = first.length == 0 ? last : first;
    if (intact.length == 0) {
      return;
    }
    FileCatalogue catalogue = DocumentFile.decode(path, intact);
    catalogue.forgotten().forEach(newest::remove);
    for (StoredVersion version : DocumentFile.versions(path, catalogue, intact.length)) {
      newest.put(new Forgotten(version.tenant(), version.version().key()), version);
      if (isStrict) {
        verify(version);
      }
    }
  }

  /** Reads one copy of the catalogue; returns an empty array if it is corrupt. */
  private byte[] catalogue(Path path, boolean isFirst, boolean isRequired) {
    try {
      return FileLayout.catalogue(path, isFirst);
    } catch (StorageException e) {
      if (isRequired) {
        corruption.accept(String.valueOf(e.getMessage()));
      }
      return new byte[0];
    }
  }

  private void verify(StoredVersion version) {
    try {
      version.read();
      versions++;
    } catch (StorageException e) {
      corruption.accept(
          "%s of tenant %s: %s"
              .formatted(version.version().key(), version.tenant(), e.getMessage()));
    }
  }
}
