package io.heliograph.logindex.search;

import io.heliograph.logindex.record.RecordIndexedFields;
import io.heliograph.logindex.record.RecordPage;
import io.heliograph.logindex.result.LogRecordId;
import io.heliograph.logindex.result.SharedMessage;
import io.heliograph.storage.attribute.Level;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.filter.CandidateDerivation;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.filter.Value;
import io.heliograph.storage.index.Candidates;
import io.heliograph.storage.origin.OriginEncoder;
import io.heliograph.storage.page.RowSet;
import io.heliograph.storage.search.ScanOrder;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.wire.AnyValueType;
import io.heliograph.wire.AttributesView;
import io.heliograph.wire.KeyValueView;
import io.heliograph.wire.ResourceView;
import io.heliograph.wire.Slice;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Finds a record by its log position, and the records around it. */
public final class RecordContext {

  private RecordContext() {}

  /** Returns the record, or empty if there is none at that position. */
  public static Optional<FoundRecord> record(RecordSource source, LogRecordId id) {
    Set<RecordKey> keysToFind = Set.of(new RecordKey(0, id.partition(), id.offset(), id.index()));
    RecordScan scan = source.scan(at(keysToFind, TimeRange.ALL, ScanOrder.OLDEST_FIRST));
    Optional<MatchedPage> page = scan.next();
    while (page.isPresent() && page.get().partition() != id.partition()) {
      page = scan.next();
    }
    return page.map(found -> {
      int row = found.rows().next(0);
      return new RecordReader(found).read(found.key(row), row);
    });
  }

  /** The rows at the offsets and indexes of some keys, whatever their log partition and time. */
  private static RecordQuery at(Set<RecordKey> keys, TimeRange range, ScanOrder order) {
    PageMatcher matcher =
        (page, _, ignored) -> {
          RowSet rows = RowSet.none(page.rowCount());
          for (RecordKey key : keys) {
            int row = page.row(key.offset(), key.index());
            if (row >= 0) {
              rows.add(row);
            }
          }
          return rows;
        };
    Candidates frames =
        Candidates.anyOf(
            keys.stream().map(key -> RecordIndexedFields.frame(key.offset())).distinct().toList());
    return new RecordQuery(frames, matcher, range, order);
  }

  /**
   * The records with the keys, all of which have a time within {@code range}.
   *
   * @throws io.heliograph.storage.budget.SearchBudgetExceededException if time or bytes run out
   */
  public static Map<RecordKey, FoundRecord> records(
      RecordSource source, Set<RecordKey> keys, TimeRange range) {
    RecordScan scan = source.scan(at(keys, range, ScanOrder.NEWEST_FIRST));
    Map<RecordKey, FoundRecord> found = new HashMap<>();
    scan.readAll(page -> {
      RecordReader reader = new RecordReader(page);
      RowSet rows = page.rows();
      for (int row = rows.next(0); row >= 0; row = rows.next(row + 1)) {
        RecordKey key = page.key(row);
        if (keys.contains(key)) {
          FoundRecord record = reader.read(key, row);
          source.budget().reserve(record.sizeBytes());
          found.put(key, record);
        }
      }
    });
    return found;
  }

  /** The records of a neighbourhood in time order, without the one that has its key. */
  public static List<FoundRecord> neighbours(RecordSource source, Neighbourhood around) {
    List<FoundRecord> records =
        new ArrayList<>(
            nearest(source, around, ScanOrder.NEWEST_FIRST, around.before()).reversed());
    records.addAll(nearest(source, around, ScanOrder.OLDEST_FIRST, around.after()));
    return records;
  }

  private static List<FoundRecord> nearest(
      RecordSource source, Neighbourhood around, ScanOrder order, int count) {
    if (count == 0) {
      return List.of();
    }
    SameResource matcher = new SameResource(around.resource());
    RecordQuery query = new RecordQuery(matcher.candidates(), matcher, TimeRange.ALL, order);
    return RecordRanking.byTime(source, query, around.key(), count).records();
  }

  /** Matches the records whose resource has exactly the given content. */
  private record SameResource(SharedMessage resource) implements PageMatcher {

    /**
     * Maximum number of string attributes to look up in the index; enough to identify a resource.
     */
    private static final int TERMS_MAX = 16;

    /** Pages that can have records of the resource. */
    Candidates candidates() {
      byte[] message = resource.message().unsafeArray();
      ResourceView view =
          new ResourceView().wrap(new Slice().wrap(message, 0, message.length), new Slice());
      AttributesView attributes = view.attributes();
      List<Filter> parts = new ArrayList<>();
      for (int i = 0; i < attributes.size() && parts.size() < TERMS_MAX; i++) {
        KeyValueView attribute = attributes.at(i);
        if (attribute.value().type() == AnyValueType.STRING) {
          parts.add(
              Filter.equal(
                  Field.attribute(Level.RESOURCE, attribute.key().utf8()),
                  Value.of(attribute.value().content().utf8())));
        }
      }
      return CandidateDerivation.derive(new Filter.And(parts), RecordIndexedFields.INSTANCE);
    }

    @Override
    public RowSet match(RecordPage page, RowSet among, SearchBudget budget) {
      OriginEncoder origins = page.origins();
      RowSet resources = RowSet.none(page.attributes(Level.RESOURCE).rowCount());
      for (int row = 0; row < resources.size(); row++) {
        if (SharedMessage.of(origins.resource(row)).equals(resource)) {
          resources.add(row);
        }
      }
      return page.ofResources(resources);
    }
  }
}
