package org.clusterwright.remote;

import com.jcraft.jsch.JSch;
import com.jcraft.jsch.Session;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Which algorithms are offered, in JSch's words. By default those that are still trusted. The servers of EL6 (OpenSSH 5.3) know hardly any of them: {@link #withEl6} offers theirs too,
 * behind the others, so that a newer server never takes them.
 */
public record Algorithms(Map<String, String> written) {
	private static final Map<String, String> EL6 = Map.of(
			"kex", "diffie-hellman-group14-sha1,diffie-hellman-group-exchange-sha1,diffie-hellman-group1-sha1",
			"server_host_key", "ssh-rsa,ssh-dss",
			"PubkeyAcceptedAlgorithms", "ssh-rsa,ssh-dss",
			"cipher", "aes128-cbc,aes256-cbc,3des-cbc",
			"mac", "hmac-sha1,hmac-md5");
	private static final String AUTHORITY = "ca_signature_algorithms";
	/** The keywords of ssh_config(5), with the older ones. */
	private static final Map<String, String> KEYWORDS = Map.of("kexalgorithms", "kex", "hostkeyalgorithms", "server_host_key", "pubkeyacceptedalgorithms", "PubkeyAcceptedAlgorithms",
			"pubkeyacceptedkeytypes", "PubkeyAcceptedAlgorithms", "ciphers", "cipher", "macs", "mac", "casignaturealgorithms", AUTHORITY);
	private static final List<String> OLD = List.of("-sha1", "ssh-rsa", "ssh-dss", "-cbc", "-md5");

	static Algorithms of(SshConfig.Settings settings) {
		Map<String, String> written = new LinkedHashMap<>();
		KEYWORDS.forEach((keyword, name) -> settings.first(keyword).ifPresent(v -> written.put(name, v)));
		return new Algorithms(written);
	}

	public Algorithms withEl6() {
		Map<String, String> all = new LinkedHashMap<>(EL6);
		all.replaceAll((name, old) -> offered(name) + "," + old);
		written.forEach(all::putIfAbsent);
		return new Algorithms(all);
	}

	void apply(Session session) {
		PostQuantumExchanges.enable(session);
		session.setConfig(AUTHORITY, offered(AUTHORITY));
		for (String name : EL6.keySet()) {
			String offered = offered(name);
			if (name.equals("cipher") || name.equals("mac")) {
				session.setConfig(name + ".c2s", offered);
				session.setConfig(name + ".s2c", offered);
			} else {
				session.setConfig(name, offered);
			}
		}
	}

	/** {@code +} adds to what is offered anyway, {@code ^} puts in front, {@code -} takes away; anything else replaces it. */
	private String offered(String name) {
		String usual = JSch.getConfig(name.equals("cipher") || name.equals("mac") ? name + ".s2c" : name);
		if (name.equals("kex")) {
			usual = PostQuantumExchanges.appendedTo(usual);
		}
		String value = written.getOrDefault(name, "+");
		List<String> named = Arrays.asList(value.replaceFirst("^[+^-]", "").split(","));
		List<String> offered = new ArrayList<>(Arrays.asList(usual.split(",")));
		switch (value.charAt(0)) {
			case '+' -> {
				offered.removeAll(named);
				offered.addAll(named);
			}
			case '^' -> {
				offered.removeAll(named);
				offered.addAll(0, named);
			}
			case '-' -> offered.removeIf(a -> named.stream().anyMatch(n -> a.matches(n.replace(".", "\\.").replace("*", ".*").replace("?", "."))));
			default -> offered = named;
		}
		offered.removeIf(String::isEmpty);
		return String.join(",", offered);
	}

	/** Whether a host offers one of those that {@link #withEl6} adds. */
	static boolean includesEl6(String proposal) {
		return EL6.values().stream().flatMap(names -> Stream.of(names.split(",")))
				.anyMatch(List.of(proposal.split(","))::contains);
	}

	/** Those that a connection uses although they are no longer trusted. */
	static List<String> old(Session session) {
		// Some ciphers have no MAC beside them.
		return Stream.of(session.getKexAlgorithm(), session.getServerHostKeyAlgorithm(), session.getCipherAlgorithmS2C(), session.getMacAlgorithmS2C())
				.filter(a -> a != null && !a.startsWith("hmac-sha1") && OLD.stream().anyMatch(a::contains)).toList();
	}
}
