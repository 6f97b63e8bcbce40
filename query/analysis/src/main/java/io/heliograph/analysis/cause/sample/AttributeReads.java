package io.heliograph.analysis.cause.sample;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.heliograph.query.call.Call;
import io.heliograph.query.shard.LocalShard;
import io.heliograph.query.shard.ShardCall;
import io.heliograph.storage.attribute.AttributeColumns;
import io.heliograph.storage.attribute.AttributeVisitor;
import io.heliograph.storage.attribute.Level;
import io.heliograph.storage.attribute.ValueType;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.tracestore.page.SpanPage;
import io.heliograph.tracestore.search.SpanRows;
import io.heliograph.tracestore.span.TraceId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Reads the attributes of single spans on a shard. */
final class AttributeReads {

  /** A longer value is not a category. */
  private static final int VALUE_BYTES_MAX = 100;

  /** The maximum number of attributes per span, including those of its resource. */
  private static final int ATTRIBUTES_MAX = 100;

  record AttributesRequest(Set<SpanKey> spans, TimeRange range) {}

  record Attributes(Map<SpanKey, Set<Attribute>> bySpan) {}

  static final ShardCall<AttributesRequest, Attributes> ATTRIBUTES =
      ShardCall.of(
          "cause.attributes", AttributesRequest.class, Attributes.class, AttributeReads::read);

  private AttributeReads() {}

  private static Attributes read(LocalShard shard, Call call, AttributesRequest request) {
    Set<TraceId> traces = request.spans.stream().map(SpanKey::trace).collect(Collectors.toSet());
    Attributes found = new Attributes(new HashMap<>());
    SpanReads.read(
        shard,
        call,
        spans ->
            spans.readTraces(
                traces, request.range, rows -> add(rows, traces, request.spans, found)));
    return found;
  }

  private static void add(
      SpanRows rows, Set<TraceId> traces, Set<SpanKey> wanted, Attributes found) {
    SpanPage page = rows.page();
    AttributeColumns resources = page.attributes(Level.RESOURCE);
    AttributeColumns items = page.attributes(Level.ITEM);
    page.traces()
        .forEachOf(
            traces,
            (trace, range) -> {
              for (int row = range.from(); row < range.to(); row++) {
                SpanKey key = new SpanKey(trace, page.spanId(row), (int) page.kinds().at(row));
                if (rows.inRange().contains(row) && wanted.contains(key)) {
                  Set<Attribute> attributes = new HashSet<>();
                  resources.visit((int) page.resources().at(row), new Collector(true, attributes));
                  items.visit(row, new Collector(false, attributes));
                  found.bySpan.put(key, attributes);
                }
              }
            });
  }

  /** Collects short strings, integers and booleans. */
  private record Collector(boolean isResource, Set<Attribute> attributes)
      implements AttributeVisitor {

    @Override
    public void bytes(
        byte[] key,
        int keyOffset,
        int keyLength,
        ValueType type,
        byte[] value,
        int from,
        int length) {
      if (type == ValueType.STRING && length <= VALUE_BYTES_MAX) {
        add(key, keyOffset, keyLength, new String(value, from, length, UTF_8));
      }
    }

    @Override
    public void integer(byte[] key, int keyOffset, int keyLength, long value) {
      add(key, keyOffset, keyLength, Long.toString(value));
    }

    @Override
    public void bool(byte[] key, int keyOffset, int keyLength, boolean value) {
      add(key, keyOffset, keyLength, Boolean.toString(value));
    }

    private void add(byte[] key, int keyOffset, int keyLength, String value) {
      if (keyLength <= VALUE_BYTES_MAX && attributes.size() < ATTRIBUTES_MAX) {
        attributes.add(
            new Attribute(isResource, new String(key, keyOffset, keyLength, UTF_8), value));
      }
    }
  }
}
