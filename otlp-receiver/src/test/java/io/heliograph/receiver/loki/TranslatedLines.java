package io.heliograph.receiver.loki;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.InvalidProtocolBufferException;
import io.heliograph.receiver.http.HttpExport.Translation;
import io.heliograph.receiver.ingest.DroppedItems;
import io.heliograph.receiver.ingest.InFlightBytes;
import io.heliograph.receiver.ingest.RequestBuffer;
import io.heliograph.testkit.prometheus.ProtobufMessage;
import io.heliograph.wire.Slice;
import io.heliograph.wire.validation.ItemValidator;
import io.heliograph.wire.validation.Validation;
import io.opentelemetry.proto.collector.logs.v1.ExportLogsServiceRequest;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.logs.v1.LogRecord;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The translation of a Loki push. */
record TranslatedLines(ExportLogsServiceRequest request, DroppedItems omitted) {

  static final int MAX_BYTES = 4 << 20;

  /** Translates JSON in which apostrophes stand for quotes. */
  static TranslatedLines json(String push) throws IOException {
    return of(PushJson::translate, push.replace('\'', '"').getBytes(UTF_8));
  }

  static TranslatedLines protobuf(ProtobufMessage... streams) throws IOException {
    ProtobufMessage push = new ProtobufMessage();
    for (ProtobufMessage stream : streams) {
      push.message(1, stream);
    }
    return of(PushProtobuf::translate, push.toByteArray());
  }

  static TranslatedLines of(Translation translation, byte[] body) throws IOException {
    try (RequestBuffer target = new RequestBuffer(new InFlightBytes(Long.MAX_VALUE), MAX_BYTES)) {
      DroppedItems omitted = translation.translate(new Slice().wrap(body, 0, body.length), target);
      requireValid(target);
      return new TranslatedLines(parse(target), omitted);
    }
  }

  /** The stores must not drop any item that the receiver counted as accepted. */
  private static void requireValid(RequestBuffer request) {
    Validation validation = new ItemValidator().logs(request.bytes(), 0, request.length());
    if (validation.rejected() > 0 || validation.lostIds() > 0) {
      throw new AssertionError(validation.errorMessage());
    }
  }

  private static ExportLogsServiceRequest parse(RequestBuffer request)
      throws InvalidProtocolBufferException {
    return ExportLogsServiceRequest.parser().parseFrom(request.bytes(), 0, request.length());
  }

  /** The records of all resources. */
  List<LogRecord> records() {
    return request.getResourceLogsList().stream()
        .flatMap(resource -> resource.getScopeLogsList().stream())
        .flatMap(scope -> scope.getLogRecordsList().stream())
        .toList();
  }

  LogRecord onlyRecord() {
    if (records().size() != 1) {
      throw new AssertionError("records: " + records() + " (expected: 1)");
    }
    return records().getFirst();
  }

  /** The attributes of the first resource. */
  Map<String, String> resource() {
    return texts(request.getResourceLogs(0).getResource().getAttributesList());
  }

  static Map<String, String> texts(List<KeyValue> attributes) {
    return attributes.stream()
        .collect(Collectors.toMap(KeyValue::getKey, one -> one.getValue().getStringValue()));
  }
}
