/**
 * Commands that manage tokens and show the caller's identity: {@link
 * io.heliograph.cli.token.TokensCommand} and {@link io.heliograph.cli.token.WhoamiCommand}. A
 * command is confined to the thread that runs it.
 */
@NullMarked
package io.heliograph.cli.token;

import org.jspecify.annotations.NullMarked;
