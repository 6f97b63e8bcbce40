package io.heliograph.query.document;

import io.heliograph.api.v1.CreateNoteRequest;
import io.heliograph.api.v1.Note;
import io.heliograph.api.v1.UpdateNoteRequest;
import io.heliograph.query.call.ApiErrors;

/** Builds and validates notes from requests. Errors are INVALID_ARGUMENT and name the field. */
final class NoteRequests {

  private static final int TEXT_LENGTH_MAX = 2_000;

  /** The title length that the document store keeps in memory. */
  private static final int SERVICE_LENGTH_MAX = 200;

  /** A time in 1973. A smaller value is a time in seconds, milliseconds or microseconds. */
  private static final long UNIX_NANOS_MIN = 100_000_000_000_000_000L;

  private NoteRequests() {}

  static Note created(CreateNoteRequest request, long nowUnixNanos) {
    long start = request.getStartUnixNano();
    return checked(
        Note.newBuilder()
            .setText(request.getText())
            .setService(request.getService())
            .setStartUnixNano(start == 0 ? nowUnixNanos : start)
            .setEndUnixNano(request.getEndUnixNano()));
  }

  static Note updated(Note before, UpdateNoteRequest request) {
    Note.Builder note = before.toBuilder();
    if (request.hasText()) {
      note.setText(request.getText());
    }
    if (request.hasService()) {
      note.setService(request.getService());
    }
    if (request.hasStartUnixNano()) {
      note.setStartUnixNano(request.getStartUnixNano());
    }
    if (request.hasEndUnixNano()) {
      note.setEndUnixNano(request.getEndUnixNano());
    }
    return checked(note);
  }

  private static Note checked(Note.Builder note) {
    note.setText(note.getText().strip());
    checkLength("text", note.getText(), 1, TEXT_LENGTH_MAX);
    checkLength("service", note.getService(), 0, SERVICE_LENGTH_MAX);
    long start = note.getStartUnixNano();
    long end = note.getEndUnixNano();
    if (start < UNIX_NANOS_MIN) {
      throw ApiErrors.invalid(
          "start_unix_nano", Long.toUnsignedString(start) + " (expected: Unix nanoseconds)");
    }
    if (end != 0 && end < start) {
      throw ApiErrors.invalid(
          "end_unix_nano",
          Long.toUnsignedString(end) + " (expected: Unix nanoseconds from " + start + " on)");
    }
    return note.build();
  }

  private static void checkLength(String field, String value, int min, int max) {
    int length = value.codePointCount(0, value.length());
    if (length < min || length > max) {
      throw ApiErrors.invalid(
          field,
          "invalid length: " + length + " characters (expected: " + min + " to " + max + ")");
    }
  }
}
