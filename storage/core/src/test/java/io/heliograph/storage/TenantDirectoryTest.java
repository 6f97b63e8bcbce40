package io.heliograph.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TenantDirectoryTest {

  @TempDir Path store;

  /** Every version has stored its data under these names. */
  @Test
  void lettersDigitsAndHyphens_areTheDirectorysName() {
    for (String tenant : List.of("a", "Team-7", "_self", "default")) {
      assertThat(TenantDirectory.of(store, tenant)).isEqualTo(store.resolve(tenant));
    }
  }

  @Test
  void everyTenant_hasItsOwnDirectory_thatEncodesItsName() throws IOException {
    List<String> tenants =
        List.of("team_a", "team.a", "team-a", "a!*'()", "...", ".a", "a.tmp", "manifest", "%41");
    for (String tenant : tenants) {
      Path directory = TenantDirectory.of(store, tenant);

      assertThat(directory.getParent()).isEqualTo(store);
      assertThat(directory.getFileName().toString()).matches("[\\w%-][\\w.%-]*");
      assertThat(TenantDirectory.tenant(directory)).isEqualTo(tenant);
      Files.createDirectory(directory);
      assertThat(TenantDirectory.of(store, tenant)).isEqualTo(directory);
    }
  }

  /** The metric store has a file of this name; the others may have a tenant's directory. */
  @Test
  void filesOfTheStore_areNotTenantDirectories() throws IOException {
    assertThat(TenantDirectory.of(store, "manifest")).isNotEqualTo(store.resolve("manifest"));

    Files.createDirectory(store.resolve("manifest"));

    assertThat(TenantDirectory.of(store, "manifest")).isEqualTo(store.resolve("manifest"));
  }

  @Test
  void tenantsThatDifferInCaseAlone_areSeparate_onCaseInsensitiveFileSystems() throws IOException {
    Path first = Files.createDirectory(TenantDirectory.of(store, "Team", this::existsInAnyCase));
    Path second = Files.createDirectory(TenantDirectory.of(store, "team", this::existsInAnyCase));

    assertThat(first).isEqualTo(store.resolve("Team"));
    assertThat(second.toString()).isNotEqualToIgnoringCase(first.toString());
    assertThat(TenantDirectory.tenant(second)).isEqualTo("team");
    assertThat(TenantDirectory.of(store, "Team", this::existsInAnyCase)).isEqualTo(first);
    assertThat(TenantDirectory.of(store, "team", this::existsInAnyCase)).isEqualTo(second);
  }

  /** File systems of macOS and Windows ignore case. */
  private boolean existsInAnyCase(Path path) {
    try (Stream<Path> children = Files.list(store)) {
      return children.anyMatch(child -> child.toString().equalsIgnoreCase(path.toString()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
