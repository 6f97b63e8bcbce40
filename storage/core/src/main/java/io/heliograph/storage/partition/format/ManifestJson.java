package io.heliograph.storage.partition.format;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadFeature;
import io.heliograph.base.file.UnknownVersionException;
import io.heliograph.storage.remote.RemoteObject;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * Writes and reads {@code manifest.json}; docs/format/partition.md lists its members.
 *
 * <p>The last member, {@code crc32c}, is the CRC-32C of all bytes of the file before the comma that
 * precedes it. The rest of the file must match the writer's output byte for byte.
 */
public final class ManifestJson {

  /*
   * The member "version" tells which optional members a manifest has. Stubs and objects contain
   * manifests, so these numbers never change.
   */
  private static final int LOCAL = 1;
  private static final int STUB = 2;
  private static final int THINNED = 3;

  private static final String CLOSING = "\n}";
  private static final String CHECKSUM = ",\n  \"crc32c\" : ";

  private static final JsonFactory JSON =
      JsonFactory.builder().enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION).build();

  private ManifestJson() {}

  public static byte[] write(PartitionManifest manifest) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    try (JsonGenerator json = JSON.createGenerator(out).useDefaultPrettyPrinter()) {
      json.writeStartObject();
      json.writeNumberField("version", kind(manifest));
      json.writeNumberField("partitionFormat", PartitionState.FORMAT_VERSION);
      json.writeNumberField("pageFileFormat", PageFileLayout.VERSION);
      json.writeStringField("signal", manifest.signal());
      json.writeStringField("tenant", manifest.tenant());
      json.writeNumberField("logPartition", manifest.id().logPartition());
      json.writeNumberField("startOffset", manifest.id().startOffset());
      writeState(manifest.state(), json);
      json.writeNumberField("sealedUnixNanos", manifest.sealedUnixNanos());
      if (manifest.thinned().isPresent()) {
        writeThinned(manifest.thinned().get(), json);
      }
      if (manifest.remote().isPresent()) {
        json.writeStringField("object", manifest.remote().get().key());
        json.writeNumberField("objectBytes", manifest.remote().get().sizeBytes());
      }
      json.writeArrayFieldStart("files");
      for (PartitionManifest.FileEntry file : manifest.files()) {
        json.writeStartObject();
        json.writeStringField("name", file.name());
        json.writeNumberField("sizeBytes", file.sizeBytes());
        json.writeNumberField("crc32c", Integer.toUnsignedLong(file.crc32c()));
        json.writeEndObject();
      }
      json.writeEndArray();
      json.writeEndObject();
    }
    byte[] object = out.toByteArray();
    return withChecksum(Arrays.copyOf(object, object.length - CLOSING.length()));
  }

  private static int kind(PartitionManifest manifest) {
    if (manifest.thinned().isPresent()) {
      return THINNED;
    }
    return manifest.remote().isPresent() ? STUB : LOCAL;
  }

  private static void writeThinned(Thinned thinned, JsonGenerator json) throws IOException {
    json.writeNumberField("thinningRewrites", thinned.rewrites());
    json.writeNumberField("thinnedRows", thinned.removedRows());
    json.writeNumberField("firstThinnedUnixNanos", thinned.firstUnixNanos());
    json.writeNumberField("lastThinnedUnixNanos", thinned.lastUnixNanos());
    if (thinned.editOffset() > 0) {
      json.writeNumberField("editOffset", thinned.editOffset());
    }
  }

  /** Appends the checksum to the members. */
  private static byte[] withChecksum(byte[] members) {
    CRC32C crc = new CRC32C();
    crc.update(members);
    byte[] end = (CHECKSUM + crc.getValue() + CLOSING + "\n").getBytes(UTF_8);
    byte[] all = Arrays.copyOf(members, members.length + end.length);
    System.arraycopy(end, 0, all, members.length, end.length);
    return all;
  }

  private static void verifyChecksum(byte[] content) {
    int end = new String(content, ISO_8859_1).lastIndexOf(CHECKSUM);
    if (end < 0 || !Arrays.equals(withChecksum(Arrays.copyOf(content, end)), content)) {
      throw new IllegalArgumentException("manifest: crc32c mismatch");
    }
  }

  private static void writeState(PartitionState state, JsonGenerator json) throws IOException {
    json.writeNumberField("endOffset", state.endOffset());
    json.writeNumberField("pageFileLength", state.pageFileLength());
    json.writeNumberField("pages", state.pages());
    json.writeNumberField("rows", state.rows());
    json.writeNumberField("minTimeUnixNanos", state.minTimeUnixNanos());
    json.writeNumberField("maxTimeUnixNanos", state.maxTimeUnixNanos());
    json.writeNumberField("firstReceivedUnixNanos", state.frames().minUnixNanos());
    json.writeNumberField("lastReceivedUnixNanos", state.frames().maxUnixNanos());
  }

  /**
   * Reads a manifest.
   *
   * @throws IllegalArgumentException if the content is not a valid manifest
   * @throws UnknownVersionException if another version of the program wrote it
   */
  public static PartitionManifest read(Path file, byte[] content) {
    verifyChecksum(content);
    Map<String, String> members = new HashMap<>();
    List<PartitionManifest.FileEntry> files = new ArrayList<>();
    try (JsonParser json = JSON.createParser(content)) {
      require(json.nextToken(), JsonToken.START_OBJECT);
      checkVersion(file, json);
      while (json.nextToken() == JsonToken.FIELD_NAME) {
        String name = json.currentName();
        if (json.nextToken() == JsonToken.START_ARRAY) {
          readFiles(json, files);
        } else {
          members.put(name, json.getText());
        }
      }
      require(json.currentToken(), JsonToken.END_OBJECT);
    } catch (IOException e) {
      throw new IllegalArgumentException("manifest: " + e.getMessage(), e);
    }
    return manifest(members, files);
  }

  /** Checks the version first, because the remaining members may differ between versions. */
  private static void checkVersion(Path file, JsonParser json) throws IOException {
    require(json.nextToken(), JsonToken.FIELD_NAME);
    require(json.nextToken(), JsonToken.VALUE_NUMBER_INT);
    UnknownVersionException.checkNotNewer(file, json.getLongValue(), THINNED);
  }

  private static void readFiles(JsonParser json, List<PartitionManifest.FileEntry> files)
      throws IOException {
    while (json.nextToken() == JsonToken.START_OBJECT) {
      Map<String, String> file = new HashMap<>();
      while (json.nextToken() == JsonToken.FIELD_NAME) {
        String name = json.currentName();
        json.nextToken();
        file.put(name, json.getText());
      }
      files.add(
          new PartitionManifest.FileEntry(
              text(file, "name"), number(file, "sizeBytes"), (int) number(file, "crc32c")));
    }
  }

  private static void require(JsonToken found, JsonToken expected) {
    if (found != expected) {
      throw new IllegalArgumentException("manifest: " + found + " (expected: " + expected + ")");
    }
  }

  private static PartitionManifest manifest(
      Map<String, String> members, List<PartitionManifest.FileEntry> files) {
    PartitionState state =
        new PartitionState(
            number(members, "endOffset"),
            number(members, "pageFileLength"),
            Math.toIntExact(number(members, "pages")),
            0,
            number(members, "rows"),
            number(members, "minTimeUnixNanos"),
            number(members, "maxTimeUnixNanos"),
            new PartitionFrames(
                number(members, "firstReceivedUnixNanos"),
                number(members, "firstReceivedUnixNanos"),
                number(members, "lastReceivedUnixNanos"),
                0),
            true);
    return new PartitionManifest(
        text(members, "signal"),
        text(members, "tenant"),
        new PartitionId(
            Math.toIntExact(number(members, "logPartition")), number(members, "startOffset")),
        state,
        number(members, "sealedUnixNanos"),
        files,
        members.containsKey("object")
            ? Optional.of(new RemoteObject(text(members, "object"), number(members, "objectBytes")))
            : Optional.empty(),
        members.containsKey("thinnedRows") ? Optional.of(thinned(members)) : Optional.empty());
  }

  private static Thinned thinned(Map<String, String> members) {
    return new Thinned(
        Math.toIntExact(number(members, "thinningRewrites")),
        number(members, "thinnedRows"),
        number(members, "firstThinnedUnixNanos"),
        number(members, "lastThinnedUnixNanos"),
        members.containsKey("editOffset") ? number(members, "editOffset") : 0);
  }

  private static String text(Map<String, String> members, String name) {
    String value = members.get(name);
    if (value == null) {
      throw new IllegalArgumentException("manifest: no " + name);
    }
    return value;
  }

  private static long number(Map<String, String> members, String name) {
    return Long.parseLong(text(members, name));
  }
}
