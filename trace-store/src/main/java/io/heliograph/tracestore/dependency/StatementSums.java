package io.heliograph.tracestore.dependency;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.storage.rollup.SliceDeletion;
import io.heliograph.storage.rollup.SummaryEntry;
import io.heliograph.tracestore.red.KeyDeletion;
import io.heliograph.tracestore.red.Red;
import io.heliograph.tracestore.red.RedKey;
import io.heliograph.tracestore.span.SpanRef;
import io.heliograph.tracestore.span.TraceId;
import io.heliograph.wire.Convention;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The statements and repeated calls of one edge of the service graph. Confined to one thread. */
final class StatementSums {

  /** Sums with more entries overflow, and queries read the spans instead. */
  private static final int ENTRIES_MAX = 1_000;

  /** Requests whose operation is unknown are summed in this many groups, each with an example. */
  private static final int UNNAMED_GROUPS = 16;

  /** The fields from which a statement can have free text. */
  private static final Set<String> SOURCES =
      Stream.concat(
              Stream.of("name", "db.query.summary"),
              Convention.keysOf(Convention.DB_QUERY, Convention.URL_FULL, Convention.URL_PATH)
                  .stream())
          .collect(Collectors.toUnmodifiableSet());

  /** Requests that one weighted {@link RepeatedCalls} can represent. */
  private record Alike(String service, String operation, String statement, int count, int group) {
    static Alike of(RepeatedCalls calls) {
      int group =
          calls.operation().isEmpty() ? Math.floorMod(calls.request().spanId(), UNNAMED_GROUPS) : 0;
      return new Alike(calls.service(), calls.operation(), calls.statement(), calls.count(), group);
    }
  }

  private final Map<String, StatementCalls> statements = new HashMap<>();
  private final Map<Alike, RepeatedCalls> repeats = new HashMap<>();
  private boolean hasOverflowed;

  Collection<StatementCalls> statements() {
    return statements.values();
  }

  Collection<RepeatedCalls> repeats() {
    return repeats.values();
  }

  boolean hasOverflowed() {
    return hasOverflowed;
  }

  /** Adds calls, which must not be used afterwards. */
  void add(StatementCalls calls) {
    statements.merge(calls.text(), calls, StatementCalls::plus);
    limit();
  }

  void add(RepeatedCalls calls) {
    repeats.merge(Alike.of(calls), calls, RepeatedCalls::plusRequests);
    limit();
  }

  void add(StatementSums other) {
    hasOverflowed |= other.hasOverflowed;
    other.statements().forEach(calls -> add(calls.copy()));
    other.repeats().forEach(this::add);
    limit();
  }

  /** Takes back calls that were added. */
  void subtract(StatementSums other) {
    other.statements.forEach((text, calls) ->
        statements.computeIfPresent(
            text, (_, own) -> own.red().subtract(calls.red()) ? own : null));
    other.repeats.forEach((alike, calls) ->
        repeats.computeIfPresent(
            alike,
            (_, own) ->
                Math.round(own.weight() - calls.weight()) > 0
                    ? own.plusRequests(calls.times(-1))
                    : null));
    repeats.values().removeIf(calls -> !statements.containsKey(calls.statement()));
  }

  /** Masks the texts that a deletion finds, and returns whether there were any. */
  boolean mask(RedKey.Calls edge, SliceDeletion deletion) {
    SummaryEntry entry = KeyDeletion.entry(edge);
    Map<String, StatementCalls> oldStatements = Map.copyOf(statements);
    Map<Alike, RepeatedCalls> oldRepeats = Map.copyOf(repeats);
    statements.clear();
    repeats.clear();
    oldStatements.forEach(
        (text, calls) -> add(calls.withText(deletion.masked(entry, SOURCES, text))));
    for (RepeatedCalls calls : oldRepeats.values()) {
      boolean isNameFound =
          KeyDeletion.findsName(KeyDeletion.entry(edge), calls.operation(), deletion);
      add(
          new RepeatedCalls(
              calls.request(),
              calls.service(),
              isNameFound ? SliceDeletion.MASK : calls.operation(),
              deletion.masked(entry, SOURCES, calls.statement()),
              calls.count(),
              calls.weight(),
              calls.nanos()));
    }
    return !statements.keySet().equals(oldStatements.keySet())
        || !repeats.keySet().equals(oldRepeats.keySet());
  }

  private void limit() {
    hasOverflowed |= statements.size() + repeats.size() > ENTRIES_MAX;
    if (hasOverflowed) {
      statements.clear();
      repeats.clear();
    }
  }

  /** Writes nothing if the sums have overflowed. */
  void encode(ByteOutput out) {
    if (hasOverflowed) {
      return;
    }
    out.varint(statements.size());
    for (StatementCalls calls : statements()) {
      out.string(calls.text());
      out.list(calls.services(), out::string);
      calls.red().encode(out);
      encode(calls.slowest(), out);
      out.zigzag(calls.slowestNanos());
    }
    for (RepeatedCalls calls : repeats()) {
      encode(calls.request(), out);
      List.of(calls.service(), calls.operation(), calls.statement()).forEach(out::string);
      out.varint(calls.count());
      out.u64(Double.doubleToLongBits(calls.weight()));
      out.u64(Double.doubleToLongBits(calls.nanos()));
    }
  }

  private static void encode(SpanRef span, ByteOutput out) {
    out.u64(span.traceId().high());
    out.u64(span.traceId().low());
    out.u64(span.spanId());
  }

  /** Adds the output of {@link #encode}. */
  void decode(ByteInput in) {
    hasOverflowed |= in.remaining() == 0;
    limit();
    if (hasOverflowed) {
      return;
    }
    for (int left = in.count(); left > 0; left--) {
      add(new StatementCalls(in.string(), services(in), Red.decode(in), span(in), in.zigzag()));
    }
    while (in.remaining() > 0) {
      add(
          new RepeatedCalls(
              span(in),
              in.string(),
              in.string(),
              in.string(),
              in.size(),
              Double.longBitsToDouble(in.u64()),
              Double.longBitsToDouble(in.u64())));
    }
  }

  private static Set<String> services(ByteInput in) {
    Set<String> services = new HashSet<>();
    for (int left = in.count(); left > 0; left--) {
      services.add(in.string());
    }
    return services;
  }

  private static SpanRef span(ByteInput in) {
    return new SpanRef(new TraceId(in.u64(), in.u64()), in.u64());
  }
}
