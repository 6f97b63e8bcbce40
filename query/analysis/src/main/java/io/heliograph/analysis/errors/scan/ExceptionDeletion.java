package io.heliograph.analysis.errors.scan;

import static io.heliograph.storage.rollup.SliceDeletion.MASK;
import static io.heliograph.storage.rollup.SliceDeletion.MESSAGE_FIELDS;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import io.heliograph.analysis.errors.fingerprint.Fingerprinter;
import io.heliograph.analysis.errors.fingerprint.ParsedException;
import io.heliograph.analysis.errors.scan.VariantRollup.Variants;
import io.heliograph.base.encoding.ByteHash;
import io.heliograph.base.encoding.Bytes;
import io.heliograph.exceptions.ExceptionAttributes;
import io.heliograph.exceptions.StackTrace;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Value;
import io.heliograph.storage.rollup.SliceDeletion;
import io.heliograph.storage.rollup.SummaryEntry;
import io.heliograph.tracestore.span.TraceId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Applies a deletion to a slice of thinned exceptions. Variants and recordings refer to each other,
 * so the edit of each reads the other kind.
 *
 * <p>A variant whose type or constant words have a deleted text is removed whole. Its recordings
 * have no text, and then count in the group "(deleted)". A variant that only loses recordings keeps
 * its group and its other counts, but not its example message, which may be a deleted one.
 *
 * <p>Confined to one thread.
 */
record ExceptionDeletion(ExceptionStore store, SliceDeletion deletion) {

  private static final Field TRACE_ID = Field.intrinsic("trace_id");

  /** A line of a stack trace, with the part before its message if it has a type. */
  private static final Pattern LINE =
      Pattern.compile(
          "(?m)^((?:[ \\t]*+(?:Caused by: |Suppressed: |---> )?+[\\w.$\\\\]++: )?+).++$");

  /** Counts the recordings of the variants that a deletion has removed because of their text. */
  private static final ParsedException REMOVED =
      Fingerprinter.SHARED.ofAttributes(MASK, MASK, Bytes.EMPTY);

  /** Returns whether the recordings have changed. */
  boolean fromRecordings(Map<Long, VariantSample> samples, Map<Long, VariantSample> ofRows) {
    Map<Long, VariantSample> deleted = byStoredId(ofRows, ExceptionDeletion::sum);
    Map<Long, Variant> variants = deletion.hourOf(new VariantRollup(store)).stored().byId();
    Map<Long, VariantSample> before = Map.copyOf(samples);
    samples.clear();
    boolean isChanged = false;
    for (Map.Entry<Long, VariantSample> each : before.entrySet()) {
      long id = each.getKey();
      Variant variant = variants.get(id);
      VariantSample left =
          variant == null ? each.getValue() : remaining(variant, each.getValue(), deleted.get(id));
      isChanged |= left.recordings().size() < each.getValue().recordings().size();
      if (mayHaveRecordings(left)) {
        samples
            .computeIfAbsent(variant == null ? id : newId(id, variant), _ -> new VariantSample())
            .add(left);
      }
    }
    return isChanged || !samples.keySet().equals(before.keySet());
  }

  /** Returns whether the variants have changed. */
  boolean fromVariants(Variants summary, Variants deleted) {
    SliceDeletion.Hour<RecordingRollup.Samples> samples =
        deletion.hourOf(new RecordingRollup(store));
    Map<Long, VariantSample> deletedSamples =
        byStoredId(samples.deleted().byId(), ExceptionDeletion::sum);
    Set<Long> deletedVariants = byStoredId(deleted.byId(), Variant::plus).keySet();
    Variants before = new Variants(Map.copyOf(summary.byId()), Map.copyOf(summary.stacks()));
    summary.byId().clear();
    before
        .byId()
        .forEach((id, variant) -> {
          VariantSample stored = samples.stored().byId().get(id);
          VariantSample left =
              stored == null ? null : remaining(variant, stored, deletedSamples.get(id));
          boolean isKept =
              left == null ? !during(variant).removes(entry(variant)) : mayHaveRecordings(left);
          boolean isAffected =
              !isKept
                  || deletedVariants.contains(id)
                  || (stored != null
                      && left != null
                      && left.recordings().size() < stored.recordings().size())
                  || findsInMessage(variant)
                  || findsInIdentity(variant);
          if (isKept) {
            summary
                .byId()
                .merge(newId(id, variant), isAffected ? edited(variant) : variant, Variant::plus);
          }
          summary
              .stacks()
              .computeIfPresent(
                  variant.exception().stackHash(),
                  (_, stack) ->
                      isAffected || finds(variant, stack.utf8())
                          ? withoutMessages(stack, line -> finds(variant, line))
                          : stack);
        });
    summary.stacks().putIfAbsent(REMOVED.stackHash(), Bytes.EMPTY);
    summary
        .stacks()
        .keySet()
        .retainAll(
            summary.byId().values().stream()
                .map(variant -> variant.exception().stackHash())
                .collect(Collectors.toSet()));
    return !summary.equals(before);
  }

  private <T> Map<Long, T> byStoredId(Map<Long, T> deleted, BinaryOperator<T> sum) {
    SliceDeletion.Hour<Variants> hour = deletion.hourOf(new VariantRollup(store));
    Map<Long, T> found = new HashMap<>();
    deleted.forEach((id, value) -> {
      Variant variant = hour.deleted().byId().get(id);

      found.merge(variant == null ? id : frozenId(id, variant, hour.stored()), value, sum);
    });
    return found;
  }

  /**
   * An earlier deletion can have removed the variant. A frozen rollup can also have only the
   * earlier reading of an exception, and the variants of all namesakes under one ID.
   */
  private static long frozenId(long id, Variant variant, Variants stored) {
    ParsedException exception = variant.exception();
    long namespace = variant.origin().namespaceHash();
    long own =
        exception.earlier() == null
            ? id
            : ByteHash.hash(exception.asEarlier().hash(), variant.origin().hash()) ^ namespace;
    return LongStream.of(id, own, own ^ namespace)
        .flatMap(one -> LongStream.of(one, removedId(one)))
        .filter(stored.byId()::containsKey)
        .findFirst()
        .orElse(id);
  }

  private static VariantSample sum(VariantSample one, VariantSample other) {
    VariantSample sum = new VariantSample();
    List.of(one, other).forEach(sum::add);
    return sum;
  }

  private static boolean mayHaveRecordings(VariantSample sample) {
    return sample.level() > 0 || !sample.recordings().isEmpty();
  }

  private VariantSample remaining(
      Variant variant, VariantSample stored, @Nullable VariantSample deleted) {
    VariantSample left = new VariantSample();
    SummaryEntry entry = entry(variant);
    if (during(variant).removes(entry)) {
      return left;
    }
    left.raiseLevels(stored.level(), stored.requiredLevel());
    Multiset<Recording> subtracted = HashMultiset.create();
    if (deleted != null) {
      deleted.recordings().forEach(recording -> subtracted.add(recording.withoutContent()));
    }
    for (Recording recording : stored.recordings()) {
      Recording.Key key = recording.key();
      SummaryEntry own =
          key.hasTrace()
              ? entry(variant)
                  .with(
                      TRACE_ID,
                      Value.of(new TraceId(key.traceIdHigh(), key.traceIdLow()).toBytes()))
              : entry;
      long time = recording.unixNanos();
      if (!subtracted.remove(recording.withoutContent())
          && !deletion.between(time - variant.lagNanos(), time).removes(own)) {
        left.add(recording);
      }
    }
    return left;
  }

  private long newId(long id, Variant variant) {
    return findsInIdentity(variant) ? removedId(id) : id;
  }

  /** A removed variant must not absorb the original one of another hour. */
  private static long removedId(long id) {
    return ByteHash.hash(REMOVED.hash(), id);
  }

  private Variant edited(Variant variant) {
    return new Variant(
        variant.origin(),
        findsInIdentity(variant) ? REMOVED : variant.exception().withMessage(MASK),
        variant.firstUnixNanos(),
        variant.lastUnixNanos(),
        variant.lagNanos());
  }

  private boolean findsInIdentity(Variant variant) {
    return !variant.exception().equals(REMOVED)
        && readings(variant)
            .flatMap(one ->
                Stream.of(
                    one.type(),
                    one.wrapperType(),
                    one.words(),
                    one.customKey(),
                    one.former().type()))
            .anyMatch(text -> finds(variant, text));
  }

  private boolean findsInMessage(Variant variant) {
    return readings(variant)
        .flatMap(one -> Stream.of(one.message(), one.type() + ": " + one.message()))
        .anyMatch(text -> finds(variant, text));
  }

  private static Stream<ParsedException> readings(Variant variant) {
    return Stream.of(variant.exception(), variant.exception().asEarlier());
  }

  private boolean finds(Variant variant, String text) {
    return during(variant).finds(entry(variant), MESSAGE_FIELDS, text);
  }

  private SliceDeletion during(Variant variant) {
    return deletion.between(variant.firstUnixNanos() - variant.lagNanos(), variant.lastUnixNanos());
  }

  private static SummaryEntry entry(Variant variant) {
    Origin origin = variant.origin();
    ParsedException exception = variant.exception().asEarlier();
    SummaryEntry entry =
        new SummaryEntry()
            .withService(origin.service())
            .withEnvironment(origin.environment())
            .withResource("service.version", origin.version());
    // The attributes of a wrapped exception describe the wrapper.
    return exception.wrapperType().isEmpty() && !exception.message().equals(MASK)
        ? entry
            .withExamples(ExceptionAttributes.TYPE, exception.type())
            .withExamples(ExceptionAttributes.MESSAGE, exception.message(), exception.words())
        : entry;
  }

  /** Masks headings and found lines, unless that changes the frames, which decide the group. */
  private static Bytes withoutMessages(Bytes stack, Predicate<String> isFound) {
    String text = stack.utf8();
    List<Object> frames = frames(text);
    for (MatchResult line : LINE.matcher(text).results().toList().reversed()) {
      if (!line.group(1).isEmpty()
          || !Character.isWhitespace(line.group().charAt(0))
          || isFound.test(line.group())) {
        String masked = text.substring(0, line.end(1)) + MASK + text.substring(line.end());
        text = frames(masked).equals(frames) ? masked : text;
      }
    }
    return Bytes.utf8(text);
  }

  private static List<Object> frames(String stack) {
    return List.of(
        Fingerprinter.SHARED.ofAttributes("", "", Bytes.utf8(stack)).stackHash(),
        StackTrace.parse(stack)
            .map(trace -> trace.chain().stream().map(StackTrace.Thrown::frames).toList()));
  }
}
