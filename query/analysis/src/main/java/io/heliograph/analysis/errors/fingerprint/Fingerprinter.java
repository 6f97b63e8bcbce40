package io.heliograph.analysis.errors.fingerprint;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import io.heliograph.storage.page.ByteHash;
import io.heliograph.storage.page.Bytes;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Pattern;

/**
 * Computes the groups of exceptions. Most stack traces differ only in the IDs in their messages, so
 * it parses each shape of a trace once. Thread-safe.
 */
public final class Fingerprinter {

  /** The instance of queries and rollups. */
  public static final Fingerprinter SHARED = new Fingerprinter();

  private static final int SHAPES_MAX = 10_000;
  private static final int EXCEPTIONS_MAX = 4_000;

  /** Matches at least the first lines that belong to a stack trace without being its heading. */
  private static final Pattern PARSED_LINE =
      Pattern.compile("^\\s|^\\[cause|^at |^File |by:|--->|panic|goroutine|Traceback");

  /** Random, because all tenants share the caches. */
  private final long seed = ThreadLocalRandom.current().nextLong();

  private final Cache<Long, Optional<CallSite>> sites =
      CacheBuilder.newBuilder().maximumSize(SHAPES_MAX).build();

  /** By a hash of the text, because a frequent exception is in every page. */
  private final Cache<Long, GroupedException> exceptions =
      CacheBuilder.newBuilder().maximumSize(EXCEPTIONS_MAX).build();

  /** Groups an exception from its attributes. Any of them may be empty. */
  public GroupedException ofAttributes(String type, String message, Bytes stackTrace) {
    long hash = seed;
    for (Bytes text : List.of(Bytes.utf8(type), Bytes.utf8(message), stackTrace)) {
      hash =
          ByteHash.hash(text.unsafeArray(), 0, text.length(), ByteHash.hash(text.length(), hash));
    }
    GroupedException known = exceptions.getIfPresent(hash);
    if (known == null) {
      known = parse(type, message, stackTrace);
      exceptions.put(hash, known);
    }
    return known;
  }

  /**
   * Groups the root cause of an exception that was parsed before.
   *
   * @param stackTrace that of any exception with the same {@link GroupedException#stackHash}
   */
  public Fingerprint ofRootCause(String type, String message, Bytes stackTrace) {
    return grouped(site(stackTrace).orElse(CallSite.UNKNOWN), new Heading(type, message), "")
        .fingerprint();
  }

  private GroupedException parse(String type, String message, Bytes stackTrace) {
    CallSite site = site(stackTrace).orElse(CallSite.UNKNOWN);
    Heading recorded = Heading.of(type, message);
    Heading root =
        heading(site, stackTrace)
            .orElseGet(
                () -> site.isPanic() ? Heading.ofPanic(message) : orText(recorded, stackTrace));
    boolean isWrapped =
        !site.isPanic()
            && !Fingerprint.simple(recorded.type()).equals(Fingerprint.simple(root.type()));
    return grouped(site, root, isWrapped ? recorded.type() : "");
  }

  /** Groups the exception in the body of a log record; empty if the body has no stack trace. */
  public Optional<GroupedException> ofBody(Bytes body) {
    if (endOfLine(body.unsafeArray(), 0) == body.length()) {
      return Optional.empty();
    }
    Bytes text = withoutLogLine(body);
    long hash = ByteHash.hash(text.unsafeArray(), 0, text.length(), ~seed);
    GroupedException known = exceptions.getIfPresent(hash);
    if (known != null) {
      return Optional.of(known);
    }
    return site(text)
        .map(site -> {
          Optional<Heading> root = heading(site, text);
          GroupedException parsed = grouped(site, root.orElseGet(() -> firstLine(body)), "");
          if (root.isPresent()) {
            exceptions.put(hash, parsed);
          }
          return parsed;
        });
  }

  /** Drops a first line that no parser uses, because its many forms would defeat the caches. */
  private static Bytes withoutLogLine(Bytes body) {
    byte[] text = body.unsafeArray();
    int next = endOfLine(text, 0) + 1;
    String line = line(text, 0);
    boolean isUsed =
        isFrame(text, next, endOfLine(text, next))
            || PARSED_LINE.matcher(line).find()
            || Heading.parse(line).isPresent();
    return isUsed ? body : Bytes.copyOf(text, next, text.length - next);
  }

  private static Heading orText(Heading recorded, Bytes stackTrace) {
    return recorded.type().isEmpty() && recorded.message().isEmpty()
        ? firstLine(stackTrace)
        : recorded;
  }

  private static Heading firstLine(Bytes text) {
    return Heading.of("", line(text.unsafeArray(), 0));
  }

  private static GroupedException grouped(CallSite site, Heading root, String wrapperType) {
    String words = MessageMask.constantWords(root.message());
    String runtimeError = site.isPanic() ? MessageMask.runtimeError(root.message()) : "";
    return new GroupedException(
        Fingerprint.of(root.type(), site, site.isSpecific() ? runtimeError : words),
        root.message(),
        wrapperType,
        site.stackHash(),
        Fingerprint.hash(root.type() + '\n' + words + '\n' + runtimeError));
  }

  /* The printed heading is preferred, because SDKs and loggers disagree on exception.type. */
  private static Optional<Heading> heading(CallSite site, Bytes text) {
    if (site.headingLine() == CallSite.NO_LINE) {
      return Optional.empty();
    }
    String line = line(text.unsafeArray(), site.headingLine());
    return site.isPanic() ? Optional.of(Heading.ofPanic(line)) : Heading.parse(line);
  }

  private Optional<CallSite> site(Bytes text) {
    long shape = shape(text.unsafeArray());
    Optional<CallSite> known = sites.getIfPresent(shape);
    if (known != null) {
      return known;
    }
    Optional<CallSite> parsed = CallSite.parse(text.utf8());
    sites.put(shape, parsed);
    return parsed;
  }

  /** Hashes the lines of frames as they are, and other lines without the words that have digits. */
  private long shape(byte[] text) {
    long hash = seed;
    for (int start = 0, end; start < text.length; start = end + 1) {
      end = endOfLine(text, start);
      hash =
          isFrame(text, start, end)
              ? ByteHash.hash(text, start, end - start, hash)
              : hashWords(text, start, end, hash);
    }
    return hash;
  }

  private static boolean isFrame(byte[] text, int start, int end) {
    int at = start;
    while (at < end && (text[at] == ' ' || text[at] == '|')) {
      at++;
    }
    return end - at > 3
        && (text[at] == '\t'
            || text[at] == '/'
            || (text[at] == 'a' && text[at + 1] == 't' && text[at + 2] == ' ')
            || (text[at] == 'F' && text[at + 1] == 'i' && text[at + 2] == 'l'));
  }

  private static long hashWords(byte[] text, int start, int end, long before) {
    long hash = ByteHash.hash('\n', before);
    int word = start;
    boolean hasDigit = false;
    for (int at = start; at <= end; at++) {
      if (at == end || text[at] == ' ' || text[at] == '(') {
        hash = hasDigit ? ByteHash.hash('0', hash) : ByteHash.hash(text, word, at - word, hash);
        word = at + 1;
        hasDigit = false;
      } else {
        hasDigit |= text[at] >= '0' && text[at] <= '9';
      }
    }
    return hash;
  }

  private static String line(byte[] text, int index) {
    int start = 0;
    for (int skipped = 0; skipped < index; skipped++) {
      start = Math.min(text.length, endOfLine(text, start) + 1);
    }
    return new String(text, start, endOfLine(text, start) - start, UTF_8);
  }

  private static int endOfLine(byte[] text, int start) {
    int end = start;
    while (end < text.length && text[end] != '\n') {
      end++;
    }
    return end;
  }
}
