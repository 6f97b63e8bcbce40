package io.heliograph.analysis.errors.scan;

import static io.heliograph.storage.rollup.SliceDeletion.MASK;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.heliograph.analysis.errors.fingerprint.Fingerprinter;
import io.heliograph.analysis.errors.fingerprint.ParsedException;
import io.heliograph.analysis.errors.scan.RecordingRollup.Samples;
import io.heliograph.analysis.errors.scan.VariantRollup.Variants;
import io.heliograph.base.encoding.Bytes;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.filter.Value;
import io.heliograph.storage.rollup.EntryFilter;
import io.heliograph.storage.rollup.RollupKind;
import io.heliograph.storage.rollup.SliceDeletion;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.tracestore.span.TraceId;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Edits the variants and recordings of a slice with the times 0 to 99. */
final class ExceptionDeletionTest {

  private static final ExceptionStore STORE = SpanExceptions.INSTANCE;
  private static final String TYPE = "com.shop.LoginException";
  private static final String FRAME = "\n\tat com.shop.Login.check(Login.java:7)";

  /** Summaries cannot evaluate this filter. */
  private static final Filter OF_USER = Filter.equal(Field.anyAttribute("user"), Value.of(7));

  /** This and the next exception are of one variant. */
  private static final Thrown FIRST = new Thrown("shop", "", "no account 1111", 1, 20);

  private static final Thrown LAST = new Thrown("shop", "", "no account 2222", 2, 40);
  private static final Thrown IN_CART = new Thrown("cart", "", "cart is empty", 3, 30);

  /** An exception that was recorded 5 ns after the start of its span. */
  private record Thrown(String service, String namespace, String message, long trace, long time) {

    String stack() {
      return TYPE + ": " + message + FRAME + "\n\tat com.shop.Main." + service + "(Main.java:1)";
    }

    Variant variant() {
      ParsedException exception =
          Fingerprinter.SHARED.ofAttributes(TYPE, message, Bytes.utf8(stack()));
      return new Variant(
          new Origin(service, "1.0", "prod", "", namespace), exception, time, time, 5);
    }

    long id() {
      return variant().exception().hash() ^ variant().origin().namespaceHash();
    }

    Recording recording() {
      return new Recording(
          new Recording.Key(0, trace, message.hashCode(), trace == 0 ? time : 0),
          time,
          1,
          true,
          false,
          1,
          1);
    }
  }

  /** Both rollups of a slice. */
  private record Slice(Variants variants, Samples samples) {

    static Slice of(Thrown... all) {
      Slice slice = new Slice(new VariantRollup(STORE).newSummary(), new Samples());
      for (Thrown one : all) {
        slice.variants.byId().merge(one.id(), one.variant(), Variant::plus);
        slice
            .variants
            .stacks()
            .putIfAbsent(one.variant().exception().stackHash(), Bytes.utf8(one.stack()));
        slice
            .samples
            .byId()
            .computeIfAbsent(one.id(), _ -> new VariantSample())
            .add(one.recording());
      }
      return slice;
    }

    Slice copy() {
      Slice copy = of();
      new VariantRollup(STORE).merge(copy.variants, variants);
      new RecordingRollup(STORE).merge(copy.samples, samples);
      return copy;
    }

    @SuppressWarnings("unchecked") // the kind decides the type
    <S> S summary(RollupKind<S> kind) {
      return (S) (kind instanceof VariantRollup ? variants : samples);
    }
  }

  private Slice slice = Slice.of(FIRST, LAST, IN_CART);

  /**
   * Returns the names of the rollups that have changed.
   *
   * @param kept the deleted exceptions whose spans thinning had kept
   */
  private List<String> delete(Filter filter, TimeRange range, Thrown... kept) {
    Slice stored = slice.copy();
    Slice deleted = Slice.of(kept);
    SliceDeletion.Hours hours =
        new SliceDeletion.Hours() {
          @Override
          public <S> SliceDeletion.Hour<S> at(RollupKind<S> kind, long unixNanos) {
            return new SliceDeletion.Hour<>(stored.summary(kind), deleted.summary(kind));
          }
        };
    SliceDeletion deletion = new SliceDeletion(new EntryFilter(filter), range, hours, 0, 99);
    List<String> changed = new ArrayList<>();
    if (new VariantRollup(STORE).delete(slice.variants, deleted.variants, deletion)) {
      changed.add("variants");
    }
    if (new RecordingRollup(STORE).delete(slice.samples, deleted.samples, deletion)) {
      changed.add("recordings");
    }
    assertThat(slice.variants.byId().keySet()).isEqualTo(slice.samples.byId().keySet());
    return changed;
  }

  private Stream<String> messages() {
    return slice.variants.byId().values().stream().map(variant -> variant.exception().message());
  }

  private Stream<String> stacks() {
    return slice.variants.stacks().values().stream().map(Bytes::utf8);
  }

  private Stream<Long> times() {
    return slice.samples.byId().values().stream()
        .flatMap(sample -> sample.recordings().stream())
        .map(Recording::unixNanos);
  }

  private static Filter equal(String field, Value value) {
    return Filter.equal(Field.intrinsic(field), value);
  }

  private static Filter attribute(String key, String value) {
    return Filter.equal(Field.anyAttribute(key), Value.of(value));
  }

  private static String maskedStack(Thrown thrown) {
    return thrown.stack().replace(thrown.message, MASK);
  }

  @Test
  void deletionOfOtherSpans_changesNothing() {
    assertThat(delete(OF_USER, TimeRange.ALL)).isEmpty();
    assertThat(delete(equal("service", Value.of("shop")), TimeRange.closed(41, 99))).isEmpty();

    assertThat(slice.variants).isEqualTo(Slice.of(FIRST, LAST, IN_CART).variants);
    assertThat(times()).containsExactlyInAnyOrder(20L, 30L, 40L);
  }

  @Test
  void deletedService_losesItsVariantsRecordingsAndStackTraces() {
    assertThat(delete(equal("service", Value.of("shop")), TimeRange.ALL))
        .containsExactly("variants", "recordings");

    assertThat(slice.variants).isEqualTo(Slice.of(IN_CART).variants);
    assertThat(times()).containsExactly(30L);
  }

  @Test
  void deletedMessage_losesItsVariant() {
    delete(attribute("exception.message", IN_CART.message), TimeRange.ALL);

    assertThat(slice.variants).isEqualTo(Slice.of(FIRST, LAST).variants);
  }

  /** The first span starts at 15. */
  @ParameterizedTest
  @CsvSource({"15, 1", "16, 2"})
  void recording_isDeletedOnlyIfItsSpanStartsInTheRange(long start, int remaining) {
    delete(equal("service", Value.of("shop")), TimeRange.closed(start, 99));

    assertThat(times()).hasSize(remaining).contains(30L);
    assertThat(messages()).hasSize(remaining);
  }

  @Test
  void deletedTrace_losesItsRecording_andTheStackTraceItsMessage() {
    Filter ofTrace = equal("trace_id", Value.of(new TraceId(0, LAST.trace).toBytes()));

    assertThat(delete(ofTrace, TimeRange.ALL)).containsExactly("variants", "recordings");

    assertThat(times()).containsExactlyInAnyOrder(20L, 30L);
    assertThat(messages()).containsExactlyInAnyOrder(MASK, IN_CART.message);
    assertThat(stacks()).containsExactlyInAnyOrder(maskedStack(FIRST), IN_CART.stack());
  }

  @Test
  void keptSpan_isSubtracted_andItsVariantLosesOnlyItsMessage() {
    assertThat(delete(OF_USER, TimeRange.ALL, FIRST)).containsExactly("variants", "recordings");

    assertThat(times()).containsExactlyInAnyOrder(30L, 40L);
    assertThat(messages()).containsExactlyInAnyOrder(MASK, IN_CART.message);
    assertThat(stacks()).containsExactlyInAnyOrder(maskedStack(FIRST), IN_CART.stack());
  }

  @Test
  void variantWithoutRemainingRecordings_isDropped() {
    delete(OF_USER, TimeRange.ALL, IN_CART);

    assertThat(slice.variants).isEqualTo(Slice.of(FIRST, LAST).variants);
  }

  @Test
  void sampledVariant_staysWithoutRecordings() {
    slice = Slice.of(FIRST, LAST);
    slice.samples.byId().values().forEach(sample -> sample.raiseLevels(60, 3));

    delete(OF_USER, TimeRange.ALL, FIRST, LAST);
    assertThat(messages()).containsExactly(MASK);
    assertThat(slice.samples.byId().values())
        .map(VariantSample::level, VariantSample::requiredLevel)
        .containsExactly(tuple(60, 3));

    assertThat(delete(equal("service", Value.of("shop")), TimeRange.ALL))
        .containsExactly("variants", "recordings");
    assertThat(slice.samples.byId()).isEmpty();
  }

  @Test
  void variantWithADeletedValue_isRemovedWhole_andItsRecordingsStillCount() {
    Thrown leak = new Thrown("shop", "", "password swordfish is wrong", 1, 20);
    Thrown again = new Thrown("shop", "", leak.message, 2, 40);
    slice = Slice.of(leak, again);

    assertThat(delete(attribute("password", "swordfish"), TimeRange.ALL))
        .containsExactly("variants", "recordings");

    assertThat(slice.variants.byId().toString()).doesNotContain(TYPE, "swordfish");
    assertThat(slice.variants.byId())
        .as("another hour may have the text")
        .doesNotContainKey(leak.id());
    assertThat(messages()).containsExactly(MASK);
    assertThat(stacks()).containsExactly("");
    assertThat(times()).containsExactlyInAnyOrder(20L, 40L);

    assertThat(delete(attribute("password", "swordfish"), TimeRange.ALL)).isEmpty();
    delete(OF_USER, TimeRange.ALL, leak);
    assertThat(times()).as("a later deletion still subtracts").containsExactly(40L);
  }

  @Test
  void deletedValueThatOnlyTheStackTraceHas_isMaskedThere_andTheFramesStay() {
    slice = Slice.of(IN_CART);
    String stack = TYPE + ": cart is empty\n  for swordfish\n  in basket\ntoday" + FRAME;
    slice.variants.stacks().replaceAll((_, _) -> Bytes.utf8(stack));

    assertThat(delete(attribute("password", "swordfish"), TimeRange.ALL))
        .containsExactly("variants");

    assertThat(stacks())
        .containsExactly(TYPE + ": " + MASK + "\n" + MASK + "\n  in basket\n" + MASK + FRAME);
  }

  @Test
  void rollupOfAReleaseWithoutNamespaces_losesTheRecordingsOfAllNamesakes() {
    delete(
        OF_USER,
        TimeRange.ALL,
        new Thrown("shop", "eu", FIRST.message, FIRST.trace, FIRST.time),
        new Thrown("shop", "us", LAST.message, LAST.trace, LAST.time));

    assertThat(slice.variants).isEqualTo(Slice.of(IN_CART).variants);
    assertThat(times()).containsExactly(30L);
  }

  @Test
  void namesakeInAnotherNamespace_keepsItsRecording() {
    Thrown inEurope = new Thrown("shop", "eu", FIRST.message, FIRST.trace, FIRST.time);
    slice = Slice.of(FIRST, inEurope);

    delete(OF_USER, TimeRange.ALL, inEurope);

    assertThat(slice.samples.byId()).containsOnlyKeys(FIRST.id());
  }
}
