package io.heliograph.upgrade.storage;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.base.encoding.Checksum;
import io.heliograph.base.encoding.Decoding;
import io.heliograph.upgrade.Conversion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Adds the lanes to the manifest of a page store. Releases up to 3e5e425 wrote version 1 for a
 * store that only ever had one lane, and version 2 if all its tenants had all lanes.
 */
public final class StoreManifestConversion implements Conversion {

  /** "HPSM" read as little-endian. */
  private static final int MAGIC = 0x4d535048;

  private static final int WITHOUT_LANES = 1;
  private static final int WITHOUT_TENANTS = 2;
  private static final int WITH_TENANTS = 3;

  /** Four numbers of one byte each. */
  private static final int ADDED_BYTES_MAX = 4;

  @Override
  public List<Step> find(Path dataDirectory) throws IOException {
    List<Step> steps = new ArrayList<>();
    for (Path store : PageStores.in(dataDirectory, "")) {
      Path file = store.resolve("manifest");
      byte[] content = Files.isRegularFile(file) ? Files.readAllBytes(file) : new byte[0];
      if (isOld(content)) {
        steps.add(
            new Step(
                file,
                content.length + ADDED_BYTES_MAX,
                to -> Files.write(to, Decoding.at(file, 0, () -> convert(content)))));
      }
    }
    return steps;
  }

  private static boolean isOld(byte[] content) {
    int end = content.length - Integer.BYTES;
    ByteInput in = new ByteInput(content);
    return end >= 2 * Integer.BYTES
        && new ByteInput(content, end).u32() == Checksum.of(content, 0, end)
        && in.u32() == MAGIC
        && List.of(WITHOUT_LANES, WITHOUT_TENANTS).contains(in.u32());
  }

  private static byte[] convert(byte[] content) {
    ByteInput in = new ByteInput(content);
    ByteOutput out = new ByteOutput(content.length + ADDED_BYTES_MAX);
    out.u32(in.u32());
    boolean hasLanes = in.u32() != WITHOUT_LANES;
    out.u32(WITH_TENANTS);
    int positions = in.count();
    out.varint(positions);
    for (int position = 0; position < positions; position++) {
      out.varint(in.varint()); // log partition
      out.varint(in.varint()); // offset
    }
    out.varint(hasLanes ? in.varint() : 1); // lane count
    out.varint(hasLanes ? in.varint() : 0); // its first offset
    out.varint(0); // busy size: every tenant has all lanes
    out.varint(0); // tenants
    out.byteString(in.byteString()); // notes
    out.u32(Checksum.of(out.array(), 0, out.length()));
    return out.toByteArray();
  }
}
