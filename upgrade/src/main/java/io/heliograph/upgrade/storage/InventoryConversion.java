package io.heliograph.upgrade.storage;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.base.encoding.CheckedFile;
import io.heliograph.base.file.FileLinks;
import io.heliograph.base.file.ReadableFile;
import io.heliograph.upgrade.Conversion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Gives each entry of a version 1 inventory, from release 3e5e425, an empty list of gaps. */
public final class InventoryConversion implements Conversion {

  private static final CheckedFile WITHOUT_GAPS = new CheckedFile("HGIV", 1);
  private static final CheckedFile WITH_GAPS = new CheckedFile("HGIV", 2);

  /** The magic number, the version, and their checksum. */
  private static final byte[] OLD_HEADER =
      Arrays.copyOf(WITHOUT_GAPS.encode(new ByteOutput(1)), 12);

  @Override
  public List<Step> find(Path dataDirectory) throws IOException {
    Path directory = dataDirectory.resolve("inventory");
    List<Step> steps = new ArrayList<>();
    if (Files.isDirectory(directory)) {
      for (Path file : FileLinks.children(directory)) {
        // Tombstones and temporary files have a dot in their names.
        if (!String.valueOf(file.getFileName()).contains(".") && isOld(file)) {
          // An entry has more than 50 bytes, and gains one.
          long sizeBytes = Files.size(file);
          steps.add(new Step(file, sizeBytes + sizeBytes / 50, to -> convert(file, to)));
        }
      }
    }
    return steps;
  }

  private static boolean isOld(Path path) throws IOException {
    if (!Files.isRegularFile(path)) {
      return false;
    }
    try (ReadableFile file = ReadableFile.openGrowing(path)) {
      return file.sizeBytes() >= OLD_HEADER.length
          && Arrays.equals(file.read(0, OLD_HEADER.length), OLD_HEADER);
    }
  }

  private static void convert(Path file, Path replacement) throws IOException {
    ByteOutput entries =
        WITHOUT_GAPS.decode(file, Files.readAllBytes(file), InventoryConversion::addGaps);
    Files.write(replacement, WITH_GAPS.encode(entries));
  }

  private static ByteOutput addGaps(ByteInput in) {
    ByteOutput out = new ByteOutput(2 * in.remaining());
    int count = in.count();
    out.varint(count);
    for (int entry = 0; entry < count; entry++) {
      out.byteString(in.byteString()); // name
      out.bytes(in.bytes(1 + 3 * Long.BYTES)); // role, revision and end offset
      out.byteString(in.byteString()); // tenant
      out.bytes(in.bytes(3 * Long.BYTES)); // times
      out.byteString(in.byteString()); // unit
      out.varint(in.varint()); // items
      out.varint(0);
    }
    return out;
  }
}
