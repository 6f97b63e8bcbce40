/**
 * Exceptions in telemetry: their attribute keys, and a parser for the stack traces of Java, Python,
 * Node.js, Go, .NET, Ruby, PHP, Rust and C++.
 *
 * <p>Start at {@link io.heliograph.exceptions.StackTrace}. The package depends only on the JDK, so
 * both the server and its clients can use it. The web UI has the parsers of the first five in
 * TypeScript, because it also opens trace files without a server; both are tested against the same
 * examples.
 *
 * <p>Everything public is immutable.
 */
@NullMarked
package io.heliograph.exceptions;

import org.jspecify.annotations.NullMarked;
