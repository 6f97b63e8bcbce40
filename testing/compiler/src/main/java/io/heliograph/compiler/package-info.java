/**
 * A compiler for Maven that keeps javac's plugins loaded from one module to the next.
 *
 * <p>javac loads its plugins with a new class loader for each compilation, so the JVM loads,
 * verifies and compiles Error Prone twice per module. That takes longer than the checks themselves.
 * The profile {@code warm-javac} of the root POM selects {@link io.heliograph.compiler.WarmJavac}
 * instead, which runs the same javac with the same arguments.
 */
@NullMarked
package io.heliograph.compiler;

import org.jspecify.annotations.NullMarked;
