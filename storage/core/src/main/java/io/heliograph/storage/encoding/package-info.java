/**
 * Numbers and byte strings as the bytes of a file, for every format of the stores.
 *
 * <p>Starting points: {@link io.heliograph.storage.encoding.ByteInput} and {@link
 * io.heliograph.storage.encoding.ByteOutput}; {@link io.heliograph.storage.encoding.BitPacking} for
 * many numbers of one width. All bytes are little-endian. Bytes that no encoder writes are a {@link
 * io.heliograph.storage.encoding.DamagedBytesException}, of which {@link
 * io.heliograph.storage.encoding.Decoding} makes an error that names file and offset.
 */
@NullMarked
package io.heliograph.storage.encoding;

import org.jspecify.annotations.NullMarked;
