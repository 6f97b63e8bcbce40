package io.heliograph.query.admin;

import static java.util.stream.Collectors.joining;

import io.heliograph.api.v1.DeletionExample;
import io.heliograph.base.encoding.Bytes;
import io.heliograph.base.text.ShortText;
import io.heliograph.logindex.record.RecordPage;
import io.heliograph.metricstore.series.OtlpBytes;
import io.heliograph.metricstore.series.Series;
import io.heliograph.metricstore.series.SeriesParts;
import io.heliograph.profilestore.page.SampleRows;
import io.heliograph.storage.origin.OriginEncoder;
import io.heliograph.storage.page.LongColumn;
import io.heliograph.storage.page.PageReader;
import io.heliograph.storage.page.RowSet;
import io.heliograph.tracestore.page.SpanPage;
import io.heliograph.wire.AnyValueView;
import io.heliograph.wire.ArrayView;
import io.heliograph.wire.AttributesView;
import io.heliograph.wire.ByteText;
import java.util.HashMap;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** Describes items in one line. It reads raw OTLP, because stored strings can be invalid UTF-8. */
final class DeletionExamples {

  private static final int TEXT_LENGTH_MAX = 500;

  private DeletionExamples() {}

  /** Describes the rows of a page. Confined to one thread. */
  static IntFunction<DeletionExample> of(RecordPage page) {
    OriginEncoder origins = page.origins();
    return row ->
        example(
            page.orderTimes().at(row),
            SeriesParts.resource(origins.resource(page.resourceRow(row))).attribute("service.name"),
            text(page.body(row)));
  }

  static DeletionExample of(SpanPage page, int row) {
    RowSet traces = RowSet.all(page.traces().count());
    int trace = traces.where(each -> page.traces().rows(each).to() > row).next(0);
    return example(
        page.starts().at(row),
        page.services().at((int) page.resources().at(row)).utf8(),
        page.names().at(row).utf8() + " in trace " + page.traces().id(trace));
  }

  static IntFunction<DeletionExample> ofSamples(PageReader page, LongColumn times) {
    String service = SampleRows.service(page);
    IntFunction<String> types = SampleRows.types(page);
    return row -> example(times.at(row), service, types.apply(row));
  }

  static DeletionExample of(Series series, long unixNanos) {
    String labels =
        text(series.attributes().attributes()) + " of " + text(series.resource().attributes());
    return example(
        unixNanos, series.resource().attribute("service.name"), series.metric().name() + labels);
  }

  /** The attributes of a series or of a resource, by key. */
  static Map<String, String> values(OtlpBytes message) {
    AttributesView all = message.attributes();
    Map<String, String> values = new HashMap<>();
    for (int i = 0; i < all.size(); i++) {
      values.putIfAbsent(all.at(i).key().utf8(), text(all.at(i).value()));
    }
    return values;
  }

  static String text(Bytes anyValue) {
    return text(new AnyValueView().wrap(anyValue.unsafeArray(), 0, anyValue.length()));
  }

  private static DeletionExample example(long unixNanos, String service, String text) {
    return DeletionExample.newBuilder()
        .setTimeUnixNano(unixNanos)
        .setService(ShortText.of(service, TEXT_LENGTH_MAX))
        .setText(ShortText.of(text, TEXT_LENGTH_MAX))
        .build();
  }

  private static String text(AnyValueView value) {
    return switch (value.type()) {
      case STRING -> value.content().utf8();
      case BYTES -> ByteText.decode(value.content()).utf8();
      case BOOL -> Boolean.toString(value.boolValue());
      case INT -> Long.toString(value.intValue());
      case DOUBLE -> Double.toString(value.doubleValue());
      case KVLIST -> text(value.kvlist());
      case ARRAY -> text(value.array());
      case EMPTY, STRING_INDEX -> "";
    };
  }

  private static String text(ArrayView array) {
    return IntStream.range(0, array.size())
        .mapToObj(i -> text(array.at(i)))
        .collect(joining(", ", "[", "]"));
  }

  private static String text(AttributesView map) {
    return IntStream.range(0, map.size())
        .mapToObj(i -> map.at(i).key().utf8() + "=" + text(map.at(i).value()))
        .collect(joining(", ", "{", "}"));
  }
}
