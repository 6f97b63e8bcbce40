/**
 * The code that the parsers of the query languages share.
 *
 * <p>A language's lexer cuts a query into tokens with a {@link io.heliograph.syntax.Scanner}; its
 * parser takes them from {@link io.heliograph.syntax.Tokens}. Invalid input causes a {@link
 * io.heliograph.syntax.SyntaxException}, which has the place.
 */
@NullMarked
package io.heliograph.syntax;

import org.jspecify.annotations.NullMarked;
