/**
 * Excerpts: pieces of the log that can be kept elsewhere and read on their own.
 *
 * <p>Starting points: {@link io.heliograph.ingestlog.file.excerpt.Excerpts} cuts them, {@link
 * io.heliograph.ingestlog.file.excerpt.ExcerptReader} reads one. Each is confined to one thread.
 */
@NullMarked
package io.heliograph.ingestlog.file.excerpt;

import org.jspecify.annotations.NullMarked;
