package io.heliograph.documentstore;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;

/**
 * The members of a document's JSON that the store knows. Immutable.
 *
 * @param title the member, if it is a string; empty otherwise
 * @param folder the same
 */
public record JsonObject(String title, String folder) {

  /** Of titles and folders that are kept in memory; the JSON has them whole. */
  private static final int TEXT_LENGTH_MAX = 200;

  private static final JsonFactory JSON = new JsonFactory();

  static final JsonObject EMPTY = new JsonObject("", "");

  /** Why a text is no JSON object, with the place; empty if it is one. */
  public static Optional<String> defect(String json) {
    try {
      read(json);
      return Optional.empty();
    } catch (JsonProcessingException e) {
      return Optional.of(e.getOriginalMessage() + place(e));
    }
  }

  private static String place(JsonProcessingException error) {
    var at = error.getLocation();
    return at == null ? "" : ", line " + at.getLineNr() + ", column " + at.getColumnNr();
  }

  /** Reads a text; one that is no JSON object has neither title nor folder. */
  static JsonObject of(String json) {
    try {
      return read(json);
    } catch (JsonProcessingException e) {
      return EMPTY;
    }
  }

  private static JsonObject read(String json) throws JsonProcessingException {
    try (JsonParser in = JSON.createParser(json)) {
      if (in.nextToken() != JsonToken.START_OBJECT) {
        throw new com.fasterxml.jackson.core.JsonParseException(in, "no object");
      }
      String title = "";
      String folder = "";
      while (in.nextToken() == JsonToken.FIELD_NAME) {
        String member = in.currentName();
        if (in.nextToken() == JsonToken.VALUE_STRING) {
          title = member.equals("title") ? shortened(in.getText()) : title;
          folder = member.equals("folder") ? shortened(in.getText()) : folder;
        } else {
          in.skipChildren();
        }
      }
      if (in.nextToken() != null) {
        throw new com.fasterxml.jackson.core.JsonParseException(in, "more after the object");
      }
      return new JsonObject(title, folder);
    } catch (JsonProcessingException e) {
      throw e;
    } catch (IOException e) {
      throw new UncheckedIOException("reading from memory", e);
    }
  }

  private static String shortened(String text) {
    return text.codePointCount(0, text.length()) <= TEXT_LENGTH_MAX
        ? text
        : text.substring(0, text.offsetByCodePoints(0, TEXT_LENGTH_MAX));
  }
}
