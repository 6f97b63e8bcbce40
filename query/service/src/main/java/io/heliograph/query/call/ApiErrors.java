package io.heliograph.query.call;

import com.google.protobuf.Any;
import com.google.rpc.BadRequest;
import com.google.rpc.Code;
import com.google.rpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.protobuf.StatusProto;
import io.heliograph.syntax.SyntaxException;
import java.util.List;
import java.util.function.Supplier;

/** The errors that a caller can mend, in the API's form: the field and what was expected. */
@GatewayApi
public final class ApiErrors {

  private ApiErrors() {}

  /**
   * @param field of the request, or the position in a query text
   * @param description the actual and the expected value
   */
  public static StatusRuntimeException invalid(String field, String description) {
    return StatusProto.toStatusRuntimeException(
        Status.newBuilder()
            .setCode(Code.INVALID_ARGUMENT_VALUE)
            .setMessage(field + ": " + description)
            .addDetails(
                Any.pack(
                    BadRequest.newBuilder()
                        .addFieldViolations(
                            BadRequest.FieldViolation.newBuilder()
                                .setField(field)
                                .setDescription(description))
                        .build()))
            .build());
  }

  /** What is made of a field; an {@link IllegalArgumentException} makes the field invalid. */
  public static <T> T checked(String field, Supplier<T> reading) {
    try {
      return reading.get();
    } catch (IllegalArgumentException e) {
      throw invalid(field, String.valueOf(e.getMessage()));
    }
  }

  /** The query in a field; an error of syntax makes the field invalid. */
  public static <T> T parsed(String field, Supplier<T> parser) {
    try {
      return parser.get();
    } catch (SyntaxException e) {
      throw invalid(field, String.valueOf(e.getMessage()));
    }
  }

  /** A cursor that the search did not give out. */
  public static StatusRuntimeException cursor() {
    return invalid(
        "cursor", "not of this search (expected: next_cursor of an answer to the same request)");
  }

  /** The requested thing does not exist. */
  public static StatusRuntimeException notFound(String what) {
    return io.grpc.Status.NOT_FOUND.withDescription(what).asRuntimeException();
  }

  /**
   * The same where the answer has no place for what it lacks.
   *
   * @param warnings why it may be there all the same; none if everything was looked at
   */
  public static StatusRuntimeException notFound(String what, List<String> warnings) {
    return warnings.isEmpty()
        ? notFound(what)
        : io.grpc.Status.UNAVAILABLE
            .withDescription(
                what
                    + " was found, but not everything was looked at: "
                    + String.join("; ", warnings))
            .asRuntimeException();
  }

  /**
   * @param value given, 0 for none
   * @param preset taken when none is given
   * @param most allowed
   */
  public static int limit(String field, int value, int preset, int most) {
    if (value == 0) {
      return preset;
    }
    if (value < 0 || value > most) {
      throw invalid(
          field, Integer.toUnsignedString(value) + " (expected: 1 to " + most + ", or none)");
    }
    return value;
  }
}
