/**
 * Regular expressions over UTF-8 bytes, in linear time and bounded memory.
 *
 * <p>Starting point: {@link io.heliograph.regex.Regex}. {@code Parser} reads an expression, {@code
 * Compiler} makes a nondeterministic automaton of it, {@code Dfa} turns that into a deterministic
 * one as far as the texts need it. {@link io.heliograph.regex.Requirement} says which texts need
 * not be looked at, and {@link io.heliograph.regex.ByteSearch} finds the others. Matchers are
 * confined to one thread, all else is immutable.
 */
@NullMarked
package io.heliograph.regex;

import org.jspecify.annotations.NullMarked;
