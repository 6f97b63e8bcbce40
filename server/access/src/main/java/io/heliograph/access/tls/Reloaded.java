package io.heliograph.access.tls;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A value that is built from files, and rebuilt when their content changes. File times and names
 * are unreliable: Kubernetes swaps a parent symbolic link, and copies keep their times.
 * Thread-safe.
 */
final class Reloaded<T> {

  private static final Logger LOG = LoggerFactory.getLogger(Reloaded.class);

  /** The files' contents, or the error from reading them. */
  private record Reading(List<Pem> texts, @Nullable String failure) {}

  private final List<PemFile> files;
  private final Function<List<Pem>, T> factory;
  private volatile T current;
  private Reading lastRead;
  private Reading lastAttempted;

  /**
   * @param factory receives the contents in the order of {@code files}
   * @throws TlsFileException if the files are currently unusable
   */
  Reloaded(List<PemFile> files, Function<List<Pem>, T> factory) {
    this.files = files;
    this.factory = factory;
    lastRead = new Reading(files.stream().map(PemFile::read).toList(), null);
    lastAttempted = lastRead;
    current = factory.apply(lastRead.texts());
  }

  T current() {
    return current;
  }

  /**
   * Called by a timer. Applies a change once two consecutive calls have read the same content,
   * because files are written in pieces and one at a time. An unusable change logs one warning.
   */
  synchronized void poll() {
    Reading before = lastRead;
    lastRead = read();
    if (lastRead.equals(before) && !lastRead.equals(lastAttempted)) {
      String failure = rebuild(lastRead);
      if (failure == null) {
        LOG.info("reloaded TLS files: {}", files.stream().map(PemFile::path).distinct().toList());
      } else {
        LOG.warn("{}; the previously loaded TLS files stay in use", failure);
      }
    }
  }

  /** Applies the current content at once. Returns the error if it is unusable. */
  synchronized Optional<String> reload() {
    lastRead = read();
    return Optional.ofNullable(rebuild(lastRead));
  }

  /**
   * For callers without a timer: supplies the files' current value, or else the last usable one.
   *
   * @param warns whether an unusable change logs a warning
   */
  Supplier<T> onDemand(boolean warns) {
    return () -> latest(warns);
  }

  private synchronized T latest(boolean warns) {
    Reading now = read();
    String failure = now.equals(lastAttempted) ? null : rebuild(now);
    if (failure != null && warns) {
      LOG.warn("{}; the previously loaded TLS files stay in use", failure);
    }
    return current;
  }

  private Reading read() {
    try {
      return new Reading(files.stream().map(PemFile::read).toList(), null);
    } catch (TlsFileException e) {
      return new Reading(List.of(), e.getMessage());
    }
  }

  /** Rebuilds the value. Returns null on success, or the error. */
  private @Nullable String rebuild(Reading reading) {
    lastAttempted = reading;
    if (reading.failure() != null) {
      return reading.failure();
    }
    try {
      current = factory.apply(reading.texts());
      return null;
    } catch (TlsFileException e) {
      return e.getMessage();
    } catch (RuntimeException e) {
      return files.getFirst().setting() + ": " + e;
    }
  }
}
