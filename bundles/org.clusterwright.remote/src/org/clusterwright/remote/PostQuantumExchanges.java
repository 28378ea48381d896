package org.clusterwright.remote;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.jcraft.jsch.JSch;
import com.jcraft.jsch.Session;

/**
 * The post-quantum key exchanges that JSch has, but would not offer. They load Bouncy Castle or are slow, so they come
 * last, and cost nothing unless a host or the user's configuration asks for them.
 */
final class PostQuantumExchanges {
	/** JSch offers this one by itself, with the JDK's ML-KEM. */
	private static final String PREFERRED = "mlkem768x25519-sha256";
	private static final List<String> ADDED = List.of("mlkem768nistp256-sha256", "mlkem1024nistp384-sha384",
			"sntrup761x25519-sha512", "sntrup761x25519-sha512@openssh.com");

	private PostQuantumExchanges() {
	}

	/** @param exchanges names with commas between them */
	static String appendedTo(String exchanges) {
		return Stream.concat(withoutAdded(exchanges), ADDED.stream()).collect(Collectors.joining(","));
	}

	static void enable(Session session) {
		// JSch checks an exchange by generating its keys, for every connection.
		session.setConfig("CheckKexes", withoutAdded(JSch.getConfig("CheckKexes"))
				.filter(name -> !name.equals(PREFERRED)).collect(Collectors.joining(",")));
	}

	private static Stream<String> withoutAdded(String exchanges) {
		return Stream.of(exchanges.split(",")).filter(name -> !ADDED.contains(name));
	}
}
