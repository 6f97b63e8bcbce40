/**
 * Binary encoding of numbers and byte strings, for all storage formats.
 *
 * <p>Starting points: {@link io.heliograph.base.encoding.ByteInput} and {@link
 * io.heliograph.base.encoding.ByteOutput}; {@link io.heliograph.base.encoding.BitPacking} for many
 * numbers of one width. All bytes are little-endian. Invalid input causes a {@link
 * io.heliograph.base.encoding.CorruptBytesException}, which {@link
 * io.heliograph.base.encoding.Decoding} converts to an error that names the file and offset.
 */
@NullMarked
package io.heliograph.base.encoding;

import org.jspecify.annotations.NullMarked;
