package org.clusterwright.core.bundle.export;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECPublicKey;
import java.security.interfaces.RSAPublicKey;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.clusterwright.core.bundle.packing.PackingItem.Kind;
import org.clusterwright.core.bundle.packing.PackingList;
import org.clusterwright.core.bundle.packing.SuppliedContent;
import org.clusterwright.core.bundle.packing.SuppliedFile;
import org.clusterwright.model.text.VisibleText;
import org.clusterwright.remote.local.LocalFiles;

/**
 * Finds the slips in a folder's {@code supplied} that would only show at the site. It warns, and refuses nothing.
 * Whether a server starts with the files is for a node's check of readiness to say.
 */
final class SuppliedChecks {
	private static final int MOST_NAMED = 5;
	/** The bit keyCertSign among the usages of a key, in RFC 5280. */
	private static final int SIGNS_CERTIFICATES = 5;
	private static final Pattern KEY = Pattern.compile("-BEGIN (?:RSA |EC )?PRIVATE KEY-----([\\w+/=\\s]+)-----END");
	private static final Pattern CERTIFICATE = Pattern.compile("-BEGIN CERTIFICATE-----([\\w+/=\\s]+)-----END");

	private final List<String> warnings = new ArrayList<>();
	private final Map<String, byte[]> keys = new LinkedHashMap<>();
	private final Map<String, X509Certificate> certificates = new LinkedHashMap<>();
	/** The files and directories that the nodes have from an earlier design. */
	private final List<String> renewals = new ArrayList<>();
	private boolean hasEncryptedKey;
	/** The directories that have a certificate. */
	private final Set<String> certified = new HashSet<>();

	private SuppliedChecks() {
	}

	/**
	 * @param taken the real path of each file that the bundles get, by its path in them
	 * @return sentences without a full stop
	 */
	static List<String> of(Path folder, Map<String, Path> taken, PackingList list) throws IOException {
		SuppliedChecks checks = new SuppliedChecks();
		list.of(Kind.RENEWAL).forEach(item -> item.file().ifPresent(checks.renewals::add));
		checks.nameUnused(folder, taken);
		for (Map.Entry<String, Path> file : taken.entrySet()) {
			if (file.getKey().startsWith(SuppliedFile.DIRECTORY + "/") && Files.isRegularFile(file.getValue())
					&& Files.size(file.getValue()) <= SuppliedContent.LARGEST_READ) {
				checks.read(file.getKey(), file.getValue());
			}
		}
		checks.keys.forEach(checks::findCertificate);
		checks.certificates.forEach(checks::findKey);
		return checks.warnings;
	}

	private void nameUnused(Path folder, Map<String, Path> taken) throws IOException {
		Path supplied = folder.resolve(SuppliedFile.DIRECTORY);
		if (!Files.isDirectory(supplied)) {
			return;
		}
		try (Stream<Path> all = Files.walk(supplied)) {
			List<String> unused = all.filter(Files::isRegularFile)
					.map(file -> LocalFiles.withSlashes(folder.relativize(file)))
					.filter(name -> !taken.containsKey(name) && !name.endsWith("/.DS_Store")).sorted().toList();
			if (!unused.isEmpty()) {
				warnings.add("left out, because the packing list has no such path: "
						+ VisibleText.of(String.join(", ", unused.subList(0, Math.min(MOST_NAMED, unused.size()))))
						+ (unused.size() > MOST_NAMED ? " and more" : "")
						+ ". A file belongs below supplied/ at the very path that the design names");
			}
		} catch (UncheckedIOException e) {
			warnings.add("not checked: whether " + supplied + " has files that are left out, since a part of it cannot "
					+ "be read");
		}
	}

	private void read(String name, Path file) throws IOException {
		String text = Files.readString(file, StandardCharsets.ISO_8859_1);
		if (text.startsWith("#!") && text.lines().findFirst().orElseThrow().length() == text.indexOf('\r')) {
			warnings.add(name + " has Windows line ends, so a node cannot run it");
		} else if (text.startsWith("#!") && (LocalFiles.of(file).facts(file).mode() & 0100) == 0) {
			warnings.add(name + " is a script, but not executable");
		}
		Optional<byte[]> certificate = decoded(CERTIFICATE, text);
		if (certificate.isEmpty() && text.contains("CERTIFICATE REQUEST-----")) {
			warnings.add(name + " is a signing request, and not a certificate");
		}
		try {
			if (certificate.isPresent()) {
				certified.add(name.substring(0, name.lastIndexOf('/')));
				certificates.put(name, (X509Certificate) CertificateFactory.getInstance("X.509")
						.generateCertificate(new ByteArrayInputStream(certificate.get())));
			}
		} catch (CertificateException e) {
			warnings.add("the certificate in " + name + " cannot be read");
		}
		decoded(KEY, text).ifPresent(key -> keys.put(name, key));
		hasEncryptedKey |= text.contains("BEGIN ENCRYPTED PRIVATE KEY") || text.contains("Proc-Type: 4,ENCRYPTED");
	}

	private static Optional<byte[]> decoded(Pattern block, String text) {
		Matcher found = block.matcher(text);
		try {
			return found.find() ? Optional.of(Base64.getMimeDecoder().decode(found.group(1))) : Optional.empty();
		} catch (IllegalArgumentException e) {
			return Optional.empty();
		}
	}

	private void findCertificate(String name, byte[] key) {
		String digits = HexFormat.of().formatHex(key);
		// A key for SSH may have the same form, and needs no certificate.
		boolean isForTls = name.endsWith(".key") || name.endsWith(".pem")
				|| certified.contains(name.substring(0, name.lastIndexOf('/'))) || isRenewed(name);
		if (isForTls && certificates.values().stream().noneMatch(certificate -> mayFit(certificate, digits))) {
			warnings.add("the key " + name + " fits none of the supplied certificates. With another one, its server "
					+ "would not start");
		}
	}

	/** A first installation names the files that it lacks. A renewal may lack any, so only this tells of a half. */
	private void findKey(String name, X509Certificate certificate) {
		boolean[] usages = certificate.getKeyUsage();
		boolean isAuthority = certificate.getBasicConstraints() >= 0 && (usages != null && usages[SIGNS_CERTIFICATES]
				|| !certificate.getSubjectX500Principal().equals(certificate.getIssuerX500Principal()));
		if (isRenewed(name) && !isAuthority && !hasEncryptedKey
				&& keys.values().stream().noneMatch(key -> mayFit(certificate, HexFormat.of().formatHex(key)))) {
			warnings.add("the certificate " + name + " fits none of the supplied keys. Unless it is for the key that "
					+ "the nodes have, they will refuse it; put its key into the folder too");
		}
	}

	private boolean isRenewed(String name) {
		return renewals.stream().anyMatch(path -> name.equals(path) || name.startsWith(path + "/"));
	}

	/** An RSA key holds its modulus, and an elliptic one its public point unless it is too short for that. */
	private static boolean mayFit(Certificate certificate, String key) {
		BigInteger number;
		if (certificate.getPublicKey() instanceof RSAPublicKey rsa) {
			number = rsa.getModulus();
		} else if (certificate.getPublicKey() instanceof ECPublicKey elliptic
				&& key.length() * 4 >= 3 * elliptic.getParams().getCurve().getField().getFieldSize()) {
			number = elliptic.getW().getAffineX();
		} else {
			return true;
		}
		return key.contains(number.toString(16));
	}
}
