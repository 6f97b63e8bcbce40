package io.heliograph.upgrade.storage;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.Checksum;
import io.heliograph.base.file.FileLinks;
import io.heliograph.base.file.FilePart;
import io.heliograph.base.file.JoinedFiles;
import io.heliograph.base.file.MemoryFile;
import io.heliograph.base.file.ReadableFile;
import io.heliograph.upgrade.Conversion;
import io.heliograph.upgrade.FileConversion;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Raises the version in the header of a log segment of release 48d3dc6. Its frames are valid in
 * version 2, which only added request IDs and kinds of frames.
 */
public final class SegmentConversion implements Conversion, FileConversion {

  /** The magic number, and version 1. */
  private static final byte[] OLD_START = "HGINGLOG\1\0\0\0".getBytes(US_ASCII);

  private static final int VERSION_AT = 8;
  private static final int CRC_AT = 72;
  private static final int SECOND_COPY_AT = 4096;
  private static final int HEADERS_BYTES = 2 * SECOND_COPY_AT;

  @Override
  public List<Step> find(Path dataDirectory) throws IOException {
    Path directory = dataDirectory.resolve("ingest-log");
    List<Step> steps = new ArrayList<>();
    if (Files.isDirectory(directory)) {
      for (Path file : FileLinks.children(directory)) {
        if (file.toString().endsWith(".segment")
            && FileConversion.of(file, List.of(this)).isPresent()) {
          steps.add(Step.copying(file, Files.size(file), this));
        }
      }
    }
    return steps;
  }

  @Override
  public boolean isOld(ReadableFile file) {
    return oldCopies(headers(file)).length > 0;
  }

  /** A corrupt copy of the header stays as it is, so that the log still reports it. */
  @Override
  public ReadableFile convert(ReadableFile old) {
    byte[] headers = headers(old);
    ByteBuffer numbers = ByteBuffer.wrap(headers).order(ByteOrder.LITTLE_ENDIAN);
    for (int start : oldCopies(headers)) {
      numbers.putInt(start + VERSION_AT, 2);
      numbers.putInt(start + CRC_AT, Checksum.of(headers, start, CRC_AT));
    }
    return new JoinedFiles(
        old.path(),
        List.of(
            new MemoryFile(old.path(), headers),
            new FilePart(old, headers.length, old.sizeBytes() - headers.length)));
  }

  private static byte[] headers(ReadableFile file) {
    return file.read(0, Math.min(HEADERS_BYTES, file.sizeBytes()));
  }

  /** The positions of the intact copies of a version 1 header. */
  private static int[] oldCopies(byte[] bytes) {
    int length = OLD_START.length;
    return IntStream.of(0, SECOND_COPY_AT)
        .filter(start -> start + CRC_AT + Integer.BYTES <= bytes.length)
        .filter(start -> Arrays.equals(bytes, start, start + length, OLD_START, 0, length))
        .filter(start ->
            new ByteInput(bytes, start + CRC_AT).u32() == Checksum.of(bytes, start, CRC_AT))
        .toArray();
  }
}
