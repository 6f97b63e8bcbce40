/**
 * Code shared by the parsers of the query languages.
 *
 * <p>A language's lexer splits a query into tokens with a {@link io.heliograph.syntax.Scanner}; its
 * parser reads them from {@link io.heliograph.syntax.Tokens}. Invalid input causes a {@link
 * io.heliograph.syntax.SyntaxException}, which has the position.
 */
@NullMarked
package io.heliograph.syntax;

import org.jspecify.annotations.NullMarked;
