/**
 * An S3 bucket, or a directory that behaves like one: immutable objects that are written
 * atomically, and create-only writes that succeed for one writer.
 *
 * <p>Start with {@link io.heliograph.objectstore.ObjectStore}. The archive defines the meaning of
 * the objects. All calls block.
 */
@NullMarked
package io.heliograph.objectstore;

import org.jspecify.annotations.NullMarked;
