/**
 * Single sign-on (SSO) with an OpenID provider, using the authorization code flow with PKCE. Start
 * at {@link io.heliograph.access.login.LoginPaths}.
 */
@NullMarked
package io.heliograph.access.login;

import org.jspecify.annotations.NullMarked;
