package io.heliograph.archive.log;

import io.heliograph.ingestlog.file.excerpt.Excerpt;
import io.heliograph.ingestlog.file.excerpt.ExcerptReader;
import io.heliograph.objectstore.ObjectStore;
import io.heliograph.objectstore.StoredObject;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Locale;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An object with an excerpt of the log, as described by its key. Immutable.
 *
 * @param fromOffset the first offset; the object has every frame in its range
 * @param toOffset the end offset, exclusive
 * @param settledOffset the offset below which every frame was shipped or lost when the object was
 *     written
 * @param earliestUnixNanos the earliest receive time of its frames
 * @param latestUnixNanos the latest receive time of its frames
 */
record ShippedObject(
    String key,
    long sizeBytes,
    UUID incarnation,
    long fromOffset,
    long toOffset,
    long settledOffset,
    long earliestUnixNanos,
    long latestUnixNanos) {

  static final String SUFFIX = ".frames";

  private static final Pattern NAME =
      Pattern.compile(
          "(\\d{19})-(\\d{19})-(\\d{1,19})-(\\d{1,20})-(\\d{1,20})-"
              + "([0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12})"
              + Pattern.quote(SUFFIX));

  static String keyOf(String prefix, UUID incarnation, Excerpt excerpt, long settledOffset) {
    return String.format(
        Locale.ROOT,
        "%s%s-%s-%d-%s-%s-%s%s",
        prefix,
        digitsOf(excerpt.fromOffset()),
        digitsOf(excerpt.end().offset()),
        settledOffset,
        Long.toUnsignedString(excerpt.earliestUnixNanos()),
        Long.toUnsignedString(excerpt.latestUnixNanos()),
        incarnation,
        SUFFIX);
  }

  /** An offset as it appears at the start of a key. */
  static String digitsOf(long offset) {
    return String.format(Locale.ROOT, "%019d", offset);
  }

  /**
   * @throws IOException if the key is not in the expected format
   */
  static ShippedObject parse(String prefix, StoredObject stored) throws IOException {
    Matcher name = NAME.matcher(stored.key().substring(prefix.length()));
    if (!name.matches()) {
      throw unknown(stored);
    }
    ShippedObject object;
    try {
      object =
          new ShippedObject(
              stored.key(),
              stored.sizeBytes(),
              UUID.fromString(name.group(6)),
              Long.parseLong(name.group(1)),
              Long.parseLong(name.group(2)),
              Long.parseLong(name.group(3)),
              Long.parseUnsignedLong(name.group(4)),
              Long.parseUnsignedLong(name.group(5)));
    } catch (NumberFormatException e) {
      throw unknown(stored);
    }
    if (object.settledOffset > object.fromOffset || object.fromOffset >= object.toOffset) {
      throw unknown(stored);
    }
    return object;
  }

  private static IOException unknown(StoredObject stored) {
    return new IOException(
        "invalid key of an uploaded log object: "
            + stored.key()
            + " (expected: from-to-settled-earliest-latest-log"
            + SUFFIX
            + ")");
  }

  /** Downloads the object and returns the file. */
  Path download(ObjectStore store, Path file) throws IOException {
    try (InputStream bytes =
        sizeBytes == 0 ? InputStream.nullInputStream() : store.read(key, 0, sizeBytes)) {
      Files.copy(bytes, file, StandardCopyOption.REPLACE_EXISTING);
      return file;
    }
  }

  /** Opens a reader on the downloaded file. */
  ExcerptReader read(Path file) throws IOException {
    return ExcerptReader.open(file, incarnation, fromOffset, toOffset);
  }
}
