package io.heliograph.tracestore.search;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Utf8;
import io.heliograph.base.file.HumanUnits;
import io.heliograph.base.warning.Warning;
import io.heliograph.storage.attribute.AttributeVisitor;
import io.heliograph.storage.attribute.Level;
import io.heliograph.storage.attribute.ValueType;
import io.heliograph.storage.budget.SearchBudgetExceededException;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.filter.Value;
import io.heliograph.storage.page.PageReader;
import io.heliograph.storage.page.RowSet;
import io.heliograph.storage.search.PageScan;
import io.heliograph.storage.search.ScanOrder;
import io.heliograph.storage.search.ScannedPage;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.tracestore.catalogue.Listing;
import io.heliograph.tracestore.page.PagePeerAttributes;
import io.heliograph.tracestore.page.SpanPage;
import io.heliograph.tracestore.read.ReadOutcome;
import io.heliograph.tracestore.read.TraceReads;
import io.heliograph.wire.Slice;
import io.heliograph.wire.trace.Authority;
import io.heliograph.wire.trace.CalleeName;
import io.heliograph.wire.trace.EnvironmentKeys;
import io.heliograph.wire.trace.PeerKeys.Part;
import io.heliograph.wire.trace.SpanLabel;
import io.heliograph.wire.trace.SpanLabel.Kind;
import io.heliograph.wire.trace.SpanPeer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds the label values that occur only in the spans selected by a deletion, so that no span has
 * them afterwards. Confined to the reading thread.
 */
public final class ExclusiveLabels {

  /** Bounds the filter that deletes the labels' series, which must fit in an ingest log frame. */
  private static final long LABEL_BYTES_MAX = 512 << 10;

  private static final int LABEL_OVERHEAD_BYTES = 16;

  private static final Warning TOO_MANY =
      Warning.other("distinct names in the spans exceed " + HumanUnits.size(LABEL_BYTES_MAX));

  /** Fraction of the budget for collecting values. The rest is for checking other spans. */
  private static final double COLLECTING_SHARE = 0.5;

  private static final Field NAME = Field.intrinsic("name");
  private static final Field SERVICE = Field.intrinsic("service");
  private static final String VERSION_KEY = "service.version";

  /** The attributes whose whole value can be the name of a node. */
  private static final List<String> NAME_KEYS =
      keys(Part.SERVICE, Part.DESTINATION, Part.MESSAGING_SYSTEM, Part.DATABASE_SYSTEM, Part.HOST);

  private final TraceReads reads;
  private final SpanDeletion deletion;
  private final Predicate<SpanLabel> isInThinnedSpans;
  private final Set<SpanLabel> labels = new LinkedHashSet<>();
  private long labelBytes;

  private ExclusiveLabels(
      TraceReads reads, SpanDeletion deletion, Predicate<SpanLabel> isInThinnedSpans) {
    this.isInThinnedSpans = isInThinnedSpans;
    this.reads = reads;
    this.deletion = deletion;
  }

  /**
   * The values of the matching spans that no other span has. An incomplete read finds fewer.
   *
   * @param isInThinnedSpans whether a span that retention rules removed may have had a value
   * @param ofThinnedSpans the values that the deletion erases from the summaries of such spans
   * @throws IllegalArgumentException if the filter is malformed
   */
  public static Listing<SpanLabel> find(
      TraceReads reads,
      Filter filter,
      TimeRange range,
      Predicate<SpanLabel> isInThinnedSpans,
      Set<SpanLabel> ofThinnedSpans) {
    ExclusiveLabels search =
        new ExclusiveLabels(reads, new SpanDeletion(filter, range), isInThinnedSpans);
    reads.run(
        COLLECTING_SHARE,
        () -> {
          ofThinnedSpans.forEach(label -> search.add(label.kind(), label.service(), label.value()));
          reads.forEachPage(search.deletion.candidates(), range, search::collect);
        });
    return search.exclusive(search.labels);
  }

  /** Returns the given values that only matching spans have. An incomplete read finds fewer. */
  public static Listing<SpanLabel> among(
      TraceReads reads,
      Filter filter,
      TimeRange range,
      Predicate<SpanLabel> isInThinnedSpans,
      List<SpanLabel> labels) {
    return new ExclusiveLabels(reads, new SpanDeletion(filter, range), isInThinnedSpans)
        .exclusive(labels);
  }

  /**
   * Merges the values that several shards found, up to the size limit of one search.
   *
   * @param warnings receives a warning if values were omitted
   */
  public static List<SpanLabel> merge(Stream<SpanLabel> found, Consumer<Warning> warnings) {
    List<SpanLabel> labels = new ArrayList<>();
    long bytes = 0;
    for (SpanLabel label : found.distinct().toList()) {
      bytes += sizeBytes(label);
      if (bytes > LABEL_BYTES_MAX) {
        warnings.accept(TOO_MANY);
        break;
      }
      labels.add(label);
    }
    return labels;
  }

  private static long sizeBytes(SpanLabel label) {
    return LABEL_OVERHEAD_BYTES + (long) Utf8.encodedLength(label.value());
  }

  private Listing<SpanLabel> exclusive(Collection<SpanLabel> candidates) {
    List<SpanLabel> exclusive = new ArrayList<>();
    reads.run(() -> {
      for (SpanLabel label : candidates) {
        if (!isInOtherSpans(label)) {
          exclusive.add(label);
        }
      }
    });
    List<Warning> warnings = new ArrayList<>(reads.outcome().warnings());
    if (exclusive.removeIf(isInThinnedSpans)) {
      warnings.add(
          Warning.other("their series may also count spans that retention rules have removed"));
    }
    return new Listing<>(exclusive, new ReadOutcome(warnings, reads.budget().statistics()));
  }

  private void collect(ScannedPage scanned) {
    PageReader columns = scanned.open();
    RowSet rows = deletion.deleted(columns, reads.budget());
    SpanPage page = new SpanPage(columns);
    IntFunction<List<String>> peers = peers(page);
    BitSet visitedResources = new BitSet();
    for (int row = rows.next(0); row >= 0; row = rows.next(row + 1)) {
      int resource = (int) page.resources().at(row);
      String service = page.services().at(resource).utf8();
      add(Kind.SERVICE, "", service);
      add(Kind.NODE, "", service);
      add(Kind.OPERATION, service, page.names().at(row).utf8());
      if (!visitedResources.get(resource)) {
        visitedResources.set(resource);
        page.attributes(Level.RESOURCE)
            .visit(
                resource,
                new StringValueVisitor(
                    List.of(VERSION_KEY), text -> add(Kind.VERSION, service, text)));
        page.attributes(Level.RESOURCE)
            .visit(
                resource,
                new StringValueVisitor(
                    EnvironmentKeys.ALL, text -> add(Kind.ENVIRONMENT, "", text)));
      }
      peers.apply(row).forEach(peer -> add(Kind.NODE, "", peer));
      // Stored span metrics can also name a node by a single attribute.
      page.attributes(Level.ITEM)
          .visit(row, new StringValueVisitor(NAME_KEYS, text -> add(Kind.NODE, "", text)));
    }
  }

  /** The names that each row's peer can have as a node. */
  private static IntFunction<List<String>> peers(SpanPage page) {
    PagePeerAttributes attributes = new PagePeerAttributes(page);
    SpanPeer peer = new SpanPeer();
    return row -> {
      int kind = (int) page.kinds().at(row);
      if (!SpanPeer.isPossible(kind)) {
        return List.of();
      }
      return switch (peer.read(kind, attributes.at(row)).type()) {
        case NONE -> List.of();
        case EXTERNAL -> CalleeName.parse(peer.detail().utf8()).nodeNames().toList();
        case DATABASE, MESSAGING -> List.of(peer.name().utf8());
      };
    };
  }

  private void add(Kind kind, String service, String value) {
    SpanLabel label = new SpanLabel(kind, service, value);
    if (labels.add(label)) {
      labelBytes += sizeBytes(label);
      if (labelBytes > LABEL_BYTES_MAX) {
        throw new SearchBudgetExceededException(TOO_MANY);
      }
    }
  }

  private boolean isInOtherSpans(SpanLabel label) {
    return isInOtherSpans(spansWith(label), (_, _) -> true)
        || (label.kind() == Kind.NODE && isPeerOfOtherSpans(label.value()));
  }

  /** Finds a name that is composed of several attributes, or is part of one. */
  private boolean isPeerOfOtherSpans(String name) {
    String host = new Authority().ofAddress(new Slice().wrapUtf8(name)).host().utf8();
    Value lastPart = Value.of(name.substring(name.indexOf('/') + 1));
    Stream<Filter> addresses =
        fields(Part.HOST, Part.URL, Part.SOCKET)
            .map(field -> new Filter.Substring(field, host.isEmpty() ? name : host, false));
    Stream<Filter> qualified =
        fields(Part.DATABASE_NAME, Part.SERVICE).map(field -> Filter.equal(field, lastPart));
    return isInOtherSpans(
        new Filter.Or(Stream.concat(addresses, qualified).toList()),
        (page, rows) -> {
          IntFunction<List<String>> peers = peers(page);
          return !rows.where(row -> peers.apply(row).contains(name)).isEmpty();
        });
  }

  private static Stream<Field> fields(Part... parts) {
    return keys(parts).stream().map(key -> Field.attribute(Level.ITEM, key));
  }

  private static List<String> keys(Part... parts) {
    return Stream.of(parts).flatMap(part -> part.keys().stream()).toList();
  }

  /**
   * @param confirms checks the spans of a page that match the filter and are not deleted
   */
  private boolean isInOtherSpans(Filter filter, BiPredicate<SpanPage, RowSet> confirms) {
    SpanDeletion matching = new SpanDeletion(filter, TimeRange.ALL);
    PageScan scan = reads.scan(matching.candidates(), TimeRange.ALL, ScanOrder.NEWEST_FIRST);
    for (Optional<ScannedPage> next = scan.next(); next.isPresent(); next = scan.next()) {
      PageReader page = next.get().open();
      RowSet kept = deletion.deleted(page, reads.budget());
      kept.flip();
      kept.and(matching.deleted(page, reads.budget()));
      if (!kept.isEmpty() && confirms.test(new SpanPage(page), kept)) {
        return true;
      }
    }
    return false;
  }

  private static Filter spansWith(SpanLabel label) {
    Value value = Value.of(label.value());
    Filter ofService = Filter.equal(SERVICE, Value.of(label.service()));
    return switch (label.kind()) {
      case OPERATION -> Filter.and(ofService, Filter.equal(NAME, value));
      case VERSION ->
          Filter.and(ofService, Filter.equal(Field.attribute(Level.RESOURCE, VERSION_KEY), value));
      case SERVICE -> Filter.equal(SERVICE, value);
      case ENVIRONMENT ->
          new Filter.Or(
              EnvironmentKeys.ALL.stream()
                  .map(key -> Filter.equal(Field.attribute(Level.RESOURCE, key), value))
                  .toList());
      case NODE ->
          new Filter.Or(
              Stream.concat(
                      Stream.of(SERVICE),
                      NAME_KEYS.stream().map(key -> Field.attribute(Level.ITEM, key)))
                  .map(field -> Filter.equal(field, value))
                  .toList());
    };
  }

  /** Passes on the string values of some attributes. */
  private record StringValueVisitor(List<String> keys, Consumer<String> sink)
      implements AttributeVisitor {

    @Override
    public void bytes(
        byte[] key,
        int keyOffset,
        int keyLength,
        ValueType type,
        byte[] value,
        int from,
        int size) {
      if (type == ValueType.STRING && keys.contains(new String(key, keyOffset, keyLength, UTF_8))) {
        sink.accept(new String(value, from, size, UTF_8));
      }
    }
  }
}
