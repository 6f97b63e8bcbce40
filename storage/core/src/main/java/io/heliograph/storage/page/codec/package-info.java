/**
 * The sections that the columns of a page are stored in, and the encodings of numbers in them.
 *
 * <p>Starting points: {@link io.heliograph.storage.page.codec.SectionWriter} and {@link
 * io.heliograph.storage.page.codec.SectionReader}. They work on arrays, not columns or rows.
 * docs/format/page-file.md describes the bytes.
 *
 * <p>Confined to the thread of a page's builder or reader.
 */
@NullMarked
package io.heliograph.storage.page.codec;

import org.jspecify.annotations.NullMarked;
