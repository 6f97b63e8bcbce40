package io.heliograph.query.call;

import com.google.protobuf.Any;
import com.google.rpc.BadRequest;
import com.google.rpc.Code;
import com.google.rpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.protobuf.StatusProto;
import io.heliograph.base.warning.Warning;
import io.heliograph.syntax.SyntaxException;
import java.util.Collection;
import java.util.List;
import java.util.function.Supplier;

/** Creates the API's client errors, which name the field and the expected value. */
@GatewayApi
public final class ApiErrors {

  private ApiErrors() {}

  /** PERMISSION_DENIED, for a request about something outside the caller's teams. */
  public static StatusRuntimeException denied(String reason) {
    return io.grpc.Status.PERMISSION_DENIED.withDescription(reason).asRuntimeException();
  }

  /**
   * @param field the request field, or the position in a query string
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

  /** Parses a field, reporting an {@link IllegalArgumentException} as INVALID_ARGUMENT. */
  public static <T> T checked(String field, Supplier<T> parser) {
    try {
      return parser.get();
    } catch (IllegalArgumentException e) {
      throw invalid(field, String.valueOf(e.getMessage()));
    }
  }

  /** Parses the query in a field, reporting a syntax error as INVALID_ARGUMENT. */
  public static <T> T parsed(String field, Supplier<T> parser) {
    try {
      return parser.get();
    } catch (SyntaxException e) {
      throw invalid(field, String.valueOf(e.getMessage()));
    }
  }

  /** The error for a cursor that this search did not issue. */
  public static StatusRuntimeException cursor() {
    return invalid(
        "cursor", "not valid for this search (expected: next_cursor from the previous response)");
  }

  /** The error for a resource that does not exist; {@code subject} reads like "no trace 1f". */
  public static StatusRuntimeException notFound(String subject) {
    return io.grpc.Status.NOT_FOUND.withDescription(subject).asRuntimeException();
  }

  /**
   * Returns NOT_FOUND, or UNAVAILABLE if the search was incomplete. For responses that cannot carry
   * warnings.
   *
   * @param warnings why the resource may exist after all; empty if all data was searched
   */
  public static StatusRuntimeException notFound(String subject, List<Warning> warnings) {
    return warnings.isEmpty()
        ? notFound(subject)
        : io.grpc.Status.UNAVAILABLE
            .withDescription(subject + ", but the search was incomplete: " + Warning.join(warnings))
            .asRuntimeException();
  }

  /** As {@link #notFound(String, List)}, for the document store, whose warnings have no kinds. */
  public static StatusRuntimeException notFound(String subject, Collection<String> warnings) {
    return notFound(subject, warnings.stream().map(Warning::other).toList());
  }

  /**
   * @param value the requested limit; 0 if unset
   * @param defaultValue the default
   * @param max the maximum
   */
  public static int limit(String field, int value, int defaultValue, int max) {
    if (value == 0) {
      return defaultValue;
    }
    if (value < 0 || value > max) {
      throw invalid(
          field, Integer.toUnsignedString(value) + " (expected: 1 to " + max + ", or none)");
    }
    return value;
  }
}
