package org.clusterwright.remote;

import com.jcraft.jsch.JSchAlgoNegoFailException;
import com.jcraft.jsch.JSchException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.nio.channels.UnresolvedAddressException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Why a connection could not be made, in plain words, and whether trying again can help. */
final class ConnectFailure {
	/** Names of classes and methods that the library puts before what it says. */
	private static final Pattern INNER = Pattern.compile("^(?:(?:Session\\.connect|(?:\\w+\\.)+\\w+): ?)+");

	private ConnectFailure() {
	}

	static IOException of(SshHost host, HostKeys keys, List<String> certificateProblems, JSchException failure) {
		if (keys != null && keys.refusal() != null) {
			return new LoginException(keys.refusal(), Obstacle.HOST_KEY, keys.changed(), failure);
		}
		if (failure instanceof JSchAlgoNegoFailException e && !Algorithms.includesEl6(e.getServerProposal())) {
			String kind = e.getAlgorithmName().equals("kex") ? "key exchange" : e.getAlgorithmName();
			return new LoginException(host + " supports only " + e.getServerProposal() + " as " + kind
					+ ", and Clusterwright offers " + e.getJSchProposal()
					+ ". Allow one that both have, there or in your SSH configuration", Obstacle.LOGIN, null, failure);
		}
		Obstacle obstacle = failure instanceof JSchAlgoNegoFailException ? Obstacle.ALGORITHMS : Obstacle.LOGIN;
		return refused(host, certificateProblems, failure).<IOException>map(why -> new LoginException(why, obstacle, null, failure)).orElseGet(() -> unreached(host, failure));
	}

	private static Optional<String> refused(SshHost host, List<String> certificateProblems, JSchException failure) {
		if (failure instanceof JSchAlgoNegoFailException e) {
			return Optional.of(host + " supports only " + e.getServerProposal() + " as " + e.getAlgorithmName() + ", which is no longer considered secure. If it runs EL6, allow its old algorithms (--el6)");
		}
		String message = String.valueOf(failure.getMessage());
		if (message.startsWith("Auth ") || message.contains("Too many authentication failures")) {
			List<String> sentences = new ArrayList<>(List.of(host + " refused the login: no key from the configuration or the agent was accepted, and no correct password was given"));
			sentences.addAll(certificateProblems);
			List<String> off = SshSecurity.METHODS.stream().filter(m -> !host.security().methods().contains(m)).toList();
			if (!off.isEmpty()) {
				sentences.add("Your SSH configuration turns off these ways to log in: " + String.join(", ", off));
			}
			return Optional.of(String.join(". ", sentences));
		}
		return Optional.empty();
	}

	static UnreachedException silent(SshHost host, JSchException failure) {
		return new UnreachedException(host + " did not answer within " + host.timeout().toSeconds() + " s", Obstacle.SILENT, failure);
	}

	private static UnreachedException unreached(SshHost host, JSchException failure) {
		String message = String.valueOf(failure.getMessage());
		for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
			String said = String.valueOf(cause.getMessage());
			if (cause instanceof UnknownHostException || cause instanceof UnresolvedAddressException) {
				return new UnreachedException("the host name " + host.address() + " cannot be resolved", Obstacle.NAME, failure);
			}
			if (cause instanceof NoRouteToHostException) {
				return new UnreachedException("there is no route to " + host, Obstacle.SILENT, failure);
			}
			if (cause instanceof SocketTimeoutException || cause instanceof ConnectException && said.contains("timed out")) {
				return silent(host, failure);
			}
			if (cause instanceof SocketException && said.contains("unreachable")) {
				return new UnreachedException("this machine has no route to the network of " + host, Obstacle.NETWORK, failure);
			}
			if (cause instanceof ConnectException) {
				return new UnreachedException(host + " refuses connections; check that sshd runs there", Obstacle.CLOSED, failure);
			}
			if (cause instanceof SocketException) {
				return new UnreachedException(host + " closed the connection before the login was complete", Obstacle.CLOSED, failure);
			}
		}
		if (message.contains("timeout") || message.contains("timed out")) {
			return silent(host, failure);
		}
		return new UnreachedException("the connection to " + host + " failed: " + INNER.matcher(message)
				.replaceFirst(""), Obstacle.CLOSED, failure);
	}
}
