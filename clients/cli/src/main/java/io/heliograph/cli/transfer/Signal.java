package io.heliograph.cli.transfer;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.heliograph.api.v1.ExportSignal;
import io.heliograph.otlpjson.OtlpJsonWriter;
import io.heliograph.wire.validation.ItemValidator;
import io.heliograph.wire.validation.Validation;
import io.opentelemetry.proto.logs.v1.LogsData;
import io.opentelemetry.proto.metrics.v1.MetricsData;
import io.opentelemetry.proto.trace.v1.TracesData;
import java.util.Locale;

/** The kinds of telemetry. An export has one. */
enum Signal {
  TRACES,
  LOGS,
  METRICS;

  /** Each level of a value is three messages. */
  private static final int MESSAGE_DEPTH_MAX = 3 * ItemValidator.VALUE_DEPTH_MAX + 16;

  /** The name in the command line, the manifest, file names and OTLP's HTTP paths. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }

  String noun() {
    return switch (this) {
      case TRACES -> "span";
      case LOGS -> "log record";
      case METRICS -> "data point";
    };
  }

  ExportSignal inApi() {
    return ExportSignal.valueOf("EXPORT_SIGNAL_" + name());
  }

  /** An empty OTLP message of this signal. */
  Message data() {
    return switch (this) {
      case TRACES -> TracesData.getDefaultInstance();
      case LOGS -> LogsData.getDefaultInstance();
      case METRICS -> MetricsData.getDefaultInstance();
    };
  }

  /** Parses such a message, which may be nested deeper than protobuf allows by default. */
  Message parse(ByteString otlp) {
    CodedInputStream in = otlp.newCodedInput();
    in.setRecursionLimit(MESSAGE_DEPTH_MAX);
    try {
      return data().getParserForType().parseFrom(in);
    } catch (InvalidProtocolBufferException e) {
      throw new TransferException("invalid OTLP: " + e.getMessage(), e);
    }
  }

  Validation validate(ItemValidator validator, byte[] message) {
    return switch (this) {
      case TRACES -> validator.traces(message, 0, message.length);
      case LOGS -> validator.logs(message, 0, message.length);
      case METRICS -> validator.metrics(message, 0, message.length);
    };
  }

  /** Converts such a message to one line of OTLP JSON. */
  byte[] jsonLine(ByteString message) {
    byte[] otlp = message.toByteArray();
    OtlpJsonWriter json = new OtlpJsonWriter();
    OtlpJsonWriter line =
        switch (this) {
          case TRACES -> json.traces(otlp, 0, otlp.length);
          case LOGS -> json.logs(otlp, 0, otlp.length);
          case METRICS -> json.metrics(otlp, 0, otlp.length);
        };
    return line.raw(new byte[] {'\n'}).toByteArray();
  }
}
