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
	private static final String PREFERRED = "mlkem768x25519-sha256";
	private static final boolean HAS_ML_KEM = hasMlKem();
	private static final List<String> ADDED = Stream.of(PREFERRED, "mlkem768nistp256-sha256",
			"mlkem1024nistp384-sha384", "sntrup761x25519-sha512", "sntrup761x25519-sha512@openssh.com")
			.filter(name -> !HAS_ML_KEM || !name.equals(PREFERRED)).toList();

	private PostQuantumExchanges() {
	}

	/** From Java 24 on, JSch takes the JDK's. In jars that are flattened for Java 21, that class only throws. */
	private static boolean hasMlKem() {
		try {
			Class.forName(JSch.getConfig("mlkem768"), true, JSch.class.getClassLoader()).getConstructor().newInstance();
			return true;
		} catch (ReflectiveOperationException | LinkageError e) {
			return false;
		}
	}

	/** @param exchanges names with commas between them */
	static String appendedTo(String exchanges) {
		return removedFrom(exchanges) + "," + String.join(",", ADDED);
	}

	static void enable(Session session) {
		// JSch checks an exchange by generating its keys, for every connection.
		session.setConfig("CheckKexes", removedFrom(JSch.getConfig("CheckKexes")));
		if (!HAS_ML_KEM) {
			session.setConfig("mlkem768", "com.jcraft.jsch.bc.MLKEM768");
			session.setConfig("mlkem1024", "com.jcraft.jsch.bc.MLKEM1024");
		}
	}

	private static String removedFrom(String exchanges) {
		return Stream.of(exchanges.split(",")).filter(name -> !ADDED.contains(name)).collect(Collectors.joining(","));
	}
}
