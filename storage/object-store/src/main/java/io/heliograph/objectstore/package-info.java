/**
 * A bucket of S3, or a directory that behaves like one: objects that are written whole and never
 * change, and writes that succeed for one writer alone.
 *
 * <p>Start with {@link io.heliograph.objectstore.ObjectStore}. What the objects mean is the
 * business of the archive. Calls block their thread.
 */
@NullMarked
package io.heliograph.objectstore;

import org.jspecify.annotations.NullMarked;
