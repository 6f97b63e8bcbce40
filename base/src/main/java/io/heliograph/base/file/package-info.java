/**
 * Durable file operations, and the exceptions that storage throws.
 *
 * <p>Starting points: {@link io.heliograph.base.file.DurableFiles} and {@link
 * io.heliograph.base.file.StorageException}. Everything works on {@link java.nio.file.Path}, so
 * that a test can put a fault-injecting file system underneath.
 */
@NullMarked
package io.heliograph.base.file;

import org.jspecify.annotations.NullMarked;
