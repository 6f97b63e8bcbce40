/**
 * The objects of an archive: their keys, their formats, and the create-only write that commits
 * them.
 *
 * <p>Start with {@link io.heliograph.archive.layout.ArchiveKeys}. Corrupt bytes or an unknown
 * version cause a {@link io.heliograph.base.file.StorageException} that names the key. This package
 * has no shared mutable state and no threads.
 */
@NullMarked
package io.heliograph.archive.layout;

import org.jspecify.annotations.NullMarked;
