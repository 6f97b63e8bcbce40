package io.heliograph.storage.partition.format;

import io.heliograph.base.file.CorruptFileException;
import io.heliograph.base.file.ReadableFile;
import io.heliograph.storage.index.PageAddress;
import io.heliograph.storage.page.DecodeMeter;
import io.heliograph.storage.page.EncodedPage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;

/** Verifies page files. */
public final class PageFileChecks {

  private PageFileChecks() {}

  /**
   * Checks the header and the file length.
   *
   * @throws CorruptFileException if the file belongs to another partition or is too short
   */
  public static void check(Path file, PartitionId id, long length) throws IOException {
    try (ReadableFile pages = ReadableFile.openGrowing(file)) {
      if (pages.sizeBytes() < length) {
        throw new CorruptFileException(
            file, pages.sizeBytes(), "file is truncated (expected: " + length + " bytes)");
      }
      checkHeader(pages, id);
    }
  }

  private static void checkHeader(ReadableFile pages, PartitionId id) {
    try {
      PageFileLayout.checkFileHeader(
          pages.path(), read(pages, 0, PageFileLayout.FILE_HEADER_LENGTH), id);
    } catch (IllegalArgumentException e) {
      throw new CorruptFileException(pages.path(), 0, e);
    }
  }

  /**
   * Reads every byte of a page file: header, frames, pages with all columns, footer.
   *
   * @param isSealed whether there must be a footer
   * @throws CorruptFileException at the first corruption
   */
  public static void verify(
      ReadableFile pages, PartitionId id, PartitionState state, boolean isSealed) {
    checkHeader(pages, id);
    long at = PageFileLayout.FILE_HEADER_LENGTH;
    for (int number = 0; number < state.pages(); number++) {
      at = verifyPage(pages, at, number);
    }
    if (at != state.pageFileLength()) {
      throw new CorruptFileException(
          pages.path(),
          at,
          "pages end at the wrong offset (expected: at " + state.pageFileLength() + ")");
    }
    if (isSealed) {
      verifyFooter(pages, state.pages(), at);
    }
  }

  private static long verifyPage(ReadableFile pages, long at, int number) {
    int length;
    try {
      length =
          PageFileLayout.checkFrameHeader(
              read(pages, at, PageFileLayout.FRAME_HEADER_LENGTH), number);
    } catch (IllegalArgumentException e) {
      throw new CorruptFileException(pages.path(), at, e);
    }
    long start = at + PageFileLayout.FRAME_HEADER_LENGTH;
    if (length < 0 || length > pages.sizeBytes() - start) {
      throw new CorruptFileException(pages.path(), at, "invalid page length: " + length);
    }
    EncodedPage.open(pages, start, length, DecodeMeter.NONE).verify();
    return start + length;
  }

  private static void verifyFooter(ReadableFile pages, int count, long at) {
    try {
      PageFileLayout.checkFooter(read(pages, at, PageFileLayout.FOOTER_LENGTH), count, at);
    } catch (IllegalArgumentException e) {
      throw new CorruptFileException(pages.path(), at, e);
    }
    if (pages.sizeBytes() != at + PageFileLayout.FOOTER_LENGTH) {
      throw new CorruptFileException(
          pages.path(), at + PageFileLayout.FOOTER_LENGTH, "unexpected bytes after the footer");
    }
  }

  private static ByteBuffer read(ReadableFile pages, long at, int length) {
    byte[] bytes = new byte[length];
    pages.read(at, bytes, 0, length);
    return ByteBuffer.wrap(bytes);
  }

  /** Checks that an address of the index points to a page's frame. */
  public static void checkAddress(ReadableFile pages, PageAddress page) {
    EncodedPage.open(
        pages, page.offset() + PageFileLayout.FRAME_HEADER_LENGTH, page.length(), DecodeMeter.NONE);
  }
}
