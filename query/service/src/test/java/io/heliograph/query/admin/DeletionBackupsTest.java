package io.heliograph.query.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.api.definition.ApiMethod;
import io.heliograph.api.definition.ApiServices;
import org.junit.jupiter.api.Test;

class DeletionBackupsTest {
  @Test
  void every_deletion_and_revocation_can_return_the_warning() {
    assertThat(
            ApiServices.methods().stream()
                .map(ApiMethod::definition)
                .filter(method -> DeletionBackups.covers("/" + method.getName())))
        .hasSizeGreaterThanOrEqualTo(7)
        .allMatch(method -> method.getOutputType().findFieldByName("warnings") != null);
  }
}
