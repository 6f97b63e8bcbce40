package io.heliograph.base.shard;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParseException;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;

/** Writes and reads the document of a {@link ShardMap}. Its members have a fixed order. */
public final class ShardMapJson {

  private static final int FORMAT = 1;
  private static final JsonFactory JSON = new JsonFactory();

  private ShardMapJson() {}

  /** The document of a map. It omits the map's version, which the document store assigns. */
  public static String write(ShardMap map) {
    StringWriter text = new StringWriter();
    try (JsonGenerator json = JSON.createGenerator(text)) {
      json.writeStartObject();
      json.writeNumberField("format", FORMAT);
      json.writeArrayFieldStart("shards");
      for (Shard shard : map.shards()) {
        write(shard, json);
      }
      json.writeEndArray();
      write("spans", map.spans(), json);
      write("logs", map.logs(), json);
      write("points", map.points(), json);
      json.writeEndObject();
    } catch (IOException e) {
      throw new UncheckedIOException("writing JSON to memory failed", e);
    }
    return text.toString();
  }

  private static void write(Shard shard, JsonGenerator json) throws IOException {
    json.writeStartObject();
    json.writeNumberField("number", shard.number());
    json.writeStringField("topic", shard.topic());
    json.writeArrayFieldStart("addresses");
    for (String address : shard.addresses()) {
      json.writeString(address);
    }
    json.writeEndArray();
    json.writeEndObject();
  }

  private static void write(String signal, Periods periods, JsonGenerator json) throws IOException {
    json.writeArrayFieldStart(signal);
    for (Period period : periods.all()) {
      json.writeStartObject();
      json.writeStringField("startUnixNanos", Long.toString(period.startUnixNanos()));
      json.writeArrayFieldStart("shards");
      for (int number : period.shards()) {
        json.writeNumber(number);
      }
      json.writeEndArray();
      json.writeEndObject();
    }
    json.writeEndArray();
  }

  /**
   * Reads a document.
   *
   * @param version the document's version
   * @throws IllegalArgumentException if it is not a valid map, or has a newer format
   */
  public static ShardMap read(long version, String document) {
    try (JsonParser json = JSON.createParser(document)) {
      next(json, JsonToken.START_OBJECT);
      int format = member(json, "format", JsonToken.VALUE_NUMBER_INT).getIntValue();
      if (format != FORMAT) {
        throw new IllegalArgumentException(
            "unknown format of the shard map: %d (expected: %d); upgrade this server"
                .formatted(format, FORMAT));
      }
      ShardMap map =
          new ShardMap(
              version,
              array(json, "shards", JsonToken.START_OBJECT, ShardMapJson::shard),
              periods(json, "spans"),
              periods(json, "logs"),
              periods(json, "points"));
      next(json, JsonToken.END_OBJECT);
      return map;
    } catch (IOException e) {
      throw new IllegalArgumentException("invalid shard map: " + e.getMessage(), e);
    }
  }

  private static Shard shard(JsonParser json) throws IOException {
    Shard shard =
        new Shard(
            member(json, "number", JsonToken.VALUE_NUMBER_INT).getIntValue(),
            member(json, "topic", JsonToken.VALUE_STRING).getText(),
            array(json, "addresses", JsonToken.VALUE_STRING, JsonParser::getText));
    next(json, JsonToken.END_OBJECT);
    return shard;
  }

  private static Periods periods(JsonParser json, String signal) throws IOException {
    return new Periods(array(json, signal, JsonToken.START_OBJECT, ShardMapJson::period));
  }

  private static Period period(JsonParser json) throws IOException {
    Period period =
        new Period(
            Long.parseLong(member(json, "startUnixNanos", JsonToken.VALUE_STRING).getText()),
            array(json, "shards", JsonToken.VALUE_NUMBER_INT, JsonParser::getIntValue));
    next(json, JsonToken.END_OBJECT);
    return period;
  }

  /** Reads an array element whose first token is the current one. */
  private interface ElementReader<T> {
    T read(JsonParser json) throws IOException;
  }

  private static <T> List<T> array(
      JsonParser json, String name, JsonToken first, ElementReader<T> reader) throws IOException {
    member(json, name, JsonToken.START_ARRAY);
    List<T> elements = new ArrayList<>();
    while (json.nextToken() != JsonToken.END_ARRAY) {
      require(json, first);
      elements.add(reader.read(json));
    }
    return elements;
  }

  /** Moves to the first token of the next member's value. */
  private static JsonParser member(JsonParser json, String name, JsonToken value)
      throws IOException {
    if (!name.equals(json.nextFieldName())) {
      throw new JsonParseException(json, "missing member " + name);
    }
    next(json, value);
    return json;
  }

  private static void next(JsonParser json, JsonToken expected) throws IOException {
    json.nextToken();
    require(json, expected);
  }

  private static void require(JsonParser json, JsonToken expected) throws IOException {
    if (!json.hasToken(expected)) {
      throw new JsonParseException(json, json.currentToken() + " (expected: " + expected + ")");
    }
  }
}
