package io.heliograph.analysis.errors.fingerprint;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import io.heliograph.base.encoding.ByteHash;
import io.heliograph.exceptions.StackTrace;
import io.heliograph.exceptions.StackTrace.Syntax;
import io.heliograph.storage.page.Bytes;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Pattern;

/**
 * Parses exceptions, and computes their groups in a second step that depends on the tenant's rules.
 * Most stack traces differ only in the IDs in their messages, so each step parses a shape of trace
 * once. Thread-safe.
 */
public final class Fingerprinter {

  /** The attribute whose value alone decides an exception's group. */
  public static final String ATTRIBUTE = "error.fingerprint";

  /** The instance of queries and rollups. */
  public static final Fingerprinter SHARED = new Fingerprinter();

  private static final int SHAPES_MAX = 10_000;
  private static final int EXCEPTIONS_MAX = 4_000;

  /**
   * These match at least the first lines that belong to a stack trace without being its heading.
   */
  private static final Pattern PARSED_START = Pattern.compile("\\s|\\[cause|at |File |#");

  private static final List<String> PARSED_PARTS =
      List.of("by:", "--->", "panic", "goroutine", "Traceback", ":in `", ":in '");
  private static final Pattern PHP_FILE = Pattern.compile("\\.php\\b");

  private record SiteKey(long shape, String type, GroupingRules rules) {}

  /** The call site under the requested rules, and under their previous version. */
  private record Sites(CallSite requested, CallSite previous) {
    static final Sites UNKNOWN = new Sites(CallSite.UNKNOWN, CallSite.UNKNOWN);

    static Sites of(StackTrace trace, String type, GroupingRules rules) {
      CallSite site = CallSite.of(trace, type, rules);
      boolean isSame =
          trace.chain().stream()
              .flatMap(thrown -> thrown.frames().stream())
              .noneMatch(FrameNames::dependsOnVersion);
      return new Sites(
          site,
          isSame
              ? site
              : CallSite.of(trace, type, rules.inVersion(GroupingRules.PREVIOUS_VERSION)));
    }
  }

  /** Random, because all tenants share the caches. */
  private final long seed = ThreadLocalRandom.current().nextLong();

  private final Cache<Long, Optional<StackShape>> shapes =
      CacheBuilder.newBuilder().maximumSize(SHAPES_MAX).build();

  private final Cache<SiteKey, Sites> sites =
      CacheBuilder.newBuilder().maximumSize(SHAPES_MAX).build();

  /** By a hash of the text, because a frequent exception is in every page. */
  private final Cache<Long, ParsedException> exceptions =
      CacheBuilder.newBuilder().maximumSize(EXCEPTIONS_MAX).build();

  /** Parses an exception from its attributes. Any of them may be empty. */
  public ParsedException ofAttributes(String type, String message, Bytes stackTrace) {
    long hash = seed;
    for (Bytes text : List.of(Bytes.utf8(type), Bytes.utf8(message), stackTrace)) {
      hash =
          ByteHash.hash(text.unsafeArray(), 0, text.length(), ByteHash.hash(text.length(), hash));
    }
    ParsedException known = exceptions.getIfPresent(hash);
    if (known == null) {
      TextLines text = new TextLines(stackTrace);
      StackShape shape = shape(text).orElse(StackShape.UNKNOWN);
      Heading recorded = Heading.of(type, message);
      Heading root = shape.root(text, recorded);
      known =
          parsed(
              shape,
              root.isBlank() ? text.firstLine() : root,
              shape.isPanic() || root.hasSimpleTypeOf(recorded) ? "" : recorded.type(),
              shape.former().ofAttributes(text, recorded));
      exceptions.put(hash, known);
    }
    return known;
  }

  /** Parses the exception in the body of a log record; empty if the body has no stack trace. */
  public Optional<ParsedException> ofBody(Bytes body) {
    TextLines whole = new TextLines(body);
    if (whole.endOfLine(0) == body.length()) {
      return Optional.empty();
    }
    TextLines text = withoutLogLine(whole);
    long hash = ByteHash.hash(text.bytes().unsafeArray(), 0, text.bytes().length(), ~seed);
    ParsedException known = exceptions.getIfPresent(hash);
    if (known != null) {
      return Optional.of(known);
    }
    return shape(text)
        .map(shape -> {
          Heading root = shape.root(text, Heading.of("", ""));
          Fingerprint former = shape.former().fingerprint(text, whole.firstLine());
          ParsedException parsed =
              parsed(shape, root.isBlank() ? whole.firstLine() : root, "", former);
          if (shape.former().headingLine() != StackShape.NO_LINE && !root.isBlank()) {
            exceptions.put(hash, parsed);
          }
          return parsed;
        });
  }

  /**
   * Computes an exception's group.
   *
   * @param stackTrace that of any exception with the same {@link ParsedException#stackHash}
   */
  public Fingerprint group(ParsedException exception, Bytes stackTrace, GroupingRules rules) {
    Sites found =
        exception.stackHash() == ParsedException.NO_STACK
            ? Sites.UNKNOWN
            : sites(parsedPart(new TextLines(stackTrace), exception), exception.type(), rules);
    Fingerprint previous = found.previous.fingerprint(exception, "");
    return rules.isCurrent() ? found.requested.fingerprint(exception, previous.id()) : previous;
  }

  /** Drops the first line of a log record's body, as {@link #ofBody} did. */
  private TextLines parsedPart(TextLines whole, ParsedException exception) {
    TextLines rest = withoutLogLine(whole);
    boolean isSameStack =
        !rest.equals(whole)
            && shape(rest).filter(shape -> shape.hash() == exception.stackHash()).isPresent();
    return isSameStack ? rest : whole;
  }

  private Sites sites(TextLines text, String type, GroupingRules rules) {
    SiteKey key = new SiteKey(text.shapeHash(seed), type, rules);
    Sites site = sites.getIfPresent(key);
    if (site == null) {
      site =
          StackTrace.parse(text.bytes().utf8())
              .map(trace -> Sites.of(trace, type, rules))
              .orElse(Sites.UNKNOWN);
      sites.put(key, site);
    }
    return site;
  }

  private static ParsedException parsed(
      StackShape shape, Heading root, String wrapperType, Fingerprint former) {
    String words = MessageMask.constantWords(root.message());
    return new ParsedException(
        root.type(), root.summary(), wrapperType, words, "", shape.hash(), former);
  }

  /** Drops a first line that no parser uses, because its many forms would defeat the caches. */
  private static TextLines withoutLogLine(TextLines body) {
    int next = body.endOfLine(0) + 1;
    String line = body.range(0, 1);
    boolean isUsed =
        next > body.bytes().length()
            || body.isFrame(next, body.endOfLine(next))
            || PARSED_START.matcher(line).lookingAt()
            || PARSED_PARTS.stream().anyMatch(line::contains)
            || PHP_FILE.matcher(line).find()
            || Heading.parse(line, Syntax.AT).isPresent();
    Bytes text = body.bytes();
    return isUsed
        ? body
        : new TextLines(Bytes.copyOf(text.unsafeArray(), next, text.length() - next));
  }

  private Optional<StackShape> shape(TextLines text) {
    long hash = text.shapeHash(seed);
    Optional<StackShape> known = shapes.getIfPresent(hash);
    if (known != null) {
      return known;
    }
    Optional<StackShape> parsed = StackShape.parse(text.bytes().utf8());
    shapes.put(hash, parsed);
    return parsed;
  }
}
