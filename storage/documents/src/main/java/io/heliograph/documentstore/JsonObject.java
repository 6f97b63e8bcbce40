package io.heliograph.documentstore;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.io.JsonStringEncoder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;

/**
 * The members of a document's JSON that the store extracts. Immutable.
 *
 * @param title the title member if it is a string; otherwise empty
 * @param folder the folder member if it is a string; otherwise empty
 */
public record JsonObject(String title, String folder) {

  /** The maximum length of titles and folders in memory. The JSON keeps the full values. */
  private static final int TEXT_LENGTH_MAX = 200;

  private static final JsonFactory JSON = new JsonFactory();

  static final JsonObject EMPTY = new JsonObject("", "");

  /** The reason and location if a string is not a JSON object; empty if it is one. */
  public static Optional<String> defect(String json) {
    try {
      read(json);
      return Optional.empty();
    } catch (JsonProcessingException e) {
      return Optional.of(e.getOriginalMessage() + location(e));
    }
  }

  /**
   * The member {@code team} of a JSON object. A value other than a string reads as {@code ?}, which
   * no team is called.
   */
  public static Optional<String> team(String json) {
    return string(json, "team");
  }

  /** Like {@link #team}, for any member. */
  public static Optional<String> string(String json, String member) {
    Optional<String> value = Optional.empty();
    try (JsonParser in = JSON.createParser(json)) {
      in.nextToken();
      while (in.nextToken() == JsonToken.FIELD_NAME) {
        boolean isMember = in.currentName().equals(member);
        boolean isString = in.nextToken() == JsonToken.VALUE_STRING;
        if (isMember) {
          value = Optional.of(isString ? shortened(in.getText()) : "?");
        }
        in.skipChildren();
      }
      return value;
    } catch (IOException e) {
      return Optional.of("?");
    }
  }

  /**
   * Appends text to the member {@code team}, and keeps the rest of the JSON as it was written.
   *
   * @param suffix must need no escaping
   */
  public static String appendToTeam(String json, String suffix) {
    StringBuilder changed = new StringBuilder(json);
    try (JsonParser in = JSON.createParser(json.toCharArray())) {
      in.nextToken();
      while (in.nextToken() == JsonToken.FIELD_NAME) {
        if (in.nextToken() == JsonToken.VALUE_STRING && in.currentName().equals("team")) {
          in.finishToken();
          int closingQuote = (int) in.currentLocation().getCharOffset() - 1;
          changed.insert(closingQuote + changed.length() - json.length(), suffix);
        }
        in.skipChildren();
      }
      return changed.toString();
    } catch (IOException e) {
      throw new UncheckedIOException("reading JSON from memory failed", e);
    }
  }

  /** An object with only the {@link #team} of another. */
  static String onlyTeam(String json) {
    return team(json)
        .map(JsonStringEncoder.getInstance()::quoteAsString)
        .map(team -> "{\"team\":\"" + new String(team) + "\"}")
        .orElse("{}");
  }

  private static String location(JsonProcessingException error) {
    var at = error.getLocation();
    return at == null ? "" : ", line " + at.getLineNr() + ", column " + at.getColumnNr();
  }

  /** Parses a string. Anything other than a JSON object yields an empty title and folder. */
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
        throw new com.fasterxml.jackson.core.JsonParseException(in, "not a JSON object");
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
        throw new com.fasterxml.jackson.core.JsonParseException(
            in, "unexpected content after the object");
      }
      return new JsonObject(title, folder);
    } catch (JsonProcessingException e) {
      throw e;
    } catch (IOException e) {
      throw new UncheckedIOException("reading JSON from memory failed", e);
    }
  }

  private static String shortened(String text) {
    return text.codePointCount(0, text.length()) <= TEXT_LENGTH_MAX
        ? text
        : text.substring(0, text.offsetByCodePoints(0, TEXT_LENGTH_MAX));
  }
}
