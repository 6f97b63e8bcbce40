/**
 * An in-memory file system that injects faults and loses unsynced data like a real one.
 *
 * <p>Start with {@link io.heliograph.testkit.fs.FaultFileSystem}. It implements {@code
 * java.nio.file}, so any code that takes a {@link java.nio.file.Path} runs on it unchanged. Memory
 * mapping is not supported.
 *
 * <p>One lock guards all state of a file system.
 */
@NullMarked
package io.heliograph.testkit.fs;

import org.jspecify.annotations.NullMarked;
