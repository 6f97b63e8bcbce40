package io.heliograph.query.document;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Struct;
import com.google.protobuf.Value;
import com.google.protobuf.util.JsonFormat;
import com.google.protobuf.util.Values;
import io.heliograph.api.v1.Note;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.documentstore.DocumentVersion;
import java.util.Optional;
import java.util.Set;

/**
 * The part of a note that the document store keeps in memory. The service is stored as the
 * document's title and the times as its folder, so notes can be filtered without reading JSON.
 * Immutable.
 *
 * @param endUnixNanos 0 for a note on a single point in time
 */
record StoredNote(DocumentVersion version, long startUnixNanos, long endUnixNanos) {

  /** Empty for a document that has no times. */
  static Optional<StoredNote> of(DocumentVersion version) {
    String times = version.folder();
    int space = times.indexOf(' ');
    try {
      return Optional.of(
          new StoredNote(
              version,
              Long.parseLong(times, 0, Math.max(0, space), 10),
              Long.parseLong(times, space + 1, times.length(), 10)));
    } catch (NumberFormatException e) {
      return Optional.empty();
    }
  }

  /** The JSON of a note's document. */
  static String json(Note note) {
    Struct members =
        Struct.newBuilder()
            .putFields("title", Values.of(note.getService()))
            .putFields("folder", Values.of(note.getStartUnixNano() + " " + note.getEndUnixNano()))
            .putFields("text", Values.of(note.getText()))
            .build();
    try {
      return JsonFormat.printer().omittingInsignificantWhitespace().print(members);
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalStateException("failed to serialize a note as JSON", e);
    }
  }

  String service() {
    return version.title();
  }

  /** Whether the note applies to one of the services, or to all. An empty set matches any note. */
  boolean appliesTo(Set<String> services) {
    return services.isEmpty() || service().isEmpty() || services.contains(service());
  }

  boolean overlaps(TimeRange range) {
    long end = range.getEndUnixNano();
    long last = Math.max(startUnixNanos, endUnixNanos);
    return Long.compareUnsigned(last, range.getStartUnixNano()) >= 0
        && (end == 0 || Long.compareUnsigned(startUnixNanos, end) < 0);
  }

  /** The whole note, with the text of its document's JSON. */
  Note with(String json) {
    return Note.newBuilder()
        .setId(version.key().name())
        .setVersion(version.version())
        .setText(text(json))
        .setService(service())
        .setStartUnixNano(startUnixNanos)
        .setEndUnixNano(endUnixNanos)
        .setPrincipal(version.principal())
        .setChangedUnixNano(version.changedUnixNanos())
        .build();
  }

  private static String text(String json) {
    Struct.Builder members = Struct.newBuilder();
    try {
      JsonFormat.parser().merge(json, members);
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalStateException("a document with a folder is not a JSON object", e);
    }
    return members.getFieldsOrDefault("text", Value.getDefaultInstance()).getStringValue();
  }
}
