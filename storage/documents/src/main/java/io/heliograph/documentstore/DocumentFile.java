package io.heliograph.documentstore;

import io.heliograph.documentstore.FileCatalogue.Entry;
import io.heliograph.documentstore.FileCatalogue.Forgotten;
import io.heliograph.storage.encoding.ByteInput;
import io.heliograph.storage.encoding.Decoding;
import io.heliograph.storage.file.CorruptFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A file of the store: the documents of some commits that followed one another. Its bytes never
 * change. Confined to the consumer's thread.
 *
 * @param span which commits
 * @param versions its versions when it was written; some may have been dropped since
 */
record DocumentFile(Path path, Span span, List<Forgotten> forgotten, List<StoredVersion> versions) {

  static final String SUFFIX = ".documents";

  private static final Pattern NAME =
      Pattern.compile("(\\d{10})-(\\d{10})" + Pattern.quote(SUFFIX));

  /** Numbers of commits, both inclusive. */
  record Span(long first, long last) {

    /** Parses a file's name. */
    static Span of(Path file) {
      Matcher name = NAME.matcher(file.getFileName().toString());
      if (!name.matches()) {
        throw new CorruptFileException(file, 0, "name of a file with documents");
      }
      return new Span(Long.parseLong(name.group(1)), Long.parseLong(name.group(2)));
    }

    String fileName() {
      return "%010d-%010d%s".formatted(first, last, SUFFIX);
    }

    boolean contains(Span other) {
      return first <= other.first && other.last <= last;
    }
  }

  /** A file that was read, or written, with what its catalogue says. */
  static DocumentFile of(Path path, FileCatalogue catalogue, List<StoredVersion> versions) {
    return new DocumentFile(path, Span.of(path), catalogue.forgotten(), List.copyOf(versions));
  }

  /** Makes the versions of a file that was there. */
  static List<StoredVersion> versions(Path path, FileCatalogue catalogue, int catalogueBytes) {
    List<StoredVersion> versions = new ArrayList<>();
    long offset = FileLayout.contentStart(catalogueBytes);
    for (Entry entry : catalogue.entries()) {
      versions.add(
          new StoredVersion(
              entry.tenant(),
              entry.version(),
              entry.requestId(),
              new StoredJson.InFile(path, offset, entry.length(), entry.checksum())));
      offset += entry.length();
    }
    return versions;
  }

  static FileCatalogue decode(Path path, byte[] catalogue) {
    return Decoding.at(
        path, FileLayout.HEADER_BYTES, () -> FileCatalogue.decode(new ByteInput(catalogue)));
  }

  /** Of the versions that still count. */
  long liveBytes() {
    return versions.stream()
        .filter(version -> !version.isDropped())
        .mapToLong(version -> version.json().length())
        .sum();
  }

  /** Of all that it was written with. */
  long contentBytes() {
    return versions.stream().mapToLong(version -> version.json().length()).sum();
  }
}
