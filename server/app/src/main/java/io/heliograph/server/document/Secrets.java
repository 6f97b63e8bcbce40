package io.heliograph.server.document;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.grpc.Status;
import io.heliograph.base.blocker.Blocker;
import io.heliograph.base.blocker.Remedy;
import io.heliograph.base.file.FileErrors;
import io.heliograph.base.file.StorageException;
import io.heliograph.base.file.StorageUnavailableException;
import io.heliograph.documentstore.Document;
import io.heliograph.documentstore.DocumentKey;
import io.heliograph.documentstore.DocumentStore;
import io.heliograph.query.document.SecretCipher;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;

/**
 * Encrypts secrets for the document store, and expands references to them. The JSON of a secret is
 * {@code {"cipher": "AES-256-GCM", "key": ID, "value": BASE64}}: a 12-byte nonce, then the
 * ciphertext. The tenant and the name are authenticated as associated data. Thread-safe.
 */
public final class Secrets implements SecretCipher {

  private static final String ALGORITHM = "AES/GCM/NoPadding";
  private static final int NONCE_BYTES = 12;
  private static final int TAG_BITS = 128;

  private static final Pattern STORED =
      Pattern.compile(
          "\\{\"cipher\": \"AES-256-GCM\", \"key\": \"([0-9a-f]+)\", \"value\": \"([^\"]+)\"}");

  private static final Pattern REFERENCE = Pattern.compile("\\$\\{secret:([^}]*)}");

  private static final String SAME_KEY = " (expected: the same key on all servers)";

  private final SecretKeyFile file;
  private final DocumentStore documents;
  private final boolean isShared;
  private final SecureRandom random = new SecureRandom();

  /**
   * @param file the key file; created when the first secret is stored
   * @param isShared whether other servers share the documents. The file is then never created,
   *     because all servers need the same key
   */
  public Secrets(Path file, DocumentStore documents, boolean isShared) {
    this.isShared = isShared;
    this.file = new SecretKeyFile("secrets.key-file", file);
    this.documents = documents;
  }

  @Override
  public String encrypt(String tenant, String name, String value) {
    try {
      SecretsKey key = file.read().map(SecretsKey::of).orElseGet(this::createFirstKey);
      if (isShared) {
        requireClusterKey(key, tenant, name);
      }
      byte[] nonce = new byte[NONCE_BYTES];
      random.nextBytes(nonce);
      byte[] encrypted =
          cipher(Cipher.ENCRYPT_MODE, key, nonce, 0, tenant, name).doFinal(value.getBytes(UTF_8));
      byte[] stored = new byte[NONCE_BYTES + encrypted.length];
      System.arraycopy(nonce, 0, stored, 0, NONCE_BYTES);
      System.arraycopy(encrypted, 0, stored, NONCE_BYTES, encrypted.length);
      return "{\"cipher\": \"AES-256-GCM\", \"key\": \"%s\", \"value\": \"%s\"}"
          .formatted(key.id(), Base64.getEncoder().encodeToString(stored));
    } catch (IllegalStateException e) {
      throw Status.FAILED_PRECONDITION.withDescription(e.getMessage()).asRuntimeException();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("the JDK does not provide " + ALGORITHM, e);
    }
  }

  @Override
  public boolean hasValue(String tenant, String name, String value) {
    try {
      return MessageDigest.isEqual(value.getBytes(UTF_8), value(tenant, name).getBytes(UTF_8));
    } catch (IllegalStateException e) {
      return false;
    }
  }

  /** A secret that only this server could read would fail when another one takes the lease. */
  private void requireClusterKey(SecretsKey key, String tenant, String name) {
    List<String> usedKeyIds =
        keyIds((owner, other) -> !(owner.equals(tenant) && other.equals(name)));
    if (!usedKeyIds.isEmpty() && !usedKeyIds.contains(key.id())) {
      throw new IllegalStateException(
          "secrets.key-file: "
              + file
              + " does not contain the key that the existing secrets were encrypted with"
              + SAME_KEY);
    }
  }

  /** The key ID of each secret that a predicate on its tenant and name selects. */
  private List<String> keyIds(BiPredicate<String, String> isSelected) {
    List<String> ids = new ArrayList<>();
    for (String owner : documents.tenants()) {
      documents
          .all(owner)
          .filter(document -> document.key().isSecret())
          .filter(secret -> isSelected.test(owner, secret.key().name()))
          .flatMap(secret -> documents.read(owner, secret.key(), secret.version()).stream())
          .map(secret -> STORED.matcher(secret.json()))
          .filter(Matcher::matches)
          .forEach(stored -> ids.add(stored.group(1)));
    }
    return ids;
  }

  /** Why stored secrets cannot be decrypted; empty if all can. Names no tenant and no secret. */
  public Optional<Blocker> keyProblem() {
    try {
      List<String> used = keyIds((_, _) -> true);
      if (used.isEmpty()) {
        return Optional.empty();
      }
      String current = file.read().map(SecretsKey::of).map(SecretsKey::id).orElse("");
      return used.stream().allMatch(current::equals)
          ? Optional.empty()
          : Optional.of(
              new Blocker(
                  "secrets.key-file: %s %s, so notifications that use secrets fail"
                      .formatted(
                          file,
                          current.isEmpty()
                              ? "is missing"
                              : "is not the key of all stored secrets"),
                  Remedy.RESTORE_KEY));
    } catch (IllegalStateException e) {
      Remedy remedy = e.getCause() instanceof IOException ? Remedy.CHECK_DISK : Remedy.RESTORE_KEY;
      return Optional.of(new Blocker(String.valueOf(e.getMessage()), remedy));
    } catch (StorageUnavailableException e) {
      return Optional.of(
          new Blocker(
              "cannot read the stored secrets: " + FileErrors.reason(e), Remedy.CHECK_DISK));
    } catch (StorageException e) {
      return Optional.of(
          new Blocker(
              "a stored secret is corrupt, and heliograph verify names it",
              Remedy.REPAIR_DOCUMENT));
    }
  }

  /** Creates the key only if no secrets exist; a new key would hide that the old one is lost. */
  private SecretsKey createFirstKey() {
    if (isShared) {
      throw new IllegalStateException(
          "secrets.key-file: missing file "
              + file
              + " (expected: the same file on all servers, with 64 hexadecimal digits such as 'openssl rand -hex 32' prints)");
    }
    long secrets =
        documents.tenants().stream()
            .flatMap(documents::all)
            .filter(document -> document.key().isSecret())
            .count();
    if (secrets > 0) {
      throw new IllegalStateException(
          "secrets.key-file: missing file "
              + file
              + " (expected: the key that "
              + secrets
              + " secrets were encrypted with; or delete them)");
    }
    return SecretsKey.of(file.make());
  }

  private static Cipher cipher(
      int mode, SecretsKey key, byte[] nonce, int offset, String tenant, String name)
      throws GeneralSecurityException {
    Cipher cipher = Cipher.getInstance(ALGORITHM);
    cipher.init(mode, key.key(), new GCMParameterSpec(TAG_BITS, nonce, offset, NONCE_BYTES));
    cipher.updateAAD((tenant + "/" + name).getBytes(UTF_8));
    return cipher;
  }

  /**
   * Expands the {@code ${secret:NAME}} references in a string with a tenant's secrets.
   *
   * @throws IllegalStateException if a secret can't be read; the message contains no value
   */
  public String expand(String tenant, String text) {
    return REFERENCE
        .matcher(text)
        .replaceAll(reference -> Matcher.quoteReplacement(value(tenant, reference.group(1))));
  }

  private String value(String tenant, String name) {
    DocumentKey key = DocumentKey.ofSecret(name);
    Document secret =
        documents
            .newest(tenant, key)
            .filter(newest -> !newest.isDeleted())
            .flatMap(newest -> documents.read(tenant, key, newest.version()))
            .orElseThrow(() -> problem(name, "not found; create it with heliograph secrets --put"));
    Matcher stored = STORED.matcher(secret.json());
    if (!stored.matches()) {
      throw problem(name, "unsupported encryption format");
    }
    SecretsKey currentKey =
        file.read()
            .map(SecretsKey::of)
            .orElseThrow(() ->
                problem(
                    name,
                    isShared
                        ? "missing secrets.key-file " + file + SAME_KEY
                        : "its key file is missing: " + file));
    if (!currentKey.id().equals(stored.group(1))) {
      throw problem(
          name,
          "encrypted with a different key from the one in secrets.key-file "
              + file
              + (isShared ? SAME_KEY : ""));
    }
    byte[] bytes = Base64.getDecoder().decode(stored.group(2));
    try {
      return new String(
          cipher(Cipher.DECRYPT_MODE, currentKey, bytes, 0, tenant, name)
              .doFinal(bytes, NONCE_BYTES, bytes.length - NONCE_BYTES),
          UTF_8);
    } catch (AEADBadTagException e) {
      throw problem(name, "corrupt, or copied from a secret with another name");
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("the JDK does not provide " + ALGORITHM, e);
    }
  }

  private static IllegalStateException problem(String name, String detail) {
    return new IllegalStateException("secret " + name + ": " + detail);
  }
}
