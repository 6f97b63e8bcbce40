package io.heliograph.query.records.line;

import io.heliograph.base.encoding.Bytes;
import io.heliograph.logindex.record.RecordPage;
import io.heliograph.logindex.result.SharedMessage;
import io.heliograph.promql.series.Labels;
import io.heliograph.query.call.StoredOtlp;
import io.heliograph.query.promql.AttributeNaming;
import io.heliograph.storage.attribute.Level;
import io.heliograph.storage.origin.OriginEncoder;
import io.opentelemetry.proto.common.v1.InstrumentationScope;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.logs.v1.LogRecord;
import io.opentelemetry.proto.resource.v1.Resource;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.WeakHashMap;

/**
 * The labels of log records. Resource attributes identify the stream; all other labels belong to
 * the record. Attribute names are converted to Prometheus label names. Confined to one thread.
 */
public final class RecordLabels {

  /** Every stream has this label, because Grafana's Logs Drilldown starts from it. */
  public static final String SERVICE = "service_name";

  public static final String UNKNOWN_SERVICE = "unknown_service";
  static final String TRACE_ID = "trace_id";
  static final String SPAN_ID = "span_id";
  static final String SEVERITY_NUMBER = "severity_number";

  /** Labels that are made of fields, not of attributes. */
  public static final List<String> OF_FIELDS =
      List.of(
          DetectedLevel.LABEL,
          TRACE_ID,
          SPAN_ID,
          SEVERITY_NUMBER,
          "severity_text",
          "event_name",
          "scope_name",
          "scope_version");

  private static final int NAMES_BYTES_MAX = 2 << 20;

  /** The memory of a cached name, besides the key and its label. */
  private static final int NAME_BYTES = 160;

  private static final HexFormat HEX = HexFormat.of();

  /** The values that many records of a page share, each read once. */
  private static final class Shared {
    final OriginEncoder origins;
    final Map<Integer, Labels> streams = new HashMap<>();
    final Map<Integer, Map<String, String>> scopes = new HashMap<>();
    final AttributeTexts attributes = new AttributeTexts();
    final AttributeTexts resourceAttributes = new AttributeTexts();

    Shared(RecordPage page) {
      origins = page.origins();
    }
  }

  private final Map<RecordPage, Shared> pages = new WeakHashMap<>();

  private final Map<Bytes, String> names = new HashMap<>();
  private long namesBytes;

  /** The label that an attribute key becomes. */
  String name(Bytes key) {
    if (namesBytes > NAMES_BYTES_MAX) {
      names.clear();
      namesBytes = 0;
    }
    return names.computeIfAbsent(
        key,
        _ -> {
          namesBytes += NAME_BYTES + 2L * key.length();
          return AttributeNaming.label(key.utf8());
        });
  }

  /** The label value of a trace ID or a span ID. */
  static String hex(Bytes id) {
    return HEX.formatHex(id.toArray());
  }

  /** The labels of the record's stream: the same object for all records of a resource in a page. */
  Labels stream(RecordPage page, int row) {
    Shared shared = shared(page);
    return shared.streams.computeIfAbsent(
        page.resourceRow(row),
        resource -> {
          Map<String, String> labels = new HashMap<>();
          labels.put(SERVICE, UNKNOWN_SERVICE);
          page.attributes(Level.RESOURCE).visit(resource, shared.resourceAttributes.into(labels));
          return Labels.of(labels);
        });
  }

  private Shared shared(RecordPage page) {
    return pages.computeIfAbsent(page, Shared::new);
  }

  /**
   * The labels of a resource's stream.
   *
   * @param resource encoded OTLP Resource
   */
  public static Labels stream(Bytes resource) {
    return StoredOtlp.read(Resource.parser(), resource.toArray(), RecordLabels::stream);
  }

  private static Labels stream(Resource resource) {
    Map<String, String> labels = new TreeMap<>();
    labels.put(SERVICE, UNKNOWN_SERVICE);
    addAll(resource.getAttributesList(), labels);
    return Labels.of(labels);
  }

  private static void addAll(List<KeyValue> attributes, Map<String, String> labels) {
    for (KeyValue attribute : attributes) {
      String text = AttributeNaming.text(attribute.getValue());
      if (!text.isEmpty()) {
        labels.put(AttributeNaming.label(attribute.getKey()), text);
      }
    }
  }

  /** The labels of the record itself. */
  Labels own(RecordPage page, int row) {
    Shared shared = shared(page);
    Map<String, String> labels =
        new HashMap<>(
            shared.scopes.computeIfAbsent(
                page.scopeRow(row),
                scope -> scope(SharedMessage.of(shared.origins.scope(scope)).message())));
    addLevel(labels, page.severities().at(row), page.severityNumber(row), page.severityText(row));
    labels.put("event_name", page.eventName(row));
    labels.put(TRACE_ID, hex(page.sentTraceIds().at(row)));
    labels.put(SPAN_ID, hex(page.sentSpanIds().at(row)));
    page.attributes(Level.ITEM).visit(row, shared.attributes.into(labels));
    shared.attributes.addMaps();
    return Labels.of(labels);
  }

  /**
   * @param severity the severity number as sent or detected
   * @param number the severity number as sent
   */
  private static void addLevel(
      Map<String, String> labels, long severity, long number, String text) {
    labels.put(DetectedLevel.LABEL, DetectedLevel.of(severity, text));
    labels.put(SEVERITY_NUMBER, number == 0 ? "" : Long.toString(number));
    labels.put("severity_text", text);
  }

  /**
   * The labels of a record that is not in a page.
   *
   * @param foundSeverity the detected severity, used if the record has no severity number
   * @param scope encoded OTLP InstrumentationScope
   */
  public static Labels own(LogRecord record, int foundSeverity, Bytes scope) {
    Map<String, String> labels = scope(scope);
    int number = record.getSeverityNumberValue();
    addLevel(labels, number == 0 ? foundSeverity : number, number, record.getSeverityText());
    labels.put("event_name", record.getEventName());
    labels.put(TRACE_ID, HEX.formatHex(record.getTraceId().toByteArray()));
    labels.put(SPAN_ID, HEX.formatHex(record.getSpanId().toByteArray()));
    addAll(record.getAttributesList(), labels);
    for (KeyValue attribute : record.getAttributesList()) {
      MapLabels.add(attribute.getKey(), attribute.getValue(), labels);
    }
    return Labels.of(labels);
  }

  /** Name, version and attributes of a scope. */
  private static Map<String, String> scope(Bytes message) {
    return StoredOtlp.read(InstrumentationScope.parser(), message.toArray(), RecordLabels::scope);
  }

  private static Map<String, String> scope(InstrumentationScope scope) {
    Map<String, String> labels = new TreeMap<>();
    addAll(scope.getAttributesList(), labels);
    labels.put("scope_name", scope.getName());
    labels.put("scope_version", scope.getVersion());
    return labels;
  }
}
