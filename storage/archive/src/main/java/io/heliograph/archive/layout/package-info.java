/**
 * The objects of an archive: their keys, their bytes, and the create-only write that commits one.
 *
 * <p>Start with {@link io.heliograph.archive.layout.ArchiveKeys}. Bytes that are damaged or of an
 * unknown version are a {@link io.heliograph.storage.file.StorageException} that names the key.
 * Nothing here has state or a thread.
 */
@NullMarked
package io.heliograph.archive.layout;

import org.jspecify.annotations.NullMarked;
