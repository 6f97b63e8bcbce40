package io.heliograph.query.log;

import com.google.common.collect.Lists;
import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.UnsafeByteOperations;
import io.heliograph.api.v1.AttributeValue;
import io.heliograph.api.v1.LogBatch;
import io.heliograph.api.v1.LogEntry;
import io.heliograph.api.v1.LogFacet;
import io.heliograph.api.v1.LogResource;
import io.heliograph.api.v1.LogScope;
import io.heliograph.api.v1.QueryStatistics;
import io.heliograph.base.encoding.Bytes;
import io.heliograph.base.file.HumanUnits;
import io.heliograph.base.process.ProcessBudget;
import io.heliograph.logindex.body.ClusterEvent;
import io.heliograph.logindex.body.RecordTrace;
import io.heliograph.logindex.facet.FieldFacet;
import io.heliograph.logindex.result.ResultStatistics;
import io.heliograph.logindex.result.SharedMessage;
import io.heliograph.query.call.ApiConversions;
import io.heliograph.query.call.EncodedFields;
import io.heliograph.query.call.MessageMemory;
import io.heliograph.query.call.StoredOtlp;
import io.heliograph.query.filter.AttributeKeyMessages;
import io.heliograph.query.filter.ValueMessages;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Value;
import io.heliograph.wire.ByteText;
import io.heliograph.wire.log.LogRecordView;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.InstrumentationScope;
import io.opentelemetry.proto.logs.v1.LogRecord;
import io.opentelemetry.proto.resource.v1.Resource;
import java.util.HexFormat;
import java.util.List;

/** Converts the log index's results to API messages. */
public final class LogMessages {

  private static final long ITEM_BYTES_MAX = ProcessBudget.OF_THIS_PROCESS.itemBytesMax();

  private LogMessages() {}

  /**
   * Records with their resources and scopes. Their memory stays reserved in the budget.
   *
   * @throws io.heliograph.base.file.CapacityExceededException if it is not available
   */
  public static LogBatch batch(io.heliograph.logindex.result.LogBatch batch, SearchBudget budget) {
    List<ByteString> records =
        batch.entries().stream().map(entry -> shown(entry.message())).toList();
    reserve(LogRecord.getDescriptor(), records, budget);
    reserve(Resource.getDescriptor(), encoded(batch.resources()), budget);
    reserve(InstrumentationScope.getDescriptor(), encoded(batch.scopes()), budget);
    LogBatch.Builder message = LogBatch.newBuilder();
    for (int i = 0; i < records.size(); i++) {
      var entry = batch.entries().get(i);
      message.addEntries(
          entry(
              entry,
              records.get(i),
              batch.resources().get(entry.resource()).message().unsafeArray()));
    }
    for (var resource : batch.resources()) {
      message.addResources(
          LogResource.newBuilder()
              .setResource(StoredOtlp.decode(Resource.parser(), encoded(resource)))
              .setSchemaUrl(resource.schemaUrl().utf8()));
    }
    for (var scope : batch.scopes()) {
      message.addScopes(
          LogScope.newBuilder()
              .setScope(StoredOtlp.decode(InstrumentationScope.parser(), encoded(scope)))
              .setSchemaUrl(scope.schemaUrl().utf8()));
    }
    return message.build();
  }

  private static List<ByteString> encoded(List<SharedMessage> messages) {
    return Lists.transform(messages, LogMessages::encoded);
  }

  private static ByteString encoded(SharedMessage shared) {
    return UnsafeByteOperations.unsafeWrap(shared.message().unsafeArray());
  }

  private static void reserve(Descriptor type, List<ByteString> messages, SearchBudget budget) {
    budget.reserve(MessageMemory.OBJECTS.of(type, messages, budget.memory().freeBytes()));
  }

  /**
   * Omits the body and the attributes of a record that no query has the memory to show, so that it
   * does not fail the other records' response. An earlier release can have accepted such a record.
   */
  private static ByteString shown(Bytes stored) {
    ByteString record = UnsafeByteOperations.unsafeWrap(stored.unsafeArray());
    boolean fits =
        record.size() <= ITEM_BYTES_MAX
            || MessageMemory.OBJECTS_AND_JSON.of(LogRecord.getDescriptor(), List.of(record), 0)
                <= MessageMemory.EXPANSION_MAX / 2 * ITEM_BYTES_MAX;
    return fits
        ? record
        : EncodedFields.only(
            record,
            field ->
                field != LogRecord.BODY_FIELD_NUMBER && field != LogRecord.ATTRIBUTES_FIELD_NUMBER);
  }

  private static LogEntry entry(
      io.heliograph.logindex.result.LogResultEntry entry, ByteString shown, byte[] resource) {
    LogRecord record = StoredOtlp.decode(LogRecord.parser(), shown);
    LogRecordView view =
        new LogRecordView().wrap(entry.message().unsafeArray(), 0, entry.message().length());
    RecordTrace trace = RecordTrace.of(view);
    LogEntry.Builder message =
        LogEntry.newBuilder()
            .setId(entry.id().toString())
            .setOrderUnixNano(entry.orderUnixNanos())
            .setTimeUnixNano(record.getTimeUnixNano())
            .setObservedTimeUnixNano(record.getObservedTimeUnixNano())
            .setSeverityNumber(record.getSeverityNumberValue())
            .setSeverityText(record.getSeverityText())
            .setFoundSeverity(entry.foundSeverity())
            .addAllAttributes(record.getAttributesList())
            .setDroppedAttributesCount(record.getDroppedAttributesCount())
            .setTraceId(HexFormat.of().formatHex(trace.traceId().unsafeArray()))
            .setSpanId(HexFormat.of().formatHex(trace.spanId().unsafeArray()))
            .setTraceIdFound(trace.traceId().length() > 0 && !view.hasTraceId())
            .setSpanIdFound(trace.spanId().length() > 0 && !view.hasSpanId())
            .setFlags(record.getFlags())
            .setEventName(record.getEventName())
            .setResourceIndex(entry.resource())
            .setScopeIndex(entry.scope());
    if (record.hasBody()) {
      message.setBody(record.getBody());
    }
    if (shown.size() < entry.message().length()) {
      return message
          .setSummary(
              "This record of %s is too large for the server's heap to show. Export it to read its body and attributes."
                  .formatted(HumanUnits.size(entry.message().length())))
          .build();
    }
    ClusterEvent.of(entry.message().unsafeArray(), resource)
        .map(ClusterEvent::summary)
        .or(() -> ByteText.of(record.getBody().getBytesValue().toByteArray()))
        .ifPresent(message::setSummary);
    return message.build();
  }

  public static QueryStatistics statistics(ResultStatistics statistics) {
    return ApiConversions.statistics(statistics.warnings(), statistics.cost()).toBuilder()
        .setComplete(statistics.complete())
        .build();
  }

  /** Converts a facet, with values that can be used in filter conditions. */
  static LogFacet facet(FieldFacet facet) {
    LogFacet.Builder message =
        LogFacet.newBuilder()
            .setRecords(facet.records())
            .setDistinct(facet.distinct())
            .setUndercount(facet.undercount());
    switch (facet.field()) {
      case Field.Intrinsic(String name) -> message.setIntrinsic(name);
      case Field.Attribute attribute ->
          message
              .setAttribute(attribute.name())
              .setLevel(AttributeKeyMessages.level(attribute.levels().iterator().next()));
    }
    for (FieldFacet.ValueCount value : facet.values()) {
      message.addValues(
          AttributeValue.newBuilder()
              .setValue(value(facet.field(), value.value()))
              .setCount(value.count()));
    }
    return message.build();
  }

  private static AnyValue value(Field field, Value value) {
    return value instanceof Value.Binary(Bytes bytes) && field.name().endsWith("_id")
        ? AnyValue.newBuilder()
            .setStringValue(HexFormat.of().formatHex(bytes.unsafeArray()))
            .build()
        : ValueMessages.of(field, value);
  }
}
