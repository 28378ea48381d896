package org.clusterwright.core.bundle;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.bouncycastle.bcpg.ArmoredOutputStream;
import org.bouncycastle.bcpg.HashAlgorithmTags;
import org.bouncycastle.bcpg.PublicKeyAlgorithmTags;
import org.bouncycastle.bcpg.SymmetricKeyAlgorithmTags;
import org.bouncycastle.bcpg.sig.KeyFlags;
import org.bouncycastle.openpgp.PGPException;
import org.bouncycastle.openpgp.PGPPrivateKey;
import org.bouncycastle.openpgp.PGPPublicKey;
import org.bouncycastle.openpgp.PGPSecretKey;
import org.bouncycastle.openpgp.PGPSecretKeyRing;
import org.bouncycastle.openpgp.PGPSecretKeyRingCollection;
import org.bouncycastle.openpgp.PGPSignature;
import org.bouncycastle.openpgp.PGPSignatureGenerator;
import org.bouncycastle.openpgp.PGPSignatureSubpacketGenerator;
import org.bouncycastle.openpgp.PGPUtil;
import org.bouncycastle.openpgp.operator.bc.BcKeyFingerprintCalculator;
import org.bouncycastle.openpgp.operator.bc.BcPBESecretKeyDecryptorBuilder;
import org.bouncycastle.openpgp.operator.bc.BcPGPContentSignerBuilder;
import org.bouncycastle.openpgp.operator.bc.BcPGPDigestCalculatorProvider;

/**
 * Signs the sums of a bundle, and with them all that is in it, as {@code gpg --verify} of EL6 (GnuPG 2.0.14) checks it: a detached OpenPGP signature of version 4, RSA with SHA-256.
 */
public final class BundleSigner {
	/** What is signed, and the signature beside it. */
	static final String FILE = Bundle.SUMS + ".asc";

	private static final String NO_KEY = "not a secret key exported with gpg --export-secret-keys --armor";

	private final PGPPublicKey key;
	private final PGPPrivateKey secret;

	private BundleSigner(PGPPublicKey key, PGPPrivateKey secret) {
		this.key = key;
		this.secret = secret;
	}

	/**
	 * @param armored a secret key as {@code gpg --export-secret-keys --armor} writes it; of several the newest that may sign is taken, as gpg does
	 * @param passphrase that of the key; empty where it has none
	 * @throws IllegalArgumentException with a message for the user when there is no key that can be used
	 */
	public static BundleSigner of(String armored, String passphrase) {
		PGPSecretKey chosen = choose(armored);
		try {
			return new BundleSigner(chosen.getPublicKey(), chosen.extractPrivateKey(new BcPBESecretKeyDecryptorBuilder(new BcPGPDigestCalculatorProvider()).build(passphrase.toCharArray())));
		} catch (PGPException e) {
			throw new IllegalArgumentException("the passphrase of the signing key is wrong", e);
		}
	}

	/** Whether that key has a passphrase. @throws IllegalArgumentException as {@link #of} */
	public static boolean isLocked(String armored) {
		return choose(armored).getKeyEncryptionAlgorithm() != SymmetricKeyAlgorithmTags.NULL;
	}

	private static PGPSecretKey choose(String armored) {
		List<PGPSecretKey> keys;
		try {
			PGPSecretKeyRingCollection rings = new PGPSecretKeyRingCollection(PGPUtil.getDecoderStream(new ByteArrayInputStream(armored.getBytes(StandardCharsets.UTF_8))), new BcKeyFingerprintCalculator());
			keys = stream(rings.getKeyRings()).flatMap(BundleSigner::keys).toList();
		} catch (IOException | PGPException | RuntimeException e) {
			throw new IllegalArgumentException(NO_KEY, e);
		}
		if (keys.isEmpty()) {
			throw new IllegalArgumentException(NO_KEY);
		}
		List<PGPSecretKey> able = keys.stream().filter(k -> !k.isPrivateKeyEmpty() && isForSigning(k.getPublicKey())).toList();
		return able.stream().filter(k -> isRsa(k.getPublicKey())).reduce((a, b) -> b.getPublicKey().getCreationTime().before(a.getPublicKey().getCreationTime()) ? a : b)
				.orElseThrow(() -> new IllegalArgumentException(able.isEmpty() ? "no usable signing key: it is missing, revoked or expired"
						: "gpg on the nodes may be too old for this key type; create an RSA key: gpg --quick-generate-key NAME rsa3072 sign"));
	}

	private static Stream<PGPSecretKey> keys(PGPSecretKeyRing ring) {
		return ring.getPublicKey().hasRevocation() ? Stream.empty() : stream(ring.getSecretKeys());
	}

	private static <T> Stream<T> stream(Iterator<T> all) {
		Iterable<T> once = () -> all;
		return StreamSupport.stream(once.spliterator(), false);
	}

	private static boolean isForSigning(PGPPublicKey key) {
		Instant end = key.getCreationTime().toInstant().plus(Duration.ofSeconds(key.getValidSeconds()));
		return !key.hasRevocation() && (key.getValidSeconds() == 0 || end.isAfter(Instant.now())) && flags(key).map(f -> (f & KeyFlags.SIGN_DATA) != 0).orElse(true);
	}

	/** What the newest signature that says anything of it lets the key do. */
	private static Optional<Integer> flags(PGPPublicKey key) {
		return stream(key.getSignatures()).filter(s -> s.getHashedSubPackets() != null && s.getHashedSubPackets().getKeyFlags() != 0)
				.reduce((a, b) -> b.getCreationTime().before(a.getCreationTime()) ? a : b).map(s -> s.getHashedSubPackets().getKeyFlags());
	}

	private static boolean isRsa(PGPPublicKey key) {
		return key.getVersion() == 4 && (key.getAlgorithm() == PublicKeyAlgorithmTags.RSA_GENERAL || key.getAlgorithm() == PublicKeyAlgorithmTags.RSA_SIGN);
	}

	/** The fingerprint of the key that signs, as gpg shows it. */
	public String fingerprint() {
		return HexFormat.of().withUpperCase().formatHex(key.getFingerprint());
	}

	/** The detached signature, in ASCII. It says when it was made, so it is another one each time. */
	byte[] sign(byte[] data) throws IOException {
		ByteArrayOutputStream signature = new ByteArrayOutputStream();
		try (OutputStream armored = ArmoredOutputStream.builder().clearHeaders().enableCRC(true).build(signature)) {
			PGPSignatureGenerator generator = new PGPSignatureGenerator(new BcPGPContentSignerBuilder(key.getAlgorithm(), HashAlgorithmTags.SHA256), key);
			generator.init(PGPSignature.BINARY_DOCUMENT, secret);
			PGPSignatureSubpacketGenerator facts = new PGPSignatureSubpacketGenerator();
			facts.setSignatureCreationTime(false, new Date());
			facts.setIssuerKeyID(false, key.getKeyID());
			generator.setHashedSubpackets(facts.generate());
			generator.update(data);
			generator.generate().encode(armored);
		} catch (PGPException e) {
			throw new IOException("the bundle cannot be signed: " + e.getMessage(), e);
		}
		return signature.toByteArray();
	}
}
