/**
 * People log in with an OpenID provider: the authorization code flow with PKCE. Start at {@link
 * io.heliograph.access.login.LoginPaths}.
 */
@NullMarked
package io.heliograph.access.login;

import org.jspecify.annotations.NullMarked;
