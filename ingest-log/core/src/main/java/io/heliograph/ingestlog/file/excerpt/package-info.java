/**
 * Excerpts: self-contained pieces of the log that can be stored elsewhere.
 *
 * <p>Starting points: {@link io.heliograph.ingestlog.file.excerpt.Excerpts} creates them and is
 * thread-safe. {@link io.heliograph.ingestlog.file.excerpt.CopiedExcerpts} creates them from a log
 * without local files. {@link io.heliograph.ingestlog.file.excerpt.ExcerptReader} reads one and is
 * confined to one thread.
 */
@NullMarked
package io.heliograph.ingestlog.file.excerpt;

import org.jspecify.annotations.NullMarked;
