/** Tests of the code that translations share, without HTTP. */
@NullMarked
package io.heliograph.receiver.translation;

import org.jspecify.annotations.NullMarked;
