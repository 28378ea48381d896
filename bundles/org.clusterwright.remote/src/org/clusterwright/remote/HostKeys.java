package org.clusterwright.remote;

import com.jcraft.jsch.HostKeyRepository;
import com.jcraft.jsch.JSchException;
import com.jcraft.jsch.Session;
import com.jcraft.jsch.UserInfo;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Judges the key of one host by the files of known hosts. A new one is asked about and written down; another one than the known is refused, always. */
final class HostKeys implements HostKeyRepository {
	private record Found(KnownHostsFile file, KnownHostsFile.Entry entry) {
	}

	private final SshHost host;
	private final SshQuestions questions;
	private final List<String> names;
	private final List<KnownHostsFile> files;
	private final Map<HostKey, Path> revoked;
	private Optional<HostCertificateCheck> certificate = Optional.empty();
	/** The one that has signed the host's certificate, if it is trusted; else null. */
	private HostKey authority;
	private String refusal;
	private ChangedKey changed;

	private volatile HostKey shown;

	HostKeys(SshHost host, SshQuestions questions) throws LoginException {
		this.host = host;
		this.questions = questions;
		this.names = host.knownNames();
		this.files = host.knownHosts().stream().map(KnownHostsFile::new).toList();
		this.revoked = RevokedKeys.of(host, questions);
		entries(host.keyNames()).filter(f -> f.entry().isRevoked())
				.forEach(f -> revoked.put(Certificate.plainKey(f.entry().key()), f.file().path()));
	}

	/** Null until the host has shown one. */
	HostKey shown() {
		return shown;
	}

	/** Why the host was not trusted; null where it was. */
	String refusal() {
		return refusal;
	}

	/** Null where the key is not another one than the known. */
	ChangedKey changed() {
		return changed;
	}

	/** For these names, with the port and without: ssh tries both. */
	private Stream<Found> entries(List<String> plainNames) {
		List<String> all = plainNames.stream().flatMap(name -> host.knownNames(name).stream()).toList();
		return files.stream().flatMap(file -> file.entries(all).stream().map(entry -> new Found(file, entry)));
	}

	private Stream<Found> plainKeys() {
		return entries(host.keyNames()).filter(f -> !f.entry().isRevoked() && !f.entry().isAuthority());
	}

	private List<Found> known() {
		// Earlier versions wrote an alias with the port.
		return plainKeys().filter(f -> namesWithPort().anyMatch(f.entry()::isFor)).toList();
	}

	private Stream<String> namesWithPort() {
		return Stream.concat(names.stream(), host.keyNames().stream().map(name -> host.knownNames(name).getFirst()));
	}

	private Stream<HostKey> authorities(List<String> plainNames) {
		// An alias never has a port.
		return entries(plainNames).map(Found::entry)
				.filter(entry -> entry.isAuthority() && host.security().alias().map(entry::isFor).orElse(true))
				.map(entry -> HostKey.of(entry.key()));
	}

	/** Asks the host first for a key that can be checked: of a known type, or a certificate if an authority is known. */
	void preferKnown(Session session) {
		List<Found> known = known();
		List<String> types = host.security().former().map(former -> List.of(former.key().type()))
				.orElseGet(() -> (known.isEmpty() ? plainKeys() : known.stream()).map(f -> f.entry().type()).toList());
		boolean hasAuthority = authorities(host.security().hostNames()).findAny().isPresent();
		Predicate<String> isKnown = algorithm -> hasAuthority && algorithm.endsWith(Certificate.SUFFIX)
				|| types.contains(algorithm.replace(Certificate.SUFFIX, "").replaceFirst("^rsa-sha2-.*", "ssh-rsa"));
		session.setConfig("prefer_known_host_key_types", "no");
		session.setConfig("server_host_key", Stream.of(session.getConfig("server_host_key").split(","))
				.sorted(Comparator.comparing(isKnown.negate()::test)).collect(Collectors.joining(",")));
	}

	/** Before JSch judges the host's certificate. If that fails, it calls {@link #check} with the key in it. */
	void offered(Certificate offered, Session session) {
		shown = offered.key();
		List<String> trusted = host.security().hostNames().stream()
				.filter(name -> authorities(List.of(name)).anyMatch(offered.authority()::equals)).toList();
		if (isAllowed(offered.key(), "the host key of ")
				&& isAllowed(offered.authority(), "the key that signed the certificate of ") && !trusted.isEmpty()) {
			certificate = Optional.of(new HostCertificateCheck(session, offered, trusted));
			authority = offered.authority();
		}
	}

	private boolean isAllowed(HostKey key, String whose) {
		if (revoked.containsKey(key)) {
			refusal = whose + host + " was revoked: " + key + " is marked so in " + revoked.get(key);
		} else if (Certificate.isShortRsa(key, host.security().rsaBits())) {
			refusal = whose + host + " is too short: RequiredRSASize asks for " + host.security().rsaBits() + " bits";
		}
		return refusal == null;
	}

	@Override
	public int check(String ignored, byte[] bytes) {
		HostKey key = HostKey.of(bytes);
		shown = key;
		if (!isAllowed(key, "the host key of ")) {
			return CHANGED;
		}
		if (host.security().former().isPresent()) {
			return checkMoved(key, host.security().former().get());
		}
		if (certificate.filter(c -> c.isForEveryHost(key)).isPresent()) {
			return OK;
		}
		certificate.ifPresent(c -> questions.warn("the host certificate of " + host + " " + c.problem()
				+ ", so its plain key is checked instead"));
		List<Found> others = known();
		if ((others.isEmpty() ? plainKeys() : others.stream()).anyMatch(f -> Arrays.equals(f.entry().key(), bytes))) {
			return OK;
		}
		if (!others.isEmpty()) {
			changed = new ChangedKey(host, others.stream().map(f -> new ChangedKey.Known(HostKey.of(f.entry().key()), f.file().path(), f.entry().line())).toList(), key);
			refusal = "the host key of " + host + " has changed: it is now " + key + ". Either the node was reinstalled, or another machine is answering in its place. If you know that it was reinstalled, remove"
					+ " the old key with: ssh-keygen -R '" + namesWithPort().filter(n -> others.get(0).entry().isFor(n)).findFirst().orElseThrow() + "' -f " + others.get(0).file().path();
			return CHANGED;
		}
		boolean trusted = switch (host.newKeys()) {
			case REFUSE -> false;
			case ACCEPT -> true;
			case ASK -> questions.trusts(host, key.type(), key.fingerprint());
		};
		if (!trusted) {
			refusal = "the host key of " + host + " is unknown: " + key + ". Compare it with the output of ssh-keygen -lf on the node itself, and confirm it when asked";
			return NOT_INCLUDED;
		}
		remember(key);
		return OK;
	}

	private int checkMoved(HostKey key, SshSecurity.Former former) {
		if (!key.equals(former.key())) {
			refusal = "another machine answers as " + host + ": its host key is not the one that it had at " + former.address();
			return CHANGED;
		}
		remember(key);
		return OK;
	}

	private void remember(HostKey key) {
		// Several hosts may be asked about at the same time.
		synchronized (HostKeys.class) {
			try {
				if (known().stream().anyMatch(f -> Arrays.equals(f.entry().key(), key.bytes()))) {
					// Another connection to the same host was quicker.
					return;
				}
				files.get(0).add(names.get(0), key, host.security().hashesNames());
			} catch (IOException e) {
				questions.warn("the key of " + host + " could not be added to " + files.get(0).path() + ": " + e.getMessage());
			}
		}
	}

	/** JSch asks for the authorities and the revoked keys, to judge a certificate. */
	@Override
	public com.jcraft.jsch.HostKey[] getHostKey(String ignored, String type) {
		List<com.jcraft.jsch.HostKey> keys = new ArrayList<>();
		if (authority != null) {
			add("@cert-authority", authority, keys);
		}
		revoked.keySet().forEach(key -> add("@revoked", key, keys));
		return keys.toArray(com.jcraft.jsch.HostKey[]::new);
	}

	private static void add(String marker, HostKey key, List<com.jcraft.jsch.HostKey> keys) {
		try {
			// The names were compared here, since JSch knows neither hashed nor negated ones in such lines.
			keys.add(new com.jcraft.jsch.HostKey(marker, "*", com.jcraft.jsch.HostKey.UNKNOWN, key.bytes(), null));
		} catch (JSchException e) {
			throw new IllegalStateException("only guessing the type can fail", e);
		}
	}

	@Override
	public com.jcraft.jsch.HostKey[] getHostKey() {
		return getHostKey(null, null);
	}

	@Override
	public String getKnownHostsRepositoryID() {
		return host.knownHosts().get(0).toString();
	}

	@Override
	public void add(com.jcraft.jsch.HostKey key, UserInfo user) {
		// check() has done it.
	}

	@Override
	public void remove(String name, String type) {
		throw new UnsupportedOperationException("a known key is removed by the user");
	}

	@Override
	public void remove(String name, String type, byte[] key) {
		throw new UnsupportedOperationException("a known key is removed by the user");
	}
}
