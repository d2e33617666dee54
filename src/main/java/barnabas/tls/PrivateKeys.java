package barnabas.tls;

import barnabas.tls.UnusableFile.Part;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECKey;
import java.security.interfaces.RSAKey;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.crypto.Cipher;
import javax.crypto.EncryptedPrivateKeyInfo;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import org.apache.kafka.common.utils.Utils;

/** Reads a private key in the forms that OpenSSL writes: PKCS#8 with or without a password, PKCS#1 and SEC 1. */
final class PrivateKeys {
    private static final int SEQUENCE = 0x30;
    private static final int OCTETS = 0x04;
    private static final byte[] VERSION_0 = {0x02, 0x01, 0x00};

    private PrivateKeys() {}

    /** The first key in the file, in DER and without its encryption. */
    static byte[] read(KeyFile file, String password) {
        List<KeyFile.Block> blocks = file.blocks();
        KeyFile.Block key = blocks.stream()
                .filter(block -> block.label().isEmpty() || block.label().endsWith("PRIVATE KEY"))
                .findFirst()
                .orElseThrow(() -> file.unusable(Part.KEY, "contains no private key: " + file.describe(blocks)));
        if (key.label().startsWith("OPENSSH")) {
            throw file.unusable(Part.KEY, "is a key for SSH: convert a copy with `ssh-keygen -p -m PKCS8 -f COPY`");
        }
        if (key.headers().contains("ENCRYPTED")) {
            throw unsupportedCipher(file, "OpenSSL's traditional way");
        }
        byte[] der = Utils.toArray(key.der());
        try {
            return decrypt(file, new EncryptedPrivateKeyInfo(der), password);
        } catch (IOException notEncryptedOrUnknown) {
            if (key.label().startsWith("ENCRYPTED")) {
                throw unsupportedCipher(file, "a cipher that Java does not have");
            }
            return der;
        }
    }

    private static byte[] decrypt(KeyFile file, EncryptedPrivateKeyInfo key, String password) {
        if (password.isEmpty()) {
            throw file.unusable(Part.PASSWORD, "is encrypted, and its password is missing");
        }
        String name = key.getAlgName();
        try {
            Cipher cipher = Cipher.getInstance(name);
            cipher.init(
                    Cipher.DECRYPT_MODE,
                    SecretKeyFactory.getInstance(name).generateSecret(new PBEKeySpec(password.toCharArray())),
                    key.getAlgParameters());
            return key.getKeySpec(cipher).getEncoded();
        } catch (InvalidKeySpecException wrong) {
            throw file.unusable(Part.PASSWORD, "is encrypted, and its password is another one");
        } catch (GeneralSecurityException unknown) {
            throw unsupportedCipher(file, "a cipher that Java does not have");
        }
    }

    private static UnusableFile unsupportedCipher(KeyFile file, String how) {
        return file.unusable(
                Part.KEY,
                "is encrypted with " + how + ": convert it with `openssl pkcs8 -topk8 -v2 aes-256-cbc -in "
                        + file.path() + " -out NEW`");
    }

    /** The key, if it belongs to this certificate. */
    static Optional<PrivateKey> of(byte[] der, X509Certificate certificate) {
        PublicKey other = certificate.getPublicKey();
        return Stream.of(der, asPkcs8(der, other))
                .flatMap(form -> matching(form, other).stream())
                .findFirst();
    }

    private static Optional<PrivateKey> matching(byte[] pkcs8, PublicKey other) {
        try {
            PrivateKey key =
                    KeyFactory.getInstance(other.getAlgorithm()).generatePrivate(new PKCS8EncodedKeySpec(pkcs8));
            return belongTogether(key, other) ? Optional.of(key) : Optional.empty();
        } catch (GeneralSecurityException otherFormOrAlgorithm) {
            return Optional.empty();
        }
    }

    private static boolean belongTogether(PrivateKey key, PublicKey other) throws GeneralSecurityException {
        if (key instanceof RSAKey own && other instanceof RSAKey certified) {
            return own.getModulus().equals(certified.getModulus());
        }
        Signature signature = Signature.getInstance(key instanceof ECKey ? "SHA256withECDSA" : key.getAlgorithm());
        signature.initSign(key);
        signature.update(other.getEncoded());
        byte[] signed = signature.sign();
        signature.initVerify(other);
        signature.update(other.getEncoded());
        return signature.verify(signed);
    }

    /** PKCS#8 is one of the older forms behind the name of its algorithm, with which the public key begins as well. */
    private static byte[] asPkcs8(byte[] older, PublicKey other) {
        ByteBuffer publicKey = ByteBuffer.wrap(other.getEncoded());
        readTagAndLength(publicKey);
        int start = publicKey.position();
        int length = readTagAndLength(publicKey);
        byte[] algorithm = Arrays.copyOfRange(other.getEncoded(), start, publicKey.position() + length);
        return encodeDer(SEQUENCE, VERSION_0, algorithm, encodeDer(OCTETS, older));
    }

    /** Moves behind the tag and the length of a value in DER, and returns the length. */
    private static int readTagAndLength(ByteBuffer der) {
        der.get();
        int first = der.get();
        int length = Math.max(0, first);
        for (int more = first < 0 ? first & 0x7f : 0; more > 0; more--) {
            length = length << 8 | Byte.toUnsignedInt(der.get());
        }
        return length;
    }

    private static byte[] encodeDer(int tag, byte[]... parts) {
        int length = Stream.of(parts).mapToInt(part -> part.length).sum();
        ByteArrayOutputStream der = new ByteArrayOutputStream();
        der.write(tag);
        int lengthBytes = length < 0x80 ? 1 : (Integer.SIZE - Integer.numberOfLeadingZeros(length) + 7) / 8;
        if (length >= 0x80) {
            der.write(0x80 | lengthBytes);
        }
        for (int i = lengthBytes - 1; i >= 0; i--) {
            der.write(length >> (8 * i));
        }
        Stream.of(parts).forEach(der::writeBytes);
        return der.toByteArray();
    }
}
