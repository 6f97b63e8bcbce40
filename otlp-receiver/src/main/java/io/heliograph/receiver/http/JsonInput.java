package io.heliograph.receiver.http;

import io.heliograph.base.process.ProcessBudget;
import io.heliograph.base.text.ShortText;
import io.heliograph.wire.Slice;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.core.json.JsonFactory;

/**
 * Reads a request's JSON token by token. Errors give the location and the expected value.
 *
 * <p>There is always a current value. Enter an object with {@link #enterObject}. Each {@link
 * #nextField} then moves to a field's value, which the caller reads, enters or passes with {@link
 * #skip}. Arrays work the same way. Confined to one thread.
 */
public final class JsonInput {

  /** Deeper than any valid item: attributes nest at most 32 deep, with two messages per level. */
  private static final int MAX_DEPTH = 200;

  /**
   * The maximum number of characters, and the maximum exponent, of a 64-bit integer in any
   * notation.
   */
  private static final int MAX_NUMBER_CHARS = 40;

  private static final int TEXT_BYTES_MAX = ProcessBudget.OF_THIS_PROCESS.itemBytesMax();

  private static final JsonFactory JSON =
      JsonFactory.builderWithJackson2Defaults()
          .streamReadConstraints(
              StreamReadConstraints.builder()
                  .maxNestingDepth(MAX_DEPTH)
                  .maxStringLength(TEXT_BYTES_MAX)
                  .build())
          .build();

  private static final BigInteger MAX_UINT64 =
      BigInteger.ONE.shiftLeft(64).subtract(BigInteger.ONE);

  private final Slice text;
  private final JsonParser parser;

  private JsonInput(Slice text, JsonParser parser) {
    this.text = text;
    this.parser = parser;
  }

  /** Reads the top-level value of a JSON document. */
  @FunctionalInterface
  public interface Reading {
    void read(JsonInput json) throws IOException;
  }

  /**
   * Reads a document that is empty or has one value.
   *
   * @throws IOException if it is not JSON, or does not have the structure that {@code reading}
   *     expects
   */
  public static void read(Slice text, Reading reading) throws IOException {
    try (JsonParser parser =
        JSON.createParser(ObjectReadContext.empty(), text.array(), text.offset(), text.length())) {
      JsonInput json = new JsonInput(text, parser);
      parser.nextToken();
      reading.read(json);
      if (parser.nextToken() != null) {
        throw json.unexpected("the end of the request");
      }
    } catch (JacksonException e) {
      String problem = "not JSON" + at(e.getLocation());
      throw new QuotingException(problem + ": " + e.getOriginalMessage(), problem);
    }
  }

  private static String at(@Nullable TokenStreamLocation location) {
    return location == null || location.getLineNr() < 0
        ? ""
        : " at line " + location.getLineNr() + " column " + location.getColumnNr();
  }

  /** Whether the document is empty. */
  public boolean isEmpty() {
    return parser.currentToken() == null;
  }

  public void enterObject() throws IOException {
    expect(JsonToken.START_OBJECT, "an object");
  }

  /** Moves to the object's next non-null field; returns false at the end of the object. */
  public boolean nextField() {
    while (parser.nextToken() == JsonToken.PROPERTY_NAME) {
      if (parser.nextToken() != JsonToken.VALUE_NULL) {
        return true;
      }
    }
    return false;
  }

  /** The name of the field that {@link #nextField} moved to. */
  public String name() {
    return parser.currentName();
  }

  /** Sets {@code into} to the field's name, as UTF-8. */
  public void name(Slice into) {
    into.wrapUtf8(name());
  }

  public void enterArray() throws IOException {
    expect(JsonToken.START_ARRAY, "an array");
  }

  /** Moves to the next element of the array, which may be null; false at the array's end. */
  public boolean nextElement() {
    return parser.nextToken() != JsonToken.END_ARRAY;
  }

  /** Skips the value. */
  public void skip() {
    parser.skipChildren();
  }

  /** Skips the value and sets {@code into} to its JSON source, for reading later. */
  public void skip(Slice into) {
    int from = (int) parser.currentTokenLocation().getByteOffset();
    parser.skipChildren();
    int to = (int) parser.currentLocation().getByteOffset();
    into.wrap(text.array(), text.offset() + from, to - from);
  }

  /** The current nesting depth of objects and arrays. */
  public int depth() {
    return parser.streamReadContext().getNestingDepth();
  }

  /** Skips the rest of all open objects and arrays that are nested deeper than {@code depth}. */
  public void leave(int depth) {
    while (depth() > depth) {
      parser.nextToken();
    }
  }

  public String text() throws IOException {
    expect(JsonToken.VALUE_STRING, "a string");
    return token();
  }

  /** Sets {@code into} to a string value, as UTF-8. */
  public void text(Slice into) throws IOException {
    into.wrapUtf8(text());
  }

  /** Sets {@code into} to a string value, or to the source of a number or boolean. */
  public void scalar(Slice into) throws IOException {
    if (!parser.currentToken().isScalarValue()) {
      throw unexpected("a string");
    }
    into.wrapUtf8(token());
  }

  /** Sets {@code into} to a string value, or to the JSON source of any other value. */
  public void written(Slice into) throws IOException {
    if (parser.currentToken().isScalarValue()) {
      into.wrapUtf8(token());
    } else {
      skip(into);
    }
  }

  /** The text of the current token. Decoding a string takes six times its size. */
  private String token() throws IOException {
    if (text.length() > TEXT_BYTES_MAX && isText() && isTooLong()) {
      throw new LongTextException(at(parser.currentTokenLocation()), TEXT_BYTES_MAX);
    }
    return parser.getString();
  }

  /** Measures the current string in the source, where each escape stands for at least one byte. */
  private boolean isTooLong() {
    int position = (int) parser.currentTokenLocation().getByteOffset() + 1;
    int bytes = 0;
    while (position < text.length() - 1 && text.byteAt(position) != '"') {
      position += text.byteAt(position) != '\\' ? 1 : text.byteAt(position + 1) == 'u' ? 6 : 2;
      bytes++;
    }
    return bytes > TEXT_BYTES_MAX;
  }

  public boolean bool() throws IOException {
    return switch (parser.currentToken()) {
      case VALUE_TRUE -> true;
      case VALUE_FALSE -> false;
      default -> throw unexpected("true or false");
    };
  }

  /** Reads a number, which may be written as a string. */
  public double decimal() throws IOException {
    return switch (parser.currentToken()) {
      case VALUE_NUMBER_FLOAT, VALUE_NUMBER_INT -> parser.getDoubleValue();
      case VALUE_STRING ->
          switch (token()) {
            case "NaN" -> Double.NaN;
            case "Infinity" -> Double.POSITIVE_INFINITY;
            case "-Infinity" -> Double.NEGATIVE_INFINITY;
            default -> parseDouble(token());
          };
      default -> throw unexpected("a number");
    };
  }

  private double parseDouble(String text) throws IOException {
    try {
      return Double.parseDouble(text);
    } catch (NumberFormatException e) {
      throw unexpected("a number");
    }
  }

  /** Reads an unsigned 64-bit integer, which may be written as a string. */
  long unsigned64() throws IOException {
    BigInteger value = bigInteger("an integer from 0 to 18446744073709551615");
    if (value.signum() < 0 || value.compareTo(MAX_UINT64) > 0) {
      throw unexpected("an integer from 0 to 18446744073709551615");
    }
    return value.longValue();
  }

  /** Reads a signed 64-bit integer, which may be written as a string. */
  public long signed64() throws IOException {
    BigInteger value = bigInteger("a 64-bit integer");
    if (value.bitLength() > 63) {
      throw unexpected("a 64-bit integer");
    }
    return value.longValue();
  }

  /** Reads an integer within a range, which may be written as a string. */
  public long integer(long min, long max) throws IOException {
    BigInteger value = bigInteger("an integer from " + min + " to " + max);
    if (value.bitLength() > 63 || value.longValue() < min || value.longValue() > max) {
      throw unexpected("an integer from " + min + " to " + max);
    }
    return value.longValue();
  }

  private BigInteger bigInteger(String expected) throws IOException {
    switch (parser.currentToken()) {
      case VALUE_NUMBER_INT -> {
        return parser.getNumberType() == JsonParser.NumberType.BIG_INTEGER
            ? parser.getBigIntegerValue()
            : BigInteger.valueOf(parser.getLongValue());
      }
      case VALUE_NUMBER_FLOAT, VALUE_STRING -> {
        String text = token();
        try {
          return text.length() <= 20 && text.matches("-?[0-9]+")
              ? new BigInteger(text)
              : parseExactInteger(text);
        } catch (NumberFormatException | ArithmeticException e) {
          throw unexpected(expected);
        }
      }
      default -> throw unexpected(expected);
    }
  }

  /**
   * Parses an integer such as 1.5e3. Limits the exponent, because a few characters could expand to
   * gigabytes.
   */
  private static BigInteger parseExactInteger(String text) {
    BigDecimal number = new BigDecimal(text.length() > MAX_NUMBER_CHARS ? "x" : text);
    if (Math.abs((long) number.scale()) > MAX_NUMBER_CHARS) {
      throw new ArithmeticException("too many digits for a 64-bit integer");
    }
    return number.toBigIntegerExact();
  }

  boolean isText() {
    return parser.currentToken() == JsonToken.VALUE_STRING;
  }

  private void expect(JsonToken token, String expected) throws IOException {
    if (parser.currentToken() != token) {
      throw unexpected(expected);
    }
  }

  /** The location of the current value, as a JSON pointer. */
  String path() {
    return parser.streamReadContext().pathAsPointer().toString();
  }

  /** Returns an exception with the location, the actual value and the expected value. */
  public IOException unexpected(String expected) throws IOException {
    String found = parser.currentToken() == null ? "the end" : token();
    String shown = ShortText.of(found, 60);
    String where = at(parser.currentTokenLocation());
    String expectation = " (expected: " + expected + ")";
    return new QuotingException(
        path() + where + ": " + shown + expectation, "wrong value" + where + expectation);
  }
}
