package io.heliograph.documentstore;

import io.heliograph.base.text.ShortText;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.exc.StreamReadException;
import tools.jackson.core.io.JsonStringEncoder;
import tools.jackson.core.json.JsonFactory;

/**
 * The members of a document's JSON that the store extracts. Immutable.
 *
 * @param title the title member if it is a string; otherwise empty
 * @param folder the folder member if it is a string; otherwise empty
 */
public record JsonObject(String title, String folder) {

  /** The maximum length of titles and folders in memory. The JSON keeps the full values. */
  private static final int TEXT_LENGTH_MAX = 200;

  /** Stored documents nest up to 1,000 levels, which is twice the parser's default limit. */
  private static final JsonFactory JSON =
      JsonFactory.builder()
          .streamReadConstraints(StreamReadConstraints.builder().maxNestingDepth(1_000).build())
          .build();

  static final JsonObject EMPTY = new JsonObject("", "");

  /** The reason and location if a string is not a JSON object; empty if it is one. */
  public static Optional<String> defect(String json) {
    try {
      read(json);
      return Optional.empty();
    } catch (JacksonException e) {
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
    try (JsonParser in = JSON.createParser(ObjectReadContext.empty(), json)) {
      in.nextToken();
      while (in.nextToken() == JsonToken.PROPERTY_NAME) {
        boolean isMember = in.currentName().equals(member);
        boolean isString = in.nextToken() == JsonToken.VALUE_STRING;
        if (isMember) {
          value = Optional.of(isString ? ShortText.prefix(in.getString(), TEXT_LENGTH_MAX) : "?");
        }
        in.skipChildren();
      }
      return value;
    } catch (JacksonException e) {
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
    try (JsonParser in = JSON.createParser(ObjectReadContext.empty(), json.toCharArray())) {
      in.nextToken();
      while (in.nextToken() == JsonToken.PROPERTY_NAME) {
        if (in.nextToken() == JsonToken.VALUE_STRING && in.currentName().equals("team")) {
          in.finishToken();
          int closingQuote = (int) in.currentLocation().getCharOffset() - 1;
          changed.insert(closingQuote + changed.length() - json.length(), suffix);
        }
        in.skipChildren();
      }
      return changed.toString();
    }
  }

  /** An object with only the {@link #team} of another. */
  static String onlyTeam(String json) {
    return team(json)
        .map(JsonStringEncoder.getInstance()::quoteAsCharArray)
        .map(team -> "{\"team\":\"" + new String(team) + "\"}")
        .orElse("{}");
  }

  private static String location(JacksonException error) {
    var at = error.getLocation();
    return at == null || at.getLineNr() < 0
        ? ""
        : ", line " + at.getLineNr() + ", column " + at.getColumnNr();
  }

  /** Parses a string. Anything other than a JSON object yields an empty title and folder. */
  static JsonObject of(String json) {
    try {
      return read(json);
    } catch (JacksonException e) {
      return EMPTY;
    }
  }

  private static JsonObject read(String json) {
    try (JsonParser in = JSON.createParser(ObjectReadContext.empty(), json)) {
      if (in.nextToken() != JsonToken.START_OBJECT) {
        throw new StreamReadException(in, "not a JSON object");
      }
      String title = "";
      String folder = "";
      while (in.nextToken() == JsonToken.PROPERTY_NAME) {
        String member = in.currentName();
        if (in.nextToken() == JsonToken.VALUE_STRING) {
          title =
              member.equals("title") ? ShortText.prefix(in.getString(), TEXT_LENGTH_MAX) : title;
          folder =
              member.equals("folder") ? ShortText.prefix(in.getString(), TEXT_LENGTH_MAX) : folder;
        } else {
          in.skipChildren();
        }
      }
      if (in.nextToken() != null) {
        throw new StreamReadException(in, "unexpected content after the object");
      }
      return new JsonObject(title, folder);
    }
  }
}
