/**
 * Times the query interfaces against each other: gRPC, native HTTP, the compatible APIs and the
 * CLI.
 *
 * <p>Start with {@link io.heliograph.bench.interfaces.InterfaceBench}. To add an interface, add its
 * read in {@link io.heliograph.bench.interfaces.Reads}. Confined to one thread.
 */
@NullMarked
package io.heliograph.bench.interfaces;

import org.jspecify.annotations.NullMarked;
