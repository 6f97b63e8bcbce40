package io.heliograph.cli.text;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageOrBuilder;
import com.google.protobuf.util.JsonFormat;

/** Formats API messages as single-line proto3 JSON. */
public final class Json {

  private static final JsonFormat.Printer PRINTER =
      JsonFormat.printer().omittingInsignificantWhitespace();

  private Json() {}

  /** Formats a message with another as an additional member, whose name needs no escaping. */
  public static String with(MessageOrBuilder message, String name, MessageOrBuilder member) {
    String json = of(message);
    String start = json.equals("{}") ? "{" : json.substring(0, json.length() - 1) + ",";
    return start + '"' + name + "\":" + of(member) + "}";
  }

  public static String of(MessageOrBuilder message) {
    try {
      return Formats.printableJson(PRINTER.print(message));
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalStateException("cannot serialize an API message as JSON", e);
    }
  }
}
