package io.heliograph.cli.transfer;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.heliograph.api.message.KeyValues;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.InstrumentationScope;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.logs.v1.LogsData;
import io.opentelemetry.proto.metrics.v1.Metric;
import io.opentelemetry.proto.metrics.v1.MetricsData;
import io.opentelemetry.proto.profiles.v1development.Profile;
import io.opentelemetry.proto.profiles.v1development.ProfilesData;
import io.opentelemetry.proto.profiles.v1development.Sample;
import io.opentelemetry.proto.resource.v1.Resource;
import io.opentelemetry.proto.trace.v1.TracesData;
import java.io.ByteArrayOutputStream;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;

/**
 * Converts OTLP to one JSON object per item, for SQL engines. Members have the names of OTLP's
 * fields, attributes are objects, and integers are exact JSON numbers. Confined to one thread.
 */
final class FlatJson {

  private static final JsonFactory JSON = JsonFactory.builder().rootValueSeparator("").build();

  private static final Pattern ENUM_PREFIX =
      Pattern.compile("^(SPAN_KIND|STATUS_CODE|AGGREGATION_TEMPORALITY)_");

  private final JsonGenerator json;

  private FlatJson(JsonGenerator json) {
    this.json = json;
  }

  /** Converts a serialized OTLP message. */
  static byte[] lines(Signal signal, ByteString otlp) {
    Message data = signal.parse(otlp);
    ByteArrayOutputStream lines = new ByteArrayOutputStream(4 * otlp.size());
    try (JsonGenerator json = JSON.createGenerator(ObjectWriteContext.empty(), lines)) {
      FlatJson flat = new FlatJson(json);
      switch (signal) {
        case TRACES -> flat.spans((TracesData) data);
        case LOGS -> flat.records((LogsData) data);
        case METRICS -> flat.points((MetricsData) data);
        case PROFILES -> flat.samples(new ProfileMessage((ProfilesData) data));
      }
    }
    return lines.toByteArray();
  }

  private void spans(TracesData data) {
    for (var resource : data.getResourceSpansList()) {
      for (var scope : resource.getScopeSpansList()) {
        for (var span : scope.getSpansList()) {
          begin(span);
          json.writeNumberProperty(
              "duration_nanos", span.getEndTimeUnixNano() - span.getStartTimeUnixNano());
          end(resource.getResource(), scope.getScope());
        }
      }
    }
  }

  private void records(LogsData data) {
    for (var resource : data.getResourceLogsList()) {
      for (var scope : resource.getScopeLogsList()) {
        for (var record : scope.getLogRecordsList()) {
          begin(record);
          end(resource.getResource(), scope.getScope());
        }
      }
    }
  }

  private void points(MetricsData data) {
    for (var resource : data.getResourceMetricsList()) {
      for (var scope : resource.getScopeMetricsList()) {
        scope
            .getMetricsList()
            .forEach(one -> points(resource.getResource(), scope.getScope(), one));
      }
    }
  }

  private void points(Resource resource, InstrumentationScope scope, Metric metric) {
    FieldDescriptor type =
        Metric.getDescriptor().findFieldByNumber(metric.getDataCase().getNumber());
    Message data = (Message) metric.getField(type);
    FieldDescriptor points = data.getDescriptorForType().findFieldByName("data_points");
    for (Object point : (List<?>) data.getField(points)) {
      begin((Message) point);
      json.writeStringProperty("name", metric.getName());
      json.writeStringProperty("unit", metric.getUnit());
      json.writeStringProperty("type", type.getName());
      data.getDescriptorForType().getFields().stream()
          .filter(field -> !field.isRepeated())
          .forEach(field -> member(data, field));
      end(resource, scope);
    }
  }

  private void samples(ProfileMessage message) {
    for (var resource : message.data().getResourceProfilesList()) {
      for (var scope : resource.getScopeProfilesList()) {
        for (Profile profile : scope.getProfilesList()) {
          for (Sample sample : ProfileMessage.items(profile)) {
            begin(message, profile, sample);
            end(resource.getResource(), scope.getScope());
          }
        }
      }
    }
  }

  private void begin(ProfileMessage message, Profile profile, Sample sample) {
    json.writeStartObject()
        .writeStringProperty("type", message.string(profile.getSampleType().getTypeStrindex()))
        .writeStringProperty("unit", message.string(profile.getSampleType().getUnitStrindex()))
        .writeStringProperty(
            "aggregation",
            message
                .attributes(profile.getAttributeIndicesList())
                .getFirst()
                .getValue()
                .getStringValue())
        .writeNumberProperty("start_time_unix_nano", profile.getTimeUnixNano())
        .writeNumberProperty("duration_nanos", profile.getDurationNano())
        .writeNumberProperty(
            "time_unix_nano",
            sample.getTimestampsUnixNanoCount() == 0
                ? profile.getTimeUnixNano()
                : sample.getTimestampsUnixNano(0))
        .writeNumberProperty("value", sample.getValues(0))
        .writeArrayPropertyStart("stack");
    message.frames(sample).forEach(frame -> json.writeString(message.function(frame)));
    json.writeEndArray().writeName("span_id");
    id(message.spanId(sample));
    json.writeName("attributes");
    attributes(message.attributes(sample.getAttributeIndicesList()));
  }

  private void begin(Message item) {
    json.writeStartObject();
    item.getDescriptorForType().getFields().forEach(field -> member(item, field));
  }

  private void end(Resource resource, InstrumentationScope scope) {
    json.writeStringProperty(
        "service", KeyValues.find(resource.getAttributesList(), "service.name"));
    json.writeName("resource");
    attributes(resource.getAttributesList());
    json.writeName("scope");
    message(scope);
    json.writeEndObject().writeRaw('\n');
  }

  /** Writes default values too, so that all lines of a type have the same members. */
  private void member(Message message, FieldDescriptor field) {
    json.writeName(field.getName());
    Object value = message.getField(field);
    boolean isMessage = field.getJavaType() == FieldDescriptor.JavaType.MESSAGE;
    if (!field.isRepeated()) {
      if (field.hasPresence() && !isMessage && !message.hasField(field)) {
        json.writeNull();
      } else {
        value(field, value);
      }
    } else if (isMessage && field.getMessageType().equals(KeyValue.getDescriptor())) {
      attributes((List<?>) value);
    } else {
      json.writeStartArray();
      ((List<?>) value).forEach(element -> value(field, element));
      json.writeEndArray();
    }
  }

  private void value(FieldDescriptor field, Object value) {
    switch (field.getType()) {
      case STRING -> json.writeString((String) value);
      case BOOL -> json.writeBoolean((Boolean) value);
      case DOUBLE -> json.writeNumber((double) (Double) value);
      case FIXED64, UINT64 -> json.writeNumber(Long.toUnsignedString((Long) value));
      case FIXED32, UINT32 -> json.writeNumber(Integer.toUnsignedLong((Integer) value));
      case BYTES -> id((ByteString) value);
      case ENUM -> constant(field, (EnumValueDescriptor) value);
      case MESSAGE -> message((Message) value);
      default -> json.writeNumber(((Number) value).longValue());
    }
  }

  private void id(ByteString id) {
    if (id.isEmpty()) {
      json.writeNull();
    } else {
      json.writeString(HexFormat.of().formatHex(id.toByteArray()));
    }
  }

  private void constant(FieldDescriptor field, EnumValueDescriptor value) {
    if (field.getName().equals("severity_number")) {
      json.writeNumber(value.getNumber());
    } else if (value.getIndex() < 0) {
      json.writeString(Integer.toString(value.getNumber()));
    } else {
      json.writeString(
          ENUM_PREFIX.matcher(value.getName()).replaceFirst("").toLowerCase(Locale.ROOT));
    }
  }

  private void message(Message message) {
    if (message instanceof AnyValue value) {
      anyValue(value);
    } else {
      begin(message);
      json.writeEndObject();
    }
  }

  private void attributes(List<?> attributes) {
    json.writeStartObject();
    for (Object element : attributes) {
      KeyValue attribute = (KeyValue) element;
      json.writeName(attribute.getKey());
      anyValue(attribute.getValue());
    }
    json.writeEndObject();
  }

  private void anyValue(AnyValue value) {
    switch (value.getValueCase()) {
      case STRING_VALUE -> json.writeString(value.getStringValue());
      case BOOL_VALUE -> json.writeBoolean(value.getBoolValue());
      case INT_VALUE -> json.writeNumber(value.getIntValue());
      case DOUBLE_VALUE -> json.writeNumber(value.getDoubleValue());
      case BYTES_VALUE -> json.writeBinary(value.getBytesValue().toByteArray());
      case KVLIST_VALUE -> attributes(value.getKvlistValue().getValuesList());
      case ARRAY_VALUE -> {
        json.writeStartArray();
        value.getArrayValue().getValuesList().forEach(this::anyValue);
        json.writeEndArray();
      }
      default -> json.writeNull();
    }
  }
}
