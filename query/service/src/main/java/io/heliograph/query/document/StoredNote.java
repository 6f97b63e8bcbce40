package io.heliograph.query.document;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Struct;
import com.google.protobuf.Value;
import com.google.protobuf.util.JsonFormat;
import com.google.protobuf.util.Values;
import io.heliograph.api.v1.Note;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.base.tenant.ServiceId;
import io.heliograph.documentstore.DocumentVersion;
import java.util.Optional;

/**
 * The part of a note that the document store keeps in memory. The service is stored as the
 * document's title and the times as its folder, so notes can be filtered without reading JSON.
 * Immutable.
 *
 * @param endUnixNanos 0 for a note on a single point in time
 */
record StoredNote(DocumentVersion version, long startUnixNanos, long endUnixNanos) {

  private static final String NAMESPACE = "serviceNamespace";
  private static final String NAME = "serviceName";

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
  static String json(Note note, Optional<ServiceId> service) {
    Struct.Builder members =
        Struct.newBuilder()
            .putFields("title", Values.of(note.getService()))
            .putFields("folder", Values.of(note.getStartUnixNano() + " " + note.getEndUnixNano()))
            .putFields("text", Values.of(note.getText()));
    service.ifPresent(id ->
        members
            .putFields(NAMESPACE, Values.of(id.namespace()))
            .putFields(NAME, Values.of(id.name())));
    try {
      return JsonFormat.printer().omittingInsignificantWhitespace().print(members);
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalStateException("failed to serialize a note as JSON", e);
    }
  }

  String service() {
    return version.title();
  }

  /** Empty if the note's service was unknown or ambiguous, or if a release stored the note. */
  static Optional<ServiceId> identity(String json) {
    return Optional.of(member(json, NAME))
        .filter(name -> !name.isEmpty())
        .map(name -> new ServiceId(member(json, NAMESPACE), name));
  }

  boolean overlaps(TimeRange range) {
    long end = range.getEndUnixNano();
    long last = Math.max(startUnixNanos, endUnixNanos);
    return Long.compareUnsigned(last, range.getStartUnixNano()) >= 0
        && (end == 0 || Long.compareUnsigned(startUnixNanos, end) < 0);
  }

  /** The whole note, with the text of its document's JSON. */
  Note with(String json, String shownService) {
    return Note.newBuilder()
        .setId(version.key().name())
        .setVersion(version.version())
        .setText(member(json, "text"))
        .setService(shownService)
        .setStartUnixNano(startUnixNanos)
        .setEndUnixNano(endUnixNanos)
        .setPrincipal(version.principal())
        .setChangedUnixNano(version.changedUnixNanos())
        .build();
  }

  private static String member(String json, String name) {
    Struct.Builder members = Struct.newBuilder();
    try {
      JsonFormat.parser().merge(json, members);
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalStateException("a document with a folder is not a JSON object", e);
    }
    return members.getFieldsOrDefault(name, Value.getDefaultInstance()).getStringValue();
  }
}
