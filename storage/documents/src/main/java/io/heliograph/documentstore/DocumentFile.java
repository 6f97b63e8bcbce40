package io.heliograph.documentstore;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.Decoding;
import io.heliograph.base.file.CorruptFileException;
import io.heliograph.documentstore.FileCatalogue.Entry;
import io.heliograph.documentstore.FileCatalogue.Forgotten;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One file of the store, containing the documents of consecutive commits. Its bytes never change.
 * Confined to the consumer thread.
 *
 * @param span the commits that it covers
 * @param versions the versions that it was written with; some may have been dropped since
 */
record DocumentFile(Path path, Span span, List<Forgotten> forgotten, List<StoredVersion> versions) {

  static final String SUFFIX = ".documents";

  private static final Pattern NAME =
      Pattern.compile("(\\d{10})-(\\d{10})" + Pattern.quote(SUFFIX));

  /** A range of commit numbers, both inclusive. */
  record Span(long first, long last) {

    /** Parses a file's name. */
    static Span of(Path file) {
      Matcher name = NAME.matcher(file.getFileName().toString());
      if (!name.matches()) {
        throw new CorruptFileException(file, 0, "invalid document file name");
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

  /** Creates the record for a file that was read or written, from its catalogue. */
  static DocumentFile of(Path path, FileCatalogue catalogue, List<StoredVersion> versions) {
    return new DocumentFile(path, Span.of(path), catalogue.forgotten(), List.copyOf(versions));
  }

  /** Creates the versions listed in a file's catalogue. */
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

  /** The compressed size of the versions that are not dropped. */
  long liveBytes() {
    return versions.stream()
        .filter(version -> !version.isDropped())
        .mapToLong(version -> version.json().length())
        .sum();
  }

  /** The compressed size of all versions in the file. */
  long contentBytes() {
    return versions.stream().mapToLong(version -> version.json().length()).sum();
  }
}
