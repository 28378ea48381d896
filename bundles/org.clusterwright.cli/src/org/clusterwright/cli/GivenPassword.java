package org.clusterwright.cli;

import java.util.Optional;
import org.clusterwright.remote.SecretRequest;
import org.clusterwright.remote.SshHost;
import org.clusterwright.remote.SshQuestions;

/** Logs in with a password from a file, and leaves everything else to the user. */
record GivenPassword(String password, SshQuestions user) implements SshQuestions {
	@Override
	public Optional<String> secret(SecretRequest asked) {
		// A wrong one is not sent twice: accounts are locked for less.
		boolean isPassword = asked.kind() == SecretRequest.Kind.PASSWORD || asked.kind() == SecretRequest.Kind.SUDO;
		return !isPassword ? user.secret(asked) : asked.again() ? Optional.empty() : Optional.of(password);
	}

	@Override
	public SshQuestions forJumpHost() {
		return user;
	}

	@Override
	public boolean trusts(SshHost host, String keyType, String fingerprint) {
		return user.trusts(host, keyType, fingerprint);
	}

	@Override
	public void warn(String text) {
		user.warn(text);
	}
}
