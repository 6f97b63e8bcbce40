package io.heliograph.storage;

import io.heliograph.base.file.FileLinks;
import io.heliograph.base.file.StorageUnavailableException;
import io.heliograph.base.tenant.TenantName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Maps tenant names to directory names in a store. Characters that are special to a shell are
 * escaped as a percent sign and two hexadecimal digits.
 *
 * <p>All characters are escaped if the name collides with one of the store's own files or, on a
 * case-insensitive file system, with another tenant.
 */
public final class TenantDirectory {

  private static final Pattern SPECIAL_CHARACTERS = Pattern.compile("[^A-Za-z0-9_.-]");
  private static final Pattern ANY_CHARACTER = Pattern.compile("(?s).");
  private static final Pattern ESCAPE_SEQUENCE = Pattern.compile("%([0-9a-f]{2})");

  private TenantDirectory() {}

  /** Returns the directory of {@code tenant} within a store's directory. It may not exist. */
  public static Path of(Path store, String tenant) {
    return of(store, tenant, Files::exists);
  }

  static Path of(Path store, String tenant, Predicate<Path> exists) {
    Path standard = store.resolve(escape(SPECIAL_CHARACTERS, tenant));
    boolean isTaken =
        isReserved(tenant) ? !Files.isDirectory(standard) : hasCaseCollision(standard, exists);
    return isTaken ? store.resolve(escape(ANY_CHARACTER, tenant)) : standard;
  }

  private static String escape(Pattern characters, String tenant) {
    return characters
        .matcher(tenant)
        .replaceAll(found -> "%%%02x".formatted((int) found.group().charAt(0)));
  }

  /** The tenants' directories in a store's directory, without others such as {@code lost+found}. */
  public static List<Path> all(Path store) throws IOException {
    return FileLinks.children(store).stream()
        .filter(child -> Files.isDirectory(child) && TenantName.isValid(tenant(child)))
        .toList();
  }

  /** The tenant that a directory belongs to. */
  public static String tenant(Path directory) {
    return ESCAPE_SEQUENCE
        .matcher(String.valueOf(directory.getFileName()))
        .replaceAll(found ->
            Matcher.quoteReplacement(Character.toString(HexFormat.fromHexDigits(found.group(1)))));
  }

  /** Whether the name is reserved for the store's own files, including temporary ones. */
  private static boolean isReserved(String tenant) {
    String name = tenant.toLowerCase(Locale.ROOT);
    return name.equals("manifest") || name.endsWith(".tmp") || name.startsWith(".");
  }

  /** Whether the path resolves to an existing directory whose name differs only in case. */
  private static boolean hasCaseCollision(Path directory, Predicate<Path> exists) {
    if (!exists.test(inOtherCase(directory)) || !exists.test(directory)) {
      return false;
    }
    try (Stream<Path> children = Files.list(directory.resolveSibling("."))) {
      return children.noneMatch(child -> child.getFileName().equals(directory.getFileName()));
    } catch (IOException e) {
      throw new StorageUnavailableException("cannot list the parent directory of " + directory, e);
    }
  }

  private static Path inOtherCase(Path directory) {
    StringBuilder name = new StringBuilder(String.valueOf(directory.getFileName()));
    for (int i = 0; i < name.length(); i++) {
      char c = name.charAt(i);
      name.setCharAt(i, Character.isLetter(c) ? (char) (c ^ ' ') : c);
    }
    return directory.resolveSibling(name.toString());
  }
}
