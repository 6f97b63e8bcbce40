package io.heliograph.upgrade.traces;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.base.encoding.CheckedFile;
import io.heliograph.base.encoding.CorruptBytesException;
import io.heliograph.base.file.FilePart;
import io.heliograph.base.file.JoinedFiles;
import io.heliograph.base.file.MemoryFile;
import io.heliograph.base.file.ReadableFile;
import io.heliograph.upgrade.FileConversion;
import java.util.List;

/**
 * Converts a service rollup of version 5 or 6, or of version 7 with an earlier form. Only two
 * fields of its directory change. The generation becomes 0, so the store rebuilds the rollup unless
 * it is frozen, and uses its operations until then.
 */
public final class OldServiceRollups implements FileConversion {

  static final String MAGIC = "HGRU";

  /** Older versions were never frozen, and do not distinguish the runs of a job. */
  static final int OLDEST = 5;

  private static final CheckedFile CURRENT = new CheckedFile(MAGIC, 7);

  /** Versions 5 and 6 have no form, and count namesakes together. */
  private static final int WITHOUT_NAMESPACES = 0;

  /** The form of 064b7a6, which kept no large parts, and read weights only from thresholds. */
  private static final int WITHOUT_LARGE_PARTS = 1;

  /** The form of 6fe9f85, whose external peers have only a name. */
  private static final int WITHOUT_CALLEE_NAMES = 2;

  private static final int WITH_NAMESPACES = 3;

  /** Enough for the fields up to the form. */
  private static final int PREFIX_BYTES = 64;

  @Override
  public boolean isOld(ReadableFile file) {
    int version = versionOf(file, Integer.BYTES, MAGIC);
    return version == CURRENT.version()
        ? hasEarlierForm(file)
        : version >= OLDEST && version < CURRENT.version();
  }

  /** The version of the checked file at a position; 0 if there is none with this magic. */
  static int versionOf(ReadableFile file, int position, String magic) {
    if (file.sizeBytes() < position + 2 * Integer.BYTES) {
      return 0;
    }
    ByteInput in = new ByteInput(file.read(position, 2 * Integer.BYTES));
    return new String(in.bytes(Integer.BYTES), US_ASCII).equals(magic) ? in.u32() : 0;
  }

  private static boolean hasEarlierForm(ReadableFile file) {
    ByteInput in = new ByteInput(file.read(0, Math.min(PREFIX_BYTES, file.sizeBytes())));
    try {
      var _ = in.skip(4 * Integer.BYTES);
      copyCoverage(in, new ByteOutput(PREFIX_BYTES));
      in.varint(); // generation
      int form = in.u8();
      return form == WITHOUT_LARGE_PARTS || form == WITHOUT_CALLEE_NAMES;
    } catch (CorruptBytesException e) {
      return false;
    }
  }

  @Override
  public ReadableFile convert(ReadableFile old) {
    int version = versionOf(old, Integer.BYTES, MAGIC);
    byte[] stored = old.read(Integer.BYTES, new ByteInput(old.read(0, Integer.BYTES)).u32());
    byte[] directory =
        CURRENT.encode(
            new CheckedFile(MAGIC, version)
                .decode(old.path(), stored, in -> directory(in, version == CURRENT.version())));
    ByteOutput head = new ByteOutput(Integer.BYTES + directory.length);
    head.u32(directory.length);
    head.bytes(directory);
    long cells = (long) Integer.BYTES + stored.length;
    return new JoinedFiles(
        old.path(),
        List.of(
            new MemoryFile(old.path(), head.toByteArray()),
            new FilePart(old, cells, old.sizeBytes() - cells)));
  }

  private static ByteOutput directory(ByteInput in, boolean hasForm) {
    ByteOutput out = new ByteOutput(in.remaining() + 1);
    copyCoverage(in, out);
    in.varint(); // generation
    out.varint(0);
    out.u8(hasForm && in.u8() != WITHOUT_NAMESPACES ? WITH_NAMESPACES : WITHOUT_NAMESPACES);
    out.bytes(in.bytes(in.remaining()));
    return out;
  }

  private static void copyCoverage(ByteInput in, ByteOutput out) {
    out.varint(in.varint());
    out.bytes(in.bytes(2 * Long.BYTES));
  }
}
