/**
 * The server's use of an object store: reading from it, archiving to it, restoring from it.
 *
 * <p>Starting points: {@link io.heliograph.server.archive.ArchiveSource}, {@link
 * io.heliograph.server.archive.Archiving}, {@link io.heliograph.server.archive.Restoration}. The
 * archive module owns the threads.
 */
@NullMarked
package io.heliograph.server.archive;

import org.jspecify.annotations.NullMarked;
