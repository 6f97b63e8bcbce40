/** Who somebody is and what he may do: the words that tokens, logins and the gate share. */
@NullMarked
package io.heliograph.access;

import org.jspecify.annotations.NullMarked;
